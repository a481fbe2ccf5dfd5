package acceptance

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"testing"
)

// TestQuickStart follows the guide "Native provider" with an empty home directory, and installs another build on the way.
func TestQuickStart(t *testing.T) {
	eachCLI(t, func(t *testing.T, w *Workspace) {
		moto := setting("ESTATE_MOTO", filepath.Join(w.Root, ".cache", "moto"))
		w.Env = append(w.Env, "HOME="+t.TempDir(), "TF_CLI_CONFIG_FILE=", "PATH="+filepath.Join(moto, "bin")+":"+os.Getenv("PATH"),
			"TF_CLI_ARGS_apply=-auto-approve", "TF_CLI_ARGS_destroy=-auto-approve", "TF_CLI_ARGS_plan=-no-color")
		guide := readGuideCommands(t, w.Root, "native-quick-start")
		text, err := os.ReadFile(filepath.Join(w.Root, "templates", "guides", "native-quick-start.md.tmpl"))
		must(t, err)
		blocks := regexp.MustCompile("(?s)```terraform\n(.*?)```").FindAllStringSubmatch(string(text), -1)

		guide.run(t, w, "Install")
		must(t, w.Write("main.tf", blocks[0][1]))
		guide.run(t, w, "Create a VPC")
		w.AWS.MustHold(t, "shop", "estate_vpc", 1)

		lock := workspaceFile(t, w, dependencyLockFile)
		runInShell(t, w, `cp "$(command -v terraform-provider-estate)" next && echo rebuilt >>next && ./next install && `+
			`cmp next ~/.terraform.d/plugins/tofu-estate/terraform-provider-estate && rm -r next .terraform`).Must(t)
		w.Init(t.Context()).Must(t)
		mustHaveFile(t, w, dependencyLockFile, lock)

		must(t, w.Write("main.tf", blocks[0][1]+blocks[1][1]))
		guide.run(t, w, "Import an untracked VPC")
		w.AWS.MustHold(t, "shop", "estate_vpc", 2)
		before := ids(t, w)
		const recovery = "Lose the state and recover it"
		// The test has no terminal in which to confirm the push.
		guide[recovery][slices.Index(guide[recovery], "terraform-provider-estate import -write")] += " -auto-approve"
		guide.run(t, w, recovery).MustSay(t, "No changes.")
		mustHaveIDs(t, w, before)
		guide.run(t, w, "Clean up")
		w.AWS.MustHold(t, "shop", "estate_vpc", 0)
		if len(guide) > 0 {
			t.Errorf("this test does not run %q", guide)
		}
	})
}
