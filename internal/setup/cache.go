package setup

import (
	"encoding/base64"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"
	"time"

	"golang.org/x/mod/sumdb/dirhash"

	"github.com/tofu-estate/terraform-provider-estate/internal/mirror"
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
	return filepath.Join(string(c), fmt.Sprintf("h1-%.24s", hex.EncodeToString(sum)))
}

// has reports whether a package is cached and intact.
func (c cache) has(hash string) bool {
	got, err := hashDir(c.path(hash))
	return err == nil && got == hash
}

// add stores the package that fill writes into an empty directory, unless it is cached.
func (c cache) add(hash string, fill func(dir string) error) (err error) {
	target := c.path(hash)
	_, absent := os.Stat(target)
	if c.has(hash) {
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
	if err := errors.Join(os.Chmod(staging, dirMode), fill(staging)); err != nil { //nolint:gosec // G302: see dirMode.
		return err
	}
	if absent == nil { // it is damaged
		if err := os.RemoveAll(target); err != nil {
			return err
		}
	}
	if err := os.Rename(staging, target); err != nil && !c.has(hash) { // another command may have been faster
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

// linkPackage gives a directory the files of a package, as hard links if the file system allows.
func linkPackage(to, from string) error {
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
		source, err := filepath.EvalSymlinks(filepath.Join(from, name))
		if err == nil {
			err = os.MkdirAll(filepath.Dir(target), dirMode) //nolint:gosec // G301: see dirMode.
		}
		if err == nil && os.Link(source, target) != nil {
			err = mirror.CopyFile(target, source)
		}
		if err != nil {
			return err
		}
	}
	return nil
}
