package acceptance

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/tofu-estate/terraform-provider-estate/internal/testing/sandbox"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/tier"
)

// TestAccWrapped uses the emulator, unless ESTATE_TESTACC=1 selects the real account that ESTATE_TESTACC_ACCOUNT names.
func TestAccWrapped(t *testing.T) {
	name := "testacc-" + time.Now().UTC().Format("20060102-150405")
	if os.Getenv("ESTATE_TESTACC") == "" {
		tier.Needs(t, tier.CI)
		withCLI(t, func(t *testing.T, w *Workspace) { testLiveTypes(t, newMachine(t, w), bucketName(name), 1) })
		return
	}
	if harness == nil {
		t.Fatal("run this test with make testacc")
	}
	_, err := sandbox.Open(t.Context(), "")
	must(t, err)

	// The directory outlives a failed run, because the sweepers do not know these types.
	home := filepath.Join(harness.Root, ".cache", name)
	account := &Sandbox{Harness: harness, Account: os.Getenv(sandbox.AccountVariable), usesRealAWS: true}
	w := account.NewWorkspace(harness.CLIs[0], filepath.Join(home, "work"))
	useHome(t, w, home, harness.RealAWS)
	inherited := regexp.MustCompile(`(?i)^(AWS_|HOME=|\w+_PROXY=)`)
	w.Env = append(w.Env, slices.DeleteFunc(os.Environ(), func(entry string) bool { return !inherited.MatchString(entry) })...)
	w.Env = append(w.Env, "TOFU_ESTATE_CACHE_DIR="+filepath.Join(home, "cache"))
	fmt.Printf("If this run is interrupted, clean up with: %s -chdir=%q destroy\n", w.CLI.Path, w.Dir)
	if testLiveTypes(t, w, name, 10); !t.Failed() {
		must(t, os.RemoveAll(home))
	}
}

// testLiveTypes creates, recovers and destroys twenty types. It tries the drill several times, because the listings of AWS
// are eventually consistent. The state is never removed, so a destroy works at any point.
func testLiveTypes(t *testing.T, w *Workspace, name string, tries int) {
	t.Helper()
	ctx, program := t.Context(), withProgram(w, w.program(own))
	must(t, w.CopyEstate(filepath.Join("testdata", "live")))
	must(t, w.Write("terraform.tfvars", fmt.Sprintf("name = %q\naccount = %q\n", name, w.Account)))
	runSetup(t, w, "-estate", name, "-write").Must(t)
	defer func() {
		if r := w.Destroy(context.WithoutCancel(ctx)).Must(t); strings.Contains(r.Text(), "NOT destroyed") {
			t.Errorf("the destroy left resources: %s", r.Text())
		}
	}()
	w.Apply(ctx).Must(t)
	w.Plan(ctx).MustBeEmpty(t)
	types := map[string]bool{}
	for _, i := range w.MustState(t) {
		if i.Text("tofu_binding") != "" {
			types[i.Type] = true
		}
	}
	if len(types) != 20 {
		t.Errorf("%d types have ownership tags, want 20: %v", len(types), types)
	}

	drill := program.Run(ctx, "drill", "-cli", w.CLI.Path)
	for ; drill.Exit == 1 && tries > 1; tries-- {
		time.Sleep(30 * time.Second)
		drill = program.Run(ctx, "drill", "-cli", w.CLI.Path)
	}
	drill.Must(t)
	program.Run(ctx, "recover", "-cli", w.CLI.Path, "-estate", name, "-state", os.DevNull, "-state-out", rebuiltFile).Must(t)
	w.Run(ctx, "state", "push", "-force", rebuiltFile).Must(t)
	w.Plan(ctx).MustBeEmpty(t)
}
