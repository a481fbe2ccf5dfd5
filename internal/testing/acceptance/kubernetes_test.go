package acceptance

import (
	"encoding/json"
	"net/http"
	"slices"
	"strings"
	"testing"

	"github.com/aws/aws-sdk-go-v2/service/ssm"
	ssmtypes "github.com/aws/aws-sdk-go-v2/service/ssm/types"

	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/match"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/problem"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/servers"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/tier"
)

// taggedElsewhere has the options of import for resources that were tagged from another directory.
const taggedElsewhere = "-estate shop -anywhere"

// cluster is testdata/kubernetes on a real API server.
type cluster struct {
	*deployment
	api *servers.Kubernetes
	// names has every namespace and object name that a command may send to the server.
	names []string
}

// TestKubernetes recovers Kubernetes objects and Helm releases beside AWS resources. Its last subtests damage the cluster.
func TestKubernetes(t *testing.T) {
	tier.Needs(t, tier.CI)
	withCLI(t, func(t *testing.T, w *Workspace) {
		c := applyCluster(t, w)
		c.run(t, "import-state-out", func(t *testing.T) {
			w := c.checkout(t, c.otherCLI())
			r, _ := importState(t, w, 0, "")
			c.mustHideSecrets(t, r, c.api.Token)
			c.mustHaveState(t, w)
			w.Plan(t.Context()).MustBeEmpty(t)
		})
		c.run(t, "import-write", func(t *testing.T) {
			w := c.checkout(t, c.CLI)
			r := readOnly(t, w, 0, "terraform-provider-estate import -write -auto-approve")
			c.mustHideSecrets(t, r, c.api.Token)
			c.mustHaveState(t, w)
			w.Plan(t.Context()).MustBeEmpty(t)
		})
		runInShell(t, c.Workspace, "terraform-provider-estate mark -estate shop -write").Must(t)
		c.run(t, "recover", func(t *testing.T) {
			w := c.checkout(t, c.otherCLI())
			mustHaveCauses(t, rebuildAndPush(t, w, 0, "-anywhere"), map[string]string{})
			c.mustHaveState(t, w)
		})
		c.run(t, "drill", func(t *testing.T) { mustDrill(t, c.Workspace, nil) })
		c.run(t, "deleted-and-owned-objects", c.testDeletedAndOwnedObjects)
		c.run(t, "server-stopped", c.testStoppedServer)
	})
}

func applyCluster(t *testing.T, w *Workspace) *cluster {
	t.Helper()
	ctx, c := t.Context(), &cluster{deployment: newDeployment(t, w, "kubernetes")}
	var err error
	c.api, err = c.installed.StartKubernetes(ctx)
	must(t, err)
	t.Cleanup(c.api.Close)
	c.server = map[string]string{"url": c.api.URL, "token": c.api.Token, "ca": c.api.CA}
	access, err := json.Marshal(c.server)
	must(t, err)
	_, err = w.AWS.SSM.PutParameter(ctx, &ssm.PutParameterInput{
		Name: new("/clusters/shop"), Value: new(string(access)), Type: ssmtypes.ParameterTypeSecureString,
	})
	must(t, err)

	c.Workspace = c.checkout(t, w.CLI)
	c.Apply(ctx, "-target=data.aws_ssm_parameter.access", "-target=random_id.revision").Must(t) // a manifest's plan needs both
	c.Apply(ctx).Must(t)
	applied := c.calls(t)
	if !slices.ContainsFunc(applied, servers.Call.Writes) {
		t.Fatalf("the audit log has no write of the apply: %v", applied)
	}
	for _, call := range applied {
		c.names = append(c.names, call.Object.Namespace, call.Object.Name)
	}

	// Two other namespaces have objects with the same names. default is where a provider looks if it gets no namespace.
	c.request(t, http.MethodPost, "namespaces", `{"metadata": {"name": "staging"}}`)
	for _, namespace := range []string{"namespaces/staging/", "namespaces/default/"} {
		c.request(t, http.MethodPost, namespace+"secrets", `{"metadata": {"name": "session"}, "stringData": {"key": "AnotherKeyOf24Characters"}}`)
		c.request(t, http.MethodPost, namespace+"serviceaccounts", `{"metadata": {"name": "web", "annotations": {"example.com/revision": "0badc0de"}}}`)
		c.request(t, http.MethodPost, namespace+"configmaps", `{"metadata": {"name": "flags"}, "data": {"purpose": "flags"}}`)
	}
	return c
}

// request calls the core API past the audit log.
func (c *cluster) request(t *testing.T, method, path, body string) {
	t.Helper()
	_, err := c.api.Request(t.Context(), method, "/api/v1/"+path, body)
	must(t, err)
}

func (c *cluster) calls(t *testing.T) []servers.Call {
	t.Helper()
	calls, err := c.api.Calls()
	must(t, err)
	return calls
}

// run runs a subtest, and then checks the audit log. The subtest's commands may write only in dry runs, and may name only what the
// apply has named. A name with a placeholder in place of its random suffix would be another.
func (c *cluster) run(t *testing.T, name string, f func(t *testing.T)) {
	t.Helper()
	t.Run(name, func(t *testing.T) {
		before := len(c.calls(t))
		f(t)
		for _, call := range c.calls(t)[before:] {
			if call.Writes() {
				t.Errorf("a command wrote to the cluster: %s", call)
			}
			if !slices.Contains(c.names, call.Object.Namespace) || !slices.Contains(c.names, call.Object.Name) {
				t.Errorf("a command sent a name that the apply did not use: %s", call)
			}
		}
	})
}

func (c *cluster) testDeletedAndOwnedObjects(t *testing.T) {
	const (
		deleted    = `kubernetes_config_map_v1.plain["flags"]`
		controlled = `kubernetes_config_map_v1.plain["limits"]`
		excluded   = `kubernetes_config_map_v1.plain["routes"]`
		released   = "kubernetes_config_map_v1.pages"
	)
	c.request(t, http.MethodDelete, "namespaces/shop/configmaps/flags", "")
	c.request(t, http.MethodPatch, "namespaces/shop/configmaps/limits", `{"metadata": {"ownerReferences": [
		{"apiVersion": "apps/v1", "kind": "Deployment", "name": "limiter", "uid": "6f0c1f9e-3f43-4a56-9d0b-0c6a1b7e2d11", "controller": true}]}}`)
	w := c.checkout(t, c.CLI)
	must(t, w.Write("pages.tf", `
resource "kubernetes_config_map_v1" "pages" {
  data = { title = "shop" }
  metadata {
    name      = "storefront-pages"
    namespace = "shop"
  }
}`))
	other, err := json.Marshal(map[string]any{"version": 4, "serial": 1, "lineage": "other", "resources": []any{map[string]any{
		"mode": "managed", "type": "kubernetes_config_map_v1", "name": "theirs", "provider": `provider["registry.terraform.io/hashicorp/kubernetes"]`,
		"instances": []any{map[string]any{"attributes": c.MustState(t)[excluded].Attributes}},
	}}})
	must(t, err)
	must(t, w.Write("other.json", string(other)))

	_, instances := importState(t, w, 1, taggedElsewhere+" -accept-proposals -exclude-state other.json")
	c.mustHaveState(t, w, deleted, controlled, excluded)
	mustHaveStatus(t, instances, match.StatusAbsent, deleted)
	for address, owner := range map[string]string{controlled: "limiter", excluded: "other.json", released: "storefront"} {
		if i := instances[address]; i.Cause != problem.OtherOwner || !strings.Contains(i.Reason, owner) {
			t.Errorf("%s is not reported as belonging to %s: %+v", address, owner, i)
		}
	}
}

func (c *cluster) testStoppedServer(t *testing.T) {
	c.api.Stop()
	w := c.checkout(t, c.CLI)
	r, instances := importState(t, w, 1, taggedElsewhere)
	c.mustHideSecrets(t, r, c.api.Token)
	c.mustHaveState(t, w, c.appliedAddresses(t, "kubernetes_", "helm_", "random_")...)
	mustHaveStatus(t, instances, match.StatusUnknown, c.appliedAddresses(t, "kubernetes_", "helm_")...)
}
