package diagnostics

import (
	"cmp"
	"fmt"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
)

// This file covers existing resources that the create of a native resource finds and does not adopt.

// NameOccupied reports a resource that has the configured name or range, and is not tagged for this instance.
func NameOccupied(about Subject, id string, class markers.Classification) *Diagnostic {
	var renamed string
	switch class.Kind {
	case markers.Untagged:
		return Error("Existing resource has no ownership tags",
			fmt.Sprintf("%s: %s already exists, and its owner is not known. It was not modified.", about, id),
			adoptUntagged(about, id))
	case markers.Malformed:
		return Error("Existing resource has malformed ownership tags",
			fmt.Sprintf("%s: %s belongs to this estate, and its tags are malformed: %s. It may be this instance, so "+
				"nothing was created or modified.", about, id, class.Why),
			Advice("If it is this instance, repair its address tag", "tofu-address = "+markers.Escape(about.Address)),
			"If it is another instance, give it that instance's address. Only if no state manages it, remove its tofu-estate tag.")
	case markers.OtherAddress:
		old := taggedAddress(class.Observed)
		lost := Advice("If it was renamed before its tags were, and the state lacks its old address, apply once with that",
			fmt.Sprintf("tofu_address = %q", old))
		if strings.Contains(about.Address, "[") { // tofu_address would apply to every instance of the block
			lost = Advice("If the state lacks "+old+", and this instance should manage "+id+", set this tag on "+id+" in AWS and apply again",
				"tofu-address = "+markers.Escape(about.Address))
		}
		renamed = Advice("If this block was renamed, and the state has its old address, add", movedBlock(old, about.Address)...) + "\n\n" + lost
	}
	return Error("Resource has another owner",
		fmt.Sprintf("%s: %s already exists, and %s. It was not modified.", about, id, class.Why),
		`Choose another name or range, or ask its owner to release it with tofu_on_destroy = "release".`, renamed)
}

func adoptUntagged(about Subject, id string) string {
	return Advice("If it is this instance, import it", about.importAs(id)) + "\n\n" +
		Advice("Or let the create adopt it", "adopt_unmarked = true")
}

// SimilarUntagged warns that a create leaves alone resources without ownership tags that resemble it.
func SimilarUntagged(about Subject, found []ownership.Candidate) *Diagnostic {
	return Warning("Similar untagged resource exists",
		fmt.Sprintf("%s will be created. A similar resource has no ownership tags, and may have lost them:", about),
		Bullets(descriptions(found)), adoptUntagged(about, found[0].ID),
		Advice("To create another without this warning, set", onExistingCreate))
}

// SeveralUntagged reports that adopt_unmarked matches more than one resource.
func SeveralUntagged(about Subject, found []ownership.Candidate) *Diagnostic {
	return Error("Multiple untagged resources match",
		fmt.Sprintf("%s: adopt_unmarked is set, and several resources without ownership tags match. None was modified.", about),
		Bullets(descriptions(found)), Advice("Import the right one", about.importAs("ID")))
}

// UntaggedDiffers reports that adopt_unmarked matches a resource that would have to be replaced.
func UntaggedDiffers(about Subject, found ownership.Candidate) *Diagnostic {
	return Error("Untagged resource differs",
		fmt.Sprintf("%s: adopt_unmarked is set, and the matching resource differs in attributes that cannot be updated "+
			"in place. It was not modified.", about),
		differences(found),
		Advice("Change the configuration to match it. To create another, remove adopt_unmarked and set", onExistingCreate))
}

// UntaggableDiffers reports an untaggable resource that has the configured key and other values.
func UntaggableDiffers(about Subject, ds []ownership.Difference) *Diagnostic {
	return Error("Existing resource differs",
		fmt.Sprintf("%s already exists with other values, and has no tags that would identify its owner. It was not "+
			"modified.", about),
		differences(ownership.Candidate{Differences: ds}),
		Advice("Change the configuration to match it, or import it. To overwrite it, set in its block", onExistingAdopt))
}

// TaggedDiffers reports a resource that has the address and would have to be replaced.
func TaggedDiffers(about Subject, found []ownership.Candidate) *Diagnostic {
	return Error("Existing "+about.Type+" differs",
		fmt.Sprintf("%s: a resource with this address exists, and differs in attributes that cannot be updated in place. "+
			"An apply would create another beside it.", about),
		differences(found...), "To adopt it, change the configuration to match it.",
		Advice("To create another, set", onExistingCreate), `To always fail in this case, set on_existing = "error".`)
}

// ExistingFailed reports a resource that has the address and is in a failed state.
func ExistingFailed(about Subject, id, why string, fixedName bool) *Diagnostic {
	next := Advice("Repair it, or create another beside it by setting in its block", onExistingCreate)
	if fixedName {
		next = "Repair it, or use another name."
	}
	return Error("Existing resource has failed",
		fmt.Sprintf("%s: %s is tagged with this address, and AWS reports that it has failed: %s.",
			about, id, cmp.Or(why, "AWS gives no reason")), next)
}

// RangeInUse reports resources whose address ranges overlap with that of a new one.
func RangeInUse(about Subject, overlapping []string, reason string) *Diagnostic {
	return Error("Range in use", fmt.Sprintf("%s was not created. These conflict with it, and were not modified:", about),
		Bullets(overlapping), reason, "If this run was deleting them, run the command again. Otherwise choose a free range.")
}

// GeneratedNameUnmatched reports untaggable resources with generated names, one of which may be this instance.
func GeneratedNameUnmatched(about Subject, ids []string) *Diagnostic {
	id := "ID"
	if len(ids) == 1 {
		id = ids[0]
	}
	return Error("Recovery stopped",
		fmt.Sprintf("%s has a generated name and no tags, so only its values identify it, and no resource matches them. "+
			"It was not created, because these are not in the state and one may be an earlier version of it:", about),
		Bullets(ids), Advice("If one is, import it. The next apply updates it", about.importAs(id)),
		Advice("If this instance is new, create another by setting in its block for one apply", onExistingCreate))
}
