package main

import (
	"path/filepath"
	"strings"
	"testing"
)

func TestCheckRebuilt(t *testing.T) {
	vpc, otherVPC := state{"a": {id: "vpc-1", aws: true}}, state{"a": {id: "vpc-2", aws: true}}
	pet, otherPet := state{"a": {id: "cat"}}, state{"a": {id: "dog"}}
	for name, c := range map[string]struct {
		lost, rebuilt            state
		claimed, instance, route string
		sameWrongMissing         [3]int
	}{
		"same":               {vpc, vpc, instanceRecovered, instanceRecovered, whole, [3]int{1, 0, 0}},
		"without its secret": {vpc, vpc, instancePartial, instancePartial, incomplete, [3]int{1, 0, 0}},
		"listed":             {vpc, nil, instanceMissing, instanceMissing, incomplete, [3]int{0, 0, 1}},
		"silently skipped":   {vpc, nil, "", instanceMissing, failed, [3]int{0, 0, 1}},
		"falsely harmless":   {vpc, nil, instanceHarmless, instanceMissing, failed, [3]int{0, 0, 1}},
		"another resource":   {vpc, otherVPC, instancePartial, instanceWrong, failed, [3]int{0, 1, 0}},
		"one too many":       {nil, vpc, instanceRecovered, "", failed, [3]int{0, 1, 0}},
		"another value":      {pet, otherPet, instanceRecovered, instanceWrong, failed, [3]int{}},
		"harmless":           {pet, nil, instanceHarmless, instanceHarmless, whole, [3]int{}},
	} {
		t.Run(name, func(t *testing.T) {
			var r result
			equal(t, r.checkRebuilt(c.lost, c.rebuilt, report{"a": {Outcome: c.claimed}})["a"], c.instance)
			equal(t, r.outcome(), c.route)
			equal(t, [3]int{r.recovered, r.wrong, r.missing}, c.sameWrongMissing)
		})
	}
}

func TestCheckPrediction(t *testing.T) {
	predicted, err := parseReport("a line on stderr\n" + `{"drill": {"instances": [
		{"address": "a", "outcome": "recovered"}, {"address": "b", "outcome": "recovered"}]}}`)
	must(t, err)
	var r result
	r.checkPrediction(map[string]string{"a": instanceRecovered, "b": instanceWrong, "c": instanceMissing}, predicted)
	equal(t, []int{r.drilled, r.predicted}, []int{3, 1})
	equal(t, r.outcome(), failed)
}

func TestCheckSamePlan(t *testing.T) {
	outputs := func(action string) step {
		return parseOutput([]byte(`{"type":"outputs","outputs":{"id":{"action":"` + action + `"}}}`))
	}
	drift := step{plan: plan{"a": update("policy")}}
	for name, c := range map[string]struct {
		before, after step
		want          string
	}{
		"same drift":     {drift, drift, whole},
		"new change":     {step{}, drift, failed},
		"hidden change":  {drift, step{}, failed},
		"tags again":     {step{}, step{plan: plan{"a": update("tofu_binding")}}, failed},
		"same output":    {step{}, outputs("noop"), whole},
		"changed output": {outputs("noop"), outputs("update"), failed},
	} {
		t.Run(name, func(t *testing.T) {
			var r result
			r.checkSamePlan(c.before, c.after)
			equal(t, r.outcome(), c.want)
		})
	}
}

func TestPasswordsAreComparedButNotShown(t *testing.T) {
	id := func(password string) string {
		return identify("random_password", map[string]any{"id": "none", "result": password})
	}
	if got := id("hunter2"); got == id("hunter3") || strings.Contains(got, "hunter2") {
		t.Errorf("a password is identified as %q", got)
	}
}

func TestSavedBaseline(t *testing.T) {
	path := filepath.Join(t.TempDir(), "vpc", "baseline.json")
	equal(t, loadBaseline(path), nil)
	want := &baseline{writes{"ec2:CreateVpc": 1}, []round{{plan{"a": update("size")}, writes{"ec2:ModifyVolume": 1}}}}
	must(t, want.save(path))
	equal(t, loadBaseline(path), want)
}

func TestTable(t *testing.T) {
	results := []*result{{exampleName: "a", instances: 2}, {exampleName: "b", instances: 3, problems: []string{"x|y\nz"}}}
	equal(t, "\n"+table(results, columns(routeRebuild, false)[:1]), `
| Example | AWS instances | Outcome |
| ---     | --:           | --- |
| a       | 2             | whole |
| b       | 3             | failed: x\|y |
| Total   | 5             | 1 failed, 1 whole |
`)
}
