package fakeaws

import (
	"context"
	"path"
	"sync/atomic"

	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"
	"google.golang.org/protobuf/proto"
)

// Panic is the first line that a crashed provider prints.
const Panic = "panic: runtime error: invalid memory address or nil pointer dereference"

// process implements upstream.Child. After a request for which Account.Panics is true, every request fails.
type process struct {
	Provider
	hasCrashed atomic.Bool
}

// Call implements upstream.Transport.
func (p *process) Call(ctx context.Context, method string, in, out proto.Message) error {
	if err := p.receive(method, in); err != nil {
		return err
	}
	return p.Provider.Call(ctx, method, in, out)
}

// Forward implements upstream.Transport. Account.Panics gets no request.
func (p *process) Forward(method string, stream grpc.ServerStream) error {
	if err := p.receive(path.Base(method), nil); err != nil {
		return err
	}
	return p.Provider.Forward(method, stream)
}

func (p *process) receive(method string, in proto.Message) error {
	if p.Panics != nil && p.Panics(method, in) {
		p.hasCrashed.Store(true)
	}
	if p.hasCrashed.Load() {
		return status.Error(codes.Unavailable, "error reading from server: EOF")
	}
	return nil
}

// End implements upstream.Child.
func (p *process) End() string {
	if p.hasCrashed.Load() {
		return Panic
	}
	return ""
}
