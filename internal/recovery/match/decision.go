package match

import (
	"slices"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/problem"
)

// Decisions are the result of one stage.
type Decisions struct {
	// Changed has, by address, the decisions that differ from the earlier ones.
	Changed map[string]Decision
	// Restart is set if a match has been withdrawn. Others may follow from it, so the caller forgets this round's matches.
	Restart bool
	// Round is the new Graph.Round. HasProposals is set if any instance has a proposal.
	Round        int
	HasProposals bool
}

// Decision is what is known about the resource of one instance. Match and Problem are both nil until it is looked up.
type Decision struct {
	Match *Match
	// Problem is why the instance has no resource. For an open instance, History.Verdict says more.
	Problem *problem.Problem
	// Rejected is the resource that a lookup found and a veto rejected. ProblemRules are the rules that led to the problem.
	Rejected     *Candidate
	ProblemRules []string
	History
}

// History is the part of a decision that stays when an instance is looked up again.
type History struct {
	// Verdict is the latest conclusion about an open instance.
	Verdict *Verdict
	// Ranking, if set, is the conclusion after the search for similar resources. Only reports use it, in place of Verdict.
	Ranking *Verdict
	// IsWithdrawn is set if later evidence has contradicted a match. The instance is then left to the user.
	IsWithdrawn bool
	// RejectedNames are those of the resources that vetoes have rejected, so that their parts are rejected too.
	RejectedNames []string
	// IsSettled is set once the round has ended in which the instance was found. Round 0 rests on no proposal.
	IsSettled bool
	Round     int
	// Follows is the address of the proposal that the match rests on. Proposal is the verdict that was accepted, if it was its own.
	Follows  string
	Proposal *Verdict
	// Shown are the candidates for the report, and NotShown counts the others.
	Shown    []Candidate
	NotShown int
	// Turn places an instance without a resource among the questions to the user.
	Turn Turn
	// AbsentParent is the address of an instance that this one is inside, and that an apply can create.
	AbsentParent string
}

// Turn is when to ask the user about an instance.
type Turn struct {
	// Number orders the questions, from 1. The first settles most. It is 0 if the instance has no candidate to ask about.
	Number int
	// Settles counts the instances that wait for the answer.
	Settles int
	// WaitsFor is the address of an instance to ask about first, because its answer may settle this one too.
	WaitsFor string
}

// Match is the resource of an instance, with the evidence for it.
type Match struct {
	Resource *Resource
	Method   Method
	// Evidence is one or more sentences, unless the evidence is the resource's tags. Rules has the rule that made the
	// match, and then the vetoes that rejected any resource for the instance meanwhile.
	Evidence string
	Rules    []string
	// Comparison is nil until the resource has been compared with the configuration.
	Comparison *Comparison
	// Tolerated are the differences that the rule has seen when it took the resource.
	Tolerated []string
	// HasOwnAddress is set if the ownership tags by which the resource was found have the address of the instance itself, and
	// not an earlier one or that of a sibling.
	HasOwnAddress bool
	// IsUniqueWithoutName is set if the unique arguments that found the resource have no name, as with a range in a VPC.
	IsUniqueWithoutName bool
	// IsOnlyOccupant is set if the resource merely is in the instance's place. It is no evidence for any other instance.
	IsOnlyOccupant bool
	// IsShareable is set if instances with the same arguments all manage this resource, as with attachments.
	IsShareable bool
	// IsAnswer is set if the method is ByImport, but the user has named the resource at a prompt, and no import block does.
	IsAnswer bool
	// Holders have had the resource so far.
	Holders []problem.Holder
}

// Verdict explains why an open instance has no resource.
type Verdict struct {
	// Status is "" if the verdict only carries Referenced to the next one.
	Status Status
	Reason string
	Rules  []string
	// Problem, if set, has the reason and the advice.
	Problem *problem.Problem
	// Candidates come from a listing, the closest first, and Unread counts further ones. Referenced are the resources that
	// other resources have where the configuration refers to the instance.
	Candidates, Referenced []Candidate
	Unread                 int
	// IsDisputed is set if references or a failed call leave a doubt, which no fit removes.
	IsDisputed bool
	// Patterns are the arguments that were compared with any random value in the place of their placeholder.
	Patterns []string
	// Literals has the rest of the text of the names among those arguments.
	Literals Scalars
}

// Candidate is a resource that an instance may be.
type Candidate struct {
	// Listed is nil if the resource is not from a listing, and Resource if it has not been read.
	Listed   *Listed
	Resource *Resource
	// Differences are the arguments and tags in which it differs. Conflicts is set if they suggest that it is another resource.
	Differences []string
	Conflicts   bool
	// IsConfidential is set if it must not be read.
	IsConfidential bool
	// Owner is a sentence that names who else manages it, or "". Holder is set if an import block can take it over from that owner.
	Owner  string
	Holder *problem.Holder
	// IsOfWorkspace is set if that owner is another workspace, from which the user can take this resource alone.
	IsOfWorkspace bool
	// ShownValues help a user to recognize it, such as `tags.Name = "prod"`. They are set only for a candidate that is shown.
	ShownValues []string
	// Reasons are sentences that say why it is offered. Comparison is nil unless it has been compared.
	Reasons    []string
	Comparison *Comparison
}

// ID returns the ID to show.
func (c Candidate) ID() string {
	if c.Resource != nil {
		return c.Resource.ID
	}
	return c.Listed.Name
}

// isSame reports whether two candidates are one resource. The revisions of a task definition have the same ID, and an untaggable
// resource may have the ARN of its parent.
func (c Candidate) isSame(other Candidate) bool {
	switch arn, otherARN := c.scalars()["arn"], other.scalars()["arn"]; {
	case c.Resource != nil && other.Resource != nil:
		return c.Resource.Key == other.Resource.Key
	case c.Listed != nil && other.Listed != nil:
		return c.Listed.Name == other.Listed.Name
	case arn != "" && otherARN != "":
		return arn == otherARN
	}
	return c.ID() == other.ID()
}

func (c Candidate) scalars() Scalars {
	if c.Resource != nil {
		return c.Resource.Scalars()
	}
	return c.Listed.Scalars()
}

// CurrentVerdict returns the verdict on an instance with a configuration, or nil.
func (d Decision) CurrentVerdict(config tfvalue.Object) *Verdict {
	if d.Ranking != nil && d.Problem != nil {
		return d.Ranking
	}
	if v := d.Verdict; v != nil && v.Status != "" && d.Problem != nil && d.Problem.IsOpen && !v.restsOnPlaceholder(config) {
		return v
	}
	return nil
}

// restsOnPlaceholder reports whether a search has found nothing because it took a placeholder for a real value. That happens
// where one arrives through another resource, and shows once the placeholders are gone.
func (v *Verdict) restsOnPlaceholder(config tfvalue.Object) bool {
	return v.Status == StatusAbsent && v.Problem == nil &&
		slices.ContainsFunc(config.UnknownAttributes(), func(name string) bool { return !slices.Contains(v.Patterns, name) })
}

// Status returns the status of an instance with a configuration, and the names of the rules and vetoes that led to it.
func (d Decision) Status(config tfvalue.Object) (_ Status, rules []string) {
	switch v := d.CurrentVerdict(config); {
	case d.Match != nil && (d.Round > 0 || d.Match.Method == ByProposal):
		return StatusProposed, d.Match.Rules
	case d.Match != nil:
		return StatusIdentified, d.Match.Rules
	case v != nil:
		return v.Status, tfvalue.Distinct(slices.Concat(d.ProblemRules, v.Rules))
	}
	return statusOf(d.Problem), d.ProblemRules
}

func statusOf(p *problem.Problem) Status {
	switch {
	case holderOf(p) != nil:
		return StatusAmbiguous
	case p.Has(problem.NotFound, problem.OtherOwner, problem.OtherLocation):
		return StatusAbsent
	case p.Has(problem.Ambiguous):
		return StatusAmbiguous
	}
	return StatusUnknown
}

// AllCandidates returns each resource of a verdict once.
func (v *Verdict) AllCandidates() (out []Candidate) {
	all := slices.Concat(v.Referenced, v.Candidates)
	if v.Status == StatusProposed {
		all = slices.Concat(v.Candidates, v.Referenced)
	}
	for _, c := range all {
		if !slices.ContainsFunc(out, c.isSame) {
			out = append(out, c)
		}
	}
	return out
}
