// Package mirror finds the installed hashicorp/aws, and packs it with this program into a filesystem mirror. It also
// defines the launcher that setup installs, and reads and updates the provider's entries in dependency lock files.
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
	// program is the prefix of the name of every hashicorp/aws binary. The version follows it.
	program = "terraform-provider-aws"
	source  = "hashicorp/aws"
	// lockFile is the name of the dependency lock file.
	lockFile = ".terraform.lock.hcl"
	// bundleDir is the subdirectory of a mirror's package that contains the real provider.
	bundleDir = "hashicorp"

	platform = runtime.GOOS + "_" + runtime.GOARCH
)

// IsProviderName reports whether a program with this name must serve hashicorp/aws. The CLI finds a provider by its file name.
func IsProviderName(name string) bool { return strings.HasPrefix(filepath.Base(name), program) }

// Unwrap returns the real provider behind a launcher or a mirror's wrapper, and "" for any other binary.
func Unwrap(binary string) string {
	if IsLauncher(binary) {
		return ReadTarget(filepath.Dir(binary)).Provider
	}
	return bundled(binary)
}

// Executable returns the provider in a package directory, or "".
func Executable(dir string) string {
	entries, _ := os.ReadDir(dir)
	for _, entry := range entries {
		if IsProviderName(entry.Name()) && !entry.IsDir() {
			return filepath.Join(dir, entry.Name())
		}
	}
	return ""
}

// bundled returns the real provider in a package that Pack has written, or "".
func bundled(binary string) string { return Executable(filepath.Join(filepath.Dir(binary), bundleDir)) }

// childVariable is the environment variable that overrides the path of the hashicorp/aws binary.
const childVariable = "TOFU_ESTATE_AWS"

// Find returns the binary of the real hashicorp/aws. It tries childVariable, then this program's own package, then what
// init has installed in the working directory.
func Find() (string, error) {
	if path := os.Getenv(childVariable); path != "" {
		return path, nil
	}
	self, err := os.Executable()
	if err != nil {
		return "", err
	}
	if packed := Unwrap(self); packed != "" {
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
	upstream = Unwrap(binary)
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
	return cmp.Or(Unwrap(binary), binary), nil
}

// installed returns the binary that init has installed as hashicorp/aws, which may be our wrapper. Of several versions it
// takes the locked one, or else the newest. The plugin cache is searched last.
func installed(dir string) (string, error) {
	locked, err := readLock(dir)
	if err != nil {
		return "", err
	}
	for _, root := range []string{filepath.Join(tfcli.DataDir(dir), "providers"), os.Getenv("TF_PLUGIN_CACHE_DIR")} {
		if root == "" {
			continue
		}
		found, _ := fs.Glob(os.DirFS(root), path.Join("*", source, "*", runtime.GOOS+"_*", program+"*"))
		found = slices.DeleteFunc(found, func(name string) bool {
			_, ok := locked[versionOf(name)]
			return len(locked) > 0 && !ok
		})
		if len(found) > 0 {
			newest := slices.MaxFunc(found, func(a, b string) int {
				return cmp.Or(semver.Compare("v"+versionOf(a), "v"+versionOf(b)), preference(root, a)-preference(root, b))
			})
			return filepath.Join(root, filepath.FromSlash(newest)), nil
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

// versionOf returns the version in the path of an installed binary.
func versionOf(name string) string { return path.Base(path.Dir(path.Dir(name))) }
