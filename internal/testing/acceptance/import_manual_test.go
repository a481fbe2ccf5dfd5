package acceptance

import (
	"context"
	"errors"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/testing/terminal"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/tier"
)

// sayYesInTerminal runs a command line in a pseudo-terminal, and chooses "Yes" in each menu. The result's Stdout is what the
// terminal shows at the end. screens has what it showed at each menu, because the command erases its questions.
func sayYesInTerminal(t *testing.T, w *Workspace, line string) (r Result, screens []string) {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), commandLimit)
	defer cancel()
	path := filepath.Dir(w.program(own)) + ":" + filepath.Dir(w.CLI.Path)
	command := exec.CommandContext(ctx, "sh", "-c", `PATH="$0:$PATH"; exec `+line, path)
	command.Dir, command.Env = w.Dir, w.environment()
	if w.usesStandIn() {
		must(t, w.pool.Prepare(w.Dir, nil, command.Env))
	}
	session, err := terminal.Start(command)
	must(t, err)
	defer session.Close()
	for {
		err := session.Until(ctx, func(text string) bool { return terminal.Selected(text) != "" })
		if errors.Is(err, terminal.ErrEnded) {
			break
		}
		must(t, err)
		screens = append(screens, session.Screen())
		must(t, session.Choose(ctx, "Yes"))
	}
	status, err := session.Wait(ctx)
	must(t, err)
	return Result{Command: line, Exit: status, Stdout: session.Transcript()}, screens
}

// TestImportManual runs every command of the guide "Import and recover" on its example, and those of "How import finds resources".
func TestImportManual(t *testing.T) {
	tier.Needs(t, tier.CI)
	eachCLI(t, func(t *testing.T, w *Workspace) {
		page, err := os.ReadFile(filepath.Join(w.Root, "templates", "guides", "import.md.tmpl"))
		must(t, err)
		code := string(regexp.MustCompile("(?s)```terraform\n(.*?)```").FindSubmatch(page)[1])
		inConsole := strings.NewReplacer(`"shop"`, `"shop-vpc"`, `= "web"`, "= \"web\"\n  description = \"Web servers\"").Replace(code)
		plantDecoys(t, w)
		must(t, w.Write("network.tf", inConsole))
		startAWS(t, w, bare, AWSBlock(), "")
		w.Env = append(w.Env, "TF_CLI_ARGS_apply=-auto-approve", "TF_CLI_ARGS_plan=-no-color")
		w.Apply(t.Context()).Must(t)
		guide, want, mark := readGuideCommands(t, w.Root, "import", "matching"), ids(t, w), w.Proxy.Mark()

		must(t, w.ForgetState())
		must(t, w.Write("network.tf", code))
		guide.run(t, w, "Import the resources").MustSay(t, `description: not set; AWS has "Web servers"`, "Added 3 instances", "No changes.")
		mustHaveIDs(t, w, want)
		guide.run(t, w, "Rehearse it")
		original, err := w.StateText()
		must(t, err)

		must(t, w.ForgetState())
		guide.run(t, w, "Recover a lost state").MustSay(t, "No changes.")
		mustHaveIDs(t, w, want)

		// The second command pushes the resources that the blocks of the first one name.
		must(t, w.ForgetState())
		guide.run(t, w, "Import in a pipeline")
		mustHaveIDs(t, w, want)
		if blocks := workspaceFile(t, w, importsFile); strings.Count(blocks, "\nimport {") != len(want) {
			t.Errorf("the file lacks an import block:\n%s", blocks)
		}
		must(t, os.Remove(filepath.Join(w.Dir, importsFile)))

		must(t, w.ForgetState())
		guide.run(t, w, "Import blocks by hand")
		uncomment(t, w, "aws_vpc.main", want["aws_vpc.main"])
		guide.run(t, w, "Answer in the file").MustSay(t, "3 to import, 0 to add")
		mustHaveIDs(t, w, want)

		must(t, w.ForgetState())
		guide.run(t, w, "Write a state file").MustSay(t, "No changes.")
		mustHaveIDs(t, w, want)

		must(t, w.ForgetState())
		must(t, w.Write("staging.json", original))
		const exclusion = "Leave out another configuration's resources"
		readOnly(t, w, 1, guide[exclusion][0]+" -auto-approve").MustSay(t, "0 found", "staging.json")
		delete(guide, exclusion)
		if w.MustNotWrite(t, mark); len(guide) > 0 {
			t.Errorf("these sections have commands that this test does not run: %q", slices.Sorted(maps.Keys(guide)))
		}
	})
}
