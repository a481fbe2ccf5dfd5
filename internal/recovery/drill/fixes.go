package drill

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/inventory"
	"github.com/tofu-estate/terraform-provider-estate/internal/inventory/retag"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/advice"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/match"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/problem"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/report"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/values"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration"
)

// Advisor suggests fixes. It recommends the mark command only if a dry run shows that it would change the tags.
type Advisor struct {
	Owner ownership.Owner
	// Resources are those of the state as it is stored, before pending moved blocks.
	Resources []inventory.StateResource
	// Preview is a dry run of mark. It returns one result for each resource.
	Preview func(retag.Request, []inventory.StateResource) []retag.Result
	// Mark returns the command line of mark with these options. MarkNote is what to know before running it.
	Mark     func(options string) string
	MarkNote string
	// Plan and Apply are command lines. StateRm is one that lacks the addresses.
	Plan, Apply, StateRm string
	// Declared reports whether the configuration has an address.
	Declared func(markers.Address) bool
	// ExceptionsPath is the exceptions file, which may not exist yet.
	ExceptionsPath string
}

// repair is one way to run mark.
type repair struct {
	options, text       string
	readdress, anywhere bool
}

// repairs are tried in order, from the one that overrides the least.
var repairs = []repair{
	{text: "Write the ownership tags from the state."},
	{options: " -readdress", readdress: true, text: "Only if this state is the current one, replace the address tags with its addresses."},
	{
		options: " -anywhere", anywhere: true,
		text: "Only if the state was moved here, and the old location is no longer used, record the new location.",
	},
}

// Advise sets the fixes of the instances that fail the drill, or that come back although their tags are incomplete.
func (a Advisor) Advise(r *Report) {
	stored := map[string]inventory.StateResource{}
	for _, resource := range a.Resources {
		stored[resource.Address.String()] = resource
	}
	a.adviseRejected(r)
	if r.Rehearsal != nil {
		a.adviseRehearsal(r, stored)
	}
	var moved []*Instance
	byEstate := map[string][]*Instance{}
	for n := range r.Instances {
		i := &r.Instances[n]
		resource, isStored := stored[i.address.String()]
		if len(i.Fixes) > 0 || !i.fails() && (i.Accepted || !resource.Taggable || i.Method != match.ByArguments) {
			continue
		}
		if i.Cause == problem.OtherLocation {
			i.Fixes = Fixes{advice.Do("If this is a copy of the directory or state, run the drill with -anywhere.")}
		}
		switch {
		case i.Cause == NotDeclared:
			i.Fixes = Fixes{advice.Do("Check that the drill has the same variables as an apply, then review the pending changes.", a.Plan)}
		case inventory.IsAWSType(i.Type) && !isStored:
			i.Fixes = Fixes{advice.Do("Its move to this address is pending. Review and apply it, then run the drill again.", a.Plan)}
		case r.Rehearsal != nil: // mark needs an estate
		case i.Cause == problem.OtherLocation && resource.Taggable && strings.HasPrefix(i.Type, "estate_"): // mark cannot move these
			moved = append(moved, i)
		case resource.Taggable && i.Outcome != problem.Partial:
			estate := cmp.Or(resource.Provider.Estate, a.Owner.Estate)
			byEstate[estate] = append(byEstate[estate], i)
		}
	}
	a.adviseAdoption(moved, false)
	for estate, instances := range byEstate {
		a.adviseTags(estate, instances, stored)
	}
	r.warnAboutIncompleteTags()
	repairable := slices.ContainsFunc(r.Instances, func(i Instance) bool { return i.fails() && len(i.Fixes) > 0 })
	failing := map[string]string{} // each failing instance, and for each block the first that is missing or wrong
	for _, i := range slices.Backward(r.Instances) {
		if i.fails() {
			failing[i.Address] = i.Address
		}
		if i.fails() && (i.Outcome == problem.Missing || i.Outcome == Wrong) {
			failing["block "+configuration.BlockOf(i.address)] = i.Address
		}
	}
	for n := range r.Instances {
		i := &r.Instances[n]
		if i.acceptance = a.acceptance(*i); !i.fails() || len(i.Fixes) > 0 {
			continue
		}
		resource := stored[i.address.String()]
		if root := i.rootAmong(failing, resource.Taggable); root != "" {
			i.FollowsFrom, i.follows = root, i.follows || r.Rehearsal == nil || i.Outcome != Wrong && i.Proposal != WrongProposal
			i.Fixes = Fixes{advice.Do("Start with " + root + ", on which it depends, then run the drill again."), advice.Do(i.acceptance)}
		} else {
			i.Fixes = a.otherFixes(*i, resource, repairable)
		}
	}
}

// rootAmong returns the failing instance from which this one's problem follows, or "".
func (i Instance) rootAmong(failing map[string]string, taggable bool) string {
	if root := failing[i.FollowsFrom]; root != "" && root != i.Address {
		return root
	}
	byParent := []problem.Cause{problem.Ambiguous, problem.NotFound, problem.Mismatch, problem.OtherOwner, OtherResource}
	if taggable || i.rotated || !slices.Contains(byParent, i.Cause) {
		return ""
	}
	for _, block := range i.Sources { // its arguments led to the wrong parent, or to none
		if root := failing["block "+block]; root != "" && root != i.Address {
			return root
		}
	}
	return ""
}

func (r *Report) warnAboutIncompleteTags() {
	byCommand := map[string][]string{}
	for _, i := range r.Instances {
		if !i.fails() && len(i.Fixes) > 0 {
			byCommand[i.Fixes[0].Command()] = append(byCommand[i.Fixes[0].Command()], i.Address)
		}
	}
	for _, command := range slices.Sorted(maps.Keys(byCommand)) {
		r.warnAbout(byCommand[command], "Ownership tags are incomplete", "These come back only while their arguments identify them")
		r.Warnings[len(r.Warnings)-1].Detail += " To write the tags, run:\n\n  " + command
	}
}

// adviseTags gives each instance the first repair that changes its tags, or else the reason why none does.
func (a Advisor) adviseTags(estate string, pending []*Instance, stored map[string]inventory.StateResource) {
	for _, repair := range repairs {
		if repair.anywhere {
			pending = slices.DeleteFunc(pending, func(i *Instance) bool { return i.Cause != problem.OtherLocation })
		}
		if len(pending) == 0 {
			return
		}
		var resources []inventory.StateResource
		for _, i := range pending {
			resources = append(resources, stored[i.address.String()])
		}
		request := retag.Request{
			Owner:   ownership.Owner{Estate: estate, Location: a.Owner.Location, Anywhere: repair.anywhere},
			InState: inventory.AddressesOf(a.Resources), Declared: a.Declared, Readdress: repair.readdress,
		}
		command := a.Mark("-estate " + estate + repair.options + " -write")
		var rest []*Instance
		for n, result := range a.Preview(request, resources) {
			switch i := pending[n]; {
			case result.Result == retag.Changed:
				i.Fixes = append(i.Fixes, advice.Do(repair.text+a.MarkNote, command))
			case !i.fails():
			case result.AwaitsApply:
				i.Fixes = append(i.Fixes, advice.Do("It has no ARN, so only an apply can write its tags. With the wrapper installed, run:", a.Apply))
			case result.Result == retag.Skipped:
				i.Fixes = append(i.Fixes, advice.Do("It gets no ownership tags: "+result.Why+". "+a.acceptance(*i)))
			case result.Result == retag.Failed:
				text := "Its tags could not be checked: " + result.Why + ". To check them again:"
				i.Fixes = append(i.Fixes, advice.Do(text, a.Mark("-estate "+estate)))
			case result.Result == retag.Left && repair.readdress && i.Cause != problem.OtherLocation:
				i.Fixes = append(i.Fixes, a.conflictFix(*i, result))
			default:
				rest = append(rest, i)
			}
		}
		pending = rest
	}
}

// conflictFix is for a resource that mark leaves alone.
func (a Advisor) conflictFix(i Instance, result retag.Result) advice.Step {
	if strings.HasPrefix(i.Type, "estate_") {
		return advice.Do("Its tags conflict with the state. A plan explains why, or shows a tag update to apply.", a.Plan)
	}
	return advice.Do("The mark command does not tag it, because " + result.Why + ". If it belongs in this state, keep an import " +
		"block for it in the configuration. Otherwise remove it from the state and the configuration.")
}

// otherFixes are for instances whose own tags are not the problem. repairable is set if other instances have a fix.
func (a Advisor) otherFixes(i Instance, resource inventory.StateResource, repairable bool) Fixes {
	taggable := resource.Taggable
	var fix advice.Step
	cause := i.Cause
	if values.IsSecret(i.Type) && cause == problem.Secret {
		cause = problem.Unsolved
	}
	if fixes := a.namedFixes(i); fixes != nil {
		return fixes
	}
	if i.isUnmatched() && cause != problem.Dependency && !i.ReadFailed {
		return Fixes{advice.Do("If its type supports import, keep an import block for it in the configuration."), advice.Do(a.acceptance(i))}
	}
	switch cause {
	case problem.Dependency:
		return a.dependencyFixes(i)
	case problem.Secret:
		fix.Text = a.acceptance(i)
		if i.Outcome == problem.Partial {
			text := "Store the secret where a recovery can read it, such as in an aws_ssm_parameter of type SecureString " +
				"without ignore_changes."
			return Fixes{advice.Do(text), fix}
		}
	case problem.Unsolved:
		fix.Text = "Store the value where a recovery can read it, such as in an aws_ssm_parameter of type SecureString."
		if repairable {
			fix.Text = "First fix any resources that use the value. If none does: " + fix.Text
		}
		if !strings.HasPrefix(i.Type, "random_") {
			fix.Text = "Write its value into the configuration."
		}
		if i.Effect == report.Update && i.Cause == problem.Unsolved {
			return Fixes{advice.Do(fmt.Sprintf("If that update does no harm, add the address to %s.", a.ExceptionsPath)), fix}
		}
		return Fixes{fix, advice.Do(a.acceptance(i))}
	case problem.NoIdentity, problem.OtherProvider:
		fix.Text = "If its type supports import, keep an import block for it in the configuration."
		return Fixes{fix, advice.Do(a.acceptance(i))}
	case problem.Ambiguous, OtherResource:
		switch {
		case i.rotated:
			fix.Text = "If the value is set or rotated elsewhere, list it in ignore_changes. " + a.acceptance(i)
		case taggable:
			fix.Text = "Its own tags are correct. Use the audit command to find the other resource with this address, " +
				"and correct or remove the tofu-* tags of that one."
		default:
			fix.Text = "Give it an argument that distinguishes it from similar resources, such as a description."
		}
	case problem.NotFound, problem.Mismatch, problem.OtherOwner, OtherValue:
		fix = advice.Do("Check for drift or changes that are not applied.", a.Plan)
		if cause == problem.NotFound && resource.ListingLags() {
			fix.Text += " New tags can take some minutes to be listed."
		}
		if cause == problem.NotFound && !taggable {
			text := "If a plan shows no change to it, the lookup does not find it: keep an import block for it in the configuration."
			return Fixes{advice.Do(text), fix, advice.Do(a.acceptance(i))}
		} else if cause == problem.OtherOwner && !taggable {
			text := "It has no tags of its own to show whose it is. If it belongs in this state, keep an import block for it " +
				"in the configuration."
			return Fixes{advice.Do(text), advice.Do(a.acceptance(i))}
		}
	case problem.Unreadable:
		if !i.ReadFailed {
			fix.Text = "Keep an import block for it in the configuration, with the ID that the documentation of its type describes."
			return Fixes{fix, advice.Do(a.acceptance(i))}
		}
		fix.Text = "If a policy in your account can allow a denied call, allow it. Then run the drill again."
		return Fixes{fix, advice.Do(a.acceptance(i))}
	default:
		fix.Text = a.acceptance(i)
	}
	return Fixes{fix}
}

// dependencyFixes are for an instance that depends on no instance that fails the drill.
func (a Advisor) dependencyFixes(i Instance) Fixes {
	accept := advice.Do(a.acceptance(i))
	switch {
	case i.PlanRemedy != "":
		return Fixes{advice.Do(i.PlanRemedy + ". Then run the drill again."), accept}
	case i.Effect == report.Fail && i.Outcome == problem.Partial && i.FollowsFrom == "":
		return Fixes{advice.Do("Give the argument a value that is known during the plan."), accept}
	case i.FollowsFrom != "" || i.Outcome == problem.Partial: // the loss that it follows from is accepted, or harmless
		return Fixes{accept}
	}
	return Fixes{advice.Do("If its type supports import, keep an import block for it in the configuration."), accept}
}

func (a Advisor) acceptance(i Instance) string {
	line := "the address"
	if i.Outcome == Wrong {
		line += ` and the word "wrong"`
	}
	return fmt.Sprintf("Keep a backup of the state, and add %s to %s.", line, a.ExceptionsPath)
}
