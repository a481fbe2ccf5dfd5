package report

import (
	"encoding/json"
	"maps"
	"reflect"
	"slices"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awstypes"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/lib/memo"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/graph"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/match"
)

// This file finds the configured and the live value of each argument in which a resource differs from the configuration.

// DifferenceKind tells a real difference from the arguments that a plan changes for another reason.
type DifferenceKind string

// The kinds of differences.
const (
	// OtherValue means that the live resource has another value than the configuration.
	OtherValue DifferenceKind = "other_value"
	// NotReturned means that the service does not store or does not return the argument, so there is no live value to compare.
	NotReturned DifferenceKind = "not_returned"
	// NotKnown means that the configured value is known only after the apply has created or changed another instance.
	NotKnown DifferenceKind = "not_known"
)

// Values are the two sides of a difference, in the form that a state gives them. nil means that the value is not set.
type Values struct {
	Configured any `json:"configured"`
	// Default is what the provider plans where the configuration sets nothing. For a tag, it comes from default_tags.
	Default any `json:"default,omitempty"`
	Live    any `json:"live"`
	// Masked is set if a Placeholder stands for any part of the values. They can then not be copied into the configuration.
	Masked bool `json:"masked,omitempty"`
}

// Difference is an argument in which a resource differs from the configuration, with its whole values.
type Difference struct {
	Argument string         `json:"argument"`
	Kind     DifferenceKind `json:"kind"`
	// Replaces is set if the difference forces a replacement.
	Replaces bool `json:"forces_replacement,omitempty"`
	Values
	// Parts are the differing values inside a map, a list, a block or a JSON document.
	Parts []Part `json:"parts,omitempty"`
	// RemovesMembers is set if the apply takes an element out of a list, a set, a map or a policy. Only a Change has it.
	RemovesMembers bool `json:"removes_members,omitempty"`
	// DependsOn has the blocks whose instances make a value NotKnown, as far as the next plan shows them.
	DependsOn []string `json:"depends_on,omitempty"`
	// Service has the live value, as the function of that name returns it.
	Service string `json:"-"`
	// Shape is nil for a type of the native provider, and for a candidate.
	Shape *Shape `json:"-"`
}

// setNotReturned drops the live value, which an import has made up.
func (d *Difference) setNotReturned() { d.Kind, d.Live, d.Parts = NotReturned, nil, nil }

// Part is a differing value inside an argument.
type Part struct {
	// Path begins with the argument, as in tags.Name or parameter["timezone"].value.
	Path string `json:"path"`
	// Member is set if Path is a list, and the value is an element that only one side has.
	Member bool `json:"member,omitempty"`
	// IsRemoved is set for an element of a list, a map or a document that the live resource has, and that the apply takes away.
	IsRemoved bool `json:"-"`
	Values
	// Steps are the Path after the argument. A name or a label that is hidden there is a Placeholder here.
	Steps []Step `json:"-"`
}

// Step leads from a value to one inside it. The zero Step leads to the only block of a list.
type Step struct {
	// Name is an attribute or a key. If Label is set, the step leads to the element of a list whose attribute Name has that value.
	Name, Label string
}

// sides are the values of one resource to compare. planned is nil if no plan has the resource.
type sides struct{ config, planned, live tfvalue.Object }

// differencesOf returns the values behind the changes of an instance that has its resource.
func (b *Builder) differencesOf(i *graph.Instance, changes []string) (out []Difference) {
	if i.IsKept() {
		return b.keptDifferences(i)
	}
	e, s := i.Restored(), b.next.steps[i.Name]
	if e == nil || i.Request == nil {
		return nil
	}
	values, replaces := sides{config: i.Known, live: e.Value}, e.Replaces
	if s.before != nil {
		values, replaces = s.sides(), s.replaces
	}
	for _, d := range b.compare(i, values, changes, replaces) {
		if d.Kind == NotKnown {
			d.DependsOn = b.pendingSources(i, d.Argument)
		} else if isNotReturned(i, d.Argument, tfvalue.Decode(values.live[d.Argument])) {
			d.setNotReturned()
		}
		d.Shape = shapeOf(i, d.Argument)
		out = append(out, d)
	}
	return out
}

// isNotReturned reports whether the next plan changes an argument only because an import does not read it. The instance's entry
// was read from a state that had the configured values, so the entry differs only in what a read returns. An import by another
// provider can make a value up, as helm does for the chart.
func isNotReturned(i *graph.Instance, argument string, live any) bool {
	e := i.Restored()
	differing := asConfigured(i, slices.Concat(e.Changes, e.Replaces, e.Unknown))
	return argument != tagsArgument && e.Failure == nil && !slices.Contains(differing, argument) &&
		(isZero(live) || i.IsNamed() || awstypes.HasRole(i.Address.Type, argument, awstypes.RoleProviderSetting))
}

// isNeverReturned reports whether the name of an argument without a live value shows that AWS does not return it. That is all the
// evidence there is if the configuration names another resource, because the entry then has only what an import reads.
func isNeverReturned(typeName, argument string) bool {
	isStored := argument == tagsArgument || argument == "region" || strings.HasSuffix(argument, "_timeout") || strings.HasSuffix(argument, "_prefix")
	return strings.HasSuffix(argument, "password") || !isStored && awstypes.HasRole(typeName, argument, awstypes.RoleProviderSetting)
}

// pendingSources returns the blocks that flow into an argument, and of which the next plan creates or changes an instance.
func (b *Builder) pendingSources(i *graph.Instance, argument string) (blocks []string) {
	pending := memo.Value(&b.derived, "pending blocks", func() map[string]bool {
		out := map[string]bool{}
		for name, other := range b.Graph.ByName {
			action := b.next.steps[name].action
			out[other.Block] = out[other.Block] || action == Create || action == Replace || !other.IsKept() && other.Fields() == nil
		}
		return out
	})
	for _, s := range (graph.Use{Instance: i, Argument: argument}).Sources() {
		if pending[s.Block] {
			blocks = append(blocks, s.Block)
		}
	}
	return slices.Compact(slices.Sorted(slices.Values(blocks)))
}

// keptDifferences returns the values for which the next plan replaces an instance of the prior state. Live is then the value in
// that state. Other differences of such an instance are the user's pending changes, and so are left out, unless
// the instance has been imported since the last apply.
func (b *Builder) keptDifferences(i *graph.Instance) (out []Difference) {
	s := b.next.steps[i.Name]
	if s.before == nil || i.Request == nil {
		return nil
	}
	arguments := s.replaces
	if b.Unapplied[i.Name] {
		arguments = s.changes
	}
	for _, d := range b.compare(i, s.sides(), arguments, s.replaces) {
		if d.Shape = shapeOf(i, d.Argument); d.Kind == NotKnown {
			d.DependsOn = b.pendingSources(i, d.Argument)
		}
		out = append(out, d)
	}
	return out
}

func (s step) sides() sides {
	return sides{tfvalue.AsObject(s.config), tfvalue.AsObject(s.after), tfvalue.AsObject(s.before)}
}

// candidateDifferences returns the values in which a candidate is known to differ from the configuration of an instance.
func (b *Builder) candidateDifferences(i *graph.Instance, c match.Candidate) []Difference {
	if i.Request == nil {
		return nil
	}
	values := sides{config: i.Known}
	if c.Resource != nil {
		values.live = c.Resource.State
	} else {
		values.live = c.Listed.Values
	}
	var arguments []string
	for _, name := range c.Differences {
		argument, _, _ := strings.Cut(name, ".")
		arguments = append(arguments, argument)
	}
	replaces := awstypes.WithRole(i.Address.Type, awstypes.RoleFixed)
	if c.Comparison != nil {
		arguments, replaces = slices.Concat(arguments, c.Comparison.Changes, c.Comparison.Replaces), c.Comparison.Replaces
		if e, isEntry := c.Comparison.Handle.(*graph.Entry); isEntry {
			values.live = e.Value
		}
	}
	// A listing shows only some attributes. One that it lacks may well be set.
	arguments = slices.DeleteFunc(arguments, func(name string) bool {
		return values.live[name] == nil && (name != tagsArgument || values.live[graph.AllTags] == nil)
	})
	return b.compare(i, values, slices.Compact(slices.Sorted(slices.Values(arguments))), replaces)
}

// compare returns the differences in some arguments, with those that force a replacement first.
func (b *Builder) compare(i *graph.Instance, s sides, arguments, replaces []string) []Difference {
	if len(arguments) == 0 {
		return nil
	}
	s = sides{s.config.WithTags(nil), s.planned.WithTags(nil), s.live.WithTags(nil)}
	m := b.maskerOf(i.Address.Type)
	var forcing, others []Difference
	replaces = asConfigured(i, replaces)
	for _, name := range asConfigured(i, arguments) {
		t := s.argument(i, name)
		d, differs := m.difference(name, t)
		if s.planned != nil && t.live == nil && t.wanted == false { // a switch that an import leaves null
			if differs = true; t.config == nil {
				d.Default = false
			}
			d.setNotReturned()
		} else if d.Kind == OtherValue && isZero(t.live) && isNeverReturned(i.Address.Type, name) {
			d.setNotReturned()
		}
		if d.Replaces = slices.Contains(replaces, name); d.Replaces {
			forcing = append(forcing, d)
		} else if differs {
			others = append(others, d)
		}
	}
	return append(forcing, others...)
}

const tagsArgument = "tags"

// argument returns the three values of an argument. The tags include the provider's default tags.
func (s sides) argument(i *graph.Instance, name string) triple {
	read := name
	if name == manifestArgument && i.Address.Type == manifestType && !s.changesStringData() {
		read = manifestAttribute
	}
	t := triple{config: decode(s.config[name]), wanted: decode(s.planned[read]), live: decode(s.live[read])}
	if s.planned == nil {
		t.wanted = leaveOpen(t.config)
	}
	if name != tagsArgument || isUnknown(t.config) {
		return t
	}
	wanted := mergeTags(tfvalue.Decode(i.Argument(graph.AllTags)), t.wanted)
	live := mergeTags(tfvalue.Decode(s.live[graph.AllTags]), t.live)
	if planned, isKnown := tfvalue.Decode(s.planned[graph.AllTags]).(map[string]any); isKnown {
		wanted = mergeTags(planned, t.wanted)
	} else if s.planned == nil {
		for _, key := range i.ForMatcher().IgnoredTags {
			wanted[key] = live[key]
		}
	}
	return triple{t.config, wanted, live}
}

// changesStringData reports whether the manifest of a Secret differs in stringData, which the live object does not have.
func (s sides) changesStringData() bool {
	stringData := func(o tfvalue.Object) any {
		manifest, _ := decode(o[manifestArgument]).(map[string]any)
		return manifest["stringData"]
	}
	live := stringData(s.live)
	return live != nil && !reflect.DeepEqual(live, stringData(s.config))
}

// decode returns a value without the types that accompany its dynamically typed parts.
func decode(raw []byte) any { return withoutTypes(tfvalue.Decode(raw)) }

func withoutTypes(value any) any {
	switch v := value.(type) {
	case []any:
		for n := range v {
			v[n] = withoutTypes(v[n])
		}
	case map[string]any:
		if _, isDynamic := v["type"].(json.RawMessage); isDynamic {
			return withoutTypes(v["value"])
		}
		for name := range v {
			v[name] = withoutTypes(v[name])
		}
	}
	return value
}

// mergeTags returns the tags of several maps, without those that AWS sets. The last map takes precedence.
func mergeTags(all ...any) map[string]any {
	out := map[string]any{}
	for _, one := range all {
		tags, _ := one.(map[string]any) // null has no tags
		maps.Copy(out, tags)
	}
	maps.DeleteFunc(out, func(key string, _ any) bool { return strings.HasPrefix(key, "aws:") })
	return out
}
