package command

import (
	"fmt"
	"io"
	"os"
	"strconv"
	"strings"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/inventory/mark"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/location"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/canned"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/faketopics"
)

func TestMarkFollowsProviderBlocks(t *testing.T) {
	enter(t, map[string]string{"terraform.tfstate": topicState("new", "old", "excluded", "aliased"), "main.tf": `
variable "skip" {}
variable "unrelated" {}
provider "aws" {
  estate            = "shop"
  previous_estates  = ["store"]
  exclude_addresses = [var.skip]
}
provider "aws" {
  alias         = "other"
  estate        = "shop"
  exclude_types = ["aws_sns_topic"]
}
resource "aws_sns_topic" "new" { name = var.unrelated }
resource "aws_sns_topic" "old" {}
resource "aws_sns_topic" "excluded" {}
resource "aws_sns_topic" "aliased" { provider = aws.other }
`})
	here, err := location.Here()
	if err != nil {
		t.Fatal(err)
	}
	fake, binding := startFake(t), markers.NewBinding(here.ID)
	old := map[string]string{markers.EstateKey: "store", markers.BindingKey: binding}
	fake.Tags = map[string]map[string]string{topic("old"): old}
	const skip = "-var=skip=aws_sns_topic.excluded"

	if _, errs := must(t, Failed, "mark", "-estate=shop", "-write"); !strings.Contains(errs, "exclude_addresses") {
		t.Errorf("without the variable: %s", errs)
	}
	if out, _ := must(t, Findings, "mark", "-estate=shpo", "-write", skip); fake.Writes > 0 {
		t.Errorf("a mistyped estate was written: %s", out)
	}
	if out, errs := must(t, Findings, "mark", "-estate=shop", skip); strings.Contains(out, "ignore_tags") || errs != "" {
		t.Errorf("wrong advice for the wrapper: %s%s", out, errs)
	}
	out, _ := must(t, Fine, "mark", "-estate=shop", "-write", skip)
	if !strings.Contains(out, "2 skipped: the provider block excludes it") || len(fake.Tags) != 2 || len(fake.Tags[topic("new")]) != 3 {
		t.Errorf("tags %v after:\n%s", fake.Tags, out)
	}
	if old[markers.EstateKey] != "shop" || old[markers.BindingKey] != binding {
		t.Errorf("after the rename: %v", old)
	}
	must(t, Fine, "mark", "-estate=shop", "-write", "-remove", "-var=skip=aws_sns_topic.old")
	if len(old) > 0 {
		t.Errorf("a resource that was excluded later keeps %v", old)
	}
}

func TestMarkNeedsNoInstalledModules(t *testing.T) {
	enter(t, map[string]string{"a.tfstate": topicState("a"), "main.tf": `
provider "aws" {}
module "net" { source = "example/net/aws" }
`})
	startFake(t)
	out, _ := must(t, Findings, "mark", "-estate=shop", "-state=a.tfstate")
	if !strings.Contains(out, "1 to write") || !strings.Contains(out, "ignore_tags") {
		t.Error(out)
	}
}

// indexedState is a state of the instances of aws_sns_topic.a, whose keys are given in JSON. Topics are named by position.
func indexedState(keys ...string) string {
	var instances []string
	for i, key := range keys {
		instances = append(instances,
			fmt.Sprintf(`{"index_key":%s,"attributes":{"arn":%q,"tags":null}}`, key, topic(strconv.Itoa(i))))
	}
	return `{"version":4,"resources":[{"mode":"managed","type":"aws_sns_topic","name":"a","instances":[` +
		strings.Join(instances, ",") + `]}]}`
}

func TestMarkAssignsAddressesAndSlots(t *testing.T) {
	enter(t, map[string]string{"main.tf": "", "terraform.tfstate": indexedState("0", "1", "2")})
	here, err := location.Here()
	if err != nil {
		t.Fatal(err)
	}
	fake := startFake(t)
	// Each member's tags are NAME/SLOT.
	for name, c := range map[string]struct{ before, after string }{
		"identical instances":  {"/ / /", "a:0/0 a:1/1 a:2/2"},
		"earlier release":      {"a:0/ a:1/ a:2/", "a:0/ a:1/ a:2/"},
		"index is taken":       {"a:0/1 a:1/2 /", "a:0/1 a:1/2 a:2/3"},
		"renamed":              {"old:0/4 old:1/5 old:2/6", "a:0/4 a:1/5 a:2/6"},
		"moved between blocks": {"old:1/1 a:1/1 a:2/2", "a:0/0 a:1/1 a:2/2"},
	} {
		fake.Tags = map[string]map[string]string{}
		for i, member := range strings.Fields(c.before) {
			tags := map[string]string{markers.EstateKey: "shop", markers.BindingKey: markers.NewBinding(here.ID)}
			address, slot, _ := strings.Cut(member, "/")
			if address != "" {
				tags[markers.AddressKeys[0]] = "aws_sns_topic." + address
			}
			if slot != "" {
				tags[markers.SlotKey] = slot
			}
			fake.Tags[topic(strconv.Itoa(i))] = tags
		}
		must(t, Fine, "mark", "-estate=shop", "-write")
		must(t, Fine, "mark", "-estate=shop")
		for i, want := range strings.Fields(c.after) {
			tags := fake.Tags[topic(strconv.Itoa(i))]
			if got := tags[markers.AddressKeys[0]] + "/" + tags[markers.SlotKey]; got != "aws_sns_topic."+want {
				t.Errorf("%s: member %d has %s, want %s", name, i, got, want)
			}
		}
	}
}

// TestMarkKeepsReleasedResults covers inputs from before mark read provider blocks and skipped resources.
func TestMarkKeepsReleasedResults(t *testing.T) {
	const stack = "arn:aws:cloudformation:eu-west-1:" + canned.Account + ":stack/s/1"
	stackState := `{"version":4,"resources":[{"mode":"managed","type":"aws_cloudformation_stack","name":"s","instances":[` +
		`{"attributes":{"id":"` + stack + `","tags":null,"tofu_binding":"u@here"}}]}]}`
	for name, c := range map[string]struct {
		config, state, result string
		status                int
	}{
		"key that tags cannot store": {"", indexedState(`"50%"`), "left", Findings},
		"tagged when it was created": {"", stackState, "same", Fine},
		"syntax error":               {"resource {", topicState("a"), "changed", Fine},
		"variable without a value": {
			"variable \"old\" {}\nprovider \"aws\" { previous_estates = [var.old] }", topicState("a"), "changed", Fine,
		},
	} {
		t.Run(name, func(t *testing.T) {
			enter(t, map[string]string{"main.tf": c.config, "a.tfstate": c.state})
			startFake(t).Tags = map[string]map[string]string{stack: {
				markers.EstateKey: "shop", markers.AddressKeys[0]: "aws_cloudformation_stack.s", markers.BindingKey: "u@here",
			}}
			out, _ := must(t, c.status, "mark", "-estate=shop", "-state=a.tfstate", "-write", "-json")
			if !strings.Contains(out, `"result": "`+c.result+`"`) {
				t.Errorf("want %s:\n%s", c.result, out)
			}
		})
	}
}

func TestMarkStopsAtAddressesOfAnotherState(t *testing.T) {
	enter(t, map[string]string{"terraform.tfstate": topicState("a", "b"), "main.tf": ""})
	fake := startFake(t)
	fake.Tags = map[string]map[string]string{topic("theirs"): topicTags("shop", "a", markers.NewBinding("s3/default/1"))}
	_, errs := must(t, Failed, "mark", "-estate=shop", "-write")
	if !strings.Contains(errs, mark.EstateInUseSummary) || !strings.Contains(errs, "mark -estate shop-2 -write") || fake.Writes > 0 {
		t.Fatalf("after %d writes: %s", fake.Writes, errs)
	}
	must(t, Fine, "mark", "-estate=shop-2", "-write")

	// A collision that exists already does not keep either state from tagging its other resources.
	fake.Tags[topic("a")] = topicTags("shop", "a", markers.NewBinding(currentLocation(t)))
	delete(fake.Tags, topic("b"))
	must(t, Fine, "mark", "-estate=shop", "-write")
	if got := fake.Tags[topic("b")][markers.EstateKey]; got != "shop" {
		t.Errorf("b has the estate %q", got)
	}
}

func TestStdinFromAFile(t *testing.T) {
	enter(t, map[string]string{"old.tfstate": versionedState(t, "x", 1), "directories": "shop\nnetwork\n"})
	before := os.Stdin
	t.Cleanup(func() { os.Stdin = before })
	for name, want := range map[string]string{"old.tfstate": stdinPath, "directories": ""} {
		f, err := os.Open(name)
		noErrors(t, err)
		os.Stdin = f
		got := orPipe(t.Context(), "")
		offset, err := f.Seek(0, io.SeekCurrent)
		noErrors(t, err, f.Close())
		if got != want || offset != 0 {
			t.Errorf("%s: got the path %q after reading %d bytes, want %q", name, got, offset, want)
		}
	}
}

func TestMarkNeedsTheLocationOfTheState(t *testing.T) {
	for want, files := range map[string]map[string]string{
		terragruntExec + program + " mark": {"main.tf": "", "terragrunt.hcl": ""},
		"run init":                         {"main.tf": "terraform {\nbackend \"s3\" {}\n}"},
	} {
		t.Run(want, func(t *testing.T) {
			files["pulled.tfstate"] = topicState("a")
			fake := enterInitialized(t, files)
			noErrors(t, os.RemoveAll(".terraform"))
			args := []string{"mark", "-estate=shop", "-state=pulled.tfstate", "-write"}
			if _, errs := must(t, Failed, args...); !strings.Contains(errs, want) || fake.Writes > 0 {
				t.Fatalf("after %d writes: %s", fake.Writes, errs)
			}
			write(t, ".terraform/terraform.tfstate", `{"backend":{"type":"s3","config":{"bucket":"b","key":"k"}}}`)
			must(t, Fine, args...)
			if got := fake.Tags[topic("a")][markers.BindingKey]; !strings.Contains(got, "@s3/") {
				t.Errorf("the binding is %q", got)
			}
		})
	}
}

func TestAdviceInATerragruntUnitRepeatsTheCommand(t *testing.T) {
	enter(t, map[string]string{"my unit/terragrunt.hcl": "", "my unit/main.tf": "", "s.tfstate": topicState("a"), "p.tfvars": ""})
	dir, err := os.Getwd()
	noErrors(t, err)
	for args, want := range map[string]string{
		"mark -estate shop --write -state s.tfstate": "mark -estate=shop -write -state=" + dir + "/s.tfstate",
		"mark -var a=secret -var-file=p.tfvars -state= -estate=shop --": "mark -var-file=" + dir + "/p.tfvars -estate=shop " +
			"Add your -var options to this command.",
		`mv -write=false -estate shop aws_vpc.a aws_vpc.b["x"]`: `mv -write=false -estate=shop aws_vpc.a 'aws_vpc.b["x"]'`,
		"drill -html d.html":                          "drill -html=" + dir + "/d.html",
		"recover -estate shop -state-out new.tfstate": "recover -estate=shop -state-out=" + dir + "/new.tfstate",
		"setup -undo -estate shop -write":             "setup -undo -estate=shop -write",
	} {
		want = "cd 'my unit' && " + terragruntExec + program + " " + want
		if _, errs := must(t, Failed, append(strings.Fields(args), "my unit")...); !strings.HasSuffix(strings.TrimSpace(errs), want) {
			t.Errorf("%s: want %q in:\n%s", args, want, errs)
		}
	}
}

func TestRemovingTagsOfAnotherLocationWarns(t *testing.T) {
	const original, warning = "u@s3/default/1", "State was moved or copied"
	for _, args := range []string{"mark -estate=shop -remove -write", "release -estate=shop -write aws_sns_topic.a"} {
		t.Run(args, func(t *testing.T) {
			state := versionedState(t, "x", 1, faketopics.Bound("a", original))
			fake := enterInitialized(t, map[string]string{"main.tf": "", "terraform.tfstate": state})
			fake.Tags[topic("a")] = topicTags("shop", "a", original)
			if _, errs := must(t, Fine, strings.Fields(args)...); !strings.Contains(errs, warning) || len(fake.Tags[topic("a")]) > 0 {
				t.Fatalf("the tags are %v after:\n%s", fake.Tags[topic("a")], errs)
			}
			must(t, Fine, "mark", "-estate=shop", "-write")
			if got := fake.Tags[topic("a")]; got[markers.BindingKey] != original {
				t.Errorf("mark restored %v", got)
			}
			if _, errs := must(t, Findings, "mark", "-estate=shop", "-remove", "-anywhere"); errs != "" {
				t.Errorf("with -anywhere: %s", errs)
			}
		})
	}
}

// A piped state that has all its bindings needs no backend, as in earlier releases.
func TestRemovingTagsWithoutInit(t *testing.T) {
	const binding = "u@s3/default/1"
	for _, unit := range []string{"terragrunt.hcl", "README"} {
		fake := enterInitialized(t, map[string]string{
			"main.tf": "terraform {\nbackend \"s3\" {}\n}", unit: "", "s.tfstate": versionedState(t, "x", 1, faketopics.Bound("a", binding)),
		})
		noErrors(t, os.RemoveAll(".terraform"))
		fake.Tags[topic("a")] = topicTags("shop", "a", binding)
		_, errs := must(t, Fine, "mark", "-estate=shop", "-state=s.tfstate", "-remove", "-write")
		if got := fake.Tags[topic("a")]; len(got) > 0 || strings.Contains(errs, "moved or copied") {
			t.Errorf("with %s, the tags are %v after:\n%s", unit, got, errs)
		}
	}
}

func TestCommandsInAUnitWithAGivenState(t *testing.T) {
	const release = "release -estate=shop -state=s.tfstate -write"
	fake := enterInitialized(t, map[string]string{
		"s.tfstate": topicState("a"), "source/terragrunt.hcl": "", "own/terragrunt.hcl": "", "own/main.tf": `resource "aws_sns_topic" "a" {}`,
	})
	fake.Tags[topic("a")] = topicTags("shop", "a", "u@s3/default/1")
	for _, unit := range []string{" own", " source"} {
		// The unit's own files let recover run, and it keeps the exit status of an incomplete recovery.
		recovered := map[string]int{" own": Findings, " source": Failed}[unit]
		for args, status := range map[string]int{release + " aws_sns_topic.a": Failed, "recover -estate=shop": recovered} {
			if _, errs := must(t, status, strings.Fields(args+unit)...); !strings.Contains(errs, "Directory is a Terragrunt unit") || fake.Writes > 0 {
				t.Errorf("%s in%s, after %d writes: %s", args, unit, fake.Writes, errs)
			}
		}
	}
	must(t, Fine, "recover", "-estate=shop", "-anywhere", "own")
	out, _ := must(t, Fine, strings.Fields(release+" -anywhere aws_sns_topic.a own")...)
	if !strings.Contains(out, "terragrunt --working-dir own state rm aws_sns_topic.a") {
		t.Errorf("release prints: %s", out)
	}
}

func TestEstateComesFromTheProviderBlocks(t *testing.T) {
	const fromVariable = "variable \"e\" { default = \"dev\" }\nprovider \"aws\" { estate = var.e }"
	for name, c := range map[string]struct{ main, environment, option, want string }{
		"block":       {`provider "aws" { estate = "shop" }`, "bank", "", "shop"},
		"environment": {`provider "aws" {}`, "bank", "", "bank"},
		"variable":    {fromVariable, "", "-var=e=prod", "prod"},
		"pipe":        {fromVariable, "", "pipe", "prod"},
		"unset":       {"variable \"e\" {}\nprovider \"aws\" { estate = var.e }", "bank", "", ""},
		"several":     {"provider \"aws\" { estate = \"a\" }\nprovider \"aws\" {\nalias = \"b\"\nestate = \"b\"\n}", "", "", ""},
		"none":        {`provider "aws" {}`, "", "", ""},
	} {
		t.Run(name, func(t *testing.T) {
			fake := enterInitialized(t, map[string]string{"main.tf": c.main, "terraform.tfstate": topicState("a")})
			t.Setenv("TOFU_ESTATE", c.environment)
			if c.option == "pipe" {
				r, w, err := os.Pipe()
				noErrors(t, err)
				_, err = w.WriteString(`e = "prod"`)
				noErrors(t, err, w.Close())
				defer func() { noErrors(t, r.Close()) }()
				c.option = fmt.Sprint("-var-file=/dev/fd/", r.Fd())
			}
			status := Fine
			if c.want == "" {
				status = Failed
			}
			_, errs := must(t, status, strings.Fields("mark -write "+c.option)...)
			if got := fake.Tags[topic("a")][markers.EstateKey]; got != c.want || strings.Contains(errs, "Estate is not known") != (c.want == "") {
				t.Errorf("the estate is %q, want %q\n%s", got, c.want, errs)
			}
		})
	}
}

func TestAuditComparesWithTheEstateOfTheProviderBlock(t *testing.T) {
	fake := enterInitialized(t, map[string]string{"terraform.tfstate": topicState("a"), "main.tf": `
variable "e" { default = "staging" }
provider "aws" { estate = var.e }`})
	fake.Tags[topic("a")] = topicTags("prod", "a", "u@"+currentLocation(t))
	must(t, Fine, "audit")
	must(t, Fine, "audit", "-var=e=prod")
	if out, _ := must(t, Findings, "audit", "-var=e=test"); !strings.Contains(out, "claimed: 1") {
		t.Error(out)
	}
}

func TestFirstTagsNeedAnEstateThatNoDefaultDecides(t *testing.T) {
	const main = `
variable "env" { default = "staging" }
variable "size" { default = 1 }
locals { name = "shop-${var.env}" }
provider "aws" { estate = local.name }`
	for name, c := range map[string]struct{ command, tfvars, want string }{
		"default":          {"mark -write", "", ""},
		"terraform.tfvars": {"mark -write", `env = "test"`, ""},
		"another variable": {"mark -write -var=size=2", "", ""},
		"adopt":            {"adopt -write aws_sns_topic.a " + topic("a"), "", ""},
		"variable":         {"mark -write -var=env=prod", `env = "test"`, "shop-prod"},
		"named":            {"mark -write -estate=shop-staging", "", "shop-staging"},
	} {
		t.Run(name, func(t *testing.T) {
			fake := enterInitialized(t, map[string]string{"main.tf": main, "terraform.tfvars": c.tfvars, "terraform.tfstate": topicState("a")})
			if c.want != "" {
				must(t, Fine, strings.Fields(c.command)...)
			} else if _, errs := must(t, Failed, strings.Fields(c.command)...); !strings.Contains(errs, "env. No tags") {
				t.Error(errs)
			}
			if got := fake.Tags[topic("a")][markers.EstateKey]; got != c.want {
				t.Errorf("the estate is %q, want %q", got, c.want)
			}
		})
	}
	t.Run("advice, and then a tagged resource", func(t *testing.T) {
		fake := enterInitialized(t, map[string]string{"main.tf": main, "terraform.tfstate": topicState("a")})
		_, errs := must(t, Failed, "adopt", "-write", "-var-file="+os.DevNull, "aws_sns_topic.a", topic("a"))
		_, advice, _ := strings.Cut(strings.ReplaceAll(errs, "'", ""), program+" ")
		must(t, Fine, strings.Fields(advice)...)
		noErrors(t, os.WriteFile("terraform.tfstate", []byte(topicState("a", "b")), 0o600))
		if must(t, Fine, "mark", "-write"); fake.Tags[topic("b")][markers.EstateKey] != "shop-staging" {
			t.Errorf("got %v", fake.Tags)
		}
	})
}
