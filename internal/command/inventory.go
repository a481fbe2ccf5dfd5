package command

import (
	"cmp"
	"context"
	"flag"
	"io"
	"maps"
	"slices"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/inventory"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration"
)

const htmlHelp = "Also write a self-contained HTML report to `FILE`."

// inventoryOptions are the options that audit and list share.
type inventoryOptions struct {
	regionOptions
	by, html string
}

func (o *inventoryOptions) register(flags *flag.FlagSet) {
	o.regionOptions.register(flags)
	flags.StringVar(&o.by, "by", "", "Count the resources by the value of `TAG`, such as Repository.")
	flags.StringVar(&o.html, "html", "", htmlHelp)
}

// inventory lists, classifies and reports the resources of some accounts. estate is "" unless their known resources are those
// of its configuration, in which the blocks unexpanded have unknown instances.
func (o *inventoryOptions) inventory(
	ctx context.Context, in *invocation, areas []inventory.Area, estate string, unexpanded []configuration.UnexpandedBlock,
) (int, error) {
	live, err := in.list(ctx, areas, estate, nil)
	if err != nil {
		return Failed, err
	}
	entries, err := compute(ctx, in, "Classifying resources", func() ([]inventory.Entry, error) {
		return inventory.Audit(estate, live...), nil
	})
	if err != nil {
		return Failed, err
	}
	for i, entry := range entries {
		covers := func(u configuration.UnexpandedBlock) bool { return u.Covers(entry.Address) }
		if entry.Class == inventory.Orphan && slices.ContainsFunc(unexpanded, covers) {
			entries[i].Class, entries[i].Why = inventory.InState, "its block is declared, but the instance keys are not known"
		}
	}
	in.result = entries
	if o.html != "" {
		if err := inventory.WritePage(o.html, entries); err != nil {
			return Failed, err
		}
		in.print("Wrote the report to %s.", o.html)
	}
	byClass := map[string][]inventory.Entry{}
	for _, entry := range entries {
		byClass[entry.Class] = append(byClass[entry.Class], entry)
	}
	var known []inventory.StateResource
	for _, area := range areas {
		known = append(known, area.Known...)
	}
	if !in.json {
		table := newTable(in.out)
		if o.by != "" {
			printByTag(table, entries, o.by)
		} else {
			printByClass(table, byClass, len(known) > 0)
		}
		if err := table.Flush(); err != nil {
			return Failed, err
		}
	}
	isUnreachable := func(res inventory.StateResource) bool { return res.Access.Err != nil }
	if estate != "" && (len(inventory.UnlistedTypes(live)) > 0 || slices.ContainsFunc(known, isUnreachable)) {
		return Findings, nil // declared resources could not be checked
	}
	if len(known) > 0 && slices.ContainsFunc(entries, inventory.Entry.NeedsAttention) {
		return Findings, nil
	}
	return Fine, nil
}

// printByTag counts the resources for each value of a tag.
func printByTag(table io.Writer, entries []inventory.Entry, tag string) {
	all, managed := map[string]int{}, map[string]int{}
	for _, entry := range entries {
		value := cmp.Or(entry.Tags[tag], "(not set)")
		if all[value]++; entry.Class == inventory.InState {
			managed[value]++
		}
	}
	say(table, "%s\tRESOURCES\tMANAGED\n", strings.ToUpper(tag))
	largestFirst := func(a, b string) int { return cmp.Or(all[b]-all[a], strings.Compare(a, b)) }
	for _, value := range slices.SortedFunc(maps.Keys(all), largestFirst) {
		say(table, "%s\t%d\t%d\n", value, all[value], managed[value])
	}
}

// printByClass lists the resources of each class. A comparison only counts those that are as expected.
func printByClass(table io.Writer, byClass map[string][]inventory.Entry, compares bool) {
	for _, class := range inventory.Classes {
		entries := byClass[class.Name]
		if len(entries) == 0 {
			continue
		}
		say(table, "%s: %d, %s\n", class.Name, len(entries), class.Description)
		if compares && class.NeedsAttention && !slices.ContainsFunc(entries, inventory.Entry.NeedsAttention) {
			say(table, "  These are of other estates, and do not fail the audit.\n")
		}
		if class.Name == inventory.Unseen {
			printReasonCounts(table, entries)
		}
		if compares && (class.Known && !class.NeedsAttention || class.Name == inventory.Copied) {
			continue
		}
		for i, entry := range entries {
			if compares && i == maxListed {
				say(table, "  and %d more (see -json or -html)\n", len(entries)-maxListed)
				break
			}
			name := entry.ID
			if entry.Address == "" {
				name = cmp.Or(entry.ARN, entry.ID)
			}
			say(table, "  %s\t%s\t%s\t%s\n", cmp.Or(entry.Address, entry.Kind()), name, entry.Estate, entry.Why)
		}
	}
}

// printReasonCounts prints each reason once, with the number of entries that have it.
func printReasonCounts(w io.Writer, entries []inventory.Entry) {
	count := map[string]int{}
	for _, entry := range entries {
		count[entry.Why]++
	}
	for _, why := range slices.Sorted(maps.Keys(count)) {
		say(w, "  %d: %s\n", count[why], why)
	}
}
