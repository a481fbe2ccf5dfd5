package install

import (
	"crypto/rand"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/advice"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/declarations"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/mirror"
)

const (
	// NativeVersion is the version of the native provider's package for every build, because lock files record it. It is
	// above 0.0.1, under which users have copied the program by hand, and below every release, so that init -upgrade moves
	// forward from the one and on to the other. No release may have this number.
	NativeVersion = "0.0.2"

	// nativeLauncher is the native provider's package on Linux and macOS. Its checksum is in users' lock files, so it must
	// not change. init links to the package, and ".." then leads into the mirror. The default mirrors serve a package that
	// was copied instead. It uses exec because the provider inspects its parent, and stdout because the CLIs hide stderr.
	nativeLauncher = `#!/bin/sh
# Installed by terraform-provider-estate install. Starts the build that was installed last.
for mirror in "${0%/*}/../../../../.." "$HOME/.terraform.d/plugins" \
  "${XDG_DATA_HOME:-$HOME/.local/share}/terraform/plugins" "$HOME/Library/Application Support/io.terraform/plugins"; do
  program=$mirror/tofu-estate/terraform-provider-estate
  if [ -s "$program" ] && [ -x "$program" ]; then
    exec "$program" "$@"
  fi
done
echo "The estate provider is not installed on this machine. Run: terraform-provider-estate install"
exit 1
`
)

// Native is the native provider in a filesystem mirror, for both CLIs.
type Native struct {
	// Mirror is an absolute path. OS and Arch are this program's.
	Mirror, OS, Arch string
}

// HasLauncher reports whether the package is the same for every build. Windows cannot replace a process with another, and
// so gets a copy of the program.
func (n Native) HasLauncher() bool { return n.OS != "windows" }

// Program is the stored copy of this program. The CLIs ignore files that are so near the top of a mirror.
func (n Native) Program() string {
	return filepath.Join(n.Mirror, "tofu-estate", advice.Program+n.extension())
}

func (n Native) extension() string {
	if n.HasLauncher() {
		return ""
	}
	return ".exe"
}

// versionDirs returns the directory of NativeVersion under each registry's name.
func (n Native) versionDirs() (dirs []string) {
	for _, host := range mirror.Hosts() {
		dirs = append(dirs, filepath.Join(n.Mirror, host, filepath.FromSlash(declarations.ProviderSource), NativeVersion))
	}
	return dirs
}

// packageFiles returns the file of each package. The CLI's architecture may differ from this program's, as under Rosetta.
func (n Native) packageFiles() (files []string) {
	name := advice.Program + "_v" + NativeVersion + n.extension()
	for _, dir := range n.versionDirs() {
		for _, arch := range slices.Compact(slices.Sorted(slices.Values([]string{"amd64", "arm64", n.Arch}))) {
			files = append(files, filepath.Join(dir, n.OS+"_"+arch, name))
		}
	}
	return files
}

// Install stores a copy of program, so that plans do not depend on where it was built, and writes the packages. Each file
// is replaced in one step: a running provider is not disturbed, and an interrupted call can be repeated.
func (n Native) Install(program string) error {
	if err := os.MkdirAll(filepath.Dir(n.Program()), dirMode); err != nil { //nolint:gosec // G301: see dirMode.
		return err
	}
	cache(filepath.Dir(n.Program())).removeAbandoned()
	if err := n.replace(n.Program(), func(name string) error { return mirror.CopyFile(name, program) }); err != nil {
		return err
	}
	for _, file := range n.packageFiles() {
		if err := n.replace(file, n.writePackageFile); err != nil {
			return err
		}
	}
	return nil
}

func (n Native) writePackageFile(name string) error {
	if n.HasLauncher() {
		return os.WriteFile(name, []byte(nativeLauncher), 0o755) //nolint:gosec // G306: it is a program.
	}
	if os.Link(n.Program(), name) == nil {
		return nil
	}
	return mirror.CopyFile(name, n.Program())
}

// replace puts what write creates in the place of a file. It is prepared outside the package, where a leftover would
// change the checksum.
func (n Native) replace(file string, write func(name string) error) error {
	next := filepath.Join(filepath.Dir(n.Program()), stagingPrefix+rand.Text())
	previous := next + ".old"
	defer func() { _, _ = os.Remove(next), os.Remove(previous) }() // a later Install removes what is still running
	//nolint:gosec // G301: see dirMode.
	if err := errors.Join(os.MkdirAll(filepath.Dir(file), dirMode), write(next)); err != nil {
		return err
	}
	err := os.Rename(next, file)
	if err != nil && os.Rename(file, previous) == nil { // Windows can rename a running program, but not replace it
		err = os.Rename(next, file)
	}
	return err
}

// Installed reports whether the mirror has anything that Install writes.
func (n Native) Installed() bool {
	return slices.ContainsFunc(append(n.versionDirs(), n.Program()), exists)
}

// Uninstall removes what Install wrote. Other versions and providers stay.
func (n Native) Uninstall() error {
	cache(filepath.Dir(n.Program())).removeAbandoned()
	for _, name := range append(n.versionDirs(), n.Program()) {
		if err := os.RemoveAll(name); err != nil {
			return err
		}
		for dir := filepath.Dir(name); dir != n.Mirror && isDirectory(dir) && os.Remove(dir) == nil; {
			dir = filepath.Dir(dir)
		}
	}
	return nil
}

// OtherVersions returns the directories of the provider's other versions in the mirror.
func (n Native) OtherVersions() (dirs []string) {
	for _, own := range n.versionDirs() {
		entries, _ := os.ReadDir(filepath.Dir(own))
		for _, entry := range entries {
			if entry.Name() != NativeVersion && !strings.HasPrefix(entry.Name(), ".") {
				dirs = append(dirs, filepath.Join(filepath.Dir(own), entry.Name()))
			}
		}
	}
	return dirs
}

// SameProgram reports whether two files have the same contents.
func SameProgram(a, b string) bool {
	hash := func(name string) (string, error) {
		return hashSingle("", func() (io.ReadCloser, error) { return os.Open(name) }) //nolint:gosec // G304: a build of this program.
	}
	first, err := hash(a)
	second, _ := hash(b)
	return err == nil && first == second
}

// DefaultMirror returns a directory that both CLIs search without any configuration.
func (n Native) DefaultMirror() (string, error) {
	if n.OS == "windows" {
		if dir := os.Getenv("APPDATA"); dir != "" {
			return filepath.Abs(filepath.Join(dir, "terraform.d", "plugins"))
		}
		return "", errors.New("%APPDATA% is not defined")
	}
	home, err := os.UserHomeDir()
	if err != nil {
		return "", fmt.Errorf("finding the home directory: %w", err)
	}
	usual, other := filepath.Join(home, ".terraform.d", "plugins"), filepath.Join(home, ".local", "share", "terraform", "plugins")
	if data := os.Getenv("XDG_DATA_HOME"); n.OS == "darwin" {
		other = filepath.Join(home, "Library", "Application Support", "io.terraform", "plugins")
	} else if filepath.IsAbs(data) {
		other = filepath.Join(data, "terraform", "plugins")
	}
	// OpenTofu reads its credentials from XDG_CONFIG_HOME only as long as there is no ~/.terraform.d. An installation stays
	// where it is, because working directories link to it.
	usesXDG := !exists(filepath.Dir(usual)) && exists(xdgConfigDir())
	if n.Mirror = other; usesXDG || n.Installed() {
		return filepath.Abs(other)
	}
	return filepath.Abs(usual)
}

func exists(name string) bool {
	_, err := os.Stat(name) //nolint:gosec // G703: the user's own directories.
	return err == nil
}

// isDirectory is false for a link to one, which os.Remove would remove even if the directory is not empty.
func isDirectory(name string) bool {
	info, err := os.Lstat(name)
	return err == nil && info.Mode().Type() == fs.ModeDir
}
