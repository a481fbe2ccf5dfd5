package named

import (
	"maps"
	"slices"

	"github.com/vmihailenco/msgpack/v5"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
)

// This file corrects the states of hashicorp/kubernetes where a refresh would leave a configured value in place of the live one, and
// so hide a difference from the plan.

// keptIfUnset are the arguments of cluster roles and storage classes that a refresh does not clear if the object lacks them.
var keptIfUnset = []string{"aggregation_rule", "allow_volume_expansion", "allowed_topologies"}

func restoreObject(seed, imported tfvalue.Object, _ Configured) tfvalue.Object {
	seed = maps.Clone(seed)
	for _, name := range keptIfUnset {
		if seed[name] != nil {
			seed[name] = imported[name]
		}
	}
	return seed
}

// restoreSecret keeps write-only values out of the state. An import reads them into data, which a refresh then leaves as it is.
func restoreSecret(seed, _ tfvalue.Object, _ Configured) tfvalue.Object {
	seed = maps.Clone(seed)
	if tfvalue.Integer(seed, "data_wo_revision") > 0 || tfvalue.Integer(seed, "binary_data_wo_revision") > 0 {
		seed["data"] = tfvalue.Null
	}
	return seed
}

// secretContent finds binary_data in the whole object. An import has those values in data, as text in which bytes may have changed.
func secretContent(value tfvalue.Object, argument string) msgpack.RawMessage {
	if argument == "binary_data" && value["object"] != nil {
		return at(value, "object.data")
	}
	return value[argument]
}

// restorePolicy is for a validating admission policy, whose specification only an import reads. The configured one is kept if the
// server has only added defaults, because the provider would plan to remove those.
func restorePolicy(seed, imported tfvalue.Object, _ Configured) tfvalue.Object {
	seed = maps.Clone(seed)
	for _, name := range []string{"metadata", "spec"} {
		if !covers(imported[name], seed[name]) {
			seed[name] = imported[name]
		}
	}
	return seed
}

// covers reports whether a live value has all that a configured one sets, and no further elements in its lists.
func covers(live, configured msgpack.RawMessage) bool {
	liveItems, items := tfvalue.AsList(live), tfvalue.AsList(configured)
	if len(liveItems)+len(items) > 0 {
		return slices.EqualFunc(liveItems, items, covers)
	}
	for name, raw := range tfvalue.AsObject(configured) {
		if !covers(tfvalue.AsObject(live)[name], raw) {
			return false
		}
	}
	return textOf(configured) == "" || textOf(configured) == textOf(live)
}
