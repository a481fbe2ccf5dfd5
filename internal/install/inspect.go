package install

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/mirror"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfcli"
)

// wrapperName makes this program serve hashicorp/aws.
const wrapperName = "terraform-provider-aws"

// Machine is where the wrapper is installed.
type Machine struct {
	// Program is this program's executable, Cache the cache directory, and Platform the CLI's, such as linux_amd64.
	Program, Cache, Platform string
}

// ThisMachine returns the machine of this process, for a CLI of a platform. "" is this program's. The architectures may
// differ, as under Rosetta: the machine evidently runs both, and the wrapper starts the provider as a separate process.
func ThisMachine(platform string) (Machine, error) {
	platform = cmp.Or(platform, runtime.GOOS+"_"+runtime.GOARCH)
	if !strings.HasPrefix(platform, runtime.GOOS+"_") || filepath.Base(platform) != platform {
		return Machine{}, fmt.Errorf("the CLI is for %s, and could not start this program, which is for %s; run setup with "+
			"the build for %[1]s, or choose another CLI with -cli", platform, runtime.GOOS)
	}
	program, programErr := os.Executable()
	dir, err := cacheDir()
	return Machine{program, dir, platform}, errors.Join(programErr, err)
}

// Installation describes hashicorp/aws in a working directory at the time of Inspect.
type Installation struct {
	// Lock is zero if the lock file does not select hashicorp/aws.
	Lock mirror.Lock
	// Usable is true if the installed package matches the lock file, and Wrapped if that package is a launcher.
	Usable, Wrapped bool
	// Current is true if the installed launcher starts this build of the wrapper and an intact provider.
	Current bool

	machine                       Machine
	providers, wrappers, starters cache
	// dir is the package directory, and installedHash its checksum.
	dir, installedHash string
	// source is the verified package of the real provider, in dir or in the cache.
	source, sourceHash string
	wrapperHash        string
	// starter is starterScript for this build.
	starter, starterHash string
	// launcherHashes are what the lock file needs. The last one is this machine's.
	launcherHashes []string
	// locks are the entries to keep up to date.
	locks []mirror.Lock
}

// Inspect examines a root module's directory and changes nothing. A provider that fails verification is an error.
func (m Machine) Inspect(dir string, tool tfcli.Tool) (*Installation, error) {
	locks, err := findLocks(dir, tool)
	if err != nil || len(locks) == 0 {
		return &Installation{}, err
	}
	l := locks[0]
	i := &Installation{
		Lock: l, locks: locks, machine: m,
		dir:       filepath.Join(tfcli.DataDir(dir), "providers", l.Source, l.Version, m.Platform),
		providers: cache(filepath.Join(m.Cache, "aws", l.Version, m.Platform)),
		wrappers:  cache(filepath.Join(m.Cache, "wrapper")),
		starters:  cache(filepath.Join(m.Cache, "starter")),
	}
	if err := i.findSource(); err != nil || !i.Available() {
		return i, err
	}
	if err := i.hashLaunchers(); err != nil {
		return nil, err
	}
	if err := i.prepareStarter(); err != nil {
		return nil, err
	}
	i.Current = i.installedHash == i.launcherHashes[len(i.launcherHashes)-1] && isExecutable(mirror.Executable(i.dir)) &&
		mirror.ReadTarget(i.dir) == i.target() && i.providers.sound(i.sourceHash) &&
		i.wrappers.ready(i.wrapperHash) && i.starters.ready(i.starterHash)
	return i, nil
}

// Available reports whether the real provider is on this machine. If not, init has to download it.
func (i *Installation) Available() bool { return i.source != "" }

// FromMirror reports whether the provider came from a mirror that has the wrapper in it.
func (i *Installation) FromMirror() bool {
	return i.Available() && mirror.Unwrap(mirror.Executable(i.source)) != ""
}

func (i *Installation) findSource() (err error) {
	if binary := mirror.Executable(i.dir); binary != "" {
		if i.installedHash, err = hashDir(i.dir); err != nil {
			return err
		}
		i.Usable, i.Wrapped = slices.Contains(i.Lock.Hashes, i.installedHash), mirror.IsLauncher(binary)
		if !i.Wrapped && !i.Usable {
			return fmt.Errorf("the installed hashicorp/aws %s matches no checksum in %s; remove %s and run init again",
				i.Lock.Version, i.Lock.File, i.dir)
		}
		if !i.Wrapped {
			i.source, i.sourceHash = i.dir, i.installedHash
			return nil
		}
	}
	if n := slices.IndexFunc(i.Lock.Hashes, i.providers.has); n >= 0 {
		i.source, i.sourceHash = i.providers.path(i.Lock.Hashes[n]), i.Lock.Hashes[n]
	}
	return nil
}

// launcherName is that of the real provider, so that a package which init unpacks over the launcher replaces it.
func (i *Installation) launcherName() string { return filepath.Base(mirror.Executable(i.source)) }

func (i *Installation) onWindows() bool { return strings.HasPrefix(i.machine.Platform, "windows_") }

func (i *Installation) hashLaunchers() (err error) {
	program := func() (io.ReadCloser, error) { return os.Open(i.machine.Program) }
	if i.wrapperHash, err = hashSingle(wrapperName, program); err != nil {
		return err
	}
	hash, err := hashText(strings.TrimSuffix(i.launcherName(), ".exe"), mirror.LauncherScript)
	i.launcherHashes = []string{hash}
	if err == nil && i.onWindows() {
		hash, err = hashSingle(i.launcherName(), program)
		i.launcherHashes = append(i.launcherHashes, hash)
	}
	return err
}

// target requires the provider to be cached.
func (i *Installation) target() mirror.Target {
	provider := mirror.Executable(i.providers.path(i.sourceHash))
	return mirror.Target{
		Wrapper:  filepath.Join(i.starters.path(i.starterHash), wrapperName),
		Provider: cmp.Or(mirror.Unwrap(provider), provider),
	}
}
