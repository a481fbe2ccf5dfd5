package diagnostics

import (
	"cmp"
	"fmt"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/advice"
)

// AdoptionAnnounced announces an adoption, with the arguments that it changes, cannot compare yet, or cannot read.
func AdoptionAnnounced(about Subject, changes, unknown, assumed []string) *Diagnostic {
	lines := []string{fmt.Sprintf("%s exists already; it is adopted, not created.", about)}
	add := func(heading string, names []string) {
		if len(names) > 0 {
			lines = append(lines, heading+": "+strings.Join(names, ", ")+".")
		}
	}
	add("The apply changes", changes)
	add("Known after apply, and changed if they differ", unknown)
	add("Not returned by AWS, and assumed to match the configuration", assumed)
	summary := "Existing " + about.Type + " will be adopted"
	// The CLIs show one warning for each summary, so a change has to be in a summary of its own.
	if len(changes) > 0 {
		summary += " and changed: " + cmp.Or(about.Address, about.ID)
	} else if len(unknown) > 0 {
		summary += " and may change: " + strings.Join(unknown, ", ")
	}
	return Warning(summary, strings.Join(lines, "\n"))
}

// LookupDeferred warns that only the apply can look for a resource.
func LookupDeferred(about Subject, unknowns []string) *Diagnostic {
	return Warning("Existing "+about.Type+" may be adopted",
		fmt.Sprintf("%s is looked up during the apply, when these arguments are known: %s. If it exists it is "+
			"adopted, and no other argument is changed.",
			about, strings.Join(unknowns, ", ")))
}

// LookupSkipped warns that a lookup failed, and that nothing suggests a lost state.
func LookupSkipped(about Subject, err error) *Diagnostic {
	return Warning("Existing resources not checked",
		fmt.Sprintf("%s, and possibly other resources, are planned as new without a lookup, which failed: %s.", about, err),
		Advice("Nothing else suggests a lost state. If it was lost, do not apply: that would duplicate them. Remove "+
			"the cause, then", plan))
}

// UnplannedChange reports an adoption that would change more than its plan showed.
func UnplannedChange(about Subject, names []string) *Diagnostic {
	return Error("Recovery stopped",
		fmt.Sprintf("%s was not adopted or changed: it differs from the configuration in %s, which the plan did "+
			"not show.", about, strings.Join(names, ", ")),
		Advice("Review the difference in a new plan", plan))
}

// AllowCreateAdvice tells how to declare resources new during a recovery. It is a paragraph for a Diagnostic.
func AllowCreateAdvice(targets string) string {
	return Advice("If you have checked that it does not exist, or want another one, allow the create "+
		"(separate addresses with commas)", ownership.AllowCreateVariable+"="+advice.ShellQuote(targets)+" "+apply)
}

// ImportCommand returns, for a Diagnostic, the command that imports a resource. If id is "", the user has to fill it in.
func ImportCommand(about Subject, id string) string {
	if id == "" {
		return about.importAs("ID")
	}
	return about.importAs(advice.ShellQuote(id))
}

// ExistenceUnknown reports a lookup that failed.
func ExistenceUnknown(about Subject, err error, createAnyway string) *Diagnostic {
	return Error("Existing resources not checked",
		fmt.Sprintf("Checking whether %s already exists failed: %s. Nothing was created.", about, err),
		"Remove the cause and run the command again.", createAnyway)
}

// ListedUnreadable reports a resource that is listed with an instance's address and cannot be read.
func ListedUnreadable(about Subject, err error, createAnyway string) *Diagnostic {
	return Error("Existing "+about.Type+" cannot be read",
		fmt.Sprintf("%s was not created: AWS lists a resource with its address, which could not be read: %s.", about, err),
		"If a call was denied or failed, fix that and run the command again.",
		Advice("If the import ID is wrong or not known, import it with the ID that the documentation of "+about.Type+" describes",
			ImportCommand(about, "")),
		"If it was deleted, AWS stops listing it after a while. "+createAnyway)
}

// ListedMayBeDeleted warns of a create although AWS still lists a resource, probably a deleted one, with its address.
func ListedMayBeDeleted(about Subject, err error) *Diagnostic {
	return Warning("Listed resource assumed to be deleted",
		fmt.Sprintf("%s is planned as new, although AWS lists a resource with its address: %s. AWS lists deleted "+
			"resources for a while, and nothing suggests a lost state.", about, err),
		Advice("If it was not deleted, import it before you apply", ImportCommand(about, "")))
}

// LostState is what is known about a state that lacks instances.
type LostState struct {
	Estate string
	// Rebuilt is set if the recover command wrote the state, and reported instances that it did not find.
	Rebuilt bool
}

const alreadyRebuilt = "The recover command wrote this state, and its report says why it left instances out. If you have " +
	"removed that cause since, repeat the command."

// RecoveryStopped reports a create that might duplicate a resource of a lost state.
func RecoveryStopped(about Subject, state LostState, reason string, imports []string, createAnyway string) *Diagnostic {
	what := fmt.Sprintf("%s was not created: %s.", about, strings.TrimSuffix(reason, "."))
	if state.Rebuilt {
		return Error("Recovery stopped", what, alreadyRebuilt, Advice("Otherwise import what exists", imports...), createAnyway)
	}
	return Error("Recovery stopped", what,
		"The state seems to be lost, out of date, or left by an interrupted run. "+state.advice(),
		Advice("Or import what exists", imports...), createAnyway)
}

// NotFoundInRecovery warns of a create after a lost state. imports are the commands for similar untagged resources.
func NotFoundInRecovery(about Subject, imports []string) *Diagnostic {
	if len(imports) == 0 {
		imports = []string{ImportCommand(about, "")}
	}
	return Warning("Resource not found during recovery",
		fmt.Sprintf("%s is planned as new, because no resource is tagged with its address. If it exists, but was never "+
			"tagged or has lost its tags, the apply creates a duplicate.", about),
		Advice("If it exists, import it before you apply", imports...))
}

// ValueLost reports an argument that uses a generated value, such as a random_id, that was lost with the state.
func ValueLost(about Subject, state LostState, argument, source, importSelf, createAnyway string) *Diagnostic {
	generator, _ := markers.Parse(source) // without a type, no import is suggested
	how, command := KeepValue(Subject{Type: generator.Type, Address: source})
	keep := "Or, if you know the value, " + how + "."
	if command != "" {
		keep = Advice(strings.TrimSuffix(keep, "."), command)
	}
	return Error("Recovery stopped",
		fmt.Sprintf("%s was not adopted or created: its argument %s uses %s, whose value existed only in the "+
			"state. A new value would duplicate the resource or change that argument.", about, argument, source),
		state.advice(), keep,
		Advice("To use a new value, import the resource, and review the update or replacement in the next plan",
			importSelf),
		createAnyway)
}

func (s LostState) advice() string {
	if s.Rebuilt {
		return alreadyRebuilt
	}
	return Advice("Restore the latest version of the state if you have it. Otherwise rebuild it, which only reads AWS",
		"terraform-provider-estate recover -estate "+s.Estate+" -state-out recovered.tfstate")
}
