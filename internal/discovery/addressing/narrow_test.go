package addressing

import (
	"testing"

	"github.com/zclconf/go-cty/cty"

	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/addrs"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/location"
)

func TestUnreadDataSourceRulesOutAnInstance(t *testing.T) {
	for name, c := range map[string]struct {
		read []string
		want string
	}{
		"the other is unread":       {[]string{"a"}, `aws_thing.x["a"]`},
		"both have the same result": {[]string{"a", "b"}, ""},
		"a read was not attributed": {[]string{"a", "unexpected"}, ""},
	} {
		t.Run(name, func(t *testing.T) {
			l := newTestLocator(t, map[string]string{"main.tf": `
data "aws_zones" "x" {
  for_each = toset(["a", "b"])
  names    = [each.key]
}
resource "aws_thing" "x" {
  for_each = toset(["a", "b"])
  parent   = data.aws_zones.x[each.key].id
}
`}, "here", location.Location{})
			id := cty.StringVal("id")
			for _, key := range c.read {
				names := cty.ListVal([]cty.Value{cty.StringVal(key)})
				l.RecordDataSource("aws_zones",
					l.object(t, addrs.Data, "aws_zones", map[string]cty.Value{"names": names}),
					l.object(t, addrs.Data, "aws_zones", map[string]cty.Value{"names": names, "id": id}))
			}
			config := l.object(t, addrs.Managed, "aws_thing", map[string]cty.Value{"parent": id})
			matches := l.MatchCreate("aws_thing", config, markers.Address{}, func() bool { return true })
			if got := Only(matches.Instances).String(); got != c.want {
				t.Errorf("the address is %q, want %q", got, c.want)
			}
		})
	}
}
