package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strings"

	"github.com/shirou/gopsutil/v4/cpu"
	"github.com/shirou/gopsutil/v4/mem"

	"github.com/tofu-estate/terraform-provider-estate/internal/testing/sandbox"
)

// The modes are the ways to manage a workload.
const (
	bare    = "bare"
	wrapped = "wrapped"
	native  = "native"
)

const estate = "bench"

// toolchain holds what all workspaces share. Its paths are absolute, and have no symbolic links.
type toolchain struct {
	options
	work string
}

func newToolchain(ctx context.Context, o options, work string) (*toolchain, error) {
	if parent, _ := readStat("self"); parent == "" {
		return nil, errors.New("the benchmark needs Linux's /proc")
	}
	t := &toolchain{options: o, work: work}
	for name, path := range map[string]*string{"cli": &t.cli, "provider": &t.provider, "aws": &t.aws} {
		found, err := exec.LookPath(*path)
		if err == nil {
			*path, err = realPath(found)
		}
		if err != nil {
			return nil, fmt.Errorf("-%s: %w", name, err)
		}
	}
	if !o.serve { // A rebuild must not affect a run in progress, but should take effect in a served workspace.
		program, err := os.ReadFile(t.provider)
		t.provider = filepath.Join(work, "terraform-provider-estate")
		if err := errors.Join(err, os.WriteFile(t.provider, program, 0o755)); err != nil {
			return nil, err
		}
	}
	return t, errors.Join(t.describeMachine(ctx),
		t.install(bare, "hashicorp/aws", t.aws), t.install(wrapped, "hashicorp/aws", t.provider), t.install(native, "tofu-estate/estate", t.provider))
}

func realPath(path string) (string, error) {
	path, err := filepath.Abs(path)
	if err != nil {
		return "", err
	}
	return filepath.EvalSymlinks(path)
}

// install makes a program a development override. The CLI then hashes no provider package, in any mode.
func (t *toolchain) install(mode, source, program string) error {
	dir := filepath.Join(t.work, "providers", mode)
	config := fmt.Appendf(nil, "provider_installation {\n  dev_overrides {\n    %q = %q\n  }\n}\n", source, dir)
	return errors.Join(
		writeFile(filepath.Join(dir, "cli.tfrc"), config),
		os.Symlink(program, filepath.Join(dir, "terraform-provider-"+filepath.Base(source))),
	)
}

func (t *toolchain) describeMachine(ctx context.Context) error {
	command := exec.CommandContext(ctx, t.cli, "version")
	command.Env = append(os.Environ(), "CHECKPOINT_DISABLE=1")
	version, versionErr := command.Output()
	processors, cpuErr := cpu.InfoWithContext(ctx)
	memory, memoryErr := mem.VirtualMemoryWithContext(ctx)
	if err := errors.Join(versionErr, cpuErr, memoryErr); err != nil {
		return fmt.Errorf("describing the machine: %w", err)
	}
	model := runtime.GOARCH
	if len(processors) > 0 {
		model = processors[0].ModelName
	}
	t.CLI, _, _ = strings.Cut(string(version), "\n")
	t.AWS = strings.Replace(filepath.Base(t.aws), "terraform-provider-aws_", "hashicorp/aws ", 1)
	t.Hardware = fmt.Sprintf("%d CPUs (%s), %d GB", runtime.NumCPU(), model, memory.Total>>30)
	return nil
}

// environment has none of the user's credentials, and leaves logging and garbage collection at their defaults.
func (t *toolchain) environment(mode, endpoint string) []string {
	env := append(sandbox.Environment(endpoint),
		"PATH="+os.Getenv("PATH"), "HOME="+t.work, "CHECKPOINT_DISABLE=1", "TF_INPUT=0",
		"TF_CLI_CONFIG_FILE="+filepath.Join(t.work, "providers", mode, "cli.tfrc"), "TOFU_ESTATE="+estate, "TOFU_ESTATE_AWS="+t.aws,
		// S3 Control puts the account ID before the host name, so it can only reach the endpoint through a proxy.
		"AWS_ENDPOINT_URL_S3_CONTROL=http://s3-control.test", "HTTP_PROXY="+endpoint, "HTTPS_PROXY="+endpoint, "NO_PROXY=127.0.0.1")
	return append(env, t.env...)
}
