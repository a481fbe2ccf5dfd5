package tfcli

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
)

// lockFile is the name of the dependency lock file.
const lockFile = ".terraform.lock.hcl"

var lockedProvider = regexp.MustCompile(`(?m)^provider\s+("[^"]+")`)

// lockedSchemas runs `providers schema` in a directory that requires the locked providers, and has no state. Without a
// backend block the command reads the user's local state, which may be damaged or encrypted, and it has no -state option.
func (s *Scratch) lockedSchemas(ctx context.Context, command []string) ([]byte, error) {
	locks, err := os.ReadFile(filepath.Join(s.cli.Dir, lockFile))
	if err != nil && !errors.Is(err, fs.ErrNotExist) { // the built-in provider needs none
		return nil, err
	}
	config := []byte("resource \"terraform_data\" \"builtin\" {}\n\nterraform {\n  required_providers {\n")
	for n, match := range lockedProvider.FindAllSubmatch(locks, -1) {
		config = fmt.Appendf(config, "    p%d = { source = %s }\n", n, match[1])
	}
	cli := s.cli
	cli.Dir = s.dir.path("schemas")
	//nolint:gosec // G703: the files are in the scratch directory.
	if err := errors.Join(
		os.MkdirAll(cli.Dir, 0o700),
		os.WriteFile(filepath.Join(cli.Dir, "main.tf"), append(config, "  }\n}\n"...), 0o600),
		os.WriteFile(filepath.Join(cli.Dir, lockFile), locks, 0o600),
	); err != nil {
		return nil, err
	}
	return cli.run(ctx, slices.Concat(s.env, []string{"TF_ENCRYPTION="}), command...)
}
