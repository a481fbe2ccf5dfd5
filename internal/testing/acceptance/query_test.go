package acceptance

import (
	"encoding/json"
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/testing/clis"
)

// TestQueryNativeTypes lists an estate of all native types from an empty directory, and plans the generated imports.
func TestQueryNativeTypes(t *testing.T) {
	hasQuery := func(c CLI) bool { return c.Name == clis.Terraform && c.AtLeast("1.14") }
	withAbleCLI(t, hasQuery, func(t *testing.T, w *Workspace) {
		ctx := t.Context()
		variables := makeWhatExamplesTake(ctx, t, w.AWS)
		writeExamples(t, w, "listed", w.Account[8:], variables, func(name string) bool {
			return strings.HasSuffix(name, "/resource") ||
				name == "estate_vpc/optional_arguments" || name == "estate_iam_role_policy/name_prefix"
		})
		w.Init(ctx).Must(t)
		w.Apply(ctx).Must(t)
		var want []string
		for _, i := range w.MustState(t) {
			if i.Text("region") == "us-west-2" { // the list blocks use the provider's region
				continue
			}
			want = append(want, i.Type+" "+i.Text("id"))
			if routes, _ := i.Attributes["route"].([]any); len(routes) > 0 && strings.Contains(i.Address, "route_table_resource") {
				want = append(want, "estate_route "+i.ID()+"_0.0.0.0/0") // a route block is listed like any other route
			}
			if i.Type == "estate_route53_zone" { // AWS creates these records with the zone
				apex := "estate_route53_record " + i.Text("id") + "_" + i.Text("name")
				want = append(want, apex+"_NS", apex+"_SOA")
			}
		}

		reader := w.NewWorkspace(w.CLI, t.TempDir())
		start(t, reader, "listed", "")
		for n, file := range mustGlob(t, examplesDir, "list-resources", "*", "*.tfquery.hcl") {
			text, err := os.ReadFile(file)
			must(t, err)
			must(t, reader.Write(fmt.Sprintf("example%d.tfquery.hcl", n), string(text)))
		}
		mark := w.Proxy.Mark()
		result := reader.Run(ctx, "query", "-json", "-generate-config-out=generated.tf").Must(t)
		var got []string
		var generated strings.Builder
		for line := range strings.Lines(result.Stdout) {
			var m struct {
				Found *struct {
					Type   string              `json:"resource_type"`
					Object struct{ ID string } `json:"resource_object"`
					Config string              `json:"config"`
					Import string              `json:"import_config"`
				} `json:"list_resource_found"`
			}
			if json.Unmarshal([]byte(line), &m) == nil && m.Found != nil {
				got = append(got, m.Found.Type+" "+m.Found.Object.ID)
				fmt.Fprintf(&generated, "%s\n%s\n", m.Found.Config, m.Found.Import)
			}
		}
		slices.Sort(got)
		slices.Sort(want)
		if !slices.Equal(got, want) {
			t.Errorf("listed %q\nwant   %q", got, want)
		}

		must(t, reader.Write("generated.tf", generated.String()))
		reader.Run(ctx, "plan", "-no-color").Must(t).MustSay(t, fmt.Sprintf("%d to import, 0 to add", len(want)), " 0 to destroy")
		w.MustNotWrite(t, mark)
	})
}
