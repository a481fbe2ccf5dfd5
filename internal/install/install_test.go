package install

import (
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strings"
	"testing"

	"golang.org/x/sync/errgroup"

	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/mirror"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfcli"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/tier"
)

const (
	linux, macOS, windows = "linux_amd64", "darwin_arm64", "windows_amd64"

	lockFile = ".terraform.lock.hcl"
	source   = "registry.terraform.io/hashicorp/aws"
)

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func write(t *testing.T, name, text string) {
	t.Helper()
	must(t, os.MkdirAll(filepath.Dir(name), 0o755))
	must(t, os.RemoveAll(name))
	must(t, os.WriteFile(name, []byte(text), 0o755))
}

// clone is an initialized working directory on a machine of its own.
type clone struct {
	Machine
	t *testing.T
	// shared is the package in a plugin cache, to which init has linked.
	dir, shared string
}

// newClone locks a stand-in provider for three platforms. The stand-in wrapper prints its build and its provider.
func newClone(t *testing.T, platform, build string) *clone {
	t.Helper()
	t.Setenv("TF_DATA_DIR", "")
	t.Setenv("TOFU_ESTATE_AWS", "")
	home := filepath.Join(t.TempDir(), `it's a "$HOME"`)
	c := &clone{
		Machine: Machine{filepath.Join(home, "program"), filepath.Join(home, "cache"), platform},
		t:       t, dir: filepath.Join(home, "unit", ".terragrunt-cache", "work"), shared: filepath.Join(home, platform),
	}
	c.build(build)
	if platform == windows {
		c.Program, _ = os.Executable()
	}
	hashes := []string{"zh:00"}
	for name, suffix := range map[string]string{linux: "", macOS: "", windows: ".exe"} {
		write(t, filepath.Join(home, name, "terraform-provider-aws"+suffix), "aws for "+name)
		write(t, filepath.Join(home, name, "docs", "README.md"), "read me")
		hash, err := hashDir(filepath.Join(home, name))
		must(t, err)
		hashes = append(hashes, hash)
	}
	c.setLock(fmt.Sprintf("# header\r\nprovider %q {\r\n  version = \"6.0.0\"\r\n  hashes = [\"\"]\r\n}\r\n", source))
	locks, err := mirror.Locks(c.dir)
	must(t, err)
	must(t, locks[0].WriteHashes(hashes))
	installed := filepath.Join(c.dir, ".terraform", "providers", source, "6.0.0", platform)
	must(t, os.MkdirAll(filepath.Dir(installed), 0o755))
	must(t, os.Symlink(c.shared, installed))
	return c
}

func (c *clone) build(name string) {
	write(c.t, c.Program, "#!/bin/sh\nprintf '"+name+": '; cat \"$TOFU_ESTATE_AWS\"\n")
}

func (c *clone) setLock(text string) { write(c.t, filepath.Join(c.dir, lockFile), text) }

func (c *clone) lock() string {
	text, err := os.ReadFile(filepath.Join(c.dir, lockFile))
	must(c.t, err)
	return string(text)
}

func (c *clone) inspect() *Installation {
	c.t.Helper()
	i, err := c.Inspect(c.dir, tfcli.Terraform)
	must(c.t, err)
	return i
}

func (c *clone) install() {
	c.t.Helper()
	must(c.t, c.inspect().Install())
	if i := c.inspect(); !i.Current || !i.Usable || !i.Wrapped || len(i.LockChanges(true)) > 0 {
		c.t.Fatalf("after Install: %+v", i)
	}
}

func (c *clone) mustLaunch(want string) {
	c.t.Helper()
	if out, err := exec.Command(mirror.Executable(c.inspect().dir)).Output(); !strings.Contains(string(out), want) {
		c.t.Errorf("the launcher printed %q (%v), want %q", out, err, want)
	}
}

// A change would invalidate every committed lock file.
func TestLauncherChecksumIsStable(t *testing.T) {
	got, err := hashSingle(wrapperName, func() (io.ReadCloser, error) {
		return io.NopCloser(strings.NewReader(mirror.LauncherScript)), nil
	})
	if want := "h1:O5HLrOglrA8jmk3vM+CisBvXK8ZGeWmXASPAXBRGM6w="; err != nil || got != want {
		t.Errorf("got %s (%v), want %s", got, err, want)
	}
}

func TestCleanedCacheIsReported(t *testing.T) {
	platform := runtime.GOOS + "_" + runtime.GOARCH
	if platform != linux && platform != macOS {
		t.Skip("newClone has no provider for", platform)
	}
	c := newClone(t, platform, "one")
	c.install()
	_, _, err := mirror.ForDirectory(c.dir)
	must(t, err)
	must(t, os.RemoveAll(c.Cache))
	if _, _, err := mirror.ForDirectory(c.dir); !errors.Is(err, mirror.ErrNotCached) {
		t.Errorf("without the cache: %v", err)
	}
}

func TestOneLockFileServesATeam(t *testing.T) {
	tier.Needs(t, tier.Test)
	first, mac, pc := newClone(t, linux, "one"), newClone(t, macOS, "two"), newClone(t, windows, "")
	first.install()
	mac.setLock(first.lock())
	mac.install()
	mac.mustLaunch("two: aws for " + macOS)
	if mac.lock() != first.lock() {
		t.Errorf("another platform and build changed the lock file:\n%s", mac.lock())
	}

	pc.install()
	if text, err := os.ReadFile(mirror.Unwrap(mirror.Executable(pc.inspect().dir))); string(text) != "aws for "+windows {
		t.Errorf("on Windows the wrapper finds %q (%v)", text, err)
	}
	first.setLock(pc.lock())
	first.build("three")
	first.install()
	first.mustLaunch("three: aws for " + linux)
	if text := first.lock(); text != pc.lock() || strings.Count(text, "\n") != strings.Count(text, "\r\n") {
		t.Errorf("the lock file from Windows was changed: %q", text)
	}
}

func TestInterruptedAfterEachStep(t *testing.T) {
	tier.Needs(t, tier.Test)
	for n := range len(newClone(t, linux, "").inspect().installSteps()) + 1 {
		c := newClone(t, linux, "one")
		lock, before := c.lock(), c.inspect()
		must(t, run(before.installSteps()[:n]))
		c.install()
		c.mustLaunch("one: aws for " + linux)

		steps := c.inspect().uninstallSteps()
		must(t, run(steps[:min(n, len(steps))]))
		must(t, c.inspect().Uninstall())
		left, _ := os.ReadDir(filepath.Dir(before.dir))
		if i := c.inspect(); i.installedHash != before.installedHash || c.lock() != lock || len(left) != 1 {
			t.Errorf("step %d: Uninstall left %v and\n%s", n, left, c.lock())
		}
		if hash, _ := hashDir(c.shared); hash != before.installedHash {
			t.Errorf("step %d: the plugin cache was changed", n)
		}
	}
}

func TestUnverifiedProviderIsRejected(t *testing.T) {
	c := newClone(t, linux, "")
	write(t, mirror.Executable(c.shared), "something else")
	if _, err := c.Inspect(c.dir, tfcli.Terraform); err == nil || !strings.Contains(err.Error(), "matches no checksum") {
		t.Errorf("a changed provider: %v", err)
	}
	c.setLock(strings.Replace(c.lock(), "6.0.0", "../..", 1))
	if _, err := c.Inspect(c.dir, tfcli.Terraform); err == nil {
		t.Error("a path is accepted as the version")
	}
}

func TestDamagedCache(t *testing.T) {
	tier.Needs(t, tier.Test)
	c := newClone(t, linux, "one")
	c.install()
	write(t, c.inspect().target().Provider, "damaged")
	i := c.inspect()
	if i.Available() {
		t.Fatal("a damaged provider is available")
	}
	must(t, i.RemoveLauncher())
	must(t, os.Symlink(c.shared, i.dir))
	c.install()
	c.mustLaunch("one: aws for " + linux)

	must(t, os.RemoveAll(c.Cache))
	c.mustLaunch("setup -write")
}

func TestConcurrentClonesStoreTheProviderOnce(t *testing.T) {
	tier.Needs(t, tier.Test)
	late := newClone(t, linux, "one")
	var all []*Installation
	for range 8 {
		c := newClone(t, linux, "one")
		c.Cache = late.Cache
		all = append(all, c.inspect())
	}
	var work errgroup.Group
	for _, i := range all {
		work.Go(i.Install)
	}
	must(t, work.Wait())
	if entries, _ := os.ReadDir(string(all[0].providers)); len(entries) != 1 {
		t.Errorf("the cache has %v", entries)
	}
	must(t, os.RemoveAll(filepath.Join(late.dir, ".terraform")))
	late.install()
	late.mustLaunch("one: aws for " + linux)
}

func TestTerragruntUnitGetsTheChecksum(t *testing.T) {
	c := newClone(t, linux, "")
	name := filepath.Join(c.dir, "..", "..", lockFile)
	write(t, name, c.lock())
	c.install()
	if text, _ := os.ReadFile(name); string(text) != c.lock() {
		t.Errorf("the unit's lock file:\n%s", text)
	}
}

func TestDevOverride(t *testing.T) {
	file := filepath.Join(t.TempDir(), "cli.tfrc")
	t.Setenv("TF_CLI_CONFIG_FILE", file)
	const line = `"hashicorp/aws" = "/dev"`
	for text, want := range map[string]string{
		"dev_overrides {\n\"a/b\" = \"c\"\n  " + line + "\n}": line,
		"dev_overrides { " + line + " }":                      line,
		"dev_overrides {\n# " + line + "\n}":                  "",
		`direct { exclude = ["hashicorp/aws"] }`:              "",
	} {
		write(t, file, "provider_installation {\n"+text+"\n}")
		if _, got := DevOverride(tfcli.Terraform); got != want {
			t.Errorf("%s: got %q", text, got)
		}
	}
}
