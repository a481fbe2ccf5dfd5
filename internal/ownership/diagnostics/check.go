package diagnostics

import (
	"cmp"
	"fmt"

	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/advice"
)

const (
	otherEstateSummary  = "Resource owned by another estate"
	otherAddressSummary = "Resource tagged with another address"
	malformedSummary    = "Malformed ownership tags"
)

// UpdateRejected reports an update that failed the ownership check.
func UpdateRejected(about Subject, c ownership.Check) *Diagnostic {
	return rejected(about, "changed", c)
}

// DeleteRejected reports a destroy that failed the ownership check.
func DeleteRejected(about Subject, c ownership.Check) *Diagnostic {
	if !c.ImportNotApplied() {
		return rejected(about, "deleted", c)
	}
	about.Address = "" // a refresh copied it from the tags, so it may be another instance's
	return Error("Import not applied",
		fmt.Sprintf("%s was not deleted: it is tagged as %s, and no apply has confirmed its import.",
			about, taggedAddress(c.Class.Observed)),
		"Apply once with its resource block, which adopts it.",
		Advice("To undo the import instead, look up its address and remove that from the state",
			advice.CLI+" state list -id="+about.ID, about.stateRm()))
}

func rejected(about Subject, verb string, c ownership.Check) *Diagnostic {
	fail := func(summary, reason string, next ...string) *Diagnostic {
		return Error(summary, append([]string{fmt.Sprintf("%s was not %s: %s.", about, verb, reason)}, next...)...)
	}
	live := c.Class.Observed
	otherAddress := fmt.Sprintf("it is tagged as %s, and the state expects %s",
		taggedAddress(live), cmp.Or(c.Expected.Address, "another address"))
	retag := Advice("To destroy it, first restore the block if you removed it, and apply to rewrite the tags", apply)
	keep := stopManaging("To keep the resource", about)
	switch c.Verdict {
	case markers.OfOtherEstate:
		if c.EstateRenamed() {
			return estateRenamed(about, verb, live.Estate, c.Estate)
		}
		var transfer string
		if markers.SameBinding(live.Binding, c.Expected.Binding) { // no other state has adopted it
			transfer = transferTo(c.Estate, movedOrRenamed, live.Estate)
		}
		return fail(otherEstateSummary, fmt.Sprintf("it belongs to the estate %q", live.Estate),
			stopManaging("To leave it to that estate", about), transfer)
	case markers.Rebound:
		return fail(otherStateSummary, reboundReason(c), reboundAdvice(about, c)).in(GroupOtherState)
	case markers.MovedBound: // this and the next case fail a destroy only
		return fail(otherAddressSummary, otherAddress, retag, keep)
	case markers.TagsRemoved, markers.TagsRemovedBound:
		return fail("Ownership tags missing", "its ownership tags were removed or damaged, so it may have been released",
			retag, keep)
	case markers.OtherInstance:
		return fail(otherAddressSummary, otherAddress,
			Advice("If it is the wrong resource, as after a mistaken import, remove it from the state", about.stateRm()),
			"Otherwise repair its tags.")
	}
	return fail(malformedSummary, "its ownership tags are malformed: "+cmp.Or(c.Class.Why, live.Problem),
		stopManaging("Repair its tags. To leave it as it is", about))
}

func stopManaging(purpose string, about Subject) string {
	return Advice(purpose+", remove the block and run", about.stateRm())
}

const movedOrRenamed = "If you moved it here from that estate's state, or renamed that estate"

func estateRenamed(about Subject, verb, previous, estate string) *Diagnostic {
	return Error("Estate renamed",
		fmt.Sprintf("%s was not %s: the state and its resources belong to the estate %q, and the provider is configured "+
			"with another.", about, verb, previous),
		"If this configuration is a copy, it still uses the original's state: give it a backend key of its own.",
		transferTo(estate, movedOrRenamed, previous),
		Advice("Otherwise restore the name", fmt.Sprintf("estate = %q", previous)),
	).in(GroupEstateRenamed)
}

func reboundReason(c ownership.Check) string {
	owner := Location(markers.BindingLocation(c.Class.Observed.Binding))
	if c.SameLocation() {
		owner = "another instance or a later version of this state"
	}
	return fmt.Sprintf("%s manages it now (its tofu-binding is %s, expected %s)",
		owner, c.Class.Observed.Binding, cmp.Or(c.Expected.Binding, "none"))
}

func reboundAdvice(about Subject, c ownership.Check) string {
	if c.SameLocation() {
		return Advice("If you restored an older state, adopt the resource again", about.stateRm(), apply)
	}
	return stopManaging("To leave it to that state", about) + "\n\n" +
		Advice("To manage it here again, keep the block and run", about.stateRm(), applyAdopting)
}

// Gone reports a resource that was deleted between plan and apply.
func Gone(about Subject) *Diagnostic {
	return Error("Resource no longer exists", fmt.Sprintf("%s was deleted after the plan was created.", about),
		Advice("Plan and apply again", apply))
}

// ReadWarnings returns the warnings about ownership tags that a refresh has read.
func ReadWarnings(about Subject, c ownership.Check) (out []*Diagnostic) {
	switch {
	case c.Verdict == markers.Rebound:
		out = append(out, Warning(otherStateSummary,
			fmt.Sprintf("%s: %s. An update will fail, and a destroy only removes it from this state.", about, reboundReason(c)),
			reboundAdvice(about, c)))
	case c.Verdict == markers.OursUnbound && c.Expected.Binding != "":
		out = append(out, Warning("Binding missing", fmt.Sprintf("%s has no tofu-binding tag.", about),
			"No action is needed: the next update writes it."))
	case c.Class.Kind == markers.Ours && c.Class.Older:
		out = append(out, Warning("Outdated ownership tags", fmt.Sprintf("%s: %s.", about, c.Class.Why),
			"No action is needed: the next update rewrites them."))
	}
	if c.Class.Observed.Pending != "" {
		out = append(out, Warning("Creation not finished",
			fmt.Sprintf("%s is tagged tofu-pending: its create was interrupted, so it may not match the configuration.", about),
			"To run the remaining steps, change any argument that updates in place, such as a tag, and apply."))
	}
	if problem := c.Class.Observed.SlotProblem; problem != "" {
		out = append(out, Warning("Invalid slot tag", fmt.Sprintf("%s: tofu-slot: %s.", about, problem),
			"The next apply assigns a slot again if the resource uses count."))
	}
	return out
}
