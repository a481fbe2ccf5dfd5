package install

import (
	"encoding/base64"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"time"

	"golang.org/x/mod/sumdb/dirhash"

	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/mirror"
)

// CacheVariable is the environment variable that overrides the cache directory.
const CacheVariable = "TOFU_ESTATE_CACHE_DIR"

const (
	stagingPrefix = ".new-"
	// abandonedAfter is the age at which a staging directory cannot belong to a running command.
	abandonedAfter = time.Hour
	// dirMode lets another user run a plan, as in a container.
	dirMode = 0o755
)

// cache is a directory of packages, named by their checksums. Concurrent commands can share it.
type cache string

func cacheDir() (string, error) {
	if dir := os.Getenv(CacheVariable); dir != "" {
		return filepath.Abs(dir)
	}
	dir, err := os.UserCacheDir()
	if err != nil {
		return "", fmt.Errorf("%w; set %s to a directory for hashicorp/aws", err, CacheVariable)
	}
	return filepath.Abs(filepath.Join(dir, "terraform-provider-estate"))
}

// path is short, for the sake of Windows. Packages are verified by the whole checksum.
func (c cache) path(hash string) string {
	sum, _ := base64.StdEncoding.DecodeString(strings.TrimPrefix(hash, "h1:"))
	return filepath.Join(string(c), fmt.Sprintf("%s%.24s", mirror.StoredPrefix, hex.EncodeToString(sum)))
}

// has reports whether a package is cached and intact.
func (c cache) has(hash string) bool {
	got, err := hashDir(c.path(hash))
	return err == nil && got == hash
}

// ready reports whether a package is cached, intact and sound.
func (c cache) ready(hash string) bool { return c.sound(hash) && c.has(hash) }

// sound reports whether a package's programs are executable, and no file of it is a link. Earlier releases stored
// hard links into the plugin cache, where the init of any project rewrites files in place.
func (c cache) sound(hash string) bool {
	return filepath.WalkDir(c.path(hash), func(name string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() {
			return err
		}
		if !entry.Type().IsRegular() || hasOtherLinks(name) || mirror.IsProviderName(name) && !isExecutable(name) {
			return fs.ErrInvalid
		}
		return nil
	}) == nil
}

func isExecutable(name string) bool {
	info, err := os.Stat(name)
	return err == nil && (runtime.GOOS == "windows" || info.Mode()&0o100 != 0)
}

// add stores the package that fill writes into an empty directory, unless it is ready. fill may read the package that
// it replaces.
func (c cache) add(hash string, fill func(dir string) error) (err error) {
	if c.ready(hash) {
		return nil
	}
	if err := os.MkdirAll(string(c), dirMode); err != nil { //nolint:gosec // G301: see dirMode.
		return fmt.Errorf("%w; set %s to a writable directory", err, CacheVariable)
	}
	c.removeAbandoned()
	staging, err := os.MkdirTemp(string(c), stagingPrefix)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, os.RemoveAll(staging)) }()
	next := filepath.Join(staging, "new")
	if err := os.Mkdir(next, dirMode); err != nil { //nolint:gosec // G301: see dirMode.
		return err
	}
	if err := errors.Join(os.Chmod(next, dirMode), fill(next)); err != nil { //nolint:gosec // G302: see dirMode.
		return err
	}
	if got, err := hashDir(next); err != nil || got != hash {
		return errors.Join(err, fmt.Errorf("a program changed while it was copied to %s; run this command again", c))
	}
	return c.replace(hash, next, filepath.Join(staging, "old"))
}

// replace renames next to be a package. A package that is not ready is renamed to previous.
func (c cache) replace(hash, next, previous string) error {
	if os.Rename(next, c.path(hash)) == nil || c.ready(hash) {
		return nil
	}
	if err := os.Rename(c.path(hash), previous); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	if err := os.Rename(next, c.path(hash)); err != nil && !c.ready(hash) {
		return err
	}
	return nil
}

func (c cache) removeAbandoned() {
	entries, _ := os.ReadDir(string(c))
	for _, entry := range entries {
		info, err := entry.Info()
		if err == nil && strings.HasPrefix(entry.Name(), stagingPrefix) && time.Since(info.ModTime()) > abandonedAfter {
			_ = os.RemoveAll(filepath.Join(string(c), entry.Name())) // it only wastes space
		}
	}
}

// hashDir returns a package's checksum as lock files record it.
func hashDir(dir string) (string, error) {
	dir, err := filepath.EvalSymlinks(dir)
	if err != nil {
		return "", err
	}
	return dirhash.HashDir(dir, "", dirhash.Hash1)
}

// hashSingle returns the checksum of a package with one file.
func hashSingle(name string, open func() (io.ReadCloser, error)) (string, error) {
	return dirhash.Hash1([]string{name}, func(string) (io.ReadCloser, error) { return open() })
}

// hashText is hashSingle for a script.
func hashText(name, text string) (string, error) {
	return hashSingle(name, func() (io.ReadCloser, error) { return io.NopCloser(strings.NewReader(text)), nil })
}

// copyPackage copies the files of a package into a directory. A link would let a write to one package damage the other.
func copyPackage(to, from string) error {
	from, err := filepath.EvalSymlinks(from)
	if err != nil {
		return err
	}
	names, err := dirhash.DirFiles(from, "")
	if err != nil {
		return err
	}
	for _, name := range names {
		target := filepath.Join(to, name)
		if err := os.MkdirAll(filepath.Dir(target), dirMode); err != nil { //nolint:gosec // G301: see dirMode.
			return err
		}
		if err := mirror.CopyFile(target, filepath.Join(from, name)); err != nil {
			return err
		}
	}
	return nil
}
