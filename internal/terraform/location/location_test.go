package location

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfcli"
)

// testRun is a command and its environment variables, as pairs of name and value.
type testRun struct {
	environment
	env []string
}

// run returns `tofu apply` in an empty directory.
func run(t *testing.T) testRun {
	return testRun{environment: environment{dir: t.TempDir(), host: "mine", caller: tfcli.Caller{ID: "1-2", Args: []string{"tofu", "apply"}}}}
}

func (s testRun) with(t *testing.T, file, text string) testRun {
	t.Helper()
	path := filepath.Join(s.dir, ".terraform", file)
	if err := os.MkdirAll(filepath.Dir(path), 0o700); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(path, []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
	return s
}

func (s testRun) backend(t *testing.T, kind, config string) testRun {
	t.Helper()
	return s.with(t, "terraform.tfstate", `{"version":3,"backend":{"type":"`+kind+`","config":`+config+`,"hash":7}}`)
}

func (s testRun) variables(pairs ...string) testRun { s.env = pairs; return s }

func (s testRun) args(args ...string) testRun { s.caller.Args = args; return s }

func idOf(t *testing.T, s testRun) string {
	t.Helper()
	return locationOf(t, s).ID
}

func locationOf(t *testing.T, s testRun) Location {
	t.Helper()
	for i := 0; i < len(s.env); i += 2 {
		t.Setenv(s.env[i], s.env[i+1])
		defer t.Setenv(s.env[i], "")
	}
	p, err := s.locate()
	if err != nil {
		t.Fatal(err)
	}
	if p.Test != strings.HasPrefix(p.ID, "test/") || len(strings.Split(p.ID, "/")) != 3 {
		t.Errorf("%+v", p)
	}
	return p
}

// Two runs have the same ID if and only if they use the same state.
func TestLocations(t *testing.T) {
	s3 := `{"bucket":"b","key":"k","secret_key":"old"}`
	one, copied := run(t), run(t)
	for name, c := range map[string]struct {
		a, b testRun
		same bool
	}{
		"a lost state":         {one, one, true},
		"a copied directory":   {one, copied, false},
		"another machine":      {one, func() testRun { s := one; s.host = "yours"; return s }(), false},
		"a second workspace":   {one, one.variables("TF_WORKSPACE", "new"), false},
		"a selected workspace": {one, run(t).with(t, "environment", "new"), false},
		"another file":         {one, one.args("tofu", "apply", "-state=other.tfstate"), false},
		"another file, as two arguments, by the variable": {
			one.args("tofu", "apply", "--state", "my other.tfstate"), one.variables("TF_CLI_ARGS_apply", `-lock=false "-state=my other.tfstate"`), true,
		},
		"test":                        {one, one.args("terraform", "-chdir=x", "test"), false},
		"the same bucket from a copy": {run(t).backend(t, "s3", s3), run(t).backend(t, "s3", strings.Replace(s3, "old", "new", 1)), true},
		"another key":                 {run(t).backend(t, "s3", s3), run(t).backend(t, "s3", `{"bucket":"b","key":"l"}`), false},
		"an address with a password":  {run(t).backend(t, "http", `{"address":"https://me:old@h/s"}`), run(t).variables("TF_HTTP_ADDRESS", "https://h/s").backend(t, "http", `{}`), true},
		"a connection with a password": {
			run(t).backend(t, "pg", `{"conn_str":"host=h password=old dbname=d"}`), run(t).backend(t, "pg", `{"conn_str":"host=h password=new dbname=d"}`), true,
		},
		"HCP Terraform, here and there": {
			run(t).backend(t, "cloud", `{"organization":"o","workspaces":{"name":"w"}}`), run(t).variables("TFC_WORKSPACE_SLUG", "o/w"), true,
		},
		"HCP Terraform by prefix": {
			run(t).variables("TF_WORKSPACE", "w").backend(t, "remote", `{"organization":"o","workspaces":[{"prefix":"app-"}]}`), run(t).variables("TFC_WORKSPACE_SLUG", "o/app-w"), true,
		},
		"an unknown backend": {run(t).backend(t, "new", `{}`), run(t).backend(t, "new", `{}`), false},
	} {
		if a, b := idOf(t, c.a), idOf(t, c.b); (a == b) != c.same {
			t.Errorf("%s: %s and %s", name, a, b)
		}
	}
	if got := idOf(t, run(t).variables("TF_WORKSPACE", "prüfung 1~")); !strings.HasPrefix(got, "local/pr_fung_1_/") {
		t.Errorf("%s is not a valid tag value in every service", got)
	}
	if _, err := run(t).with(t, "terraform.tfstate", "{").locate(); err == nil {
		t.Error("a damaged record is read")
	}
}

// Options set variables, and an option's value in a separate argument is not mistaken for a plan file.
func TestVariables(t *testing.T) {
	for _, c := range []struct {
		args  []string
		saved bool
		want  []tfcli.Option
	}{
		{[]string{"tofu", "apply", "-var-file=f", "-auto-approve", "-var", "a=b=c"}, false, []tfcli.Option{
			{Name: "var-file", Value: "f"}, {Name: "var", Value: "a=b=c"},
		}},
		{[]string{"tofu", "apply", "-json-into", "log"}, false, nil},
		{[]string{"/opt/terraform", "apply", "-auto-approve", "plan"}, true, nil},
	} {
		p, err := run(t).args(c.args...).locate()
		if err != nil || p.Saved != c.saved || !slices.Equal(p.Variables, c.want) || (p.Tool == tfcli.Terraform) != (c.args[0] == "/opt/terraform") {
			t.Errorf("%q: %+v, %v", c.args, p, err)
		}
	}
}

func TestHereRemovesOldNotes(t *testing.T) {
	t.Chdir(run(t).with(t, "tofu-estate.jsonl", "secret").dir)
	if _, err := Here(); err != nil {
		t.Fatal(err)
	}
	if _, err := os.Stat(filepath.Join(".terraform", "tofu-estate.jsonl")); !errors.Is(err, fs.ErrNotExist) {
		t.Errorf("the file is still there: %v", err)
	}
}
