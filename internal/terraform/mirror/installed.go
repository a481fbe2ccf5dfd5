// Package mirror finds the hashicorp/aws that a user has installed, and packs it with this program into a mirror for the CLIs.
package mirror

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"runtime"
	"slices"
	"strings"

	"golang.org/x/mod/semver"

	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfcli"
)

const (
	// program begins the name of every binary of hashicorp/aws, whose version follows.
	program = "terraform-provider-aws"
	source  = "hashicorp/aws"
	// lockFile is where init writes which versions it has installed.
	lockFile = ".terraform.lock.hcl"
	// inside is the folder of a package of ours that holds the real provider.
	inside = "hashicorp"

	platform = runtime.GOOS + "_" + runtime.GOARCH
)

// Names tells whether a program of this name is to serve hashicorp/aws: the CLIs start a provider by the name of its type.
func Names(name string) bool { return strings.HasPrefix(filepath.Base(name), program) }

// Inside returns the real provider behind a launcher or a mirror's wrapper, and "" for any other binary.
func Inside(binary string) string {
	if IsLauncher(binary) {
		return ReadTarget(filepath.Dir(binary)).Provider
	}
	return bundled(binary)
}

// Executable returns the provider in a package directory, or "".
func Executable(dir string) string {
	entries, _ := os.ReadDir(dir)
	for _, entry := range entries {
		if Names(entry.Name()) && !entry.IsDir() {
			return filepath.Join(dir, entry.Name())
		}
	}
	return ""
}

// bundled returns the real provider in a package that Pack has written, or "".
func bundled(binary string) string { return Executable(filepath.Join(filepath.Dir(binary), inside)) }

// childVariable names the binary of hashicorp/aws outright.
const childVariable = "TOFU_ESTATE_AWS"

// Find returns the binary of the real hashicorp/aws: the one that a variable names, that came in the package of this program, or that init
// has installed for the configuration.
func Find() (string, error) {
	if path := os.Getenv(childVariable); path != "" {
		return path, nil
	}
	self, err := os.Executable()
	if err != nil {
		return "", err
	}
	if packed := Inside(self); packed != "" {
		return packed, nil
	}
	installed, err := Installed(".")
	if IsLauncher(installed) { // it would start itself
		return "", errors.New(notInstalled) //nolint:staticcheck // ST1005: printed whole, as by the launcher script.
	}
	if err != nil {
		return "", fmt.Errorf("%w. Name it in required_providers and run init:\n\n  aws-real = { source = \"hashicorp/aws\" }", err)
	}
	return installed, nil
}

// ErrNotCached means that a launcher's provider is gone, as after the user's cache directory was cleaned.
var ErrNotCached = errors.New("hashicorp/aws is missing from this machine's cache; run `" + RepairCommand + "`")

// ForDirectory returns the binary that init has installed as hashicorp/aws in dir, if any, and the real provider that
// serves the directory. They differ if the first is the wrapper.
func ForDirectory(dir string) (binary, upstream string, err error) {
	binary, err = installed(dir)
	if path := os.Getenv(childVariable); path != "" {
		return binary, path, nil
	}
	upstream = Inside(binary)
	if _, err := os.Stat(upstream); errors.Is(err, fs.ErrNotExist) && IsLauncher(binary) {
		return "", "", ErrNotCached
	}
	return binary, cmp.Or(upstream, binary), err
}

// Installed returns the real hashicorp/aws that init has installed for the configuration in dir.
func Installed(dir string) (string, error) {
	binary, err := installed(dir)
	if err != nil {
		return "", err
	}
	return cmp.Or(Inside(binary), binary), nil
}

// installed is Installed, or the binary of ours that init has taken from a mirror. Where the folder has several versions, the lock file
// chooses, or else the newest is meant; a cache is asked last.
func installed(dir string) (string, error) {
	locked, err := readLock(dir)
	if err != nil {
		return "", err
	}
	for _, folder := range []string{filepath.Join(tfcli.DataDir(dir), "providers"), os.Getenv("TF_PLUGIN_CACHE_DIR")} {
		if folder == "" {
			continue
		}
		found, _ := fs.Glob(os.DirFS(folder), path.Join("*", source, "*", runtime.GOOS+"_*", program+"*"))
		found = slices.DeleteFunc(found, func(name string) bool {
			_, ok := locked[versionOf(name)]
			return len(locked) > 0 && !ok
		})
		if len(found) > 0 {
			newest := slices.MaxFunc(found, func(a, b string) int {
				return cmp.Or(semver.Compare("v"+versionOf(a), "v"+versionOf(b)), preference(folder, a)-preference(folder, b))
			})
			return filepath.Join(folder, filepath.FromSlash(newest)), nil
		}
	}
	return "", errors.New("hashicorp/aws is not installed here")
}

// preference ranks the packages of one version. The CLI installs those for its own architecture, which may not be this
// program's, and setup puts the launcher in that one.
func preference(dir, name string) int {
	switch {
	case IsLauncher(filepath.Join(dir, filepath.FromSlash(name))):
		return 2
	case path.Base(path.Dir(name)) == platform:
		return 1
	}
	return 0
}

// versionOf is the version in the path of an installed binary.
func versionOf(name string) string { return path.Base(path.Dir(path.Dir(name))) }
