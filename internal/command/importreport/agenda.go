package importreport

import (
	"slices"
	"strconv"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/inventory"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/report"
)

// This file has the content of the prompts: what to ask, in which order, and which values to put side by side.

// Question asks which resource an instance has.
type Question struct {
	report.Instance
	// Offers are the candidates, the best first.
	Offers []Offer
	// IsSuggestion is set if the first offer is a proposal or a plausible candidate.
	IsSuggestion bool
	// Waiting are the instances that wait for the answer.
	Waiting []report.Instance
	// After is the address of the question to answer first, or "".
	After string
}

// Offer is a candidate, with what choosing it brings.
type Offer struct {
	report.Candidate
	// Followers are the instances that get a resource together with a proposed one.
	Followers []report.Instance
	// Replaces is set if the next apply replaces the resource. Detachment has sentences about the members that it would lose.
	Replaces   bool
	Detachment string
}

// CanBeChosen is false for a resource whose owner cannot release it.
func (o Offer) CanBeChosen() bool { return o.Owner == "" || o.Releasable }

// Twins counts the other offers that nothing tells apart from one: they have the same reasons, and differ in the same arguments.
func (q Question) Twins(o Offer) (n int) {
	for _, other := range q.Offers {
		isAlike := len(o.Reasons) > 0 && slices.Equal(o.Reasons, other.Reasons) && slices.Equal(o.Differences, other.Differences)
		if q.Match.Round == 0 && other.ID != o.ID && other.CanBeChosen() && isAlike {
			n++
		}
	}
	return n
}

// Agenda returns the questions: the proposals, the ambiguous instances, and then the open instances without a plausible candidate.
func (r *Report) Agenda() (all []Question) {
	for _, d := range r.Decisions {
		all = append(all, Question{Instance: d.Instance, Offers: d.offers(), IsSuggestion: true})
	}
	for _, i := range r.questions {
		all = append(all, Question{Instance: i, Offers: offers(i.Match.Candidates), IsSuggestion: true})
	}
	for _, i := range r.unresolved {
		if s := i.Standing(); !isQuestion(i) && (s == report.NeedsDecision || s == report.NotChecked) {
			all = append(all, Question{Instance: i, Offers: offers(i.Match.Candidates)})
		}
	}
	// The resource of another provider's instance has the configured name, so the user has none to choose.
	all = slices.DeleteFunc(all, func(q Question) bool { return !inventory.IsAWSType(q.Type) })
	return r.link(all)
}

// link sets After and Waiting, and leaves out the instances that only wait for another question.
func (r *Report) link(all []Question) []Question {
	next, index := map[string]string{}, map[string]int{}
	for _, i := range r.Instances {
		if next[i.Address] = i.FollowsFrom; i.Match != nil && i.Match.WaitsFor != "" {
			next[i.Address] = i.Match.WaitsFor
		}
	}
	for n, q := range all {
		if index[q.Address] = n; q.IsSuggestion {
			next[q.Address] = q.Match.WaitsFor
		}
	}
	for n, q := range all {
		// The last question of a chain is the one to answer first. In a cycle, no question waits.
		for at, steps := next[q.Address], 0; at != ""; at, steps = next[at], steps+1 {
			if steps > len(next) {
				all[n].After = ""
				break
			}
			if _, isAsked := index[at]; isAsked {
				all[n].After = at
			}
		}
		if after := all[n].After; after != "" {
			all[index[after]].Waiting = append(all[index[after]].Waiting, q.Instance)
		}
	}
	return slices.DeleteFunc(all, func(q Question) bool { return q.After != "" && !q.IsSuggestion })
}

func offers(candidates []report.Candidate) (all []Offer) {
	for _, c := range candidates {
		all = append(all, Offer{Candidate: c, Replaces: slices.ContainsFunc(c.Values, func(d report.Difference) bool { return d.Replaces })})
	}
	return all
}

// offers returns the proposed resource, and those that it was preferred to.
func (d Decision) offers() []Offer {
	_, rivals := d.traits()
	proposed := Offer{Followers: d.Followers, Replaces: isReplaced(d.Instance), Detachment: detachment(d.Instance)}
	for _, c := range d.Match.Candidates {
		if !slices.ContainsFunc(rivals, func(rival report.Candidate) bool { return rival.ID == c.ID }) {
			proposed.Candidate = c
		}
	}
	proposed.ID, proposed.Target, proposed.Values, proposed.Differences = d.ID, d.Match.Target, d.Values, d.Changes
	return append([]Offer{proposed}, offers(rivals)...)
}

// Harm counts the followers whose resources the next apply replaces, and those from which it detaches members.
func (o Offer) Harm() (replaced, detaching int) {
	return len(filter(o.Followers, isReplaced)), len(filter(o.Followers, detaches))
}

// DescribeFollower returns the address and the ID of an instance, and what the next apply does to its resource.
func DescribeFollower(i report.Instance) string {
	if !isProposal(i) {
		return i.Address
	}
	return sentences(named(i)+".", drift(i))
}

// Row is one value as the configuration and the resource have it. A side that is not known is "".
type Row struct {
	Name, Configured, Live string
	Differs, Replaces      bool
}

// Rows returns the differences that force a replacement, the traits by which a user can recognize the resource, and the other differences.
// It has the traits that no code can set only if there is nothing else.
func (o Offer) Rows() []Row {
	var differing []Row
	for _, d := range o.Values {
		if d.Kind != report.OtherValue && !d.Replaces {
			continue
		}
		parts := d.Parts
		if len(parts) == 0 {
			parts = []report.Part{{Path: d.Argument, Values: d.Values}}
		}
		for _, p := range parts {
			differing = append(differing, rowOf(d, p))
		}
	}
	var rows []Row
	hasSettable := len(differing) > 0 || len(o.ReadOnly) < len(o.Traits)
	for _, trait := range o.Traits {
		if hasSettable && slices.Contains(o.ReadOnly, trait) {
			continue
		}
		name, value, _ := strings.Cut(trait, " = ")
		if document, content, isContent := strings.Cut(trait, " has "); isContent && len(document) < len(name) {
			name, value = document, "has "+content
		}
		row := Row{Name: name, Live: value, Differs: slices.Contains(o.Differences, name)}
		if at := slices.IndexFunc(differing, func(d Row) bool { return sameName(d.Name, name) }); at >= 0 {
			row = differing[at]
			differing = slices.Delete(differing, at, at+1)
		} else if slices.Contains(o.Configured, trait) {
			row.Configured = value
		}
		rows = append(rows, row)
	}
	rows = append(rows, differing...)
	for _, name := range withoutValues(o.Differences, o.Values) {
		if !slices.ContainsFunc(rows, func(row Row) bool { return row.Name == name }) {
			rows = append(rows, Row{Name: name, Differs: true})
		}
	}
	forcing := slices.DeleteFunc(slices.Clone(rows), func(row Row) bool { return !row.Replaces })
	return append(forcing, slices.DeleteFunc(rows, func(row Row) bool { return row.Replaces })...)
}

// sameName reports whether the path of a difference, which may quote its key, is the name of a trait.
func sameName(path, trait string) bool {
	argument, key, _ := strings.Cut(trait, ".")
	return path == trait || path == argument+"["+strconv.Quote(key)+"]"
}

func rowOf(d report.Difference, p report.Part) Row {
	row := Row{Name: p.Path, Configured: literal(p.Configured), Live: literal(p.Live), Differs: true, Replaces: d.Replaces}
	switch {
	case d.Kind == report.NotReturned:
		row.Live = "(not returned)"
	case p.Member && p.Live == nil:
		row.Live = "(no such element)"
	case p.Member:
		row.Configured = "(no such element)"
	case p.Configured == nil && p.Default != nil:
		row.Configured = literal(p.Default) + " (default)"
	}
	return row
}
