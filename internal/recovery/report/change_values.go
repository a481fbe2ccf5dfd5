package report

import (
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/graph"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/source"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfplan"
)

// This file finds every argument that an update changes. It starts from the two whole values, and passes over an attribute only for a
// reason: the values mean the same, the provider computes the attribute, or a digest shows that AWS has that content already.

// update has the decoded values of an update. config is nil if this process has not seen the configuration.
type update struct {
	config, before, after map[string]any
	// instance is nil if no scratch plan had the instance.
	instance *graph.Instance
}

// compareUpdate sets the differences of a change. b may be nil.
func (b *Builder) compareUpdate(c *Change, e tfplan.Entry) {
	var u update
	u.before, _ = decode(e.Before).(map[string]any)
	u.after, _ = decode(e.After).(map[string]any)
	if c.IsUncompared = u.before == nil || u.after == nil; c.IsUncompared {
		return
	}
	m := maskerWithoutPlan(c.Type)
	if b != nil {
		m = new(*b.maskerOf(c.Type))
		u.config, _ = decode(b.next.configs[c.Address]).(map[string]any)
		u.instance = b.Graph.ByName[c.Address]
	}
	marked := e.Sensitive
	if slices.Contains(marked, "") {
		marked = keysOf(u.before, u.after)
	}
	m.marked = withKeys(m.marked, marked)
	if i := u.instance; i != nil && i.Resource != nil && len(i.Resource.Ignored) == 0 { // an ignored digest is the live one in any case
		u.assumeLive(source.ConfirmedArguments(c.Type, tfvalue.AsObject(b.next.configs[c.Address]), tfvalue.AsObject(e.Before)))
	}
	u.foldTags()
	u.foldManifest(c.Type)
	for _, name := range keysOf(u.before, u.after) {
		if !isZero(u.after[name]) {
			c.SetArguments = append(c.SetArguments, name)
		}
		if d, differs := u.compare(m, name); differs {
			c.Differences = append(c.Differences, b.explainDifference(u, d))
		}
	}
}

func withKeys(set map[string]bool, keys []string) map[string]bool {
	out := map[string]bool{}
	maps.Copy(out, set)
	for _, key := range keys {
		out[key] = true
	}
	return out
}

// assumeLive takes the planned values of some arguments for the live ones, where an import has left those empty. An example is the
// filename of a package that has the live digest.
func (u update) assumeLive(arguments []string) {
	for _, name := range arguments {
		if isZero(u.before[name]) && !hasUnknown(u.after[name]) {
			u.before[name] = u.after[name]
		}
	}
}

// foldTags makes the provider's default tags a part of the argument "tags".
func (u update) foldTags() {
	if _, hasAll := u.after[graph.AllTags]; !hasAll {
		return
	}
	all := u.after[graph.AllTags]
	u.before[tagsArgument] = mergeTags(u.before[graph.AllTags], u.before[tagsArgument])
	if !isUnknown(u.after[tagsArgument]) {
		u.after[tagsArgument] = mergeTags(all, u.after[tagsArgument])
	}
	if isUnknown(all) && u.instance != nil && u.instance.Request != nil && !isUnknown(u.after[tagsArgument]) {
		u.after[tagsArgument] = mergeTags(tfvalue.Decode(u.instance.Argument(graph.AllTags)), u.after[tagsArgument])
	}
	delete(u.before, graph.AllTags)
	delete(u.after, graph.AllTags)
}

// foldManifest compares a kubernetes_manifest by its object, which a refresh reads. Only the manifest has the stringData of a Secret.
func (u update) foldManifest(typeName string) {
	if typeName != manifestType || isUnknown(u.after[manifestAttribute]) {
		return
	}
	stringData := func(o map[string]any) any {
		manifest, _ := o[manifestArgument].(map[string]any)
		return manifest["stringData"]
	}
	if reflect.DeepEqual(stringData(u.before), stringData(u.after)) {
		u.before[manifestArgument], u.after[manifestArgument] = u.before[manifestAttribute], u.after[manifestAttribute]
		delete(u.before, manifestAttribute)
		delete(u.after, manifestAttribute)
	}
}

// compare returns the difference in an attribute, and reports whether there is one.
func (u update) compare(m *masker, name string) (Difference, bool) {
	wanted, live := u.after[name], u.before[name]
	var shape *Shape
	if u.instance != nil {
		shape = shapeOf(u.instance, name)
	}
	if u.isNotKnown(m.typeName, name) {
		d, _ := m.difference(name, triple{wanted, wanted, live})
		d.Kind, d.Parts = NotKnown, nil
		return d, true
	}
	if isEquivalent(shape, wanted, live) {
		return Difference{}, false
	}
	d, _ := m.difference(name, triple{withoutComputed(wanted), wanted, live})
	if lost, isPolicy := losesGrants(wanted, live); isPolicy { // its statements may be split or merged
		for n := range d.Parts {
			d.Parts[n].IsRemoved = false
		}
		d.RemovesMembers = lost
	} else {
		isDropped := document(live) != nil && document(wanted) == nil
		d.RemovesMembers = isDropped || slices.ContainsFunc(d.Parts, func(p Part) bool { return p.IsRemoved })
	}
	return d, true
}

// isNotKnown reports whether the configuration gives an argument a value that only the apply knows. The plugin SDK can plan the old value
// for such an argument, and still write the new one. A write-only value is sent only when its version changes.
func (u update) isNotKnown(typeName, name string) bool {
	wanted := u.after[name]
	switch {
	case strings.HasSuffix(name, "_wo"):
		return false
	case u.config != nil:
		return hasUnknown(u.config[name]) || typeName != manifestType && isUnknownWhereSet(wanted, u.config[name])
	case u.instance != nil && u.instance.Resource != nil:
		return hasUnknown(wanted) && u.instance.Resource.Sets(name)
	}
	return hasUnknown(wanted)
}

// isUnknownWhereSet reports whether a planned value is unknown at a place that the configuration sets. The provider computes the others.
func isUnknownWhereSet(planned, config any) bool {
	switch p := planned.(type) {
	case map[string]any:
		fields, _ := config.(map[string]any)
		return slices.ContainsFunc(keysOf(p, nil), func(name string) bool { return isUnknownWhereSet(p[name], fields[name]) })
	case []any:
		configured := elements(config)
		return len(configured) > 0 && slices.ContainsFunc(p, func(element any) bool {
			return !slices.ContainsFunc(configured, func(c any) bool { return !isUnknownWhereSet(element, c) })
		})
	}
	return isUnknown(planned) && !isZero(config)
}

// isEquivalent is stricter than IsSame: the order of a list counts, and so does each key of a map or a document. shape may be nil.
func isEquivalent(shape *Shape, wanted, live any) bool {
	if isUnknown(wanted) || isZero(wanted) && isZero(live) {
		return true
	}
	switch w := wanted.(type) {
	case string:
		text, _ := live.(string)
		return w == text || document(w) != nil && reflect.DeepEqual(document(w), document(text)) || tfvalue.SamePolicy(w, text)
	case []any:
		if shape != nil && shape.IsSet {
			return IsSame(w, live)
		}
		return slices.EqualFunc(w, elements(live), func(a, b any) bool { return isEquivalent(shape, a, b) })
	case map[string]any:
		l, isMap := collection[map[string]any](live)
		return isMap && !slices.ContainsFunc(keysOf(w, l), func(name string) bool {
			_, isKept := w[name]
			return !isKept && l[name] != nil || !isEquivalent(shape.field(name), w[name], l[name])
		})
	}
	return wanted != nil && live != nil && fmt.Sprint(wanted) == fmt.Sprint(live)
}

// field returns the shape of an argument of a block, or nil. s may be nil.
func (s *Shape) field(name string) *Shape {
	if s == nil {
		return nil
	}
	return s.Fields[name]
}

// withoutComputed returns a planned value with null for what the provider computes.
func withoutComputed(value any) any {
	switch v := value.(type) {
	case []any:
		out := make([]any, len(v))
		for n, element := range v {
			out[n] = withoutComputed(element)
		}
		return out
	case map[string]any:
		out := map[string]any{}
		for name, field := range v {
			out[name] = withoutComputed(field)
		}
		return out
	}
	if isUnknown(value) {
		return nil
	}
	return value
}

// losesGrants reports whether a live policy allows or denies something that the planned one does not mention.
func losesGrants(wanted, live any) (loses, isPolicy bool) {
	liveText, _ := live.(string)
	wantedText, _ := wanted.(string)
	had, kept := tfvalue.PolicyGrants(liveText), tfvalue.PolicyGrants(wantedText)
	return slices.ContainsFunc(had, func(grant string) bool {
		_, isKept := slices.BinarySearch(kept, grant)
		return !isKept
	}), had != nil
}

// explainDifference adds what only the search knows: where an unknown value comes from, and whether the service returns the argument.
func (b *Builder) explainDifference(u update, d Difference) Difference {
	i, live := u.instance, u.before[d.Argument]
	switch {
	case i == nil || i.Request == nil:
	case d.Kind == NotKnown:
		d.DependsOn = b.pendingSources(i, d.Argument)
		if isZero(live) && isNeverReturned(i.Address.Type, d.Argument) {
			d.Live = Unread
		}
	case !isZero(live):
	case isNeverReturned(i.Address.Type, d.Argument), b.ForImportBlocks && i.Restored() != nil && isNotReturned(i, d.Argument, live):
		d.setNotReturned()
	}
	return d
}
