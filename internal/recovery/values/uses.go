package values

import (
	"maps"
	"slices"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awstypes"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/graph"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/match"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration"
)

// This file follows values that exist only in the state into the arguments of resources.

// UsesOf returns the arguments that may use an instance, also through relays and the provider's default tags.
func (s *Solver) UsesOf(source *graph.Instance) []graph.Use {
	out := s.withUsesBehind(s.graph.UsesOf(source), s.isRelay)
	v := s.of(source).random
	if v == nil || v.isInteger() || v.value == "" {
		return out
	}
	for _, all := range s.taggable { // references do not lead through provider blocks
		if len(graph.Use{Instance: all[0], Argument: graph.AllTags}.Planned().Containing(v.texts(v.value)...)) == 0 {
			continue
		}
		for _, i := range all {
			out = append(out, graph.Use{Instance: i, Argument: graph.AllTags})
		}
	}
	return out
}

// usesOfValue returns the arguments that may use a value.
func (s *Solver) usesOfValue(v *randomValue) []graph.Use {
	if v.attribute != "" {
		return s.UsesOfSecret(v.owner, v.attribute)
	}
	return s.UsesOf(v.owner)
}

// maskPlaceholders sets each instance's Known configuration, in which the uses of placeholders are unknown.
func (s *Solver) maskPlaceholders() {
	searched, relays := s.valuesAt(searching), map[graph.Use]bool{}
	for _, v := range searched {
		for _, u := range s.usesOfValue(v) {
			if _, isKnown := relays[u]; !isKnown {
				relays[u] = s.isRelay(u)
			}
		}
	}
	maps.DeleteFunc(relays, func(_ graph.Use, isRelay bool) bool { return !isRelay })
	for _, i := range s.graph.Planned {
		if i.Request != nil {
			i.Trust(i.Request.Config)
			i.Placeholders, i.MaskedNamePaths = match.Placeholders{}, s.maskedNamePaths(i, searched, relays)
		}
	}
	shown, used, all := map[graph.Use]bool{}, map[*graph.Instance][]*randomValue{}, map[*graph.Instance][]*randomValue{}
	for _, v := range searched {
		for _, u := range s.usesOfValue(v) {
			all[u.Instance] = append(all[u.Instance], v)
			if i := u.Instance; !tfvalue.IsNull(i.Known[u.Argument]) && len(u.Planned()) > 0 {
				i.Distrust(u.Argument)
				i.Masked, used[i] = append(i.Masked, u.Argument), append(used[i], v)
				shown[u] = shown[u] || len(u.Planned().Containing(v.texts(v.value)...)) > 0
			}
		}
	}
	for _, i := range s.graph.Planned {
		describePlaceholders(i, all[i])
		i.NamePattern = namePatternOf(i, used[i])
	}
	for u, isShown := range shown {
		if !isShown {
			u.Instance.Opaque = append(u.Instance.Opaque, u.Argument)
		}
	}
}

// maskedNamePaths returns the paths in a named instance's name that may use some values or their relays. The references decide,
// because a name that uses substr or md5 does not show the placeholder.
func (s *Solver) maskedNamePaths(i *graph.Instance, values []*randomValue, relays map[graph.Use]bool) (paths []string) {
	if len(values) == 0 {
		return nil
	}
	isSearched := func(from configuration.Source) bool {
		for u := range relays {
			if from.Includes(u.Instance.Block, u.Argument) {
				return true
			}
		}
		return slices.ContainsFunc(values, func(v *randomValue) bool { return v.mayFlow(from, i) })
	}
	for path, sources := range s.graph.NameSources(i) {
		if slices.ContainsFunc(sources, isSearched) {
			paths = append(paths, path)
		}
	}
	slices.Sort(paths)
	return paths
}

// mayFlow reports whether a source of an instance may be this value.
func (v *randomValue) mayFlow(from configuration.Source, to *graph.Instance) bool {
	if from.Block != v.owner.Block || v.attribute != "" && from.Attribute != "" && from.Attribute != v.attribute {
		return false
	}
	calls := graph.SharedCalls(from.Block, to.Address)
	return graph.UseKey(from.Block, calls) == graph.UseKey(from.Block, v.owner.Address.Module[:len(calls)])
}

// Placeholders returns the texts of the placeholders in the scratch state, without integers and others that could occur by chance.
func (s *Solver) Placeholders() (texts []string) {
	const minLength = 4
	for _, i := range s.graph.ByName {
		for _, v := range s.valuesOf(i) {
			if v.stage == searching && !v.isInteger() {
				texts = append(texts, v.texts(v.value)...)
			}
		}
	}
	return slices.DeleteFunc(texts, func(text string) bool { return len(text) < minLength })
}

// MaskLostValues makes the arguments unknown that use a lost attribute of a recovered instance, unless AWS confirms
// them.
func (s *Solver) MaskLostValues(i *graph.Instance) {
	i.Lost = map[string]string{}
	for name := range i.Known {
		u := graph.Use{Instance: i, Argument: name}
		at := slices.IndexFunc(u.Sources(), s.isLost)
		if at < 0 || i.Ignores(name) && i.Fields() != nil {
			continue
		}
		if !u.Planned().Equal(u.Live()) {
			from := u.Sources()[at]
			i.Distrust(name)
			i.Lost[name] = from.Block + "." + from.Attribute
		}
	}
}

// isLost reports whether an attribute has another value in the rebuilt state than it had before.
func (s *Solver) isLost(from configuration.Source) bool {
	typeName := from.Resource.Type
	if lacks, searched := s.lacksSecret[[2]string{from.Block, from.Attribute}]; searched {
		return lacks
	}
	lost := from.Attribute == "id" && stateOnlyTypes[typeName] != nil || from.Attribute == "bcrypt_hash" ||
		awstypes.Of(typeName).GeneratedSecrets && awstypes.HasRole(typeName, from.Attribute, awstypes.RoleSecret)
	return lost && s.rebuiltBlocks[from.Block]
}

// describePlaceholders tells the matcher which values an instance uses, and what its names and labels can be with them.
func describePlaceholders(i *graph.Instance, values []*randomValue) {
	if len(values) == 0 {
		return
	}
	i.UsesPlaceholder, i.Patterns = true, map[string]match.Pattern{}
	for _, v := range values {
		i.Values = append(i.Values, v.owner.Name+"."+v.attribute)
	}
	i.ForMatcher().TraitValues(func(name, text string, isPrefix bool) {
		if expression, holes, around := patternWithHoles(text, values, isPrefix); expression != nil {
			i.Patterns[name] = match.Pattern{Expression: expression.String(), HasPlaceholder: len(holes) > 0, Literal: around}
		}
	})
}
