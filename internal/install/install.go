package install

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"

	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/mirror"
)

// Install puts the launcher in place of an Available provider. If interrupted, a new Inspect and Install finish the work.
func (i *Installation) Install() error { return run(i.installSteps()) }

// Uninstall puts an Available provider back. If interrupted, a new Inspect and Uninstall finish the work.
func (i *Installation) Uninstall() error { return run(i.uninstallSteps()) }

// Restore is Uninstall without a change to the lock file. It leaves what init would install.
func (i *Installation) Restore() error { return run(i.restoreSteps()) }

// RemoveLauncher makes the next init install the real provider.
func (i *Installation) RemoveLauncher() error {
	if !i.Wrapped {
		return nil
	}
	return os.RemoveAll(i.dir)
}

type step = func() error

func run(steps []step) error {
	for _, s := range steps {
		if err := s(); err != nil {
			return err
		}
	}
	return nil
}

func (i *Installation) installSteps() []step {
	lock := func() error { return i.writeLocks(true) }
	if i.Current {
		return []step{lock, i.cleanUp}
	}
	return append([]step{i.cacheProvider, i.cacheWrapper, i.cacheStarter, lock}, i.replacePackage(i.writeLauncher)...)
}

func (i *Installation) uninstallSteps() []step {
	return append(i.restoreSteps(), func() error { return i.writeLocks(false) })
}

func (i *Installation) restoreSteps() (steps []step) {
	if i.source != i.dir {
		steps = i.replacePackage(func(dir string) error { return copyPackage(dir, i.source) })
	}
	return append(steps, func() error { return errors.Join(i.cleanUp(), os.RemoveAll(i.dir+mirror.TargetSuffix)) })
}

func (i *Installation) cacheProvider() error {
	if i.source != i.dir && i.providers.sound(i.sourceHash) { // Inspect has verified it
		return nil
	}
	return i.providers.add(i.sourceHash, func(dir string) error { return copyPackage(dir, i.source) })
}

// cacheWrapper copies this program, so that plans do not depend on where it was downloaded or built.
func (i *Installation) cacheWrapper() error {
	return i.wrappers.add(i.wrapperHash, func(dir string) error {
		return mirror.CopyFile(filepath.Join(dir, wrapperName), i.machine.Program)
	})
}

func (i *Installation) writeLauncher(dir string) error {
	if err := i.target().Write(i.dir); err != nil {
		return err
	}
	name := filepath.Join(dir, i.launcherName())
	if i.onWindows() {
		return mirror.CopyFile(name, i.machine.Program)
	}
	return os.WriteFile(name, []byte(mirror.LauncherScript), 0o755) //nolint:gosec // G306: it is a program.
}

// replacePackage never writes into the package directory, which may be a link to a shared plugin cache or mirror.
func (i *Installation) replacePackage(fill func(dir string) error) []step {
	next, previous := filepath.Join(i.staging(), "new"), filepath.Join(i.staging(), "old")
	return []step{
		i.cleanUp,
		func() error { return os.MkdirAll(next, dirMode) }, //nolint:gosec // G301: see dirMode.
		func() error { return fill(next) },
		func() error {
			if err := os.Rename(i.dir, previous); !errors.Is(err, fs.ErrNotExist) {
				return err
			}
			return nil
		},
		func() error { return os.Rename(next, i.dir) },
		i.cleanUp,
	}
}

func (i *Installation) staging() string { return i.dir + ".staging" }

func (i *Installation) cleanUp() error { return os.RemoveAll(i.staging()) }
