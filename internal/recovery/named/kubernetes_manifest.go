package named

import (
	"encoding/base64"
	"maps"
	"slices"
	"strings"

	"github.com/vmihailenco/msgpack/v5"
	"github.com/zclconf/go-cty/cty"
	ctymsgpack "github.com/zclconf/go-cty/cty/msgpack"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
)

// This file rebuilds the state of a kubernetes_manifest. An import returns the attribute object, and no manifest.

// uncompared are the maps of a manifest that the provider compares with the manifest in the state, and not with the object. The first
// two are the default of computed_fields, and the server does not return the third.
var uncompared = []string{"metadata.labels", "metadata.annotations", "stringData"}

// restoreManifest keeps the live object, with which the provider's plan compares the manifest. Where that comparison is left out, the
// manifest in the state gets the live values. It gets them everywhere if the seed has no manifest, because the configured one has an
// unknown value or a placeholder. The provider would replace a resource whose state has no manifest.
func restoreManifest(seed, imported tfvalue.Object, c Configured) tfvalue.Object {
	seed = maps.Clone(seed)
	seed["object"] = imported["object"]
	live := tfvalue.Object{"object": manifestContent(imported, "manifest")}
	manifest, err := ctymsgpack.Unmarshal(seed["manifest"], cty.DynamicPseudoType)
	switch {
	case err != nil || manifest.IsNull():
		if manifest, err = ctymsgpack.Unmarshal(c.Arguments["manifest"], cty.DynamicPseudoType); err != nil {
			manifest = cty.DynamicVal
		}
		manifest = withLiveValues(manifest, live["object"])
	// Only an object with a schema has an empty uid. The provider replaces one without a schema for any change of the manifest.
	case tfvalue.AsObject(at(live, "object.metadata"))["uid"] != nil:
		manifest, _ = cty.Transform(manifest, func(path cty.Path, value cty.Value) (cty.Value, error) { // which returns no error
			if where := dotted(path); slices.Contains(uncompared, where) {
				return withLiveValues(value, at(live, "object."+where)), nil
			}
			return value, nil
		})
	}
	if raw, err := ctymsgpack.Marshal(manifest, cty.DynamicPseudoType); err == nil {
		seed["manifest"] = raw
	}
	return seed
}

// dotted writes a path through objects. A step into a collection is a question mark, so no element of a collection changes its type.
func dotted(path cty.Path) string {
	names := slices.Repeat([]string{"?"}, len(path))
	for n, step := range path {
		if attribute, ok := step.(cty.GetAttrStep); ok {
			names[n] = attribute.Name
		}
	}
	return strings.Join(names, ".")
}

// withLiveValues returns the parts of a live value that a configured one has, or all of them in place of an unknown. The result is the
// configured value, with its type, if they are equal.
func withLiveValues(configured cty.Value, live msgpack.RawMessage) cty.Value {
	if configured.IsNull() {
		return configured
	}
	live = withoutType(live)
	switch t := configured.Type(); {
	case !configured.IsKnown():
	case t.IsObjectType(), t.IsMapType():
		values, before, attributes := map[string]cty.Value{}, configured.AsValueMap(), tfvalue.AsObject(live)
		for key, value := range before {
			if value.IsNull() || !tfvalue.IsNull(attributes[key]) {
				values[key] = withLiveValues(value, attributes[key])
			}
		}
		if maps.EqualFunc(values, before, cty.Value.RawEquals) {
			return configured
		}
		return cty.ObjectVal(values)
	case configured.CanIterateElements():
		before, items := configured.AsValueSlice(), tfvalue.AsList(live)
		values := make([]cty.Value, min(len(before), len(items)))
		for n := range values {
			values[n] = withLiveValues(before[n], items[n])
		}
		if slices.EqualFunc(values, before, cty.Value.RawEquals) {
			return configured
		}
		return cty.TupleVal(values)
	default:
		if raw, err := ctymsgpack.Marshal(configured, t); err == nil && textOf(raw) == textOf(live) {
			return configured
		}
	}
	return wholeValue(live)
}

// wholeValue decodes a live value without its empty attributes.
func wholeValue(live msgpack.RawMessage) cty.Value {
	live = withoutType(live)
	if attributes := tfvalue.AsObject(live); attributes != nil {
		values := map[string]cty.Value{}
		for key, raw := range attributes {
			if !tfvalue.IsNull(withoutType(raw)) {
				values[key] = wholeValue(raw)
			}
		}
		return cty.ObjectVal(values)
	}
	if t, err := ctymsgpack.ImpliedType(live); err == nil && t.IsPrimitiveType() {
		if value, err := ctymsgpack.Unmarshal(live, t); err == nil {
			return value
		}
	}
	var values []cty.Value
	for _, raw := range tfvalue.AsList(live) {
		values = append(values, wholeValue(raw))
	}
	return cty.TupleVal(values)
}

// manifestContent returns the live object for the manifest of a state. A Secret gets stringData, which the server stores in data.
func manifestContent(value tfvalue.Object, argument string) msgpack.RawMessage {
	if argument != "manifest" {
		return value[argument]
	}
	raw, path := first(value, []string{"object", "manifest"})
	object := tfvalue.AsObject(raw)
	if path != "object" || object.GetString("kind") != "Secret" {
		return raw
	}
	texts := tfvalue.Object{}
	for key, encoded := range tfvalue.AsObject(object["data"]) {
		if text, err := base64.StdEncoding.DecodeString(tfvalue.AsString(encoded)); err == nil {
			texts[key] = tfvalue.EncodeString(string(text))
		}
	}
	object["stringData"] = texts.Encode()
	return object.Encode()
}
