package setup

import (
	"context"
	"fmt"
	"os"
	"path"
	"runtime"
	"strings"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/mirror"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfcli"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/fakecli"
)

func TestSetupFollowsThePlatformOfTheCLI(t *testing.T) {
	const platform = runtime.GOOS + "_riscv64"
	installed := path.Join(path.Dir(fakecli.AWSPackage), platform, "terraform-provider-aws")
	fake := enter(t, map[string]string{"main.tf": `provider "aws" {}`, installed: "aws"})
	report := func(platform string) {
		fake.cli.Subcommands["version"] = func(context.Context, tfcli.Command) ([]byte, error) {
			return fmt.Appendf(nil, "Using version 1.10.0\n{\"platform\": %q}", platform), nil
		}
	}
	report(platform)
	fake.must(finished, "-install-only -write", "Install the wrapper")
	if !mirror.IsLauncher(installed) || mirror.IsLauncher(fakecli.AWSPackage+"/terraform-provider-aws") {
		t.Error("the launcher is not in the package that the CLI uses")
	}
	if binary, upstream, err := mirror.ForDirectory("."); binary != installed || !strings.Contains(upstream, platform) {
		t.Errorf("drill would start %s for %s (%v)", upstream, binary, err)
	}

	report("plan9_amd64")
	fake.must(failed, "-install-only -write", "the CLI is for plan9_amd64")
}

func TestSetupRejectsAnUnverifiedProvider(t *testing.T) {
	fake := enter(t, map[string]string{"main.tf": `provider "aws" {}`, fakecli.AWSPackage + "/terraform-provider-aws": "changed"})
	fake.mustStop("-install-only -write", "matches no checksum")
	if cached, err := os.ReadDir(fake.machine.Cache); len(cached) > 0 || err != nil {
		t.Errorf("the cache has %v (%v)", cached, err)
	}
}
