package command

import (
	"fmt"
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
func afterPlan(t *testing.T, i report.Instance, plan tfcli.ReviewedPlan) (int, string) {
	t.Helper()
	var errs strings.Builder
	c := &importCommand{}
	r := newRunner(c, &errs, &errs)
	noErrors(t, r.parse([]string{"-write"}))
	w := &importWriter{importCommand: c, in: r.in, kept: &keptAnswers{path: "answers.json"}}
	w.out.rebuilt = matched(match.StatusIdentified)
	w.out.Instances, w.out.NextPlan = []report.Instance{i}, &report.NextPlan{}
	w.next = c.newNextSteps(r.in, tfcli.CLI{Dir: "."}, ownership.Owner{}, w.out.Backend)
	status, err := w.conclude(t.Context(), plan)
	noErrors(t, err)
	return status, strings.Join(strings.Fields(errs.String()), " ")
}

// planOf returns a plan with one change. actions are separated by spaces, and the values are JSON.
func planOf(address, actions, before, after string) tfcli.ReviewedPlan {
	typeName, _, _ := strings.Cut(address, ".")
	return tfcli.ReviewedPlan{PlanSummary: tfcli.PlanSummary{Line: "Plan: some."}, Shown: fmt.Appendf(nil, `{"format_version": "1.2", "resource_changes": [
		{"address": %q, "mode": "managed", "type": %q, "change": {"actions": ["%s"], "before": %s, "after": %s}}]}`,
		address, typeName, strings.ReplaceAll(actions, " ", `","`), before, after)}
}

func TestWriteSucceedsOnlyWithASafePlanAndNoOpenQuestion(t *testing.T) {
	with := func(status match.Status) report.Instance { return matched(status).Instances[0] }
	const vpc = "aws_vpc.main"
	found, creates := with(match.StatusIdentified), planOf(vpc, "create", "null", "{}")
	empty := tfcli.ReviewedPlan{PlanSummary: tfcli.PlanSummary{Line: tfcli.NoChanges}}
	owned := with(match.StatusAbsent)
	owned.Cause = problem.OtherOwner
	password := report.Instance{Address: "random_password.db", Outcome: problem.Missing, Effect: report.Update}
	failed := func(detail string) tfcli.ReviewedPlan {
		return tfcli.ReviewedPlan{PlanSummary: tfcli.PlanSummary{Errors: []tfcli.PlanDiagnostic{{Detail: detail}}}}
	}
	for name, c := range map[string]struct {
		instance report.Instance
		plan     tfcli.ReviewedPlan
		status   int
		want     string
	}{
		"found":         {found, empty, Fine, "No changes."},
		"absent":        {with(match.StatusAbsent), creates, Fine, "would create aws_vpc.main. Plan: some. Next step: Review the changes, and apply them: tofu apply"},
		"shown":         {found, planOf(vpc, "update", `{"size": 1}`, `{"size": 2}`), Fine, "aws_vpc.main size: configured 2, live 1"},
		"not pushed":    {found, creates, Findings, "Do not apply yet. The apply creates aws_vpc.main anew"},
		"lost password": {password, planOf(password.Address, "create", "null", "{}"), Findings, "The apply generates a new value for random_password.db"},
		"other secret":  {found, planOf(vpc, "update", `{"password": "a"}`, `{"password": "b"}`), Findings, "The apply sets a new password on aws_vpc.main"},
		"question":      {with(match.StatusAmbiguous), creates, Findings, "Do not apply yet"},
		"no plan entry": {with(match.StatusAmbiguous), empty, Findings, "Do not apply yet"},
		"not checked":   {with(match.StatusUnknown), creates, Findings, "Do not apply yet"},
		"other owner":   {owned, creates, Findings, "Do not apply yet"},
		"replaced":      {found, planOf(vpc, "delete create", "{}", "{}"), Findings, "The apply REPLACES aws_vpc.main"},
		"destroyed":     {found, planOf("aws_vpc.old", "delete", "{}", "null"), Findings, "The apply DESTROYS aws_vpc.old"},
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
