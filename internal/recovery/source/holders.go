package source

import (
	"cmp"
	"context"
	"fmt"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tagrules"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/discovery"
	"github.com/tofu-estate/terraform-provider-estate/internal/lib/memo"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/advice"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/graph"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/match"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/problem"
)

// This file describes the owners that can hand their resources over: CloudFormation stacks and other estates.

const letGoOfStack = "In its template, set DeletionPolicy and UpdateReplacePolicy to Retain on each of those resources, also on " +
	"those that have no stack tags, such as roles, policies and routes, and update the stack. Only then remove them from the " +
	"template and update the stack again, or delete the stack with the rest of its resources. If a tool such as the CDK " +
	"generates the template, make the changes in that tool."

// stackAnswer is the result of asking CloudFormation about a stack.
type stackAnswer struct {
	discovery.Stack
	err error
}

// askAboutStack asks once for each stack that the tags of any resource name.
func (s *Fetcher) askAboutStack(ctx context.Context, i *graph.Instance, tags map[string]string) (answer stackAnswer) {
	tagged := tagrules.StackOf(tags)
	if tagged == nil {
		return answer
	}
	answer.Stack, answer.err = memo.GetContext(ctx, &s.stacks, tagged.ID, func() (discovery.Stack, error) {
		session, err := i.Request.Provider.Open()
		if err != nil {
			return discovery.Stack{}, err
		}
		return s.Environment.Stack(ctx, session, tagged.ID)
	})
	return answer
}

// untaggedMembers returns the live stack, or nil, of each resource whose tags would not show one. A failure leaves the resources
// free, because otherwise each role and table would be a question for a user without permissions for CloudFormation.
func (s *Fetcher) untaggedMembers(ctx context.Context, i *graph.Instance, all []*discovery.Resource, tags []map[string]string) []*tagrules.Stack {
	out, ids := make([]*tagrules.Stack, len(all)), make([]string, len(all))
	for n, f := range all {
		if tagrules.StackOf(tags[n]) == nil {
			ids[n] = discovery.PhysicalID(i.Address.Type, f.State)
		}
	}
	asked := tfvalue.Distinct(ids)
	if len(asked) == 0 {
		return out
	}
	var stacks map[string]discovery.StackName
	session, err := i.Request.Provider.Open()
	if err == nil {
		_, region := i.Searched()
		stacks, err = s.Environment.StacksOf(ctx, session.In(region), i.Address.Type, asked)
	}
	if err != nil {
		s.stackFailure.CompareAndSwap(nil, &err)
	}
	for n, id := range ids {
		if stack, isMember := stacks[id]; isMember {
			out[n] = tagrules.NamedStack(stack.ID, stack.Name)
		}
	}
	return out
}

// StackFailure returns why the stacks of some resources without stack tags are not known, or nil.
func (s *Fetcher) StackFailure() error {
	if err := s.stackFailure.Load(); err != nil {
		return *err
	}
	return nil
}

// judgeStack returns the problem of a resource that a stack holds, or else a sentence that says why its tags no longer count.
func judgeStack(i *graph.Instance, tagged *tagrules.Stack, answer stackAnswer) (held *problem.Problem, former string) {
	switch {
	case answer.IsDeleted:
		return nil, "It has the tags of " + tagged.Phrase + ", but that stack is deleted."
	case answer.HasDropped(tagged.LogicalID):
		return nil, "It has the tags of " + tagged.Phrase + ", but that stack no longer has it."
	}
	reason := "It is managed by " + tagged.Phrase + "."
	if answer.err != nil {
		reason += " Whether that stack still exists could not be checked. " + problem.Sentence(answer.err)
	}
	account, region := i.Searched()
	id := cmp.Or(tagged.ID, fmt.Sprint(tagged.Phrase, account, region))
	return problem.HeldBy(problem.Holder{ID: id, Name: tagged.Phrase, LetGo: letGoOfStack}, reason), ""
}

// canTakeOver reports whether an import block can take a resource over from the other owner that its tags name. The native
// provider rejects such an import. A resource of this estate at another location is this state's own if the state has moved,
// which -anywhere says.
func (s *Fetcher) canTakeOver(i *graph.Instance, tags map[string]string) bool {
	_, isAWS := i.Request.Provider.(*AWS)
	estate := tags[markers.EstateKey]
	return isAWS && s.Policy.Command == match.Import && estate != s.Estate && estate != ownEstate(i.Request.Provider.Config())
}

// estateProblem returns the problem with ownership tags that name another owner, or nil. They may be those of a parent.
func (s *Fetcher) estateProblem(i *graph.Instance, tags map[string]string, isOfParent bool) *problem.Problem {
	what := "It"
	if isOfParent {
		what = "Its parent"
	}
	p := problem.In(s.checkOwner(i, what, tags))
	if p == nil || !s.canTakeOver(i, tags) {
		return p
	}
	live := markers.Observe(tags, false)
	return problem.HeldBy(problem.Holder{
		ID:   live.Estate + " " + markers.BindingLocation(live.Binding), // two states can share an estate
		Name: fmt.Sprintf("the estate %q", live.Estate), LetGo: letGoOfEstate(i, live.Estate), IsOfParent: isOfParent,
	}, fmt.Sprintf("%s belongs to the estate %q.", what, live.Estate))
}

func letGoOfEstate(i *graph.Instance, estate string) string {
	const forget = "replace the blocks of those resources with removed blocks that have destroy = false, and apply. Or delete the " +
		"blocks, and run `" + advice.CLI + " state rm ADDRESS` for each."
	const exclude = " If that estate is another deployment, name its state with -exclude-state, so that nothing else of it is released."
	if aws, _ := i.Request.Provider.(*AWS); !aws.Wrapped || ownEstate(aws.Config()) == "" {
		return "If another state still has them, go to its directory. There, " + forget + exclude
	}
	return fmt.Sprintf("A plan here rejects the ownership tags of that estate. If another state still has those resources, go to its "+
		"directory, and remove the tags with %s for each. Then %s If that "+
		"state is lost, add %q to previous_estates here. That works only for a resource that keeps its address: from any other, "+
		"delete the tags whose keys begin with \"tofu-\".", releaseCommand(estate), forget, estate) + exclude
}

func releaseCommand(estate string) string {
	return "`terraform-provider-estate release -estate " + advice.Quote(estate) + " -write ADDRESS`"
}

// rejectedByNative is for a resource of another estate, which no import block of a native type can name.
func rejectedByNative(id, estate string) *problem.Problem {
	p := problem.ManagedOtherwise(fmt.Sprintf("%s belongs to the estate %q.", id, estate))
	p.HasOwnAdvice, p.Choices = true, []problem.Choice{
		problem.Say("Check the variables, the workspace and the AWS account."),
		problem.Say("To take it over, run " + releaseCommand(estate) + " in the directory of that estate, remove it from that state, and " +
			problem.Again),
		problem.Say(fmt.Sprintf("If that state is lost, add %q to previous_estates, and run %s with -anywhere.", estate, advice.ThisCommand)),
	}
	return p
}
