package command

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/aws/aws-sdk-go-v2/aws/arn"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tagging"
	"github.com/tofu-estate/terraform-provider-estate/internal/inventory"
	"github.com/tofu-estate/terraform-provider-estate/internal/inventory/retag"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/location"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfstate"
)

const installOnlyHint = "To install the wrapper without access to the state or AWS, use -install-only"

// previewTags reads the state and the tags, and makes the checks that need them. It returns the resources to tag.
func (s *setupRun) previewTags(ctx context.Context, edits bool) ([]inventory.StateResource, error) {
	resources, err := s.wrappedResources(ctx)
	if err != nil || len(resources) == 0 && s.undo {
		return nil, err
	}
	if s.here, err = location.In(s.in.dir); err != nil {
		return nil, err
	}
	if len(resources) > 0 && !s.undo {
		if err := s.checkDrill(); err != nil {
			return nil, err
		}
	}
	region := cmp.Or(inventory.Regions(resources)[0], regionsOf(s.settings.evaluation, configuration.Listing{})[0])
	switch s.session, err = openAWS(ctx, region); {
	case err != nil && len(resources) == 0 && ctx.Err() == nil: // no tags are written, and a plan checks each create
		s.in.warn(incompleteListingSummary, "Another state may use the estate already. AWS could not be asked: "+err.Error())
		return nil, nil
	case err != nil:
		return nil, fmt.Errorf("%w\n\n%s", err, installOnlyHint)
	}
	s.retag(ctx, resources, false)
	if ctx.Err() != nil {
		return nil, errInterrupted
	}
	if denied := s.deniedReads(ctx, s.session, resources); len(denied) > 0 {
		return nil, fmt.Errorf("the AWS credentials lack these permissions, so no tag or provider block was "+
			"changed:\n  %s\nAllow them, and run setup again", strings.Join(denied, "\n  "))
	}
	if s.undo {
		return resources, s.checkUndo()
	}
	return resources, s.checkEstates(ctx, s.session, edits)
}

// tagStep returns the step that changes the tags. edits is set if provider blocks change too.
func (s *setupRun) tagStep(ctx context.Context, edits bool) (setupStep, error) {
	resources, err := s.previewTags(ctx, edits)
	if err != nil || len(resources) == 0 {
		return setupStep{}, err
	}
	if s.undo && s.installation.Wrapped { // not again for the command that the warning suggests
		s.warnAboutUnlistedTags()
	}
	step := setupStep{apply: func() error {
		before := s.count(retag.Failed)
		s.retag(ctx, resources, true)
		if n := s.count(retag.Failed) - before; n > 0 && s.undo { // the wrapper stays for as long as its tags do
			return fmt.Errorf("cannot change the tags of %s, so the wrapper is still installed. Correct the cause, or remove "+
				"estate from the provider blocks and apply, which removes the tags. Then run the same command again", countResources(n))
		}
		return nil
	}}
	if n := s.count(retag.Changed); n > 0 && s.undo {
		step.changes = []string{"Remove the ownership tags from " + countResources(n)}
	} else if n > 0 {
		step.changes = []string{"Write ownership tags on " + countResources(n)}
	}
	return step, nil
}

// warnAboutUnlistedTags names the resources that only the tagging API, which lags, shows as untagged. Removing tags
// without having read them could remove those of another owner.
func (s *setupRun) warnAboutUnlistedTags() {
	var addresses []string
	for _, r := range s.result.Resources {
		if a, err := arn.Parse(r.ARN); err == nil && r.Result == retag.Same && a.Service != "ec2" && !tagging.OneByOne(a) {
			addresses = append(addresses, r.Address)
		}
	}
	if len(addresses) == 0 {
		return
	}
	s.in.warn("Ownership tags may remain", fmt.Sprintf("AWS's tagging API lists no ownership tags on these resources:\n  %s\n"+
		"It can take a few minutes to list new tags. If they were tagged recently, wait and then run:\n"+
		"  %s", strings.Join(abridged(addresses), "\n  "), s.command("-estate "+cmp.Or(s.estate, "NAME")+" -undo -write")))
}

func countResources(n int) string {
	if n == 1 {
		return "1 resource"
	}
	return fmt.Sprintf("%d resources", n)
}

// wrappedResources returns the hashicorp/aws resources in the state that have an estate, which is set in each.
func (s *setupRun) wrappedResources(ctx context.Context) ([]inventory.StateResource, error) {
	text, err := s.in.pullState(ctx, s.executable)
	if err != nil {
		return nil, fmt.Errorf("reading the state: %w\n\n%s", err, installOnlyHint)
	}
	state, err := tfstate.OrEmpty(tfstate.Parse(text))
	if err != nil {
		return nil, err
	}
	all := inventory.FromState(state)
	s.settings.variablesSet = true
	if err := s.in.applySettings(ctx, s.settings, all); err != nil {
		return nil, err
	}
	declared := s.estatesByResource()
	s.state, s.emptyState = all, len(all) == 0
	var out []inventory.StateResource
	for _, h := range all {
		estate, ok := declared[h.Address.Block().String()]
		if !ok && !s.severalEstates || s.undo && estate == "" {
			estate = s.estate
		}
		if s.undo && s.installation.Wrapped { // TOFU_ESTATE may be set only where applies run
			estate = cmp.Or(estate, h.RecordedEstate())
		}
		if h.Provider.Estate = estate; estate != "" && strings.HasPrefix(h.Address.Type, theirs) {
			out = append(out, h)
		}
	}
	return out, nil
}

// retag does the work of mark for each estate, and records the results.
func (s *setupRun) retag(ctx context.Context, all []inventory.StateResource, write bool) {
	byEstate := map[string][]inventory.StateResource{}
	for _, h := range all {
		byEstate[h.Provider.Estate] = append(byEstate[h.Provider.Estate], h)
	}
	step, end := s.in.tagProgress(write, len(all))
	defer end()
	s.result.Resources = nil
	order := retag.Request{Remove: s.undo, OnlyHere: true, InState: inventory.AddressesOf(all), Declared: s.settings.declared()}
	for _, name := range slices.Sorted(maps.Keys(byEstate)) {
		order.Owner = s.owner(name)
		s.result.Resources = append(s.result.Resources, order.Run(ctx, s.session, byEstate[name], write, step)...)
	}
}

// deniedReads returns the IAM actions that the preview was denied, and those that a recovery's listings would be.
func (s *setupRun) deniedReads(ctx context.Context, session *awsclient.Session, all []inventory.StateResource) []string {
	_, end := s.in.progress("Checking permissions", 0)
	defer end()
	denied, tried, results := map[string]bool{}, map[string]bool{}, map[string]retag.Result{}
	note := func(_ map[string]map[string]string, err error) {
		if awsclient.IsDenied(err) {
			denied[cmp.Or(awsclient.DeniedAction(err), awsclient.Message(err))] = true
		}
	}
	first := func(call string) bool {
		defer func() { tried[call] = true }()
		return !tried[call]
	}
	for _, r := range s.result.Resources {
		results[r.Address] = r
	}
	for _, h := range all {
		r, at := results[h.Address.String()], session.In(h.Region)
		if r.ARN == "" { // untaggable, or in another account
			continue
		}
		if r.Result == retag.Failed && first(at.Region+h.Address.Type) {
			note(tagging.Read(ctx, at, []string{r.ARN}))
		}
		switch {
		case s.undo || h.ARN.Service == "ec2": // EC2 is listed with the call that reads its tags
		case h.Address.Type == "aws_iam_role" || h.Address.Type == "aws_iam_user":
			if first("iam") {
				note(tagging.Principals(ctx, at))
			}
		case first(at.Region):
			note(tagging.Resources(ctx, at, []string{h.Provider.Estate}))
		}
	}
	return slices.Sorted(maps.Keys(denied))
}

func (s *setupRun) count(result string) (n int) {
	for _, r := range s.result.Resources {
		if r.Result == result {
			n++
		}
	}
	return n
}

func (s *setupRun) printUntagged() error {
	if s.in.json || !slices.ContainsFunc(s.result.Resources, func(r retag.Result) bool { return r.Why != "" }) {
		return nil
	}
	s.in.print("\nThe tags of these resources stay as they are:")
	err := printReasons(s.in.out, s.result.Resources)
	if !s.undo {
		s.in.printTransfer(s.lines(), cmp.Or(s.estate, "NAME"), s.result.Resources)
	}
	if s.write && s.count(retag.Failed) > 0 {
		s.in.print("\nFor those that failed, correct the cause and run this command again. Or, when it has finished, run\n"+
			"\"%s\", which changes the tags through hashicorp/aws.", s.lines().cli("apply"))
	}
	return err
}
