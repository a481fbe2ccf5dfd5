package mirror

import (
	"archive/zip"
	"crypto/sha256"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"golang.org/x/mod/sumdb/dirhash"
)

const host = "registry.opentofu.org"

// provide installs a fake hashicorp/aws where init would, and returns its package.
func provide(t *testing.T, configuration, version string) string {
	t.Helper()
	dir := filepath.Join(configuration, ".terraform", "providers", host, "hashicorp", "aws", version, platform)
	put(t, filepath.Join(dir, program+"_v"+version+"_x5"), "#!/bin/sh\necho "+version+"\n")
	put(t, filepath.Join(dir, licence), "MPL\n")
	return dir
}

func put(t *testing.T, name, text string) {
	t.Helper()
	err := errors.Join(os.MkdirAll(filepath.Dir(name), 0o755), os.WriteFile(name, []byte(text), 0o755)) //nolint:gosec // G703: the test's own directory.
	if err != nil {
		t.Fatal(err)
	}
}

// lock writes a lock file with the checksum that the CLIs compute of a package.
func lock(t *testing.T, configuration, version, dir string) {
	t.Helper()
	put(t, filepath.Join(configuration, lockFile), fmt.Sprintf("provider %q {\n  version = %q\n  hashes = [\n    %q,\n  ]\n}\n", host+"/"+source, version, hashOf(t, dir)))
}

func hashOf(t *testing.T, dir string) string {
	t.Helper()
	hash, err := dirhash.HashDir(dir, "", dirhash.Hash1)
	if err != nil {
		t.Fatal(err)
	}
	return hash
}

// TestPack packs what init has installed, and packs again after init has installed and locked the mirror's package.
func TestPack(t *testing.T) {
	t.Setenv("TF_DATA_DIR", "")
	t.Setenv("TF_PLUGIN_CACHE_DIR", "")
	configuration, dir := t.TempDir(), filepath.Join(t.TempDir(), "mirror")
	t.Chdir(t.TempDir())
	put(t, filepath.Join("hashicorp", program), "a file of the configuration's")
	if found, err := Installed(configuration); err == nil {
		t.Errorf("%q is taken for a provider that init has installed", found)
	}
	provide(t, configuration, "5.9.0")
	provide(t, configuration, "5.11.0")
	real := provide(t, configuration, "5.10.0")
	if newest, err := Installed(configuration); err != nil || !strings.Contains(newest, "5.11.0") {
		t.Errorf("without a lock file %s is meant, %v", newest, err)
	}
	lock(t, configuration, "5.10.0", real)
	order := PackOptions{Dir: dir, Configuration: configuration}
	packed, err := Pack(order)
	if err != nil {
		t.Fatal(err)
	}
	if packed.Version != "5.10.0" || packed.Verified != filepath.Join(configuration, lockFile) {
		t.Errorf("packed %+v", packed)
	}
	var hashes []string
	for _, s := range Sources() {
		target := filepath.Join(dir, filepath.FromSlash(s), "5.10.0", platform)
		inner := Unwrap(filepath.Join(target, program+"_v5.10.0_x5"))
		if got, err := os.ReadFile(inner); err != nil || string(got) != "#!/bin/sh\necho 5.10.0\n" {
			t.Errorf("%s: %q, %v", inner, got, err)
		}
		hashes = append(hashes, hashOf(t, target))
	}
	target := filepath.Join(dir, host, "hashicorp", "aws", "5.10.0", platform)
	if err := errors.Join(os.RemoveAll(real), os.Symlink(target, real)); err != nil {
		t.Fatal(err)
	}
	lock(t, configuration, "5.10.0", target)
	if _, err := Pack(order); err != nil {
		t.Fatal(err)
	}
	if again := hashOf(t, target); again != hashes[0] || again != hashes[1] {
		t.Errorf("the mirror has %s, and had %q", again, hashes)
	}
	if left, _ := filepath.Glob(filepath.Join(dir, ".*")); len(left) > 0 {
		t.Errorf("left behind: %q", left)
	}
}

// TestPackAnArchive packs a downloaded archive, and verifies it with its checksum file.
func TestPackAnArchive(t *testing.T) {
	dir := t.TempDir()
	archive, sums := filepath.Join(dir, "terraform-provider-aws_6.1.0_x.zip"), filepath.Join(dir, "SHA256SUMS")
	file, err := os.Create(archive)
	if err != nil {
		t.Fatal(err)
	}
	w := zip.NewWriter(file)
	one, err := w.Create(program + "_v6.1.0")
	if err != nil {
		t.Fatal(err)
	}
	if _, err := one.Write([]byte("#!/bin/sh\n")); err != nil {
		t.Fatal(err)
	}
	if err := errors.Join(w.Close(), file.Close()); err != nil {
		t.Fatal(err)
	}
	text, err := os.ReadFile(archive)
	if err != nil {
		t.Fatal(err)
	}
	put(t, sums, fmt.Sprintf("%064d  other.zip\n%x  %s\n", 0, sha256.Sum256(text), filepath.Base(archive)))
	order := PackOptions{Dir: filepath.Join(dir, "mirror"), Configuration: dir, From: archive, Sums: sums}
	if packed, err := Pack(order); err != nil || packed.Version != "6.1.0" || packed.Verified != sums {
		t.Errorf("packed %+v, %v", packed, err)
	}
	order.Sums = ""
	if packed, err := Pack(order); err != nil || packed.Verified != "" {
		t.Errorf("without a checksum: %+v, %v", packed, err)
	}
}

// TestPackRefuses checks that nothing is written if the real provider is missing, is another program, or is not the locked
// one.
func TestPackRefuses(t *testing.T) {
	self, err := os.Executable()
	if err != nil {
		t.Fatal(err)
	}
	for name, test := range map[string]struct {
		prepare func(t *testing.T, configuration string) PackOptions
		want    string
	}{
		"nothing installed": {func(*testing.T, string) PackOptions { return PackOptions{} }, "tofu init"},
		"another checksum": {func(t *testing.T, dir string) PackOptions {
			lock(t, dir, "5.10.0", t.TempDir())
			provide(t, dir, "5.10.0")
			return PackOptions{}
		}, "checksums"},
		"not in the list": {func(t *testing.T, dir string) PackOptions {
			put(t, filepath.Join(dir, "sums"), "")
			provide(t, dir, "5.10.0")
			return PackOptions{Sums: filepath.Join(dir, "sums")}
		}, "has no checksum for"},
		"not what is listed": {func(t *testing.T, dir string) PackOptions {
			put(t, filepath.Join(dir, "sums"), fmt.Sprintf("%064d  %s_v5.10.0_x5\n", 0, program))
			provide(t, dir, "5.10.0")
			return PackOptions{Sums: filepath.Join(dir, "sums")}
		}, "does not match its checksum"},
		"this program": {func(t *testing.T, dir string) PackOptions {
			from := filepath.Join(dir, program+"_v5.10.0")
			if err := os.Symlink(self, from); err != nil {
				t.Fatal(err)
			}
			return PackOptions{From: from}
		}, "is this program"},
		"no version": {func(t *testing.T, dir string) PackOptions {
			put(t, filepath.Join(dir, program), "")
			return PackOptions{From: filepath.Join(dir, program)}
		}, "version"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Setenv("TF_DATA_DIR", "")
			t.Setenv("TF_PLUGIN_CACHE_DIR", "")
			configuration := t.TempDir()
			order := test.prepare(t, configuration)
			order.Configuration, order.Dir = configuration, filepath.Join(t.TempDir(), "mirror")
			if _, err := Pack(order); err == nil || !strings.Contains(err.Error(), test.want) {
				t.Errorf("the error is %v, want %q in it", err, test.want)
			}
			if _, err := os.Stat(order.Dir); !errors.Is(err, fs.ErrNotExist) {
				t.Errorf("the mirror is there: %v", err)
			}
		})
	}
}
