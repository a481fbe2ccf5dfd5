package acceptance

import (
	"encoding/json"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/testing/tier"
)

const importsFile = "imports.tf"

// readOnly runs a command line that must write nothing to AWS, and checks its exit status.
func readOnly(t *testing.T, w *Workspace, exit int, line string) Result {
	t.Helper()
	mark := w.Proxy.Mark()
	r := runInShell(t, w, line)
	w.MustNotWrite(t, mark)
	if t.Logf("$ %s\n%s%s", line, r.Stdout, r.Stderr); r.Exit != exit {
		t.Fatalf("exit status %d, want %d", r.Exit, exit)
	}
	return r
}

// importSteps returns the commands of the steps that import has printed on stderr.
func importSteps(t *testing.T, r Result) string {
	t.Helper()
	r.Stdout = r.Stderr
	return "set -e\n" + printedSteps(t, r)
}

// uncomment answers a decision as a user does, in the last block that offers a resource for an address.
func uncomment(t *testing.T, w *Workspace, address, id string) {
	t.Helper()
	text := workspaceFile(t, w, importsFile)
	block := regexp.MustCompile(`# import \{\n#   to = ` + regexp.QuoteMeta(address) + `\n#   id = "` + regexp.QuoteMeta(id) + `[^"]*"\n# \}`)
	all := block.FindAllStringIndex(text, -1)
	if len(all) == 0 {
		t.Fatalf("%s is not offered for %s:\n%s", id, address, text)
	}
	start, end := all[len(all)-1][0], all[len(all)-1][1]
	must(t, w.Write(importsFile, text[:start]+strings.ReplaceAll(text[start:end], "# ", "")+text[end:]))
}

func newStage(t *testing.T, w *Workspace, stage string) *Workspace {
	t.Helper()
	w = w.NewWorkspace(w.CLI, t.TempDir())
	w.TakeAWS(bare)
	must(t, w.CopyEstate(filepath.Join("testdata", "import")))
	must(t, w.Write("provider.tf", AWSBlock()))
	must(t, w.Write("terraform.tfvars", `stage = "`+stage+`"`))
	w.Init(t.Context()).Must(t)
	return w
}

func TestImportBesideAnotherDeployment(t *testing.T) {
	tier.Needs(t, tier.CI)
	withCLI(t, func(t *testing.T, w *Workspace) {
		plantDecoys(t, w)
		ctx, staging, prod := t.Context(), newStage(t, w, "staging"), newStage(t, w, "prod")
		staging.Apply(ctx).Must(t)
		if r := readOnly(t, prod, 1, "terraform-provider-estate import -accept-proposals"); strings.Contains(r.Stdout, "\nimport {") {
			t.Fatal("resources of the other deployment would be imported")
		}

		prod.Apply(ctx).Must(t)
		want := ids(t, prod)
		mustRehearseImport(t, prod)
		for _, options := range []string{"", "-state-out new.tfstate"} {
			must(t, prod.ForgetState())
			must(t, os.RemoveAll(filepath.Join(prod.Dir, importsFile)))
			line := "terraform-provider-estate import " + options + " >> " + importsFile
			first := readOnly(t, prod, 1, line)
			if !strings.Contains(workspaceFile(t, prod, importsFile), ids(t, staging)["aws_ebs_volume.scratch"]) {
				t.Error("the other volume is not among the candidates")
			}
			for _, address := range []string{"aws_vpc.main", "aws_ebs_volume.scratch"} {
				uncomment(t, prod, address, want[address])
			}
			first.MustSay(t, "uncomment the right blocks in "+importsFile, "terraform-provider-estate import -write")
			must(t, os.RemoveAll(filepath.Join(prod.Dir, "new.tfstate")))
			second := readOnly(t, prod, 0, line)
			if plan := readOnly(t, prod, 0, importSteps(t, second)); options == "" {
				plan.MustSay(t, "13 to import, 0 to add, 0 to change, 0 to destroy")
				mark := prod.Proxy.Mark()
				prod.Apply(ctx).Must(t)
				prod.MustNotWrite(t, mark)
			}
			mustHaveIDs(t, prod, want)
			prod.Plan(ctx).MustBeEmpty(t)
		}
	})
}

// The schema makes a parameter's value sensitive, so that an import marks it. Only an apply marks the description.
func TestImportPredictsThatAnApplyMarksSensitiveValues(t *testing.T) {
	eachCLI(t, func(t *testing.T, w *Workspace) {
		plantDecoys(t, w)
		startAWS(t, w, bare, AWSBlock(), `
resource "aws_ssm_parameter" "p" {
  for_each    = { plain = "text", marked = sensitive("text") }
  name        = each.key
  type        = "String"
  value       = "value"
  description = each.value
}`)
		w.Apply(t.Context()).Must(t)
		must(t, w.ForgetState())
		readOnly(t, w, 0, "terraform-provider-estate import >> "+importsFile).
			MustSay(t, "2 to import, 1 to update", `aws_ssm_parameter.p["marked"] (marked): no value changes`)
		w.Plan(t.Context()).MustSay(t, "2 to import, 0 to add, 1 to change")
	})
}

// mustRehearseImport checks that a drill of testdata/import predicts the decisions.
func mustRehearseImport(t *testing.T, w *Workspace) {
	t.Helper()
	var out struct {
		Drill struct {
			Estates        []string
			Counts, Import map[string]int
		}
	}
	must(t, json.Unmarshal([]byte(readOnly(t, w, 1, "terraform-provider-estate drill -json").Stdout), &out))
	want := map[string]int{"proposed": 10, "decisions": 1, "wrong_proposals": 0, "ambiguous": 1, "tags_would_save": 11}
	if d := out.Drill; !maps.Equal(d.Import, want) || d.Counts["recovered"] != 2 || len(d.Estates) > 0 {
		t.Errorf("the drill reports %+v", d)
	}
}
