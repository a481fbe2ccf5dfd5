// Command provider stands in for hashicorp/aws in tests, as package standin describes.
package main

import (
	"encoding/json"
	"errors"
	"fmt"
	"net"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"sync/atomic"

	"github.com/hashicorp/go-hclog"
	"google.golang.org/grpc"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/standin/lease"
)

type standIn struct {
	// pool is the pool's directory.
	pool   string
	borrow func() (*grpc.ClientConn, error)
	// lease is the connection to the pool, once a process is borrowed.
	lease atomic.Pointer[net.Conn]
	// configured is set by this command's Configure. The borrowed process may still have an earlier command's configuration.
	configured atomic.Bool
	// unfinished counts the RPCs that are running or were cut short. They may still be at work in the borrowed process.
	unfinished atomic.Int64
}

func main() {
	s := &standIn{pool: os.Getenv(lease.Variable)}
	s.borrow = sync.OnceValues(s.connect)
	upstream.New(nil, nil).ServeProxy(s.handle, hclog.NewNullLogger())
	if conn := s.lease.Load(); conn != nil && s.unfinished.Load() == 0 {
		_ = json.NewEncoder(*conn).Encode(true) // otherwise the pool starts another process
	}
}

func (s *standIn) handle(_ any, stream grpc.ServerStream) error {
	method, _ := grpc.MethodFromServerStream(stream)
	switch name := strings.TrimPrefix(method, upstream.MethodPrefix); name {
	case lease.Schemas, lease.IdentitySchemas:
		response, err := os.ReadFile(filepath.Join(s.pool, name))
		if err != nil {
			return fmt.Errorf("the stand-in for hashicorp/aws has no pool: %w", err)
		}
		return stream.SendMsg(&upstream.Frame{Data: response})
	case "Configure":
		s.configured.Store(true)
	case "Stop":
		s.unfinished.Add(1)
	case "ReadResource", "ReadDataSource", "PlanResourceChange", "ApplyResourceChange", "ImportResourceState", "ListResource":
		if !s.configured.Load() {
			return fmt.Errorf("%s was called before Configure", name)
		}
	}
	conn, err := s.borrow()
	if err != nil {
		return fmt.Errorf("borrowing hashicorp/aws: %w", err)
	}
	s.unfinished.Add(1)
	if err := upstream.Relay(conn, method, stream); err != nil {
		return err
	}
	s.unfinished.Add(-1)
	return nil
}

func (s *standIn) connect() (*grpc.ClientConn, error) {
	dir, err := os.Getwd()
	if err != nil {
		return nil, err
	}
	conn, err := net.Dial("unix", filepath.Join(s.pool, lease.Socket))
	if err != nil {
		return nil, err
	}
	s.lease.Store(&conn)
	var grant lease.Grant
	if err := json.NewEncoder(conn).Encode(lease.Request{Dir: dir, Env: os.Environ()}); err != nil {
		return nil, err
	}
	if err := json.NewDecoder(conn).Decode(&grant); err != nil {
		return nil, err
	}
	if grant.Error != "" {
		return nil, errors.New(grant.Error)
	}
	return lease.Dial(grant.Socket)
}
