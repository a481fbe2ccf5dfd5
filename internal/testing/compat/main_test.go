package compat

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/testing/clis"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/sandbox"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/standin"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/tier"
)

const (
	repositoryRoot = "../../.."
	releasesDir    = "testdata/releases"
	// recordedAccount replaces the emulated account's ID in test data.
	recordedAccount = "111122223333"
)

var (
	recordAs  = flag.String("record", "", "record ESTATE_PROVIDER as the release with this `name`")
	sourceDir = flag.String("source", repositoryRoot, "the `directory` that ESTATE_PROVIDER was built from")

	binary   = os.Getenv("ESTATE_PROVIDER")
	emulator *sandbox.Emulator
	standIn  *standin.Provider
	cli      clis.CLI
)

func TestMain(m *testing.M) {
	flag.Parse()
	if !tier.Current().Includes(tier.Test) {
		m.Run()
		return
	}
	switch err := prepare(context.Background()); {
	case err == nil:
		defer os.RemoveAll(filepath.Dir(standIn.Program)) //nolint:errcheck // A temporary directory.
		defer emulator.Stop()
	case !errors.Is(err, sandbox.ErrMissing) || os.Getenv("ESTATE_ACCEPTANCE") != "" || *recordAs != "":
		fmt.Fprintln(os.Stderr, "compatibility tests:", err)
		os.Exit(1) //nolint:gocritic // Nothing is deferred in this case.
	}
	m.Run()
}

func prepare(ctx context.Context) error {
	found, err := clis.Find(ctx, repositoryRoot)
	if err != nil {
		return err
	}
	if binary == "" || os.Getenv("ESTATE_AWS") == "" || len(found) == 0 {
		return fmt.Errorf("ESTATE_PROVIDER, ESTATE_AWS or a CLI: %w", sandbox.ErrMissing)
	}
	cli = found[max(0, slices.IndexFunc(found, clis.CLI.StoresIdentity))]
	if binary, err = filepath.Abs(binary); err != nil {
		return err
	}
	dir, err := os.MkdirTemp("", "estate-compat-")
	if err != nil {
		return err
	}
	if standIn, err = standin.Build(ctx, repositoryRoot, os.Getenv("ESTATE_AWS"), dir); err != nil {
		return err
	}
	emulator, err = sandbox.StartEmulator(ctx, repositoryRoot)
	return err
}

// eachRelease runs check on each release's recording of this name. With -record, it first writes one.
func eachRelease[T any](t *testing.T, name string, record func() T, check func(t *testing.T, recorded T)) {
	t.Helper()
	pattern := filepath.Join(releasesDir, "*", name+".json")
	if *recordAs != "" {
		pattern = filepath.Join(releasesDir, *recordAs, name+".json")
		var text bytes.Buffer
		encoder := json.NewEncoder(&text)
		encoder.SetEscapeHTML(false)
		encoder.SetIndent("", " ")
		must(t, encoder.Encode(record()))
		writeFile(t, pattern, text.String())
	}
	files, _ := filepath.Glob(pattern)
	if len(files) == 0 {
		t.Fatalf("no recording matches %s", pattern)
	}
	for _, file := range files {
		t.Run(filepath.Base(filepath.Dir(file)), func(t *testing.T) { check(t, decode[T](t, readFile(t, file))) })
	}
}

// directory is a working directory with an emulated account of its own.
type directory struct {
	t       *testing.T
	path    string
	account *sandbox.Account
	// aws is the program that runs as hashicorp/aws, by default the stand-in, which borrows from pool.
	aws  string
	pool *standin.Pool
	// env holds further NAME=value settings of each command.
	env []string
}

func newDirectory(t *testing.T) *directory {
	t.Helper()
	if emulator == nil {
		t.Skip("needs the binary, a CLI, hashicorp/aws and the emulator: run make test")
	}
	pool, err := standIn.NewPool()
	must(t, err)
	d := &directory{t: t, path: t.TempDir(), account: emulator.NewAccount(), aws: standIn.Program, pool: pool}
	t.Cleanup(func() { pool.Close() })
	t.Cleanup(d.account.Close)
	return d
}

// localize and anonymize convert between test data and this account.
func (d *directory) localize(s string) string {
	return strings.ReplaceAll(s, recordedAccount, d.account.ID)
}
func (d *directory) anonymize(s string) string {
	return strings.ReplaceAll(s, d.account.ID, recordedAccount)
}

func (d *directory) write(name, text string) {
	writeFile(d.t, filepath.Join(d.path, name), d.localize(text))
}

type output struct {
	exit           int
	stdout, stderr string
}

// command prepares a program with a command line of the form [NAME=value...] ARGUMENT... [<FILE]. The file arrives by a pipe.
func (d *directory) command(program, line string) *exec.Cmd {
	d.t.Helper()
	command := exec.CommandContext(d.t.Context(), program)
	command.Dir = d.path
	command.Env = slices.Concat(sandbox.Environment(d.account.URL), d.env, []string{
		"PATH=" + os.Getenv("PATH"), "HOME=" + d.path, "TMPDIR=" + os.TempDir(), "CHECKPOINT_DISABLE=1", "GOGC=400", d.pool.Setting(),
	})
	for word := range strings.FieldsSeq(d.localize(line)) {
		switch {
		case len(command.Args) == 1 && word[0] != '-' && strings.Contains(word, "="):
			command.Env = append(command.Env, word)
		case word[0] == '<':
			command.Stdin = strings.NewReader(readFile(d.t, filepath.Join(d.path, word[1:])))
		default:
			command.Args = append(command.Args, word)
		}
	}
	if d.aws == standIn.Program {
		must(d.t, d.pool.Prepare(d.path, command.Args, command.Env))
	}
	return command
}

// run runs such a command.
func (d *directory) run(program, line string) output {
	d.t.Helper()
	command := d.command(program, line)
	var stdout, stderr strings.Builder
	command.Stdout, command.Stderr = &stdout, &stderr
	if err := command.Run(); command.ProcessState == nil {
		d.t.Fatal(err)
	}
	return output{command.ProcessState.ExitCode(), stdout.String(), stderr.String()}
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func readFile(t *testing.T, name string) string {
	t.Helper()
	text, err := os.ReadFile(name)
	must(t, err)
	return string(text)
}

func writeFile(t *testing.T, name, text string) {
	t.Helper()
	must(t, errors.Join(os.MkdirAll(filepath.Dir(name), 0o755), os.WriteFile(name, []byte(text), 0o644)))
}

func decode[T any](t *testing.T, text string) (value T) {
	t.Helper()
	must(t, json.Unmarshal([]byte(text), &value))
	return value
}
