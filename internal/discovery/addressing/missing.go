package addressing

import (
	"maps"
	"slices"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awstypes"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tagrules"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream"
	"github.com/tofu-estate/terraform-provider-estate/internal/discovery"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/addrs"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration"
)

// This file compares the declared instances with a state, for a recovery.

// MissingTypes returns the taggable types of which the state may lack an instance, those with a cheap listing first.
func (l *Locator) MissingTypes(state *State) []string {
	return inspect(l, func(d *declarations) []string {
		var cheap, slow []string
		all, _ := l.run.Schemas.Load() // no request is served without them
		for _, typeName := range d.types {
			switch {
			case !upstream.IsTaggable(all.GetResourceSchemas()[typeName]):
			case !slices.ContainsFunc(d.of(typeName),
				func(c *Instance) bool { return c.IsPlaceholder() || c.isMissing(state) }):
			case discovery.SlowListing(typeName):
				slow = append(slow, typeName)
			default:
				cheap = append(cheap, typeName)
			}
		}
		return append(cheap, slow...)
	})
}

// CountMissing returns how many declared instances a state lacks, and how many are certainly declared.
func (l *Locator) CountMissing(state *State) (missing, declared int) {
	inspect(l, func(d *declarations) bool {
		for _, typeName := range d.types {
			for _, c := range d.of(typeName) {
				if c.isMissing(state) {
					missing++
				}
				if !c.IsPlaceholder() {
					declared++
				}
			}
		}
		return true
	})
	return missing, declared
}

// LacksInstance reports whether the state lacks an instance of a block.
func (l *Locator) LacksInstance(state *State, s configuration.Source) bool {
	return inspect(l, func(d *declarations) bool { return d.lacksInstance(state, s) })
}

type blockInState struct {
	block *configuration.Resource
	state *State
}

func (d *declarations) lacksInstance(state *State, s configuration.Source) bool {
	key := blockInState{s.Resource, state}
	if _, known := d.lacking[key]; !known {
		d.lacking[key] = slices.ContainsFunc(d.of(s.Resource.Type),
			func(c *Instance) bool { return c.Resource == s.Resource && c.isMissing(state) })
	}
	return d.lacking[key]
}

// Unrecoverable lists the instances outside the state at which a recovery would stop, each with the reason.
func (l *Locator) Unrecoverable(state *State, excluded tagrules.Exclusions, describe func(string) awstypes.Type) []string {
	identical := map[string]bool{}
	for _, a := range l.Identical() {
		identical[a.String()] = true
	}
	return inspect(l, func(d *declarations) (out []string) {
		all, _ := l.run.Schemas.Load() // no request is served without them
		for _, typeName := range d.types {
			schema := all.GetResourceSchemas()[typeName]
			row := describe(typeName)
			identified := upstream.IsTaggable(schema) || row.Idempotent() || row.HasLookup()
			for _, c := range d.of(typeName) {
				if schema == nil || !c.isMissing(state) {
					continue
				}
				reason := d.lostValue(state, c)
				switch {
				case row.Secret:
					reason = "AWS returns its secret only once"
				case !identified:
					reason = discovery.ErrNoIdentity.Error()
				case reason == "" && upstream.IsTaggable(schema) && len(discovery.NamingArguments(typeName)) == 0 &&
					(tagrules.Of(typeName).Replaces || excluded.Covers(typeName, c.Address)):
					reason = "it gets no ownership tags"
				case reason == "" && identical[c.Address.String()]:
					reason = "another instance has the same arguments"
				}
				if reason != "" {
					out = append(out, c.Address.String()+": "+reason)
				}
			}
		}
		for address := range identical { // their number may depend on a data source
			if a, err := markers.Parse(address); err == nil && !state.Has(a) && d.at(a) != nil && d.at(a).IsPlaceholder() {
				out = append(out, address+": another instance has the same arguments")
			}
		}
		slices.Sort(out)
		return out
	})
}

// lostValue describes the first argument of an instance that uses a generated value that is not in the state.
func (d *declarations) lostValue(state *State, c *Instance) string {
	names := slices.Sorted(maps.Keys(c.Resource.Args))
	for _, b := range c.Resource.Blocks {
		names = append(names, append(slices.Clone(b.Labels), b.Type)[0])
	}
	for _, name := range names {
		if v, ok := c.Module.Argument(c.Resource, c.Repetition, name); ok && v.IsWhollyKnown() ||
			slices.Contains(c.Resource.Ignored, name) {
			continue
		}
		for _, s := range d.references.Sources(c.Address, name) {
			if IsGenerated(s) && d.lacksInstance(state, s) {
				return name + " uses " + s.Block
			}
		}
	}
	return ""
}

// IsGenerated reports whether a value exists only in the state, and is different each time its resource is created.
func IsGenerated(s configuration.Source) bool {
	switch t := s.Resource.Type; {
	case s.Resource.Mode != addrs.Managed, t == "time_sleep":
		return false
	case t == "terraform_data", t == "null_resource":
		return s.Attribute == "id"
	case awstypes.Of(t).GeneratedSecrets:
		return strings.Contains(s.Attribute, "password") || strings.Contains(s.Attribute, "secret")
	default:
		return strings.HasPrefix(t, "random_") || strings.HasPrefix(t, "tls_") || strings.HasPrefix(t, "time_")
	}
}
