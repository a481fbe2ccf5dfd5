package sandbox

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/aws/aws-sdk-go-v2/service/route53"
	"github.com/aws/aws-sdk-go-v2/service/route53/types"
)

func (c *Clients) zones(ctx context.Context) (all []Resource, _ error) {
	zones, err := collect(ctx, route53.NewListHostedZonesPaginator(c.Route53, nil),
		func(page *route53.ListHostedZonesOutput) []types.HostedZone { return page.HostedZones })
	for _, zone := range zones {
		id := strings.TrimPrefix(*zone.Id, "/hostedzone/")
		out, err := c.Route53.ListTagsForResource(ctx, &route53.ListTagsForResourceInput{
			ResourceType: types.TagResourceTypeHostedzone, ResourceId: &id,
		})
		if isNotFound(err) {
			continue
		}
		if err != nil {
			return nil, err
		}
		all = append(all, Resource{
			ID:     id,
			Tags:   TagMap(out.ResourceTagSet.Tags, func(t types.Tag) (_, _ *string) { return t.Key, t.Value }),
			remove: func(ctx context.Context) error { return c.deleteZone(ctx, id) },
		})
	}
	return all, err
}

func (c *Clients) deleteZone(ctx context.Context, zone string) error {
	if err := c.deleteChildren(ctx, zone, (*Clients).records); err != nil {
		return err
	}
	_, err := c.Route53.DeleteHostedZone(ctx, &route53.DeleteHostedZoneInput{Id: &zone})
	return err
}

// records omits the SOA and NS records of the apex, which exist as long as the zone does.
func (c *Clients) records(ctx context.Context, zone string) (all []Resource, _ error) {
	sets, err := collect(ctx,
		route53.NewListResourceRecordSetsPaginator(c.Route53, &route53.ListResourceRecordSetsInput{HostedZoneId: &zone}),
		func(page *route53.ListResourceRecordSetsOutput) []types.ResourceRecordSet {
			return page.ResourceRecordSets
		})
	soa := slices.IndexFunc(sets, func(set types.ResourceRecordSet) bool { return set.Type == types.RRTypeSoa })
	for i, set := range sets {
		if i == soa || soa >= 0 && set.Type == types.RRTypeNs && *set.Name == *sets[soa].Name {
			continue
		}
		all = append(all, Resource{
			ID: fmt.Sprintf("%s_%s_%s", zone, strings.TrimSuffix(*set.Name, "."), set.Type),
			remove: deletion(c.Route53.ChangeResourceRecordSets, &route53.ChangeResourceRecordSetsInput{
				HostedZoneId: &zone,
				ChangeBatch:  &types.ChangeBatch{Changes: []types.Change{{Action: types.ChangeActionDelete, ResourceRecordSet: &set}}},
			}),
		})
	}
	return all, err
}
