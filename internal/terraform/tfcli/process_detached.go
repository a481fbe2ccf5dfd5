package tfcli

import (
	"context"
	"errors"
	"io"
	"os"
	"os/exec"
	"strings"
)

// runDetached runs a command to its end, whatever happens to this process. The command gets no signal from the terminal. Its
// streams are files, because the end of this process would truncate the input in a pipe, and a write to a pipe would kill it.
func (e executable) runDetached(ctx context.Context, c Command) ([]byte, error) {
	var streams [3]*os.File
	for n := range streams {
		file, release, err := namelessFile()
		if err != nil {
			return nil, &RunError{Err: err}
		}
		defer release()
		streams[n] = file
	}
	stdin, stdout, stderr := streams[0], streams[1], streams[2]
	_, err := stdin.Write(c.Stdin)
	if _, rewind := stdin.Seek(0, io.SeekStart); err != nil || rewind != nil {
		return nil, &RunError{Err: errors.Join(err, rewind)}
	}
	if ctx.Err() != nil {
		return nil, &RunError{Err: context.Cause(ctx)}
	}
	cmd := exec.Command(string(e), c.Args...) //nolint:gosec // G204: the user's own CLI.
	cmd.Dir, cmd.Env, cmd.SysProcAttr = c.Dir, c.Env, detached()
	cmd.Stdin, cmd.Stdout, cmd.Stderr = stdin, stdout, stderr
	err = cmd.Run()
	messages := strings.TrimSpace(string(written(stderr)))
	if err == nil && strings.Contains(messages, "Error releasing the state lock") { // the CLIs exit with 0 after that
		err = errors.New("the lock was not released")
	}
	if err != nil {
		return written(stdout), &RunError{Err: err, Stderr: messages}
	}
	return written(stdout), nil
}

// namelessFile returns a private file that disappears with the last process that has it open. Windows cannot remove an open
// file, so there release removes it.
func namelessFile() (file *os.File, release func(), err error) {
	if file, err = os.CreateTemp("", "estate-"); err != nil {
		return nil, nil, err
	}
	hasName := os.Remove(file.Name()) != nil
	return file, func() {
		if _ = file.Close(); hasName { // nothing is read from it any more
			_ = os.Remove(file.Name())
		}
	}, nil
}

// written returns as much of a stream as can be read. The exit status tells whether the command has succeeded.
func written(stream *os.File) []byte {
	_, _ = stream.Seek(0, io.SeekStart)
	text, _ := io.ReadAll(stream)
	return text
}
