package recovery

import (
	"cmp"
	"errors"
	"slices"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awstypes"
)

// This file has the conclusions about instances without a resource, and their texts.

// verdict is why an open instance has no resource.
type verdict struct {
	status Status
	reason string
	// problem, if set, has the reason and the advice.
	problem *problem
	// lookalikes are the candidates, and more counts further ones. referred are the resources that others have in its place.
	lookalikes, referred []lookalike
	more                 int
	// byReferences is set if references leave a doubt, which no fit removes.
	byReferences bool
	// patterns are the arguments that were compared with any random value in the place of theirs.
	patterns []string
}

// restsOnPlaceholder reports whether a search has found nothing because it took a placeholder for a real value. That happens
// where one arrives through another resource, and shows once the placeholders are gone.
func (v *verdict) restsOnPlaceholder(i *instance) bool {
	return v.status == StatusAbsent && v.problem == nil && i.request != nil &&
		slices.ContainsFunc(i.request.config.UnknownAttributes(), func(name string) bool { return !slices.Contains(v.patterns, name) })
}

func fromReferences(reason string, referred []lookalike) *verdict {
	return &verdict{status: StatusAmbiguous, reason: reason, referred: referred, byReferences: true}
}

func (v *verdict) isFromReferences() bool { return v != nil && v.byReferences }

// failedVerdict is for a failed call, or an owner that a read has shown.
func failedVerdict(i *instance, err error) *verdict {
	p, isProblem := errors.AsType[*problem](err)
	if !isProblem {
		p = unreadable(i, err)
	}
	return &verdict{status: p.status(), problem: p, byReferences: true}
}

func unlistable(i *instance) *verdict {
	const reason = "Its type cannot be listed, and nothing that is identified refers to it."
	if awstypes.Of(i.Address.Type).Idempotent() {
		return &verdict{status: StatusUnknown, problem: repeatable(i)}
	}
	return &verdict{status: StatusUnknown, reason: reason}
}

// conclude records a verdict. What references have shown outlasts the verdicts of later searches.
func (m *matcher) conclude(i *instance, v *verdict) {
	earlier := m.verdicts[i.name]
	switch {
	case earlier == nil || v.referred != nil:
	case earlier.byReferences && !v.byReferences:
		return
	case v.status == StatusProposed:
		v.referred = earlier.referred
	case earlier.referred != nil && !v.byReferences:
		v.status, v.problem, v.referred = StatusAmbiguous, nil, earlier.referred
		v.reason = "Another resource refers to one in its place, but that is excluded, or has other names or tags, or would be replaced."
	}
	m.verdicts[i.name] = v
}

// undecided is the problem of an instance until the matcher has a verdict.
func undecided(i *instance) *problem {
	p := unknownArguments(i, i.trusted.UnknownAttributes())
	p.isOpen = true
	return p
}

func managedOtherwise(reason string) *problem { return missing(OtherOwner, reason, mayDuplicate) }

func (p *problem) status() Status {
	switch p.cause {
	case NotFound, OtherOwner, OtherLocation:
		return StatusAbsent
	case Ambiguous:
		return StatusAmbiguous
	default:
		return StatusUnknown
	}
}

// verdictOn returns the verdict on an instance without a resource, if it is open.
func (m *matcher) verdictOn(i *instance) *verdict {
	if v := m.verdicts[i.name]; v != nil && v.status != "" && i.problem != nil && i.problem.isOpen && !v.restsOnPlaceholder(i) {
		return v
	}
	return nil
}

func (m *matcher) statusOf(i *instance) Status {
	if v := m.verdictOn(i); v != nil {
		return v.status
	} else if i.problem != nil {
		return i.problem.status()
	}
	return StatusUnknown
}

// lookalikes returns the resources of an assessment that a user may choose from, the closest first.
func (m *matcher) lookalikes(i *instance, a *assessment) (out []lookalike) {
	var owned []lookalike
	for _, c := range a.fits {
		s, l := suspect{i, c.found}, lookalike{option: optionOf(c.found), found: c.found}
		if p := m.otherOwner(s); p != nil {
			l.owner = p.reason
			owned = append(owned, l)
		} else if !m.claimed[s.key()] {
			out = append(out, l)
		}
	}
	similar := slices.DeleteFunc(slices.Clone(a.similar), func(l lookalike) bool { return len(m.view.named[l.name]) > 0 })
	slices.SortStableFunc(similar, closerFirst)
	return slices.Concat(out, similar, owned)
}

// The advice of a run with Options.Matching.
const (
	answerChoice   = "If its resource exists, add an import block for it and run import again."
	createChoice   = "If it was never created, let the next apply create it."
	proposalChoice = "Check the proposal. If it is right, add its import block and run import again."
	overruleChoice = "Only if nothing else manages that resource any more, add an import block for it and run import again."
	dependsChoice  = "Resolve the instances that it depends on, and run import again."
)

// explain returns the problem of an instance without a resource, with advice that needs no state.
func (m *matcher) explain(i *instance) *problem {
	p := *i.problem
	if v := m.verdictOn(i); v != nil && v.problem != nil {
		p = *v.problem
	} else if v != nil {
		cause := map[Status]Cause{StatusAbsent: NotFound, StatusUnknown: NoIdentity}[v.status]
		p = *missing(cmp.Or(cause, Ambiguous), v.reason, createdAgain(i))
	}
	switch p.cause {
	case NotFound:
		p.choices = []string{answerChoice, createChoice}
	case Ambiguous, NoIdentity:
		p.choices = []string{answerChoice}
	case OtherLocation:
		p.reason += " If that state was moved here or no longer exists, add -anywhere."
		p.choices = []string{"Check the backend and the workspace."}
	case OtherOwner:
		p.choices = []string{"Check the variables, the workspace and the AWS account.", overruleChoice}
	case Dependency:
		p.choices = []string{dependsChoice, answerChoice}
	case Unreadable:
		p.choices = append(slices.DeleteFunc(slices.Clone(p.choices), func(choice string) bool {
			return strings.Contains(choice, commandMark)
		}), answerChoice)
	default:
	}
	return &p
}
