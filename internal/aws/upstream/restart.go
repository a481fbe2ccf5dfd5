package upstream

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"strings"
	"sync"
	"sync/atomic"

	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"
	"google.golang.org/protobuf/proto"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream/tfplugin5"
)

// A panic ends a provider's process, and fails every request that is in flight. Nothing shows which of them has caused it. So each
// is repeated in a second process that takes one request at a time, while a new process takes the further requests.

// Child is one life of a provider's process.
type Child interface {
	Transport
	// End ends the process if it still runs, and returns the first line of its panic, or "".
	End() string
}

// OpenRestarting is Open for a caller that only reads, so that its requests can be repeated after a crash. A request that crashes
// the provider fails with a CrashError, and no other request fails. It disregards Options.Stderr.
func OpenRestarting(path string, options Options) *Provider {
	t := Restarting(func() Child {
		log, own := &panicLog{}, options
		own.Stderr = log
		return loggedProcess{newProcess(path, own, false), log}
	})
	return New(t, NewSchemas(func() (*tfplugin5.GetProviderSchema_Response, error) { return cachedSchemas(t, path) }))
}

type loggedProcess struct {
	*process
	log *panicLog
}

// End implements Child. Stopping a process waits for the end of its output.
func (p loggedProcess) End() string {
	p.stop()
	return p.log.firstLine()
}

// Restarting returns the transport of OpenRestarting, for the processes that a function returns.
func Restarting(start func() Child) Transport {
	return &restarting{start: start, turn: make(chan struct{}, 1)}
}

type restarting struct {
	start func() Child
	// turn is held by the request that runs alone.
	turn chan struct{}
	// configuration is the last one that a process has accepted.
	configuration atomic.Pointer[tfplugin5.Configure_Request]
	// crashes has the *CrashError of each request by its hash, and suspects has the kinds of those requests.
	crashes, suspects sync.Map

	mu sync.Mutex
	// shared and alone are nil until they are needed, and after a crash.
	shared, alone *life
	isStopped     bool
}

// life is a Child, with what it has been sent.
type life struct {
	Child
	isUsed, hasEnded atomic.Bool

	mu sync.Mutex
	// configuration is the one that the process has been sent, and failure its response.
	configuration *tfplugin5.Configure_Request
	failure       error
}

// request is an RPC that can be sent again.
type request struct {
	kind
	hash func() [sha256.Size]byte
	send func(*life) error
}

type kind struct{ method, typeName string }

var errStopped = errors.New("the provider has been stopped")

// Call implements Transport.
func (r *restarting) Call(ctx context.Context, method string, in, out proto.Message) error {
	q := request{kind: kind{method: method}}
	if typed, ok := in.(interface{ GetTypeName() string }); ok {
		q.typeName = typed.GetTypeName()
	}
	q.hash = func() [sha256.Size]byte {
		encoded, _ := proto.MarshalOptions{Deterministic: true}.MarshalAppend([]byte(method), in) // it has been sent
		return sha256.Sum256(encoded)
	}
	q.send = func(l *life) error {
		err := l.Call(ctx, method, in, out)
		response, _ := out.(Response)
		if configuration, ok := in.(*tfplugin5.Configure_Request); ok && err == nil && !HasErrors(response.GetDiagnostics()) {
			l.mu.Lock()
			defer l.mu.Unlock()
			l.configuration = configuration
			r.configuration.Store(configuration)
		}
		return err
	}
	return r.do(ctx, q)
}

// Forward implements Transport. Every RPC of the protocol has one request.
func (r *restarting) Forward(method string, up grpc.ServerStream) error {
	in := &Frame{}
	if err := up.RecvMsg(in); err != nil {
		return err
	}
	q := request{kind: kind{method: strings.TrimPrefix(method, MethodPrefix)}}
	if listed := (&tfplugin5.ListResource_Request{}); q.method == "ListResource" && proto.Unmarshal(in.Data, listed) == nil {
		q.typeName = listed.TypeName
	}
	q.hash = func() [sha256.Size]byte { return sha256.Sum256(append([]byte(method), in.Data...)) }
	sent := map[[sha256.Size]byte]int{}
	q.send = func(l *life) error {
		return l.Forward(method, &repeatedStream{ServerStream: up, request: in, sent: sent, seen: map[[sha256.Size]byte]int{}})
	}
	return r.do(up.Context(), q)
}

// do sends a request at most three times: among the others, alone, and alone to a new process.
func (r *restarting) do(ctx context.Context, q request) error {
	if _, isSuspect := r.suspects.Load(q.kind); !isSuspect {
		if crash, _, err := r.try(ctx, &r.shared, q); crash == nil {
			return err
		}
	}
	select {
	case r.turn <- struct{}{}:
		defer func() { <-r.turn }()
	case <-ctx.Done():
		return ctx.Err()
	}
	hash := q.hash()
	stored, _ := r.crashes.Load(hash)
	if known, ok := stored.(*CrashError); ok {
		return known.Report(ctx)
	}
	crash, wasUsed, err := r.try(ctx, &r.alone, q)
	if crash != nil && wasUsed { // an earlier request that has timed out may have been at work still
		crash, _, err = r.try(ctx, &r.alone, q)
	}
	if crash == nil {
		return err
	}
	r.crashes.Store(hash, crash)
	r.suspects.Store(q.kind, true)
	return crash.Report(ctx)
}

// try sends a request to the process in a slot, and empties the slot if that process ends. wasUsed is set if the process has had
// another request before.
func (r *restarting) try(ctx context.Context, slot **life, q request) (crash *CrashError, wasUsed bool, err error) {
	l, err := r.lifeIn(slot)
	if err != nil {
		return nil, false, err
	}
	if err := l.configure(ctx, r.configuration.Load()); err != nil {
		return nil, false, err
	}
	wasUsed = l.isUsed.Swap(true)
	if err = q.send(l); err == nil || status.Code(err) != codes.Unavailable && !l.hasEnded.Load() {
		return nil, wasUsed, err
	}
	l.hasEnded.Store(true) // ending it closes the connection, which gives the other requests another code
	r.mu.Lock()
	if *slot == l {
		*slot = nil
	}
	r.mu.Unlock()
	return &CrashError{Method: q.method, TypeName: q.typeName, Panic: l.End()}, wasUsed, nil
}

func (r *restarting) lifeIn(slot **life) (*life, error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.isStopped {
		return nil, errStopped
	}
	if *slot == nil {
		*slot = &life{Child: r.start()}
	}
	return *slot, nil
}

// configure gives a process the configuration that an earlier one has had. Other requests wait for that, so it outlasts the
// deadline of this one.
func (l *life) configure(ctx context.Context, configuration *tfplugin5.Configure_Request) error {
	l.mu.Lock()
	defer l.mu.Unlock()
	if configuration == nil || l.configuration != nil {
		return l.failure
	}
	l.configuration = configuration
	if err := New(l, nil).Do(context.WithoutCancel(ctx), "Configure", configuration, &tfplugin5.Configure_Response{}); err != nil {
		// It is not wrapped, because a DiagnosticError could be taken for the report that a resource does not exist.
		l.failure = fmt.Errorf("%s, and could not be started again: %s", Crashed, err.Error())
	}
	return l.failure
}

func (r *restarting) stop() {
	r.mu.Lock()
	running := []*life{r.shared, r.alone}
	r.isStopped = true
	r.mu.Unlock()
	var ending sync.WaitGroup
	for _, l := range running {
		if l != nil {
			ending.Go(func() { l.End() })
		}
	}
	ending.Wait()
}

// repeatedStream is one attempt at a forwarded RPC. It leaves out the responses that earlier attempts have passed on.
type repeatedStream struct {
	grpc.ServerStream
	request *Frame
	// sent counts each response over all attempts, and seen in this one.
	sent, seen map[[sha256.Size]byte]int
}

func (s *repeatedStream) RecvMsg(m any) error {
	frame, ok := m.(*Frame)
	if !ok || s.request == nil {
		return io.EOF
	}
	frame.Data, s.request = s.request.Data, nil
	return nil
}

func (s *repeatedStream) SendMsg(m any) error {
	if frame, ok := m.(*Frame); ok {
		hash := sha256.Sum256(frame.Data)
		if s.seen[hash]++; s.seen[hash] <= s.sent[hash] {
			return nil
		}
		s.sent[hash]++
	}
	return s.ServerStream.SendMsg(m)
}
