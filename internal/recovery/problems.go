package recovery

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awstypes"
	"github.com/tofu-estate/terraform-provider-estate/internal/discovery"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/diagnostics"
)

// problem is why an instance does not come back whole. Its commands are written for tofu.
type problem struct {
	outcome             Outcome
	cause               Cause
	reason, consequence string
	choices             []string
	// brief is the reason and the next step as one clause, if the reason alone does not serve as that.
	brief string
	// readFailed is Instance.ReadFailed.
	readFailed bool
	// outlastsImport is set if an import block does not solve it.
	outlastsImport bool
	// ofSharedParent is set if only the parent has another owner, as for a record in a shared zone. The wrapper imports those.
	ofSharedParent bool
	// unreached is set if a failed plan has hidden the instance, and unexpanded if that stands for a whole block.
	unreached, unexpanded bool
	// isOpen is set if the matcher has yet to decide, and isUnlisted if the resource may have tags that AWS does not list.
	isOpen, isUnlisted bool
	// candidates has the resource that was excluded.
	candidates []Candidate
	// overwrites is Instance.Overwrites.
	overwrites bool
	// planRemedy is Instance.PlanRemedy.
	planRemedy string
}

func (p *problem) Error() string { return p.reason }

func missing(cause Cause, reason, consequence string, choices ...string) *problem {
	return &problem{outcome: Missing, cause: cause, reason: reason, consequence: consequence, choices: choices}
}

func partial(cause Cause, reason, consequence string, choices ...string) *problem {
	return &problem{outcome: Partial, cause: cause, reason: reason, consequence: consequence, choices: choices}
}

func harmless(reason string) *problem {
	return &problem{outcome: Harmless, reason: reason, consequence: "The next apply creates it."}
}

// repeatable is for an instance that cannot be looked up, of a type whose create succeeds if the resource exists.
func repeatable(i *instance) *problem {
	if awstypes.Of(i.Address.Type).Create == awstypes.CreateHarmless {
		return harmless("It cannot be looked up, and creating it again changes nothing in AWS.")
	}
	p := harmless("It cannot be looked up, so it was not compared with the configuration.")
	p.consequence, p.overwrites = "The next apply creates it, which overwrites any live settings that differ.", true
	return p
}

func sentence(err error) string {
	text := strings.TrimSuffix(strings.Join(strings.Fields(err.Error()), " "), ".") + "."
	return strings.ToUpper(text[:1]) + text[1:]
}

// clause is the reverse of sentence.
func clause(text string) string { return strings.ToLower(text[:1]) + strings.TrimSuffix(text[1:], ".") }

// maxListed limits the items of a list in a message.
const maxListed = 8

func list(items []string) string {
	items = slices.Compact(slices.Sorted(slices.Values(items)))
	if len(items) > maxListed {
		return fmt.Sprintf("%s and %d more", strings.Join(items[:maxListed], ", "), len(items)-maxListed)
	}
	return strings.Join(items, ", ")
}

// enumerate is list for a sentence that ends with the items.
func enumerate(items []string) string {
	text := list(items)
	if at := strings.LastIndex(text, ", "); at >= 0 && len(items) <= maxListed {
		return text[:at] + " and" + text[at+1:]
	}
	return text
}

func importChoice(i *instance, ids ...string) string { return importChoices(ids)(i) }

// importChoices returns the advice for instances that may each be any of the same resources.
func importChoices(ids []string) func(*instance) string {
	advice, id := "If it exists, push the state and import it", "ID"
	if len(ids) == 1 {
		advice, id = "If this is the right resource, push the state and import it", diagnostics.ShellQuote(ids[0])
	} else if len(ids) > 1 {
		advice = "Push the state and import the right one of " + list(ids)
	}
	return func(i *instance) string { return advice + ": tofu import " + diagnostics.ShellQuote(i.name) + " " + id }
}

const (
	mayDuplicate = "The next apply tries to create it. If it exists, that fails, overwrites it or creates a duplicate."
	retryChoice  = "Push the state, resolve the other instances in this list, and run recover again."
	acceptChoice = "Accept a new value, after reviewing the plan."
	// ignoreChoice stays only if the next plan shows that it works, and then names the arguments.
	ignoreChoice = "To keep the live values, add the arguments that use it to ignore_changes."
)

func createdAgain(i *instance) string {
	if effect := awstypes.Of(i.Address.Type).Recreated; effect != "" {
		return "The next apply creates it again: " + effect + "."
	}
	return mayDuplicate
}

func notFound(i *instance, reason string, similar ...string) *problem {
	if len(similar) > 0 {
		reason = "No resource is tagged with its address. One or more without ownership tags fit its arguments, which does not " +
			"show whose they are."
	}
	return missing(NotFound, reason, createdAgain(i), importChoice(i, similar...),
		"If it was never created, let the next apply create it.")
}

func untagged(i *instance, ids ...string) *problem {
	return missing(NotFound, "A resource with its name exists, but has no ownership tags.", mayDuplicate,
		importChoice(i, ids...))
}

// malformedTags is for a native type, whose import rejects such a resource.
func malformedTags(i *instance, id, why string) *problem {
	return missing(NotFound, fmt.Sprintf("No live resource has its address tag, but the ownership tags of %s are malformed: %s.", id, why),
		"A plan does not create it until those tags are repaired.",
		fmt.Sprintf("If %s is this instance, set its tag %s to %s, and run recover again.", id, markers.AddressKeys[0], i.taggedAddress().Escaped()),
		"If it is another instance, give it that instance's address.")
}

func taggedOtherwise(i *instance, address string, ids ...string) *problem {
	return missing(Mismatch, "A resource with its name exists, but is tagged as "+address+".", mayDuplicate,
		"If the block was renamed, add a moved block and run recover again.", importChoice(i, ids...))
}

func ambiguous(i *instance, reason string, ids ...string) *problem {
	return missing(Ambiguous, reason, createdAgain(i), importChoice(i, ids...))
}

func noIdentity(i *instance, reason string) *problem {
	return missing(NoIdentity, reason, createdAgain(i), importChoice(i))
}

func unreadable(i *instance, err error) *problem {
	p := missing(Unreadable, sentence(err), createdAgain(i))
	p.readFailed = discovery.HidesResource(err)
	other, isOther := errors.AsType[*discovery.OtherResourceError](err)
	switch elsewhere, isElsewhere := errors.AsType[*discovery.OtherRegionError](err); {
	case isElsewhere:
		p.choices = []string{"Give its block the region " + elsewhere.Region + ", or a provider block for that region, and run recover again."}
	case isOther && other.InOtherAccount():
		p.choices = []string{"Check the credentials and the provider block's role. Then run recover again.", importChoice(i)}
	case isOther:
		p.choices = []string{"Check the variables and the AWS account. If that resource is the right one, correct the configuration's " +
			enumerate(other.Arguments) + ", and run recover again."}
	case discovery.IsDenied(err.Error()):
		p.choices = []string{deniedChoice, importChoice(i)}
	case discovery.HidesResource(err):
		p.choices = []string{"The error may be temporary. Run recover again.", importChoice(i)}
	case errors.Is(err, discovery.ErrMayBeDeleted):
		p.choices = []string{importChoice(i), "If it was deleted, run recover again when AWS no longer lists it."}
	default:
		p.choices = []string{importChoice(i), "The documentation of " + i.Address.Type + " describes its import ID."}
	}
	return p
}

const deniedChoice = "If a policy in your account can allow the denied call, allow it and run recover again."

// unchecked is for an instance of the prior state whose lookup has failed.
func unchecked(err error) *problem {
	p := partial(Unreadable, "It is kept from the remaining state, but could not be checked. "+sentence(err),
		"If that state is out of date, the next apply may duplicate the resource.", "The error may be temporary. Run recover again.")
	if discovery.IsDenied(err.Error()) {
		p.choices = []string{deniedChoice}
	}
	p.readFailed = discovery.HidesResource(err)
	return p
}

// stateOnlyValue is for a resource that is otherwise safe to create again.
func stateOnlyValue(reason string) *problem {
	p := missing(Secret, reason, "The next apply creates it again, and may store another value.",
		"Restore it from a backup of the state, or set the argument to the earlier value for one apply.", ignoreChoice,
		acceptChoice)
	p.outlastsImport = true
	return p
}

func otherEstate(i *instance, what, estate string) *problem {
	claim := "push the state and import it: tofu import " + diagnostics.ShellQuote(i.name) + " ID"
	if _, isNative := i.request.session.(*nativeSession); isNative { // the native provider rejects that import
		claim = fmt.Sprintf("add %q to previous_estates, and run recover again.", estate)
	}
	return missing(OtherOwner, fmt.Sprintf("%s belongs to the estate %q.", what, estate), mayDuplicate,
		"Check -estate, the workspace and the AWS account.", "Only if no other state manages it, "+claim)
}

func otherLocation(what, location, here string) *problem {
	reason := fmt.Sprintf("%s is managed by the state at %s, and this one is at %s.", what, location, here)
	p := missing(OtherLocation, reason, mayDuplicate, "If that is the lost state, run recover with its backend and workspace.",
		"If that state was moved here or no longer exists, run recover with -anywhere.")
	p.brief = clause(reason) + "; if that state no longer exists, add -anywhere"
	return p
}

func unknownArguments(i *instance, names []string) *problem {
	return missing(Dependency, "It depends on values that are not known: "+list(names)+".", createdAgain(i),
		retryChoice, importChoice(i))
}

func unknownProvider(names []string) *problem {
	return missing(Dependency, "Its provider block depends on values that are not known: "+list(names)+".", mayDuplicate,
		retryChoice)
}

func notReached() *problem {
	p := missing(Dependency, "The plan failed before it reached this resource.", mayDuplicate, retryChoice)
	p.unreached = true
	return p
}

func importedByPlan() *problem {
	return &problem{outcome: Harmless, reason: "An import block names it.", consequence: "The next apply imports it, so keep the block until then."}
}

// keepValueChoice returns the advice for a user who knows a generated value.
func keepValueChoice(i *instance) string {
	advice, command := diagnostics.KeepValue(diagnostics.Subject{Type: i.Address.Type, Address: i.name})
	if command == "" {
		return "If you know the value, " + advice + "."
	}
	return "If you know the value, push the state, " + advice + ": tofu " + strings.SplitN(command, " ", 2)[1]
}

func unsolved(v *randomValue, planFailed bool) *problem {
	i := v.owner
	p := missing(Unsolved, "No attribute that AWS returns shows its whole value.", "The next apply generates a new value.",
		keepValueChoice(i), ignoreChoice, acceptChoice)
	if len(v.conflicts) > 0 {
		p.reason = "Its uses do not agree on one value: " + list(v.conflicts) + "."
		return p
	}
	if i.Address.Type == "random_password" {
		p.cause = Secret
	}
	if planFailed {
		p.reason = "No attribute that was read shows its whole value, but the plan failed, and may not have reached every use."
	}
	return p
}

func regenerated(unknown []string) *problem {
	return partial(Dependency, "Its value was recovered, but it depends on values that are not known: "+list(unknown)+".",
		"The next apply generates a new value, and changes or replaces what uses it.",
		"First resolve the other instances in this list, with -target if that takes an apply.")
}

func provisionerWouldRun() *problem {
	return missing(Provisioner, "It has a provisioner, and only the lost state showed whether that has run.",
		"The next apply runs the provisioner again.",
		"To record it as done, comment the provisioner out, run recover again, and restore the provisioner.",
		"If the provisioner is safe to repeat, apply.")
}

func fileDiffers() *problem {
	return missing(OtherProvider, "The file exists, and its content is not known to be the configured one.",
		"The next apply overwrites the file.", "Copy the file before you apply.")
}

func ofOtherProvider(i *instance) *problem {
	switch prefix, _, _ := strings.Cut(i.Address.Type, "_"); prefix {
	case "tls":
		return missing(Secret, "Its key or certificate existed only in the state.", "The next apply generates a new one.",
			keepValueChoice(i), ignoreChoice, acceptChoice)
	case "random", "time":
		return missing(Unsolved, "Its value existed only in the state.", "The next apply generates a new value.",
			keepValueChoice(i), ignoreChoice, acceptChoice)
	}
	return missing(OtherProvider, "It belongs to another provider, whose resources cannot be looked up.", mayDuplicate,
		importChoice(i))
}

func outdated(i *instance, id string) *problem {
	reason := fmt.Sprintf("The remaining state has %s, but %s is tagged with its address.", i.request.prior.ID(), id)
	return partial(Mismatch, reason, "If the first no longer exists, the next apply may duplicate the second.",
		"If the state is out of date, remove the instance from it and run recover again: tofu state rm "+diagnostics.ShellQuote(i.name))
}

func orphaned(i *instance) *problem {
	return &problem{
		outcome: Orphan, reason: "It is tagged for this state, and no block declares it.",
		consequence: "The next apply destroys it, unless a removed block keeps it.",
		choices: []string{
			"If its block was renamed, add a moved block and run recover again.",
			"To keep it unmanaged, push the state and remove it from there: tofu state rm " + diagnostics.ShellQuote(i.name),
		},
	}
}
