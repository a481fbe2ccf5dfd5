package backend

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"time"

	"github.com/tofu-estate/terraform-provider-estate/internal/lib/atomicfile"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/terragrunt"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfcli"
)

// backupDir has the copies that Store saves. It is not in the data directory, which users delete freely.
const backupDir = ".state-backups"

// backupText returns the inspected state as the backend stores it, or nothing if it has neither resources nor outputs.
func (s *Stored) backupText(ctx context.Context, cli tfcli.CLI) ([]byte, error) {
	switch {
	case isEmpty(s.pulled):
		return nil, nil
	case s.contents.known:
		return s.contents.state, nil
	case s.mayEncrypt: // `state pull` has decrypted it
		return cli.EncryptState(ctx, s.pulled)
	}
	return s.pulled, nil
}

// saveBackup writes a new private file for the root module in dir, and returns its path. Git ignores the file because of the
// directory's own .gitignore, and also by the usual pattern *.tfstate.*.
func saveBackup(dir string, text []byte, now time.Time) (string, error) {
	dir = filepath.Join(cmp.Or(terragrunt.UnitOf(dir), dir), backupDir) // a working copy is disposable
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return "", err
	}
	if err := atomicfile.Create(filepath.Join(dir, ".gitignore"), []byte("*\n"), 0o600); err != nil && !errors.Is(err, fs.ErrExist) {
		return "", err
	}
	stamp := now.UTC().Format("20060102-150405")
	for n, name := 2, stamp; ; n, name = n+1, fmt.Sprintf("%s-%d", stamp, n) {
		path := filepath.Join(dir, name+stateSuffix+".backup")
		if err := atomicfile.Create(path, text, 0o600); err == nil {
			return path, nil
		} else if !errors.Is(err, fs.ErrExist) {
			return "", err
		}
	}
}
