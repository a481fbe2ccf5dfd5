// Package ec2 describes the resource types of the EC2 API: VPCs with their subnets, security groups and internet
// gateways, and Elastic IP addresses. This file holds what they share.
package ec2

import (
	"context"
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
		"InvalidInternetGatewayID.NotFound", "InvalidSecurityGroupID.NotFound")
}

// busyDependency waits for what still hangs on the object.
func busyDependency(err error) bool { return awsclient.HasCode(err, "DependencyViolation") }

// vpcNotVisibleYet tells whether a call does not know the VPC: one that was made a moment ago is not known everywhere.
func vpcNotVisibleYet(err error) bool { return awsclient.HasCode(err, "InvalidVpcID.NotFound") }

// Tags writes the tags of everything that the EC2 API makes, by id. EC2 has a code for each kind of object that does not exist.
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

// tagSpecification is the tags of a create call.
func tagSpecification(kind ec2types.ResourceType, tags markers.Tags) []ec2types.TagSpecification {
	return []ec2types.TagSpecification{{ResourceType: kind, Tags: awsclient.TagList[ec2types.Tag](tags)}}
}

// reader reads a type: by one of EC2's Describe calls, with ids or filters, and by what an item of its answer shows.
type reader[T, M any] struct {
	describe func(ctx context.Context, s *awsclient.Session, ids []string, by ...ec2types.Filter) iter.Seq2[T, error]
	convert  func(*awsclient.Session, T) engine.Live[M]
	// fillAll adds what other calls tell of many objects at once. Optional.
	fillAll func(ctx context.Context, s *awsclient.Session, live []*engine.Live[M]) error
}

// resourceType makes a type that is read so.
func (r reader[T, M]) resourceType(t engine.ResourceType[M]) engine.Type {
	t.Tier, t.Tags, t.Get, t.List, t.Search = engine.Marked, Tags, r.get, r.list, r.search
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

// search hands on the filters of a data source: they are EC2's own.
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
func (r reader[T, M]) converted(ctx context.Context, s *awsclient.Session, items iter.Seq2[T, error]) iter.Seq2[engine.Live[M], error] {
	found := awsclient.Map(items, func(item T) (engine.Live[M], error) { return r.current(s, item), nil })
	if r.fillAll == nil {
		return found
	}
	return service.FillAll(found, func(all []*engine.Live[M]) error { return r.fillAll(ctx, s, all) })
}

// tagFilters are the filters of a listing: the estates and the address that are asked for, or everything. Neither names of
// estates nor escaped addresses hold the characters that EC2 takes for wildcards.
func tagFilters(f markers.Filter) (by []engine.Filter) {
	if len(f.Estates) > 0 {
		by = append(by, engine.Filter{Name: "tag:" + markers.EstateKey, Values: f.Estates})
	}
	if f.Address != "" {
		by = append(by, engine.Filter{Name: "tag:" + markers.AddressKeys[0], Values: []string{f.Address}})
	}
	return by
}

// changedValue returns the planned value for a request, nil where the plan leaves things as they are or to EC2.
func changedValue(prior, plan types.String) *string {
	if plan.ValueString() == prior.ValueString() {
		return nil
	}
	return attrs.Ptr(plan)
}

// changedBlock is the IPv6 block that the plan names, nil where it is the present one or left to EC2.
func changedBlock(prior, plan attrs.CIDR) *string {
	if same, _ := plan.StringSemanticEquals(context.Background(), prior); same {
		return nil
	}
	return attrs.Ptr(plan)
}

// observeBlock tells whether an object has an IPv6 block, by the state of their association, and notes that a change of it is on its
// way. Old blocks show for a while.
func observeBlock[M any](l *engine.Live[M], block *string, state string) bool {
	if strings.HasSuffix(state, "associating") && l.State == engine.Ready {
		l.State, l.Reason = engine.Pending, fmt.Sprintf("the IPv6 block %s is %s", aws.ToString(block), state)
	}
	return !slices.Contains([]string{"disassociating", "disassociated", "failing", "failed"}, state)
}

// arnOf is the ARN of an object with which EC2 tells none.
func arnOf(s *awsclient.Session, account, kind string, id *string) types.String {
	return types.StringValue(fmt.Sprintf("arn:%s:ec2:%s:%s:%s/%s", s.Partition, s.Region, account, kind, aws.ToString(id)))
}
