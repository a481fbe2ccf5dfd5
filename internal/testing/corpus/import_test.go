package main

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// runWith is a run of import that reports one instance, "a", and has it in its state if inState is set.
func runWith(status, id string, inState bool) importRun {
	run := importRun{report: importReport{"a": {ID: id, Match: importMatch{Status: status, Evidence: "Because."}}}}
	if inState {
		run.state = state{"a": {id: id, aws: true}}
	}
	return run
}

func TestScoreImport(t *testing.T) {
	vpc := state{"a": {id: "vpc-1", aws: true}}
	right, other := runWith(statusIdentified, "vpc-1", true), runWith(statusIdentified, "vpc-2", true)
	proposed, proposedOther := runWith(statusProposed, "vpc-1", false), runWith(statusProposed, "vpc-2", false)
	accepted, acceptedOther := runWith(statusProposed, "vpc-1", true), runWith(statusProposed, "vpc-2", true)
	ambiguous, unwritten := runWith(statusAmbiguous, "", false), runWith(statusIdentified, "vpc-1", false)
	exitZero, otherPet := proposed, importRun{state: state{"a": {id: "dog"}}}
	exitZero.succeeded = true
	for name, c := range map[string]struct {
		lost            state
		first, accepted importRun
		outcome         string
		counts          [4]int // Identified, with proposals accepted, decisions, wrong.
	}{
		"identified":                {vpc, right, right, whole, [4]int{1, 1, 0, 0}},
		"proposed":                  {vpc, proposed, accepted, whole, [4]int{0, 1, 1, 0}},
		"ambiguous":                 {vpc, ambiguous, ambiguous, incomplete, [4]int{}},
		"not reported":              {vpc, importRun{}, importRun{}, incomplete, [4]int{}},
		"another resource":          {vpc, other, other, failed, [4]int{0, 0, 0, 1}},
		"another, then the right":   {vpc, other, right, failed, [4]int{0, 0, 0, 1}},
		"another proposed":          {vpc, proposedOther, acceptedOther, failed, [4]int{0, 0, 0, 1}},
		"another, not accepted":     {vpc, proposedOther, ambiguous, failed, [4]int{0, 0, 0, 1}},
		"another, then corrected":   {vpc, proposedOther, accepted, failed, [4]int{0, 0, 0, 1}},
		"one too many":              {nil, right, right, failed, [4]int{0, 0, 0, 1}},
		"another random value":      {state{"a": {id: "cat"}}, otherPet, otherPet, failed, [4]int{}},
		"identified, not written":   {vpc, unwritten, unwritten, failed, [4]int{}},
		"accepted without the flag": {vpc, accepted, accepted, failed, [4]int{1, 1, 0, 0}},
		"success despite proposals": {vpc, exitZero, accepted, failed, [4]int{0, 1, 1, 0}},
	} {
		t.Run(name, func(t *testing.T) {
			var r result
			r.scoreImport(c.lost, c.first, c.accepted)
			equal(t, r.outcome(), c.outcome)
			equal(t, [4]int{r.imports.identified, r.imports.accepted, r.imports.decisions, r.imports.wrong}, c.counts)
		})
	}
}

func TestProposalsOfOneDecisionAreListedWithTheirEvidence(t *testing.T) {
	report, err := parseImport(step{output: "progress\n" + `{"import": {"instances": [
		{"address": "a", "id": "1", "match": {"status": "proposed", "decision": "a", "evidence": "Its tags fit."}},
		{"address": "b", "id": "2", "match": {"status": "proposed", "decision": "a", "evidence": "It is in a."}}]}}`})
	must(t, err)
	lost := state{"a": {id: "1", aws: true}, "b": {id: "2", aws: true}}
	var r result
	r.scoreImport(lost, importRun{report: report}, importRun{report: report, state: lost})
	equal(t, []int{r.imports.statuses[statusProposed], r.imports.decisions}, []int{2, 1})
	equal(t, r.notes, []string{"a: proposed: Its tags fit.", "b: proposed: It is in a."})
}

func TestScoreAlone(t *testing.T) {
	identified, absent := runWith(statusIdentified, "vpc-2", true), runWith(statusAbsent, "", false)
	pet := importRun{report: importReport{"a": {}}, state: state{"a": {id: "dog"}}}
	for name, c := range map[string]struct {
		first, accepted importRun
		shared          []string
		outcome         string
		takenOffered    [2]int
	}{
		"absent":       {absent, absent, nil, whole, [2]int{}},
		"identified":   {identified, identified, nil, failed, [2]int{1, 0}},
		"random value": {pet, pet, nil, failed, [2]int{1, 0}},
		"shared":       {identified, identified, []string{"a"}, whole, [2]int{}},
		"proposed":     {runWith(statusProposed, "vpc-2", false), identified, nil, whole, [2]int{0, 1}},
	} {
		t.Run(name, func(t *testing.T) {
			var r result
			r.scoreAlone(c.first, c.accepted, sibling{Shared: c.shared}.isShared)
			equal(t, r.outcome(), c.outcome)
			equal(t, [2]int{r.imports.taken, r.imports.offered}, c.takenOffered)
		})
	}
}

func TestCheckBlocksPlan(t *testing.T) {
	lost := state{"a": {id: "1", aws: true}, "local": {}, "random": {id: "x"}}
	lostEntry := importEntry{reportEntry: reportEntry{Outcome: instanceMissing}}
	drift, create := plan{"a": update("policy")}, change{Action: "create"}
	for name, c := range map[string]struct {
		before, after    plan
		predicted        importEntry
		succeeded        bool
		verdict, outcome string
		updates          int
	}{
		"only imports":       {nil, plan{"a": {Action: "import"}}, importEntry{}, true, "same", whole, 0},
		"same drift":         {drift, drift, importEntry{}, true, "same", whole, 0},
		"predicted update":   {nil, drift, importEntry{Changes: []string{"policy.text"}}, true, "same", whole, 1},
		"another argument":   {nil, drift, importEntry{Changes: []string{"tags"}}, true, "same", failed, 1},
		"unpredicted update": {nil, drift, importEntry{}, false, "same", failed, 1},
		"duplicate":          {nil, plan{"a": create}, importEntry{Action: "create"}, true, "differs", failed, 0},
		"replacement":        {nil, plan{"a": {Action: "replace"}}, importEntry{}, true, "differs", failed, 0},
		"silent replacement": {nil, plan{"a": {Action: "replace"}}, importEntry{Action: "update"}, false, "differs", failed, 0},
		"left to the user":   {nil, plan{"a": create}, importEntry{}, false, "differs", whole, 0},
		"reported as lost":   {nil, plan{"random": create}, lostEntry, true, "differs", whole, 0},
		"lost resource":      {nil, plan{"a": create}, lostEntry, true, "differs", failed, 0},
		"only in a state":    {nil, plan{"local": create}, importEntry{Action: "create"}, true, "same", whole, 0},
	} {
		t.Run(name, func(t *testing.T) {
			var r result
			r.checkBlocksPlan(lost, c.before, c.after, importReport{"a": c.predicted, "local": c.predicted, "random": c.predicted}, c.succeeded)
			equal(t, []any{r.imports.blocksPlan, r.outcome(), r.imports.updates}, []any{c.verdict, c.outcome, c.updates})
		})
	}
}

func TestCommentedImportBlocksAreNotTaken(t *testing.T) {
	const block = "import {\n  to = a.b\n  identity = {\n    name = \"x\"\n  }\n}\n"
	equal(t, importBlock.FindAllString("# Evidence.\n"+block+"# import {\n#   to = a.c\n# }\n", -1), []string{block})
}

func TestSiblingEdit(t *testing.T) {
	dir := t.TempDir()
	prerequisite := filepath.Join(prerequisitesDir, "main.tf")
	must(t, os.Mkdir(filepath.Join(dir, prerequisitesDir), 0o755))
	for _, name := range []string{"main.tf", prerequisite} {
		must(t, os.WriteFile(filepath.Join(dir, name), []byte("shop shop-db"), 0o644))
	}
	second := sibling{Variables: map[string]any{"env": "qa"}, Replace: map[string]string{"shop": "mall", "shop-db": "data"}}
	must(t, second.edit(dir, dir))
	for name, want := range map[string]string{
		"main.tf": "mall data", prerequisite: "shop shop-db", "zz_sibling.auto.tfvars.json": `{"env":"qa"}`,
	} {
		got, err := os.ReadFile(filepath.Join(dir, name))
		must(t, err)
		equal(t, string(got), want)
	}
	if err := second.edit(dir, dir); err == nil || !strings.Contains(err.Error(), "no file contains") {
		t.Errorf("a replacement that changes nothing gives %v", err)
	}
}

func TestEachCLIHasItsOwnTable(t *testing.T) {
	shared := result{exampleName: "a", routeName: routeImport, instances: 2}
	got := tables(shared.split([]result{
		{cliName: "terraform", imports: importScore{identified: 2, accepted: 2}},
		{cliName: "tofu", imports: importScore{wrong: 1}, problems: []string{"wrong"}},
	}))
	terraform, tofu, _ := strings.Cut(strings.Join(strings.Fields(got), " "), "Route import with tofu")
	if !strings.Contains(terraform, "| a | 2 | 2 | 0 | 0 | 0 | 0 | 2 | 0 | 0 | not run | not run | 0 | 0 | 0 | whole |") ||
		!strings.Contains(tofu, "| a | 2 | 0 | 0 | 0 | 0 | 0 | 0 | 0 | 1 | not run | not run | 0 | 0 | 0 | failed: wrong |") {
		t.Error(got)
	}
}
