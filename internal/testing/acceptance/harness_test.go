// Package acceptance runs OpenTofu and Terraform with the provider's binary, against the AWS emulator behind the fault proxy.
//
// A Harness contains what the process needs once: the emulator, the provider and the CLIs. A Sandbox is an AWS account with a
// proxy of its own, which isolates one test from the others. A Workspace is a directory with a configuration and a state, for
// one CLI.
//
// Tests count calls in the proxy's journal, and read resources from the emulator with the SDK. They never rely on the CLI's
// summary for either. `make demo` and `make types` also run tests of this package, which print their results.
package acceptance

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/testing/clis"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/sandbox"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/standin"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/tier"
)

// CLI is one command line that runs the provider.
type CLI = clis.CLI

// Harness is what the process needs once.
type Harness struct {
	// Root is the folder of the module.
	Root string
	// CLIs are the command lines found, OpenTofu first.
	CLIs []CLI
	// Emulator serves any number of accounts, each empty until it is used.
	Emulator *sandbox.Emulator
	// RealAWS is the binary of hashicorp/aws.
	RealAWS string

	// standIn runs in its place, in most tests.
	standIn *standin.Provider
	// plugins is a filesystem mirror of small providers, such as hashicorp/random.
	plugins string
	// scratch is the temporary directory that holds our programs and their mirror.
	scratch string
}

// harness is shared by all tests; nil when the parts that they need were not prepared.
var harness *Harness

// errMissing means that a part is not there that make prepares.
var errMissing = sandbox.ErrMissing

func TestMain(m *testing.M) {
	if flag.Parse(); !tier.Current().Includes(tier.Test) {
		return
	}
	dir, err := os.MkdirTemp("", "estate-acceptance-")
	if err != nil {
		panic(err)
	}
	started, stop, err := prepare(context.Background(), dir)
	status := 1
	switch {
	case err == nil:
		harness = started
		status = m.Run()
	case errors.Is(err, errMissing) && os.Getenv("ESTATE_ACCEPTANCE") == "":
		fmt.Println("the acceptance tests are skipped:", err)
		status = m.Run()
	default:
		fmt.Fprintln(os.Stderr, "the acceptance tests:", err)
	}
	stop()
	_ = os.RemoveAll(dir) // in the system's folder for such things
	os.Exit(status)
}

// prepare finds the CLIs, makes a mirror with the provider's binary in dir, and starts the emulator. What make has built it names in
// ESTATE_PROVIDER, ESTATE_MOTO, ESTATE_AWS and ESTATE_PLUGINS.
func prepare(ctx context.Context, dir string) (h *Harness, stop func(), err error) {
	h, stop = &Harness{scratch: dir}, func() {}
	if h.Root, err = filepath.Abs(filepath.Join("..", "..", "..")); err != nil {
		return nil, stop, err
	}
	if h.CLIs, err = clis.Find(ctx, h.Root); err != nil {
		return nil, stop, err
	}
	if len(h.CLIs) == 0 {
		return nil, stop, fmt.Errorf("OpenTofu or Terraform: %w", errMissing)
	}
	if err := h.findProviders(); err != nil {
		return nil, stop, err
	}
	provider := os.Getenv("ESTATE_PROVIDER")
	if provider == "" {
		provider = filepath.Join(h.Root, ".cache", "bin", "terraform-provider-estate")
		build := exec.CommandContext(ctx, "go", "build", "-ldflags", "-s -w", "-o", provider, ".")
		build.Dir = h.Root
		if out, err := build.CombinedOutput(); err != nil {
			return nil, stop, fmt.Errorf("building the provider: %w\n%s", err, out)
		}
	}
	if h.standIn, err = standin.Build(ctx, h.Root, h.RealAWS, filepath.Join(dir, "standin")); err != nil {
		return nil, stop, err
	}
	if err := h.makeMirror(provider); err != nil {
		return nil, stop, err
	}
	if h.Emulator, err = sandbox.StartEmulator(ctx, h.Root); err != nil {
		return nil, stop, err
	}
	return h, h.Emulator.Stop, nil
}

// setting returns an environment variable, or the fallback where it is empty.
func setting(name, fallback string) string {
	if v := os.Getenv(name); v != "" {
		return v
	}
	return fallback
}

// must fails the test on an error that is no claim.
func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// start writes the provider block and a configuration, and initialises the workspace.
func start(t *testing.T, w *Workspace, estate, configuration string) {
	t.Helper()
	must(t, w.Write("provider.tf", ProviderBlock(estate)))
	must(t, w.Write("main.tf", configuration))
	w.Init(t.Context()).Must(t)
}

// mustAgree fails the test unless state and AWS show the same estate: as many live objects as instances, each
// instance's id among them, with its address and its binding on the object. Of types without tags there is one object by their nature,
// and the next plan says whether it is there.
func mustAgree(t *testing.T, w *Workspace, estate string) {
	t.Helper()
	live := map[string]Object{}
	for _, o := range w.AWS.MustEstate(t, estate) {
		live[o.Type+" "+o.ID] = o
	}
	instances, err := w.State()
	must(t, err)
	held := 0
	for _, i := range instances {
		if keysOfUntagged[i.Type] != nil {
			continue
		}
		held++
		object, ok := live[i.Type+" "+i.ID()]
		switch {
		case i.Deposed != "":
			t.Errorf("%s has a deposed object, %s", i.Address, i.ID())
		case !ok:
			t.Errorf("%s holds %s, which is not among the live objects of the estate", i.Address, i.ID())
		case object.Tags[TagBinding] == "" || object.Tags[TagBinding] != i.Text("tofu_binding"):
			t.Errorf("%s holds %s by the binding %q, and the object says %q",
				i.Address, i.ID(), i.Text("tofu_binding"), object.Tags[TagBinding])
		}
	}
	if held != len(live) {
		t.Errorf("the state holds %d objects of the estate, AWS shows %d: %v", held, len(live), live)
	}
	if t.Failed() {
		t.FailNow()
	}
}

// ids returns the id of each instance in the state by address.
func ids(t *testing.T, w *Workspace) map[string]string {
	t.Helper()
	out := map[string]string{}
	for address, i := range w.MustState(t) {
		out[address] = i.ID()
	}
	return out
}
