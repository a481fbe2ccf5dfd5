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
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/graph"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/match"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/source"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfcli"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfstate"
)

func TestInterruptEndsAStep(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	var started atomic.Int32
	var shown []Progress
	r := &run{Options: Options{Progress: func(p Progress) { shown = append(shown, p) }}}
	err := r.each(ctx, "step", slices.Repeat([]*graph.Instance{{}}, 100), func(ctx context.Context, _ *graph.Instance) error {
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
	var all []*graph.Instance
	for _, typeName := range []string{"aws_cloudwatch_log_group", "aws_iam_role", "aws_iam_role_policy", "aws_cloudwatch_log_stream"} {
		for n := range 5 * parallelism {
			i := newInstance(t, fmt.Sprintf("%s.x[%d]", typeName, n))
			if !strings.HasSuffix(typeName, "_policy") && !strings.HasSuffix(typeName, "_stream") {
				i.Trust(object(t, attributes{graph.AllTags: ""}))
			}
			all = append(all, i)
		}
	}
	synctest.Test(t, func(t *testing.T) {
		var mu sync.Mutex
		start, ended := time.Now(), map[string]int{}
		err := inQueues(t.Context(), all, func(_ context.Context, n int) error {
			i := all[n]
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

// countingSource finds one subnet, and counts how often it is read again.
type countingSource struct {
	source.Source
	live     tfvalue.Object
	restores int
}

func (*countingSource) ID() string             { return "1" }
func (*countingSource) Config() tfvalue.Object { return nil }
func (*countingSource) IgnoresSomeTags() bool  { return false }

func (s *countingSource) Find(context.Context, *graph.Instance, source.Proof) (*graph.Found, error) {
	return &graph.Found{Resource: &discovery.Resource{State: s.live}, Match: match.Match{Method: match.ByTag}}, nil
}

func (s *countingSource) Restore(_ context.Context, i *graph.Instance, _ *graph.Found) (*graph.Entry, error) {
	s.restores++
	return &graph.Entry{Value: s.live, Unknown: i.Known.UnknownAttributes()}, nil
}

func TestResourceIsReadAgainOnlyIfAnAssumptionFails(t *testing.T) {
	tree, _ := configuration.Load(newProject(t, "").write(), tfcli.OpenTofu)
	for vpc, want := range map[string]int{"vpc-live": 1, "vpc-other": 2} {
		s := &countingSource{live: object(t, attributes{"id": "subnet-1", "vpc_id": "vpc-live"})}
		i, r := newInstance(t, "aws_subnet.a"), newRun(Options{}, tree, &tfstate.File{})
		i.Request, r.graph.Planned, r.graph.ByName[i.Name] = &graph.Request{Provider: s}, []*graph.Instance{i}, i
		for _, config := range []tfvalue.Object{{"vpc_id": tfvalue.Unknown}, object(t, attributes{"vpc_id": vpc})} {
			i.Trust(config)
			if err := r.findResources(t.Context()); err != nil {
				t.Fatal(err)
			}
		}
		if s.restores != want || len(i.Restored().Unknown) > 0 {
			t.Errorf("%s: restored %d times, want %d; still unknown: %q", vpc, s.restores, want, i.Restored().Unknown)
		}
	}
}
