package report

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/graph"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/match"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/problem"
)

type namedProvider struct{ taggingProvider }

func (namedProvider) NamePaths(string) []string { return nil }

func (namedProvider) Content(_ string, value tfvalue.Object, argument string) []byte {
	return value[argument]
}

func namedBuilder(t *testing.T, typeName, config string) (*Builder, *graph.Instance) {
	t.Helper()
	b, i := builderWith(t, config)
	i.Address.Type, i.Request.Provider = typeName, namedProvider{}
	return b, i
}

func TestOtherProvidersShowNoSecret(t *testing.T) {
	// Each % is a secret, and another one on each side. No schema marks it.
	for _, c := range []struct{ typeName, argument, value string }{
		{"kubernetes_secret_v1", "data", `{'%':'%'}`},
		{"kubernetes_secret", "binary_data", `{'name':'[{~name~:~%~}]'}`},
		{"kubernetes_secret_v1", "metadata", `[{'annotations':{'kubectl.kubernetes.io/last-applied-configuration':'{~data~:{~%~:~%~}}'}}]`},
		{"kubernetes_manifest", "manifest", `{'kind':'Secret','stringData':{'name':'%','%':1}}`},
		{"kubernetes_manifest", "manifest", `{'spec':{'template':{'data':{'image':'%'}}}}`},
		{"kubernetes_manifest", "manifest", `{'spec':{'auth':{'key':'%'}}}`},
		{"kubernetes_deployment_v1", "spec", `[{'env':[{'name':'DB','value':'%'}]}]`},
		{"kubectl_manifest", "yaml_body_parsed", `'{data: {a: %}}'`},
		{"helm_release", "values", `['a: %','{~users~:[{~name~:~%~}]}']`},
		{"helm_release", "set", `[{'name':'a','value':'%'}]`},
		{"helm_release", "set_list", `[{'name':'a','value':['%']}]`},
		{"helm_release", "set_sensitive", `[{'name':'a','value':'%'}]`},
		{"postgresql_role", "password", `'arn:%'`},
	} {
		of := func(secret string) string {
			value := strings.ReplaceAll(c.value, "%", secret)
			return `{'object':` + value + `,'` + c.argument + `':` + value + `}`
		}
		b, i := namedBuilder(t, c.typeName, of("Zq3vA"))
		all := b.compare(i, sides{config: i.Known, planned: i.Known, live: encoded(t, of("Zq3vB"))}, []string{c.argument}, nil)
		if text, _ := json.Marshal(all); len(all) != 1 || !all[0].Masked || strings.Contains(string(text), "Zq3v") {
			t.Errorf("%s: got %s", c.typeName, text)
		}
	}
}

func TestKubernetesShowsWhatIsNoSecret(t *testing.T) {
	b, i := namedBuilder(t, "kubernetes_service_v1", `{'metadata':[{'name':'a','labels':{'env':'prod'}}]}`)
	live := encoded(t, `{'metadata':[{'name':'a','labels':{'env':'dev'}}]}`)
	if got := briefly(b.compare(i, sides{config: i.Known, live: live}, []string{"metadata"}, nil)); got != "metadata[0].labels.env: prod, dev" {
		t.Error(got)
	}

	// A manifest is dynamically typed, and the provider reads it into another attribute.
	manifest := func(replicas int) []byte {
		return append([]byte("\x92\xc4\x02{}"), encoded(t, fmt.Sprintf(`{'spec':{'replicas':%d,'image':'v%[1]d'}}`, replicas)).Encode()...)
	}
	b, i = namedBuilder(t, "kubernetes_manifest", `{}`)
	s := sides{tfvalue.Object{"manifest": manifest(1)}, tfvalue.Object{"object": manifest(1)}, tfvalue.Object{"manifest": manifest(1), "object": manifest(2)}}
	if got := briefly(b.compare(i, s, []string{"manifest", "object"}, nil)); got != "manifest.spec.image: v1, v2; manifest.spec.replicas: 1, 2" {
		t.Error(got)
	}
}

func TestFailureOfAnotherProviderQuotesNoValue(t *testing.T) {
	b, i := namedBuilder(t, "helm_release", `{'name':'public','values':['a: 1\n  pin: Zq3v']}`)
	i.SetLeftOut(problem.LeftOut(problem.Unreadable, "public has the line pin: Zq3v", ""))
	if got := b.describe(i).Reason; got != "public has the line (sensitive value)" {
		t.Error(got)
	}
}

func TestHiddenInstanceOfANamedTypeIsOpen(t *testing.T) {
	for typeName, isOpen := range map[string]bool{"kubernetes_manifest": true, "vault_policy": false} {
		b, i := &Builder{Command: match.Import}, &graph.Instance{Name: typeName + ".a"}
		i.Address.Type = typeName
		describeAlone(i, b, problem.LeftOut(problem.NoIdentity, "", ""))
		i.SetLeftOut(problem.NotReached())
		described := Instance{Outcome: problem.Missing}
		if described.Match = b.matchOf(i, described); described.IsOpen() != isOpen {
			t.Errorf("%s: got %+v", typeName, described.Match)
		}
	}
}

func TestWhatAnotherProviderDoesNotReadIsNoLiveValue(t *testing.T) {
	b, i := namedBuilder(t, "postgresql_role", `{'name':'app','password':'Zq3v'}`)
	i.SetRestored(&graph.Entry{Value: i.Known}, nil)
	var out Instance
	if b.describeSecrets(i, &out); fmt.Sprint(out.Assumed) != "[password]" {
		t.Errorf("got %q as assumed", out.Assumed)
	}
	// An edit would put the made-up value of an import into the code.
	_, i = namedBuilder(t, "helm_release", `{'chart':'./hello'}`)
	if i.SetRestored(&graph.Entry{Value: i.Known}, nil); !isNotReturned(i, "chart", "hello") {
		t.Error("the chart of an import counts as a live value")
	}
}

func TestUnreachableServerIsNoErrorInTheCode(t *testing.T) {
	for _, name := range []string{"", "kubernetes_manifest.a"} {
		if got := (&failure{text: "dial tcp 127.0.0.1:1: connection refused"}).remedy(name); !strings.Contains(got, "a connection") {
			t.Error(got)
		}
	}
}

func TestReplacementDoesNotBlameGeneratedMetadata(t *testing.T) {
	leaves := func(label string, uid []byte) tfvalue.Leaves {
		return tfvalue.LeavesOf(tfvalue.Object{"label": tfvalue.EncodeString(label), "uid": uid}.Encode())
	}
	was := leaves("a", tfvalue.EncodeString("1"))
	if !differsOnlyWhereComputed(was, leaves("a", tfvalue.Unknown), leaves("a", tfvalue.Null)) {
		t.Error("a new uid counts as a change")
	}
	if differsOnlyWhereComputed(was, leaves("b", tfvalue.Unknown), leaves("b", tfvalue.Null)) {
		t.Error("another label does not count as a change")
	}
	if differsOnlyWhereComputed(was, leaves("a", tfvalue.Unknown), leaves("a", tfvalue.Unknown)) {
		t.Error("an unknown argument does not count as a change")
	}
}

func TestStringDataOfAManifestIsADifference(t *testing.T) {
	of := func(secret string) string {
		return `{'object':{'kind':'Secret'},'manifest':{'kind':'Secret','stringData':{'p':'` + secret + `'}}}`
	}
	b, i := namedBuilder(t, "kubernetes_manifest", of("configured"))
	all := b.compare(i, sides{config: i.Known, planned: i.Known, live: encoded(t, of("rotated"))}, []string{"manifest"}, nil)
	if len(all) != 1 || !all[0].Masked {
		t.Errorf("got %+v, want one hidden difference", all)
	}
}
