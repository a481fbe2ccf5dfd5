package recovery

import (
	"bytes"
	"maps"
	"slices"

	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/advice"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/problem"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/report"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/source"
)

// warnAboutUnrestored names the kept instances to which an earlier run has given a placeholder that is no longer needed. The argument was
// unknown then. It is known or ignored now, so the next apply does not replace the placeholder as it was meant to.
func (r *run) warnAboutUnrestored(b *report.Builder) {
	for _, i := range r.graph.Planned {
		if !i.IsKept() || !i.IsInAWS() {
			continue
		}
		names := slices.DeleteFunc(slices.Sorted(maps.Keys(i.Request.Prior)), func(name string) bool {
			return !bytes.Contains(i.Request.Prior[name], []byte(source.NotRestored)) || slices.Contains(i.Request.Config.UnknownAttributes(), name)
		})
		if len(names) > 0 {
			b.WarnAs("State has a placeholder", "The state has a placeholder for %s of %s, because that value was not known when the state was "+
				"rebuilt. A later update, or a reference to the argument, can write the placeholder to AWS. To remove it, run `%s state rm %s`, "+
				"and %s", problem.Enumerate(names), i.Name, r.CLI.Name(), advice.ShellQuote(i.Name), problem.Again)
		}
	}
}
