package install

import (
	"slices"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/mirror"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/terragrunt"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfcli"
)

// findLocks returns the entry that a CLI uses in dir. In a Terragrunt working copy the unit's own entry follows, because
// Terragrunt copies that file over the first.
func findLocks(dir string, tool tfcli.Tool) ([]mirror.Lock, error) {
	all, err := mirror.Locks(dir)
	if err != nil || len(all) == 0 {
		return nil, err
	}
	used := all[max(0, slices.IndexFunc(all, func(l mirror.Lock) bool {
		return strings.Contains(l.Source, ".terraform.") == (tool == tfcli.Terraform)
	}))]
	var copies []mirror.Lock
	if unit := terragrunt.UnitOf(dir); unit != "" {
		copies, err = mirror.Locks(unit)
	}
	copies = slices.DeleteFunc(copies, func(l mirror.Lock) bool { return l.Source != used.Source || l.Version != used.Version })
	return append([]mirror.Lock{used}, copies...), err
}

// hashesFor returns the checksums that an entry has with or without the wrapper.
func (i *Installation) hashesFor(l mirror.Lock, wrapped bool) []string {
	hashes := slices.DeleteFunc(slices.Clone(l.Hashes), func(hash string) bool {
		return slices.Contains(i.launcherHashes, hash) || !wrapped && i.Wrapped && hash == i.installedHash
	})
	if wrapped {
		hashes = append(hashes, i.launcherHashes...)
	}
	return hashes
}

// LockChanges returns the lock files that Install changes if wrapped is true, and otherwise those that Uninstall does.
func (i *Installation) LockChanges(wrapped bool) (files []string) {
	for _, l := range i.locks {
		if len(i.hashesFor(l, wrapped)) != len(l.Hashes) {
			files = append(files, l.File)
		}
	}
	return files
}

func (i *Installation) writeLocks(wrapped bool) error {
	for _, l := range i.locks {
		if err := l.WriteHashes(i.hashesFor(l, wrapped)); err != nil {
			return err
		}
	}
	return nil
}
