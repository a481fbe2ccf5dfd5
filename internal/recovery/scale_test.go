package recovery

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/discovery"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfstate"
)

// countingSession finds one subnet, and counts how often it is read again.
type countingSession struct {
	session
	live     tfvalue.Object
	restores int
}

func (*countingSession) providerConfig() tfvalue.Object { return nil }

func (s *countingSession) find(context.Context, *instance) (*found, error) {
	return &found{Resource: &discovery.Resource{State: s.live}, method: ByTag}, nil
}

func (s *countingSession) restore(_ context.Context, i *instance) (*restored, error) {
	s.restores++
	return &restored{value: s.live, unknown: i.trusted.UnknownAttributes()}, nil
}

func TestResourceIsReadAgainOnlyIfAnAssumptionFails(t *testing.T) {
	for vpc, want := range map[string]int{"vpc-live": 1, "vpc-other": 2} {
		s := &countingSession{live: object(t, values{"id": "subnet-1", "vpc_id": "vpc-live"})}
		i := newInstance(t, "aws_subnet.a")
		i.request = &request{session: s}
		r := &run{prior: &tfstate.File{}, planned: []*instance{i}, sources: map[[2]string][]configuration.Source{{i.block, "vpc_id"}: nil}}
		for _, i.trusted = range []tfvalue.Object{{"vpc_id": tfvalue.Unknown}, object(t, values{"vpc_id": vpc})} {
			if err := r.recoverAWS(t.Context()); err != nil {
				t.Fatal(err)
			}
		}
		if s.restores != want || len(i.restored.unknown) > 0 {
			t.Errorf("%s: restored %d times, want %d; still unknown: %q", vpc, s.restores, want, i.restored.unknown)
		}
	}
}

func TestUsesStayInTheirModuleInstance(t *testing.T) {
	source := newInstance(t, "module.m[1].module.n.random_id.x")
	r := &run{sources: map[[2]string][]configuration.Source{}}
	want := []string{"aws_x.x", "module.mm[0].aws_x.x", "module.m[1].module.o[2].aws_x.x", "module.m[1].module.n.aws_x.x"}
	for _, address := range append([]string{"module.m[0].aws_x.x", "module.m[0].module.n.aws_x.x"}, want...) {
		i := newInstance(t, address)
		i.request = &request{config: object(t, values{"a": ""})}
		r.planned, r.sources[[2]string{i.block, "a"}] = append(r.planned, i), []configuration.Source{{Block: source.block}}
	}
	r.indexUses()
	var got []string
	for _, u := range r.usesOf(source) {
		got = append(got, u.instance.name)
	}
	if !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestOnlyChildrenOfTheSameParentAreCompared(t *testing.T) {
	var all []*discovery.Resource
	for n := range 100 {
		all = append(all, &discovery.Resource{State: object(t, values{"group": fmt.Sprintf("sg-%08x", n/2)})})
	}
	for _, c := range []struct {
		group, ignored string
		want           []*discovery.Resource
	}{{"sg-00000003", "", all[6:8]}, {"sg-00000003", "group", all}, {"its-name", "", all}} {
		i := newInstance(t, "aws_x.x")
		i.trusted, i.resource = object(t, values{"group": c.group}), &configuration.Resource{Ignored: []string{c.ignored}}
		if got := newCandidates(all).possibleFor(i); !slices.Equal(got, c.want) {
			t.Errorf("%s, ignoring %q: got %d candidates, want %d", c.group, c.ignored, len(got), len(c.want))
		}
	}
}

func TestInterruptEndsAStep(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	var started atomic.Int32
	var shown []Progress
	r := &run{Options: Options{Progress: func(p Progress) { shown = append(shown, p) }}}
	err := r.each(ctx, "step", slices.Repeat([]*instance{{}}, 100), func(ctx context.Context, _ *instance) error {
		if started.Add(1) == parallelism {
			cancel()
		}
		<-ctx.Done()
		return nil
	})
	if !errors.Is(err, context.Canceled) || started.Load() != parallelism || shown[0] != (Progress{"step", 0, 100}) {
		t.Errorf("got %v after %d lookups, with progress %v", err, started.Load(), shown)
	}
}

func TestASlowTypeDelaysOnlyItsChildren(t *testing.T) {
	var all []*instance
	for _, typeName := range []string{"aws_cloudwatch_log_group", "aws_iam_role", "aws_iam_role_policy", "aws_cloudwatch_log_stream"} {
		for n := range 5 * parallelism {
			i := newInstance(t, fmt.Sprintf("%s.x[%d]", typeName, n))
			if !strings.HasSuffix(typeName, "_policy") && !strings.HasSuffix(typeName, "_stream") {
				i.trusted = object(t, values{allTags: ""})
			}
			all = append(all, i)
		}
	}
	synctest.Test(t, func(t *testing.T) {
		var mu sync.Mutex
		start, ended := time.Now(), map[string]int{}
		err := inQueues(t.Context(), all, func(_ context.Context, i *instance) error {
			if time.Sleep(time.Second); i.Address.Type == "aws_cloudwatch_log_group" {
				time.Sleep(9 * time.Second)
			}
			mu.Lock()
			defer mu.Unlock()
			ended[i.Address.Type] = int(time.Since(start).Seconds())
			return nil
		})
		want := map[string]int{
			"aws_iam_role": 5, "aws_iam_role_policy": 10, "aws_cloudwatch_log_group": 50, "aws_cloudwatch_log_stream": 55,
		}
		if err != nil || !maps.Equal(ended, want) {
			t.Errorf("the types ended after %v seconds, with %v; want %v", ended, err, want)
		}
	})
}
