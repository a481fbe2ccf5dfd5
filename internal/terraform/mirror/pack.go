package mirror

import (
	"archive/zip"
	"crypto/sha256"
	"debug/buildinfo"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"maps"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"runtime"
	"slices"
	"strings"

	"golang.org/x/mod/sumdb/dirhash"

	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfcli"
)

// Hosts returns the default registries of OpenTofu and Terraform.
func Hosts() []string { return []string{tfcli.OpenTofu.Registry(), tfcli.Terraform.Registry()} }

// PackOptions has the options of Pack.
type PackOptions struct {
	// Dir is the mirror's directory.
	Dir string
	// Configuration is the working directory whose installed hashicorp/aws is used, and whose lock file has its checksum.
	Configuration string
	// From is a binary or an archive of hashicorp/aws to use instead, and Sums a checksum file that lists it. Both are
	// optional.
	From, Sums string
}

// Packed describes the mirror that Pack has written.
type Packed struct {
	// Dir is the absolute path of the mirror's directory.
	Dir      string `json:"dir"`
	Version  string `json:"version"`
	Platform string `json:"platform"`
	// From is the real provider, or the archive that it came in.
	From string `json:"from"`
	// Verified is the file that has the provider's checksum, or "" if none has.
	Verified string `json:"verified_by"`
}

// Sources returns the source addresses of the mirror's providers, for the CLI configuration.
func Sources() []string {
	var all []string
	for _, host := range Hosts() {
		all = append(all, host+"/"+source)
	}
	return all
}

// Pack writes a mirror in which the hashicorp/aws package contains this program and the real provider. It changes nothing
// in the mirror until all checks have passed.
func Pack(o PackOptions) (p Packed, err error) {
	self, err := os.Executable()
	if err != nil {
		return p, err
	}
	if p.Dir, err = filepath.Abs(o.Dir); err != nil {
		return p, err
	}
	scratch, err := os.MkdirTemp("", "estate-mirror-")
	if err != nil {
		return p, err
	}
	defer func() { err = errors.Join(err, os.RemoveAll(scratch)) }()
	real, err := o.find(scratch)
	if err != nil {
		return p, err
	}
	if p.Version, p.Platform, err = check(real.binary); err != nil {
		return p, err
	}
	p.From = real.from
	if p.Verified, err = o.verify(real, p.Version, self); err != nil {
		return p, err
	}
	return p, write(p.Dir, p.Version, p.Platform, wrappedFiles(self, real.binary))
}

// original is the hashicorp/aws that goes into a mirror.
type original struct {
	binary string
	// from is the binary, or the archive that it came in.
	from string
	// wrapper is our binary from the same package, if the provider came from one of ours.
	wrapper string
}

// find looks for the original; an archive is unpacked in scratch.
func (o PackOptions) find(scratch string) (original, error) {
	switch {
	case o.From == "":
		binary, err := installed(o.Configuration)
		if err != nil {
			return original{}, fmt.Errorf("%w. Install it:\n  tofu init\nor name what you have downloaded:\n  terraform-provider-estate mirror -from FILE.zip %s", err, o.Dir)
		}
		if real := Unwrap(binary); real != "" {
			return original{binary: real, from: real, wrapper: binary}, nil
		}
		return original{binary: binary, from: binary}, nil
	case filepath.Ext(o.From) != ".zip":
		_, err := os.Stat(o.From)
		return original{binary: o.From, from: o.From}, err
	}
	archive, err := zip.OpenReader(o.From)
	if err != nil {
		return original{}, fmt.Errorf("%s: %w", o.From, err)
	}
	defer archive.Close() //nolint:errcheck // It was only read.
	if err := os.CopyFS(scratch, archive); err != nil {
		return original{}, fmt.Errorf("unpacking %s: %w", o.From, err)
	}
	binaries, _ := filepath.Glob(filepath.Join(scratch, program+"*"))
	if len(binaries) != 1 {
		return original{}, fmt.Errorf("%s does not contain hashicorp/aws: %d files are called %s", o.From, len(binaries), program)
	}
	return original{binary: binaries[0], from: o.From}, nil
}

// released matches the name of a released hashicorp/aws binary, and captures its version.
var released = regexp.MustCompile(`^` + program + `_v(\d+\.\d+\.\d+(?:-[0-9A-Za-z.-]+)?)(?:_x\d+)?(?:\.exe)?$`)

// check rejects a binary that is not hashicorp/aws for this machine, and returns its version and platform.
func check(binary string) (version, builtFor string, err error) {
	name := released.FindStringSubmatch(filepath.Base(binary))
	if name == nil {
		return "", "", fmt.Errorf("%s: the file name has no version. Rename it to the name of the release, such as %s_v5.100.0_x5", binary, program)
	}
	if build, err := buildinfo.ReadFile(binary); err == nil {
		return name[1], platformOf(build), checkBuild(binary, build)
	}
	return name[1], platform, nil // the binary has no build information
}

// checkBuild rejects this program, and a binary for another operating system. Another architecture may be that of the CLI.
func checkBuild(binary string, build *buildinfo.BuildInfo) error {
	if isThisProgram(build) {
		return fmt.Errorf("%s is this program, not hashicorp/aws. Use HashiCorp's release:\n  -from %s_VERSION_%s.zip",
			binary, program, platform)
	}
	if is := platformOf(build); !strings.HasPrefix(is, runtime.GOOS+"_") {
		return fmt.Errorf("%s is for %s, but this program is for %s. Use the release for %[3]s", binary, is, platform)
	}
	return nil
}

func platformOf(build *buildinfo.BuildInfo) string {
	on := map[string]string{}
	for _, s := range build.Settings {
		on[s.Key] = s.Value
	}
	return on["GOOS"] + "_" + on["GOARCH"]
}

// licence is the other file of a released package.
const licence = "LICENSE.txt"

// releasedFiles returns the paths of the files of a released package, by their names in it.
func releasedFiles(binary string) map[string]string {
	files := map[string]string{filepath.Base(binary): binary}
	beside := filepath.Join(filepath.Dir(binary), licence)
	if _, err := os.Stat(beside); err == nil {
		files[licence] = beside
	}
	return files
}

// wrappedFiles is releasedFiles for the mirror's package. Our binary has the name of the real one, which is in bundleDir.
func wrappedFiles(wrapper, binary string) map[string]string {
	files := map[string]string{filepath.Base(binary): wrapper}
	for name, from := range releasedFiles(binary) {
		files[path.Join(bundleDir, name)] = from
	}
	return files
}

// write installs a package in the mirror, under each host. It removes the old package last, because the new one may be
// copied from it.
func write(dir, version, platform string, files map[string]string) (err error) {
	stage := filepath.Join(dir, ".new")
	if err := os.RemoveAll(stage); err != nil {
		return err
	}
	defer func() { err = errors.Join(err, os.RemoveAll(stage)) }()
	for i, host := range Hosts() {
		for name, from := range files {
			to := filepath.Join(stage, host, filepath.FromSlash(name))
			if err := os.MkdirAll(filepath.Dir(to), 0o755); err != nil { //nolint:gosec // G301: others may run it.
				return err
			}
			if i > 0 && os.Link(from, to) == nil { // a hard link saves 700 MB
				continue
			}
			if err := CopyFile(to, from); err != nil {
				return err
			}
			files[name] = to
		}
	}
	for _, host := range Hosts() {
		target := filepath.Join(dir, host, filepath.FromSlash(source), version, platform)
		//nolint:gosec // G301: as above.
		if err := errors.Join(os.MkdirAll(filepath.Dir(target), 0o755), os.RemoveAll(target), os.Rename(filepath.Join(stage, host), target)); err != nil {
			return err
		}
	}
	return nil
}

// CopyFile copies a file of a provider package to a new file.
func CopyFile(to, from string) (err error) {
	in, err := os.Open(from) //nolint:gosec // G304: the user's own provider.
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, in.Close()) }()
	mode := os.FileMode(0o755)
	if strings.HasSuffix(to, licence) {
		mode = 0o644
	}
	out, err := os.OpenFile(to, os.O_CREATE|os.O_WRONLY|os.O_EXCL, mode) //nolint:gosec // G304: in the mirror.
	if err != nil {
		return err
	}
	_, err = io.Copy(out, in)
	return errors.Join(err, out.Close())
}

// verify looks for the original's checksum in o.Sums, or else in the dependency lock file, and returns the file that has
// it. The result is "" if the lock file has no entry for this version. A different checksum is an error.
func (o PackOptions) verify(real original, version, self string) (string, error) {
	if o.Sums != "" {
		return o.Sums, verifySum(o.Sums, real.from)
	}
	locked, err := readLock(o.Configuration)
	hashes, ok := locked[version]
	if err != nil || !ok {
		return "", err
	}
	lock := filepath.Join(o.Configuration, lockFile)
	// The second package matches if this mirror was packed and locked before.
	packages := []map[string]string{releasedFiles(real.binary), wrappedFiles(self, real.binary)}
	if real.wrapper != "" {
		packages = append(packages, wrappedFiles(real.wrapper, real.binary))
	}
	for _, files := range packages {
		if hash, err := packageHash(files); err != nil || slices.Contains(hashes, hash) {
			return lock, err
		}
	}
	if real.from != real.binary {
		if hash, err := fileHash(real.from); err != nil || slices.Contains(hashes, "zh:"+hash) {
			return lock, err
		}
	}
	return "", fmt.Errorf("%s does not match the checksums in %s for hashicorp/aws %s. Nothing was written. If the checksums for %s are missing, add them:\n"+
		"  tofu providers lock -platform=%[4]s hashicorp/aws\nElse name the release, with the list of checksums that came with it:\n"+
		"  terraform-provider-estate mirror -from FILE.zip -sums SHA256SUMS %[5]s", real.from, lock, version, platform, o.Dir)
}

// packageHash returns the checksum of an unpacked package in the form of lock files. files has its paths by name.
func packageHash(files map[string]string) (string, error) {
	return dirhash.Hash1(slices.Collect(maps.Keys(files)), func(name string) (io.ReadCloser, error) { return os.Open(files[name]) })
}

// fileHash returns the checksum of a file in the form of a release's SHA256SUMS.
func fileHash(name string) (hash string, err error) {
	file, err := os.Open(name) //nolint:gosec // G304: the user's own provider.
	if err != nil {
		return "", err
	}
	defer func() { err = errors.Join(err, file.Close()) }()
	sum := sha256.New()
	_, err = io.Copy(sum, file)
	return hex.EncodeToString(sum.Sum(nil)), err
}

// verifySum checks a file against a checksum file, in which each line has a checksum and a file name.
func verifySum(list, name string) error {
	text, err := os.ReadFile(list) //nolint:gosec // G304: the user's own list.
	if err != nil {
		return err
	}
	for line := range strings.Lines(string(text)) {
		fields := strings.Fields(line)
		if len(fields) != 2 || strings.TrimPrefix(fields[1], "*") != filepath.Base(name) {
			continue
		}
		if sum, err := fileHash(name); err != nil || strings.EqualFold(sum, fields[0]) {
			return err
		}
		return fmt.Errorf("%s does not match its checksum in %s. Nothing was written. Download it again", name, list)
	}
	return fmt.Errorf("%s has no checksum for %s. Nothing was written. Use a file that it lists:\n  -from FILE", list, filepath.Base(name))
}
