package discovery

import (
	"errors"
	"testing"

	"github.com/vmihailenco/msgpack/v5"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awstypes"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream/tfplugin5"
)

func TestComposedID(t *testing.T) {
	rule := map[string]any{
		"security_group_id": "sg-1", "type": "ingress", "protocol": "tcp", "from_port": 443, "to_port": 8443,
		"cidr_blocks": []string{"10.0.0.0/8", "192.168.0.0/16"}, "ipv6_cidr_blocks": nil, "prefix_list_ids": []string{}, "self": true,
	}
	for _, c := range []struct {
		kind   string
		values map[string]any
		want   string
	}{
		{"aws_route", map[string]any{"route_table_id": "rtb-1", "destination_ipv6_cidr_block": "::/0"}, "rtb-1_::/0"},
		{"aws_security_group_rule", rule, "sg-1_ingress_tcp_443_8443_10.0.0.0/8_192.168.0.0/16_self"},
		{"aws_network_acl_rule", map[string]any{"network_acl_id": "acl-1", "rule_number": 100, "protocol": "tcp", "egress": false}, "acl-1:100:tcp:false"},
		{"aws_route53_record", map[string]any{"zone_id": "Z1", "name": "", "type": "A", "set_identifier": ""}, "Z1__A"},
		{"aws_route53_record", map[string]any{"zone_id": "Z1", "name": nil, "type": "A"}, ""},
		{"aws_route53_record", map[string]any{"zone_id": "", "name": "www", "type": "A"}, ""},
		{"aws_lightsail_domain_entry", map[string]any{"name": "", "domain_name": "a.example", "type": "A", "target": "t"}, ",a.example,A,t"},
		{"aws_kms_alias", map[string]any{"name": nil}, ""},
	} {
		if got := fillID(awstypes.Of(c.kind).Key, plain(t, c.values)); got != c.want {
			t.Errorf("%s: %q, want %q", c.kind, got, c.want)
		}
	}
	later := plain(t, map[string]any{"zone_id": "Z1", "name": "www", "type": "A"})
	later["set_identifier"] = tfvalue.Unknown
	if got := fillID(awstypes.Of("aws_route53_record").Key, later); got != "" {
		t.Errorf("an id without what is not known yet: %q", got)
	}
}

func TestEmptyNameSelectsNothingInADataSource(t *testing.T) {
	source := &tfplugin5.Schema_Block{Attributes: []*tfplugin5.Schema_Attribute{{Name: "name", Optional: true}}}
	for name, want := range map[string]error{"": ErrUnsupported, "web": nil} {
		if _, err := dataSourceQuery(source, plain(t, map[string]any{"name": name})); !errors.Is(err, want) {
			t.Errorf("name = %q: got %v, want %v", name, err, want)
		}
	}
}

// plain encodes Go values as an object.
func plain(t *testing.T, values map[string]any) tfvalue.Object {
	t.Helper()
	raw, err := msgpack.Marshal(values)
	if err != nil {
		t.Fatal(err)
	}
	return tfvalue.AsObject(raw)
}
