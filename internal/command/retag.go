package command

import (
	"cmp"
	"context"
	"flag"

	"github.com/tofu-estate/terraform-provider-estate/internal/inventory"
	"github.com/tofu-estate/terraform-provider-estate/internal/inventory/mark"
	"github.com/tofu-estate/terraform-provider-estate/internal/inventory/providerconfig"
	"github.com/tofu-estate/terraform-provider-estate/internal/inventory/retag"
	"github.com/tofu-estate/terraform-provider-estate/internal/lib/console"
)

// The help text that mark, mv, adopt and release share.
const (
	retagDetails = `
Without -write, the command only reports what it would do. Tags are read again just before they are
written, and resources of another estate or state are left alone. Tags that are newer than the state
are left alone too. The command fails if it is given an old copy of the backend's state. After an
interrupt, run it again.
`
	retagSuccess  = "The tags are up to date."
	retagFindings = "There are tags to write, or a resource was left alone or could not be tagged."
)

// retagOptions are the options of commands that change ownership tags.
type retagOptions struct {
	configOptions
	ownerOptions
	write bool
}

func (o *retagOptions) register(flags *flag.FlagSet) {
	o.configOptions.register(flags)
	o.ownerOptions.register(flags)
	flags.BoolVar(&o.write, "write", false, "Change the tags in AWS.")
}

// retagging is a change of ownership tags, with the advice to print around it.
type retagging struct {
	resources []inventory.StateResource
	request   retag.Request
	// settings have been applied to the resources. If they are nil, only the credentials of the provider blocks are used.
	settings *providerconfig.Settings
	// exclusive is set if no address may be written that another state uses in the estate.
	exclusive bool
	// beforeWrite follows a dry run that found changes, and afterWrite a successful write.
	beforeWrite, afterWrite string
}

// retag makes or previews a change, prints the results and returns the exit status.
func (o *retagOptions) retag(ctx context.Context, in *invocation, r retagging) (int, error) {
	change := mark.Change{
		Resources: r.resources, Request: r.request, Exclusive: r.exclusive,
		UnknownLocation: in.checkLocation(), Commands: in.defaultCommands(o.variables...),
	}
	var err error
	change.Request.Owner, err = o.owner(ctx, in)
	change.Request.Anywhere = o.anywhere // also after an error, which matters less than an unknown location
	if err = cmp.Or(change.CheckLocation(), err); err != nil {
		return Failed, err
	}
	if r.settings == nil {
		r.settings = new(in.optionalSettings(ctx))
		if err := r.settings.ApplyAccess(ctx, ui{in}, r.resources); err != nil {
			return Failed, err
		}
	}
	accounts := in.accounts(*r.settings)
	accounts.RelyOnVariables = in.option("estate") == "" && r.settings.EstateUsesVariables()
	if accounts.RelyOnVariables {
		confirm := change.Commands.Again(in.typed(), "-estate="+o.estate)
		change.CheckEstate = func() error {
			return cmp.Or(r.settings.CheckEstateVariables(r.resources, o.estate, confirm),
				assumedEstate(o.estate, r.settings.AssumedVariables(), confirm))
		}
	}
	results, err := change.Run(ctx, ui{in}, accounts, o.write)
	if err != nil {
		return Failed, err
	}
	change.WarnAboutCopy(ui{in}, results)
	in.result = map[string]any{"written": o.write, "objects": results}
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
	if accounts.RelyOnVariables {
		in.print("With these variables, the estate is %q.", o.estate)
	}
	ui{in}.PrintReasons(results)
	if !r.request.Remove {
		mark.PrintTransfer(ui{in}, change.Commands, o.estate, results)
	}
	switch {
	case ctx.Err() != nil:
		return Failed, console.ErrUnfinished
	case !o.write && count[retag.Changed] > 0:
		in.print("\nNo tags were changed. To change them, add -write.%s", r.beforeWrite)
		return Findings, nil
	case count[retag.Left]+count[retag.Failed] > 0:
		return Findings, nil
	case o.write && r.afterWrite != "":
		in.print("\n%s", r.afterWrite)
	}
	return Fine, nil
}
