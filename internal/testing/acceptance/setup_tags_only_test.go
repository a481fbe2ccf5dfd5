package acceptance

import (
	"regexp"
	"strings"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/testing/tier"
)

func TestSetupTagsOnly(t *testing.T) {
	tier.Needs(t, tier.CI)
	withCLI(t, func(t *testing.T, w *Workspace) {
		ctx, w := t.Context(), newMachine(t, w)
		must(t, w.Write("main.tf", "provider \"aws\" {\n}\n"+setupVPC))
		w.Init(ctx).Must(t)
		w.Apply(ctx).Must(t)
		lock := workspaceFile(t, w, dependencyLockFile)
		out := runSetup(t, w, "-tags-only", "-estate=shop", "-write").Must(t).MustSay(t, "Drill passed").Stdout
		mustHaveFile(t, w, dependencyLockFile, lock)
		step := regexp.MustCompile(`(?m)^  (.*terraform-provider-estate mark .*)$`).FindStringSubmatch(out)[1]

		must(t, w.Write("main.tf", strings.Replace(workspaceFile(t, w, "main.tf"), `"main"`, `"renamed"`, 1)+`
moved {
  from = aws_vpc.main
  to   = aws_vpc.renamed
}
resource "aws_vpc" "added" { cidr_block = "10.1.0.0/16" }
`))
		w.Apply(ctx).Must(t).MustSay(t, "1 added, 0 changed")
		runInShell(t, w, step).Must(t).MustSay(t, "2 written")
		before := ids(t, w)
		must(t, w.ForgetState())
		rebuildAndPush(t, w, 0)
		w.Plan(ctx).MustBeEmpty(t)
		mustHaveIDs(t, w, before)

		mark := w.Proxy.Mark()
		runSetup(t, w, "-estate=shop", "-write").Must(t)
		w.Plan(ctx).MustBeEmpty(t)
		w.MustNotWrite(t, mark)
	})
}
