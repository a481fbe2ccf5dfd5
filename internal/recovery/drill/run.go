package drill

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/inventory"
	"github.com/tofu-estate/terraform-provider-estate/internal/inventory/access"
	"github.com/tofu-estate/terraform-provider-estate/internal/inventory/mark"
	"github.com/tofu-estate/terraform-provider-estate/internal/inventory/providerconfig"
	"github.com/tofu-estate/terraform-provider-estate/internal/inventory/retag"
	"github.com/tofu-estate/terraform-provider-estate/internal/lib/console"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/advice"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/diagnostics"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/report"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/addrs"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/location"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfcli"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfstate"
)

// Options select what Run checks.
type Options struct {
	// CLI is the user's CLI in the root module, which must be initialized.
	CLI tfcli.CLI
	// Estate is "" to use that of the provider blocks, the environment or the tags.
	Estate string
	// Anywhere includes resources that are bound to another state location.
	Anywhere bool
	// IgnoreTags rehearses import as if no resource had ownership tags.
	IgnoreTags bool
	// Exceptions are those of the file ExceptionsPath, which may not exist yet.
	Exceptions     []Exception
	ExceptionsPath string
	// Writes are the results of tag writes that were just made. A dry run cannot show that one would fail again.
	Writes []retag.Result

	// ReadSettings loads the configuration.
	ReadSettings func() (providerconfig.Settings, error)
	// Accounts returns the sessions of the provider blocks.
	Accounts func(providerconfig.Settings) *access.Accounts
	// Recover is recovery.Run, with the options that concern the process added.
	Recover  func(context.Context, recovery.Options) (*report.Result, error)
	Commands advice.Commands
	UI       console.UI
}

// Run recovers the state without using it, compares the two, and suggests fixes. It only reads.
func Run(ctx context.Context, o Options) (report *Report, err error) {
	d := &run{Options: o}
	if err = d.load(ctx); err == nil {
		report, err = d.compare(ctx)
	}
	if err == nil {
		report.Accept(o.Exceptions)
		if !d.rehearses() {
			err = d.checkUpdates(ctx, report)
		}
	}
	if err == nil {
		d.advisor(ctx).Advise(report)
		d.warnAboutVariables(report)
	}
	switch {
	case ctx.Err() != nil:
		return nil, console.ErrInterrupted
	case err != nil:
		return nil, err
	}
	return report, nil
}

// warnAboutVariables names the likeliest cause of a failed drill, for which the fixes of the instances would be wrong.
func (d *run) warnAboutVariables(report *Report) {
	if report.Passed {
		return
	}
	if misfits := d.settings.Misfits(d.resources); len(misfits) > 0 {
		d.UI.Warn(providerconfig.MisfitSummary, diagnostics.Listed("These arguments depend on variables, and have other values in "+
			"the state:", diagnostics.Abridged(misfits))+"\n\nUnless you have changed them since the last apply, follow none of the "+
			"fixes, and run the drill with the -var and -var-file options of a plan.")
	}
}

// run is what a drill has read from its directory.
type run struct {
	Options
	settings  providerconfig.Settings
	state     *tfstate.State
	resources []inventory.StateResource
	location  location.Location
	// names are the estates. The first one applies to provider blocks that set none. There may be none.
	names []string
	// accounts are connected to only to find the estate or a fix.
	accounts *access.Accounts
}

// load reads the configuration and the state, and determines the estate.
func (d *run) load(ctx context.Context) (err error) {
	if d.settings, err = d.ReadSettings(); err != nil {
		return err
	}
	here, err := location.In(d.CLI.Dir)
	if err != nil {
		return err
	}
	_, end := d.UI.Progress("Pulling the state", 0)
	text, err := d.CLI.PullExistingState(ctx)
	end()
	if err == nil {
		d.state, err = tfstate.OrEmpty(tfstate.Parse(text))
	}
	if err != nil {
		return err
	}
	if !slices.ContainsFunc(d.state.Objects, func(o tfstate.Object) bool { return o.Mode == addrs.Managed }) {
		return fmt.Errorf("the state has no resources, so there is nothing to compare with; check the selected workspace, "+
			"or if the state is lost, run: %s import -write", advice.Program)
	}
	d.location, d.resources, d.settings.VariablesSet = here, inventory.FromState(d.state), true
	if err := d.settings.Apply(ctx, d.UI, d.resources); err != nil {
		return err
	}
	d.accounts = d.Accounts(d.settings)
	return d.findEstates(ctx)
}

func (d *run) findEstates(ctx context.Context) error {
	add := func(name string) {
		if name != "" && !slices.Contains(d.names, name) {
			d.names = append(d.names, name)
		}
	}
	add(d.Estate)
	if d.Estate == "" {
		configured, err := d.settings.Estates()
		if err != nil {
			return err
		}
		d.names = configured
	}
	for _, b := range d.settings.Blocks {
		add(b.Estate)
	}
	if len(d.names) == 0 && len(d.resources) > 0 && !d.IgnoreTags {
		var name string
		session, err := d.accounts.Assign(ctx, d.resources)
		if err == nil {
			_, end := d.UI.Progress("Looking for ownership tags", 0)
			name, err = retag.Detect(ctx, session, d.resources)
			end()
		}
		if errors.As(err, &retag.PartlyDeniedError{}) {
			d.UI.Warn(mark.IncompleteListingSummary, "No estate was found in the tags that could be read, so the drill rehearses import. If "+
				"the other resources have ownership tags, run the drill with -estate. "+awsclient.Message(err))
		} else if err != nil {
			return fmt.Errorf("cannot read the estate's name from the tags; set it with -estate, or add -ignore-tags: %s",
				awsclient.Message(err))
		}
		add(name)
	}
	return nil
}

// rehearses reports whether the drill rehearses import. With an estate it does not, so that a stripped tag fails it.
func (d *run) rehearses() bool { return d.IgnoreTags || len(d.names) == 0 }

// compare runs the recovery, which gets nothing from the state, and checks its result.
func (d *run) compare(ctx context.Context) (*Report, error) {
	owner := d.owner()
	owner.Anywhere = d.Anywhere
	options := recovery.Options{CLI: d.CLI, Owner: owner}
	if d.rehearses() {
		options.Matching = &recovery.Matching{IgnoreTags: d.IgnoreTags}
	}
	recovered, err := d.Recover(ctx, options)
	if err != nil {
		return nil, err
	}
	if err := checkAccounts(inventory.Accounts(d.resources), recovered.Accounts); err != nil {
		return nil, err
	}
	report, err := console.Compute(ctx, d.UI, "Comparing the states", func() (*Report, error) {
		return Compare(d.settings.Tree.Moved(d.state), recovered)
	})
	if err != nil {
		return nil, err
	}
	report.Estates = append([]string{}, d.names...)
	if d.IgnoreTags {
		report.Rehearsal = &Rehearsal{}
	} else if d.rehearses() {
		report.Rehearsal = &Rehearsal{setup: d.Commands.Setup("-estate NAME -tags-only -write")}
	}
	return report, nil
}

// checkAccounts stops a drill that has searched none of the state's accounts, because its fixes would not apply.
func checkAccounts(inState, searched []string) error {
	isInState := func(account string) bool { return slices.Contains(inState, account) }
	if len(inState) == 0 || len(searched) == 0 || slices.ContainsFunc(searched, isInState) {
		return nil
	}
	return diagnostics.Error("Wrong AWS account",
		fmt.Sprintf("The state's resources are in the account %s, and the providers are configured for the account %s.",
			strings.Join(inState, ", "), strings.Join(searched, ", ")),
		"Check the credentials, the variables and the workspace, and run the drill again.")
}

// checkUpdates fails the instances whose update the providers would reject. hashicorp/aws alone rejects none.
func (d *run) checkUpdates(ctx context.Context, report *Report) error {
	all := inventory.FromState(d.settings.Tree.Moved(d.state))
	if !d.settings.Wrapped(slices.DeleteFunc(slices.Clone(all), inventory.StateResource.IsNative)) {
		all = slices.DeleteFunc(all, func(r inventory.StateResource) bool { return !r.IsNative() })
	}
	if err := d.settings.Apply(ctx, d.UI, all); err != nil {
		return err
	}
	_, end := d.UI.Progress("Checking ownership", 0)
	defer end()
	check := retag.UpdateCheck{Owner: d.owner(), Estates: d.names, Known: report.LiveTags}
	check.Connect = func(rest []inventory.StateResource) (*awsclient.Session, error) { return d.accounts.Assign(ctx, rest) }
	report.Reject(check.Run(ctx, all))
	return nil
}

func (d *run) owner() ownership.Owner {
	return ownership.Owner{Estate: cmp.Or(d.names...), Location: d.location}
}

func (d *run) advisor(ctx context.Context) Advisor {
	var note string
	if d.Commands.OmitsVariables {
		note = " Add the drill's -var options to the mark command."
	}
	if !d.settings.Wrapped(d.resources) && len(d.settings.RemovingBlocks(d.resources)) > 0 {
		note += ` The aws provider block must have ignore_tags { key_prefixes = ["tofu-"] }, or an apply removes the tags.`
	}
	return Advisor{
		Owner: d.owner(), Resources: d.resources, Declared: d.settings.Declared(),
		Plan: d.Commands.CLI("plan"), Apply: d.Commands.CLI("apply"), StateRm: d.Commands.State("rm"),
		Mark: d.Commands.Mark, MarkNote: note, ExceptionsPath: d.ExceptionsPath,
		Preview: func(request retag.Request, resources []inventory.StateResource) []retag.Result {
			session, err := d.accounts.Assign(ctx, resources)
			if err != nil {
				return slices.Repeat([]retag.Result{{Result: retag.Failed, Why: strings.SplitN(err.Error(), "\n", 2)[0]}}, len(resources))
			}
			step, end := mark.Progress(d.UI, false, len(resources))
			defer end()
			return d.withFailedWrites(request.Run(ctx, session, resources, false, step))
		},
	}
}

// withFailedWrites replaces the results of a dry run with those of the writes that have failed.
func (d *run) withFailedWrites(preview []retag.Result) []retag.Result {
	failed := map[string]retag.Result{}
	for _, r := range d.Writes {
		if r.Result == retag.Failed {
			failed[r.Address] = r
		}
	}
	for i, r := range preview {
		if failure, ok := failed[r.Address]; ok && r.Result == retag.Changed {
			preview[i] = failure
		}
	}
	return preview
}
