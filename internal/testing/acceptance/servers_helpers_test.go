package acceptance

import (
	"encoding/json"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/match"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/report"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/servers"
)

// deployment is a configuration of testdata that has resources on a real server. A test applies it once, and its subtests recover
// it in new workspaces.
type deployment struct {
	// Workspace has the state of the apply.
	*Workspace
	installed servers.Installation
	// configuration is the directory in testdata, and server the value of its variable with that name.
	configuration string
	server        any
}

// newDeployment makes the servers' providers available to the CLIs. It fails the test if they are not installed.
func newDeployment(t *testing.T, w *Workspace, configuration string) *deployment {
	t.Helper()
	installed, err := servers.Find(w.Root)
	must(t, err)
	providers, err := installed.Providers()
	must(t, err)
	mirror := t.TempDir()
	for _, p := range providers {
		must(t, addPackage(mirror, p.Source, p.Version, p.Program))
	}
	settings, err := os.ReadFile(w.cliConfig())
	must(t, err)
	file, block := filepath.Join(mirror, "cli.tfrc"), "provider_installation {\n"
	must(t, os.WriteFile(file, []byte(strings.Replace(string(settings), block, block+`filesystem_mirror { path = "`+mirror+"\" }\n", 1)), 0o644))
	w.Env = append(w.Env, "TF_CLI_CONFIG_FILE="+file)
	w.TakeAWS(bare)
	return &deployment{Workspace: w, installed: installed, configuration: configuration}
}

// checkout returns an initialized workspace with the configuration and without a state.
func (d *deployment) checkout(t *testing.T, cli CLI) *Workspace {
	t.Helper()
	w := d.NewWorkspace(cli, t.TempDir())
	w.Env = slices.Clone(d.Env)
	must(t, os.CopyFS(w.Dir, os.DirFS(filepath.Join("testdata", d.configuration))))
	variables, err := json.Marshal(map[string]any{"server": d.server})
	must(t, err)
	must(t, w.Write("terraform.tfvars.json", string(variables)))
	must(t, w.Write("provider.tf", AWSBlock(`ignore_tags { key_prefixes = ["tofu-"] }`)))
	w.Init(t.Context()).Must(t)
	return w
}

// otherCLI returns the installed CLI that did not make the apply, if there are two.
func (d *deployment) otherCLI() CLI {
	return d.CLIs[(slices.Index(d.CLIs, d.CLI)+1)%len(d.CLIs)]
}

// mustHaveState checks that a workspace has the applied instances, except some, with their IDs and random values.
func (d *deployment) mustHaveState(t *testing.T, w *Workspace, except ...string) {
	t.Helper()
	outline := func(w *Workspace) map[string]string {
		all := map[string]string{}
		for address, i := range w.MustState(t) {
			all[address] = i.ID() + " " + i.Text("result")
		}
		return all
	}
	want := outline(d.Workspace)
	maps.DeleteFunc(want, func(address, _ string) bool { return slices.Contains(except, address) })
	if diff := cmp.Diff(want, outline(w)); diff != "" {
		t.Errorf("IDs and random values (-applied +recovered):\n%s", diff)
	}
}

// mustHideSecrets checks that a command has printed no password of the applied state, and none of the server's.
func (d *deployment) mustHideSecrets(t *testing.T, r Result, ofServer string) {
	t.Helper()
	secrets := map[string]string{"the server": ofServer}
	for address, i := range d.MustState(t) {
		if i.Type == "random_password" {
			secrets[address] = i.Text("result")
		}
	}
	for owner, secret := range secrets {
		if strings.Contains(r.Stdout+r.Stderr, secret) {
			t.Errorf("the output has the secret of %s", owner)
		}
	}
}

// importState runs import -state-out, makes the file the workspace's state, and returns the output and the report by address.
func importState(t *testing.T, w *Workspace, exit int, options string) (Result, map[string]report.Instance) {
	t.Helper()
	r := readOnly(t, w, exit, "terraform-provider-estate import -json -state-out "+rebuiltFile+" "+options)
	var output struct{ Import report.Result }
	must(t, json.Unmarshal([]byte(r.Stdout), &output))
	w.Run(t.Context(), "state", "push", rebuiltFile).Must(t)
	instances := map[string]report.Instance{}
	for _, i := range output.Import.Instances {
		instances[i.Address] = i
	}
	return r, instances
}

// mustHaveStatus checks the matcher's status of some instances.
func mustHaveStatus(t *testing.T, instances map[string]report.Instance, want match.Status, addresses ...string) {
	t.Helper()
	for _, address := range addresses {
		if got := instances[address].Match; got == nil || got.Status != want {
			t.Errorf("%s is not %s: %+v", address, want, got)
		}
	}
}

// appliedAddresses returns the addresses of the apply that start with one of some prefixes.
func (d *deployment) appliedAddresses(t *testing.T, prefixes ...string) (addresses []string) {
	t.Helper()
	for address := range d.MustState(t) {
		if slices.ContainsFunc(prefixes, func(prefix string) bool { return strings.HasPrefix(address, prefix) }) {
			addresses = append(addresses, address)
		}
	}
	return addresses
}
