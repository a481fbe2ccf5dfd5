package recovery

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/inventory"
)

// This file runs a recovery with Options.Matching, and adds the evidence to its report.

// match finds what is identified. It then goes on with the proposals, to report what follows from each.
func (m *matcher) match(ctx context.Context) (*Result, error) {
	m.isAccepting = m.Matching.AcceptProposals
	result, err := m.settleAndFinish(ctx)
	if err != nil {
		return nil, err
	}
	if result.Searched = m.places(); m.isAccepting || len(m.proposals) == 0 {
		return result, nil
	}
	m.reopen()
	supposed, err := m.settleAndFinish(ctx)
	if err != nil {
		return nil, fmt.Errorf("following the proposals: %w", err)
	}
	addProposals(result, supposed)
	result.Searched = m.places()
	return result, nil
}

// places returns the accounts and regions of the instances that the prior state lacks.
func (m *matcher) places() []Place {
	all := map[Place]bool{}
	for _, i := range m.planned {
		if i.kept || i.request == nil || len(unknownSettings(i.request.session.providerConfig())) > 0 {
			continue
		}
		if account, region := i.searched(); account != "" {
			all[Place{account, region}] = true
		}
	}
	return slices.SortedFunc(maps.Keys(all), func(a, b Place) int { return strings.Compare(a.String(), b.String()) })
}

// addProposals completes the instances that are left out with what accepting the proposals has shown about them.
func addProposals(result, supposed *Result) {
	later := map[string]Instance{}
	for _, i := range supposed.Instances {
		later[i.Address] = i
	}
	for n := range result.Instances {
		i := &result.Instances[n]
		other := later[i.Address]
		if i.Outcome != Missing || i.Match != nil && i.Match.IsSettled() || other.Match == nil || other.Match.Status == StatusIdentified {
			continue
		}
		if i.Match = other.Match; !other.Match.Accepted {
			i.Cause, i.Reason, i.Choices, i.Steps, i.FollowsFrom = other.Cause, other.Reason, other.Choices, other.Steps, other.FollowsFrom
			continue
		}
		i.Match.Accepted, i.ID, i.Changes, i.Replace = false, other.ID, other.Changes, other.Replace
		i.Detaches, i.MembersNotCompared = other.Detaches, other.MembersNotCompared
		i.Outcome, i.Cause, i.Reason, i.FollowsFrom = Missing, Proposed, other.Match.Evidence, ""
		i.Effect, i.Consequence = "", "Until the proposal is accepted, the next apply creates it a second time."
		i.Choices, i.Steps = []string{proposalChoice}, []Step{{Text: proposalChoice}}
		if i.Match.Decision != i.Address {
			i.FollowsFrom = i.Match.Decision
		}
	}
}

// asImport adapts the advice that matching shares with a recovery.
var asImport = strings.NewReplacer("run recover", "run import", "Run recover", "Run import")

// matchOf returns the evidence for an instance, or nil if it is no AWS instance.
func (m *matcher) matchOf(i *instance, described Instance) *Match {
	switch {
	case i.random != nil && i.entry != nil && (m.Matching.ForImportBlocks || m.roundOf(i) > 0):
		out := &Match{Status: StatusIdentified, Evidence: "The resources that use it show its value."}
		if m.addDecision(out, i); m.Matching.ForImportBlocks {
			out.ImportID = randomImportID(i)
		}
		return out
	case i.kept, i.resource == nil && i.found != nil, i.Address.Type != "" && !inventory.IsAWSType(i.Address.Type):
		return nil
	case i.found == nil:
		out := &Match{Status: m.statusOf(i), Evidence: described.Reason}
		if v := m.verdictOn(i); v != nil {
			m.addCandidates(out, i, v)
		} else if i.problem != nil {
			for _, c := range i.problem.candidates {
				out.Candidates = append(out.Candidates, m.redactCandidate(c))
			}
		}
		return out
	}
	out := &Match{Status: StatusIdentified, Evidence: m.redact(i.found.evidence), Declared: i.method == ByImport}
	if out.Target = i.searcher().target(i, i.found); i.method == ByTag {
		out.Evidence = "Its ownership tags name this instance."
	}
	if m.redact(out.ImportID) != out.ImportID {
		out.Evidence += " Its import ID contains a sensitive value."
	}
	m.addDecision(out, i)
	return out
}

func (m *matcher) roundOf(i *instance) int {
	if round, isEarlier := m.rounds[i.name]; isEarlier {
		return round
	}
	return m.round
}

// addDecision makes a match a proposed one if it rests on a proposal.
func (m *matcher) addDecision(out *Match, i *instance) {
	round := m.roundOf(i)
	if round == 0 {
		return
	}
	out.Status, out.Accepted, out.Round, out.Decision = StatusProposed, true, round, cmp.Or(m.follows[i.name], i.name)
	if v := m.proposed[i.name]; v != nil && i.method == ByProposal {
		m.addCandidates(out, i, v)
	}
}

// maxCandidates limits the candidates of one instance in a report.
const maxCandidates = 5

func (m *matcher) addCandidates(out *Match, i *instance, v *verdict) {
	all := v.candidates()
	for _, l := range all[:min(len(all), maxCandidates)] {
		out.Candidates = append(out.Candidates, m.redactCandidate(m.candidate(i, l)))
	}
	out.MoreCandidates = len(all) - len(out.Candidates) + v.more
}

// candidates returns each resource of a verdict once.
func (v *verdict) candidates() (out []lookalike) {
	all, seen := slices.Concat(v.referred, v.lookalikes), map[string]bool{}
	if v.status == StatusProposed {
		all = slices.Concat(v.lookalikes, v.referred)
	}
	for _, l := range all {
		name := l.name
		if l.found != nil {
			name = l.found.ID()
		}
		if !seen[name] {
			seen[name], out = true, append(out, l)
		}
	}
	return out
}

// readCandidates reads the candidates of the report that only a listing has shown, for their import IDs and their owners.
func (m *matcher) readCandidates(ctx context.Context) error {
	var suspects []suspect
	var shown []*lookalike
	for _, i := range m.planned {
		v := cmp.Or(m.verdictOn(i), m.proposed[i.name])
		for n := 0; v != nil && n < min(len(v.lookalikes), maxCandidates); n++ {
			l := &v.lookalikes[n]
			if l.found == nil {
				l.found, _ = l.read(ctx, i) // it is then shown without an import block
			}
			if l.found != nil {
				suspects, shown = append(suspects, suspect{i, l.found}), append(shown, l)
			}
		}
	}
	if err := m.screen(ctx, suspects); err != nil {
		return err
	}
	for n, s := range suspects {
		if p := m.otherOwner(s); p != nil {
			shown[n].owner = p.reason
		}
	}
	return nil
}

func (m *matcher) candidate(i *instance, l lookalike) Candidate {
	c, values := Candidate{ID: l.name, Differences: l.differences, Owner: l.owner}, l.listed()
	if l.found != nil {
		c.ID, c.Target, values = l.found.ID(), i.searcher().target(i, l.found), scalarsOf(l.found.State)
	}
	if c.Traits = m.describeTraits(values, l.differences); l.found != nil {
		c.Traits = append(c.Traits, m.describeContents(i, l)...)
	}
	return c
}

func (m *matcher) redactCandidate(c Candidate) Candidate {
	for n, text := range c.Traits {
		c.Traits[n] = m.redact(text)
	}
	return c
}
