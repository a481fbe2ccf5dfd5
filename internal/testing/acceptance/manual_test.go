package acceptance

import (
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/testing/faultproxy"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/tier"
)

var shellBlock = regexp.MustCompile("(?s)```shell\n(.*?)\n```")

// guideCommands has the lines of the guides' shell blocks that have not run yet, by section heading.
type guideCommands map[string][]string

func readGuideCommands(t *testing.T, root string, guides ...string) guideCommands {
	t.Helper()
	commands := guideCommands{}
	for _, guide := range guides {
		text, err := os.ReadFile(filepath.Join(root, "templates", "guides", guide+".md.tmpl"))
		must(t, err)
		for section := range strings.SplitSeq(string(text), "\n## ") {
			heading, _, _ := strings.Cut(section, "\n")
			for _, block := range shellBlock.FindAllStringSubmatch(section, -1) {
				commands[heading] = append(commands[heading], strings.Split(block[1], "\n")...)
			}
		}
	}
	return commands
}

// run runs a section's commands with the workspace's CLI, and returns the result of the last one that plans. Each command
// must succeed, unless its comment starts with "exit status 1". A command that asks gets a terminal, and a yes at each prompt.
func (g guideCommands) run(t *testing.T, w *Workspace, heading string) (plan Result) {
	t.Helper()
	if len(g[heading]) == 0 {
		t.Fatalf("the guides have no commands under %q", heading)
	}
	for _, line := range g[heading] {
		want := 0
		if strings.Contains(line, "# exit status 1") {
			want = 1
		}
		command := strings.ReplaceAll(line, "tofu ", w.CLI.Command()+" ")
		var r Result
		if strings.Contains(line, "import -write") && !strings.Contains(line, "-auto-approve") {
			r, _ = sayYesInTerminal(t, w, command)
		} else {
			r = runInShell(t, w, command)
		}
		t.Logf("$ %s\n%s%s", command, r.Stdout, r.Stderr)
		if r.Exit != want {
			t.Fatalf("%s: %s: exit status %d, want %d", heading, command, r.Exit, want)
		}
		if line == "tofu plan" || strings.Contains(line, "import -write") {
			plan = r
		}
	}
	delete(g, heading)
	return plan
}

// TestManual runs every command of the guides "Protect your resources" and "Recovery" on the example configuration.
func TestManual(t *testing.T) {
	tier.Needs(t, tier.CI)
	withCLI(t, func(t *testing.T, w *Workspace) {
		ctx, w := t.Context(), newMachine(t, w)
		w.Env = append(w.Env, "TF_CLI_ARGS_apply=-auto-approve", "TF_CLI_ARGS_plan=-no-color")
		guides := readGuideCommands(t, w.Root, "getting-started", "recovery")
		must(t, w.CopyEstate(filepath.Join(w.Root, "examples", "estates", "aws")))
		const spare = `resource "aws_eip" "spare" { domain = "vpc" }`
		must(t, w.Write("spare.tf", spare))
		w.Init(ctx).Must(t)
		w.Apply(ctx).Must(t)
		before, mark := ids(t, w), w.Proxy.Mark()

		guides.run(t, w, "Look at the account")
		w.MustNotWrite(t, mark)
		guides.run(t, w, "Turn protection on").MustSay(t, "No changes.")
		w.AWS.MustHold(t, "shop", "estate_vpc", 1)
		guides.run(t, w, "Check that the state can be recovered")
		must(t, os.RemoveAll(filepath.Join(w.Dir, ".terraform")))
		guides.run(t, w, "Share and upgrade")

		must(t, w.ForgetState())
		guides.run(t, w, "Rebuild the state").MustSay(t, "No changes.")
		mustHaveIDs(t, w, before)

		// These two methods do not restore random values, so the module that uses one stays in the state.
		for _, heading := range []string{"Adopt in an apply", "Generate import blocks"} {
			w.Run(ctx, "state", "rm", "aws_vpc.main", "aws_subnet.site", "aws_route.internet").Must(t)
			guides.run(t, w, heading)
			mustHaveIDs(t, w, before)
		}

		must(t, w.ForgetState())
		must(t, w.Write("spare.tf", ""))
		guides.run(t, w, "Clean up orphans").MustSay(t, "aws_eip.spare will be destroyed", "0 to add, 0 to change, 1 to destroy")
		must(t, w.Write("spare.tf", spare))

		guides.run(t, w, "Turn protection off").MustSay(t, "No changes.")
		w.AWS.MustHold(t, "shop", "estate_vpc", 0)
		w.MustCall(t, mark, "write more than tags", 0, faultproxy.And(faultproxy.Writes(), faultproxy.Not(TagWrites())))
		if len(guides) > 0 {
			t.Errorf("these sections have commands that this test does not run: %q", slices.Sorted(maps.Keys(guides)))
		}
	})
}

// TestFirstAccountManual runs the commands of the guide "First run in an AWS account", apart from make testacc.
func TestFirstAccountManual(t *testing.T) {
	tier.Needs(t, tier.All)
	withCLI(t, func(t *testing.T, w *Workspace) {
		ctx, w := t.Context(), newMachine(t, w)
		w.Env = append(w.Env, "TF_CLI_ARGS_apply=-auto-approve", "TF_CLI_ARGS_plan=-no-color")
		guide := readGuideCommands(t, w.Root, "first-account")
		must(t, w.CopyEstate(filepath.Join(w.Root, "examples", "estates", "aws")))
		w.Init(ctx).Must(t)
		w.Apply(ctx).Must(t)
		vpc, mark := ids(t, w)["aws_vpc.main"], w.Proxy.Mark()

		guide.run(t, w, "Read")
		w.MustNotWrite(t, mark)
		guide.run(t, w, "Write tags").MustSay(t, "No changes.")
		w.AWS.MustHold(t, "shop", "estate_vpc", 1)
		guide.run(t, w, "Install the wrapper").MustSay(t, "No changes.")
		guide.run(t, w, "Undo the tags and the wrapper").MustSay(t, "No changes.")
		w.AWS.MustHold(t, "shop", "estate_vpc", 0)
		w.MustCall(t, mark, "write more than tags", 0, faultproxy.And(faultproxy.Writes(), faultproxy.Not(TagWrites())))

		const key = "ASIAIOSFODNN7EXAMPLE"
		must(t, w.Write("testacc.log", key+" cannot read aws_vpc in arn:aws:iam::"+w.Account+":root\n"))
		guide.run(t, w, "Send us the results")
		for _, name := range []string{"without-tags.md", "with-tags.md", "testacc-masked.log"} {
			text := workspaceFile(t, w, name)
			isShown := func(private string) bool { return strings.Contains(text, private) }
			if !isShown("aws_vpc") || slices.ContainsFunc([]string{w.Account, key, vpc, "shop"}, isShown) {
				t.Errorf("%s lacks the resource type, or has a name or an ID:\n%s", name, text)
			}
		}
		if len(guide) > 0 {
			t.Errorf("these sections have commands that this test does not run: %q", slices.Sorted(maps.Keys(guide)))
		}
	})
}
