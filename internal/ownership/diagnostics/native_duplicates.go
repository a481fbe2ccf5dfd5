package diagnostics

import (
	"fmt"

	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/advice"
)

// This file covers two native resources with one address, and one resource with two instances.

// AddressClaimed reports an address or key that another create of this run has used.
func AddressClaimed(about Subject, region, address string) *Diagnostic {
	return Error("Duplicate address",
		fmt.Sprintf("%s: another instance of this run, in %s, has created or adopted a resource for %s. Nothing was created.",
			about, region, address),
		"Give each instance its own address. Set tofu_key with count or for_each, and start with ${var.tofu_module} in modules.")
}

// AddressInUse reports a rename to the address of a resource that is not in the state.
func AddressInUse(about Subject, otherID string) *Diagnostic {
	return Error("Address in use",
		fmt.Sprintf("%s would get the address that %s is tagged with, which this plan has not seen in the state.", about, otherID),
		"Use another address, import that resource first, or remove its tofu-estate tag. To swap two addresses, use a "+
			"temporary one and apply twice.")
}

func untagOther() string {
	return Advice("If no state manages the other resource, remove it from the estate", untag("ARN"))
}

// SharedAddress warns of a second resource with the address of one in the state.
func SharedAddress(about Subject, otherID string) *Diagnostic {
	return Warning("Second resource with the address",
		fmt.Sprintf("%s and %s are both tagged with this estate and address. The first is in the state. The other is "+
			"left from a replacement, or another run created it.", about, otherID), untagOther())
}

// ConcurrentCreateWon warns that another run created a resource for the address just after this one.
func ConcurrentCreateWon(about Subject, others []string) *Diagnostic {
	return Warning("Second resource with the address",
		fmt.Sprintf("%s: another run created a resource for this address at the same time. Its tofu-binding is newer, "+
			"so this one keeps the address, and the next plan of the other run fails. It was not modified:", about),
		Bullets(others), "Let the other run finish, and enable state locking.", untagOther())
}

// ConcurrentCreateLost reports that another run created a resource for the address just before this one. An apply can
// adopt that only if both runs have the same state location.
func ConcurrentCreateLost(about Subject, otherID, description string, sameLocation bool) *Diagnostic {
	yield := Advice("To leave the address to "+otherID+", which another state manages, remove the block and run",
		untag("ARN_OF_"+about.ID), about.stateRm())
	if sameLocation {
		yield = Advice("To adopt "+otherID+" and leave this run's resource unmanaged, run",
			untag("ARN_OF_"+about.ID), about.stateRm(), apply)
	}
	return Error("Multiple resources with one address",
		fmt.Sprintf("%s: another run created a resource for this address at the same time. Its tofu-binding is older, "+
			"so it keeps the address. It was not modified:", about),
		Bullets([]string{description}), "Let the other run finish, and enable state locking.", yield,
		Advice("To keep this run's resource, check that no state manages the other, and run",
			untag("ARN_OF_"+otherID), advice.CLI+" untaint "+about.Target()+"    # if it is tainted", apply))
}

// RemovedAndAdopted reports a plan in which one instance gives up a resource and another adopts it.
func RemovedAndAdopted(about Subject, from, to string) *Diagnostic {
	return Error("Resource removed and adopted in one plan",
		fmt.Sprintf("%s: the plan removes or renames %s, and adopts the same resource for a block that declares %s. "+
			"Depending on the order, the resource could be lost.", about, from, to),
		Advice("If the block was renamed, add", movedBlock("OLD_ADDRESS", "NEW_ADDRESS")...),
		"If the block is new, set its own tofu_address, or apply in two steps.",
		Advice("If neither, a replacement was interrupted. To keep the resource, run", about.stateRm(), apply),
		Advice("To finish the replacement, set in its block for one apply", onExistingCreate))
}

// AdoptedTwice reports that adopt_unmarked matches one resource for two instances.
func AdoptedTwice(about Subject, other string) *Diagnostic {
	return Error("One resource matches two instances",
		fmt.Sprintf("%s also matches %s, and adopt_unmarked is set for both. It was not modified.", about, other),
		Advice("Remove adopt_unmarked from both blocks, and import the resource for the right one", about.importAs(about.ID)))
}

// ManagedTwice reports two instances that refer to one untaggable resource.
func ManagedTwice(about Subject) *Diagnostic {
	return Error("One resource managed twice",
		fmt.Sprintf("%s belongs to two instances in the configuration or the state, as after an interrupted replacement. "+
			"Destroying one would destroy the other's resource.", about),
		Advice("Give each block its own name or key, or remove the extra instance from the state", advice.CLI+" state rm ADDRESS"))
}
