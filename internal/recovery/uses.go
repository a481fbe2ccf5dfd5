package recovery

import (
	"maps"
	"slices"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awstypes"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/addrs"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration"
)

// This file follows values that exist only in the state into the arguments of AWS resources.

// sourcesOf returns what may flow into an argument.
func (r *run) sourcesOf(u use) []configuration.Source {
	key := [2]string{u.instance.block, u.argument}
	sources, ok := r.sources[key]
	if !ok {
		sources = slices.DeleteFunc(r.references.Sources(u.instance.Address, u.argument), func(s configuration.Source) bool {
			isInput := s.Attribute != "" && !slices.Contains(randomAttributes, s.Attribute)
			return s.Resource.Mode != addrs.Managed || randomTypes[s.Resource.Type] != nil && isInput
		})
		r.sources[key] = sources
	}
	return sources
}

// indexUses records which arguments of the last plan use each block.
func (r *run) indexUses() {
	r.uses, r.taggable, r.rebuiltBlocks = map[string][]use{}, map[session][]*instance{}, map[string]bool{}
	for _, i := range r.planned {
		if !i.kept {
			r.rebuiltBlocks[i.block] = true
		}
		if i.request == nil {
			continue
		}
		if s := i.request.session; i.request.config[allTags] != nil {
			r.taggable[s] = append(r.taggable[s], i)
		}
		for _, name := range slices.Sorted(maps.Keys(i.request.config)) {
			u := use{i, name}
			for _, s := range r.sourcesOf(u) {
				key := useKey(s.Block, sharedCalls(s.Block, i.Address))
				if all := r.uses[key]; len(all) == 0 || all[len(all)-1] != u {
					r.uses[key] = append(all, u)
				}
			}
		}
	}
}

// usesOf returns the arguments that may use an instance.
func (r *run) usesOf(source *instance) []use {
	var out []use
	for depth := range len(source.Address.Module) + 1 {
		out = append(out, r.uses[useKey(source.block, source.Address.Module[:depth])]...)
	}
	v := source.random
	if v == nil || v.isInteger() || v.value == "" {
		return out
	}
	for _, all := range r.taggable { // references do not lead through provider blocks
		if len(use{all[0], allTags}.planned().Containing(v.texts(v.value)...)) == 0 {
			continue
		}
		for _, i := range all {
			out = append(out, use{i, allTags})
		}
	}
	return out
}

// usesOfValue returns the arguments that may use a value.
func (r *run) usesOfValue(v *randomValue) []use {
	if v.attribute != "" {
		return r.usesOfSecret(v.owner, v.attribute)
	}
	return r.usesOf(v.owner)
}

// useKey names a block within an instance of some of the module calls around it. No value can pass between different
// instances of one call.
func useKey(block string, calls []markers.Step) string {
	for _, call := range calls {
		block += " " + call.Index.String()
	}
	return block
}

// sharedCalls returns the module calls of an address that also contain a block.
func sharedCalls(block string, a markers.Address) []markers.Step {
	for depth, call := range a.Module {
		var inside bool
		if block, inside = strings.CutPrefix(block, "module."+call.Name+"."); !inside {
			return a.Module[:depth]
		}
	}
	return a.Module
}

// maskPlaceholders sets each instance's trusted configuration, in which the uses of placeholders are unknown.
func (r *run) maskPlaceholders() {
	for _, i := range r.planned {
		if i.request != nil {
			i.trusted, i.masked, i.opaque, i.usesPlaceholder = i.request.config, nil, nil, false
		}
	}
	shown, used := map[use]bool{}, map[*instance][]*randomValue{}
	for _, v := range r.valuesAt(searching) {
		for _, u := range r.usesOfValue(v) {
			u.instance.usesPlaceholder = true
			if i := u.instance; !tfvalue.IsNull(i.trusted[u.argument]) && len(u.planned()) > 0 {
				i.distrust(u.argument)
				i.masked, used[i] = append(i.masked, u.argument), append(used[i], v)
				shown[u] = shown[u] || len(u.planned().Containing(v.texts(v.value)...)) > 0
			}
		}
	}
	for _, i := range r.planned {
		i.namePattern = namePatternOf(i, used[i])
	}
	for u, isShown := range shown {
		if !isShown {
			u.instance.opaque = append(u.instance.opaque, u.argument)
		}
	}
}

// distrust makes an argument unknown in the trusted configuration, which may be shared with the request.
func (i *instance) distrust(argument string) {
	i.trusted = maps.Clone(i.trusted)
	i.trusted[argument] = tfvalue.Unknown
}

// maskLostValues makes the arguments unknown that use a lost attribute of a recovered instance, unless AWS confirms
// them.
func (r *run) maskLostValues(i *instance) {
	i.lost = map[string]string{}
	for name := range i.trusted {
		u := use{i, name}
		at := slices.IndexFunc(r.sourcesOf(u), r.isLost)
		if at < 0 || i.ignores(name) && i.entry != nil {
			continue
		}
		if !u.planned().Equal(u.live()) {
			s := r.sourcesOf(u)[at]
			i.distrust(name)
			i.lost[name] = s.Block + "." + s.Attribute
		}
	}
}

// isLost reports whether an attribute has another value in the rebuilt state than it had before.
func (r *run) isLost(s configuration.Source) bool {
	typeName := s.Resource.Type
	if lacks, searched := r.lacksSecret[[2]string{s.Block, s.Attribute}]; searched {
		return lacks
	}
	lost := s.Attribute == "id" && stateOnlyTypes[typeName] != nil || s.Attribute == "bcrypt_hash" ||
		awstypes.Of(typeName).GeneratedSecrets && isSecretName(s.Attribute)
	return lost && r.rebuiltBlocks[s.Block]
}
