package recovery

import (
	"context"
	"maps"
	"slices"
	"strings"
	"sync"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/graph"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/problem"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/report"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/source"
)

// This file names the instances whose requests have crashed hashicorp/aws. Their problems may not show that, because a lookup
// goes on in another way after a failed search.

// crashes has the addresses of the instances that have met each crash. It is safe for concurrent use.
type crashes struct {
	mu    sync.Mutex
	metBy map[upstream.CrashError][]string
}

// watch returns the context for the requests of an instance.
func (c *crashes) watch(ctx context.Context, i *graph.Instance) context.Context {
	return upstream.WatchCrashes(ctx, func(crash *upstream.CrashError) {
		c.mu.Lock()
		defer c.mu.Unlock()
		if c.metBy == nil {
			c.metBy = map[upstream.CrashError][]string{}
		}
		if !slices.Contains(c.metBy[*crash], i.Name) {
			c.metBy[*crash] = append(c.metBy[*crash], i.Name)
		}
	})
}

// warnAboutCrashes adds a warning for each kind of crash.
func (r *run) warnAboutCrashes(b *report.Builder) {
	byText := func(a, b upstream.CrashError) int { return strings.Compare(a.Error(), b.Error()) }
	for _, crash := range slices.SortedFunc(maps.Keys(r.crashes.metBy), byText) {
		var all, own []string
		next := "Nothing is missing because of that."
		for _, name := range slices.Sorted(slices.Values(r.crashes.metBy[crash])) {
			i := r.graph.ByName[name]
			if i == nil {
				continue
			}
			if all = append(all, name); i.Address.Type == crash.TypeName {
				own = append(own, name)
			}
			if !i.IsKept() && (i.Restored() == nil || i.Restored().Failure != nil) {
				next = source.CrashAdvice(&crash)
			}
		}
		if len(own) > 0 { // the others have only read their parent
			all = own
		}
		if len(all) > 0 {
			b.WarnAs("Provider crashed", "%s at %s, while it %s (%s). It was started again for the other instances. %s",
				upstream.Crashed, problem.List(all), crash.Activity(), crash.LastWords(), next)
		}
	}
}
