package acceptance

import (
	"errors"
	"fmt"
	"os"
	"path"
	"path/filepath"
	"runtime"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/testing/standin"
)

// The programs that a workspace can run as hashicorp/aws.
const (
	// own is the native provider. A CLI asks the provider of every resource in a state for its schema, also where a moved
	// block gives the resource to another.
	own = "own"
	// wrapped is hashicorp/aws inside our wrapper.
	wrapped = "wrapped"
	// bare is hashicorp/aws alone.
	bare = "bare"
)

// programVariable tells the mirror's hashicorp/aws which program to start.
const programVariable = "ESTATE_TEST_PROGRAM"

// findProviders locates the real hashicorp/aws and the mirror of small providers: those named, or those that make installed.
func (h *Harness) findProviders() error {
	h.plugins = setting("ESTATE_PLUGINS", filepath.Join(h.Root, ".cache", "providers", "plugins"))
	h.RealAWS = os.Getenv("ESTATE_AWS")
	installed, _ := filepath.Glob(filepath.Join(h.Root, ".cache", "aws", "terraform-provider-aws_*"))
	if h.RealAWS == "" && len(installed) > 0 {
		h.RealAWS = installed[0]
	}
	for name, file := range map[string]string{"hashicorp/aws": h.RealAWS, "the small providers": h.plugins} {
		if _, err := os.Stat(file); err != nil {
			return fmt.Errorf("%s: %w (%w)", name, errMissing, err)
		}
	}
	return nil
}

// program returns our program under the name for own or wrapped. It is the wrapper when it has the name of hashicorp/aws.
func (h *Harness) program(kind string) string {
	if kind == own {
		return filepath.Join(h.scratch, "terraform-provider-estate")
	}
	return filepath.Join(h.scratch, "terraform-provider-aws_"+kind)
}

// cliConfig is the CLI configuration file that names the mirrors.
func (h *Harness) cliConfig() string { return filepath.Join(h.scratch, "cli.tfrc") }

// makeMirror creates the filesystem mirror. Its packages are two-line scripts, because every CLI command hashes each
// installed package and hashicorp/aws is over a gigabyte.
func (h *Harness) makeMirror(provider string) error {
	binary, err := os.ReadFile(provider) // a copy, which no later build changes
	if err != nil {
		return err
	}
	mirror := filepath.Join(h.scratch, "mirror")
	return errors.Join(
		os.WriteFile(h.program(own), binary, 0o755),
		os.Symlink(h.program(own), h.program(wrapped)),
		addPackage(mirror, "tofu-estate/estate", "0.0.1", h.program(own)),
		addPackage(mirror, "hashicorp/aws", "6.0.0", "$"+programVariable), // whichever version the real one has
		os.WriteFile(h.cliConfig(), fmt.Appendf(nil, `provider_installation {
  filesystem_mirror {
    path = %q
  }
  filesystem_mirror {
    path    = %q
    exclude = ["hashicorp/aws"]
  }
}
`, mirror, h.plugins), 0o644))
}

// registryHosts are the hosts that OpenTofu and Terraform put before a source without one.
var registryHosts = []string{"registry.opentofu.org", "registry.terraform.io"}

// addPackage adds a provider to the mirror that starts a program.
func addPackage(mirror, source, version, program string) (err error) {
	for _, host := range registryHosts {
		dir := filepath.Join(mirror, host, source, version, runtime.GOOS+"_"+runtime.GOARCH)
		file := filepath.Join(dir, fmt.Sprintf("terraform-provider-%s_v%s", path.Base(source), version))
		err = errors.Join(err, os.MkdirAll(dir, 0o755), os.WriteFile(file, fmt.Appendf(nil, "#!/bin/sh\nexec %q\n", program), 0o755))
	}
	return err
}

// TakeAWS chooses the program that the workspace runs as hashicorp/aws from now on. A change needs no new init.
func (w *Workspace) TakeAWS(kind string) {
	program := w.awsProgram()
	if kind != bare {
		program = w.program(kind)
	}
	w.Env = append(w.Env,
		programVariable+"="+program,
		"TOFU_ESTATE_AWS="+w.awsProgram(),
		w.pool.Setting(),
		"XDG_CACHE_HOME="+w.userCache(),
		// Version 6 reads bucket tags from S3 Control and puts the account id before that hostname. No such host
		// resolves, so the fault proxy also serves as the HTTP proxy.
		"AWS_ENDPOINT_URL_S3_CONTROL=http://s3-control.test",
		"HTTP_PROXY="+w.Proxy.URL(),
		"HTTPS_PROXY="+w.Proxy.URL(), // a call that ignores the endpoint must not reach AWS
		"NO_PROXY=127.0.0.1",
	)
	w.Env = append(w.Env, standin.NoPauses()...)
}

// AWSBlock is the provider block of hashicorp/aws for the emulator, with further lines such as estate = "shop".
func AWSBlock(arguments ...string) string {
	return fmt.Sprintf(`provider "aws" {
  skip_credentials_validation = true
  skip_metadata_api_check     = true
  s3_use_path_style           = true
  %s
}
`, strings.Join(arguments, "\n  "))
}
