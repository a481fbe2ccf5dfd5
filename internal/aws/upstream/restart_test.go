package upstream

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"
	"google.golang.org/protobuf/proto"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream/tfplugin5"
)

// nursery starts mortal processes, and counts them.
type nursery struct {
	started, ended atomic.Int64
	// rejectsLater fails the configuration of all processes but the first.
	rejectsLater bool
}

// mortal takes a second for each request. The import ID "bad" crashes it halfway, and "bomb" does so after its response.
type mortal struct {
	*nursery
	isFirst, isConfigured bool
	dead                  chan struct{}
	die, end              func()
}

func (n *nursery) provider(t *testing.T) *Provider {
	t.Helper()
	p := New(Restarting(func() Child {
		m := &mortal{nursery: n, isFirst: n.started.Add(1) == 1, dead: make(chan struct{})}
		m.die, m.end = sync.OnceFunc(func() { close(m.dead) }), sync.OnceFunc(func() { n.ended.Add(1) })
		return m
	}), nil)
	if err := p.Do(t.Context(), "Configure", &tfplugin5.Configure_Request{}, &tfplugin5.Configure_Response{}); err != nil {
		t.Fatal(err)
	}
	return p
}

func (m *mortal) work() error {
	select {
	case <-m.dead:
		return status.Error(codes.Unavailable, "EOF")
	case <-time.After(time.Second):
		return nil
	}
}

func (m *mortal) Call(_ context.Context, _ string, in, _ proto.Message) error {
	switch request, isImport := in.(*tfplugin5.ImportResourceState_Request); {
	case !isImport && m.rejectsLater && !m.isFirst:
		return DiagnosticError("couldn't find resource")
	case !isImport:
		m.isConfigured = true
	case !m.isConfigured:
		return errors.New("it is not configured")
	case strings.HasPrefix(request.Id, "bad"):
		time.AfterFunc(time.Second/2, m.die)
	case request.Id == "bomb":
		time.AfterFunc(3*time.Second/2, m.die)
	}
	return m.work()
}

// Forward lists three resources. The type "bad" crashes after the first.
func (m *mortal) Forward(_ string, stream grpc.ServerStream) error {
	in, request := &Frame{}, &tfplugin5.ListResource_Request{}
	if err := errors.Join(stream.RecvMsg(in), proto.Unmarshal(in.Data, request)); err != nil {
		return err
	}
	for _, id := range []string{"a", "b", "c"} {
		identity := &tfplugin5.ResourceIdentityData{IdentityData: DynamicValue(tfvalue.Object{"id": tfvalue.EncodeString(id)})}
		event, err := proto.Marshal(&tfplugin5.ListResource_Event{Identity: identity})
		if err = errors.Join(err, stream.SendMsg(&Frame{Data: event})); err != nil {
			return err
		}
		if request.TypeName == "bad" {
			m.die()
		}
		if err := m.work(); err != nil {
			return err
		}
	}
	return nil
}

func (m *mortal) End() string {
	m.die()
	m.end()
	return "panic: boom"
}

func importID(ctx context.Context, p *Provider, id string) error {
	return p.Do(ctx, "ImportResourceState", &tfplugin5.ImportResourceState_Request{TypeName: "aws_vpc", Id: id}, &tfplugin5.ImportResourceState_Response{})
}

func TestCrashFailsOnlyItsOwnRequest(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		n := &nursery{}
		p := n.provider(t)
		var all sync.WaitGroup
		for _, id := range []string{"a", "b", "bad", "c", "bad too", "d"} {
			all.Go(func() {
				var watched *CrashError
				err := importID(WatchCrashes(t.Context(), func(e *CrashError) { watched = e }), p, id)
				if isBad := strings.HasPrefix(id, "bad"); (err != nil) != isBad || CrashIn(err) != watched ||
					isBad && err.Error() != "hashicorp/aws crashed while it imported aws_vpc (panic: boom)" {
					t.Errorf("%s: got %v, and watched %v", id, err, watched)
				}
			})
		}
		all.Go(func() {
			listed, err := p.ListIdentities(t.Context(), "aws_vpc", nil)
			var ids []string
			for _, identity := range listed {
				ids = append(ids, identity.GetString("id"))
			}
			if err != nil || !slices.Equal(ids, []string{"a", "b", "c"}) {
				t.Errorf("the interrupted listing has %q and %v", ids, err)
			}
		})
		all.Wait()
		before := n.started.Load()
		if err := importID(t.Context(), p, "bad"); CrashIn(err) == nil || n.started.Load() != before {
			t.Errorf("a known crash gave %v, and started %d processes", err, n.started.Load()-before)
		}
		if _, err := p.ListIdentities(t.Context(), "bad", nil); CrashIn(err) == nil || !CrashIn(err).IsOfSearch() || CrashIn(err).TypeName != "bad" {
			t.Errorf("the listing gave %v", err)
		}
		p.Close()
		if err := importID(t.Context(), p, "a"); err == nil || n.started.Load() != n.ended.Load() {
			t.Errorf("after Close, a request gave %v, and %d of %d processes have ended", err, n.ended.Load(), n.started.Load())
		}
	})
}

func TestLateCrashIsNotBlamedOnTheNextRequest(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := new(nursery).provider(t)
		for _, id := range []string{"bad", "bomb", "a"} { // after the first, imports run alone
			if err := importID(t.Context(), p, id); (err != nil) != (id == "bad") {
				t.Errorf("%s: got %v", id, err)
			}
		}
	})
}

func TestFailedRestartIsNotRepeated(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		n := &nursery{rejectsLater: true}
		p := n.provider(t)
		for _, id := range []string{"bad", "a", "b", "c"} {
			err := importID(t.Context(), p, id)
			if _, isReport := errors.AsType[DiagnosticError](err); isReport || !strings.Contains(fmt.Sprint(err), "could not be started again") {
				t.Errorf("%s: got %v", id, err)
			}
		}
		if got := n.started.Load(); got != 3 {
			t.Errorf("%d processes were started", got)
		}
	})
}

func TestPanicLogKeepsTheFirstLine(t *testing.T) {
	l := &panicLog{}
	for _, text := range []string{"{\"@message\":\"panic: no\"}\npan", "ic: " + strings.Repeat("x", 999), "\n\ngoroutine 1\npanic: again\n"} {
		_, _ = fmt.Fprint(l, text)
	}
	if got := l.firstLine(); len(got) != maxPanic || !strings.HasPrefix(got, "panic: x") {
		t.Errorf("got %q", got)
	}
}
