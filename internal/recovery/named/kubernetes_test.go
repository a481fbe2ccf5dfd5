package named

import (
	"encoding/json"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/zclconf/go-cty/cty"
	ctyjson "github.com/zclconf/go-cty/cty/json"
	ctymsgpack "github.com/zclconf/go-cty/cty/msgpack"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
)

// kubernetesValue encodes a JSON object as the provider would, for which manifest, object and objects are dynamically typed.
func kubernetesValue(t *testing.T, text string) tfvalue.Object {
	t.Helper()
	var attributes map[string]ctyjson.SimpleJSONValue
	if err := json.Unmarshal([]byte(text), &attributes); err != nil {
		t.Fatalf("%s: %v", text, err)
	}
	out := tfvalue.Object{}
	for name, value := range attributes {
		as := value.Type()
		if name == "manifest" || name == "object" || name == "objects" {
			as = cty.DynamicPseudoType
		}
		raw, err := ctymsgpack.Marshal(value.Value, as)
		if err != nil {
			t.Fatal(err)
		}
		out[name] = raw
	}
	return out
}

func TestKubernetesImportIDs(t *testing.T) {
	for _, c := range []struct{ typeName, config, want string }{
		{"secret_v1", `{"metadata": [{"name": "a.b", "namespace": "shop"}]}`, "shop/a.b"},
		{"daemonset", `{"metadata": [{"name": "a"}]}`, "default/a"},
		{"cluster_role", `{"metadata": [{"name": "system:a"}]}`, "system:a"},
		{"default_service_account_v1", `{"metadata": [{"namespace": "shop"}]}`, "shop/default"},
		{"service_account_v1", `{"metadata": [{"namespace": "shop", "generate_name": "a-"}]}`, ""},
		{"validating_admission_policy_v1", `{"metadata": {"name": "a"}}`, "a"},
		{"manifest", `{"manifest": {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "a"}}}`, "apiVersion=v1,kind=Namespace,name=a"},
		{
			"manifest", `{"manifest": {"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": "a", "namespace": "shop"}}}`,
			"apiVersion=apps/v1,kind=Deployment,namespace=shop,name=a",
		},
	} {
		got := ""
		if name := InTable("kubernetes_"+c.typeName).NameOf(kubernetesValue(t, c.config), nil); name.IsWhole() {
			got = name.ImportID()
		}
		if got != c.want {
			t.Errorf("%s %s: got %q, want %q", c.typeName, c.config, got, c.want)
		}
	}
	for _, typeName := range []string{"certificate_signing_request_v1", "env", "endpoint_slice_v1"} {
		if InTable("kubernetes_"+typeName) != nil {
			t.Errorf("%s has a row, but no import that proves anything", typeName)
		}
	}
	for typeName := range successors {
		if row := InTable("kubernetes_" + typeName); InTable(row.Successor).ID != row.ID {
			t.Errorf("%s has another import ID than its successor", typeName)
		}
	}
}

func TestKubernetesObjectIsTheSameInEachType(t *testing.T) {
	const typed = `{"metadata": [{"name": "a", "namespace": "shop"}]}`
	manifest := func(apiVersion, namespace string) Object {
		return ObjectOf("kubernetes_manifest", kubernetesValue(t,
			`{"object": {"apiVersion": "`+apiVersion+`", "kind": "CronJob", "metadata": {"name": "a", "namespace": "`+namespace+`"}}}`))
	}
	want := ObjectOf("kubernetes_cron_job_v1", kubernetesValue(t, typed))
	if old := ObjectOf("kubernetes_cron_job", kubernetesValue(t, typed)); old != want || manifest("batch/v1", "shop") != want {
		t.Errorf("got %v and %v, want %v", old, manifest("batch/v1", "shop"), want)
	}
	if manifest("batch/v1", "other") == want || manifest("example.com/v1", "shop") == want {
		t.Errorf("%v is also an object of another namespace or group", want)
	}
}

func TestOnlyAMissingKubernetesObjectIsAbsent(t *testing.T) {
	const failed = "Failed to get resource {Object:map[kind:Widget]} from API "
	for text, want := range map[string]bool{
		failed + `widgets.my-shop.example.com "a" not found`:                                                             true,
		`Unable to fetch service account "shop/a" from Kubernetes: serviceaccounts "a" not found`:                        true,
		`error importing ValidatingAdmissionPolicy Failed to import policy "a": policies.k8s.io "a" not found`:           true,
		failed + `configmaps "a" is forbidden: RBAC: role.rbac.authorization.k8s.io "reader" not found`:                  false,
		failed + `the server could not find the requested resource`:                                                      false,
		`Failed to get namespacing requirement from RESTMapper no matches for kind "Widget" in version "example.com/v1"`: false,
	} {
		if got := InTable("kubernetes_manifest").Absent.MatchString(text); got != want {
			t.Errorf("got %v for %s", got, text)
		}
	}
}

func TestKubernetesManagers(t *testing.T) {
	const (
		owned    = `"ownerReferences": [{"kind": "Cluster", "name": "db"}]`
		released = `"annotations": {"meta.helm.sh/release-name": "web"}`
	)
	for _, c := range []struct{ configured, live, want string }{
		{``, `"labels": {"app.kubernetes.io/managed-by": "Helm"}`, ""},
		{``, owned, "the controller of the Cluster db"},
		{owned, owned, ""},
		{`"ownerReferences": [{"kind": "Cluster", "name": "other"}]`, owned, "the controller of the Cluster db"},
		{``, released, "the Helm release web"},
		{released, released, ""},
		{`"annotations": {"meta.helm.sh/release-name": "api"}`, released, "the Helm release web"},
		{``, `"labels": {"kubernetes.io/bootstrapping": "rbac-defaults"}`, "the API server (rbac-defaults)"},
	} {
		live := kubernetesValue(t, `{"object": {"metadata": {`+c.live+`}}}`)
		for typeName, config := range map[string]string{
			"kubernetes_manifest":  `{"manifest": {"metadata": {` + c.configured + `}}}`,
			"kubernetes_secret_v1": `{"metadata": [{` + c.configured + `}]}`,
		} {
			if got := InTable(typeName).Manager(kubernetesValue(t, config), live); got != c.want {
				t.Errorf("%s with {%s}, live {%s}: got %q, want %q", typeName, c.configured, c.live, got, c.want)
			}
		}
	}
}

func TestKubernetesRestoreHidesNoDifference(t *testing.T) {
	manifest := func(fields string) string { return `{"manifest": {` + fields + `}}` }
	object := func(fields string) string { return `{"object": {"kind": "Secret", ` + fields + `}}` }
	const (
		labelled = `"metadata": {"labels": {"a": "1", "b": "2"}}`
		policy   = `{"spec": {"rules": [{"scope": null, "text": "a"}]}}`
	)
	for name, c := range map[string]struct{ typeName, seed, imported, want string }{
		"a label that the server adds": {
			"manifest", manifest(labelled), object(`"metadata": {"uid": null, "labels": {"a": "1", "b": "2", "c": "3"}}`), manifest(labelled),
		},
		"other labels": {
			"manifest", manifest(labelled), object(`"metadata": {"uid": null, "labels": {"a": "9", "c": "3"}}`),
			manifest(`"metadata": {"labels": {"a": "9"}}`),
		},
		"other labels without a schema, for which a change would replace the object": {
			"manifest", manifest(labelled), object(`"metadata": {"labels": {"a": "9"}}`), manifest(labelled),
		},
		"other stringData": {
			"manifest", manifest(`"stringData": {"p": "new"}`), object(`"metadata": {"uid": null}, "data": {"p": "b2xk"}`),
			manifest(`"stringData": {"p": "old"}`),
		},
		"a placeholder": {
			"manifest", `{"manifest": null}`, object(`"items": [{"p": "live", "port": "80", "default": true}]`),
			manifest(`"kind": "Secret", "items": [{"p": "live", "port": 80}]`),
		},
		"a write-only secret": {"secret_v1", `{"data": {"p": "q"}, "data_wo_revision": 1}`, `{}`, `{"data": null}`},
		"a plain secret":      {"secret_v1", `{"data": {"p": "q"}, "data_wo_revision": null}`, `{}`, `{"data": {"p": "q"}}`},
		"a new aggregation":   {"cluster_role_v1", `{"aggregation_rule": [{}]}`, `{"aggregation_rule": []}`, `{"aggregation_rule": []}`},
		"a policy's defaults": {"validating_admission_policy_v1", policy, `{"spec": {"rules": [{"scope": "*", "text": "a"}]}}`, policy},
		"another policy": {
			"validating_admission_policy_v1", policy, `{"spec": {"rules": [{"text": "b"}]}}`, `{"spec": {"rules": [{"text": "b"}]}}`,
		},
		"a longer policy": {
			"validating_admission_policy_v1", policy, `{"spec": {"rules": [{"text": "a"}, {}]}}`, `{"spec": {"rules": [{"text": "a"}, {}]}}`,
		},
	} {
		configured := Configured{Arguments: kubernetesValue(t, manifest(`"kind": "Secret", "items": [{"p": "hole", "hole": 1, "port": 80}]`))}
		restored := InTable("kubernetes_"+c.typeName).Restore(kubernetesValue(t, c.seed), kubernetesValue(t, c.imported), configured)
		for attribute, want := range kubernetesValue(t, c.want) {
			if diff := cmp.Diff(tfvalue.Decode(want), tfvalue.Decode(restored[attribute])); diff != "" {
				t.Errorf("%s: %s", name, diff)
			}
		}
	}
}

func TestEncodedSecretsShowTheirValues(t *testing.T) {
	whole := kubernetesValue(t, `{"object": {"kind": "Secret", "data": {"p": "b2xk"}}}`)
	for _, c := range []struct{ typeName, argument, config string }{
		{"kubernetes_secret_v1", "binary_data", `{"binary_data": {"p": "b2xk"}}`},
		{"kubernetes_manifest", "manifest", `{"manifest": {"kind": "Secret", "stringData": {"p": "old"}}}`},
	} {
		planned := tfvalue.LeavesOf(Content(c.typeName, kubernetesValue(t, c.config), c.argument))
		if lacking := planned.Without(tfvalue.LeavesOf(Content(c.typeName, whole, c.argument))); len(planned) == 0 || len(lacking) > 0 {
			t.Errorf("%s: the live object lacks %v of %v", c.typeName, lacking, planned)
		}
	}
}
