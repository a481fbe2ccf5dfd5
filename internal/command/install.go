package command

import (
	"context"
	"flag"
	"fmt"
	"os"
	"os/exec" //nolint:depguard // Only to look for this program on the PATH.
	"path/filepath"
	"runtime"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/install"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/advice"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/declarations"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/diagnostics"
)

type installCommand struct {
	dir  string
	undo bool
}

// installResult is the JSON object of install.
type installResult struct {
	Dir       string `json:"dir"`
	Program   string `json:"program"`
	Source    string `json:"source"`
	Version   string `json:"version"`
	Installed bool   `json:"installed"`
}

func (*installCommand) describe() description {
	return description{
		name:     "install",
		synopsis: "Install the provider of the native estate_* resource types",
		details: `
Copies this program into the user's plugin directory, where "init" finds it as the provider
` + declarations.ProviderSource + `. Run it again for each new build. On Linux and macOS, dependency lock files stay
valid, and initialized directories use the new build at once.

The CLI configuration is not changed. If that configuration hides the plugin directory, the command
prints what to add to it.

To protect a configuration that uses hashicorp/aws, run "setup" instead.
`,
		success:  "The provider was installed or removed.",
		findings: "The provider was installed, but a CLI configuration file keeps a CLI from using it.",
		examples: []string{
			"terraform-provider-estate install",
			"terraform-provider-estate install -dir /usr/local/share/terraform/plugins",
			"terraform-provider-estate install -undo",
		},
		offline: true, allWarnings: true,
	}
}

func (c *installCommand) register(flags *flag.FlagSet) {
	flags.StringVar(&c.dir, "dir", "", "Use the filesystem mirror `DIR`, which the CLIs must search by default or by their "+
		"configuration. Defaults to the user's plugin directory.")
	flags.BoolVar(&c.undo, "undo", false, "Remove the provider instead.")
}

func (c *installCommand) run(_ context.Context, in *invocation) (status int, err error) {
	n := install.Native{OS: runtime.GOOS, Arch: runtime.GOARCH}
	if c.dir != "" {
		n.Mirror, err = filepath.Abs(c.dir)
	} else {
		n.Mirror, err = n.DefaultMirror()
	}
	if err != nil {
		return Failed, fmt.Errorf("%w; name a directory with -dir", err)
	}
	if c.undo {
		status, err = uninstallNative(in, n)
	} else {
		status, err = installNative(in, n)
	}
	if c.dir != "" && !c.undo && status == Fine {
		in.print("\nUnless init searches that directory by default or by the CLI configuration, name it, and a directory for any\n"+
			"other providers:\n\n  tofu init -plugin-dir=%s", advice.ShellQuote(n.Mirror))
	}
	in.result = installResult{n.Mirror, n.Program(), declarations.ProviderSource, install.NativeVersion, n.Installed()}
	return status, err
}

func uninstallNative(in *invocation, n install.Native) (int, error) {
	if !n.Installed() {
		in.print("The provider is not installed in %s.", n.Mirror)
		return Fine, nil
	}
	if err := n.Uninstall(); err != nil {
		return Failed, fmt.Errorf("removing the provider: %w", err)
	}
	in.print("Removed %s from %s. No configuration, state or resource was changed.", declarations.ProviderSource, n.Mirror)
	return Fine, nil
}

func installNative(in *invocation, n install.Native) (int, error) {
	self, err := os.Executable()
	if err != nil {
		return Failed, fmt.Errorf("finding this program: %w", err)
	}
	if err := n.Install(self); err != nil {
		return Failed, fmt.Errorf("installing the provider: %w; correct that, or name another directory with -dir", err)
	}
	in.print("Installed build %s for OpenTofu and Terraform, in\n%s", Version, n.Mirror)
	in.print("\nAdd this to required_providers, without a version, and run init:\n\n  estate = { source = %q }",
		declarations.ProviderSource)
	if !n.HasLauncher() {
		in.print("\nOn Windows each build has its own checksum. Where a lock file has the provider already, delete\n"+
			".terraform\\providers, and run this before init:\n\n  tofu providers lock \"-fs-mirror=%s\" %s",
			n.Mirror, declarations.ProviderSource)
	}
	if others := n.OtherVersions(); len(others) > 0 {
		in.print("\nThese other versions were left alone:\n\n  %s\n\nA lock file that names one keeps using it. init -upgrade "+
			"selects the highest, and this build is %s.", strings.Join(others, "\n  "), install.NativeVersion)
	}
	if found, err := exec.LookPath(program); err != nil || !install.SameProgram(found, n.Program()) {
		in.print("\nTo run the commands of this build, put this directory first on your PATH:\n\n  %s", filepath.Dir(n.Program()))
	}
	obstacles := n.Obstacles()
	for _, o := range obstacles {
		in.warn("CLI configuration hides the provider", describeObstacle(o, n.Mirror))
	}
	if len(obstacles) > 0 {
		return Findings, nil
	}
	return Fine, nil
}

func describeObstacle(o install.Obstacle, mirror string) string {
	if o.DevOverride != "" {
		return diagnostics.Advice(fmt.Sprintf("The dev_overrides in %s name another build. To use the installed one, remove this "+
			"line, and run install again", o.File), o.DevOverride)
	}
	if o.ListsMirror {
		return diagnostics.Advice(fmt.Sprintf("A direct or network_mirror block in %s makes init ask a registry for the provider, which "+
			"is not published. Add it to that block's exclude list", o.File), fmt.Sprintf("exclude = [%q]", declarations.ProviderSource))
	}
	return fmt.Sprintf(`%s has a provider_installation block, so init searches only what that block lists. Add this inside it:

  filesystem_mirror {
    path    = %q
    include = [%[3]q]
  }

If it has a direct or network_mirror block, add %[3]q to that block's exclude list.`, o.File, mirror, declarations.ProviderSource)
}
