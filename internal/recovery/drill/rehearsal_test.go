package drill

import (
	"encoding/json"
	"path/filepath"
	"strings"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/advice"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/match"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/problem"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/report"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfcli"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/faketopics"
)

// enterUntagged returns a drill of topics without tags, with what import reports about each. Those that it identifies are
// in the rebuilt state, as the topic that their ID names.
func enterUntagged(t *testing.T, results ...report.Instance) *fixture {
	t.Helper()
	f := enter(t, `provider "aws" {}`)
	var names []string
	var found []faketopics.Instance
	for n, i := range results {
		name := strings.TrimPrefix(i.Address, "aws_sns_topic.")
		names, f.aws.Tags[faketopics.ARN(name)] = append(names, name), nil
		if results[n].ID = faketopics.ARN(i.ID); i.Match.IsSettled() {
			found = append(found, faketopics.Instance{Block: name, Topic: i.ID})
		}
	}
	f.cli.States["default"] = faketopics.State(names...)
	f.recovered = report.Result{State: []byte(faketopics.VersionedState(t, "y", 1, found...)), Instances: results}
	return f
}

func matched(name string, status match.Status, topic, decision string) report.Instance {
	i := missing(problem.Ambiguous)
	if status == match.StatusIdentified {
		i = recovered(match.ByArguments)
	}
	i.Address, i.ID = "aws_sns_topic."+name, topic
	i.Match = &report.Match{Status: status, Evidence: "The evidence of " + name + "."}
	if decision != "" {
		i.Match.Decision = "aws_sns_topic." + decision
	}
	return i
}

func TestRehearsalPassesIfAllAreIdentified(t *testing.T) {
	f := enterUntagged(t, matched("a", match.StatusIdentified, "a", ""))
	report := f.run()
	text := report.Summary() + string(must(json.Marshal(report)))
	if !report.Passed || len(report.Warnings) > 0 || strings.Contains(text, " setup ") || !strings.Contains(text, `"estates":[]`) {
		t.Errorf("%s\n%v", text, report.Warnings)
	}
	if m := f.asked.Matching; m == nil || m.AcceptProposals || m.IgnoreTags || m.ForImportBlocks || f.asked.Estate != "" {
		t.Errorf("the recovery got %+v", f.asked)
	}
}

func TestRehearsalCountsAndJudgesDecisions(t *testing.T) {
	const proposed = match.StatusProposed
	report := enterUntagged(t,
		matched("a", match.StatusIdentified, "a", ""), matched("b", proposed, "b", "b"), matched("c", proposed, "c", "b"),
		matched("d", proposed, "stranger", "b"), matched("e", proposed, "e", "e"), matched("f", match.StatusAmbiguous, "", ""),
		matched("z", match.StatusIdentified, "stranger", ""),
	).run()
	want := Rehearsal{Proposed: 4, Decisions: 2, WrongProposals: 1, Ambiguous: 1, TagsWouldSave: 6, setup: report.Rehearsal.setup}
	if report.Passed || *report.Rehearsal != want || report.Counts["missing"] != 5 || report.Counts["wrong"] != 1 {
		t.Errorf("got %+v and %v", report.Rehearsal, report.Counts)
	}
	text := strings.Join(strings.Fields(report.Summary()), " ")
	rest := text
	for _, part := range []string{
		"1 of 7", "1 found, 5 need a decision, 0 absent", "1 wrong", "2 proposals would settle 4", "up to 6 more", "wrong aws_sns_topic.z",
		"needs a decision aws_sns_topic.b", "is the right resource", "follows from this: aws_sns_topic.c.",
		"proposed as " + faketopics.ARN("stranger"), "WRONG", "needs a decision aws_sns_topic.f", "setup -estate NAME",
	} {
		var found bool
		if _, rest, found = strings.Cut(rest, part); !found || strings.Contains(text, " mark ") {
			t.Fatalf("%q is missing or out of order:\n%s", part, report.Summary())
		}
	}
	byType := report.ByType(nil)
	if !strings.Contains(byType, "| proposed, wrong | 1 |") || strings.Contains(byType, "aws_sns_topic.") || strings.Contains(byType, "arn:") {
		t.Error(byType)
	}
}

func TestProposalWithASensitiveIDIsJudgedButNotShown(t *testing.T) {
	for topic, want := range map[string]Verdict{"a": RightProposal, "hidden": WrongProposal} {
		f := enterUntagged(t, matched("a", match.StatusAmbiguous, "", ""))
		accepted := matched("a", match.StatusProposed, string(report.Sensitive), "a")
		accepted.Match.Accepted, accepted.UnredactedID = true, faketopics.ARN(topic)
		f.recovered.AddProposals(&report.Result{Instances: []report.Instance{accepted}})
		r := f.run()
		if text := r.Summary() + string(must(json.Marshal(r))); r.Instances[0].Proposal != want || strings.Contains(text, "hidden") {
			t.Errorf("for the topic %s, got %s", topic, text)
		}
	}
}

func TestIgnoreTagsRehearsesImportInAnEstate(t *testing.T) {
	f := enter(t, wrappedTopic)
	f.IgnoreTags = true
	f.recovers("", matched("a", match.StatusAmbiguous, "", ""))
	text := f.run().Summary()
	if m := f.asked.Matching; m == nil || !m.IgnoreTags || strings.Contains(text, " setup ") || !strings.Contains(text, "1 needs a decision") {
		t.Errorf("the recovery got %+v:\n%s", m, text)
	}
}

func TestDrillRepeatsItsVariablesForSetup(t *testing.T) {
	f := enterUntagged(t, matched("a", match.StatusAmbiguous, "", ""))
	file := must(filepath.Abs("p.tfvars"))
	dir := filepath.Dir(file)
	f.Commands = advice.NewCommands(f.cli.In(dir), "", []tfcli.Option{{Name: "var-file", Value: "p.tfvars"}})
	if text := f.run().Summary(); !strings.Contains(text, "NAME -tags-only -write -var-file="+file+" "+dir) {
		t.Error(text)
	}
}
