package compat

import (
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"testing"
)

// The binary serves two providers. bare is hashicorp/aws without it.
const (
	native  = "native"
	wrapped = "wrapped"
	bare    = "bare"
)

func eachProvider(t *testing.T, f func(t *testing.T, kind string)) {
	t.Parallel()
	for _, kind := range []string{native, wrapped} {
		t.Run(kind, func(t *testing.T) {
			t.Parallel()
			if kind == wrapped && *recordAs != "" && newDirectory(t).run(binary, "mirror -help").exit != 0 {
				t.Skip("this release has no wrapper")
			}
			f(t, kind)
		})
	}
}

// install makes the CLI use a provider without init.
func (d *directory) install(kind string) {
	source, program := "hashicorp/aws", binary
	switch kind {
	case native:
		source = "tofu-estate/estate"
	case bare:
		program = d.aws
	}
	name, plugins := filepath.Base(source), d.t.TempDir()
	must(d.t, os.Symlink(program, filepath.Join(plugins, "terraform-provider-"+name)))
	d.write("versions.tf", fmt.Sprintf("terraform {\n required_providers {\n %s = { source = %q }\n }\n}\n", name, source))
	d.write("cli.tfrc", fmt.Sprintf("provider_installation {\n dev_overrides {\n %q = %q\n }\n}\n", source, plugins))
	d.env = append(d.env, "TF_CLI_CONFIG_FILE="+filepath.Join(d.path, "cli.tfrc"), "TOFU_ESTATE_AWS="+d.aws)
}

// offerAWS lets init install hashicorp/aws, from a filesystem mirror.
func (d *directory) offerAWS() {
	provider, mirror := d.aws, d.t.TempDir()
	for _, host := range []string{"registry.opentofu.org", "registry.terraform.io"} {
		dir := filepath.Join(mirror, host, "hashicorp", "aws", "6.0.0", runtime.GOOS+"_"+runtime.GOARCH)
		must(d.t, os.MkdirAll(dir, 0o755))
		must(d.t, os.Symlink(provider, filepath.Join(dir, "terraform-provider-aws_v6.0.0")))
	}
	d.write("mirror.tfrc", fmt.Sprintf("provider_installation {\n filesystem_mirror { path = %q }\n}\n", mirror))
	d.env = append(d.env, "TF_CLI_CONFIG_FILE="+filepath.Join(d.path, "mirror.tfrc"))
}

// terraform runs a CLI command that must succeed, and returns its stdout.
func (d *directory) terraform(line string) string {
	d.t.Helper()
	out := d.run(cli.Path, line+" -no-color")
	if out.exit != 0 {
		d.t.Fatalf("%s: exit code %d\n%s%s", line, out.exit, out.stdout, out.stderr)
	}
	return out.stdout
}
