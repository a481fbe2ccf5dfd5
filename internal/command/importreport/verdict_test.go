package importreport

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/match"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/problem"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/report"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/verdict"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfplan"
)

// randomPlan makes up a plan, and notes what it has done, so that the test needs no comparison of its own. Every text in it is unique.
type randomPlan struct {
	*rand.Rand
	texts     int
	changes   []any
	instances []report.Instance
	// mustPrint has the addresses of the changes, and both values of each changed text. secrets must never be printed.
	mustPrint, secrets []string
	// harms describes the changes that no output makes harmless.
	harms []string
}

func (p *randomPlan) text() string {
	p.texts++
	return fmt.Sprintf("v%06d", p.texts)
}

func pick[T any](p *randomPlan, all ...T) T { return all[p.IntN(len(all))] }

// difference returns two values that differ in one place, and flags for that place in the form of after_unknown.
func (p *randomPlan) difference(depth int) (before, after, unknown, sensitive any) {
	was, is, same := p.text(), p.text(), p.text()
	switch kind := p.IntN(16); {
	case kind < 4 && depth > 0: // the only block of a list
		b, a, u, s := p.difference(depth - 1)
		name := "field_" + p.text()
		wrap := func(v any) any { return []any{map[string]any{name: v, "same": same}} }
		flags := func(v any) any { return []any{map[string]any{name: v}} }
		return wrap(b), wrap(a), flags(u), flags(s)
	case kind == 4:
		p.harms = append(p.harms, "an unknown value")
		return was, nil, true, false
	case kind == 5:
		p.harms, p.secrets = append(p.harms, "a secret"), append(p.secrets, was, is)
		return was, is, false, true
	case kind == 6:
		p.harms = append(p.harms, "a removed member")
		switch p.IntN(3) {
		case 0:
			return []any{same, was}, []any{same}, false, false
		case 1:
			return map[string]any{same: same, was: was}, map[string]any{same: same}, false, false
		}
		return `{"a": ["` + same + `", "` + was + `"]}`, `{"a": ["` + same + `"]}`, false, false
	case kind == 7:
		p.mustPrint = append(p.mustPrint, is)
		return []any{same}, []any{same, is}, false, false
	case kind == 8:
		p.mustPrint = append(p.mustPrint, was, is)
		return []any{was, is}, []any{is, was}, false, false
	case kind == 9:
		p.mustPrint = append(p.mustPrint, was)
		return was, nil, false, false
	case kind == 10:
		p.mustPrint = append(p.mustPrint, is)
		return nil, is, false, false
	}
	p.mustPrint = append(p.mustPrint, was, is)
	return was, is, false, false
}

func (p *randomPlan) addChange() {
	typeName := pick(p, "aws_sqs_queue", "aws_instance", "kubernetes_thing", "unheard_of")
	address := typeName + "." + p.text()
	actions := pick(p, []string{"update"}, []string{"update"}, []string{"update"}, []string{"update"}, []string{"update"}, []string{"create"},
		pick(p, []string{"delete"}, []string{"create", "delete"}, []string{"forget"}, []string{"teleport"}, []string{"update", "create"}, nil))
	before, after, unknown, sensitive := map[string]any{}, map[string]any{}, map[string]any{}, map[string]any{}
	switch words := strings.Join(actions, " "); words {
	case "update":
		for range p.IntN(3) {
			name := "argument_" + p.text()
			before[name], after[name], unknown[name], sensitive[name] = p.difference(3)
			p.mustPrint = append(p.mustPrint, name)
		}
	case "create":
		status := pick(p, match.StatusAbsent, match.StatusAbsent, match.StatusUnknown, "")
		if status != match.StatusAbsent {
			p.harms = append(p.harms, "a create of what may exist")
		}
		if status != "" {
			p.instances = append(p.instances, report.Instance{Address: address, Outcome: problem.Missing, Match: &report.Match{Status: status}})
		}
		if status == match.StatusUnknown { // the section of the open questions names the instance
			defer func() { p.mustPrint = p.mustPrint[:len(p.mustPrint)-1] }()
		}
	default:
		p.harms = append(p.harms, "the action "+words)
	}
	p.mustPrint = append(p.mustPrint, address)
	p.changes = append(p.changes, map[string]any{"address": address, "type": typeName, "mode": "managed", "change": map[string]any{
		"actions": actions, "before": before, "after": after, "after_unknown": unknown, "before_sensitive": sensitive,
	}})
}

func TestHarmlessVerdictHasPrintedEveryChange(t *testing.T) {
	const seeds = 3000
	harmless := 0
	for seed := range uint64(seeds) {
		p := &randomPlan{Rand: rand.New(rand.NewPCG(seed, 76))} //nolint:gosec // G404: the plans must be repeatable.
		for range 1 + p.IntN(pick(p, 2, 4, 40)) {
			p.addChange()
		}
		shown, err := json.Marshal(map[string]any{"format_version": "1.2", "resource_changes": p.changes})
		if err != nil {
			t.Fatal(err)
		}
		entries, err := tfplan.ParseEntries(shown)
		if err != nil {
			t.Fatal(err)
		}
		v := verdict.Of(verdict.Plan{Changes: (&report.Result{}).ChangesOf(entries)}, p.instances)
		text := strings.Join((&VerdictText{}).Sections(v), "\n")
		encoded, _ := json.Marshal(v)
		fail := func(what string) { t.Fatalf("seed %d: %s\nplan: %s\noutput:\n%s", seed, what, shown, text) }
		if v.Harmless != (len(p.harms) == 0) {
			fail(fmt.Sprintf("harmless is %t with %v", v.Harmless, p.harms))
		}
		for _, want := range p.mustPrint {
			if !strings.Contains(text, want) {
				fail(want + " is not printed")
			}
		}
		for _, secret := range p.secrets {
			if strings.Contains(text+string(encoded), secret) {
				fail("the secret " + secret + " is printed")
			}
		}
		if v.Harmless {
			harmless++
		}
	}
	if harmless < seeds/10 {
		t.Errorf("only %d plans were harmless", harmless)
	}
}

func TestVerdictListsHarmFirstAndRepeatsNothing(t *testing.T) {
	var plan verdict.Plan
	for n := range 3 * maxListed {
		tag := report.Difference{Argument: "tags", Kind: report.OtherValue}
		plan.Changes = append(plan.Changes,
			report.Change{Address: fmt.Sprintf("aws_sns_topic.a[%d]", n), Action: report.Update, Differences: []report.Difference{tag}},
			report.Change{Address: fmt.Sprintf("aws_vpc.z[%d]", n), Action: report.Destroy})
	}
	var printer VerdictText
	text := strings.Join(printer.Sections(verdict.Of(plan, nil)), "\n")
	if strings.Count(text, "DESTROYS") != 3*maxListed || strings.Count(text, "aws_sns_topic.a[") != 3*maxListed ||
		strings.LastIndex(text, "DESTROYS") > strings.Index(text, "aws_sns_topic") {
		t.Errorf("got:\n%s", text)
	}
	plan.Changes[0].Action = report.Replace
	if again := printer.Sections(verdict.Of(plan, nil)); len(again) != 1 || strings.Contains(again[0], "DESTROYS") || !strings.Contains(again[0], "REPLACES") {
		t.Errorf("the second plan gives %q", again)
	}
}
