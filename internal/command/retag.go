package command

import (
	"context"
	"flag"
	"fmt"
	"io"
	"maps"
	"slices"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/inventory"
	"github.com/tofu-estate/terraform-provider-estate/internal/inventory/retag"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/diagnostics"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfcli"
)

// The help text that mark, mv, adopt and release share.
const (
	retagDetails = `
Without -write, the command only reports what it would do. Tags are read again just before they are
written, and resources of another estate or state are left alone. So are tags that are newer than
the state, and an old copy of the backend's state is an error. If interrupted, run it again.
`
	retagSuccess  = "The tags are up to date."
	retagFindings = "There are tags to write, or a resource was left alone or could not be tagged."
)

// retagOptions are the options of commands that change ownership tags.
type retagOptions struct {
	ownerOptions
	write bool
}

func (o *retagOptions) register(flags *flag.FlagSet) {
	o.ownerOptions.register(flags)
	flags.Lookup("state").Usage = "Read the state from `FILE`, or from stdin if it is \"-\". Defaults to a piped state, or " +
		"else that of the backend."
	flags.BoolVar(&o.write, "write", false, "Change the tags in AWS.")
}

// retagging is a change of ownership tags, with the advice to print around it.
type retagging struct {
	resources []inventory.StateResource
	order     retag.Request
	variables []tfcli.Option
	// exclusive is set if no address may be written that another state uses in the estate.
	exclusive bool
	// beforeWrite follows a dry run that found changes, and afterWrite a successful write.
	beforeWrite, afterWrite string
}

func (r retagging) run(ctx context.Context, in *invocation, session *awsclient.Session, write bool) ([]retag.Result, error) {
	run := func(write bool) []retag.Result {
		step, end := in.tagProgress(write, len(r.resources))
		defer end()
		return r.order.Run(ctx, session, r.resources, write, step)
	}
	if !r.exclusive {
		return run(write), nil
	}
	preview := run(false)
	if !slices.ContainsFunc(preview, func(r retag.Result) bool { return r.Result == retag.Changed }) {
		return preview, nil
	}
	if err := in.checkCollisions(ctx, session, r, preview); err != nil || !write {
		return preview, err
	}
	return run(true), nil
}

// isUnbound reports whether only the location in a resource's tags can show that they are this state's.
func isUnbound(h inventory.StateResource) bool { return h.Taggable && h.Binding == "" }

// leavesUnbound reports whether a dry run leaves an unbound resource alone.
func (r retagging) leavesUnbound(ctx context.Context, in *invocation, session *awsclient.Session) bool {
	r.resources = slices.DeleteFunc(slices.Clone(r.resources), func(h inventory.StateResource) bool { return !isUnbound(h) })
	results, _ := r.run(ctx, in, session, false) // the run that follows reports an error
	return slices.ContainsFunc(results, func(result retag.Result) bool { return result.Result == retag.Left })
}

// warnAboutCopy names the resources that lose tags with another state location. A moved state and a copy look the same.
func (r retagging) warnAboutCopy(in *invocation, results []retag.Result) {
	var items []string
	for i, result := range results {
		if binding := r.resources[i].Binding; result.Result == retag.Changed && r.order.IsElsewhere(binding) {
			items = append(items, result.Address+": "+diagnostics.Location(markers.BindingLocation(binding)))
		}
	}
	if len(items) > 0 {
		in.warn("State was moved or copied", diagnostics.Listed("The tags to remove name another state location:", abridged(items))+
			"\n\nIf this state is a copy, they are the original's. To restore them after -write, run mark in the original's "+
			"directory and workspace. If the state was moved here, there is nothing to do.")
	}
}

// retag makes or previews a change, prints the results and returns the exit status.
func (o *retagOptions) retag(ctx context.Context, in *invocation, r retagging) (int, error) {
	writesLocation := !r.order.Remove && (o.anywhere || r.order.From != "" || slices.ContainsFunc(r.resources, isUnbound))
	unknownLocation := in.checkLocation()
	if unknownLocation != nil && writesLocation {
		return Failed, unknownLocation
	}
	var err error
	if r.order.Owner, err = o.owner(in); err != nil {
		return Failed, err
	}
	session, err := openAWS(ctx, inventory.Regions(r.resources)[0])
	if err != nil {
		return Failed, err
	}
	if unknownLocation != nil && r.leavesUnbound(ctx, in, session) {
		return Failed, unknownLocation
	}
	results, err := r.run(ctx, in, session, o.write)
	if err != nil {
		return Failed, err
	}
	if r.order.Remove && unknownLocation == nil {
		r.warnAboutCopy(in, results)
	}
	in.result = map[string]any{"written": o.write, "objects": results}
	if !in.json {
		if err := printReasons(in.out, results); err != nil {
			return Failed, err
		}
	}
	count := map[string]int{}
	for _, result := range results {
		count[result.Result]++
	}
	verb := "to write"
	if o.write {
		verb = "written"
	}
	in.print("Resources: %d %s, %d up to date, %d left alone, %d failed, %d untaggable.",
		count[retag.Changed], verb, count[retag.Same], count[retag.Left], count[retag.Failed], count[retag.Untagged])
	if n := count[retag.Skipped]; n > 0 {
		in.print("Skipped: %d, for the reasons above.", n)
	}
	if !r.order.Remove {
		in.printTransfer(in.defaultLines(r.variables...), o.estate, results)
	}
	switch {
	case ctx.Err() != nil:
		return Failed, fmt.Errorf("%w; run the same command again to finish", errInterrupted)
	case !o.write && count[retag.Changed] > 0:
		in.print("No tags were changed. To change them, add -write.%s", r.beforeWrite)
		return Findings, nil
	case count[retag.Left]+count[retag.Failed] > 0:
		return Findings, nil
	case o.write && r.afterWrite != "":
		in.print("\n%s", r.afterWrite)
	}
	return Fine, nil
}

// printReasons lists the resources that were not tagged, up to maxListed for each reason.
func printReasons(w io.Writer, results []retag.Result) error {
	table, count := newTable(w), map[string]int{}
	for _, r := range results {
		if r.Why == "" {
			continue
		}
		if count[r.Why]++; count[r.Why] <= maxListed {
			say(table, "%s\t%s\t%s\t%s\n", r.Result, r.Address, r.ID, r.Why)
		}
	}
	for _, why := range slices.Sorted(maps.Keys(count)) {
		if more := count[why] - maxListed; more > 0 {
			say(table, "and %d more (see -json)\t\t\t%s\n", more, why)
		}
	}
	return table.Flush()
}
