package backend

import (
	"context"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/zclconf/go-cty/cty"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfcli"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/canned"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/fakecli"
)

// workspaces is a root module in the workspace prod.
type workspaces struct {
	record string
	files  map[string]string
	// pulls has what the CLI prints for each workspace that it lists. After "!", it is an error.
	pulls     map[string]string
	answers   canned.Answers
	variables []tfcli.Option

	cli    fakecli.CLI
	pulled []string
}

func (b *workspaces) read(t *testing.T) *Workspaces {
	t.Helper()
	dir, files := t.TempDir(), map[string]string{"main.tf": config, ".terraform/environment": "prod"}
	if maps.Copy(files, b.files); b.record != "" {
		files[".terraform/terraform.tfstate"] = `{"backend": ` + b.record + `}`
	}
	for name, text := range files {
		check(t, os.MkdirAll(filepath.Dir(filepath.Join(dir, name)), 0o700))
		check(t, os.WriteFile(filepath.Join(dir, name), []byte(text), 0o600))
	}
	tree, _ := configuration.Load(dir, tfcli.OpenTofu)
	var mu sync.Mutex
	if b.cli.States = b.pulls; b.cli.Subcommands == nil {
		b.cli.Subcommands = map[string]func(context.Context, tfcli.Command) ([]byte, error){}
	}
	b.cli.Subcommands["state"] = func(_ context.Context, c tfcli.Command) ([]byte, error) {
		mu.Lock()
		defer mu.Unlock()
		name := fakecli.Getenv(c, "TF_WORKSPACE")
		b.pulled = append(b.pulled, name)
		if message, fails := strings.CutPrefix(b.pulls[name], "!"); fails {
			return nil, fakecli.Failure(message)
		}
		return []byte(b.pulls[name]), nil
	}
	o := Options{CLI: b.cli.In(dir), Tree: tree, Open: func(context.Context, cty.Value) (*awsclient.Session, error) {
		s, _ := canned.New(t, b.answers)
		return s, nil
	}}
	o.CLI.Variables = b.variables
	s, err := newStored(o)
	check(t, err)
	w, err := s.ReadWorkspaces(t.Context(), o)
	check(t, err)
	if !slices.Equal(s.OtherWorkspaces, w.Names) {
		t.Errorf("the backend names %q, and the result %q", s.OtherWorkspaces, w.Names)
	}
	return w
}

func TestOtherWorkspacesAreRead(t *testing.T) {
	vpc := stateOf("aws_vpc.main")
	both := map[string]string{"prod": vpc, "staging": vpc}
	const staging = "terraform.tfstate.d/staging/terraform.tfstate"
	for name, c := range map[string]struct {
		*workspaces
		withResources, pulled, unread string
	}{
		"local": {&workspaces{files: map[string]string{staging: vpc, "terraform.tfstate": vpc, "terraform.tfstate.d/prod/terraform.tfstate": vpc}},
			"default staging", "", ""},
		"encrypted":                  {&workspaces{files: map[string]string{staging: encrypted}, pulls: both}, "staging", "staging", ""},
		"damaged":                    {&workspaces{files: map[string]string{staging: "{", "terraform.tfstate": vpc}}, "default", "", "could not be read: staging."},
		"s3":                         {&workspaces{record: s3Record(""), pulls: map[string]string{"prod": ""}, answers: canned.Answers{"GetObject": {vpc}}}, "default", "", ""},
		"s3 without a default state": {&workspaces{record: s3Record(""), answers: canned.Answers{"GetObject": {"!404 NoSuchKey"}}}, "", "", ""},
		"pg":                         {&workspaces{record: `{"type": "pg"}`, pulls: both}, "staging", "default staging", ""},
		"denied":                     {&workspaces{record: `{"type": "pg"}`, pulls: map[string]string{"staging": "!denied"}}, "", "default staging", "denied"},
		"a pull would write":         {&workspaces{record: `{"type": "gcs"}`, pulls: both}, "staging", "staging", "could not be read: default."},
	} {
		w := c.read(t)
		withResources := slices.DeleteFunc(slices.Clone(w.Names), func(name string) bool { return w.States[name] == nil || len(w.States[name].Objects) == 0 })
		if slices.Sort(c.workspaces.pulled); strings.Join(withResources, " ") != c.withResources || strings.Join(c.workspaces.pulled, " ") != c.pulled {
			t.Errorf("%s: got the states %q, and pulled %q", name, withResources, c.workspaces.pulled)
		}
		if !strings.Contains(w.Unread, c.unread) || (c.unread == "") == strings.Contains(w.Unread, "-exclude-state") {
			t.Errorf("%s: got the warning %q, want %q", name, w.Unread, c.unread)
		}
	}
}

func TestBackendWithOneStateIsNotAskedForWorkspaces(t *testing.T) {
	for _, record := range []string{`{"type": "http"}`, `{"type": "cloud", "config": {"workspaces": {"name": "prod"}}}`} {
		b := &workspaces{record: record}
		if w := b.read(t); len(w.Names) > 0 || w.Unread != "" || len(b.cli.Calls()) > 0 {
			t.Errorf("%s: got %+v after %q", record, w, b.cli.Calls())
		}
	}
}

func TestFailedListOfWorkspacesIsReported(t *testing.T) {
	b := &workspaces{record: `{"type": "pg"}`}
	b.cli.Subcommands = map[string]func(context.Context, tfcli.Command) ([]byte, error){
		"workspace": func(context.Context, tfcli.Command) ([]byte, error) { return nil, fakecli.Failure("no way") },
	}
	mustHaveInOrder(t, b.read(t).Unread, "could not be listed", "no way", "-exclude-state")
}

func TestTooManyWorkspacesAreReported(t *testing.T) {
	b := &workspaces{files: map[string]string{}, variables: []tfcli.Option{{Name: "var-file", Value: "env/staging.tfvars"}}}
	for n := range maxWorkspaces {
		b.files[fmt.Sprintf("terraform.tfstate.d/pr-%02d/terraform.tfstate", n)] = ""
	}
	b.files["terraform.tfstate.d/staging/terraform.tfstate"] = stateOf("aws_vpc.main")
	w := b.read(t)
	if len(w.States) != maxWorkspaces || len(w.Names) != maxWorkspaces+2 || w.States["staging"] == nil {
		t.Errorf("read %d of %d, and %v of the one that the variables name", len(w.States), len(w.Names), w.States["staging"])
	}
	mustHaveInOrder(t, w.Unread, "too many", "pr-48, pr-49", "-exclude-state")
}
