package install

import (
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/mirror"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/tier"
)

// repair does what "setup -write" does, with a plugin cache that init has filled again.
func (c *clone) repair() {
	c.t.Helper()
	i := c.inspect()
	if i.Current {
		c.t.Fatal("setup finds nothing to repair")
	}
	if !i.Available() {
		must(c.t, i.RemoveLauncher())
		must(c.t, os.Symlink(c.shared, i.dir))
	}
	c.install()
}

func TestNoOtherProjectCanDamageTheStoredProvider(t *testing.T) {
	tier.Needs(t, tier.Test)
	replaceWith := func(link func(from, to string) error) func(*clone, string) error {
		return func(c *clone, stored string) error {
			must(t, os.Remove(stored))
			return link(mirror.Executable(c.shared), stored)
		}
	}
	for name, linked := range map[string]func(c *clone, stored string) error{
		"new cache":     nil,
		"hard link":     replaceWith(os.Link),
		"symbolic link": replaceWith(os.Symlink),
		"linked directory": func(c *clone, stored string) error {
			must(t, os.RemoveAll(filepath.Dir(stored)))
			return os.Symlink(c.shared, filepath.Dir(stored))
		},
	} {
		t.Run(name, func(t *testing.T) {
			c := newClone(t, linux, "one")
			c.install()
			if linked != nil {
				must(t, linked(c, c.inspect().target().Provider))
				c.repair()
			}
			must(t, os.Truncate(mirror.Executable(c.shared), 3))
			c.mustLaunch("one: aws for " + linux)

			i := c.inspect()
			must(t, i.Uninstall())
			must(t, os.Truncate(mirror.Executable(i.dir), 3))
			if !i.providers.has(i.sourceHash) {
				t.Error("a write to the restored provider has changed the stored one")
			}
		})
	}
}

func TestDamagedProgramNamesItsRepair(t *testing.T) {
	tier.Needs(t, tier.Test)
	programs := map[string]func(*Installation) string{
		"provider": func(i *Installation) string { return i.target().Provider },
		"wrapper":  (*Installation).storedWrapper,
		"starter":  func(i *Installation) string { return i.target().Wrapper },
	}
	damages := map[string]func(string) error{
		"missing":        os.Remove,
		"not executable": func(name string) error { return os.Chmod(name, 0o644) },
		"empty":          func(name string) error { return os.Truncate(name, 0) },
		"truncated": func(name string) error {
			info, err := os.Stat(name)
			must(t, err)
			return os.Truncate(name, info.Size()-5)
		},
	}
	for program, path := range programs {
		for damage, apply := range damages {
			t.Run(program+" "+damage, func(t *testing.T) {
				c := newClone(t, linux, "one")
				c.install()
				file := path(c.inspect())
				must(t, apply(file))
				switch shortened := damage == "empty" || damage == "truncated"; {
				case shortened && program == "provider": // the wrapper reports that it does not start
					if advice := mirror.Repair(file); !strings.Contains(advice, mirror.RepairCommand) {
						t.Errorf("the advice is %q", advice)
					}
				case !shortened || program == "wrapper":
					c.mustLaunch("Run: terraform-provider-estate setup ")
				}
				c.repair()
				c.mustLaunch("one: aws for " + linux)
			})
		}
	}
}

// Some archives and CI artifacts drop the mode of files.
func TestLauncherThatIsNotExecutableIsRepaired(t *testing.T) {
	tier.Needs(t, tier.Test)
	c := newClone(t, linux, "one")
	c.install()
	must(t, os.Chmod(mirror.Executable(c.inspect().dir), 0o644))
	c.repair()
	c.mustLaunch("one: aws for " + linux)
}

func TestProviderThatChangesDuringTheCopyIsNotStored(t *testing.T) {
	c := newClone(t, linux, "one")
	i := c.inspect()
	must(t, os.Truncate(mirror.Executable(c.shared), 3))
	if err := i.Install(); err == nil || strings.Contains(c.lock(), i.launcherHashes[0]) {
		t.Errorf("Install returned %v", err)
	}
}

func TestCLIOfAnotherOperatingSystemIsRejected(t *testing.T) {
	t.Setenv(CacheVariable, t.TempDir())
	for platform, ok := range map[string]bool{"": true, runtime.GOOS + "_riscv64": true, "plan9_amd64": false, runtime.GOOS + "_x/../y": false} {
		if _, err := ThisMachine(platform); (err == nil) != ok {
			t.Errorf("%q: %v", platform, err)
		}
	}
}
