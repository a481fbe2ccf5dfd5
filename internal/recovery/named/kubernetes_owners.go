package named

import (
	"fmt"
	"slices"

	"github.com/vmihailenco/msgpack/v5"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
)

// This file finds out who else manages a Kubernetes object.

// The data sources that return whole objects. The state of any type but kubernetes_manifest lacks its owner references.
const (
	OwnerSource = "kubernetes_resource"
	ListSource  = "kubernetes_resources"
)

// listLimit is the most objects that a query of ListSource returns.
const listLimit = 250

// OwnerQuery returns the configuration of OwnerSource for a name, or nil if Manager needs only the state.
func (n Name) OwnerQuery() tfvalue.Object {
	if n.row.Provider != kubernetes || n.row.ImportReads {
		return nil
	}
	metadata := tfvalue.Object{"name": n.encoded("name"), "namespace": n.encoded("namespace")}
	return tfvalue.Object{
		"api_version": n.encoded("apiVersion"), "kind": n.encoded("kind"), "metadata": tfvalue.EncodeList(metadata.Encode()), "object": tfvalue.Null,
	}
}

// ServerQuery returns a configuration of OwnerSource that every cluster can answer, or nil for a type of another provider.
func (r *Row) ServerQuery() tfvalue.Object {
	if r.Provider != kubernetes {
		return nil
	}
	return InTable("kubernetes_namespace_v1").NameOf(tfvalue.Object{"metadata": tfvalue.Object{"name": tfvalue.EncodeString("default")}.Encode()}, nil).OwnerQuery()
}

// ListQuery returns the configuration of ListSource for the objects of a name's kind and namespace. It returns nil for a secret,
// because a secret is read only if the configuration names it.
func (n Name) ListQuery() tfvalue.Object {
	if n.Parts["kind"] == "Secret" {
		return nil
	}
	limit, _ := msgpack.Marshal(listLimit) // a number can be encoded
	return tfvalue.Object{
		"api_version": n.encoded("apiVersion"), "kind": n.encoded("kind"), "namespace": n.encoded("namespace"), "limit": limit,
		"field_selector": tfvalue.Null, "label_selector": tfvalue.Null, "objects": tfvalue.Null,
	}
}

func (n Name) encoded(part string) msgpack.RawMessage { return tfvalue.EncodeString(n.Parts[part]) }

// Listed returns the objects in a result of ListSource by their names, each as OwnerSource would return it.
func Listed(result tfvalue.Object) map[string]tfvalue.Object {
	out := map[string]tfvalue.Object{}
	for _, raw := range tfvalue.AsList(at(result, "objects")) {
		whole := tfvalue.Object{"object": raw}
		out[textOf(at(whole, "object.metadata.name"))] = whole
	}
	return out
}

// marks are the annotations and labels with which tools claim an object. The text gets the value of the mark.
var marks = []struct{ field, key, text string }{
	{"annotations", "meta.helm.sh/release-name", "the Helm release %s"},
	{"annotations", "helm.sh/hook", "a Helm release, as its %s hook"},
	{"annotations", "argocd.argoproj.io/tracking-id", "Argo CD (%s)"},
	{"labels", "argocd.argoproj.io/instance", "Argo CD (%s)"},
	{"labels", "kustomize.toolkit.fluxcd.io/name", "the Flux Kustomization %s"},
	{"labels", "kubernetes.io/bootstrapping", "the API server (%s)"},
	{"labels", "endpoints.kubernetes.io/managed-by", "the %s"},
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
	// An owner counts even if it is not marked as the controller, because the object is deleted with it.
	for _, raw := range tfvalue.AsList(field(live, "ownerReferences")) {
		owner := tfvalue.AsObject(raw)
		isConfigured := slices.ContainsFunc(tfvalue.AsList(field(config, "ownerReferences")), func(raw msgpack.RawMessage) bool {
			configured := tfvalue.AsObject(raw)
			return configured.GetString("kind") == owner.GetString("kind") && configured.GetString("name") == owner.GetString("name")
		})
		if !isConfigured {
			return "the controller of the " + owner.GetString("kind") + " " + owner.GetString("name")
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
