package command

import (
	"bytes"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"regexp"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/diagnostics"
)

// noDrill is how setup ends with the stand-in CLI, after it has made all its changes.
const noDrill = "the drill could not run"

// mustStop checks that setup fails with a phrase and changes nothing. It returns the setup commands that it suggests.
func mustStop(t *testing.T, fake *awsFake, args, phrase string) (suggested []string) {
	t.Helper()
	before, writes := setupFiles(), fake.done
	lock, _ := os.ReadFile(".terraform.lock.hcl")
	var out bytes.Buffer
	status := Run(strings.Fields("setup "+args), &out, &out)
	if status != Failed || fake.done != writes || !strings.Contains(strings.Join(strings.Fields(out.String()), " "), phrase) {
		t.Fatalf("setup %s: status %d and %d writes, want %q:\n%s", args, status, fake.done-writes, phrase, &out)
	}
	mustHaveSetupFiles(t, before)
	if now, _ := os.ReadFile(".terraform.lock.hcl"); !bytes.Equal(now, lock) {
		t.Errorf("the lock file was changed:\n%s", now)
	}
	for _, match := range regexp.MustCompile(`(?m)^  `+program+` setup (.*)$`).FindAllStringSubmatch(out.String(), -1) {
		suggested = append(suggested, match[1])
	}
	return suggested
}

func TestSetupStopsAtAnEstateInUse(t *testing.T) {
	const plain, named = `provider "aws" {}`, `provider "aws" { estate = "site" }`
	const variable = "variable \"estate\" { default = \"site\" }\nprovider \"aws\" { estate = var.estate }"
	for name, c := range map[string]struct {
		main, args, state, other string
		// edited is the configuration that the message asks for, and want the estate of the new tags.
		edited, want string
	}{
		"second backend":  {named, "", topicState("a"), "local/default/1", variable, "site-2"},
		"copied files":    {named, "", "", "local/default/1", variable, ""},
		"name given anew": {plain, "-estate=site", topicState("a"), "s3/default/1", plain, "site-2"},
		"other workspace": {
			named, "", topicState("a"), "local/prod/1",
			`provider "aws" { estate = terraform.workspace == "prod" ? "site" : "site-${terraform.workspace}" }`, "site-default",
		},
	} {
		t.Run(name, func(t *testing.T) {
			fake := enterInitialized(t, map[string]string{"main.tf": c.main, "terraform.tfstate": c.state})
			fake.tags[topic("theirs")] = topicTags("site", "a", markers.NewBinding(c.other))
			mustStop(t, fake, c.args, estateInUseSummary)
			suggested := mustStop(t, fake, c.args+" -write", estateInUseSummary)
			if c.state != "" { // no option tags two resources with one address
				mustStop(t, fake, suggested[1], "same addresses")
			}
			write(t, "main.tf", c.edited)
			if c.state == "" {
				mustSetup(t, Fine, suggested[0], "The wrapper is installed")
			} else {
				mustSetup(t, Failed, suggested[0], noDrill)
			}
			if got := fake.tags[topic("a")][markers.EstateKey]; got != c.want {
				t.Errorf("setup %s wrote the estate %q, want %q", suggested[0], got, c.want)
			}
		})
	}
}

func TestSetupLeavesTheLockFileUntilItsChecksPass(t *testing.T) {
	fake := enterInitialized(t, map[string]string{"main.tf": `provider "aws" { estate = "site" }`, "terraform.tfstate": topicState("a")})
	fake.tags[topic("theirs")] = topicTags("site", "a", markers.NewBinding("s3/default/1"))
	bare, _ := os.ReadFile(".terraform.lock.hcl")
	mustSetup(t, Fine, "-install-only -write") // fills the cache
	wrapped, _ := os.ReadFile(".terraform.lock.hcl")
	fake.tags[topic("a")] = topicTags("bank", "a", markers.NewBinding("s3/default/2"))
	for args, lock := range map[string][]byte{"-write": bare, "-undo -write": wrapped} {
		noErrors(t, os.RemoveAll(".terraform"), os.WriteFile(".terraform.lock.hcl", lock, 0o600))
		mustSetup(t, Failed, args, `Run "tofu init"`)
		if now, _ := os.ReadFile(".terraform.lock.hcl"); !bytes.Equal(now, lock) {
			t.Errorf("setup %s changed the lock file:\n%s", args, now)
		}
	}
}

func TestUndoStopsInAnotherAccount(t *testing.T) {
	state := regexp.MustCompile(`\d{12}`).ReplaceAllString(topicState("a"), "999999999999")
	fake := enterInitialized(t, map[string]string{"main.tf": `provider "aws" { estate = "site" }`, "terraform.tfstate": state})
	mustSetup(t, Fine, "-install-only -write")
	suggested := mustStop(t, fake, "-undo -write", wrongAccountSummary)
	write(t, "main.tf", `provider "aws" {}`)
	mustSetup(t, Fine, suggested[0], "The wrapper is removed")
}

func TestUndoStopsAtResourcesOfAnotherOwner(t *testing.T) {
	const original = "u@s3/default/1"
	for name, c := range map[string]struct{ estate, state string }{
		"copied state":          {"site", versionedState(t, "x", 1, instance{"a", "a", "a", original})},
		"state before transfer": {"bank", topicState("a")},
	} {
		t.Run(name, func(t *testing.T) {
			fake := enterInitialized(t, map[string]string{"main.tf": `provider "aws" { estate = "site" }`, "terraform.tfstate": c.state})
			fake.tags[topic("a")] = topicTags(c.estate, "a", original)
			mustSetup(t, Fine, "-install-only -write")
			moved := mustStop(t, fake, "-undo -write", "Resource has another owner")[0]
			if c.estate == "site" {
				mustSetup(t, Fine, moved, "Remove the ownership tags from 1 resource")
			} else {
				mustStop(t, fake, moved, "Resource has another owner")
			}
		})
	}
}

func TestUndoStopsIfTheEnvironmentSetsTheEstate(t *testing.T) {
	const original = "u@s3/default/1"
	state := versionedState(t, "x", 1, instance{"a", "a", "a", original})
	fake := enterInitialized(t, map[string]string{"main.tf": `provider "aws" {}`, "terraform.tfstate": state})
	fake.tags[topic("a")] = topicTags("site", "a", original)
	t.Setenv("TOFU_ESTATE", "site")
	mustSetup(t, Fine, "-install-only -write")
	write(t, "terraform.tfstate", regexp.MustCompile(`\d{12}`).ReplaceAllString(state, "999999999999"))
	mustStop(t, fake, "-undo -write", wrongAccountSummary)

	write(t, "terraform.tfstate", state)
	mustStop(t, fake, "-undo -write", "Resource has another owner")
	t.Setenv("TOFU_ESTATE", "") // it may be set only in CI
	moved := mustStop(t, fake, "-estate=site -undo -write", "Resource has another owner")[0]
	mustSetup(t, Fine, moved, "Remove the ownership tags from 1 resource")
}

func TestUndoTakesTheEstateFromTheState(t *testing.T) {
	const binding = "u@s3/default/1"
	state := versionedState(t, "x", 1, instance{"a", "a", "a", binding})
	fake := enterInitialized(t, map[string]string{"main.tf": `provider "aws" {}`, "terraform.tfstate": state})
	mustSetup(t, Fine, "-install-only -write")
	fake.tags[topic("a")] = topicTags("bank", "a", "v@s3/default/2")
	mustStop(t, fake, "-undo -write", "whose state has adopted it")
	fake.tags[topic("a")] = topicTags("shop", "a", binding)
	mustSetup(t, Fine, mustStop(t, fake, "-undo -write", "Resource has another owner")[0], "Remove the ownership tags from 1 resource")
	mustSetup(t, Fine, "-undo -write", "Nothing to change")

	// The state still has the binding from before it was moved.
	mustSetup(t, Failed, "-estate=shop -write", noDrill)
	if got, want := fake.tags[topic("a")][markers.BindingKey], "u@"+currentLocation(t); got != want {
		t.Errorf("a new setup wrote the binding %q, want %q", got, want)
	}
}

func TestSetupInAWorkspaceWhoseNameIsNoEstate(t *testing.T) {
	fake := enterInitialized(t, map[string]string{
		"main.tf": `provider "aws" { estate = "site-${terraform.workspace}" }`, "PR_12.tfstate": topicState("a"),
	})
	t.Setenv("TF_WORKSPACE", "PR_12")
	mustStop(t, fake, "-write", `"site-PR_12"`)
	write(t, "main.tf", `provider "aws" { estate = `+diagnostics.EstateByWorkspace("site", "default", "PR_12")+" }")
	mustSetup(t, Failed, "-write", noDrill)
	if got := fake.tags[topic("a")][markers.EstateKey]; got != "site-pr-12" {
		t.Errorf("the estate is %q", got)
	}
}

func TestAdviceInATerragruntWorkingCopy(t *testing.T) {
	const generated = "# Generated by Terragrunt. Sig: nIlQXj57tbuaRZEa\n"
	fake := enterInitialized(t, map[string]string{
		".terragrunt-source-version": "", "terraform.tfstate": topicState("a"), "main.tf": generated + `provider "aws" { estate = "site" }`,
	})
	fake.tags[topic("theirs")] = topicTags("site", "a", markers.NewBinding("s3/default/1"))
	mustStop(t, fake, "-write", `estate = "site-2" Then run in the unit: `+terragruntExec+program+" setup -write")
	write(t, "main.tf", generated+`provider "aws" { estate = "site-2" }`)
	mustSetup(t, Failed, "-write", noDrill)

	const undo = "-estate site-2 -undo -write"
	mustStop(t, fake, "-undo -write", terragruntExec+program+" setup "+undo)
	write(t, "main.tf", generated+`provider "aws" {}`)
	mustSetup(t, Fine, undo, "Remove the ownership tags from 1 resource", `"terragrunt apply -refresh-only"`)
}

func TestSetupFindsNativeTypesOfAnotherState(t *testing.T) {
	fake := enterInitialized(t, map[string]string{"main.tf": "", "terraform.tfstate": topicState("a")})
	fake.tags["arn:aws:s3:::files"] = map[string]string{
		markers.EstateKey: "site", markers.AddressKeys[0]: "estate_s3_bucket.files", markers.BindingKey: "u@s3/default/1",
	}
	mustStop(t, fake, "-estate=site -write", "estate_s3_bucket.files")
	mustSetup(t, Fine, "-install-only -write")
}

func TestSetupAfterTheStateWasMoved(t *testing.T) {
	const old = "u@s3/default/1"
	moved := instance{"a", "a", "a", old}
	fake := enterInitialized(t, map[string]string{
		"main.tf": `provider "aws" { estate = "shop" }`, "terraform.tfstate": versionedState(t, "x", 1, moved),
	})
	fake.tags[topic("a")] = topicTags("shop", "a", old)
	mustSetup(t, Failed, "-write", "Warning: "+estateInUseSummary, "The wrapper is installed", noDrill)

	write(t, "terraform.tfstate", versionedState(t, "x", 2, moved, instance{name: "b", id: "b"}))
	mustSetup(t, Failed, mustStop(t, fake, "-write", estateInUseSummary)[1], noDrill)
	for _, name := range []string{"a", "b"} {
		if got := fake.tags[topic(name)][markers.BindingKey]; markers.BindingLocation(got) != currentLocation(t) {
			t.Errorf("%s has the binding %q", name, got)
		}
	}
	if _, errs := must(t, Fine, "setup"); errs != "" {
		t.Errorf("a repeated setup says: %s", errs)
	}
}

func TestSetupChecksWorkspacesFirst(t *testing.T) {
	fake := enterInitialized(t, map[string]string{
		"main.tf": "", "terraform.tfstate": topicState("a"), "workspaces": "* default\n  dev\n", "dev.tfstate": topicState("b"),
	})
	mustStop(t, fake, "-estate=shop -write", `The workspace "dev" would get`)
	noErrors(t, os.Remove("dev.tfstate")) // so that its pull fails
	mustStop(t, fake, "-estate=shop -write", `The workspace "dev" would get`)

	write(t, "dev.tfstate", "")
	var out bytes.Buffer
	Run([]string{"setup", "-estate=shop", "-write"}, &out, &out)
	if before, _, changed := strings.Cut(out.String(), "- Install"); !changed || !strings.Contains(before, "Several workspaces") {
		t.Errorf("with an empty workspace, want a warning and then the changes:\n%s", &out)
	}
}

func TestSetupChecksTheInputOfItsDrillFirst(t *testing.T) {
	fake := enterInitialized(t, map[string]string{
		"main.tf": `variable "size" {}`, "terraform.tfstate": topicState("a"), "prod.tfvars": "size = 1", ".estate-drill-accept": "*",
	})
	mustStop(t, fake, "-estate=shop -write", `The variable "size" has no default`)
	t.Setenv("TF_CLI_ARGS_plan", "-var-file=prod.tfvars")
	mustStop(t, fake, "-estate=shop -write", ".estate-drill-accept")
	noErrors(t, os.Remove(".estate-drill-accept"))
	mustSetup(t, Failed, "-estate=shop -write", noDrill)
}

func TestSetupStopsInATerragruntUnit(t *testing.T) {
	for _, name := range []string{"terragrunt.hcl", "terragrunt.hcl.json"} {
		fake := enterInitialized(t, map[string]string{"main.tf": `resource "aws_sns_topic" "a" {}`, name: "{}"})
		for _, args := range []string{"-estate=unit -write", "-undo -write"} {
			mustStop(t, fake, args, "terragrunt exec --in-download-dir -- "+program+" setup")
		}
		// The working copy has the unit's files too, and may be in any download directory.
		write(t, ".terragrunt-source-version", "")
		mustStop(t, fake, "-estate=unit -write", "is written by Terragrunt")
		write(t, "provider.tf", `provider "aws" { estate = "unit" }`)
		mustSetup(t, Fine, "-write", "The wrapper is installed")
	}
}

// lagListings makes the listings of an estate omit everything, for a number of calls after the first tag write.
func lagListings(t *testing.T, fake *awsFake, calls int64) (left *atomic.Int64) {
	t.Helper()
	left = &atomic.Int64{}
	left.Store(calls)
	var written atomic.Bool
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		body, _ := io.ReadAll(r.Body)
		r.Body = io.NopCloser(bytes.NewReader(body))
		if strings.HasSuffix(r.Header.Get("X-Amz-Target"), ".TagResources") {
			written.Store(true)
		}
		if written.Load() && bytes.Contains(body, []byte("TagFilters")) && left.Add(-1) >= 0 {
			_, _ = io.WriteString(w, "{}")
			return
		}
		fake.ServeHTTP(w, r)
	}))
	t.Cleanup(server.Close)
	t.Setenv("AWS_ENDPOINT_URL_RESOURCE_GROUPS_TAGGING_API", server.URL)
	return left
}

func TestSetupWaitsUntilItsTagsAreListed(t *testing.T) {
	for name, c := range map[string]struct {
		lag          int64
		limit        string
		waits, warns bool
	}{
		"no lag":       {0, "5m", false, false},
		"short lag":    {2, "5m", true, false},
		"beyond limit": {1000, "1ms", true, true},
	} {
		t.Run(name, func(t *testing.T) {
			left := lagListings(t, enterInitialized(t, map[string]string{"main.tf": "", "terraform.tfstate": topicState("a")}), c.lag)
			out, errs := must(t, Failed, "setup", "-estate=shop", "-write", "-wait="+c.limit)
			if listed := left.Load() < 0; listed == c.warns || !strings.Contains(errs, noDrill) {
				t.Errorf("listed before the drill: %t\n%s", listed, errs)
			}
			if strings.Contains(out, "Waiting up to") != c.waits || strings.Contains(out+errs, "few minutes") != c.warns {
				t.Errorf("want waiting: %t, and a hint: %t\n%s%s", c.waits, c.warns, out, errs)
			}
		})
	}
}
