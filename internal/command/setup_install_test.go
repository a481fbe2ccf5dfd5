package command

import (
	"os"
	"path"
	"runtime"
	"strings"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/mirror"
)

func TestSetupFollowsThePlatformOfTheCLI(t *testing.T) {
	const platform = runtime.GOOS + "_riscv64"
	installed := path.Join(path.Dir(standInPackage), platform, "terraform-provider-aws")
	cli := func(platform string) string {
		version := "version) echo 'Using version 1.10.0'; echo '{\"platform\": \"" + platform + "\"}' ;;\n"
		return strings.Replace(standInCLI, "case $1 in\n", "case $1 in\n"+version, 1)
	}
	enterInitialized(t, map[string]string{"main.tf": `provider "aws" {}`, "bin/tofu": cli(platform), installed: "aws"})
	mustSetup(t, Fine, "-install-only -write", "Install the wrapper")
	if !mirror.IsLauncher(installed) || mirror.IsLauncher(standInPackage+"/terraform-provider-aws") {
		t.Error("the launcher is not in the package that the CLI uses")
	}
	if binary, upstream, err := mirror.ForDirectory("."); binary != installed || !strings.Contains(upstream, platform) {
		t.Errorf("drill would start %s for %s (%v)", upstream, binary, err)
	}

	noErrors(t, os.WriteFile("bin/tofu", []byte(cli("plan9_amd64")), 0o700))
	mustSetup(t, Failed, "-install-only -write", "the CLI is for plan9_amd64")
}
