// Package child runs servers as child processes of a test.
package child

import (
	"bufio"
	"bytes"
	"fmt"
	"io"
	"os/exec"
	"strings"
	"time"
)

// startLimit ends a server that hangs before it listens. A start takes seconds.
const startLimit = 5 * time.Minute

// Server is a running process.
type Server struct {
	// Greeting is the first line of its standard output, in which it reports where it listens. Nothing else can take an
	// address that the server has opened itself.
	Greeting string

	command *exec.Cmd
	ended   chan struct{}
	stderr  bytes.Buffer
}

// Start starts a server and waits for its greeting.
func Start(command *exec.Cmd) (*Server, error) {
	s := &Server{command: command, ended: make(chan struct{})}
	command.Stderr, command.SysProcAttr = &s.stderr, DieWithParent()
	stdout, err := command.StdoutPipe()
	if err != nil {
		return nil, err
	}
	if err := command.Start(); err != nil {
		return nil, err
	}
	limit := time.AfterFunc(startLimit, s.kill)
	line, err := bufio.NewReader(stdout).ReadString('\n')
	limit.Stop()
	var failure error
	go func() {
		_, _ = io.Copy(io.Discard, stdout) // until the process ends
		failure = command.Wait()
		close(s.ended)
	}()
	if err != nil {
		s.Stop()
		return nil, fmt.Errorf("%s did not start: %w\n%s", command.Path, failure, &s.stderr)
	}
	s.Greeting = strings.TrimSpace(line)
	return s, nil
}

func (s *Server) kill() { _ = s.command.Process.Kill() } // it may have ended by itself

// Wait waits until the server has ended, and returns its standard error.
func (s *Server) Wait() []byte {
	<-s.ended
	return s.stderr.Bytes()
}

// Stop kills the server and waits for its end.
func (s *Server) Stop() {
	s.kill()
	<-s.ended
}

// CPUTime returns the CPU time of a command that has ended, including the children that it has waited for.
func CPUTime(command *exec.Cmd) time.Duration {
	return command.ProcessState.UserTime() + command.ProcessState.SystemTime()
}
