package upstream

import (
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"os/signal"
	"strconv"
	"syscall"
	"time"
)

// exitWithParent ends this process after its parent, because a killed CLI cannot stop its providers. Windows keeps
// reporting the ID of a parent that has exited, so there the process stays, like any provider.
func exitWithParent(parent int, stop func()) {
	for os.Getppid() == parent {
		time.Sleep(time.Second)
	}
	stop()
	os.Exit(1)
}

// GuardCommand is the argument with which this program runs Guard.
const GuardCommand = "guard"

// startGuard starts a process that kills the provider if this one is killed. The caller keeps the returned pipe open
// for as long as it needs the provider.
func startGuard(pid int) (io.Closer, error) {
	self, err := os.Executable()
	if err != nil {
		return nil, fmt.Errorf("guarding the child process: %w", err)
	}
	guard := exec.Command(self, GuardCommand, strconv.Itoa(pid)) //nolint:gosec // G204: this very program.
	input, err := guard.StdinPipe()
	if err != nil {
		return nil, fmt.Errorf("guarding the child process: %w", err)
	}
	if err := guard.Start(); err != nil {
		return nil, fmt.Errorf("guarding the child process: %w", err)
	}
	return input, nil
}

// Guard waits for the end of its input, and then kills the process whose ID is in args.
func Guard(args []string, in io.Reader) error {
	if len(args) != 1 {
		return errors.New("guard takes a process id")
	}
	pid, err := strconv.Atoi(args[0])
	if err != nil {
		return fmt.Errorf("guard: %w", err)
	}
	signal.Ignore(os.Interrupt, syscall.SIGHUP) // a terminal sends these to the guard too
	_, _ = io.Copy(io.Discard, in)
	p, err := os.FindProcess(pid)
	if err == nil {
		_ = p.Kill() // it may have ended by itself
	}
	return nil
}
