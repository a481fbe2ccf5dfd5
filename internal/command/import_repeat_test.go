package command

import (
	"os"
	"strings"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/match"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/problem"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/report"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/source"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfstate"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/tier"
)

// appendImport prints a result into a file as >> does. It returns the file's text and the step that asks for answers.
func appendImport(t *testing.T, path string, out *rebuilt, args ...string) (text, request string) {
	t.Helper()
	file, err := os.OpenFile(path, os.O_APPEND|os.O_CREATE|os.O_WRONLY, 0o600)
	noErrors(t, err)
	reportImport(t, file, out, args...)
	content, err := os.ReadFile(path)
	noErrors(t, err, file.Close())
	for _, s := range out.Steps {
		if strings.Contains(s.Text, "uncomment") {
			request = s.Text
		}
	}
	return string(content), request
}

// undecided has a proposal, a blocked instance, and an instance with these candidates.
func undecided(candidates ...string) *rebuilt {
	out := matched(match.StatusProposed)
	disk := report.Instance{Address: "aws_ebs_volume.disk", Outcome: problem.Missing, Match: &report.Match{Status: match.StatusAmbiguous}}
	for _, id := range candidates {
		disk.Match.Candidates = append(disk.Match.Candidates, report.Candidate{ID: id, Target: source.Target{ImportID: id}})
	}
	out.Instances = append(out.Instances, disk, report.Instance{Address: "aws_db_instance.db", Match: &report.Match{
		Status: match.StatusIdentified, Target: source.Target{ImportID: "db-1"}, NoBlock: "It waits.", Waits: true,
	}})
	return out
}

func TestNoCommentedBlockIsAppendedTwice(t *testing.T) {
	enter(t, nil)
	first, _ := appendImport(t, "imports.tf", undecided("vol-1"))
	edited := strings.NewReplacer("\n", "\r\n", "# ", "//").Replace(first)
	write(t, "imports.tf", edited)
	withState := undecided("vol-1")
	withState.File, withState.state = "new", &tfstate.File{}
	appendImport(t, "imports.tf", withState, "-state-out=new")
	if text, _ := appendImport(t, "imports.tf", undecided("vol-1")); text != edited {
		t.Errorf("the same result has added to the file:\n%s", text)
	}
	text, _ := appendImport(t, "imports.tf", undecided("vol-1", "vol-10"))
	for _, id := range []string{"vpc-1", "db-1", "vol-1", "vol-10"} {
		if n := strings.Count(text, `id = "`+id+`"`); n != 1 {
			t.Errorf("%s has %d blocks:\n%s", id, n, text)
		}
	}
}

func TestStepAsksOnlyForOpenChoicesWhereTheyAre(t *testing.T) {
	enter(t, nil)
	appendImport(t, "first.tf", undecided("vol-1"))
	accepted := undecided("vol-1")
	accepted.Instances[0].Match.Accepted = true
	text, step := appendImport(t, "second.tf", accepted, "-accept-proposals")
	if !strings.Contains(text, "\n  to = aws_vpc.main") || !strings.HasPrefix(step, "In first.tf, ") ||
		!strings.Contains(step, "at most one for each: aws_ebs_volume.disk.") {
		t.Errorf("%s\n%s", step, text)
	}
}

func TestBrokenConfigurationIsNotBlamedOnTheBackend(t *testing.T) {
	tier.Needs(t, tier.Test)
	const failing = "#!/bin/sh\nprintf 'Error: Duplicate import configuration\\n\\n  on main.tf line 1:\\n' >&2\nexit 1\n"
	enterInitialized(t, map[string]string{
		"main.tf": `resource "aws_sns_topic" "a" {}`, "bin/tofu": failing, "terraform.tfstate": `{"encrypted_data":"x"}`, "empty": "",
	})
	for _, command := range []string{"import", "import -state=empty", "recover -estate=shop -state-out=new", "drill", "mark -estate=shop"} {
		_, errs := must(t, Failed, strings.Fields(command)...)
		if !strings.Contains(errs, "Configuration does not load") || !strings.Contains(errs, "main.tf line 1") ||
			!strings.Contains(errs, "Keep one import block") || strings.Contains(errs, "credentials") {
			t.Errorf("%s: %s", command, errs)
		}
	}
}
