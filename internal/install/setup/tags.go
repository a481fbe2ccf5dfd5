package setup

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/aws/aws-sdk-go-v2/aws/arn"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tagging"
	"github.com/tofu-estate/terraform-provider-estate/internal/inventory"
	"github.com/tofu-estate/terraform-provider-estate/internal/inventory/mark"
	"github.com/tofu-estate/terraform-provider-estate/internal/inventory/retag"
	"github.com/tofu-estate/terraform-provider-estate/internal/lib/console"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/diagnostics"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/location"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfstate"
)

const installOnlyHint = "To install the wrapper without access to the state or AWS, use -install-only"

// previewTags reads the state and the tags, and makes the checks that need them. It returns the resources to tag.
func (s *run) previewTags(ctx context.Context, edits bool) ([]inventory.StateResource, error) {
	err := s.readState(ctx)
	if err == nil {
		err = s.detectEstate(ctx)
	}
	resources := s.wrappedResources()
	if err != nil || len(resources) == 0 && s.Undo {
		return nil, err
	}
	if s.here, err = location.In(s.dir); err != nil {
		return nil, err
	}
	if len(resources) > 0 && !s.Undo {
		if err := s.checkDrill(); err != nil {
			return nil, err
		}
	}
	switch err = s.connect(ctx); {
	case err != nil && len(resources) == 0 && ctx.Err() == nil: // no tags are written, and a plan checks each create
		s.UI.Warn(mark.IncompleteListingSummary, "Another state may use the estate already. AWS could not be asked: "+err.Error())
		return nil, nil
	case err != nil:
		if d, ok := errors.AsType[*diagnostics.Diagnostic](err); ok {
			err = diagnostics.Error(d.Summary, d.Detail, "Nothing was changed. "+installOnlyHint+".")
		}
		return nil, err
	}
	resources = s.wrappedResources() // now with their sessions
	s.retag(ctx, resources, false)
	if ctx.Err() != nil {
		return nil, console.ErrInterrupted
	}
	if denied := s.deniedReads(ctx, resources); len(denied) > 0 {
		return nil, fmt.Errorf("the AWS credentials lack these permissions, so no tag or provider block was "+
			"changed:\n  %s\nAllow them, and run setup again", strings.Join(denied, "\n  "))
	}
	if s.Undo {
		return resources, s.checkUndo()
	}
	if err := s.checkVariables(); err != nil {
		return nil, err
	}
	return resources, s.checkEstates(ctx, edits)
}

// connect opens the session of each provider block. It fails unless all resources that get tags can be reached.
func (s *run) connect(ctx context.Context) (err error) {
	accounts := s.Accounts(s.settings)
	accounts.AllOrNothing, accounts.RelyOnVariables = true, !s.estateGiven && s.settings.EstateUsesVariables()
	if s.session, err = accounts.Assign(ctx, s.state); err == nil && !s.Undo {
		s.areas = accounts.DeclaredAreas(ctx, s.session, s.state)
	}
	return err
}

// tagStep returns the step that changes the tags. edits is set if provider blocks change too.
func (s *run) tagStep(ctx context.Context, edits bool) (step, error) {
	resources, err := s.previewTags(ctx, edits)
	if err != nil || len(resources) == 0 {
		return step{}, err
	}
	if s.Undo && s.installation.Wrapped { // not again for the command that the warning suggests
		s.warnAboutUnlistedTags()
	}
	if !s.Undo && !s.estateGiven && !s.severalEstates && s.settings.EstateUsesVariables() && s.count(retag.Changed) > 0 {
		s.UI.Print("With these variables, the estate is %q.", s.Estate)
	}
	tags := step{apply: func() error {
		before := s.count(retag.Failed)
		s.retag(ctx, resources, true)
		if n := s.count(retag.Failed) - before; n > 0 && s.Undo { // the wrapper stays for as long as its tags do
			return fmt.Errorf("cannot change the tags of %s, so the wrapper is still installed. Correct the cause, or remove "+
				"estate from the provider blocks and apply, which removes the tags. Then run the same command again", countResources(n))
		}
		return nil
	}}
	tags.changes, tags.made = s.tagChanges(), s.tagChanges
	return tags, nil
}

// tagChanges describes the last preview or write of the tags.
func (s *run) tagChanges() []string {
	switch n := s.count(retag.Changed); {
	case n == 0:
		return nil
	case s.Undo:
		return []string{"Remove the ownership tags from " + countResources(n)}
	default:
		return []string{"Write ownership tags on " + countResources(n)}
	}
}

// warnAboutUnlistedTags names the resources that only the tagging API, which lags, shows as untagged. Removing tags
// without having read them could remove those of another owner.
func (s *run) warnAboutUnlistedTags() {
	var addresses []string
	for _, r := range s.result.Resources {
		if a, err := arn.Parse(r.ARN); err == nil && r.Result == retag.Same && a.Service != "ec2" && !tagging.OneByOne(a) {
			addresses = append(addresses, r.Address)
		}
	}
	if len(addresses) == 0 {
		return
	}
	s.UI.Warn("Ownership tags may remain", fmt.Sprintf("AWS's tagging API lists no ownership tags on these resources:\n  %s\n"+
		"It can take a few minutes to list new tags. If they were tagged recently, wait and then run:\n"+
		"  %s", strings.Join(diagnostics.Abridged(addresses), "\n  "), s.command("-estate "+cmp.Or(s.Estate, "NAME")+" -undo -write")))
}

func countResources(n int) string {
	if n == 1 {
		return "1 resource"
	}
	return fmt.Sprintf("%d resources", n)
}

// readState sets s.state. Each resource has the estate that it gets, or "".
func (s *run) readState(ctx context.Context) error {
	_, end := s.UI.Progress("Pulling the state", 0)
	text, err := s.CLI.PullExistingState(ctx)
	end()
	if err != nil {
		return fmt.Errorf("reading the state: %w\n\n%s", err, installOnlyHint)
	}
	state, err := tfstate.OrEmpty(tfstate.Parse(text))
	if err != nil {
		return err
	}
	all := inventory.FromState(state)
	s.settings.VariablesSet = true
	if err := s.settings.Apply(ctx, s.UI, all); err != nil {
		return err
	}
	s.warnAboutChildBlocks()
	s.state, s.emptyState = all, len(all) == 0
	for i, resource := range all {
		estate := cmp.Or(resource.Provider.Estate, s.Estate)
		if resource.Provider.Estate == "" && s.severalEstates && !s.Undo && !usesRootBlock(resource) {
			estate = "" // any of them may be meant
		} else if !s.keepsTags(resource) {
			estate = ""
		}
		if s.Undo && s.installation.Wrapped { // TOFU_ESTATE may be set only where applies run
			estate = cmp.Or(estate, resource.RecordedEstate())
		}
		if !resource.IsNative() {
			all[i].Provider.Estate = estate
		}
	}
	return nil
}

// wrappedResources returns the hashicorp/aws resources in the state that have an estate.
func (s *run) wrappedResources() []inventory.StateResource {
	return slices.DeleteFunc(slices.Clone(s.state), func(r inventory.StateResource) bool { return r.IsNative() || r.Provider.Estate == "" })
}

// retag does the work of mark for each estate, and records the results.
func (s *run) retag(ctx context.Context, all []inventory.StateResource, write bool) {
	byEstate := map[string][]inventory.StateResource{}
	for _, resource := range all {
		byEstate[resource.Provider.Estate] = append(byEstate[resource.Provider.Estate], resource)
	}
	advance, end := mark.Progress(s.UI, write, len(all))
	defer end()
	s.result.Resources = nil
	request := retag.Request{Remove: s.Undo, DistrustOtherLocation: true, InState: inventory.AddressesOf(all), Declared: s.settings.Declared()}
	for _, name := range slices.Sorted(maps.Keys(byEstate)) {
		request.Owner = s.owner(name)
		s.result.Resources = append(s.result.Resources, request.Run(ctx, s.session, byEstate[name], write, advance)...)
	}
}

// deniedReads returns the IAM actions that the preview was denied, and those that a recovery's listings would be.
func (s *run) deniedReads(ctx context.Context, all []inventory.StateResource) []string {
	_, end := s.UI.Progress("Checking permissions", 0)
	defer end()
	denied, tried, results := map[string]bool{}, map[string]bool{}, map[string]retag.Result{}
	isFirst := func(call string) bool {
		defer func() { tried[call] = true }()
		return !tried[call]
	}
	for _, r := range s.result.Resources {
		results[r.Address] = r
	}
	for _, resource := range all {
		r, at := results[resource.Address.String()], cmp.Or(resource.Access.Session, s.session).In(resource.Region)
		first := func(call string) bool { return isFirst(resource.Provider.Block + " " + call) }
		note := func(_ map[string]map[string]string, err error) {
			if awsclient.IsDenied(err) {
				denied[fmt.Sprintf("%s, for provider %s in the account %s", cmp.Or(awsclient.DeniedAction(err), awsclient.Message(err)),
					cmp.Or(resource.Provider.Block, "aws"), at.Account)] = true
			}
		}
		if r.ARN == "" { // untaggable, or in another account
			continue
		}
		if r.Result == retag.Failed && first(at.Region+resource.Address.Type) {
			note(tagging.Read(ctx, at, []string{r.ARN}))
		}
		switch {
		case s.Undo || resource.ARN.Service == "ec2": // EC2 is listed with the call that reads its tags
		case resource.Address.Type == "aws_iam_role" || resource.Address.Type == "aws_iam_user":
			if first("iam") {
				note(tagging.Principals(ctx, at))
			}
		case first(at.Region):
			note(tagging.Resources(ctx, at, []string{resource.Provider.Estate}))
		}
	}
	return slices.Sorted(maps.Keys(denied))
}

func (s *run) count(result string) (n int) {
	for _, r := range s.result.Resources {
		if r.Result == result {
			n++
		}
	}
	return n
}

func (s *run) printUntagged() {
	if !slices.ContainsFunc(s.result.Resources, func(r retag.Result) bool { return r.Why != "" }) {
		return
	}
	s.UI.Print("\nThe tags of these resources stay as they are:")
	s.UI.PrintReasons(s.result.Resources)
	if !s.Undo {
		mark.PrintTransfer(s.UI, s.commands(), cmp.Or(s.Estate, "NAME"), s.result.Resources)
	}
	if !s.Undo && !s.TagsOnly && slices.ContainsFunc(s.result.Resources, func(r retag.Result) bool { return r.AwaitsApply }) {
		s.UI.Print("\nA recovery leaves out those without an ARN until they are tagged. When setup has finished, run:\n\n  %s",
			s.commands().CLI("apply"))
	}
	if s.Write && s.count(retag.Failed) > 0 {
		s.UI.Print("\nFor those that failed, correct the cause and run this command again.")
		if !s.TagsOnly {
			s.UI.Print("Or, when it has finished, let hashicorp/aws change their tags:\n\n  %s", s.commands().CLI("apply"))
		}
	}
}
