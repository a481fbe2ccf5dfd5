package source

import (
	"errors"
	"fmt"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream"
	"github.com/tofu-estate/terraform-provider-estate/internal/discovery"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/advice"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/graph"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/problem"
)

// This file turns the errors of lookups into problems, and has the problems that only a source finds.

// listingError is the failure of a listing that the resolver did not make.
type listingError struct{ error }

func (e listingError) Unwrap() error { return e.error }

// IsFatal reports whether an error could hide many resources that another run may find: that of credentials, or of a listing
// unless it was denied. A denial would end every run, so it costs only the instances that need the denied call.
func IsFatal(err error) bool {
	return err != nil && (isOfListing(err) && !isDeniedCall(err) || discovery.CredentialsFailed(err.Error()))
}

func isOfListing(err error) bool {
	return errors.As(err, &discovery.ListingError{}) || errors.As(err, &listingError{})
}

// isDeniedCall is false for a role that cannot be assumed, which fails every call.
func isDeniedCall(err error) bool {
	_, hasNoSession := errors.AsType[*awsclient.ConfigError](err)
	return !hasNoSession && discovery.IsDenied(err.Error())
}

// ProblemOf returns the problem in an error, or else one that explains the failed call.
func ProblemOf(i *graph.Instance, err error) *problem.Problem {
	if p := problem.In(err); p != nil {
		return p
	}
	return unreadable(i, err)
}

func unreadable(i *graph.Instance, err error) *problem.Problem {
	p := problem.LeftOut(problem.Unreadable, problem.Sentence(err), problem.CreatedAgain(i.Address.Type))
	p.ReadFailed = discovery.HidesResource(err)
	choose := func(choices ...problem.Choice) { p.Choices = choices }
	other, isOther := errors.AsType[*discovery.OtherResourceError](err)
	switch elsewhere, isElsewhere := errors.AsType[*discovery.OtherRegionError](err); {
	case upstream.CrashIn(err) != nil:
		p.Choices, p.HasOwnAdvice = []problem.Choice{problem.Say(CrashAdvice(upstream.CrashIn(err)))}, true
	case isElsewhere:
		choose(problem.Say("Give its block the region " + elsewhere.Region + ", or a provider block for that region, and " + problem.Again))
	case isOther && other.InOtherAccount():
		choose(problem.Say("Check the credentials and the provider block's role. Then "+problem.Again), problem.ImportChoice())
	case isOther:
		choose(problem.Say("Check the variables and the AWS account. If that resource is the right one, correct the configuration's " +
			problem.Enumerate(other.Arguments) + ", and " + problem.Again))
	case discovery.IsDenied(err.Error()):
		choose(problem.DeniedChoice(), problem.ImportChoice())
	case discovery.HidesResource(err):
		choose(mayBeTemporary(), problem.ImportChoice())
	case errors.Is(err, discovery.ErrMayBeDeleted):
		choose(problem.ImportChoice(), problem.Say("If it was deleted, run "+advice.ThisCommand+" again when AWS no longer lists it."))
	default:
		choose(problem.ImportChoice(), problem.Say("The documentation of "+i.Address.Type+" describes its import ID."))
	}
	return p
}

// CrashAdvice returns the sentences that say what to do about an instance whose request crashes hashicorp/aws.
func CrashAdvice(crash *upstream.CrashError) string {
	const other = "select another version of hashicorp/aws, run `" + advice.CLI + " init -upgrade`, and " + problem.Again
	if crash.IsOfSearch() {
		return "If the resource exists, give its ID in an import block or at the prompt of import -write, which skips that search. Or " + other
	}
	return "An import by its ID would crash too, so " + other + " Report the panic to the maintainers of hashicorp/aws."
}

func mayBeTemporary() problem.Choice {
	return problem.Say("The error may be temporary. Run " + advice.ThisCommand + " again.")
}

// Unchecked is for an instance of the prior state whose lookup has failed.
func Unchecked(err error) *problem.Problem {
	p := problem.Incomplete(problem.Unreadable, "It is kept from the remaining state, but could not be checked. "+problem.Sentence(err),
		"If that state is out of date, the next apply may duplicate the resource.", mayBeTemporary())
	if discovery.IsDenied(err.Error()) {
		p.Choices = []problem.Choice{problem.DeniedChoice()}
	}
	p.ReadFailed = discovery.HidesResource(err)
	return p
}

func untagged(ids ...string) *problem.Problem {
	p := problem.LeftOut(problem.NotFound, "A resource with its name exists, but has no ownership tags.", problem.MayDuplicate,
		problem.ImportChoice(ids...))
	p.HasUntagged = true
	return p
}

// malformedTags is for a native type, whose import rejects such a resource.
func malformedTags(i *graph.Instance, id, why string) *problem.Problem {
	p := problem.LeftOut(problem.NotFound,
		fmt.Sprintf("No live resource has its address tag, but the ownership tags of %s are malformed: %s.", id, why),
		"A plan does not create it until those tags are repaired.",
		problem.Say(fmt.Sprintf("If %s is this instance, set its tag %s to %s, and %s", id, markers.AddressKeys[0],
			i.TaggedAddress().Escaped(), problem.Again)),
		problem.Say("If it is another instance, give it that instance's address."))
	p.HasUntagged = true
	return p
}

func taggedOtherwise(address string, ids ...string) *problem.Problem {
	return problem.LeftOut(problem.Mismatch, "A resource with its name exists, but is tagged as "+address+".", problem.MayDuplicate,
		problem.RenamedChoice("the block"), problem.ImportChoice(ids...))
}

func otherEstate(i *graph.Instance, what, estate string) *problem.Problem {
	const condition = "Only if no other state manages it"
	claim := problem.RunAfterPush(condition, "import it", "import "+problem.ThisInstance+" ID")
	if _, isNative := i.Request.Provider.(*Native); isNative { // the native provider rejects that import
		claim = problem.Say(fmt.Sprintf("%s, add %q to previous_estates, and %s", condition, estate, problem.Again))
	}
	return problem.LeftOut(problem.OtherOwner, fmt.Sprintf("%s belongs to the estate %q.", what, estate), problem.MayDuplicate,
		problem.Say("Check -estate, the workspace and the AWS account."), claim)
}

func otherLocation(what, location, here string) *problem.Problem {
	reason := fmt.Sprintf("%s is managed by the state at %s, and this one is at %s.", what, location, here)
	p := problem.LeftOut(problem.OtherLocation, reason, problem.MayDuplicate,
		problem.Say("If that is the lost state, run "+advice.ThisCommand+" with its backend and workspace."),
		problem.Say("If that state was moved here or no longer exists, run "+advice.ThisCommand+" with -anywhere."))
	p.Brief = problem.Clause(reason) + "; if that state no longer exists, add -anywhere"
	return p
}

func unknownProvider(names []string) *problem.Problem {
	return problem.LeftOut(problem.Dependency, "Its provider block depends on values that are not known: "+problem.List(names)+".",
		problem.MayDuplicate, problem.RetryChoice())
}
