package retag

import (
	"cmp"
	"slices"

	"github.com/aws/aws-sdk-go-v2/aws/arn"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awstypes"
	"github.com/tofu-estate/terraform-provider-estate/internal/inventory"
)

// This file deals with the taggable types that have no arn attribute.

// withARNs returns the resources with the ARNs that the type table derives. Some need the account, which only a session has.
func withARNs(s *awsclient.Session, all []inventory.StateResource) []inventory.StateResource {
	all = slices.Clone(all)
	for i, res := range all {
		row := awstypes.Of(res.Address.Type)
		if row.TagARN == "" || res.ARN.Resource != "" || res.Attribute == nil {
			continue
		}
		at, _ := res.Session(s)
		all[i].ARN = row.ARNForTags(arn.ARN{Partition: at.Partition, Region: at.Region, AccountID: at.Account}, res.Attribute)
		all[i].Region = cmp.Or(all[i].ARN.Region, res.Region)
	}
	return all
}

// withoutARN sets the result for a resource that no tag call can name. If its type has no ARN, nothing has gone wrong,
// unless the request is to take away or hand over tags that it has.
func (req Request) withoutARN(res inventory.StateResource, r *Result) {
	const onlyByApply = "it has no ARN, so only an apply with the wrapper can change its tags"
	switch tagged := res.Binding != ""; {
	case !awstypes.Of(res.Address.Type).NoARN:
		r.Result, r.Why = Failed, inventory.ErrNoARN.Error()
	case req.From != "", tagged && (req.Remove || req.Before != nil):
		r.Result, r.Why = Failed, onlyByApply
	default:
		r.Result, r.Why, r.AwaitsApply = Skipped, onlyByApply, !tagged && !req.Remove
	}
}
