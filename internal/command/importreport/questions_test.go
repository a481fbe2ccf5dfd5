package importreport

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/match"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/problem"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/report"
)

func question(address string, number int, waitsFor string, candidates ...report.Candidate) report.Instance {
	return instance(address, match.StatusAmbiguous, "", func(i *report.Instance) {
		i.Match.Question, i.Match.WaitsFor, i.Match.Candidates = number, waitsFor, candidates
	})
}

func waitingFor(address, other string) report.Instance {
	return instance(address, match.StatusUnknown, "", func(i *report.Instance) { i.Match.WaitsFor = other })
}

// outputs returns the summary, the blocks and the page, and checks that the page has each instance once.
func outputs(t *testing.T, instances ...report.Instance) (summary, blocks, page string) {
	t.Helper()
	r, path, rows := New(&report.Result{Instances: instances}, false), filepath.Join(t.TempDir(), "page.html"), 0
	for _, group := range r.Page().Groups {
		rows += group.Size()
	}
	if err := r.Page().WriteFile(path); err != nil || rows != len(instances) {
		t.Fatalf("%d rows, %v", rows, err)
	}
	text, _ := os.ReadFile(path)
	return summaryOf(r), r.Blocks(), string(text)
}

func summaryOf(r *Report) string {
	parts := slices.Concat([]string{r.Headline()}, Uncounted(r.Instances), r.Replacements())
	followers, folded := r.Followers()
	for _, standing := range report.Standings() {
		if entries := r.Open(standing, followers, folded); len(entries) > 0 {
			parts = append(append(parts, OpenHeading(standing)), entries...)
		}
	}
	return strings.Join(slices.Concat(parts, r.Withheld(followers), r.Updates()), "\n")
}

func TestQuestionsComeInTheirOrder(t *testing.T) {
	best := candidate("vpc-2", `tags.Name = "project"`)
	best.Reasons, best.Differences = []string{"It has your subnets."}, []string{"tags.Name"}
	best.Values = []report.Difference{{Argument: "tags", Parts: []report.Part{{Path: "tags.Name", Values: report.Values{Configured: "main", Live: "project"}}}}}
	vpc := question("aws_vpc.main", 1, "", best, candidate("vpc-1"))
	vpc.Match.Settles = 3
	summary, blocks, page := outputs(t,
		question("aws_a.later", 2, "aws_vpc.main", candidate("later-1")), question("aws_b.key", 3, "", candidate("key-1")),
		waitingFor("aws_c.subnet", "aws_vpc.main"), waitingFor("aws_d.route", "aws_c.subnet"), waitingFor("aws_e.part", "aws_f.proposed"),
		proposal("aws_f.proposed", "f", "aws_f.proposed", 1), waitingFor("aws_g.stray", "aws_x.unlisted"), vpc)
	inOrder(t, words(summary), "8 need a decision", "an apply tries to create it", "aws_e.part waits for the answer about aws_f.proposed",
		"1. Which resource is aws_vpc.main? 3 instances wait", `vpc-2. It has tags.Name = "project". It has your subnets.`,
		`tags.Name: configured "main", live "project"`, "vpc-1", "aws_c.subnet, aws_d.route wait for the answer about aws_vpc.main",
		"2. Which resource is aws_b.key?", "3. aws_a.later has 1 candidate. Answer aws_vpc.main first.", "aws_g.stray", "about aws_x.unlisted")
	if strings.Contains(summary, "Not checked") || strings.Contains(summary, "later-1") || strings.Count(summary, "aws_c.subnet") != 1 {
		t.Error(summary)
	}
	inOrder(t, words(blocks), "Question 1 of 3: aws_vpc.main", "3 instances wait", "If no candidate is right", "It has your subnets.",
		`live "project"`, `id = "vpc-2"`, `id = "vpc-1"`, "Question 2 of 3: aws_b.key", "Question 3 of 3", "about aws_vpc.main first", `"later-1"`)
	inOrder(t, page, "aws_e.part", "1. Which resource is aws_vpc.main?", "It has your subnets.", "tags.Name:", "aws_c.subnet",
		"waits for the answer about aws_vpc.main", "aws_b.key", "aws_a.later")
}

func TestCandidateWithoutATargetHasNoBlock(t *testing.T) {
	i := question("aws_a.a", 1, "", report.Candidate{ID: "far", Reasons: []string{"It is in another region."}})
	_, blocks, _ := outputs(t, i)
	r := New(&report.Result{Instances: []report.Instance{i}}, false)
	if !strings.Contains(blocks, "another region") || strings.Contains(blocks, "import {") || r.HasChoices() {
		t.Error(blocks)
	}
	if r.Remember(map[string]string{"imports.tf": blocks}); r.Blocks() != "" {
		t.Errorf("the next run repeats %s", r.Blocks())
	}
}

func TestOwnedResourceIsNotCalledSafeToCreate(t *testing.T) {
	for name, edit := range map[string]func(*report.Instance){
		"cause": func(i *report.Instance) { i.Cause = problem.OtherOwner },
		"candidate": func(i *report.Instance) {
			i.Match.Candidates = []report.Candidate{{ID: "a", Owner: "A stack manages it."}}
		},
	} {
		summary, _, _ := outputs(t, instance("aws_a.a", match.StatusAbsent, "", edit))
		if !strings.Contains(summary, "1 needs a decision") || !strings.Contains(summary, "Do not let") || strings.Contains(summary, "can create") {
			t.Errorf("%s: %s", name, summary)
		}
	}
	summary, _, _ := outputs(t, instance("aws_a.a", match.StatusAbsent, ""))
	inOrder(t, summary, "1 absent", "an apply can create these")
}

func TestEachOutputHasTheValues(t *testing.T) {
	long := strings.Repeat("x", 500)
	edit := func(i *report.Instance) {
		i.Replace, i.Values = true, []report.Difference{
			{Argument: "description", Replaces: true, Values: report.Values{Default: "Managed", Live: "wizard\nimport {"}},
			{Argument: "force_destroy", Kind: report.NotReturned, Service: "AWS", Values: report.Values{Configured: true}},
			{Argument: "vpc_id", Kind: report.NotKnown, Values: report.Values{Live: "vpc-1"}, DependsOn: []string{"aws_vpc.main"}},
			{Argument: "records", Parts: []report.Part{{Path: "records", Member: true, Values: report.Values{Live: "spf"}}}},
			{Argument: "text", Values: report.Values{Configured: long + "ours", Live: long + "theirs"}},
		}
	}
	proposed := proposal("aws_a.a", "a", "aws_a.a", 1)
	edit(&proposed)
	for _, i := range []report.Instance{instance("aws_a.a", match.StatusIdentified, "a", edit), proposed} {
		summary, blocks, page := outputs(t, i)
		for _, text := range []string{summary, blocks, page} {
			inOrder(t, text, "description (FORCES REPLACEMENT)", "configured not set (default ", `wizard\nimport {`, "only the live resource has", "spf",
				"xours", "xtheirs", "creates or replaces aws_vpc.main", "vpc-1", "not stored or returned by AWS", "force_destroy = true")
		}
		if strings.Contains(summary+blocks, long) || len(imports(t, uncommented(blocks))) != 1 {
			t.Error(summary, blocks)
		}
	}
}
