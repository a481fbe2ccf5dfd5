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

// inventory lists, classifies and reports the resources of a scope. unexpanded are blocks whose instances are unknown.
func (o *inventoryOptions) inventory(
	ctx context.Context, in *invocation, scope inventory.Scope, unexpanded []configuration.UnexpandedBlock,
) (int, error) {
	if len(o.regions) > 0 {
		scope.Regions = o.regions
	} else if len(scope.Regions) == 0 {
		scope.Regions = inventory.Regions(scope.Known)
	}
	session, live, err := in.listAWS(ctx, scope)
	if err != nil {
		return Failed, err
	}
	entries, err := compute(ctx, in, "Classifying resources", func() ([]inventory.Entry, error) {
		return inventory.Audit(session, scope.Known, scope.Estate, live), nil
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
	if !in.json {
		table := newTable(in.out)
		if o.by != "" {
			printByTag(table, entries, o.by)
		} else {
			printByClass(table, byClass, len(scope.Known) > 0)
		}
		if err := table.Flush(); err != nil {
			return Failed, err
		}
	}
	if scope.Estate != "" && len(live.Unlisted) > 0 { // declared resources could not be checked
		return Findings, nil
	}
	for _, class := range inventory.Classes {
		if class.NeedsAttention && len(scope.Known) > 0 && len(byClass[class.Name]) > 0 {
			return Findings, nil
		}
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
			say(table, "  %s\t%s\t%s\t%s\n", cmp.Or(entry.Address, entry.Type, "?"), name, entry.Estate, entry.Why)
		}
	}
}
