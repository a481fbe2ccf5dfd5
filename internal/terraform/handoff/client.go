package handoff

import (
	"crypto/sha256"
	"encoding/gob"
	"encoding/hex"
	"errors"
	"fmt"
	"io/fs"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"time"

	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfcli"
)

const (
	// longestSocketPath is the limit of macOS and the BSDs. Linux and Windows allow four bytes more.
	longestSocketPath = 103
	// holderTimeout limits the start of the holder, and each request.
	holderTimeout = time.Minute
	// listenTimeout limits the time from the creation of the socket to the first accepted connection.
	listenTimeout = 2 * time.Second
	retryPause    = 10 * time.Millisecond
)

// client is a connection to the holder of a command. It is not safe for concurrent use.
type client struct {
	cli  tfcli.Caller
	conn net.Conn
	in   *gob.Decoder
	out  *gob.Encoder
}

// send connects at first use. Only a request that stores something starts a holder.
func (c *client) send(q request) (r response, err error) {
	if c.conn == nil {
		path, err := socketPath(c.cli.ID)
		if err != nil {
			return r, err
		}
		if !exists(path) {
			if q.Op == opPing || q.Op == opFetch {
				return r, nil
			}
			if err := startHolder(path, c.cli); err != nil {
				return r, fmt.Errorf("starting the %s process: %w", HolderCommand, err)
			}
		}
		if c.conn, err = dial(path); err != nil {
			return r, fmt.Errorf("the %s process has ended: %w", HolderCommand, err)
		}
		c.in, c.out = gob.NewDecoder(c.conn), gob.NewEncoder(c.conn)
	}
	if err = errors.Join(c.conn.SetDeadline(time.Now().Add(holderTimeout)), c.out.Encode(q)); err == nil {
		err = c.in.Decode(&r)
	}
	if err != nil {
		_ = c.conn.Close()
		return r, fmt.Errorf("the %s process does not respond: %w", HolderCommand, err)
	}
	return r, nil
}

func exists(path string) bool {
	_, err := os.Lstat(path)
	return err == nil
}

func dial(path string) (net.Conn, error) {
	for start := time.Now(); ; time.Sleep(retryPause) {
		conn, err := net.DialTimeout("unix", path, holderTimeout)
		if err == nil || time.Since(start) > listenTimeout {
			return conn, err
		}
	}
}

// startHolder returns when the socket exists, whichever holder has created it.
func startHolder(path string, cli tfcli.Caller) error {
	if tfcli.Identify(cli.PID) != cli.ID {
		return fmt.Errorf("the CLI (process %d) has ended or cannot be inspected", cli.PID)
	}
	self, err := os.Executable()
	if err != nil {
		return err
	}
	// The holder inherits no standard stream, because the CLI waits until those of a provider are closed.
	cmd := exec.Command(self, HolderCommand, path, strconv.Itoa(cli.PID), cli.ID) //nolint:gosec // G204: this program.
	cmd.Dir, cmd.SysProcAttr = filepath.Dir(path), detached()
	if err := cmd.Start(); err != nil {
		return err
	}
	ended := make(chan struct{})
	go func() {
		_ = cmd.Wait()
		close(ended)
	}()
	for timeout := time.After(holderTimeout); !exists(path); {
		select {
		case <-ended:
			if !exists(path) {
				return fmt.Errorf("it did not create %s: %s", path, cmd.ProcessState)
			}
		case <-timeout:
			_ = cmd.Process.Kill()
			return fmt.Errorf("it did not create %s within %s", path, holderTimeout)
		case <-time.After(retryPause):
		}
	}
	return nil
}

// socketPath returns the socket of a command, in the first directory that is private and has a short enough path.
func socketPath(id string) (string, error) {
	host, _ := os.Hostname() // location.Here reports a failure
	sum := sha256.Sum256([]byte(protocol + "\x00" + host + "\x00" + id))
	problems := []error{errors.New("no directory is suitable for a socket")}
	for _, parent := range socketParents() {
		if !filepath.IsAbs(parent) {
			continue
		}
		dir := filepath.Join(parent, "tofu-estate-"+strconv.Itoa(max(os.Geteuid(), 0)))
		path := filepath.Join(dir, hex.EncodeToString(sum[:10]))
		if len(path) > longestSocketPath {
			problems = append(problems, fmt.Errorf("the path %s is too long", dir))
		} else if err := ensurePrivate(dir); err != nil {
			problems = append(problems, err)
		} else {
			return path, nil
		}
	}
	return "", errors.Join(problems...)
}

func ensurePrivate(dir string) error {
	if err := os.Mkdir(dir, 0o700); err != nil && !errors.Is(err, fs.ErrExist) {
		return err
	}
	info, err := os.Lstat(dir)
	if err == nil && (!info.IsDir() || !isPrivate(info)) {
		return fmt.Errorf("%s is not a directory that only this user can access", dir)
	}
	return err
}
