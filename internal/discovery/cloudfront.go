package discovery

import (
	"context"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/service/cloudfront"
	cftypes "github.com/aws/aws-sdk-go-v2/service/cloudfront/types"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
)

func originAccessControls(ctx context.Context, q *query) error {
	return eachOriginAccessControl(ctx, q.session, func(control cftypes.OriginAccessControlSummary) {
		if q.allows("name", control.Name) {
			q.add(aws.ToString(control.Id))
		}
	})
}

func eachOriginAccessControl(ctx context.Context, s *awsclient.Session, visit func(cftypes.OriginAccessControlSummary)) error {
	return eachToken(ctx, func(token *string) (*string, error) {
		in := &cloudfront.ListOriginAccessControlsInput{Marker: token}
		page, err := cloudfrontAPI(s).ListOriginAccessControls(ctx, in)
		if err != nil || page.OriginAccessControlList == nil {
			return nil, err
		}
		for _, control := range page.OriginAccessControlList.Items {
			visit(control)
		}
		return page.OriginAccessControlList.NextMarker, nil
	})
}

func keyGroups(ctx context.Context, q *query) error {
	return eachToken(ctx, func(token *string) (*string, error) {
		page, err := cloudfrontAPI(q.session).ListKeyGroups(ctx, &cloudfront.ListKeyGroupsInput{Marker: token})
		if err != nil || page.KeyGroupList == nil {
			return nil, err
		}
		for _, item := range page.KeyGroupList.Items {
			if g := item.KeyGroup; g != nil && g.KeyGroupConfig != nil && q.allows("name", g.KeyGroupConfig.Name) {
				q.add(aws.ToString(g.Id))
			}
		}
		return page.KeyGroupList.NextMarker, nil
	})
}

func publicKeys(ctx context.Context, q *query) error {
	return eachToken(ctx, func(token *string) (*string, error) {
		page, err := cloudfrontAPI(q.session).ListPublicKeys(ctx, &cloudfront.ListPublicKeysInput{Marker: token})
		if err != nil || page.PublicKeyList == nil {
			return nil, err
		}
		for _, key := range page.PublicKeyList.Items {
			if name := aws.ToString(key.Name); q.names("name", name) || q.namesOr("name", "tf-", name) {
				q.add(aws.ToString(key.Id))
			}
		}
		return page.PublicKeyList.NextMarker, nil
	})
}
