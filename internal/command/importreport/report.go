// Package importreport presents the result of the import command: as import blocks, as parts of a summary, and as a page.
package importreport

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/match"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/report"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/source"
)

// Report is a result, with its instances sorted by what the user does about them.
type Report struct {
	*report.Result
	// Decisions are the proposals that have not been accepted, in the order in which to answer them.
	Decisions []Decision
	// StateLocation is the file or object of the selected workspace's state, if that is known.
	StateLocation string

	// inState is set if the settled instances go into a state, and so need no import blocks.
	inState bool
	// settled have their resource, and replacements come first. unresolved are ambiguous, absent or unknown.
	settled, unresolved []report.Instance
	// questions are the unresolved instances that are ambiguous among candidates, in the order in which to answer them.
	questions []report.Instance
	// waiting has, by the address of a question or a decision, the instances that wait for its answer.
	waiting map[string][]report.Instance
	// earlier has the words of each file of the root module.
	earlier map[string]string
}

// Decision is a proposal, with the instances that its import block settles too.
type Decision struct {
	report.Instance
	Followers []report.Instance
}

// New sorts the instances of a result of matching. inState is set if they are written to a state.
func New(result *report.Result, inState bool) *Report {
	r := &Report{Result: result, inState: inState}
	isDecision, followers := map[string]bool{}, map[string][]report.Instance{}
	for _, i := range result.Instances {
		isDecision[i.Address] = isProposal(i) && i.Match.Decision == i.Address
	}
	for _, i := range result.Instances {
		switch m := i.Match; {
		case m == nil:
		case m.IsSettled():
			r.settled = append(r.settled, i)
		case !isProposal(i):
			if i.IsOpen() {
				r.unresolved = append(r.unresolved, i)
			}
		case m.Decision != i.Address && isDecision[m.Decision]:
			followers[m.Decision] = append(followers[m.Decision], i)
		default:
			r.Decisions = append(r.Decisions, Decision{Instance: i})
		}
	}
	for n, d := range r.Decisions {
		r.Decisions[n].Followers = followers[d.Address]
	}
	slices.SortStableFunc(r.Decisions, func(a, b Decision) int {
		return cmp.Or(a.Match.Round-b.Match.Round, len(b.Followers)-len(a.Followers))
	})
	r.settled = append(filter(r.settled, isReplaced), filter(r.settled, func(i report.Instance) bool { return !isReplaced(i) })...)
	r.sortQuestions()
	return r
}

// HasMatches reports whether any instance has a resource, or a proposal for one.
func (r *Report) HasMatches() bool { return len(r.settled)+len(r.Decisions) > 0 }

// HasNewBlocks reports whether Blocks has an import block that is not commented out.
func (r *Report) HasNewBlocks() bool { return slices.ContainsFunc(r.settled, r.getsBlock) }

// HasChoices reports whether there is a proposal or a candidate for the user to uncomment, from this run or an earlier one.
func (r *Report) HasChoices() bool {
	return len(r.Decisions) > 0 || slices.ContainsFunc(r.unresolved, hasFreeCandidate)
}

// hasFreeCandidate is false for an absent instance, whose near misses seem to be other resources.
func hasFreeCandidate(i report.Instance) bool {
	return i.Match.Status != match.StatusAbsent && slices.ContainsFunc(i.Match.Candidates, isFree)
}

// isFree reports whether a candidate has a block that the user can uncomment without taking the resource from an owner that
// cannot release it.
func isFree(c report.Candidate) bool { return (c.Owner == "" || c.Releasable) && isSet(c.Target) }

// NeedsState reports whether the resource of an instance is known or proposed, and only a state can take it without harm.
func (r *Report) NeedsState() bool {
	return !r.inState && slices.ContainsFunc(r.Instances, func(i report.Instance) bool {
		return i.Match != nil && i.Match.NoBlock != "" && !i.Match.Waits && i.IsOpen()
	})
}

func (r *Report) getsBlock(i report.Instance) bool {
	return !r.inState && !i.Match.Declared && i.Match.NoBlock == "" && isSet(i.Match.Target)
}

func isSet(t source.Target) bool { return t.ImportID != "" || len(t.Identity) > 0 }

func isProposal(i report.Instance) bool {
	return i.Match != nil && i.Match.Status == match.StatusProposed && !i.Match.Accepted
}

func isReplaced(i report.Instance) bool { return i.Replace || i.Action == report.Replace }

func filter(all []report.Instance, keep func(report.Instance) bool) []report.Instance {
	return slices.DeleteFunc(slices.Clone(all), func(i report.Instance) bool { return !keep(i) })
}

// question states a decision, without a full stop.
func (d Decision) question() string {
	switch n := len(d.Followers); n {
	case 0:
		return d.ID + " may be " + d.Address
	case 1:
		return fmt.Sprintf("If %s is %s, 1 more follows", d.ID, d.Address)
	default:
		return fmt.Sprintf("If %s is %s, %d more follow", d.ID, d.Address, n)
	}
}

// traits returns what sets the proposed resource apart, and rivals the similar ones that it was preferred to.
func (d Decision) traits() (traits string, rivals []report.Candidate) {
	for _, c := range d.Match.Candidates {
		if c.ID == d.ID || c.ImportID != "" && c.ImportID == d.Match.ImportID {
			traits = strings.Join(c.Traits, ", ")
		} else {
			rivals = append(rivals, c)
		}
	}
	return traits, rivals
}

// drift returns sentences about what the next plan does to the instance's resource, or "".
func drift(i report.Instance) string { return sentences(change(i), detachment(i)) }

func change(i report.Instance) string {
	changes := strings.Join(i.Changes, ", ")
	switch {
	case isReplaced(i) && changes != "":
		return "The next apply REPLACES it, and changes " + changes + "."
	case isReplaced(i):
		return "The next apply REPLACES it."
	case changes != "":
		return "The next apply updates " + changes + "."
	}
	return ""
}

// describe returns the sentences about a candidate, without its ID and without the differences that have values.
func describe(c report.Candidate) string {
	var traits, differences string
	if len(c.Traits) > 0 {
		traits = "It has " + strings.Join(c.Traits, ", ") + "."
	}
	if names := withoutValues(c.Differences, c.Values); len(names) > 0 {
		differences = "It differs from the configuration in " + strings.Join(names, ", ") + "."
	} else if len(c.Traits)+len(c.Reasons)+len(c.Values) == 0 {
		differences = "No difference from the configuration is known."
	}
	return sentences(traits, strings.Join(c.Reasons, " "), differences, c.Owner)
}

func sentences(all ...string) string {
	return strings.Join(slices.DeleteFunc(all, func(s string) bool { return s == "" }), " ")
}
