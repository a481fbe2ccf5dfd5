package command

import (
	"context"
	"fmt"
	"os"
	"slices"
	"strings"
	"sync"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/inventory"
	"github.com/tofu-estate/terraform-provider-estate/internal/inventory/retag"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/drill"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/addrs"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/location"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfcli"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfstate"
)

// drillRun is what a drill has read from its directory.
type drillRun struct {
	*drillCommand
	in         *invocation
	executable tfcli.CLI
	settings   providerSettings
	state      *tfstate.State
	resources  []inventory.StateResource
	location   location.Location
	// names are the estates. The first one applies to provider blocks that set none.
	names []string
	// session uses the environment's credentials, as mark does. It is opened only to find the estate or a fix.
	session func() (*awsclient.Session, error)
}

// load reads the configuration and the state, and determines the estate.
func (d *drillRun) load(ctx context.Context) (err error) {
	if d.executable, err = d.findCLI(d.in, d.variables); err != nil {
		return err
	}
	d.tool = d.executable.Tool
	if d.settings, err = d.readSettings(d.in); err != nil {
		return err
	}
	here, err := location.In(d.in.dir)
	if err != nil {
		return err
	}
	text, err := d.in.pullState(ctx, d.executable)
	if err == nil {
		d.state, err = tfstate.OrEmpty(tfstate.Parse(text))
	}
	if err != nil {
		return err
	}
	if !slices.ContainsFunc(d.state.Objects, func(o tfstate.Object) bool { return o.Mode == addrs.Managed }) {
		return fmt.Errorf("the state has no resources, so there is nothing to compare with; check the selected workspace, "+
			"or if the state is lost, see: %s recover -help", program)
	}
	d.location, d.resources, d.settings.variablesSet = here, inventory.FromState(d.state), true
	if err := d.in.applySettings(ctx, d.settings, d.resources); err != nil {
		return err
	}
	d.session = sync.OnceValues(func() (*awsclient.Session, error) {
		region := inventory.Regions(d.resources)[0]
		if region == "" {
			region = regionsOf(d.settings.evaluation, configuration.Listing{})[0]
		}
		return openAWS(ctx, region)
	})
	return d.findEstates(ctx)
}

func (d *drillRun) findEstates(ctx context.Context) error {
	add := func(name string) {
		if name != "" && !slices.Contains(d.names, name) {
			d.names = append(d.names, name)
		}
	}
	add(d.estate)
	blocks := d.settings.blocks
	usesVariable := func(b providerBlock) bool { return b.Estate == "" && !b.EstateUnknown }
	if d.estate == "" && (len(blocks) == 0 || slices.ContainsFunc(blocks, usesVariable)) {
		environment, invalid := ownership.ReadSettings(ownership.Arguments{}, os.Getenv)
		if len(invalid) > 0 {
			return invalid[0]
		}
		add(environment.Estate)
	}
	for _, b := range blocks {
		add(b.Estate)
	}
	if len(d.names) == 0 && len(d.resources) > 0 {
		var name string
		session, err := d.session()
		if err == nil {
			_, end := d.in.progress("Looking for ownership tags", 0)
			name, err = retag.Detect(ctx, session, d.resources)
			end()
		}
		if err != nil {
			return fmt.Errorf("cannot read the estate's name from the tags; set it with -estate: %s", awsclient.Message(err))
		}
		add(name)
	}
	if len(d.names) == 0 {
		// The location ends with a hash, so no other state is offered the same name.
		add("estate-" + d.location.ID[strings.LastIndex(d.location.ID, "/")+1:])
		d.in.warn("No estate found", fmt.Sprintf("No resource in the state has ownership tags, and no estate is configured. "+
			"To install the wrapper and write the tags, run:\n\n  %s\n\n"+
			"The fixes are for use without the wrapper, and use the name %q. To choose another, use -estate.",
			d.in.commandLines(d.cli, d.executable, d.variables).own("setup", d.cliOption()+"-estate NAME -write"), d.names[0]))
	}
	return nil
}

// compare runs the recovery, which gets nothing from the state, and checks its result.
func (d *drillRun) compare(ctx context.Context) (*drill.Report, error) {
	owner := d.owner()
	owner.Anywhere = d.anywhere
	progress, end := d.in.rebuildProgress()
	recovery, err := recovery.Run(ctx, recovery.Options{
		CLI: d.executable, Owner: owner, Version: Version, Guard: true, Progress: progress,
	})
	end()
	if err != nil {
		return nil, err
	}
	if err := checkAccounts(inventory.Accounts(d.resources), recovery.Accounts); err != nil {
		return nil, err
	}
	tree := d.in.tree
	report, err := compute(ctx, d.in, "Comparing the states", func() (*drill.Report, error) {
		return drill.Compare(tree.Moved(d.state), recovery)
	})
	if err != nil {
		return nil, err
	}
	report.Estates = d.names
	return report, nil
}

// checkAccounts stops a drill that has searched none of the state's accounts, because its fixes would not apply.
func checkAccounts(inState, searched []string) error {
	if len(inState) == 0 || len(searched) == 0 || slices.ContainsFunc(searched, func(a string) bool { return slices.Contains(inState, a) }) {
		return nil
	}
	return stop(wrongAccountSummary, fmt.Sprintf("The state's resources are in the account %s, and the providers are configured for "+
		"the account %s.", strings.Join(inState, ", "), strings.Join(searched, ", ")),
		"Check the credentials, the variables and the workspace, and run the drill again.")
}

// checkUpdates fails the instances whose update the providers would reject. hashicorp/aws alone rejects none.
func (d *drillRun) checkUpdates(ctx context.Context, report *drill.Report) error {
	all := inventory.FromState(d.in.tree.Moved(d.state))
	if !d.settings.wrapped(slices.DeleteFunc(slices.Clone(all), isNative)) {
		all = slices.DeleteFunc(all, func(h inventory.StateResource) bool { return !isNative(h) })
	}
	if err := d.in.applySettings(ctx, d.settings, all); err != nil {
		return err
	}
	_, end := d.in.progress("Checking ownership", 0)
	defer end()
	check := retag.UpdateCheck{Owner: d.owner(), Estates: d.names, Known: report.LiveTags, Session: d.session}
	report.Reject(check.Run(ctx, all))
	return nil
}

func isNative(h inventory.StateResource) bool { return strings.HasPrefix(h.Address.Type, ours) }

func (d *drillRun) owner() ownership.Owner {
	return ownership.Owner{Estate: d.names[0], Location: d.location}
}

func (d *drillRun) advisor(ctx context.Context) drill.Advisor {
	lines, note := d.in.commandLines(d.cli, d.executable, d.variables), ""
	if lines.omitsVariables {
		note = " Add the drill's -var options to the mark command."
	}
	if !d.settings.wrapped(d.resources) {
		note += ` The aws provider block must have ignore_tags { key_prefixes = ["tofu-"] }, or an apply removes the tags.`
	}
	return drill.Advisor{
		Owner: d.owner(), Resources: d.resources, Declared: d.settings.declared(),
		Plan: lines.tool + " plan" + lines.files, Apply: lines.tool + " apply" + lines.files, StateRm: lines.state("rm"),
		Mark: lines.mark, MarkNote: note, ExceptionsPath: d.exceptionsPath(d.in.dir),
		Preview: func(order retag.Request, resources []inventory.StateResource) []retag.Result {
			session, err := d.session()
			if err != nil {
				return slices.Repeat([]retag.Result{{Result: retag.Failed, Why: err.Error()}}, len(resources))
			}
			step, end := d.in.tagProgress(false, len(resources))
			defer end()
			return order.Run(ctx, session, resources, false, step)
		},
	}
}
