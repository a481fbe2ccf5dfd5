package source

import (
	"cmp"
	"os"
	"path/filepath"
	"testing"

	"github.com/vmihailenco/msgpack/v5"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream"
	"github.com/tofu-estate/terraform-provider-estate/internal/discovery"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/graph"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/match"
)

const twoClusters = `
current-context: admin
contexts: [{name: admin, context: {cluster: a}}, {name: ci, context: {cluster: a}}, {name: other, context: {cluster: b}}]
clusters: [{name: a, cluster: {server: "https://a"}}, {name: b, cluster: {server: "https://b"}}]
`

func TestTwoProviderBlocksMayHaveOneServer(t *testing.T) {
	type values = map[string]any
	dir := t.TempDir()
	if err := os.WriteFile(filepath.Join(dir, "kubeconfig"), []byte(twoClusters), 0o600); err != nil {
		t.Fatal(err)
	}
	for _, name := range []string{"KUBE_HOST", "KUBE_CTX", "KUBE_CTX_CLUSTER", "PGPORT"} {
		t.Setenv(name, "")
	}
	t.Setenv("PGHOST", "db")
	encode := func(v values) tfvalue.Object {
		raw, err := msgpack.Marshal(v)
		if err != nil {
			t.Fatal(err)
		}
		return tfvalue.AsObject(raw)
	}
	host := func(name string) values { return values{"host": name} }
	kubeconfig := func(context string) values { return values{"config_path": "kubeconfig", "config_context": context} }
	helm := func(settings any) values { return values{"kubernetes": settings} }
	types := map[string]string{"kubernetes": "kubernetes_namespace_v1", "helm": "helm_release", "postgresql": "postgresql_role"}

	for name, c := range map[string]struct {
		provider       string
		blocks         [2]values
		uids, deployed [2]string
		isSame         bool
	}{
		"one host":                  {blocks: [2]values{host("https://a"), host("https://a/")}, isSame: true},
		"two hosts":                 {blocks: [2]values{host("https://a"), host("https://b")}},
		"two hosts with one UID":    {blocks: [2]values{host("https://a"), host("https://b")}, uids: [2]string{"1", "1"}, isSame: true},
		"one gateway with two UIDs": {blocks: [2]values{host("https://a"), host("https://a")}, uids: [2]string{"1", "2"}},
		"contexts of one cluster":   {blocks: [2]values{kubeconfig(""), kubeconfig("ci")}, isSame: true},
		"contexts of two clusters":  {blocks: [2]values{kubeconfig(""), kubeconfig("other")}},
		"a context and its host":    {blocks: [2]values{kubeconfig("ci"), host("https://a")}, isSame: true},

		"releases in one cluster": {provider: "helm", blocks: [2]values{helm(kubeconfig("admin")), helm([]any{kubeconfig("ci")})}, isSame: true},
		"releases of one second":  {provider: "helm", blocks: [2]values{helm(kubeconfig("ci")), helm(kubeconfig("other"))}, deployed: [2]string{"1", "1"}},
		"releases of two seconds": {provider: "helm", blocks: [2]values{helm(host("https://a")), helm(host("https://a"))}, deployed: [2]string{"1", "2"}},

		"PGHOST and the default port": {provider: "postgresql", blocks: [2]values{{"database": "shop"}, {"host": "db", "port": 5432}}, isSame: true},
		"two ports":                   {provider: "postgresql", blocks: [2]values{host("db"), {"host": "db", "port": 5433}}},
	} {
		fetcher, keys, provider := &Fetcher{}, [2]match.Key{}, cmp.Or(c.provider, "kubernetes")
		for n := range keys {
			s := &Named{block: fetcher.newBlock(encode(c.blocks[n]), nil), Other: &Other{Address: "a/" + provider, Other: &upstream.Other{Dir: dir}}}
			metadata := values{"name": "shop"}
			if c.uids[n] != "" {
				metadata["uid"] = c.uids[n]
			} else if c.deployed[n] != "" {
				metadata["first_deployed"] = c.deployed[n]
			}
			live := &discovery.Resource{State: encode(values{"name": "shop", "metadata": metadata})}
			keys[n] = s.found(graph.New(markers.Address{Type: types[provider], Name: "a"}), live).Key
		}
		if (keys[0] == keys[1]) != c.isSame {
			t.Errorf("%s: got the keys %v", name, keys)
		}
	}
}
