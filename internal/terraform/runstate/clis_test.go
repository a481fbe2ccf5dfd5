package runstate

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"log"
	"maps"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"sync"
	"testing"

	gocmp "github.com/google/go-cmp/cmp"
	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"
	"github.com/vmihailenco/msgpack/v5"
	"github.com/zclconf/go-cty/cty"
	ctymsgpack "github.com/zclconf/go-cty/cty/msgpack"

	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/handoff"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/location"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfcli"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/clis"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/tier"
)

func TestMain(m *testing.M) {
	var err error
	switch {
	case len(os.Args) > 2 && os.Args[1] == handoff.HolderCommand:
		err = handoff.Hold(os.Args[2:])
	case len(os.Args) > 2 && os.Args[1] == "probe":
		err = probe(os.Args[2])
	default:
		m.Run()
	}
	if err != nil {
		log.Fatal(err)
	}
}

// probe writes what a provider in its position would see.
func probe(file string) error {
	here, err := location.Here()
	r := Open(".", here)
	tree, options, configErr := r.Configuration()
	state, stateErr := r.State()
	changes, changesErr := r.Changes()
	if err := errors.Join(err, configErr, stateErr, changesErr, here.Memory.Err()); err != nil {
		return err
	}
	seen := variables(tree, options, "secret", "token")
	seen["terraform"] = fmt.Sprint(here.Tool == tfcli.Terraform)
	seen["child resources"] = fmt.Sprint(len(tree.Root.Children["child"].Resources))
	for _, o := range state.Objects {
		seen["state "+o.String()] = string(o.Private)
	}
	for _, c := range changes {
		var after map[string]msgpack.RawMessage
		id := "none"
		if msgpack.Unmarshal(c.After, &after) == nil {
			value, err := ctymsgpack.Unmarshal(after["id"], cty.String)
			if err != nil {
				return err
			}
			id = map[bool]string{true: "known", false: "unknown"}[value.IsKnown()]
		}
		seen["change "+c.Address.String()] = fmt.Sprintf("create=%v replace=%v id=%s", c.Create, c.Replace, id)
	}
	text, err := json.Marshal(seen)
	return errors.Join(err, os.WriteFile(file, text, 0o600)) //nolint:gosec // a file of this test
}

func variables(tree *configuration.Tree, options configuration.Options, names ...string) map[string]string {
	out := map[string]string{}
	for _, name := range names {
		expr, _ := hclsyntax.ParseExpression([]byte("var."+name), "", hcl.InitialPos)
		value, _ := configuration.Evaluate(tree, options).Root().Value(expr, configuration.Repetition{})
		out[name] = "unknown"
		if value, _ = value.Unmark(); value.IsKnown() {
			out[name] = value.AsString()
		}
	}
	return out
}

// httpBackend serves a state that only one command can lock at a time.
func httpBackend(t *testing.T) string {
	var mu sync.Mutex
	var state []byte
	var locked bool
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		mu.Lock()
		defer mu.Unlock()
		switch {
		case r.Method == http.MethodGet:
			_, _ = w.Write(state) //nolint:gosec // no browser reads it
		case r.Method == http.MethodPost:
			state, _ = io.ReadAll(r.Body)
		case r.Method == "LOCK" && locked:
			w.WriteHeader(http.StatusLocked)
		default:
			locked = r.Method == "LOCK"
		}
	}))
	t.Cleanup(server.Close)
	return fmt.Sprintf("backend \"http\" {\naddress = %[1]q\nlock_address = %[1]q\nunlock_address = %[1]q\n}", server.URL)
}

const (
	secret     = "a passphrase of some length"
	encryption = `encryption {
  key_provider "pbkdf2" "k" {
    passphrase = var.secret
    iterations = 200000
  }
  method "aes_gcm" "m" { keys = key_provider.pbkdf2.k }
  state { method = method.aes_gcm.m }
  plan { method = method.aes_gcm.m }
}`
)

type scenario struct {
	settings, workspace string
	options             []string
	saved               bool
}

func TestWithCLIs(t *testing.T) {
	tier.Needs(t, tier.Test)
	found, err := clis.Find(t.Context(), "../../..")
	if err != nil || len(found) == 0 {
		if os.Getenv("ESTATE_ACCEPTANCE") != "" {
			t.Fatalf("no CLI: %v", err)
		}
		t.Skip("needs OpenTofu or Terraform")
	}
	for _, cli := range found {
		for name, s := range map[string]scenario{
			"local":           {},
			"workspace":       {workspace: "other"},
			"state option":    {options: []string{"-state", "other.tfstate"}},
			"remote":          {settings: httpBackend(t)},
			"saved plan":      {saved: true},
			"encrypted state": {settings: encryption},
			"encrypted plan":  {settings: encryption, saved: true},
		} {
			if s.settings != encryption || cli.Name == clis.OpenTofu {
				t.Run(cli.Name+"/"+name, func(t *testing.T) {
					if !cli.AtLeast(map[string]string{clis.OpenTofu: "1.11", clis.Terraform: "1.10"}[cli.Name]) {
						t.Skipf("%s has no ephemeral variables", cli)
					}
					s.check(t, cli, s.apply(t, cli))
				})
			}
		}
	}
}

// apply runs both steps, and returns the directory.
func (s scenario) apply(t *testing.T, cli clis.CLI) string {
	dir := t.TempDir()
	self, err := os.Executable()
	must(t, errors.Join(err, os.CopyFS(dir, os.DirFS("testdata/root"))))
	run := func(args ...string) {
		t.Helper()
		cmd := exec.CommandContext(t.Context(), cli.Path, append([]string{"-chdir=" + dir}, args...)...)
		cmd.Env = append(os.Environ(), "TF_PLUGIN_MAGIC_COOKIE=probe", "CHECKPOINT_DISABLE=1", "TF_VAR_probe="+self,
			"TF_WORKSPACE="+cmp.Or(s.workspace, "default"), "TF_CLI_ARGS=-no-color -input=false")
		if out, err := cmd.CombinedOutput(); err != nil {
			t.Fatalf("%q: %v\n%s", args, err, out)
		}
	}
	write(t, dir, "settings.tf", "terraform {\n"+s.settings+"\n}")
	write(t, dir, "secret.tfvars", fmt.Sprintf("secret = %q", secret))
	first := `resource "terraform_data" "old" {}
resource "terraform_data" "counted" {}
`
	second := `resource "terraform_data" "new" {}
resource "terraform_data" "counted" { count = 1 }
moved {
  from = terraform_data.old
  to   = terraform_data.new
}
`
	if s.saved { // deletes do not wait for the first probe
		const replaced = `resource "terraform_data" "replaced" { triggers_replace = var.step }` + "\n"
		first, second = first+replaced+`resource "terraform_data" "deleted" {}`, second+replaced
	}
	const secrets = "-var-file=secret.tfvars"
	apply := slices.Concat([]string{"apply", "-auto-approve", secrets}, s.options, []string{"-var"})
	write(t, dir, "more.tf", first)
	run("init", secrets)
	run(append(apply, "step=1")...)
	write(t, dir, "more.tf", second)
	if !s.saved {
		run(append(apply, "step=2")...)
		return dir
	}
	run("plan", secrets, "-var=step=2", "-out=saved")
	if s.settings == encryption {
		run("apply", secrets, "saved")
	} else {
		write(t, dir, "child/main.tf", `variable "step" {}`)
		run("apply", "saved")
	}
	return dir
}

func (s scenario) check(t *testing.T, cli clis.CLI, dir string) {
	const child, created = `module.child["a \"b\""].terraform_data.`, "create=true replace=false id=unknown"
	want := map[string]string{
		"secret": secret, "token": "unknown", "terraform": fmt.Sprint(cli.Name == clis.Terraform), "child resources": "2",
		"state terraform_data.new": "", "state terraform_data.counted[0]": "", "state " + child + "updated": "",
	}
	if s.saved {
		maps.Copy(want, map[string]string{
			"state terraform_data.deleted": "", "state terraform_data.replaced": "",
			"change terraform_data.before[0]": created,
			"change terraform_data.after[0]":  created,
			"change " + child + "created[0]":  created,
			"change " + child + "updated":     "create=false replace=false id=known",
			"change terraform_data.replaced":  "create=true replace=true id=unknown",
			"change terraform_data.deleted":   "create=false replace=false id=none",
		})
	}
	for _, file := range []string{"before.json", "after.json"} {
		var got map[string]string
		text, err := os.ReadFile(filepath.Join(dir, file))
		must(t, errors.Join(err, json.Unmarshal(text, &got)))
		if diff := gocmp.Diff(want, got); diff != "" {
			t.Errorf("%s (-want +got):\n%s", file, diff)
		}
	}
}
