package report

import (
	"fmt"
	"slices"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/match"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/problem"
)

func TestQuestionsOfBothPassesAreMerged(t *testing.T) {
	open := func(address string, m Match) Instance {
		return Instance{Address: address, Outcome: problem.Missing, Match: &m}
	}
	question := func(number int, evidence string) Match {
		return Match{Status: match.StatusAmbiguous, Question: number, Evidence: evidence, Candidates: []Candidate{{ID: "c"}}}
	}
	waits := func(address string) Match { return Match{Status: match.StatusUnknown, WaitsFor: address} }
	accepted := Match{Status: match.StatusProposed, Accepted: true, Decision: "vpc"}
	first := &Result{Instances: []Instance{
		open("vpc", Match{Status: match.StatusProposed}), open("subnet", waits("vpc")), open("route", waits("vpc")),
		open("group", waits("vpc")), open("key", question(1, "first")), open("disk", question(2, "first")),
		open("role", Match{Status: match.StatusAmbiguous, Question: 3, WaitsFor: "vpc", Candidates: []Candidate{{ID: "c"}}}),
	}}
	first.AddProposals(&Result{Instances: []Instance{
		open("vpc", accepted), open("subnet", question(1, "second")), open("route", waits("subnet")),
		open("group", Match{Status: match.StatusAbsent}), open("key", accepted), open("disk", question(2, "second")),
		open("role", question(3, "second")),
	}})
	var got []string
	for _, i := range first.Instances {
		got = append(got, fmt.Sprintf("%s %d %s/%s", i.Match.Status, i.Match.Question, i.Match.WaitsFor, i.Match.Evidence))
	}
	want := []string{"proposed 0 /", "unknown 0 vpc/", "unknown 0 vpc/", "absent 0 /", "proposed 0 /", "ambiguous 1 /first", "ambiguous 2 vpc/second"}
	if !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}
