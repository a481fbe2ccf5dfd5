package acceptance

import (
	"strings"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/testing/tier"
)

// The addresses differ, so that previous_estates would not do. The test follows the printed advice.
func TestImportTakesOverFromAnotherEstate(t *testing.T) {
	const blocks = `
resource "aws_vpc" "LABEL" {
  cidr_block = "10.7.0.0/16"
  tags       = { Name = "handed-over" }
}
resource "aws_subnet" "LABEL" {
  vpc_id     = aws_vpc.LABEL.id
  cidr_block = "10.7.1.0/24"
}
resource "aws_sqs_queue" "LABEL" { name = "handed-over" }`
	tier.Needs(t, tier.All)
	withCLI(t, func(t *testing.T, old *Workspace) {
		ctx := t.Context()
		startAWS(t, old, wrapped, AWSBlock(`estate = "old"`), strings.ReplaceAll(blocks, "LABEL", "before"))
		old.Apply(ctx).Must(t)
		want := map[string]string{}
		for address, id := range ids(t, old) {
			want[strings.Replace(address, "before", "after", 1)] = id
		}
		w := old.NewWorkspace(old.CLI, t.TempDir())
		startAWS(t, w, wrapped, AWSBlock(`estate = "new"`), strings.ReplaceAll(blocks, "LABEL", "after"))

		const line = "terraform-provider-estate import >> " + importsFile
		readOnly(t, w, 1, line).MustSay(t, "Needs a decision", "releases")
		uncomment(t, w, "aws_vpc.after", want["aws_vpc.after"])
		readOnly(t, w, 0, line).MustSay(t, "3 found", "release -estate old -write ADDRESS", "as the warning about it describes")

		runInShell(t, old, `set -e; for type in aws_vpc aws_subnet aws_sqs_queue; do
			terraform-provider-estate release -estate old -write $type.before; done`).Must(t)
		mark := w.Proxy.Mark()
		w.Apply(ctx).Must(t)
		w.MustNotCreate(t, mark)
		mustHaveIDs(t, w, want)
		w.Plan(ctx).MustBeEmpty(t)
	})
}
