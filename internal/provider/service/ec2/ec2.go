// Package ec2 describes the resource types of the EC2 API: VPCs with their subnets, security groups, routing and
// gateways, and Elastic IP addresses. This file has what they share.
package ec2

import (
	"context"
	"errors"
	"fmt"
	"iter"
	"slices"
	"strings"

	"github.com/aws/aws-sdk-go-v2/aws"
	ec2types "github.com/aws/aws-sdk-go-v2/service/ec2/types"
	"github.com/hashicorp/terraform-plugin-framework/types"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tagging"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/provider/attrs"
	"github.com/tofu-estate/terraform-provider-estate/internal/provider/engine"
	"github.com/tofu-estate/terraform-provider-estate/internal/provider/service"
)

func absent(err error) error {
	return service.Absent(err, "InvalidVpcID.NotFound", "InvalidAllocationID.NotFound", "InvalidSubnetID.NotFound", "InvalidGroup.NotFound",
		"InvalidInternetGatewayID.NotFound", "InvalidSecurityGroupID.NotFound", "InvalidSecurityGroupRuleId.NotFound",
		"InvalidRouteTableID.NotFound", "InvalidRoute.NotFound", "InvalidAssociationID.NotFound", "NatGatewayNotFound")
}

// busyDependency reports whether other resources still depend on this one.
func busyDependency(err error) bool { return awsclient.HasCode(err, "DependencyViolation") }

// vpcNotVisibleYet reports whether a call does not find the VPC, which may be too new to be visible everywhere.
func vpcNotVisibleYet(err error) bool { return awsclient.HasCode(err, "InvalidVpcID.NotFound") }

// notVisibleYet reports whether a call does not find a resource that it refers to, which may be too new to be visible
// everywhere. EC2 has a separate code for each kind.
func notVisibleYet(err error) bool { return strings.HasSuffix(awsclient.Code(err), "NotFound") }

// Tags writes the tags of any EC2 resource, by ID. EC2 has a separate "not found" code for each kind.
var Tags = service.Tagger{
	Remove: func(ctx context.Context, s *awsclient.Session, k engine.Key, keys []string) error {
		if slices.Equal(keys, []string{markers.PendingKey}) && clearPendingInBatch(ctx, s, k.String()) {
			return nil
		}
		return absentToTag(tagging.WriteEC2(ctx, s, k, nil, keys))
	},
	Set: func(ctx context.Context, s *awsclient.Session, k engine.Key, tags markers.Tags) error {
		return absentToTag(tagging.WriteEC2(ctx, s, k, tags, nil))
	},
}

func absentToTag(err error) error {
	if code := awsclient.Code(err); strings.HasSuffix(code, ".NotFound") {
		return service.Absent(err, code)
	}
	return err
}

// tagSpecification returns the tags for a create call.
func tagSpecification(kind ec2types.ResourceType, tags markers.Tags) []ec2types.TagSpecification {
	return []ec2types.TagSpecification{{ResourceType: kind, Tags: awsclient.TagList[ec2types.Tag](tags)}}
}

// reader reads the resources of one type. describe makes its Describe call, with IDs or filters, and convert maps an item
// of the response.
type reader[T, M any] struct {
	describe func(ctx context.Context, s *awsclient.Session, ids []string, by ...ec2types.Filter) iter.Seq2[T, error]
	convert  func(*awsclient.Session, T) engine.Live[M]
	// fillAll adds attributes that other calls return for many resources at once. It is optional.
	fillAll func(ctx context.Context, s *awsclient.Session, live []*engine.Live[M]) error
}

// resourceType completes a type with this reader's calls.
func (r reader[T, M]) resourceType(t engine.ResourceType[M]) engine.Type {
	t.Tier, t.Tags, t.Get, t.List, t.Search = engine.ByTags, Tags, r.get, r.list, r.search
	return engine.Of(t)
}

func (r reader[T, M]) get(ctx context.Context, s *awsclient.Session, k engine.Key) (engine.Live[M], error) {
	found, err := awsclient.All(r.describe(ctx, s, k))
	switch {
	case err != nil:
		return engine.Live[M]{}, absent(err)
	case len(found) == 0:
		return engine.Live[M]{}, fmt.Errorf("%w: EC2 answered nothing for %s", engine.ErrNotFound, k)
	}
	return r.current(s, found[0]), nil
}

// parent reads a resource as the parent of an untaggable one. It returns nothing if the resource does not exist.
func (r reader[T, M]) parent(ctx context.Context, s *awsclient.Session, typeName, id string) ([]engine.Parent, error) {
	l, err := r.get(ctx, s, engine.Key{id})
	if errors.Is(err, engine.ErrNotFound) {
		return nil, nil
	}
	if err != nil {
		return nil, err
	}
	return []engine.Parent{{Type: typeName, ID: id, Tags: l.Tags}}, nil
}

func (r reader[T, M]) list(ctx context.Context, s *awsclient.Session, f markers.Filter) iter.Seq2[engine.Live[M], error] {
	if f.Address != "" && len(f.Estates) == 1 {
		return r.listInBatch(ctx, s, owner{f.Estates[0], f.Address})
	}
	return r.listBy(ctx, s, tagFilters(f))
}

// listBy lists by ownership tags. It may yield more than the filters match.
func (r reader[T, M]) listBy(ctx context.Context, s *awsclient.Session, filters []engine.Filter) iter.Seq2[engine.Live[M], error] {
	describe := func(by ...ec2types.Filter) iter.Seq2[T, error] { return r.describe(ctx, s, nil, by...) }
	return r.converted(ctx, s, awsclient.EC2Filtered(describe, ec2Filters(filters)...))
}

// search passes the filters of a data source to EC2 unchanged.
func (r reader[T, M]) search(ctx context.Context, s *awsclient.Session, filters []engine.Filter) iter.Seq2[engine.Live[M], error] {
	return r.converted(ctx, s, r.describe(ctx, s, nil, ec2Filters(filters)...))
}

func ec2Filters(filters []engine.Filter) []ec2types.Filter {
	by := make([]ec2types.Filter, len(filters))
	for i, f := range filters {
		by[i] = awsclient.EC2Filter(f.Name, f.Values...)
	}
	return by
}

// converted yields the resources of a listing.
func (r reader[T, M]) converted(
	ctx context.Context, s *awsclient.Session, items iter.Seq2[T, error],
) iter.Seq2[engine.Live[M], error] {
	found := awsclient.Map(items, func(item T) (engine.Live[M], error) { return r.current(s, item), nil })
	if r.fillAll == nil {
		return found
	}
	return service.FillAll(found, func(all []*engine.Live[M]) error { return r.fillAll(ctx, s, all) })
}

// tagFilters returns the filters for the estates and the address of a listing, or none to list everything. Neither estate
// names nor escaped addresses contain EC2's wildcard characters.
func tagFilters(f markers.Filter) (by []engine.Filter) {
	if len(f.Estates) > 0 {
		by = append(by, engine.Filter{Name: "tag:" + markers.EstateKey, Values: f.Estates})
	}
	if f.Address != "" {
		by = append(by, engine.Filter{Name: "tag:" + markers.AddressKeys[0], Values: []string{f.Address}})
	}
	return by
}

// changedValue returns the planned value for a request, or nil if it is unchanged or left to EC2.
func changedValue(prior, plan types.String) *string {
	if plan.ValueString() == prior.ValueString() {
		return nil
	}
	return attrs.Ptr(plan)
}

// changedBlock returns the planned IPv6 block, or nil if it is unchanged or left to EC2.
func changedBlock(prior, plan attrs.CIDR) *string {
	if same, _ := plan.StringSemanticEquals(context.Background(), prior); same {
		return nil
	}
	return attrs.Ptr(plan)
}

// observeBlock reports whether an association state means that the resource has the IPv6 block, and marks the resource as
// pending while that changes. EC2 lists former blocks for a while.
func observeBlock[M any](l *engine.Live[M], block *string, state string) bool {
	if strings.HasSuffix(state, "associating") && l.State == engine.Ready {
		l.State, l.Reason = engine.Pending, fmt.Sprintf("the IPv6 block %s is %s", aws.ToString(block), state)
	}
	return !slices.Contains([]string{"disassociating", "disassociated", "failing", "failed"}, state)
}

// without returns the elements of all that are not in some, or nil.
func without(all, some []string) (rest []string) {
	for _, element := range all {
		if !slices.Contains(some, element) {
			rest = append(rest, element)
		}
	}
	return rest
}

// arnOf builds the ARN of a resource for which EC2 returns none.
func arnOf(s *awsclient.Session, account, kind string, id *string) types.String {
	return types.StringValue(fmt.Sprintf("arn:%s:ec2:%s:%s:%s/%s", s.Partition, s.Region, account, kind, aws.ToString(id)))
}
