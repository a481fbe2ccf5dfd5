package mirror

import (
	"path/filepath"
	"strings"
)

const (
	// RepairCommand restores the programs that setup has stored.
	RepairCommand = "terraform-provider-estate setup -install-only -write"

	// StoredPrefix begins the name of each package directory in setup's cache.
	StoredPrefix = "h1-"
)

// Repair returns what to do about a binary of hashicorp/aws that does not start.
func Repair(binary string) string {
	dir := filepath.Dir(binary)
	bundled := filepath.Base(dir) == bundleDir
	if bundled {
		dir = filepath.Dir(dir)
	}
	switch {
	case strings.HasPrefix(filepath.Base(dir), StoredPrefix):
		return "The stored copy may be damaged. Run: " + RepairCommand
	case bundled:
		return "The mirror's copy may be damaged. Run terraform-provider-estate mirror again, with -from, and follow its steps."
	}
	return "It may be damaged. Delete it, and install it again with init."
}
