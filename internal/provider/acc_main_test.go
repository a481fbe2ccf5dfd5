package provider_test

// The TestAcc tests run with TF_ACC=1. They use the emulator, unless ESTATE_TESTACC=1 selects the real account that
// ESTATE_TESTACC_ACCOUNT names. TF_ACC_TERRAFORM_PATH chooses the CLI, by default the first one of tools/clis.sh.

import (
	"context"
	"errors"
	"fmt"
	"os"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/hashicorp/terraform-plugin-testing/helper/resource"

	"github.com/tofu-estate/terraform-provider-estate/internal/testing/clis"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/sandbox"
)

const repositoryRoot = "../.."

var (
	// testAccClients reach the account that the tests run in.
	testAccClients *sandbox.Clients
	// testAccEmulator is nil in a real account.
	testAccEmulator *sandbox.Emulator
	// testAccRun starts the names of this run's estates and resources.
	testAccRun = sweepPrefix + time.Now().UTC().Format("20060102-150405")
)

func TestMain(m *testing.M) {
	addSweepers()
	resource.TestMain(testAccSuite{m})
}

// testAccSuite opens the account before the tests run.
type testAccSuite struct{ tests *testing.M }

func (s testAccSuite) Run() int {
	if os.Getenv(resource.EnvTfAcc) == "" {
		return s.tests.Run()
	}
	err := errors.Join(openAccount(context.Background()), chooseCLI(context.Background()))
	if testAccEmulator != nil {
		defer testAccEmulator.Stop()
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, "acceptance tests:", err)
		return 1
	}
	if testAccEmulator == nil {
		fmt.Printf("If this run is interrupted, clean up with: ESTATE_SWEEP_PREFIX=%s make sweep\n", testAccRun)
	}
	return s.tests.Run()
}

func openAccount(ctx context.Context) (err error) {
	if os.Getenv("ESTATE_TESTACC") == "" {
		if testAccEmulator, err = sandbox.StartEmulator(ctx, repositoryRoot); err != nil {
			return err
		}
		if err := replaceEnvironment(`^AWS_`, accountEnvironment(testAccEmulator.NewAccount())...); err != nil {
			return err
		}
	}
	testAccClients, err = sandbox.Open(ctx, "")
	return err
}

func accountEnvironment(account *sandbox.Account) []string {
	return append(sandbox.Environment(account.URL), sandbox.AccountVariable+"="+account.ID)
}

// chooseCLI always names a CLI, because terraform-plugin-testing would download one otherwise.
func chooseCLI(ctx context.Context) error {
	path := os.Getenv("TF_ACC_TERRAFORM_PATH")
	if path == "" {
		found, err := clis.Find(ctx, repositoryRoot)
		if err != nil {
			return err
		}
		if len(found) == 0 {
			return fmt.Errorf("OpenTofu or Terraform: %w", sandbox.ErrMissing)
		}
		path = found[0].Path
	}
	return replaceEnvironment(`^(TOFU_|TF_AWS_|TF_CLI_|TF_DATA_DIR|TF_WORKSPACE)`, "TF_ACC_TERRAFORM_PATH="+path,
		"TF_CLI_CONFIG_FILE="+os.DevNull, "CHECKPOINT_DISABLE=1", resource.EnvTfAccProviderNamespace+"=tofu-estate")
}

// replaceEnvironment unsets the variables that match a pattern, and then applies the NAME=value settings.
func replaceEnvironment(pattern string, settings ...string) (err error) {
	unwanted := regexp.MustCompile(pattern)
	for _, setting := range os.Environ() {
		if name, _, _ := strings.Cut(setting, "="); unwanted.MatchString(name) {
			err = errors.Join(err, os.Unsetenv(name))
		}
	}
	for _, setting := range settings {
		name, value, _ := strings.Cut(setting, "=")
		err = errors.Join(err, os.Setenv(name, value))
	}
	return err
}
