package servers

import (
	"context"
	"errors"
	"fmt"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"time"

	"github.com/tofu-estate/terraform-provider-estate/internal/testing/child"
)

const (
	// loopback is the only address on which a server listens.
	loopback = "127.0.0.1"
	// startLimit ends a server that hangs before it is ready. A start takes seconds.
	startLimit = 5 * time.Minute
	// portAttempts is how often a server is started before a taken port counts as a failure.
	portAttempts = 5
)

// process is a running server, whose output goes to a file.
type process struct {
	command *exec.Cmd
	log     string
	ended   chan struct{}
	// port is the first of the ports that the server was given.
	port string
}

// launch describes how to start a server.
type launch struct {
	// dir is the server's working directory, which gets its log.
	dir string
	// ports is the number of ports that command needs.
	ports   int
	command func(ports []string) *exec.Cmd
	// listening is what the server logs once it has opened its ports. No request is sent before that, because another process may
	// have taken them.
	listening string
}

// start starts the server on free ports. These servers cannot choose a port themselves, so another process may take a port
// before the server opens it. The server is then started again on other ports.
func (l launch) start(ctx context.Context) (p *process, err error) {
	for range portAttempts {
		if p, err = l.attempt(ctx); err == nil || !strings.Contains(strings.ToLower(err.Error()), "address already in use") {
			break
		}
	}
	return p, err
}

func (l launch) attempt(ctx context.Context) (*process, error) {
	ports, err := freePorts(l.ports)
	if err != nil {
		return nil, err
	}
	p := &process{command: l.command(ports), ended: make(chan struct{}), port: ports[0]}
	p.log = filepath.Join(l.dir, filepath.Base(p.command.Path)+".log")
	log, err := os.Create(p.log)
	if err != nil {
		return nil, err
	}
	p.command.Dir, p.command.Stdout, p.command.Stderr = l.dir, log, log
	if err := errors.Join(p.command.Start(), log.Close()); err != nil {
		return nil, err
	}
	go func() {
		_ = p.command.Wait() // the log explains an early end
		close(p.ended)
	}()
	if err := p.await(ctx, func() bool { return strings.Contains(p.output(), l.listening) }); err != nil {
		p.stop(os.Kill)
		return nil, err
	}
	return p, nil
}

// newCommand returns a command that ends with this process, and sees none of the user's settings, such as PGHOST or ETCD_NAME.
func newCommand(program string, args ...string) *exec.Cmd {
	command := exec.Command(program, args...)
	command.Env, command.SysProcAttr = []string{"LC_ALL=C", "GOGC=400"}, child.DieWithParent()
	return command
}

// await waits until the server is ready. It fails if the server ends first.
func (p *process) await(ctx context.Context, ready func() bool) error {
	ctx, cancel := context.WithTimeout(ctx, startLimit)
	defer cancel()
	for !ready() {
		select {
		case <-p.ended:
			return fmt.Errorf("%s ended before it was ready:\n%s", p.command.Path, p.output())
		case <-ctx.Done():
			return fmt.Errorf("waiting for %s: %w\n%s", p.command.Path, ctx.Err(), p.output())
		case <-time.After(100 * time.Millisecond):
		}
	}
	return nil
}

// output returns what the server has logged so far.
func (p *process) output() string {
	text, _ := os.ReadFile(p.log) // attempt has created the file
	return string(text)
}

// stop sends the server a signal and waits for its end. It does nothing for a server that was never started.
func (p *process) stop(signal os.Signal) {
	if p != nil {
		_ = p.command.Process.Signal(signal) // it may have ended already
		<-p.ended
	}
}

// freePorts returns distinct ports on which nothing listens now.
func freePorts(count int) (ports []string, err error) {
	for range count {
		listener, err := net.Listen("tcp", net.JoinHostPort(loopback, "0"))
		if err != nil {
			return nil, fmt.Errorf("finding a free port: %w", err)
		}
		defer func() { _ = listener.Close() }() // open until all ports are chosen, so that they differ
		ports = append(ports, strings.TrimPrefix(listener.Addr().String(), loopback+":"))
	}
	return ports, nil
}
