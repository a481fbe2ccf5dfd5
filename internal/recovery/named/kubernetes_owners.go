package named

import (
	"cmp"
	"fmt"

	"github.com/vmihailenco/msgpack/v5"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
)

// This file finds out who else manages a Kubernetes object.

// OwnerSource is the data source that returns a whole object. The state of any type but kubernetes_manifest lacks its owner references.
const OwnerSource = "kubernetes_resource"

// OwnerQuery returns the configuration of OwnerSource for a name, or nil if Manager needs only the state.
func (n Name) OwnerQuery() tfvalue.Object {
	if n.row.Provider != kubernetes || n.row.PlanReads {
		return nil
	}
	part := func(name string) msgpack.RawMessage { return tfvalue.EncodeString(n.Parts[name]) }
	metadata := tfvalue.Object{"name": part("name"), "namespace": part("namespace")}
	return tfvalue.Object{"api_version": part("apiVersion"), "kind": part("kind"), "metadata": tfvalue.EncodeList(metadata.Encode()), "object": tfvalue.Null}
}

// marks are the annotations and labels with which tools claim an object. The text gets the value of the mark.
var marks = []struct{ field, key, text string }{
	{"annotations", "meta.helm.sh/release-name", "the Helm release %s"},
	{"annotations", "argocd.argoproj.io/tracking-id", "Argo CD (%s)"},
	{"labels", "kustomize.toolkit.fluxcd.io/name", "the Flux Kustomization %s"},
}

// Manager names the controller or the release that manages an object, or returns "". live is a state or the result of OwnerSource. An owner
// that the configuration itself gives the object does not count.
func (r *Row) Manager(config, live tfvalue.Object) string {
	if r.Provider != kubernetes {
		return ""
	}
	field := func(value tfvalue.Object, name string) msgpack.RawMessage {
		raw, _ := first(value, []string{"object.metadata." + name, "manifest.metadata." + name, "metadata." + name})
		return raw
	}
	configured := map[string]bool{}
	for _, raw := range tfvalue.AsList(field(config, "ownerReferences")) {
		configured[tfvalue.AsObject(raw).GetString("kind")] = true
	}
	for _, raw := range tfvalue.AsList(field(live, "ownerReferences")) {
		if owner := tfvalue.AsObject(raw); textOf(owner["controller"]) == "true" && !configured[owner.GetString("kind")] {
			return "the controller of the " + cmp.Or(owner.GetString("kind"), "object") + " " + owner.GetString("name")
		}
	}
	for _, m := range marks {
		value := tfvalue.AsObject(field(live, m.field)).GetString(m.key)
		if value != "" && value != tfvalue.AsObject(field(config, m.field)).GetString(m.key) {
			return fmt.Sprintf(m.text, value)
		}
	}
	return ""
}
