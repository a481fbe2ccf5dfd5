package acceptance

import (
	"encoding/json"
	"maps"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/service/ec2"
	ec2types "github.com/aws/aws-sdk-go-v2/service/ec2/types"

	"github.com/tofu-estate/terraform-provider-estate/internal/testing/faultproxy"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/tier"
)

const drilledConfiguration = `
resource "aws_vpc" "main" {
  cidr_block = "10.0.0.0/16"
}

resource "aws_eip" "twin" {
  count  = 2
  domain = "vpc"
}

output "first" { # so that the address tags, and not the slots, tell the twins apart
  value = aws_eip.twin[0].id
}

resource "random_id" "suffix" {
  byte_length = 4
}

resource "aws_iam_role" "app" {
  name        = "app-${random_id.suffix.hex}"
  description = random_password.stored.result
  assume_role_policy = jsonencode({
    Version   = "2012-10-17"
    Statement = [{ Effect = "Allow", Action = "sts:AssumeRole", Principal = { Service = "ec2.amazonaws.com" } }]
  })
}

resource "aws_iam_role_policy_attachment" "app" {
  role       = aws_iam_role.app.name
  policy_arn = "arn:aws:iam::aws:policy/ReadOnlyAccess"
}

resource "random_password" "stored" {
  length  = 20
  special = false
}

resource "random_password" "nowhere" {
  length  = 20
  special = false
}

output "password" {
  value     = random_password.nowhere.result
  sensitive = true
}
`

// runInShell runs a command line as a user would, with this program and the workspace's CLI on the PATH.
func runInShell(t *testing.T, w *Workspace, line string) Result {
	t.Helper()
	shell := *w
	shell.CLI.Path = "sh"
	path := filepath.Dir(w.program(own)) + ":" + filepath.Dir(w.CLI.Path)
	return shell.Run(t.Context(), "-c", `PATH="$0:$PATH"; `+line, path)
}

// mustDrill runs a drill that must change nothing and show no password. It checks the outcomes of the instances that
// fail it, and returns the commands of their fixes.
func mustDrill(t *testing.T, w *Workspace, want map[string]string) (commands []string) {
	t.Helper()
	before, err := w.StateText()
	must(t, err)
	mark := w.Proxy.Mark()
	r := runInShell(t, w, "terraform-provider-estate drill -json -html drill.html -report drill.md")
	w.MustNotWrite(t, mark)
	if after, _ := w.StateText(); after != before {
		t.Error("the drill changed the state")
	}
	var out struct {
		Drill struct {
			Instances []struct {
				Address, Outcome string
				Accepted         bool
				Fixes            []struct{ Command string }
			}
		}
	}
	must(t, json.Unmarshal([]byte(r.Stdout), &out))
	got, state := map[string]string{}, w.MustState(t)
	for _, i := range out.Drill.Instances {
		if i.Outcome != "recovered" && !i.Accepted {
			got[i.Address] = i.Outcome
		}
		for _, fix := range i.Fixes {
			commands = append(commands, fix.Command)
		}
	}
	if !maps.Equal(got, want) || r.Exit != min(len(want), 1) || len(out.Drill.Instances) != len(state) {
		t.Fatalf("exit status %d with %v, want %v\n%s%s", r.Exit, got, want, r.Stdout, r.Stderr)
	}
	shown := r.Stdout + r.Stderr
	for _, name := range []string{"drill.html", "drill.md"} {
		text, err := os.ReadFile(filepath.Join(w.Dir, name))
		must(t, err)
		shown += string(text)
	}
	for address, i := range state {
		if password := i.Text("result"); password != "" && strings.Contains(shown, password) {
			t.Errorf("the drill shows the value of %s", address)
		}
	}
	return commands
}

// drillDamagedTags strips one estate tag and swaps two address tags. The drill must report all three, and its fixes must
// repair them with tag calls alone. prefix is that of the resource types.
func drillDamagedTags(t *testing.T, w *Workspace, prefix string) {
	t.Helper()
	ctx, id := t.Context(), ids(t, w)
	vpc, twin := prefix+"vpc.main", prefix+"eip.twin"
	_, err := w.AWS.EC2.DeleteTags(ctx, &ec2.DeleteTagsInput{
		Resources: []string{id[vpc]}, Tags: []ec2types.Tag{{Key: aws.String(TagEstate)}},
	})
	must(t, err)
	for index, other := range map[string]string{"[0]": ":1", "[1]": ":0"} {
		_, err := w.AWS.EC2.CreateTags(ctx, &ec2.CreateTagsInput{
			Resources: []string{id[twin+index]}, Tags: ec2Tags(map[string]string{TagAddress: twin + other}),
		})
		must(t, err)
	}
	fixes := mustDrill(t, w, map[string]string{vpc: "missing", twin + "[0]": "wrong", twin + "[1]": "wrong"})

	mark := w.Proxy.Mark()
	for _, line := range fixes {
		runInShell(t, w, line).Must(t)
	}
	w.MustCall(t, mark, "writes", 3, faultproxy.Writes())
	w.MustCall(t, mark, "tag writes", 3, TagWrites())
	w.Plan(ctx).MustBeEmpty(t)
	mustDrill(t, w, nil)
}

func testDrill(t *testing.T, kind, providerArgument string) {
	t.Helper()
	tier.Needs(t, tier.CI)
	withCLI(t, func(t *testing.T, w *Workspace) {
		plantDecoys(t, w)
		startAWS(t, w, kind, AWSBlock(providerArgument), drilledConfiguration)
		w.Apply(t.Context()).Must(t)
		runInShell(t, w, "terraform-provider-estate mark -estate shop -write").Must(t)
		mustDrill(t, w, map[string]string{"random_password.nowhere": "missing"})
		must(t, w.Write(".estate-drill-accept", "random_password.nowhere # only an output has it\n"))
		drillDamagedTags(t, w, "aws_")
	})
}

func TestDrillWrapped(t *testing.T) { testDrill(t, wrapped, `estate = "shop"`) }

func TestDrillBare(t *testing.T) {
	tier.Needs(t, tier.CI)
	testDrill(t, bare, `ignore_tags { key_prefixes = ["tofu-"] }`)
}

func TestDrillNative(t *testing.T) {
	eachCLI(t, func(t *testing.T, w *Workspace) {
		plantDecoys(t, w)
		start(t, w, "shop", `
resource "estate_vpc" "main" {
  tofu_address = "estate_vpc.main"
  cidr_block   = "10.0.0.0/16"
}

resource "estate_eip" "twin" {
  count        = 2
  tofu_address = "estate_eip.twin"
  tofu_key     = count.index
  domain       = "vpc"
}

output "first" { # so that the address tags, and not the slots, tell the twins apart
  value = estate_eip.twin[0].id
}
`)
		if r := runInShell(t, w, "terraform-provider-estate drill"); r.Exit != 2 || !strings.Contains(r.Stderr, "no resources") {
			t.Errorf("without a state: exit status %d\n%s", r.Exit, r.Stderr)
		}
		w.Apply(t.Context()).Must(t)
		drillDamagedTags(t, w, "estate_")
	})
}
