package tfcli

import (
	"bytes"
	"context"
	"os"
	"os/exec"
	"runtime"
	"strings"
	"time"

	"github.com/shirou/gopsutil/v4/process"
)

// stopTimeout is how long an interrupted CLI gets to stop its providers. One that is building a large graph does not
// respond until it has finished.
const stopTimeout = 2 * time.Second

// executable is the Runner that starts a process. Neither that nor its providers outlive an interrupted command, unless the
// command is detached.
type executable string

// Run implements Runner.
func (e executable) Run(ctx context.Context, c Command) ([]byte, error) {
	if c.Detached {
		return e.runDetached(ctx, c)
	}
	var stderr strings.Builder
	cmd := exec.Command(string(e), c.Args...) //nolint:gosec // G204: the user's own CLI.
	cmd.Dir, cmd.Env, cmd.Stderr = c.Dir, c.Env, &stderr
	out, err := output(ctx, cmd)
	if err != nil {
		return out, &RunError{Err: err, Stderr: strings.TrimSpace(stderr.String())}
	}
	return out, nil
}

// output is cmd.Output for a command without a context of its own. If ctx ends, the command is interrupted, and then
// killed with its descendants. It stays in this process group, so that credential helpers can use the terminal.
func output(ctx context.Context, cmd *exec.Cmd) ([]byte, error) {
	if ctx.Err() != nil {
		return nil, context.Cause(ctx)
	}
	var out bytes.Buffer
	cmd.Stdout, cmd.WaitDelay = &out, 10*time.Second
	if err := cmd.Start(); err != nil {
		return nil, err
	}
	var err error
	exited := make(chan struct{})
	go func() {
		err = cmd.Wait()
		close(exited)
	}()
	select {
	case <-exited:
		return out.Bytes(), err
	case <-ctx.Done():
		stop(cmd.Process, exited)
		return nil, context.Cause(ctx)
	}
}

func stop(cli *os.Process, exited <-chan struct{}) {
	root := &process.Process{Pid: int32(cli.Pid)} //nolint:gosec // G115: a process ID has 32 bits.
	started := descendants(root)                  // once the CLI has exited, they have another parent
	if cli.Signal(os.Interrupt) == nil {          // Windows has no such signal
		select {
		case <-exited:
		case <-time.After(stopTimeout):
			started = append(started, descendants(root)...)
		}
	}
	_ = cli.Kill() // it may have exited
	for _, p := range started {
		if isRunning(p) {
			_ = p.Kill()
		}
	}
	<-exited
}

// isRunning is false if the process ID has been reused. In a container, the reported start time varies by a second.
func isRunning(p *process.Process) bool {
	before, _ := p.CreateTime() // which p has cached
	now, err := (&process.Process{Pid: p.Pid}).CreateTime()
	return err == nil && now-before <= time.Second.Milliseconds()
}

func descendants(parent *process.Process) (all []*process.Process) {
	born, err := parent.CreateTime()
	if err != nil {
		return nil // it has exited
	}
	children, _ := parent.Children() // the CLI is stopped even if they cannot be listed
	for _, p := range children {
		// On Windows, an older process can still name the ID of a parent that exited long ago.
		if at, err := p.CreateTime(); err == nil && (runtime.GOOS != "windows" || at >= born) {
			all = append(append(all, p), descendants(p)...)
		}
	}
	return all
}
