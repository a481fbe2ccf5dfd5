package addressing

import (
	"slices"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/addrs"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration"
)

// This file answers what the native provider asks about resource blocks.

// Block returns the resource block of an instance, or nil.
func (l *Locator) Block(a markers.Address) *configuration.Resource {
	return inspect(l, func(d *declarations) *configuration.Resource { return d.references.Resource(a) })
}

// Written returns the address that the block of an instance sets, which is the zero address if it sets none. isKnown is
// false if that cannot be evaluated.
func (l *Locator) Written(a markers.Address) (written markers.Address, isKnown bool) {
	inspect(l, func(d *declarations) bool {
		if block := d.references.Resource(a); block != nil && block.Args[ownership.AddressAttribute] == nil {
			isKnown = true
			return true
		}
		d.of(a.Type)
		if c := d.byName[a.String()]; c != nil && c.written != "" {
			written, isKnown = c.DeclaredAddress().Address, true
		}
		return true
	})
	return written, isKnown
}

// Writer returns the instance whose block sets an address. If none is known to, that is the address itself.
func (l *Locator) Writer(written markers.Address) markers.Address {
	if written.IsZero() {
		return written
	}
	writer := inspect(l, func(d *declarations) *Instance {
		d.of(written.Type)
		return d.byWritten[written.Escaped()]
	})
	if writer == nil {
		return written
	}
	return writer.Address
}

// ImportTargets returns the instances that import blocks name. Callers must not modify the result.
func (l *Locator) ImportTargets() []configuration.ImportTarget {
	return inspect(l, func(d *declarations) []configuration.ImportTarget { return d.imports() })
}

// OmitsAddresses reports whether a block of a taggable type with a prefix, such as "estate_", does not set tofu_address.
func (l *Locator) OmitsAddresses(prefix string) bool {
	return l.hasBlock(func(r *configuration.Resource) bool {
		return strings.HasPrefix(r.Type, prefix) && r.Args[ownership.AddressAttribute] == nil && l.run.Schemas.Taggable(r.Type)
	})
}

// IgnoresAddresses reports whether IgnoresAddress holds for a block of a type.
func (l *Locator) IgnoresAddresses(typeName string) bool {
	return l.hasBlock(func(r *configuration.Resource) bool { return r.Type == typeName && IgnoresAddress(r) })
}

// IgnoresAddress reports whether ignore_changes makes the CLI send a block's tofu_address or tofu_key as the state has it.
func IgnoresAddress(r *configuration.Resource) bool {
	return r != nil && slices.ContainsFunc(r.Ignored, func(name string) bool {
		return name == "all" || name == ownership.AddressAttribute || name == ownership.KeyAttribute
	})
}

func (l *Locator) hasBlock(fits func(*configuration.Resource) bool) (found bool) {
	if l.Err() != nil {
		return false
	}
	l.tree.Root.Walk(func(m *configuration.Module) {
		for _, r := range m.Resources {
			found = found || r.Mode == addrs.Managed && fits(r)
		}
	})
	return found
}
