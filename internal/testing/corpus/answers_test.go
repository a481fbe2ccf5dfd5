package main

import (
	"slices"
	"strings"
	"testing"
)

// reportOf returns a report with the given matches by address. The ID of a resource is its import ID.
func reportOf(matches map[string]importMatch) importReport {
	all := importReport{}
	for address, m := range matches {
		all[address] = importEntry{reportEntry: reportEntry{Address: address}, ID: m.ImportID, Match: m}
	}
	return all
}

func taking(status, id string) importMatch {
	return importMatch{Status: status, importTarget: importTarget{ImportID: id}}
}

func proposing(id, decision string, round int) importMatch {
	m := taking(statusProposed, id)
	m.Decision, m.Round = decision, round
	return m
}

func asking(question int, waitsFor string, ids ...string) importMatch {
	m := importMatch{Status: statusAmbiguous, Question: question, WaitsFor: waitsFor}
	for _, id := range ids {
		m.Candidates = append(m.Candidates, importCandidate{importTarget: importTarget{ImportID: id}})
	}
	return m
}

func letterTruth() groundTruth {
	return groundTruth{"a": {ids: []string{"A"}}, "b": {ids: []string{"B"}}, "c": {parts: []string{"C", "D"}}, "new": nil}
}

func TestChooseAnswers(t *testing.T) {
	for name, test := range map[string]struct {
		report map[string]importMatch
		want   []string
	}{
		"the first three candidates": {
			map[string]importMatch{"a": asking(1, "", "x", "y", "A"), "b": asking(2, "", "x", "y", "z", "B"), "new": asking(3, "", "x")},
			[]string{"A"},
		},
		"the lowest round": {
			map[string]importMatch{"a": proposing("A", "a", 2), "b": proposing("B", "b", 1), "c": asking(1, "", "C/x", "D/C")},
			[]string{"B", "D/C"},
		},
		"no wrong proposal, and none that follows": {map[string]importMatch{"a": proposing("x", "a", 1), "b": proposing("B", "a", 1)}, nil},
		"nothing that waits, while another is ready": {
			map[string]importMatch{"a": asking(1, "b", "A"), "b": asking(2, "", "B")}, []string{"B"},
		},
		"else the first that waits": {
			map[string]importMatch{"a": asking(3, "new", "A"), "b": asking(2, "new", "B"), "new": asking(1, "", "x")}, []string{"B"},
		},
	} {
		var got []string
		for _, a := range letterTruth().chooseAnswers(reportOf(test.report), func(string) bool { return false }) {
			got = append(got, a.target.ImportID)
		}
		if !slices.Equal(got, test.want) {
			t.Errorf("%s: answered %q, want %q", name, got, test.want)
		}
	}
}

func TestAnswerScoreKeepsTheFaultsOfEarlierRuns(t *testing.T) {
	absent := importMatch{Status: statusAbsent}
	score := newAnswerScore(letterTruth())
	score.addRun(reportOf(map[string]importMatch{"a": absent, "b": taking(statusIdentified, "A"), "new": proposing("x", "new", 1)}))
	score.addRun(reportOf(map[string]importMatch{
		"a": taking(statusIdentified, "A"), "b": taking(statusIdentified, "B"), "c": absent, "new": absent,
	}))
	var r result
	r.recordAnswers(score)
	want := map[string]int{
		"Found": 2, "Runs": 2, "Wrongly identified": 1, "Wrongly proposed": 1,
		"Absent in a run": 2, "Absent at the end": 1, "New": 1, "New and absent": 1,
	}
	for _, c := range answerColumns() {
		if got := c.value(&r); got != want[c.title] {
			t.Errorf("%s is %v, want %d", c.title, got, want[c.title])
		}
	}
	if r.instances != 3 || r.outcome() != failed || len(r.listed) != 1 || !strings.HasPrefix(r.listed[0], "c: absent") {
		t.Errorf("%d instances exist, and the details are:\n%s", r.instances, r.details())
	}
}
