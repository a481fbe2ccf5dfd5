package command

import (
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/match"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/problem"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/report"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfcli"
)

func TestWriteRejectsBadOptions(t *testing.T) {
	enter(t, map[string]string{"main.tf": `resource "aws_sns_topic" "a" {}`})
	for args, want := range map[string]string{
		"-auto-approve":                    "needs -write",
		"-blocks-out=imports.tf":           "needs -write",
		"-write -state-out=new":            "only one of them",
		"-write -blocks-out=main.tf":       "main.tf",
		"-write -blocks-out=i.tf -orphans": "-orphans needs",
	} {
		if _, errs := must(t, Failed, append([]string{"import"}, strings.Fields(args)...)...); !strings.Contains(errs, want) {
			t.Errorf("%s: %s", args, errs)
		}
	}
}

// afterPlan returns the exit status and the last step of a run with one instance, whose state has been stored.
func afterPlan(t *testing.T, i report.Instance, plan tfcli.PlanSummary) (int, string) {
	t.Helper()
	var errs strings.Builder
	c := &importCommand{}
	r := newRunner(c, &errs, &errs)
	noErrors(t, r.parse([]string{"-write"}))
	w := &importWriter{importCommand: c, in: r.in, kept: &keptAnswers{path: "answers.json"}}
	w.out.rebuilt = matched(match.StatusIdentified)
	w.out.Instances, w.out.NextPlan = []report.Instance{i}, &report.NextPlan{}
	w.next = c.newNextSteps(r.in, tfcli.CLI{Dir: "."}, ownership.Owner{}, w.out.Backend)
	status, err := w.conclude(plan)
	noErrors(t, err)
	return status, strings.Join(strings.Fields(errs.String()), " ")
}

func TestWriteSucceedsOnlyWithASafePlanAndNoOpenQuestion(t *testing.T) {
	with := func(status match.Status) report.Instance { return matched(status).Instances[0] }
	const line = "Plan: 1 to add, 0 to change, 0 to destroy."
	found, creates := with(match.StatusIdentified), tfcli.PlanSummary{Line: line}
	owned := with(match.StatusAbsent)
	owned.Cause = problem.OtherOwner
	password := report.Instance{Address: "random_password.db", Outcome: problem.Missing, Effect: report.Update}
	secret := with(match.StatusIdentified)
	secret.Action, secret.Values = report.Update, []report.Difference{{Argument: "value", Kind: report.OtherValue, Values: report.Values{Masked: true}}}
	failed := func(detail string) tfcli.PlanSummary {
		return tfcli.PlanSummary{Errors: []tfcli.PlanDiagnostic{{Detail: detail}}}
	}
	for name, c := range map[string]struct {
		instance report.Instance
		plan     tfcli.PlanSummary
		status   int
		want     string
	}{
		"found":         {found, tfcli.PlanSummary{Line: tfcli.NoChanges}, Fine, "No changes."},
		"absent":        {with(match.StatusAbsent), creates, Fine, "tofu apply"},
		"lost password": {password, creates, Fine, "creates random_password.db anew. Apply only if you accept that"},
		"other secret":  {secret, creates, Fine, "may be secrets: aws_vpc.main.value. Apply only if"},
		"question":      {with(match.StatusAmbiguous), creates, Findings, "Do not apply yet"},
		"not checked":   {with(match.StatusUnknown), creates, Findings, "Do not apply yet"},
		"other owner":   {owned, creates, Findings, "Do not apply yet"},
		"replaced":      {found, tfcli.PlanSummary{Line: line, Replace: []string{"aws_vpc.main"}}, Findings, "REPLACES: aws_vpc.main"},
		"destroyed":     {found, tfcli.PlanSummary{Line: line, Destroy: []string{"aws_vpc.old"}}, Findings, "DESTROYS: aws_vpc.old"},
		"failed":        {found, failed("No way."), Findings, "Correct the errors"},
		"no wrapper":    {found, failed(`An argument named "estate" is not expected here.`), Findings, "setup -install-only -write"},
	} {
		enter(t, map[string]string{"answers.json": "{}"})
		status, text := afterPlan(t, c.instance, c.plan)
		if _, err := os.Stat("answers.json"); status != c.status || !strings.Contains(text, c.want) || (err == nil) != (status == Findings) {
			t.Errorf("%s: status %d, the answers: %v, and: %s", name, status, err, text)
		}
	}
}

func TestAnswersAreForOneDeployment(t *testing.T) {
	enter(t, nil)
	first := recovery.Options{CLI: tfcli.CLI{Dir: "."}, Prior: []byte(topicState("a"))}
	kept, err := loadAnswers(first, "prod.tfstate")
	noErrors(t, err)
	write(t, kept.path, `{"version":1,"scope":"`+kept.scope(true)+`","answers":[{"address":"aws_vpc.a","new":true}]}`)
	count := func(o recovery.Options, location string) int {
		again, err := loadAnswers(o, location)
		noErrors(t, err)
		return len(again.Answers())
	}
	lost, staging := first, first
	lost.Prior, staging.CLI.Variables = nil, []tfcli.Option{{Name: "var-file", Value: "staging.tfvars"}}
	got := []int{count(first, "prod.tfstate"), count(first, "staging.tfstate"), count(lost, "prod.tfstate"), count(staging, "prod.tfstate")}
	t.Setenv("AWS_PROFILE", "other")
	if got = append(got, count(first, "prod.tfstate")); !slices.Equal(got, []int{1, 0, 0, 0, 0}) {
		t.Errorf("got %v answers for the same run, and for another backend, a lost state, other variables and another profile", got)
	}
}

func TestHarmOfAnEdit(t *testing.T) {
	for want, edit := range map[string]func(*report.Result){
		"":               func(r *report.Result) { r.Instances[0].Action = report.Update },
		"no longer have": func(r *report.Result) { r.Instances[0].ID = "vpc-2" },
		"would replace":  func(r *report.Result) { r.Instances[0].Action = report.Replace },
		"fails: Invalid": func(r *report.Result) {
			r.Instances[0].Action, r.NextPlan = report.Fail, &report.NextPlan{Errors: []string{"Invalid"}, Distinct: []string{"Invalid"}}
		},
	} {
		before, after := matched(match.StatusIdentified).Result, matched(match.StatusIdentified).Result
		before.NextPlan, after.NextPlan = &report.NextPlan{}, &report.NextPlan{}
		edit(after)
		harmed, err := harmOfEdit(before, after)
		if (err == nil) != (want == "") || err != nil && (!strings.Contains(err.Error(), want) || !slices.Equal(harmed, []string{"aws_vpc.main"})) {
			t.Errorf("got %v and %v, want %q", harmed, err, want)
		}
	}
}

func TestOnlyTheEditsThatAFailureNamesAreLeftOutAtFirst(t *testing.T) {
	all := []report.Difference{
		{Argument: "name", Replaces: true}, {Argument: "comment"}, {Argument: "retries"},
		{Argument: "origin", Parts: []report.Part{{Path: "origin[0].timeout"}, {Path: "origin[0].path"}}},
	}
	for l, want := range map[level]string{editsInFailures: "name comment origin origin[0].path", editsOfUpdates: "name", allEdits: ""} {
		var got []string
		for _, d := range (exclusion{l, "expected origin.0.timeout to be above 0, and retries too"}).remaining(all) {
			got = append(got, d.Argument)
			for _, p := range d.Parts {
				got = append(got, p.Path)
			}
		}
		if strings.Join(got, " ") != want {
			t.Errorf("level %d leaves %q, want %s", l, got, want)
		}
	}
}

func TestAddedInstancesAreRememberedUntilTheStateChanges(t *testing.T) {
	enter(t, nil)
	result := matched(match.StatusIdentified).Result
	result.Instances[0].Method, result.State = match.ByImport, []byte(topicState("a"))
	result.Instances = append(result.Instances, report.Instance{Address: "aws_vpc.earlier", Outcome: problem.Kept},
		report.Instance{Address: "aws_vpc.applied", Outcome: problem.Kept})
	noErrors(t, writeUnapplied(".", "here", result, map[string]bool{"aws_vpc.earlier": true}))
	if got := readUnapplied(".", "here", result.State); len(got) != 2 || !got["aws_vpc.main"] || !got["aws_vpc.earlier"] {
		t.Errorf("got %v", got)
	}
	if got := readUnapplied(".", "here", []byte(topicState("b"))); got != nil {
		t.Errorf("got %v for another state", got)
	}
}
