package setup

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/zclconf/go-cty/cty/function"

	"github.com/tofu-estate/terraform-provider-estate/internal/install"
	"github.com/tofu-estate/terraform-provider-estate/internal/inventory/access"
	"github.com/tofu-estate/terraform-provider-estate/internal/inventory/providerconfig"
	"github.com/tofu-estate/terraform-provider-estate/internal/inventory/retag"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/advice"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/drill"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/location"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfcli"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/fakecli"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/faketopics"
)

var (
	topic          = faketopics.ARN
	topicTags      = faketopics.Tags
	topicState     = faketopics.State
	versionedState = faketopics.VersionedState
)

type instance = faketopics.Instance

const (
	program        = advice.Program
	terragruntExec = "terragrunt exec --in-download-dir -- "
	lockFile       = ".terraform.lock.hcl"
	// drilled is what the drill of a fixture prints.
	drilled = "the drill has run"
)

// outcome is how a run ends.
type outcome string

const (
	finished   outcome = "finished"
	unfinished outcome = "unfinished"
	failed     outcome = "failed"
)

// fixture is an initialized root module in the working directory, with a CLI and an account in memory.
type fixture struct {
	*faketopics.AWS
	t       *testing.T
	cli     *fakecli.CLI
	machine install.Machine
	// drill is called after the line drilled has been printed. By default it passes.
	drill func() (*drill.Report, error)
}

// enter writes the files, except that "terraform.tfstate" and "WORKSPACE.tfstate" become the states of the CLI.
func enter(t *testing.T, files map[string]string) *fixture {
	t.Helper()
	t.Chdir(t.TempDir())
	t.Setenv(ownership.EstateVariable, "")
	f := &fixture{
		AWS: faketopics.New(), t: t, cli: &fakecli.CLI{States: map[string]string{}},
		machine: install.Machine{Program: filepath.Join(t.TempDir(), program), Cache: t.TempDir()},
		drill:   func() (*drill.Report, error) { return &drill.Report{Passed: true}, nil },
	}
	f.cli.Subcommands = map[string]func(context.Context, tfcli.Command) ([]byte, error){"init": f.init}
	for name, text := range files {
		if workspace, ok := strings.CutSuffix(name, ".tfstate"); ok {
			f.cli.States[strings.Replace(workspace, "terraform", "default", 1)] = text
		} else {
			write(t, name, text)
		}
	}
	write(t, f.machine.Program, "wrapper")
	fakecli.InstallAWS(t)
	return f
}

func (f *fixture) init(context.Context, tfcli.Command) ([]byte, error) {
	fakecli.InstallAWS(f.t)
	return nil, nil
}

// transcript is a UI that keeps what a user would see, in that order.
type transcript struct {
	strings.Builder
	warnings []string
}

func (*transcript) Progress(string, int) (step func(int), end func()) { return func(int) {}, func() {} }
func (u *transcript) Print(format string, args ...any)                { _, _ = fmt.Fprintf(u, format+"\n", args...) }
func (u *transcript) Warn(summary, detail string) {
	u.warnings = append(u.warnings, summary+"\n"+detail)
}

func (u *transcript) Flush() error {
	for _, w := range u.warnings {
		u.Print("Warning: %s", w)
	}
	u.warnings = nil
	return nil
}

func (u *transcript) PrintReasons(results []retag.Result) {
	for _, r := range results {
		u.Print("%s %s %s", r.Result, r.Address, r.Why)
	}
}

// options reads the arguments of the setup command, so that tests can follow the commands that messages suggest.
func (f *fixture) options(args string, ui UI) Options {
	o := Options{UI: ui}
	o.Accounts = func(s providerconfig.Settings) *access.Accounts {
		return access.New(access.Options{Settings: s, Open: f.Open, UI: ui})
	}
	flags := flag.NewFlagSet("setup", flag.ContinueOnError)
	flags.StringVar(&o.Estate, "estate", "", "")
	flags.DurationVar(&o.Wait, "wait", 0, "")
	for name, value := range map[string]*bool{
		"write": &o.Write, "undo": &o.Undo, "install-only": &o.InstallOnly, "anywhere": &o.Anywhere, "tags-only": &o.TagsOnly,
	} {
		flags.BoolVar(value, name, false, "")
	}
	flags.Func("var", "", func(text string) error {
		o.Variables = append(o.Variables, tfcli.Option{Name: "var", Value: text})
		return nil
	})
	noErrors(f.t, flags.Parse(strings.Fields(args)))
	dir := "."
	if flags.NArg() > 0 {
		dir = flags.Arg(0)
	}
	o.CommandLine, o.CLI = advice.CommandLine{Name: "setup", Dir: dir}, f.cli.In(dir)
	o.Machine = func(platform string) (install.Machine, error) {
		m, err := install.ThisMachine(platform)
		m.Program, m.Cache = f.machine.Program, f.machine.Cache
		return m, err
	}
	o.ReadSettings = func() (providerconfig.Settings, error) {
		noFunctions := func(*configuration.Tree) map[string]function.Function { return nil }
		settings, _, err := providerconfig.Load(dir, configuration.LoadOptions{Variables: o.Variables}, noFunctions)
		return settings, err
	}
	o.Drill = func(context.Context, []retag.Result) (*drill.Report, error) {
		ui.Print(drilled)
		return f.drill()
	}
	return o
}

// must runs setup, and checks its outcome and phrases of its output, which it returns.
func (f *fixture) must(want outcome, args string, phrases ...string) string {
	f.t.Helper()
	ui, got := &transcript{}, unfinished
	result, err := Run(f.t.Context(), f.options(args, ui))
	noErrors(f.t, ui.Flush())
	if err != nil {
		got = failed
		ui.Print("Error: %s", err)
	} else if result.Finished {
		got = finished
	}
	if got != want {
		f.t.Fatalf("setup %s is %s, want %s:\n%s", args, got, want, ui)
	}
	for _, phrase := range phrases {
		if !strings.Contains(strings.Join(strings.Fields(ui.String()), " "), phrase) {
			f.t.Fatalf("setup %s does not print %q:\n%s", args, phrase, ui)
		}
	}
	return ui.String()
}

var suggestion = regexp.MustCompile(`(?m)^  ` + program + ` setup (.*)$`)

// mustStop checks that setup fails with a phrase and changes nothing. It returns the setup commands that it suggests.
func (f *fixture) mustStop(args, phrase string) (suggested []string) {
	f.t.Helper()
	before, writes := snapshot(), f.Writes
	out := f.must(failed, args, phrase)
	if mustHaveFiles(f.t, before); f.Writes != writes {
		f.t.Errorf("setup %s wrote tags:\n%s", args, out)
	}
	for _, match := range suggestion.FindAllStringSubmatch(out, -1) {
		suggested = append(suggested, match[1])
	}
	return suggested
}

// snapshot returns the root module's files, with its lock file and the installed provider.
func snapshot() map[string]string {
	out := map[string]string{}
	names, _ := filepath.Glob("*")
	for _, name := range append(names, fakecli.AWSPackage+"/terraform-provider-aws") {
		text, _ := os.ReadFile(name)
		out[name] = string(text)
	}
	return out
}

func mustHaveFiles(t *testing.T, want map[string]string) {
	t.Helper()
	if diff := cmp.Diff(want, snapshot()); diff != "" {
		t.Errorf("files (-want +got):\n%s", diff)
	}
}

func noErrors(t *testing.T, errs ...error) {
	t.Helper()
	if err := errors.Join(errs...); err != nil {
		t.Fatal(err)
	}
}

func write(t *testing.T, name, text string) {
	t.Helper()
	noErrors(t, os.MkdirAll(filepath.Dir(name), 0o700), os.WriteFile(name, []byte(text), 0o600))
}

func currentLocation(t *testing.T) string {
	t.Helper()
	here, err := location.In(".")
	noErrors(t, err)
	return here.ID
}
