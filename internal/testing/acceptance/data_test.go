package acceptance

import (
	"encoding/json"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strings"
	"testing"
)

// keysOfUntagged are what names an object without tags to its data source.
var keysOfUntagged = map[string][]string{
	"estate_iam_role_policy":               {"role", "name"},
	"estate_iam_role_policy_attachment":    {"role", "policy_arn"},
	"estate_route":                         {"route_table_id", "destination_cidr_block", "destination_ipv6_cidr_block", "destination_prefix_list_id"},
	"estate_route_table_association":       {"subnet_id", "gateway_id"},
	"estate_s3_bucket_policy":              {"bucket"},
	"estate_s3_bucket_public_access_block": {"bucket"},
	"estate_s3_bucket_versioning":          {"bucket"},
	"estate_route53_record":                {"zone_id", "name", "type", "set_identifier"},
}

// mustBeShown reads each object of a workspace by the data source of its type, from another state and estate, and fails the test
// where an attribute is not what the workspace's state says. The state has the tags of the configuration there, so that tags_all counts.
func mustBeShown(t *testing.T, w *Workspace, estate string) {
	t.Helper()
	state := w.MustState(t)
	addresses := slices.Sorted(maps.Keys(state))
	var blocks strings.Builder
	for n, address := range addresses {
		i := state[address]
		lines := []string{fmt.Sprintf("tofu_address = %q", address), fmt.Sprintf("tofu_estate = %q", estate)}
		if keys := keysOfUntagged[i.Type]; keys != nil {
			lines = nil
			for _, key := range keys {
				if i.Text(key) != "" {
					lines = append(lines, fmt.Sprintf("%s = %q", key, i.Text(key)))
				}
			}
		}
		if region := i.Text("region"); region != "" && keysOfUntagged[i.Type] == nil {
			lines = append(lines, fmt.Sprintf("region = %q", region))
		}
		fmt.Fprintf(&blocks, "data %q \"d%d\" {\n  %s\n}\noutput \"d%[2]d\" {\n  value = data.%[1]s.d%[2]d\n}\n", i.Type, n, strings.Join(lines, "\n  "))
	}
	reader := w.NewWorkspace(w.CLI, t.TempDir())
	start(t, reader, "reader", blocks.String())
	mark := w.Proxy.Mark()
	reader.Apply(t.Context()).Must(t)
	w.MustNotWrite(t, mark)
	all := outputs(t, reader)
	for n, address := range addresses {
		var shown map[string]any
		must(t, json.Unmarshal(all[fmt.Sprintf("d%d", n)], &shown))
		for name, got := range shown {
			want, also := state[address].Attributes[name]
			if also && name != "tags" && !strings.HasPrefix(name, "tofu_") && !reflect.DeepEqual(got, want) {
				t.Errorf("the data source of %s shows %s as %v, the state as %v", address, name, got, want)
			}
		}
	}
}
