package acceptance

import (
	"maps"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/testing/tier"
)

const networkBeforeTheMove = `
resource "aws_vpc" "main" {
  cidr_block = "10.1.0.0/16"
}
resource "aws_subnet" "s" {
  count      = 2
  vpc_id     = aws_vpc.main.id
  cidr_block = "10.1.${count.index}.0/24"
}
resource "terraform_data" "vpc" {
  input = aws_vpc.main.id
}
`

var printedMove = regexp.MustCompile(`(?m)^  moved \{\n.*\n.*\n  \}$`)

// The CLI must accept the blocks, and the state must not count as another configuration's although no address is left.
func TestImportAdvisesMovedBlocks(t *testing.T) {
	tier.Needs(t, tier.CI)
	withCLI(t, func(t *testing.T, w *Workspace) {
		startAWS(t, w, bare, AWSBlock(), networkBeforeTheMove)
		w.Apply(t.Context()).Must(t)
		before := slices.Sorted(maps.Values(ids(t, w)))
		keyed := strings.NewReplacer("count      = 2", "for_each = { a = 1, b = 0 }", "count.index", "each.value").Replace(networkBeforeTheMove)
		must(t, w.Write("network/main.tf", keyed))
		must(t, w.Write("main.tf", `module "network" { source = "./network" }`))
		w.Init(t.Context()).Must(t)

		const command = "terraform-provider-estate import -write -auto-approve"
		r := runInShell(t, w, command)
		blocks := printedMove.FindAllString(r.Stderr, -1)
		if r.Exit != 1 || len(blocks) != 4 || strings.Contains(r.Stderr, "-force") {
			t.Fatalf("got the status %d and %d blocks\n%s", r.Exit, len(blocks), r.explain())
		}
		must(t, w.Write("moved.tf", strings.Join(blocks, "\n")+"\n"))
		runInShell(t, w, command).Must(t).MustSay(t, "0 to add, 0 to change, 0 to destroy")
		w.Apply(t.Context()).Must(t)
		if after := slices.Sorted(maps.Values(ids(t, w))); !slices.Equal(before, after) {
			t.Errorf("the state has %q, and had %q", after, before)
		}
	})
}
