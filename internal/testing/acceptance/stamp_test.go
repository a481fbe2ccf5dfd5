package acceptance

import (
	"bytes"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/command"
)

// saysAddress are the lines by which a configuration says its addresses.
var saysAddress = regexp.MustCompile(`(?m)^ +tofu_(address|key|module) *= .*\n`)

// TestStampedEstate applies the example estate as it is published, takes all that says an address out of the configuration and has it
// stamped: the plan against the state of before is empty, and there is nothing more to stamp.
func TestStampedEstate(t *testing.T) {
	withCLI(t, func(t *testing.T, w *Workspace) {
		must(t, w.CopyEstate(filepath.Join(examplesDir, "estates", "web")))
		w.Env = append(w.Env, "TF_VAR_name=stamp-"+w.Account) // names of buckets are those of all accounts
		w.Init(t.Context()).Must(t)
		w.Apply(t.Context()).Must(t)
		configuration := os.DirFS(w.Dir)
		for _, files := range []string{"*.tf", "*/*.tf"} {
			names, err := fs.Glob(configuration, files)
			must(t, err)
			for _, name := range names {
				text, err := fs.ReadFile(configuration, name)
				must(t, err)
				must(t, w.Write(name, saysAddress.ReplaceAllString(string(text), "")))
			}
		}
		w.Plan(t.Context()).MustFail(t)
		stamp := func(arguments ...string) {
			t.Helper()
			var out, errs bytes.Buffer
			if status := command.Run(append(append([]string{"stamp"}, arguments...), w.Dir), &out, &errs); status != command.Fine || errs.Len() > 0 {
				t.Fatalf("%v returned %d\n%s%s", arguments, status, out.String(), errs.String())
			}
		}
		stamp("-override", "-write")
		stamp("-override")
		w.Plan(t.Context()).MustBeEmpty(t)
		generated, err := filepath.Glob(filepath.Join(w.Dir, "*", "estate_override.tf"))
		must(t, err)
		for _, name := range append(generated, filepath.Join(w.Dir, "estate_override.tf")) {
			must(t, os.Remove(name))
		}
		stamp("-write")
		stamp()
		w.Plan(t.Context()).MustBeEmpty(t)
	})
}

func TestAdviceForARenamedBlockKeepsTheResource(t *testing.T) {
	withCLI(t, func(t *testing.T, w *Workspace) {
		const block = `resource "estate_vpc" "NAME" {
  tofu_address = "estate_vpc.old"
  cidr_block   = "10.0.0.0/16"
}
`
		start(t, w, "shop", strings.Replace(block, "NAME", "old", 1))
		w.Apply(t.Context()).Must(t)
		id := ids(t, w)["estate_vpc.old"]
		must(t, w.Write("main.tf", strings.Replace(block, "NAME", "new", 1)))
		warnings := w.Plan(t.Context()).Warnings()
		at := slices.IndexFunc(warnings, func(d Diagnostic) bool { return d.Summary == "Address of another block" })
		if at < 0 {
			t.Fatalf("the warnings are %v", warnings)
		}
		must(t, w.Write("moved.tf", movedBlockIn(warnings)))
		followStampAdvice(t, w, warnings[at].Detail)
		if _, err := os.Stat(filepath.Join(w.Dir, "estate_override.tf")); err == nil {
			t.Error("the advice wrote an override file, and left the old address in the block")
		}
		w.Apply(t.Context()).Must(t)
		mustHaveIDs(t, w, map[string]string{"estate_vpc.new": id})
		mustAgree(t, w, "shop")
	})
}

func TestAdviceAfterASecondRenameContinuesTheMoves(t *testing.T) {
	withCLI(t, func(t *testing.T, w *Workspace) {
		block := func(name string) string {
			return `resource "estate_vpc" "` + name + `" {
  count        = 1
  tofu_address = "estate_vpc.a"
  tofu_key     = count.index
  cidr_block   = "10.0.0.0/16"
}
`
		}
		advisedMove := func() string {
			return movedBlockIn(w.Plan(t.Context()).MustSay(t, "Address of another block").Warnings())
		}
		start(t, w, "shop", block("a"))
		w.Apply(t.Context()).Must(t)
		id := ids(t, w)["estate_vpc.a[0]"]
		for _, name := range []string{"b", "c"} { // tofu_address is never corrected
			must(t, w.Write("main.tf", block(name)))
			must(t, w.Write("moved_"+name+".tf", advisedMove()))
			if again := advisedMove(); again != "" {
				t.Errorf("with the move to %s in place, the plan advises %s", name, again)
			}
			w.Apply(t.Context()).Must(t)
			mustHaveIDs(t, w, map[string]string{"estate_vpc." + name + "[0]": id})
		}
	})
}

func TestAdviceForARenamedNamedResource(t *testing.T) {
	withCLI(t, func(t *testing.T, w *Workspace) {
		const block = `resource "estate_cloudwatch_log_group" "NAME" {
  tofu_address = "estate_cloudwatch_log_group.NAME"
  name         = "/shop/err"
}
`
		start(t, w, "shop", strings.ReplaceAll(block, "NAME", "old"))
		w.Apply(t.Context()).Must(t)
		must(t, w.Write("main.tf", strings.ReplaceAll(block, "NAME", "new")))
		must(t, w.Write("moved.tf", movedBlockIn(w.Plan(t.Context()).MustFail(t, "Resource has another owner").Errors())))
		w.Apply(t.Context()).Must(t)
		mustHaveIDs(t, w, map[string]string{"estate_cloudwatch_log_group.new": "/shop/err"})
		mustAgree(t, w, "shop")
	})
}

func TestAdviceForAModuleWithTwoCallsGivesEachItsAddress(t *testing.T) {
	withCLI(t, func(t *testing.T, w *Workspace) {
		must(t, w.Write("net/main.tf", `terraform {
  required_providers {
    estate = { source = "tofu-estate/estate" }
  }
}
resource "estate_vpc" "main" {
  tofu_address = "estate_vpc.main"
  cidr_block   = "10.0.0.0/16"
}
`))
		start(t, w, "shop", "module \"a\" {\n  source = \"./net\"\n}\nmodule \"b\" {\n  source = \"./net\"\n}\n")
		errs := w.Plan(t.Context()).Errors()
		if len(errs) == 0 || errs[0].Summary != "Duplicate address" {
			t.Fatalf("the errors are %v", errs)
		}
		followStampAdvice(t, w, errs[0].Detail)
		w.Apply(t.Context()).Must(t)
		mustAgree(t, w, "shop")
	})
}

// movedBlockIn returns the first moved block that the diagnostics advise, or "".
func movedBlockIn(diags []Diagnostic) string {
	for _, d := range diags {
		if block := regexp.MustCompile(`moved \{[^}]*\}`).FindString(d.Detail); block != "" {
			return block + "\n"
		}
	}
	return ""
}

// followStampAdvice runs the first stamp command in the detail of a diagnostic.
func followStampAdvice(t *testing.T, w *Workspace, detail string) {
	t.Helper()
	args := strings.Fields(regexp.MustCompile(`stamp( -\w+)+`).FindString(detail))
	var out bytes.Buffer
	if command.Run(append(args, w.Dir), &out, &out) != command.Fine {
		t.Fatalf("following %q: %s", detail, out.String())
	}
}
