package drill

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/inventory"
	"github.com/tofu-estate/terraform-provider-estate/internal/inventory/htmlreport"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/advice"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/match"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/problem"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/report"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration"
)

// This file has what differs in a drill that rehearses import, and so goes by no ownership tags.

// Rehearsal counts what import would leave to the user. Accepted exceptions are not counted.
type Rehearsal struct {
	// Proposed instances are settled by Decisions, each of which takes one import block.
	Proposed  int `json:"proposed"`
	Decisions int `json:"decisions"`
	// WrongProposals are those proposed instances whose resource is not the one in the state.
	WrongProposals int `json:"wrong_proposals"`
	// Ambiguous instances need a decision each, without a proposal.
	Ambiguous int `json:"ambiguous"`
	// TagsWouldSave is the most instances that ownership tags would add to those that come back. No tags were tried.
	TagsWouldSave int `json:"tags_would_save"`

	// setup is the command that writes the tags, or "" if the state may have them.
	setup string
}

// Verdict tells whether a proposed resource is the one in the state.
type Verdict string

// The verdicts. An instance has none if its ID does not identify its resource.
const (
	RightProposal Verdict = "right"
	WrongProposal Verdict = "wrong"
)

// standingClasses are the classes of the instances that are simply recovered, or missing.
var standingClasses = []htmlreport.Class{
	{Name: string(report.NeedsDecision), Help: "you would have to say which resource it is", Tone: htmlreport.Caution},
	{Name: string(report.Absent), Help: "would not come back, because the search misses its resource", Tone: htmlreport.Bad},
	{Name: string(report.NotChecked), Help: "would not come back, because it cannot be searched for", Tone: htmlreport.Bad},
	{Name: string(report.Found), Help: "would come back", Tone: htmlreport.Good},
}

// otherClasses are the outcomes that only a comparison with the state shows, and those that need no search.
var otherClasses = slices.DeleteFunc(slices.Clone(classes), func(c htmlreport.Class) bool {
	return c.Name == string(problem.Missing) || c.Name == string(problem.Recovered)
})

// shownClasses are the classes of the text and the page, with wrong identifications first.
var shownClasses = slices.Concat(otherClasses[:1], standingClasses, otherClasses[1:])

// isUnmatched reports whether matching has left the instance without a resource.
func (i Instance) isUnmatched() bool {
	return i.Match != nil && !i.Match.IsSettled() && i.Outcome == problem.Missing
}

// shownClass is class, with the standing in place of "recovered" and "missing".
func (i Instance) shownClass() string {
	switch class := i.class(); {
	case class == string(problem.Recovered):
		return string(report.Found)
	case class != string(problem.Missing):
		return class
	case i.isUnmatched():
		return string(i.Standing())
	}
	return string(i.StandingByCause())
}

// isLeftAs reports whether matching has left the instance to the user with a status, and no exception accepts that.
func (i Instance) isLeftAs(status match.Status) bool {
	return i.isUnmatched() && !i.Accepted && i.Match.Status == status
}

func (r *Report) countLeftAs(status match.Status) (n int) {
	for _, i := range r.Instances {
		if i.isLeftAs(status) {
			n++
		}
	}
	return n
}

// judgeProposal compares the ID of a proposed resource with the state. Only a decision and a taggable resource are known to
// have the same ID after an import as after a create.
func (i *Instance) judgeProposal(id string, want attributes) {
	if !i.isUnmatched() || i.Match.Status != match.StatusProposed || id == "" {
		return
	}
	_, taggable := want["tags"]
	if equivalent(i.Type, cmp.Or(i.UnredactedID, id), i.ID) {
		i.Proposal = RightProposal
	} else if taggable || i.Match.Decision == i.Address {
		i.Proposal, i.ProposedID = WrongProposal, id
	}
}

// explainMatch returns why matching has left the instance to the user.
func (i Instance) explainMatch() string {
	switch i.Proposal {
	case RightProposal:
		return i.Match.Evidence + " The proposal is the right resource."
	case WrongProposal:
		return i.Match.Evidence + " The proposal is the WRONG resource, and -accept-proposals would take it."
	}
	return i.Match.Evidence
}

// adviseRehearsal gives the instances that tags would bring back that fix, and counts what import leaves to the user.
func (a Advisor) adviseRehearsal(r *Report, stored map[string]inventory.StateResource) {
	fix := advice.Do("Ownership tags identify it. To write them, choose a name for the estate:", r.Rehearsal.setup)
	if fix.Command() == "" {
		fix.Text = "Ownership tags identify it. To check those, run the drill without -ignore-tags."
	}
	// blocks have an instance that tags would identify, and used are the blocks whose values such an instance has.
	byAddress, blocks, used, decisions := map[string]*Instance{}, map[string]bool{}, map[string]bool{}, map[string]bool{}
	for n := range r.Instances {
		i := &r.Instances[n]
		if !i.fails() {
			continue
		}
		byAddress[i.Address] = i
		// mark does not tag a resource of another estate.
		if stored[i.address.String()].Taggable && i.Cause != problem.OtherOwner && (i.isUnmatched() || i.Outcome == Wrong) {
			i.Fixes, i.needsTags, blocks[configuration.BlockOf(i.address)] = Fixes{fix}, true, true
			for _, block := range i.Sources {
				used[block] = true
			}
		}
		if !i.isLeftAs(match.StatusProposed) {
			continue
		}
		if decisions[i.Match.Decision] = true; i.Match.Decision != i.Address {
			i.FollowsFrom = i.Match.Decision
		}
		if i.Proposal == WrongProposal {
			r.Rehearsal.WrongProposals++
		}
	}
	for _, i := range byAddress {
		// A wrong resource is named even if it follows from another problem, unless that is a wrong proposal too.
		root := byAddress[i.FollowsFrom]
		i.follows = root != nil && i.Outcome != Wrong && (i.Proposal != WrongProposal || root.Proposal == WrongProposal)
		if wouldBeSaved(i, byAddress, blocks) || i.Cause == problem.Unsolved && used[configuration.BlockOf(i.address)] {
			r.Rehearsal.TagsWouldSave++
		}
	}
	r.Rehearsal.Proposed, r.Rehearsal.Decisions = r.countLeftAs(match.StatusProposed), len(decisions)
	r.Rehearsal.Ambiguous = r.countLeftAs(match.StatusAmbiguous)
}

// wouldBeSaved reports whether tags identify a failing instance, or one that it follows from. blocks are those of such instances.
func wouldBeSaved(i *Instance, failing map[string]*Instance, blocks map[string]bool) bool {
	for steps := 0; i != nil && steps <= len(failing); i, steps = failing[i.FollowsFrom], steps+1 {
		if i.needsTags || i.isUnmatched() && slices.ContainsFunc(i.Sources, func(block string) bool { return blocks[block] }) {
			return true
		}
	}
	return false
}

// decisions returns sentences about the instances that need a decision, or "".
func (h *Rehearsal) decisions() string {
	var parts []string
	if h.Proposed > 0 {
		parts = append(parts, fmt.Sprintf("Accepting %s would settle %s.", report.Count(h.Decisions, "proposal"), report.Count(h.Proposed, "instance")))
	}
	if h.Ambiguous > 0 {
		parts = append(parts, "For "+report.Count(h.Ambiguous, "instance")+" you would have to choose the resource yourself.")
	}
	if len(parts) == 0 {
		return ""
	}
	text := strings.Join(parts, " ")
	if h.WrongProposals > 0 {
		text += fmt.Sprintf(" The proposed resource is the wrong one for %d.", h.WrongProposals)
	}
	return text
}

// tags returns a sentence about what ownership tags would add, or "".
func (h *Rehearsal) tags() string {
	if h.TagsWouldSave == 0 {
		return ""
	}
	return fmt.Sprintf("With ownership tags, up to %d more would come back, with no decision.", h.TagsWouldSave)
}

// outlook returns what the drill has rehearsed, and its counts.
func (h *Rehearsal) outlook() string {
	what := "No estate is configured and no resource has ownership tags, so this drill has rehearsed the command " +
		`"import -write".`
	if h.setup == "" {
		what = `This drill has rehearsed the command "import -write", with any ownership tags ignored.`
	}
	return strings.Join(slices.DeleteFunc([]string{what, h.decisions(), h.tags()}, func(s string) bool { return s == "" }), " ")
}

// nextStep returns the paragraph that names setup, or none.
func (h *Rehearsal) nextStep() []string {
	if h == nil || h.setup == "" || h.TagsWouldSave == 0 {
		return nil
	}
	return []string{report.Paragraph(0, "Next step: To write the tags, choose a name for the estate, such as shop-prod, and run this command. "+
		"Without -tags-only, it also installs the wrapper.") + "\n\n  " + h.setup}
}

// status returns the words for an instance in the report by type.
func (i Instance) status() string {
	if i.Match == nil {
		return "-"
	}
	return strings.TrimSuffix(string(i.Match.Status)+", "+string(i.Proposal), ", ")
}
