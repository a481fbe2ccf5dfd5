package main

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"runtime"
	"slices"
	"strings"
	"sync"
)

// The ways to run hashicorp/aws.
const (
	bare     = "bare"
	wrapped  = "wrapped"
	mirrored = "mirrored" // Installed by init, so that setup can wrap it.
)

const estate = "corpus"

// toolchain holds what all examples share. Its paths are absolute.
type toolchain struct {
	options
	work, provider, aws, plugins string
	clis                         []string // The first is cli.
	emulators                    *sync.WaitGroup
}

func newToolchain(o options, work string) (*toolchain, error) {
	t := &toolchain{options: o, work: work, emulators: &sync.WaitGroup{}}
	for name := range strings.SplitSeq(o.cli, ",") {
		cli, err := exec.LookPath(name)
		if err == nil {
			cli, err = filepath.Abs(cli)
		}
		if err != nil {
			return nil, err
		}
		t.clis = append(t.clis, cli)
	}
	t.cli = t.clis[0]
	var err error
	for name, path := range map[string]*string{
		"ESTATE_PROVIDER": &t.provider, "ESTATE_AWS": &t.aws, "ESTATE_PLUGINS": &t.plugins,
	} {
		if _, err := os.Stat(os.Getenv(name)); err != nil {
			return nil, fmt.Errorf("%s must name an existing path (see -help): %w", name, err)
		}
		if *path, err = filepath.Abs(os.Getenv(name)); err != nil {
			return nil, err
		}
	}
	if slices.Contains(o.routes, routeRoots) || slices.ContainsFunc(o.routes, runsImport) {
		if err := t.mirror(); err != nil {
			return nil, err
		}
	}
	built := t.provider
	t.provider = t.path("terraform-provider-estate") // A copy, so that a rebuild does not affect a run in progress.
	return t, errors.Join(t.install(bare, t.aws), t.install(wrapped, t.provider), copyTree(built, t.provider))
}

func (t *toolchain) withCLI(cli string) *toolchain {
	changed := *t
	changed.cli = cli
	return &changed
}

// label names a step that each CLI takes.
func (t *toolchain) label(step string) string { return filepath.Base(t.cli) + " " + step }

func (t *toolchain) path(name string) string { return filepath.Join(t.work, "_tools", name) }

func (t *toolchain) baselinePath(example string) string {
	return filepath.Join(cmp.Or(t.baselines, t.work), example, "baseline.json")
}

// install writes a CLI configuration in which a program serves as hashicorp/aws. All providers are development
// overrides: those need no init, and the CLI does not hash them on every command.
func (t *toolchain) install(mode, program string) error {
	packages, err := fs.Glob(os.DirFS(t.plugins), "*/*/*/*/"+runtime.GOOS+"_"+runtime.GOARCH)
	if err != nil {
		return err
	}
	overrides := map[string]string{}
	for _, path := range packages {
		parts := strings.Split(path, "/") // HOST/NAMESPACE/TYPE/VERSION/TARGET
		overrides[parts[1]+"/"+parts[2]] = filepath.Join(t.plugins, path)
	}
	overrides["hashicorp/aws"] = t.path(mode)
	config := "provider_installation {\n  dev_overrides {\n"
	for source, dir := range overrides {
		config += fmt.Sprintf("    %q = %q\n", source, dir)
	}
	return errors.Join(
		os.MkdirAll(t.path(mode), 0o755),
		os.Symlink(program, filepath.Join(t.path(mode), "terraform-provider-aws")),
		os.WriteFile(t.path(mode+".tfrc"), []byte(config+"  }\n}\n"), 0o644),
	)
}

// mirror writes a CLI configuration in which filesystem mirrors stand in for the registries.
func (t *toolchain) mirror() error {
	if t.resume != "" { // The held directory links to its providers, so they must outlast this run.
		held := &toolchain{work: t.resume}
		return errors.Join(os.MkdirAll(t.path(""), 0o755), copyTree(held.path(mirrored+".tfrc"), t.path(mirrored+".tfrc")))
	}
	name := filepath.Base(t.aws)
	version := regexp.MustCompile(`\d+\.\d+\.\d+`).FindString(name)
	if version == "" {
		return errors.New("this route needs the version in the name of ESTATE_AWS, as in terraform-provider-aws_v6.0.0")
	}
	for _, host := range []string{"registry.terraform.io", "registry.opentofu.org"} {
		dir := filepath.Join(t.path(mirrored), host, "hashicorp", "aws", version, runtime.GOOS+"_"+runtime.GOARCH)
		if err := errors.Join(os.MkdirAll(dir, 0o755), os.Symlink(t.aws, filepath.Join(dir, name))); err != nil {
			return err
		}
	}
	const config = "provider_installation {\n  filesystem_mirror { path = %q }\n  filesystem_mirror { path = %q }\n}\n"
	return os.WriteFile(t.path(mirrored+".tfrc"), fmt.Appendf(nil, config, t.path(mirrored), t.plugins), 0o644)
}

// environment returns a command's whole environment. It has none of the user's credentials.
func (t *toolchain) environment(mode, endpoint string) []string {
	env := []string{
		"PATH=" + os.Getenv("PATH"), "HOME=" + t.path(""), "CHECKPOINT_DISABLE=1", "TF_INPUT=0",
		"TF_CLI_CONFIG_FILE=" + t.path(mode+".tfrc"),
		"AWS_ACCESS_KEY_ID=AKIAIOSFODNN7EXAMPLE", "AWS_SECRET_ACCESS_KEY=not-a-secret", "AWS_REGION=us-east-1",
		"AWS_EC2_METADATA_DISABLED=true", "AWS_ENDPOINT_URL=" + endpoint,
		// S3 Control puts the account id before the host name, so it can only reach the emulator through a proxy.
		"AWS_ENDPOINT_URL_S3_CONTROL=http://s3-control.test",
		"HTTP_PROXY=" + endpoint, "HTTPS_PROXY=" + endpoint, "NO_PROXY=127.0.0.1",
		// Garbage collection, and log lines that the CLI parses only to drop them, are much of a command's CPU time.
		"GOGC=400", "TF_LOG_PROVIDER_AWS=off", "TF_LOG_SDK=off", "TF_LOG_SDK_PROTO=off", "TF_LOG_SDK_MUX=off",
		"TF_LOG_SDK_FRAMEWORK=off", "TF_LOG_SDK_HELPER_SCHEMA=off",
	}
	if mode == wrapped {
		env = append(env, "TOFU_ESTATE="+estate, "TOFU_ESTATE_AWS="+t.aws)
	}
	return env
}
