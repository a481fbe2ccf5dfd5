package inventory

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awstypes"
	"github.com/tofu-estate/terraform-provider-estate/internal/discovery"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
)

// foldAliases leaves one ARN of each resource in Tags, and moves its second ARNs and its replicas to Aliases.
func (l *Listing) foldAliases(ctx context.Context, s *awsclient.Session, known []StateResource) {
	inState := map[string]bool{}
	for _, res := range known {
		inState[res.ARN.String()] = true
	}
	l.Aliases = map[string][]string{}
	fold := func(alias, name string) {
		l.Aliases[name] = append(l.Aliases[name], alias)
		delete(l.Tags, alias)
	}
	for _, res := range known { // this needs no call, and works if the resource itself is not listed
		for _, alias := range res.aliases() {
			if tags, listed := l.Tags[alias]; listed && !inState[alias] && !res.isOtherInstance(tags) {
				fold(alias, res.ARN.String())
			}
		}
	}
	aliases, failed := discovery.Aliases(ctx, s, l.Tags, inState)
	for _, alias := range slices.Sorted(maps.Keys(aliases)) {
		fold(alias, aliases[alias])
	}
	problems := map[string]bool{}
	for _, err := range failed {
		if action := awsclient.DeniedAction(err); action != "" {
			problems[fmt.Sprintf("Replicas may be shown as collisions. To recognize them, allow %s.", action)] = true
		} else {
			problems["Replicas may be shown as collisions: "+awsclient.Message(err)] = true
		}
	}
	l.Problems = slices.AppendSeq(l.Problems, maps.Keys(problems))
}

// aliases returns the other ARNs of a resource, as far as the state records them.
func (res StateResource) aliases() (out []string) {
	for _, region := range res.replicas {
		replica := res.ARN
		replica.Region = region
		out = append(out, replica.String())
	}
	if res.ARN.Service == "rds" && res.Attribute != nil && res.Attribute("cluster_resource_id") != "" {
		byID := res.ARN
		byID.Resource = "cluster:" + strings.ToLower(res.Attribute("cluster_resource_id"))
		out = append(out, byID.String())
	}
	return out
}

// isOtherInstance reports whether a replica's tags show that another block manages it, such as one of
// aws_dynamodb_table_replica. A replica can keep an address or binding that the original no longer has.
func (res StateResource) isOtherInstance(tags map[string]string) bool {
	m := markers.Observe(tags, false)
	return m.Decoded && awstypes.Name(m.Address.Type) != awstypes.Name(res.Address.Type)
}

// replicaRegions returns the regions in the replica blocks of a secret's or table's attributes.
func replicaRegions(attributes map[string]any) (regions []string) {
	blocks, _ := attributes["replica"].([]any)
	for _, block := range blocks {
		values, _ := block.(map[string]any)
		ofSecret, _ := values["region"].(string)
		ofTable, _ := values["region_name"].(string)
		if region := cmp.Or(ofSecret, ofTable); region != "" {
			regions = append(regions, region)
		}
	}
	return regions
}
