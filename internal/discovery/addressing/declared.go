package addressing

import (
	"crypto/sha256"
	"encoding/hex"
	"slices"
	"strings"
	"sync"

	"github.com/zclconf/go-cty/cty"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/addrs"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration"
)

// This file answers questions about the configuration as it is written. The answers do not depend on what a run has seen
// so far, so the plan and the apply agree on them.

// declarations is the configuration, evaluated from its variables alone.
type declarations struct {
	evaluation *configuration.Evaluation
	references *configuration.References
	// types are those of all managed resource blocks, sorted.
	types     []string
	instances map[string][]*Instance
	// positions indexes instances by type and escaped address.
	positions map[[2]string]int
	// byName and byWritten index the same instances by their address, and by the escaped address that their block sets.
	byName, byWritten map[string]*Instance
	imports           func() []configuration.ImportTarget
	// lacking caches lacksInstance.
	lacking map[blockInState]bool
	// fingerprint is computed at its first use.
	fingerprint string
}

// inspect answers a question with the locator locked. It returns the zero value if the configuration cannot be read.
func inspect[T any](l *Locator, question func(*declarations) T) (result T) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.once.Do(l.load); l.tree == nil {
		return result
	}
	return question(l.declarations())
}

func (l *Locator) declarations() *declarations {
	if l.declared == nil {
		options := l.options
		options.Assumptions.Seen = nil
		d := &declarations{
			evaluation: configuration.Evaluate(l.tree, options), references: configuration.NewReferences(l.tree),
			instances: map[string][]*Instance{}, positions: map[[2]string]int{}, lacking: map[blockInState]bool{},
			byName: map[string]*Instance{}, byWritten: map[string]*Instance{},
		}
		d.imports = sync.OnceValue(d.evaluation.ImportTargets)
		d.references.Absent = d.evaluation.Absent
		l.tree.Root.Walk(func(m *configuration.Module) {
			for _, r := range m.Resources {
				if r.Mode == addrs.Managed {
					d.types = append(d.types, r.Type)
				}
			}
		})
		slices.Sort(d.types)
		d.types, l.declared = slices.Compact(d.types), d
	}
	return l.declared
}

func (d *declarations) of(typeName string) []*Instance {
	all, ok := d.instances[typeName]
	if !ok {
		for _, r := range d.evaluation.Candidates(addrs.Managed, typeName) {
			c := newInstance(r)
			key := c.Address.Escaped()
			if c.IsPlaceholder() {
				key = anyInstance + configuration.BlockOf(c.Address)
			}
			for _, key := range tfvalue.Distinct([]string{key, c.written}) {
				if _, taken := d.positions[[2]string{typeName, key}]; !taken {
					d.positions[[2]string{typeName, key}] = len(all)
				}
			}
			all, d.byName[c.name], d.byWritten[c.written] = append(all, c), c, c
		}
		d.instances[typeName] = all
	}
	return all
}

// anyInstance prefixes a block whose instance keys are unknown.
const anyInstance = "any "

// at returns the first instance that covers an address, or nil.
func (d *declarations) at(a markers.Address) *Instance {
	all := d.of(a.Type)
	first := len(all)
	for _, key := range []string{a.Escaped(), anyInstance + configuration.BlockOf(a)} {
		if n, ok := d.positions[[2]string{a.Type, key}]; ok && all[n].Covers(a) {
			first = min(first, n)
		}
	}
	if first == len(all) {
		return nil
	}
	return all[first]
}

// IsDeclared reports whether the configuration may have an instance with an address.
func (l *Locator) IsDeclared(a markers.Address) bool {
	return !a.IsZero() && (l.Err() != nil || inspect(l, func(d *declarations) bool { return d.at(a) != nil }))
}

// OutlivesDestroy reports whether a destroy leaves an instance's resource with its tags. Finding it is then no evidence
// of a lost state.
func (l *Locator) OutlivesDestroy(a markers.Address) bool {
	return IsDefaultResource(a.Type) || inspect(l, func(d *declarations) bool {
		c := d.at(a)
		sets := func(name string, value cty.Value) bool {
			return c.Resource.Args[name] != nil && c.argument(name, value.Type()).RawEquals(value)
		}
		return c != nil && (c.Resource.SkipDestroy || sets("skip_destroy", cty.True) ||
			sets(ownership.OnDestroyAttribute, cty.StringVal(ownership.DestroyKeep)))
	})
}

// Fingerprint identifies the set of declared instances.
func (l *Locator) Fingerprint() string {
	return inspect(l, func(d *declarations) string {
		if d.fingerprint == "" {
			sum := sha256.New()
			for _, typeName := range d.types {
				for _, c := range d.of(typeName) {
					sum.Write([]byte(c.name + "\n"))
				}
			}
			d.fingerprint = hex.EncodeToString(sum.Sum(nil)[:8])
		}
		return d.fingerprint
	})
}

// UpdateEffect returns why an update of ownership tags alone cannot be planned for one of the instances, or "".
func (l *Locator) UpdateEffect(addresses ...markers.Address) string {
	if l.Err() != nil || len(addresses) == 0 {
		return "its block was not found, so the effects of an update are unknown"
	}
	return inspect(l, func(d *declarations) string {
		for _, a := range addresses {
			if block := d.references.Resource(a); block != nil && slices.Contains(block.Ignored, "all") {
				return "ignore_changes = all discards the update"
			}
			if effect := d.references.UpdateEffect(a); effect != "" {
				return effect
			}
		}
		return ""
	})
}

// UsedWhole reports whether an expression uses an instance as a whole, and so depends on the added attributes.
func (l *Locator) UsedWhole(a markers.Address) bool {
	return !a.IsZero() && inspect(l, func(d *declarations) bool { return d.references.UsedWhole(a) })
}

// Sources returns the blocks whose values flow into an argument of any of the instances.
func (l *Locator) Sources(addresses []markers.Address, argument string) []configuration.Source {
	return inspect(l, func(d *declarations) (out []configuration.Source) {
		given := map[string]bool{}
		for _, a := range addresses {
			if block := configuration.BlockOf(a); !given[block] {
				given[block], out = true, append(out, d.references.Sources(a, argument)...)
			}
		}
		return slices.DeleteFunc(out, func(s configuration.Source) bool { return d.evaluation.Absent(s.Block) })
	})
}

// IsDefaultResource reports whether a type manages what AWS provides: its create makes no second resource, and its
// destroy leaves the resource with its tags.
func IsDefaultResource(typeName string) bool { return strings.HasPrefix(typeName, "aws_default_") }

// HasBlockWithoutEstate reports whether the root module sets an estate, and one of the instances is in a child module with a
// provider block of its own that sets none.
func (l *Locator) HasBlockWithoutEstate(addresses ...markers.Address) bool {
	hasBlock := func(m *configuration.Module, withEstate bool) bool {
		for name, block := range m.Configurations {
			if name, _, _ = strings.Cut(name, "."); name == "aws" && (block.Args[ownership.EstateArgument] != nil) == withEstate {
				return true
			}
		}
		return false
	}
	return inspect(l, func(*declarations) bool {
		return hasBlock(l.tree.Root, true) && slices.ContainsFunc(addresses, func(a markers.Address) bool {
			m := l.tree.Root
			for _, step := range a.Module {
				if m = m.Children[step.Name]; m == nil || hasBlock(m, false) {
					return m != nil
				}
			}
			return false
		})
	})
}
