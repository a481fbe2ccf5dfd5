package mirror

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/gohcl"
	"github.com/hashicorp/hcl/v2/hclparse"
	"golang.org/x/mod/semver"

	"github.com/tofu-estate/terraform-provider-estate/internal/lib/atomicfile"
)

// Lock is an entry in a dependency lock file.
type Lock struct {
	Source      string    `hcl:"source,label"`
	Version     string    `hcl:"version"`
	Hashes      []string  `hcl:"hashes,optional"`
	HashesRange hcl.Range `hcl:"hashes,attr_value_range"`
	Rest        hcl.Body  `hcl:",remain"`

	// File is the path of the lock file.
	File string
	text string
}

// Locks returns the entries for hashicorp/aws in the lock file in dir, one for each registry.
func Locks(dir string) ([]Lock, error) {
	return locksOf(dir, func(provider string) bool { return provider == source })
}

// locksOf returns the entries for some providers, which are named without their registry.
func locksOf(dir string, isWanted func(provider string) bool) ([]Lock, error) {
	name := filepath.Join(dir, lockFile)
	if _, err := os.Stat(name); errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	var content struct {
		Providers []Lock `hcl:"provider,block"`
	}
	file, diags := hclparse.NewParser().ParseHCLFile(name)
	if !diags.HasErrors() {
		diags = gohcl.DecodeBody(file.Body, nil, &content)
	}
	if diags.HasErrors() {
		return nil, fmt.Errorf("reading the dependency lock file: %w", diags)
	}
	var out []Lock
	for _, l := range content.Providers {
		host, provider, _ := strings.Cut(l.Source, "/")
		if !isWanted(provider) {
			continue
		}
		// Both become parts of paths.
		if host == "" || host[0] == '.' || strings.Contains(host, `\`) || !semver.IsValid("v"+l.Version) {
			return nil, fmt.Errorf("%s: invalid provider %q or version %q", name, l.Source, l.Version)
		}
		l.File, l.text = name, string(file.Bytes)
		out = append(out, l)
	}
	return out, nil
}

// WriteHashes replaces the entry's checksums in the file, in the order and layout that init uses.
func (l Lock) WriteHashes(hashes []string) error {
	if len(l.Hashes) == 0 {
		return fmt.Errorf("%s has no checksums for hashicorp/aws; run init to add them", l.File)
	}
	sorted := func(all []string) []string { return slices.Compact(slices.Sorted(slices.Values(all))) }
	if hashes = sorted(hashes); slices.Equal(hashes, sorted(l.Hashes)) {
		return nil
	}
	lines, newline := []string{"["}, "\n"
	if strings.Contains(l.text, "\r\n") {
		newline = "\r\n"
	}
	for _, hash := range hashes {
		lines = append(lines, fmt.Sprintf("    %q,", hash))
	}
	list := strings.Join(append(lines, "  ]"), newline)
	return atomicfile.Write(l.File, []byte(l.text[:l.HashesRange.Start.Byte]+list+l.text[l.HashesRange.End.Byte:]))
}

// readLock returns the checksums of hashicorp/aws in the lock file in dir, by version.
func readLock(dir string) (map[string][]string, error) {
	locks, err := Locks(dir)
	locked := map[string][]string{}
	for _, l := range locks {
		locked[l.Version] = append(locked[l.Version], l.Hashes...)
	}
	return locked, err
}
