package codefix

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/report"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfcli"
)

func TestDescribe(t *testing.T) {
	p := newProject(t, ofA(`{size = 2, text_forced = "launch-wizard-1 created 2025-03-04", name = "x"}`), "main.tf", variable+resource("size = 1|name = var.v"))
	for width, want := range map[int]string{
		100: `An apply would REPLACE 1 resource, because the code differs from AWS:
  main.tf:2  aws_x.a  text_forced  not set; AWS has "launch-wizard-1 created 2025-03-04"
  main.tf:4  aws_x.a  name         "v"; AWS has "x"
      Set var.v = "x" in its default, main.tf:1.

An apply would change 1 value of 1 resource in place:
  main.tf:3  aws_x.a  size  1; AWS has 2`,
		80: `An apply would REPLACE 1 resource, because the code differs from AWS:
  main.tf:2  aws_x.a
    text_forced: not set; AWS has "launch-wizard-1 created 2025-03-04"
  main.tf:4  aws_x.a
    name: "v"; AWS has "x"
      Set var.v = "x" in its default, main.tf:1.

An apply would change 1 value of 1 resource in place:
  main.tf:3  aws_x.a  size  1; AWS has 2`,
	} {
		if got := p.propose().describe(width); got != want {
			t.Errorf("at %d columns:\n%s", width, got)
		}
	}
}

func TestOnlyUpdatesAreAbridged(t *testing.T) {
	var live []string
	for n := range maxUpdates + 2 {
		live = append(live, fmt.Sprintf("a%d = 1, a%d_forced = 1", n, n))
	}
	got := newProject(t, ofA("{"+strings.Join(live, ",")+"}"), "main.tf", resource("")).propose().describe(80)
	if strings.Count(got, "_forced") != maxUpdates+2 || !strings.Contains(got, "and 2 more, which the diff shows.") {
		t.Error(got)
	}
}

func TestEveryReplacementIsExplained(t *testing.T) {
	forced := func(d report.Difference) report.Instance {
		d.Argument, d.Replaces = "a", true
		return report.Instance{Values: []report.Difference{d}}
	}
	for want, i := range map[string]report.Instance{
		"It depends on aws_x.b,": forced(report.Difference{Kind: report.NotKnown, DependsOn: []string{"aws_x.b"}}),
		"during the apply":       forced(report.Difference{Kind: report.NotKnown}),
		"No value can match":     forced(report.Difference{Kind: report.NotReturned}),
		"may be a secret":        forced(report.Difference{Kind: report.OtherValue, Values: report.Values{Live: report.Sensitive, Masked: true}}),
		"differs in keepers":     {Changes: []string{"keepers"}},
		"replace_triggered_by":   {},
	} {
		p := newProject(t, nil, "main.tf", resource("a = 1")+named("b", ""))
		p.adjust = func(r *report.Result) {
			r.Instances[0].Action, r.Instances[0].Values, r.Instances[0].Changes = report.Replace, i.Values, i.Changes
			r.Instances[1].Action = report.Create
		}
		proposal := p.propose()
		if got := proposal.describe(500); !strings.Contains(got, want) || !strings.Contains(got, "main.tf:") || proposal.Diff(All) != "" {
			t.Errorf("want %q in\n%s", want, got)
		}
	}
}

func TestUnknownValueNamesItsOwnSource(t *testing.T) {
	const repeated = `for_each = toset(["j", "k"])`
	for _, c := range []struct {
		files                  []string
		block, live, old, want string
	}{
		{[]string{"main.tf", call("m", "./m", repeated), "m/m.tf", resource("") + named("b", "")}, "module.m.aws_x.b", "other", "",
			`on module.m["j"].aws_x.b, which`},
		{[]string{"main.tf", resource("") + named("b", repeated)}, "aws_x.b", `id of aws_x.b["k"]`, "", `on aws_x.b["k"], which`},
		{[]string{"main.tf", resource("") + named("b", repeated)}, "aws_x.b", "other", "", `on aws_x.b["j"], aws_x.b["k"], which`},
		{[]string{"main.tf", resource("") + named("b", `name = "x"`)}, "aws_x.b", "other", `{name = "y"}`, "whose replacement the diff prevents"},
	} {
		p := newProject(t, map[string]string{"aws_x.b": c.old}, c.files...)
		p.adjust = func(r *report.Result) {
			for n, i := range r.Instances {
				r.Instances[n].Action, r.Instances[n].ID = report.Replace, "id of "+i.Address
			}
			r.Instances[0].Values = []report.Difference{
				{Argument: "a", Kind: report.NotKnown, Replaces: true, DependsOn: []string{c.block}, Values: report.Values{Live: c.live}},
			}
		}
		if got := p.propose().describe(500); !strings.Contains(got[strings.LastIndex(got, "\n"):], c.want) {
			t.Errorf("want %q at the end of\n%s", c.want, got)
		}
	}
}

func TestValueThatNeitherSideHasIsNoFinding(t *testing.T) {
	p := newProject(t, nil, "main.tf", resource(""))
	p.adjust = func(r *report.Result) {
		r.Instances[0].Values = []report.Difference{{Argument: "b", Kind: report.OtherValue, Parts: []report.Part{{Path: "b[0].c"}}}}
	}
	if got := p.propose().describe(80); got != "" {
		t.Error(got)
	}
}

func TestLocate(t *testing.T) {
	p := newProject(t, nil, "main.tf", call("m", "./m", ""), "m/x.tf", variable+resource(""))
	tree, _ := configuration.Load(p.dir, tfcli.OpenTofu)
	for address, want := range map[string]string{`module.m["k"].aws_x.a[1]`: "m/x.tf:2", "aws_x.a": "", "module.z.module.y.aws_x.a": "", "module.m": ""} {
		if got := Locate(tree, p.dir, address); got != want {
			t.Errorf("%s is at %q", address, got)
		}
	}
}

func (p *Proposal) describe(width int) string {
	return strings.Trim(p.DescribeReplacements(width)+"\n\n"+p.DescribeUpdates(width), "\n")
}

func TestTagsAreCutOffFirst(t *testing.T) {
	p := &Proposal{Findings: slices.Repeat([]Finding{{Address: "aws_sns_topic.a", Argument: "tags", Path: "tags.Name"}}, maxUpdates)}
	p.Findings = append(p.Findings, Finding{Address: "aws_launch_template.web", Argument: "instance_type", Path: "instance_type"})
	if got := p.DescribeUpdates(80); !strings.Contains(got, "instance_type") || !strings.Contains(got, "and 1 more") {
		t.Errorf("got %s", got)
	}
}
