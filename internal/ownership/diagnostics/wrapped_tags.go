package diagnostics

import (
	"cmp"
	"fmt"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/advice"
)

func markCommand(estate, flags string) string {
	return fmt.Sprintf("%s state pull | terraform-provider-estate mark -estate %s%s -write", advice.CLI, estate, flags)
}

// TagsNotWritten lists the resources whose ownership tags only the mark command can update.
func TagsNotWritten(pending []string, estate, flags string) *Diagnostic {
	return Warning("Ownership tags not written",
		Listed("The ownership tags of these resources are missing or out of date, and no update is planned for "+
			"that alone:", pending),
		Advice("A resource without its tags is neither protected nor found after a lost state. After the apply, "+
			"change the tags directly", markCommand(estate, flags)))
}

// LeftUntagged warns of a resource that cannot take ownership tags.
func LeftUntagged(about Subject, reason string) *Diagnostic {
	return Warning("Resource left untagged",
		fmt.Sprintf("%s gets no ownership tags: %s. It is managed as usual, but may have to be imported after a "+
			"lost state.", about, reason),
		fmt.Sprintf("To accept that without a warning, add to the provider block:\n  exclude_addresses = [%q]",
			cmp.Or(about.Address, "ADDRESS")))
}

// TagsRejected warns of a resource whose first ownership tags AWS rejected.
func TagsRejected(about Subject, err error, estate string) *Diagnostic {
	return Warning("Resource left untagged",
		fmt.Sprintf("%s is managed as usual, but is not protected, because writing its ownership tags failed: %s",
			about, err),
		Advice("If you can remove the cause, such as a missing permission, do so and run", markCommand(estate, "")))
}

// TagWriteFailed reports a failure to change existing ownership tags.
func TagWriteFailed(about Subject, err error) *Diagnostic {
	return Error("Ownership tags not updated",
		fmt.Sprintf("%s was not updated, because writing its ownership tags failed: %s", about, err),
		Advice("Remove the cause, then", apply))
}

// TagsRemoved warns that an apply without an estate removes ownership tags.
func TagsRemoved(estate string) *Diagnostic {
	return Warning("Ownership tags will be removed",
		fmt.Sprintf("Resources in this state belong to the estate %q, but neither the provider block nor %s "+
			"sets an estate. The apply removes their ownership tags. After that they are not protected, and a "+
			"lost state creates them again.", estate, ownership.EstateVariable),
		fmt.Sprintf("To keep the protection, add to the provider block:\n  estate = %q", estate))
}

// What follows from a changed state location.
const (
	DestroysFromElsewhere = "If this state is a copy, the destroy deletes resources that the original still " +
		"manages. To drop a resource from the copy alone:\n  " + advice.CLI + " state rm ADDRESS"
	RebindsHere = "If you moved the state, apply: that writes the new location, and the state at the " +
		"old one can no longer change these resources. If this state is a copy, do not apply."
)

// StaysBoundElsewhere is the consequence for LocationChanged if no apply rebinds the resources.
func StaysBoundElsewhere(estate string) string {
	return Advice("If this state is a copy, do not apply: it changes the original's resources. If you moved it, "+
		"write the new location", markCommand(estate, " -anywhere"))
}

// LocationChanged warns that resources in the state are bound to another backend or workspace.
func LocationChanged(about Subject, from, here, consequence string) *Diagnostic {
	return Warning("State location changed",
		fmt.Sprintf("%s, and possibly other resources, are tagged for %s. This run uses %s.",
			about, Location(from), Location(here)), consequence)
}

// TagsNotReleased reports a destroy that could not change the tags of a resource that it keeps.
func TagsNotReleased(about Subject, reason string) *Diagnostic {
	return Error("Ownership tags not updated",
		fmt.Sprintf("%s stays in the state, because changing its ownership tags failed: %s", about, reason),
		Advice("Remove the cause and run the command again. To stop managing it and keep its tags", about.stateRm()))
}

// IdenticalInstances warns in a plan of instances that will be created without an address tag.
func IdenticalInstances(addresses []markers.Address, estate string) *Diagnostic {
	return Warning("Ambiguous resource addresses",
		Listed("The known arguments of these instances equal those of others. Unless values known after apply "+
			"distinguish them, they are created without an address tag:", abridge(addresses)),
		Advice("A lost state cannot be recovered without that tag. If the apply reports it as not written, run",
			markCommand(estate, "")),
		Advice("To have it written at creation, outside downloaded modules, run this first", stampOverride))
}

// AddressTagsMissing warns in an apply that it has left resources without an address tag.
func AddressTagsMissing(about Subject, estate string) *Diagnostic {
	return Warning("Address tags not written",
		fmt.Sprintf("%s, and possibly other resources, have no address tag yet: their arguments do not show "+
			"which instance they are. They are protected, but cannot be recovered automatically if the "+
			"state is lost.", about),
		Advice("The state has their addresses now. To write the tags, run", markCommand(estate, "")))
}

// JoinAddresses lists addresses within a sentence.
func JoinAddresses(all []markers.Address) string { return strings.Join(abridge(all), ", ") }

func abridge(all []markers.Address) (names []string) {
	const limit = 20
	for _, a := range all[:min(len(all), limit)] {
		names = append(names, a.String())
	}
	if len(all) > limit {
		names = append(names, fmt.Sprintf("and %d more", len(all)-limit))
	}
	return names
}
