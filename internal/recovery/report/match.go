package report

import (
	"cmp"
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/inventory"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/graph"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/match"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/problem"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/source"
)

// Match is the result of matching for one instance that the prior state lacks. A solved random value has one if it
// follows from a proposal, or if the user gets import blocks.
type Match struct {
	Status match.Status `json:"status"`
	// Evidence is one or more sentences that explain the status.
	Evidence string `json:"evidence"`
	// Rules are the names of the matcher's rules and vetoes that led to the status.
	Rules []string `json:"-"`
	// Target is the resource of an identified or proposed instance.
	source.Target
	// Declared is set if an import block of the configuration names the resource, so that it needs no other.
	Declared bool `json:"declared,omitempty"`
	// Answered is set if the user has chosen the resource at a prompt, or has said that an absent instance is new. Refusal has
	// sentences that say why the resource that the user has chosen was not taken.
	Answered bool   `json:"answered,omitempty"`
	Refusal  string `json:"refusal,omitempty"`
	// NoBlock is a sentence that says why the instance must not get an import block, although its resource is known. If Target
	// is set too, an import block is possible, but the next apply would replace the resource. A state avoids both.
	NoBlock string `json:"no_block,omitempty"`
	// Waits is set if NoBlock holds only until the instances that this one depends on are settled. A state is then no help.
	Waits bool `json:"waits,omitempty"`
	// Decision is the address of the proposal that settles a proposed instance: its own, or the one that it follows from.
	// Round orders decisions, from 1. One may rely on those of earlier rounds.
	Decision string `json:"decision,omitempty"`
	Round    int    `json:"round,omitempty"`
	// Accepted is set if a proposed instance is in the result.
	Accepted bool `json:"accepted,omitempty"`
	// Candidates are resources that the instance may be, the closest first. For a decision, they are the proposed one and
	// the similar ones that it was preferred to. MoreCandidates counts those that are not listed.
	Candidates     []Candidate `json:"candidates,omitempty"`
	MoreCandidates int         `json:"more_candidates,omitempty"`
	// Question orders the ambiguous instances that have a candidate, from 1. Settles counts the instances that wait for its answer.
	Question int `json:"question,omitempty"`
	Settles  int `json:"settles,omitempty"`
	// WaitsFor is the address of an instance to answer first, because that answer may settle this instance too.
	WaitsFor string `json:"waits_for,omitempty"`
	// AbsentParent is the address of an absent instance that an unknown one is inside, so that it cannot exist either.
	AbsentParent string `json:"absent_parent,omitempty"`
}

// Candidate is a live resource that an instance may be.
type Candidate struct {
	// ID is the ID to show.
	ID string `json:"id"`
	source.Target
	// Traits set it apart from others, such as `tags.Name = "prod"`.
	Traits []string `json:"traits,omitempty"`
	// Configured are those of the Traits that the configuration sets to the same value.
	Configured []string `json:"-"`
	// ReadOnly are those of the Traits that no configuration can set.
	ReadOnly []string `json:"-"`
	// Differences are the arguments in which it is known to differ from the configuration.
	Differences []string `json:"differences,omitempty"`
	// Values has the configured and the live value of each difference, as far as the live one is known.
	Values []Difference `json:"values,omitempty"`
	// Reasons are sentences that say why it is offered.
	Reasons []string `json:"reasons,omitempty"`
	// Owner is a sentence that names who else manages it, or "".
	Owner string `json:"owner,omitempty"`
	// Releasable is set if that owner is a stack, another estate or another workspace, from which an import block takes the resource over.
	Releasable bool `json:"releasable,omitempty"`
}

// IsSettled reports whether the instance's resource is in the result.
func (m *Match) IsSettled() bool { return m.Status == match.StatusIdentified || m.Accepted }

// OnlyWaits reports whether there is nothing to ask about the instance before another one is answered.
func (m *Match) OnlyWaits() bool {
	return m.Status == match.StatusUnknown && m.WaitsFor != "" && len(m.Candidates) == 0
}

// IsOwnedElsewhere reports whether the instance is absent only because the resource that it may be has another owner. Creating
// such an instance is not safe.
func (i Instance) IsOwnedElsewhere() bool {
	return i.Match != nil && i.Match.Status == match.StatusAbsent && (i.Cause == problem.OtherOwner || i.Cause == problem.OtherLocation ||
		slices.ContainsFunc(i.Match.Candidates, func(c Candidate) bool { return c.Owner != "" }))
}

// IsOpen reports whether matching has left an instance to the user: an instance without a resource that a create could
// duplicate, one that the import would cost its resource, or a lost value that replaces a resource or fails the plan.
func (i Instance) IsOpen() bool {
	switch m := i.Match; {
	case i.MovedFrom != "":
		return true
	case m == nil:
		return i.Outcome == problem.Missing && (i.Effect == Replace || i.Effect == Fail)
	case m.IsSettled():
		return m.NoBlock != "" && i.Outcome != problem.Harmless
	}
	return i.Outcome != problem.Harmless
}

// Matched reports whether matching has left nothing to the user.
func (r *Result) Matched() bool { return !slices.ContainsFunc(r.Instances, Instance.IsOpen) }

// matchOf returns the evidence for an instance, or nil if it cannot be looked up.
func (b *Builder) matchOf(i *graph.Instance, described Instance) *Match {
	switch d, f := i.Decision(), i.Found(); {
	case b.Values.IsRandom(i) && i.Fields() != nil && (b.ForImportBlocks || b.roundOf(d) > 0):
		out := &Match{Status: match.StatusIdentified, Evidence: "The resources that use it show its value."}
		if b.addDecision(out, i); b.ForImportBlocks {
			out.ImportID = b.Values.ImportID(i)
		}
		return out
	case i.IsKept(), i.Resource == nil && f != nil, !isNamed(i) && i.Address.Type != "" && !inventory.IsAWSType(i.Address.Type):
		return nil
	case f == nil && i.Answer.IsNew():
		return &Match{Status: match.StatusAbsent, Evidence: described.Reason, Answered: true}
	case f == nil && i.Answer != nil:
		return &Match{Status: match.StatusUnknown, Evidence: described.Reason, Refusal: b.Redact(b.problemOf(i).Reason)}
	case f == nil:
		out := &Match{Evidence: described.Reason, Question: d.Turn.Number, Settles: d.Turn.Settles, WaitsFor: d.Turn.WaitsFor}
		out.AbsentParent = d.AbsentParent
		if out.Status, out.Rules = d.Status(configOf(i)); verdictOn(i) != nil {
			b.addCandidates(out, i, d.Shown, d.NotShown)
		} else if d.Rejected != nil {
			b.addCandidates(out, i, []match.Candidate{*d.Rejected}, 0)
		}
		return out
	}
	m := i.Found().Match
	out := &Match{Status: match.StatusIdentified, Evidence: b.Redact(m.Evidence), Rules: m.Rules, Answered: m.IsAnswer}
	out.Declared = m.Method == match.ByImport && !m.IsAnswer
	if out.Target = source.Of(i).Target(i, i.Found()); m.Method == match.ByTag {
		out.Evidence = "Its ownership tags name this instance."
	}
	if b.Redact(out.ImportID) != out.ImportID {
		out.Evidence += " Its import ID contains a sensitive value."
	}
	b.addDecision(out, i)
	return out
}

func configOf(i *graph.Instance) tfvalue.Object {
	if i.Request == nil {
		return nil
	}
	return i.Request.Config
}

// verdictOn returns the matcher's verdict on an open instance, or nil.
func verdictOn(i *graph.Instance) *match.Verdict { return i.Decision().CurrentVerdict(configOf(i)) }

func (b *Builder) roundOf(d match.Decision) int {
	if d.IsSettled {
		return d.Round
	}
	return b.Round
}

// addDecision makes a match a proposed one if it rests on a proposal.
func (b *Builder) addDecision(out *Match, i *graph.Instance) {
	d := i.Decision()
	if out.Round = b.roundOf(d); out.Round == 0 {
		return
	}
	out.Status, out.Accepted, out.Decision = match.StatusProposed, true, cmp.Or(d.Follows, i.Name)
	if i.Method() == match.ByProposal {
		b.addCandidates(out, i, d.Shown, d.NotShown)
	}
}

func (b *Builder) addCandidates(out *Match, i *graph.Instance, shown []match.Candidate, notShown int) {
	out.MoreCandidates = notShown
	for _, c := range shown {
		if b.hasFullRecordName(i, c) {
			c.Differences = slices.DeleteFunc(slices.Clone(c.Differences), func(name string) bool { return name == "name" })
		}
		one := Candidate{ID: c.ID(), Differences: c.Differences, Values: b.candidateDifferences(i, c), Owner: c.Owner, Releasable: c.Holder != nil}
		one.Releasable = one.Releasable || c.IsOfWorkspace
		if c.Resource != nil {
			one.Target = source.Of(i).Target(i, source.FoundOf(i, &match.Match{Resource: c.Resource}))
		} else {
			one.ImportID = c.Listed.ImportID
		}
		for _, text := range c.Reasons {
			one.Reasons = append(one.Reasons, b.Redact(text))
		}
		for _, text := range c.ShownValues {
			one.Traits = append(one.Traits, b.maskerOf(i.Address.Type).maskTrait(text))
		}
		one.Configured = configuredTraits(i.Known, one.Traits)
		one.ReadOnly = slices.DeleteFunc(slices.Clone(one.Traits), func(trait string) bool { return !isReadOnly(i, trait) })
		out.Candidates = append(out.Candidates, one)
	}
}

func isReadOnly(i *graph.Instance, trait string) bool {
	if i.Request == nil {
		return false
	}
	name, _, _ := strings.Cut(trait, " = ")
	shape := shapeOf(i, name)
	return shape != nil && shape.IsReadOnly
}

func configuredTraits(config tfvalue.Object, traits []string) []string {
	values := match.ScalarsOf(config)
	return slices.DeleteFunc(slices.Clone(traits), func(trait string) bool {
		name, quoted, _ := strings.Cut(trait, " = ")
		value, isSet := values[name]
		return !isSet || quoted != strconv.Quote(value)
	})
}

// explainOpen returns the problem of an instance without a resource in an import, with advice that needs no state.
func explainOpen(i *graph.Instance) *problem.Problem {
	p := *i.Problem()
	if v := verdictOn(i); v != nil && v.Problem != nil {
		p = *v.Problem
	} else if v != nil {
		cause := map[match.Status]problem.Cause{match.StatusAbsent: problem.NotFound, match.StatusUnknown: problem.NoIdentity}[v.Status]
		p = *problem.LeftOut(cmp.Or(cause, problem.Ambiguous), v.Reason, problem.CreatedAgain(i.Address.Type))
	}
	if p.HasOwnAdvice {
		p.Reason = strings.TrimSpace(p.Reason + " " + p.Holder.Offer())
		return &p
	}
	answer := problem.Say("If its resource exists, add an import block for it and " + problem.Again).As(problem.ToImport)
	switch p.Cause {
	case problem.NotFound:
		p.Choices = []problem.Choice{answer}
		if !slices.ContainsFunc(i.Decision().Shown, func(c match.Candidate) bool { return c.Owner != "" }) {
			p.Choices = append(p.Choices, problem.CreateChoice())
		}
	case problem.Ambiguous:
		p.Choices = []problem.Choice{answer, problem.Say("If no candidate is right, add no import block. The next apply then tries to create it.")}
	case problem.NoIdentity:
		p.Choices = []problem.Choice{answer}
	case problem.OtherLocation:
		p.Reason += " If that state was moved here or no longer exists, add -anywhere. Nothing is wrong if this is a new workspace " +
			"or environment whose own resources do not exist yet, and will have other names."
		p.Choices = []problem.Choice{problem.Say("Check the backend and the workspace.")}
	case problem.OtherOwner:
		p.Choices = []problem.Choice{
			problem.Say("Check the variables, the workspace and the AWS account."),
			problem.Say("Only if nothing else manages that resource any more, add an import block for it and " + problem.Again),
		}
	case problem.Dependency:
		p.Choices = []problem.Choice{problem.Say("Resolve the instances that it depends on, and " + problem.Again), answer}
	case problem.Unreadable:
		p.Choices = append(slices.DeleteFunc(slices.Clone(p.Choices), func(c problem.Choice) bool { return len(c.Commands) > 0 }), answer)
	default:
	}
	return &p
}

// searched returns the accounts and regions of the instances that the prior state lacks.
func (b *Builder) searched() []Place {
	all := map[Place]bool{}
	for _, i := range b.Graph.Where(func(i *graph.Instance) bool { return !i.IsKept() && i.HasKnownProvider() }) {
		if account, region := i.Searched(); account != "" {
			all[Place{account, region}] = true
		}
	}
	return slices.SortedFunc(maps.Keys(all), func(a, b Place) int { return strings.Compare(a.String(), b.String()) })
}
