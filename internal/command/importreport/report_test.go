package importreport

import (
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"
	"github.com/zclconf/go-cty/cty"

	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/match"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/problem"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/report"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/source"
)

func instance(address string, status match.Status, id string, edits ...func(*report.Instance)) report.Instance {
	i := report.Instance{Address: address, ID: id, Outcome: problem.Missing}
	i.Match = &report.Match{Status: status, Evidence: "The evidence.", Target: source.Target{ImportID: id}}
	if status == match.StatusIdentified {
		i.Outcome = problem.Recovered
	}
	for _, edit := range edits {
		edit(&i)
	}
	return i
}

func proposal(address, id, decision string, round int) report.Instance {
	return instance(address, match.StatusProposed, id, func(i *report.Instance) { i.Match.Decision, i.Match.Round = decision, round })
}

func candidate(id string, traits ...string) report.Candidate {
	return report.Candidate{ID: id, Target: source.Target{ImportID: id}, Traits: traits}
}

func everyKind() *report.Result {
	const identified = match.StatusIdentified
	vpc := proposal("aws_vpc.main", "vpc-1", "aws_vpc.main", 1)
	vpc.Match.Candidates = []report.Candidate{candidate("vpc-1", `tags.Name = "prod"`), candidate("vpc-2", `tags.Name = "staging"`)}
	return &report.Result{Instances: []report.Instance{
		instance("aws_a.plain", identified, "a"),
		instance("aws_b.declared", identified, "b", func(i *report.Instance) { i.Match.Declared = true }),
		instance("aws_c.replaced", identified, "c", func(i *report.Instance) { i.Replace, i.Changes = true, []string{"zone"} }),
		instance("aws_d.harmed", identified, "d", func(i *report.Instance) { i.Match.NoBlock = "An import loses its password." }),
		instance("aws_e.identity", identified, "e", func(i *report.Instance) {
			i.Match.Target = source.Target{Identity: map[string]string{"name": "e"}}
		}),
		instance("aws_ebs_volume.disk", match.StatusAmbiguous, "", func(i *report.Instance) {
			i.Match.Candidates = []report.Candidate{candidate("vol-1"), candidate("vol-2")}
		}),
		instance("aws_f.attachment", match.StatusUnknown, "", func(i *report.Instance) { i.FollowsFrom = "aws_ebs_volume.disk" }),
		instance("aws_g.accepted", match.StatusProposed, "g", func(i *report.Instance) {
			i.Outcome, i.Match.Accepted = problem.Recovered, true
		}),
		proposal("aws_h.later", "h", "aws_h.later", 2),
		proposal("aws_subnet.s[0]", "subnet-1", "aws_vpc.main", 1),
		vpc,
		{Address: "aws_x.kept", Outcome: problem.Kept},
	}}
}

// imports returns the id or identity of each import block, by address.
func imports(t *testing.T, text string) map[string]cty.Value {
	t.Helper()
	file, diags := hclsyntax.ParseConfig([]byte(text), "imports.tf", hcl.InitialPos)
	if diags.HasErrors() {
		t.Fatalf("%s\n%s", diags, text)
	}
	out := map[string]cty.Value{}
	for _, block := range file.Body.(*hclsyntax.Body).Blocks {
		for name, a := range block.Body.Attributes {
			if name == "to" {
				continue
			}
			value, diags := a.Expr.Value(nil)
			if diags.HasErrors() {
				t.Fatalf("%s\n%s", diags, text)
			}
			out[string(block.Body.Attributes["to"].Expr.Range().SliceBytes(file.Bytes))] = value
		}
	}
	return out
}

func uncommented(text string) string {
	return regexp.MustCompile(`(?ms)^# import \{$.*?^# \}$`).ReplaceAllStringFunc(text, func(block string) string {
		return strings.ReplaceAll(block[2:], "\n# ", "\n")
	})
}

func addresses(blocks map[string]cty.Value) string {
	return strings.Join(slices.Sorted(maps.Keys(blocks)), " ")
}

func inOrder(t *testing.T, text string, parts ...string) {
	t.Helper()
	rest := text
	for _, part := range parts {
		var found bool
		if _, rest, found = strings.Cut(rest, part); !found {
			t.Fatalf("%q is missing or out of order:\n%s", part, text)
		}
	}
}

func TestOnlySettledInstancesAreImported(t *testing.T) {
	text := New(everyKind(), false).Blocks()
	const settled = "aws_a.plain aws_c.replaced aws_e.identity aws_g.accepted"
	if got := imports(t, text); addresses(got) != settled || got["aws_e.identity"].GetAttr("name").AsString() != "e" {
		t.Errorf("imports %s:\n%s", addresses(got), text)
	}
	const offered = "aws_a.plain aws_c.replaced aws_d.harmed aws_e.identity aws_ebs_volume.disk aws_g.accepted aws_h.later aws_vpc.main"
	if got := addresses(imports(t, uncommented(text))); got != offered {
		t.Errorf("offers %s:\n%s", got, text)
	}
	inOrder(t, text, "REPLACES it, and changes zone", "aws_c.replaced", "aws_a.plain", "loses its password",
		"If vpc-1 is aws_vpc.main, 1 more follows", `"prod"`, "Preferred to vpc-2", "aws_subnet.s[0] (subnet-1)", "h may be aws_h.later",
		`"vol-1"`, `"vol-2"`)
}

func TestStateNeedsOnlyTheChoices(t *testing.T) {
	text := New(everyKind(), true).Blocks()
	if got := addresses(imports(t, uncommented(text))); len(imports(t, text)) > 0 || got != "aws_ebs_volume.disk aws_h.later aws_vpc.main" {
		t.Errorf("offers %s:\n%s", got, text)
	}
}

func TestLiveValuesCannotAddOrChangeABlock(t *testing.T) {
	const odd = "a${b}%{c}\"\\\r\nimport {\n to = aws_x.y\n id = \"z\"\n}\n\x1b[2J\u202e*/"
	edit := func(i *report.Instance) {
		i.Match.Evidence, i.Changes = odd, []string{odd}
		i.Match.Candidates = []report.Candidate{candidate(odd, odd)}
	}
	text := New(&report.Result{Instances: []report.Instance{
		instance(`aws_a.a["k"]`, match.StatusIdentified, odd, edit), instance("aws_b.b", match.StatusProposed, odd, edit),
		instance("aws_c.c", match.StatusAbsent, "", edit),
	}}, false).Blocks()
	if len(imports(t, "# saved without a last line break"+text)) != 1 || strings.ContainsAny(text, "\r\x1b\u202e") {
		t.Errorf("%q", text)
	}
	all := imports(t, uncommented(text))
	for _, address := range []string{`aws_a.a["k"]`, "aws_b.b", "aws_c.c"} {
		if len(all) != 3 || !all[address].RawEquals(cty.StringVal(odd)) {
			t.Errorf("%s has the ID %#v:\n%s", address, all[address], text)
		}
	}
}

func TestSummaryNamesEachRootCauseOnce(t *testing.T) {
	text := summaryOf(New(everyKind(), false))
	inOrder(t, text, "6 found, 4 need a decision, 0 absent, 1 not checked.", "1 already in the state",
		"aws_c.replaced (c): zone", "If vpc-1", "- vol-1. No difference", "- vol-2.", "follows from this: aws_f.attachment",
		"loses its password")
	if strings.Contains(text, "Not checked") {
		t.Error(text)
	}
}

func TestPageHasEachInstanceOnce(t *testing.T) {
	result, rows := everyKind(), 0
	page := New(result, false).Page()
	for _, group := range page.Groups {
		rows += group.Size()
	}
	path := filepath.Join(t.TempDir(), "page.html")
	if err := page.WriteFile(path); err != nil || rows != len(result.Instances) {
		t.Fatalf("%d rows, %v", rows, err)
	}
	text, _ := os.ReadFile(path)
	inOrder(t, string(text), "does not prove ownership", "aws_c.replaced", "If vpc-1", "to = aws_vpc.main",
		"If the decision is right", "Add at most one block", "vol-2", "aws_a.plain")
}

func TestPageWarnsOnlyOfAPlanThatHarms(t *testing.T) {
	for name, c := range map[string]struct {
		next      report.NextPlan
		isWarning bool
	}{
		"updates":  {report.NextPlan{Actions: map[report.Action]int{report.Update: 1}}, false},
		"replaces": {report.NextPlan{Actions: map[report.Action]int{report.Replace: 1}}, true},
		"destroys": {report.NextPlan{Actions: map[report.Action]int{report.Destroy: 1}}, true},
		"fails":    {report.NextPlan{Errors: []string{"no"}}, true},
	} {
		page := New(&report.Result{NextPlan: &c.next}, false).Page()
		if len(page.Warnings)+len(page.Intro) != 1 || len(page.Warnings) == 1 != c.isWarning {
			t.Errorf("%s: got the warnings %q and %v", name, page.Warnings, page.Intro)
		}
	}
}

func TestFirstLineCountsEveryProvider(t *testing.T) {
	key := report.Instance{Address: "tls_private_key.k", Outcome: problem.Missing}
	for name, random := range map[string]report.Instance{
		"with a new import block": instance("random_id.r", match.StatusIdentified, "r"),
		"with its import block":   {Address: "random_id.r", Outcome: problem.Harmless, Action: report.ImportAction},
		"in a state":              {Address: "random_id.r", Outcome: problem.Recovered},
	} {
		result := &report.Result{Instances: []report.Instance{instance("aws_a.a", match.StatusIdentified, "a"), random, key}}
		if got := New(result, false).Headline(); got != "Instances: 2 found, 0 need a decision, 0 absent, 1 not checked." || !result.Matched() {
			t.Errorf("%s: %s", name, got)
		}
	}
}

func TestRemainingGivesReasonsAndNoAdvice(t *testing.T) {
	result := everyKind()
	result.Instances = append(result.Instances,
		instance("aws_n.new", match.StatusAbsent, "", func(i *report.Instance) { i.Match.Answered = true }),
		instance("aws_r.refused", match.StatusUnknown, "", func(i *report.Instance) { i.Match.Refusal = strings.Repeat("No such ID. ", 9) }),
		report.Instance{Address: "tls_key.k", Outcome: problem.Missing, Reason: "It was only in the state.", FollowsFrom: "aws_a.plain"})
	text := strings.Join(New(result, true).Remaining(), "\n\n")
	inOrder(t, text, "Needs a decision:", "aws_ebs_volume.disk", "aws_subnet.s[0]", "the answer about aws_vpc.main", "may be vpc-1",
		"aws_r.refused", "No such ID", "Absent:", "aws_n.new", "You said that it is new", "Not checked:", "aws_f.attachment", "tls_key.k")
	if regexp.MustCompile(`.{81}|ncomment|>>|-state-out|aws_c.replaced`).MatchString(text) {
		t.Error(text)
	}
}
