package recovery

import (
	"context"
	"fmt"
	"slices"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/inventory"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
)

// This file keeps a recovery that was run with another deployment's variables from taking that deployment's resources. One
// resource that is bound to this state's location rules that out.

// Deployment is what a command knows about whether its variables are those of the lost state.
type Deployment struct {
	// Confirmed is set if the user has named the estate.
	Confirmed bool
	// HasImplicitVariables is set if a variable has its default, or a value from a file that is loaded without an option.
	HasImplicitVariables bool
	// Estates are those that the configuration names, including previous ones.
	Estates []string
	// Forgotten are the variables whose implicit values give another estate than the one that the user has named.
	Forgotten []string
}

// withholdUnconfirmed leaves out what was found by its arguments, if no tags show that those are the right ones.
func (r *run) withholdUnconfirmed(ctx context.Context) {
	if r.Deployment == nil || r.Matching != nil {
		return
	}
	if names := r.Deployment.Forgotten; len(names) > 0 {
		for _, i := range r.planned {
			if i.found != nil && !i.found.hasOwner() {
				i.withhold(forgotten(r.Estate, names))
			}
		}
	}
	if slices.ContainsFunc(r.planned, r.isBoundHere) {
		return
	}
	open := slices.DeleteFunc(slices.Clone(r.planned), func(i *instance) bool {
		isLost := i.problem != nil && slices.Contains([]Cause{NotFound, Mismatch, NoIdentity, Ambiguous, OtherLocation}, i.problem.cause)
		return i.kept || i.request == nil || i.found == nil && (!isLost || i.problem.outcome != Missing)
	})
	// A state can also be moved to a location that an abandoned one had, and then only the user can tell.
	if len(open) == 0 || r.Anywhere && r.Deployment.Confirmed {
		return
	}
	var p *problem
	if estates := r.estatesOfLocation(ctx); len(estates) > 0 {
		p = otherDeployment(r.Estate, estates) // also for those that are missing, whose advice names that deployment's resources
	} else if r.mayBeOtherDeployment() {
		p, open = unconfirmed(r.Estate), slices.DeleteFunc(open, func(i *instance) bool { return i.found == nil })
	} else {
		return
	}
	for _, i := range open {
		i.withhold(p)
	}
}

// isBoundHere reports whether the tags of an instance's resource, or of its parent, name this state's location.
func (r *run) isBoundHere(i *instance) bool {
	return i.found != nil && (r.IsHere(i.found.Tags[markers.BindingKey]) || r.IsHere(i.found.parentTags[markers.BindingKey]))
}

// mayBeOtherDeployment reports whether nothing but the user can tell that the variables are right.
func (r *run) mayBeOtherDeployment() bool {
	isMissing := func(i *instance) bool {
		return inventory.IsAWSType(i.Address.Type) && i.problem != nil && i.problem.outcome == Missing
	}
	isTagged := func(i *instance) bool { return i.found != nil && i.found.hasOwner() }
	return !r.Deployment.Confirmed && len(r.prior.Objects) == 0 && !slices.ContainsFunc(r.planned, isTagged) &&
		(r.Deployment.HasImplicitVariables || slices.ContainsFunc(r.planned, isMissing))
}

// estatesOfLocation returns the estates of the resources that are bound to this state's location, unless one of them is the
// configuration's. A failed listing only weakens this check, so it is no error.
func (r *run) estatesOfLocation(ctx context.Context) []string {
	if r.locationEstates != nil {
		return *r.locationEstates
	}
	var found []string
	for _, listing := range r.listEverything(ctx) {
		for _, tags := range listing.Tags {
			if live := markers.Observe(tags, false); live.Estate != "" && r.IsHere(live.Binding) {
				found = append(found, live.Estate)
			}
		}
	}
	if slices.ContainsFunc(found, func(name string) bool { return name == r.Estate || slices.Contains(r.Deployment.Estates, name) }) {
		found = nil
	}
	r.locationEstates = new(tfvalue.Distinct(found))
	return *r.locationEstates
}

// listAreas lists the resources of all estates, in each account and region of the provider configurations.
func (r *run) listAreas(ctx context.Context) (all []inventory.Listing) {
	r.progress(Progress{Step: "Looking for this state's tags in other estates"})
	listed := map[string]bool{}
	for _, area := range r.searchAreas() {
		account, err := area.session.open()
		if err != nil {
			continue
		}
		region := account.In(area.region).Region
		if key := account.Account + " " + region; !listed[key] {
			listed[key], all = true, append(all, r.aws.List(ctx, account, inventory.Scope{Regions: []string{region}}))
		}
	}
	return all
}

func otherDeployment(estate string, others []string) *problem {
	p := missing(OtherDeployment,
		fmt.Sprintf("The resources of this state's location are tagged with the estate %s, and none with %s. The variables may "+
			"be another deployment's.", list(others), estate),
		"An apply with these variables could create or overwrite that deployment's resources.",
		"If a plan of this state needs -var or -var-file, give recover the same options.",
		"If the estate was renamed since the last apply, list the old name in previous_estates, and run recover again.")
	p.brief = fmt.Sprintf("the resources of this state's location are tagged with the estate %s, not %s; give the variables of a "+
		"plan, or after a rename list the old name in previous_estates", list(others), estate)
	p.outlastsImport = true
	return p
}

func forgotten(estate string, variables []string) *problem {
	return missing(OtherDeployment, fmt.Sprintf("With these variables the provider blocks do not set the estate %s, so its arguments "+
		"may name another deployment's resource; give the options of a plan that set %s.", estate, list(variables)), mayDuplicate)
}

func unconfirmed(estate string) *problem {
	p := missing(Unconfirmed, "A resource matches its arguments, but no resource has this state's ownership tags, so it may be "+
		"another deployment's.", mayDuplicate,
		"Check the variables. If they are those of the last apply, run recover again with -estate "+estate+".")
	p.brief = "no resource has this state's tags, so its arguments may name another deployment's; check the variables, and if " +
		"they are right, add -estate " + estate
	return p
}
