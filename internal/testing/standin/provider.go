package standin

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"sync"
)

// Provider is hashicorp/aws with its stand-in.
type Provider struct {
	// Real is the binary of hashicorp/aws.
	Real string
	// Program is the stand-in. Its file has the same name as Real, which includes the version.
	Program string

	schemas func() (map[string][]field, error)
}

// Build compiles the stand-in for a binary of hashicorp/aws into dir, which it creates. root is the repository's directory.
func Build(ctx context.Context, root, binary, dir string) (*Provider, error) {
	p := &Provider{Real: binary, Program: filepath.Join(dir, filepath.Base(binary))}
	p.schemas = sync.OnceValues(func() (map[string][]field, error) { return readSchemas(binary, dir) })
	build := exec.CommandContext(ctx, "go", "build", "-ldflags", "-s -w", "-o", p.Program, "./internal/testing/standin/provider")
	build.Dir, build.Env = root, append(os.Environ(), "CGO_ENABLED=0")
	if out, err := build.CombinedOutput(); err != nil {
		return nil, fmt.Errorf("building the stand-in for hashicorp/aws: %w\n%s", err, out)
	}
	return p, nil
}
