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

// inventory lists, classifies and reports the resources of a scope. unsettled are blocks whose instances are unknown.
func (o *inventoryOptions) inventory(
	ctx context.Context, in *invocation, scope inventory.Scope, unsettled []configuration.Unsettled,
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
	objects, err := compute(ctx, in, "Classifying resources", func() ([]inventory.Entry, error) {
		return inventory.Audit(session, scope.Known, scope.Estate, live), nil
	})
	if err != nil {
		return Failed, err
	}
	for i, f := range objects {
		covers := func(u configuration.Unsettled) bool { return u.Covers(f.Address) }
		if f.Class == inventory.Orphan && slices.ContainsFunc(unsettled, covers) {
			objects[i].Class, objects[i].Why = inventory.InState, "its block is declared, but the instance keys are not known"
		}
	}
	in.result = objects
	if o.html != "" {
		if err := inventory.WritePage(o.html, objects); err != nil {
			return Failed, err
		}
		in.print("Wrote the report to %s.", o.html)
	}
	byClass := map[string][]inventory.Entry{}
	for _, f := range objects {
		byClass[f.Class] = append(byClass[f.Class], f)
	}
	if !in.json {
		table := newTable(in.out)
		if o.by != "" {
			printByTag(table, objects, o.by)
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
func printByTag(table io.Writer, objects []inventory.Entry, tag string) {
	all, managed := map[string]int{}, map[string]int{}
	for _, f := range objects {
		value := cmp.Or(f.Tags[tag], "(not set)")
		if all[value]++; f.Class == inventory.InState {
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
		objects := byClass[class.Name]
		if len(objects) == 0 {
			continue
		}
		say(table, "%s: %d, %s\n", class.Name, len(objects), class.Description)
		if compares && (class.Known && !class.NeedsAttention || class.Name == inventory.Copied) {
			continue
		}
		for i, f := range objects {
			if compares && i == maxListed {
				say(table, "  and %d more (see -json or -html)\n", len(objects)-maxListed)
				break
			}
			name := f.ID
			if f.Address == "" {
				name = cmp.Or(f.ARN, f.ID)
			}
			say(table, "  %s\t%s\t%s\t%s\n", cmp.Or(f.Address, f.Type, "?"), name, f.Estate, f.Why)
		}
	}
}
