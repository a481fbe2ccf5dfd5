package command

import (
	"io"
	"os"
	"strings"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/backend"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/match"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/problem"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/report"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/source"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfcli"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfstate"
)

func TestImportRejectsBadOptions(t *testing.T) {
	enterInitialized(t, map[string]string{
		"main.tf": `resource "aws_sns_topic" "a" {}`, "empty": "", "cut": topicState("a")[:40], "sound": topicState("a"),
		"bare": `{"version":4,"resources":[]}`, "encrypted": `{"encrypted_data":"x"}`,
	})
	for args, want := range map[string]string{
		"-exclude-state=empty":                     "would exclude nothing",
		"-exclude-state=sound -exclude-state=bare": "would exclude nothing",
		"-exclude-state=cut":                       "-exclude-state cut:",
		"-exclude-state=encrypted":                 "decrypts",
		"-exclude-state=absent":                    "no such file",
		"-exclude-state=-":                         "expected a file name",
		"-orphans":                                 "needs -state-out",
		"-orphans -state-out=new":                  "needs an estate",
		"-state-out=sound":                         "never overwritten",
		"-html=absent/page.html":                   "cannot write",
	} {
		if out, errs := must(t, Failed, append([]string{"import"}, strings.Fields(args)...)...); out != "" || !strings.Contains(errs, want) {
			t.Errorf("%s printed %q and %s", args, out, errs)
		}
	}
}

func TestRecoverWithoutTagsNamesImport(t *testing.T) {
	enterInitialized(t, map[string]string{"main.tf": `resource "aws_sns_topic" "a" {}`, "a.tfvars": ""})
	t.Setenv(ownership.EstateVariable, "")
	if _, errs := must(t, Failed, "recover", "-write", "-var-file=a.tfvars", "-state-out=new"); !strings.Contains(errs,
		program+" import -state-out=new -var-file=") {
		t.Error(errs)
	}
	if _, errs := must(t, Findings, "recover", "-estate=shop"); !strings.Contains(errs, program+" import -write -estate=shop") {
		t.Error(errs)
	}
}

// reportImport prints a result as an import with these options does, and returns the status and stderr.
func reportImport(t *testing.T, stdout io.Writer, out *rebuilt, args ...string) (int, string) {
	t.Helper()
	var errs strings.Builder
	c := &importCommand{}
	r := newRunner(c, stdout, &errs)
	noErrors(t, r.parse(args))
	status, err := c.report(r.in, out, c.newNextSteps(r.in, tfcli.CLI{Dir: r.in.dir}, ownership.Owner{Anywhere: c.anywhere}, out.Backend))
	noErrors(t, err)
	return status, errs.String()
}

func matched(status match.Status, findings ...backend.Finding) *rebuilt {
	i := report.Instance{Address: "aws_vpc.main", ID: "vpc-1", Outcome: problem.Missing}
	i.Match = &report.Match{Status: status, Target: source.Target{ImportID: "vpc-1"}, Decision: i.Address}
	if status == match.StatusIdentified {
		i.Outcome = problem.Recovered
	}
	return &rebuilt{Result: &report.Result{Instances: []report.Instance{i}}, Backend: &backend.Stored{Findings: findings}}
}

func commandsOf(out *rebuilt) string {
	var all []string
	for _, s := range out.Steps {
		all = append(all, s.Commands...)
	}
	return strings.Join(all, "; ")
}

func TestNextRoundAppendsToTheFileOfThisOne(t *testing.T) {
	enter(t, map[string]string{"infra/main.tf": ""})
	file, err := os.Create("infra/found it.tf")
	noErrors(t, err)
	out := matched(match.StatusProposed)
	status, errs := reportImport(t, file, out, "-exclude-state", "other.json", "infra")
	noErrors(t, file.Close())
	const want = program + " import -exclude-state=other.json infra >> 'infra/found it.tf'"
	if status != Findings || commandsOf(out) != want || !strings.Contains(errs, "does not prove ownership") {
		t.Errorf("status %d:\n%s", status, errs)
	}
}

func TestStepsOfImport(t *testing.T) {
	enter(t, nil)
	const again = program + " import >> imports.tf"
	harmed := matched(match.StatusProposed)
	harmed.Instances[0].Match.NoBlock = "The next apply would replace it."
	withState := func(status match.Status) *rebuilt {
		out := matched(status)
		out.File, out.state = "new", &tfstate.File{}
		return out
	}
	for name, c := range map[string]struct {
		out        *rebuilt
		args, want string
	}{
		"JSON is no configuration": {matched(match.StatusIdentified), "-json", again + "; tofu plan"},
		"no plan before an answer": {matched(match.StatusProposed), "", again + "; " + again},
		"no plan against an unrelated state": {
			matched(match.StatusIdentified, backend.Finding{Kind: backend.Unrelated}), "",
			program + " import -state-out=imported.tfstate >> imports.tf",
		},
		"no blocks that cost a resource": {harmed, "", program + " import -state-out=imported.tfstate >> imports.tf"},
		"no tags without an estate":      {withState(match.StatusIdentified), "-state-out=new -anywhere", "tofu state push new; tofu plan"},
		"no push before an answer": {
			withState(match.StatusProposed), "-state-out=new",
			strings.Repeat("; rm -f new && "+program+" import -state-out=new >> imports.tf", 2)[2:],
		},
	} {
		if reportImport(t, io.Discard, c.out, strings.Fields(c.args)...); commandsOf(c.out) != c.want {
			t.Errorf("%s: got %s, want %s", name, commandsOf(c.out), c.want)
		}
	}
}

func TestImportNamesTheDeployment(t *testing.T) {
	enter(t, nil)
	out := matched(match.StatusIdentified)
	out.Searched, out.Backend.Location = []report.Place{{Account: "111", Region: "eu-west-1"}}, "s3://states/env:/qa/shop"
	_, errs := reportImport(t, io.Discard, out, "-html", "page.html")
	page, err := os.ReadFile("page.html")
	noErrors(t, err)
	for _, text := range []string{errs, string(page)} {
		if !strings.Contains(text, "Searched the account 111 in eu-west-1, for the state at s3://states/env:/qa/shop.") {
			t.Error(text)
		}
	}
}

func TestAdviceSharedWithRecoverNamesImport(t *testing.T) {
	enter(t, nil)
	out := matched(match.StatusIdentified, backend.Finding{Kind: backend.Locked})
	out.File, out.state = "new", &tfstate.File{}
	out.Instances = append(out.Instances, report.Instance{Address: "random_id.a", Outcome: problem.Missing},
		report.Instance{Address: "random_id.b", Outcome: problem.Missing, FollowsFrom: "random_id.a"})
	_, errs := reportImport(t, io.Discard, out, "-state-out=new")
	errs = strings.Join(strings.Fields(errs), " ")
	for _, want := range []string{"run import again for what follows", "before you run import again", "run import again if you still"} {
		if !strings.Contains(errs, want) {
			t.Errorf("%q is missing from: %s", want, errs)
		}
	}
}
