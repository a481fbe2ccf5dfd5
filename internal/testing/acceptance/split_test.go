package acceptance

import (
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/aws/aws-sdk-go-v2/service/ec2"

	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/faultproxy"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/tier"
)

const labelVariable = "variable \"label\" { default = \"one\" }\n"

// labeledVPC is a VPC whose Label tag is a variable. A native type gets its address.
func labeledVPC(prefix, module, name string) string {
	address := ""
	if prefix == "estate" {
		address = fmt.Sprintf("tofu_address = \"%sestate_vpc.%s\"", module, name)
	}
	return fmt.Sprintf("resource \"%s_vpc\" %q {\n  cidr_block = \"10.0.0.0/16\"\n  tags = { Label = var.label }\n  %s\n}\n",
		prefix, name, address)
}

// mustRelabel plans and applies a new label, and checks that the estate has this many VPCs, all with that label.
func mustRelabel(t *testing.T, w *Workspace, estate, label string, vpcs int) {
	t.Helper()
	must(t, w.Write("terraform.tfvars", fmt.Sprintf("label = %q", label)))
	w.Apply(t.Context()).Must(t)
	for _, vpc := range w.AWS.MustHold(t, estate, "estate_vpc", vpcs) {
		if vpc.Tags["Label"] != label {
			t.Fatalf("%s has the tags %v, want the label %s", vpc.ID, vpc.Tags, label)
		}
	}
}

// printedLine returns the first indented line of an output that matches a pattern.
func printedLine(t *testing.T, r Result, pattern string) string {
	t.Helper()
	match := regexp.MustCompile(`(?m)^ +(` + pattern + `)$`).FindStringSubmatch(r.Stdout + r.Stderr)
	if match == nil {
		t.Fatalf("no line matches %s:\n%s%s", pattern, r.Stdout, r.Stderr)
	}
	return match[1]
}

// mustRepairByAdoption checks that the drill fails with a phrase, and runs the commands that it prints.
func mustRepairByAdoption(t *testing.T, w *Workspace, phrase string) {
	t.Helper()
	before, r := ids(t, w), runInShell(t, w, "terraform-provider-estate drill")
	if r.Exit != 1 || !strings.Contains(r.Stdout, phrase) {
		t.Fatalf("the drill has the exit status %d, want 1 and %q:\n%s%s", r.Exit, phrase, r.Stdout, r.Stderr)
	}
	runInShell(t, w, "export TF_CLI_ARGS_apply=-auto-approve; "+printedLine(t, r, `.* state rm .* apply`)).Must(t)
	mustHaveIDs(t, w, before)
}

// followGuide runs a section of the guide in w. It sets the provider argument of an hcl block until the plans at the end.
func followGuide(t *testing.T, w *Workspace, heading string, setArgument func(string)) {
	t.Helper()
	text, err := os.ReadFile(filepath.Join(w.Root, "templates", "guides", "split-and-merge.md.tmpl"))
	must(t, err)
	_, section, _ := strings.Cut(string(text), "\n## "+heading+"\n")
	section, _, _ = strings.Cut(section, "\n## ")
	plans := 0
	for _, block := range regexp.MustCompile("(?s)```(\\w+)\n(.*?)\n```").FindAllStringSubmatch(section, -1) {
		if block[1] == "hcl" {
			setArgument(block[2])
			continue
		}
		for line := range strings.SplitSeq(strings.ReplaceAll(block[2], "tofu ", w.CLI.Command()+" "), "\n") {
			isPlan := strings.HasSuffix(line, " plan")
			if isPlan {
				setArgument("")
				plans++
			}
			if r := runInShell(t, w, line).Must(t); isPlan {
				r.MustSay(t, "No changes.")
			}
		}
	}
	if plans != 2 {
		t.Fatalf("the section %q has %d plans", heading, plans)
	}
}

// testSplitAndMerge moves a module to a new state and back. prefix is the local name of the provider.
func testSplitAndMerge(t *testing.T, prefix string) {
	t.Helper()
	withCLI(t, func(t *testing.T, w *Workspace) {
		const call = "module \"vpc\" {\n  source = \"../vpc\"\n  label  = var.label\n}\n"
		module, provider := labelVariable+labeledVPC(prefix, "module.vpc.", "main"), ProviderBlock
		if prefix == "aws" {
			w.TakeAWS(wrapped)
			provider = func(estate string, more ...string) string {
				return AWSBlock(append(more, fmt.Sprintf("estate = %q", estate))...)
			}
		} else {
			requirements, _, _ := strings.Cut(ProviderBlock("any"), `provider "estate"`)
			module += requirements
		}
		must(t, w.Write("vpc/main.tf", module))
		root := func(estate string) (*Workspace, func(string)) {
			in := w.NewWorkspace(w.CLI, filepath.Join(w.Dir, estate))
			in.Env = w.Env
			setArgument := func(line string) { must(t, in.Write("provider.tf", provider(estate, line)+labelVariable)) }
			setArgument("")
			return in, setArgument
		}
		shop, setInShop := root("shop")
		network, setInNetwork := root("network")
		must(t, shop.Write("main.tf", labeledVPC(prefix, "", "stays")))
		must(t, shop.Write("call.tf", call))
		shop.Init(t.Context()).Must(t)
		shop.Apply(t.Context()).Must(t)
		before, mark := ids(t, shop), w.Proxy.Mark()
		moveCall := func(from, to *Workspace) {
			must(t, os.Rename(filepath.Join(from.Dir, "call.tf"), filepath.Join(to.Dir, "call.tf")))
			to.Init(t.Context()).Must(t)
		}

		moveCall(shop, network)
		followGuide(t, w, "Split a state", setInNetwork)
		if prefix == "estate" {
			mustRepairByAdoption(t, network, "is managed by the state at")
			runInShell(t, network, "terraform-provider-estate drill").Must(t)
		}
		mustRelabel(t, network, "network", "two", 1)
		mustRelabel(t, shop, "shop", "two", 1)

		moveCall(network, shop)
		followGuide(t, w, "Merge two states", setInShop)
		mustRelabel(t, network, "network", "three", 0)
		mustRelabel(t, shop, "shop", "three", 2)
		if after := ids(t, shop); !maps.Equal(after, before) {
			t.Errorf("the state had %v, and has %v", before, after)
		}
		w.MustCall(t, mark, "write more than tags", 0, faultproxy.And(faultproxy.Writes(), faultproxy.Not(TagWrites())))
	})
}

func TestSplitAndMergeWrapped(t *testing.T) {
	tier.Needs(t, tier.CI)
	testSplitAndMerge(t, "aws")
}

func TestSplitAndMergeNative(t *testing.T) { testSplitAndMerge(t, "estate") }

// TestSetupAfterASplit follows the advice of setup, and then that of the drill for a binding that the state lacks.
func TestSetupAfterASplit(t *testing.T) {
	tier.Needs(t, tier.CI)
	withCLI(t, func(t *testing.T, w *Workspace) {
		ctx, whole := t.Context(), newMachine(t, w)
		part := w.NewWorkspace(w.CLI, t.TempDir())
		part.Env = whole.Env
		for _, in := range []*Workspace{whole, part} {
			must(t, in.Write("main.tf", AWSBlock()+labelVariable+labeledVPC("aws", "", "shared")))
		}
		runSetup(t, whole, "-estate=whole", "-write").Must(t)
		whole.Apply(ctx).Must(t)
		whole.Run(ctx, "state", "mv", "-state-out="+filepath.Join(part.Dir, "terraform.tfstate"), "aws_vpc.shared", "aws_vpc.shared").Must(t)

		advice := runSetup(t, part, "-estate=part", "-write").MustFail(t, "this state cannot update 1")
		main := workspaceFile(t, part, "main.tf")
		must(t, part.Write("main.tf", strings.Replace(main, "{\n", "{\n"+printedLine(t, advice, `previous_estates = .*`)+"\n", 1)))
		runInShell(t, part, printedLine(t, advice, `.* mark .*`)).Must(t)
		must(t, part.Write("main.tf", main))
		mustRelabel(t, part, "part", "two", 1)

		vpc := w.AWS.MustHold(t, "part", "estate_vpc", 1)[0]
		_, err := w.AWS.EC2.CreateTags(ctx, &ec2.CreateTagsInput{ // as the adopt command of earlier releases did
			Resources: []string{vpc.ID},
			Tags:      ec2Tags(map[string]string{TagBinding: markers.NewBinding(markers.BindingLocation(vpc.Tags[TagBinding]))}),
		})
		must(t, err)
		mustRepairByAdoption(t, part, "1 of 1 resource instances would come back, and this state cannot update 1")
		mustRelabel(t, part, "part", "three", 1)
	})
}

// The drill's fix works for an untaggable resource whose parent belongs to another estate.
func TestChildOfAnotherEstatesParent(t *testing.T) {
	const policy = `
resource "aws_iam_role_policy" "p" {
  name   = "p"
  role   = "shared"
  policy = jsonencode({ Version = "2012-10-17", Statement = [{ Effect = "Allow", Action = "s3:GetObject", Resource = "*" }] })
}
`
	withWrapped(t, policy, func(t *testing.T, w *Workspace) {
		ctx, program := t.Context(), withProgram(w, w.program(own))
		must(t, w.AWS.MakeRole(ctx, "shared", map[string]string{TagEstate: "bank", TagAddress: "aws_iam_role.shared"}))
		w.Apply(ctx).Must(t)
		program.Run(ctx, "drill", "-cli", w.CLI.Path).MustFail(t, "keep an import block")
		must(t, w.Write("import.tf", "import {\nto = aws_iam_role_policy.p\nid = \"shared:p\"\n}"))
		program.Run(ctx, "drill", "-cli", w.CLI.Path).Must(t)

		must(t, w.ForgetState())
		mark := w.Proxy.Mark()
		w.Apply(ctx).Must(t)
		w.MustNotWrite(t, mark)
		if got := ids(t, w)["aws_iam_role_policy.p"]; got != "shared:p" {
			t.Errorf("the state has %q", got)
		}
	})
}
