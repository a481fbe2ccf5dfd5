package report

import (
	"encoding/json"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/lib/memo"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/graph"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/match"
)

// hasFullRecordName reports whether a candidate is a DNS record with the configured name. A listing gives the full name, and a
// configuration may leave out the name of the zone.
func (b *Builder) hasFullRecordName(i *graph.Instance, c match.Candidate) bool {
	if i.Address.Type != "aws_route53_record" || c.Listed == nil {
		return false
	}
	canonical := func(name string) string { return strings.ToLower(strings.Trim(name, ".")) }
	configured, live := canonical(i.Known.GetString("name")), canonical(c.Listed.Values.GetString("name"))
	zone := canonical(b.zoneNames()[i.Known.GetString("zone_id")])
	return live != "" && (live == configured || zone != "" && live == canonical(configured+"."+zone))
}

// zoneNames returns the names of the hosted zones that the last plan had as resources or data sources, by their IDs.
func (b *Builder) zoneNames() map[string]string {
	return memo.Value(&b.derived, "zone names", func() map[string]string {
		out := map[string]string{}
		if b.Graph.Last == nil || b.Graph.Last.Prior == nil {
			return out
		}
		for _, o := range b.Graph.Last.Prior.Objects {
			var zone struct{ ID, Name string }
			if o.Address.Type == "aws_route53_zone" && json.Unmarshal(o.Fields["attributes"], &zone) == nil {
				out[zone.ID] = zone.Name
			}
		}
		return out
	})
}
