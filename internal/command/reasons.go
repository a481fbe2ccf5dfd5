package command

import (
	"io"
	"slices"
	"strings"

	"github.com/mitchellh/go-wordwrap"

	"github.com/tofu-estate/terraform-provider-estate/internal/inventory/retag"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/report"
)

// reasons collects resource instances by the reason why they need attention.
type reasons struct {
	order     []reason
	instances map[reason][]string
}

// reason has a label, such as "failed", and a clause.
type reason struct{ label, why string }

func (r *reasons) add(label, why, instance string) {
	key := reason{label, why}
	if r.instances == nil {
		r.instances = map[reason][]string{}
	}
	if r.instances[key] == nil {
		r.order = append(r.order, key)
	}
	r.instances[key] = append(r.instances[key], instance)
}

// print writes each reason once, the most frequent first, with up to maxListed of its instances.
func (r *reasons) print(w io.Writer) {
	slices.SortStableFunc(r.order, func(a, b reason) int { return len(r.instances[b]) - len(r.instances[a]) })
	for _, key := range r.order {
		all := r.instances[key]
		heading := report.Standing(key.label).Count(len(all)) + ": " + key.why
		say(w, "\n%s\n", wordwrap.WrapString(heading, width))
		for _, instance := range all[:min(len(all), maxListed)] {
			say(w, "  %s\n", instance)
		}
		if more := len(all) - maxListed; more > 0 {
			say(w, "  and %d more (see -json)\n", more)
		}
	}
}

// printReasons lists the resources that were not tagged.
func printReasons(w io.Writer, results []retag.Result) {
	var all reasons
	for _, r := range results {
		if r.Why != "" {
			all.add(strings.Replace(r.Result, retag.Left, "left alone", 1), r.Why, strings.TrimSuffix(r.Address+" ("+r.ID+")", " ()"))
		}
	}
	all.print(w)
}
