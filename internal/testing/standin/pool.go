package standin

import (
	"encoding/json"
	"errors"
	"fmt"
	"net"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/tofu-estate/terraform-provider-estate/internal/testing/standin/lease"
)

// maxIdle limits the processes that wait in a pool, each of which takes about 300 MB. The oldest ends first.
const maxIdle = 4

// Pool lends running hashicorp/aws processes to the stand-ins of one test.
type Pool struct {
	provider *Provider
	dir      string
	listener net.Listener
	leases   sync.WaitGroup

	mu   sync.Mutex
	idle []*process
	open []net.Conn
	// named has the types whose schemas are served, and caches the cache directories that commands have had.
	named, caches map[string]bool
	spent         time.Duration
}

// NewPool returns an empty pool. Call Prepare before each command.
func (p *Provider) NewPool() (*Pool, error) {
	dir, err := os.MkdirTemp("", "pool-") // short, because the length of a socket's path is limited
	if err != nil {
		return nil, err
	}
	listener, err := net.Listen("unix", filepath.Join(dir, lease.Socket))
	if err != nil {
		return nil, errors.Join(err, os.Remove(dir))
	}
	pool := &Pool{provider: p, dir: dir, listener: listener, named: map[string]bool{}, caches: map[string]bool{}}
	pool.leases.Go(pool.accept)
	return pool, nil
}

// Setting returns the NAME=value setting by which a stand-in finds the pool.
func (p *Pool) Setting() string { return lease.Variable + "=" + p.dir }

// Close ends all processes, and returns the CPU time that they have used.
func (p *Pool) Close() time.Duration {
	_ = p.listener.Close() // nothing is lost by a failure, here or below
	p.mu.Lock()
	for _, conn := range p.open {
		_ = conn.Close()
	}
	p.mu.Unlock()
	p.leases.Wait()
	for _, idle := range p.idle {
		p.spent += idle.stop()
	}
	_ = os.RemoveAll(p.dir)
	return p.spent
}

func (p *Pool) accept() {
	for {
		conn, err := p.listener.Accept()
		if err != nil {
			return
		}
		p.mu.Lock()
		p.open = append(p.open, conn)
		p.mu.Unlock()
		p.leases.Go(func() { p.lend(conn) })
	}
}

// lend serves one stand-in until it ends.
func (p *Pool) lend(conn net.Conn) {
	defer func() { _ = conn.Close() }()
	in, out := json.NewDecoder(conn), json.NewEncoder(conn)
	var request lease.Request
	if in.Decode(&request) != nil {
		return
	}
	request.Env = relevant(request.Env)
	lent, err := p.take(request)
	if err != nil {
		_ = out.Encode(lease.Grant{Error: err.Error()}) // the stand-in reports a failure too
		return
	}
	var reusable bool
	if out.Encode(lease.Grant{Socket: lent.socket}) == nil {
		_ = in.Decode(&reusable) // a killed stand-in sends nothing
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	if !reusable {
		p.spent += lent.stop()
	} else if p.idle = append(p.idle, lent); len(p.idle) > maxIdle {
		p.spent += p.idle[0].stop()
		p.idle = p.idle[1:]
	}
}

// take returns an idle process that fits a request, or else a new one.
func (p *Pool) take(request lease.Request) (*process, error) {
	// A directory that was deleted and created again has the same path.
	dir, err := os.Stat(request.Dir)
	if err != nil {
		return nil, fmt.Errorf("the command's directory: %w", err)
	}
	p.mu.Lock()
	for n, idle := range slices.Backward(p.idle) {
		if os.SameFile(idle.dir, dir) && slices.Equal(idle.env, request.Env) {
			p.idle = slices.Delete(p.idle, n, n+1)
			p.mu.Unlock()
			return idle, nil
		}
	}
	p.mu.Unlock()
	return startProcess(p.provider.Real, request, p.dir)
}

// relevant returns the settings that hashicorp/aws reads, in order.
func relevant(env []string) (kept []string) {
	for _, setting := range env {
		name, _, _ := strings.Cut(strings.ToUpper(setting), "=")
		if strings.HasPrefix(name, "AWS_") || strings.HasPrefix(name, "TF_AWS_") || strings.HasSuffix(name, "_PROXY") ||
			name == "HOME" || name == "TF_APPEND_USER_AGENT" {
			kept = append(kept, setting)
		}
	}
	slices.Sort(kept)
	return kept
}
