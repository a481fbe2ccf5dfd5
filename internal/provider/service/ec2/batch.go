package ec2

import (
	"context"
	"iter"
	"slices"
	"strings"

	"github.com/aws/aws-sdk-go-v2/aws"
	ec2types "github.com/aws/aws-sdk-go-v2/service/ec2/types"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awslist"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tagging"
	"github.com/tofu-estate/terraform-provider-estate/internal/lib/batch"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/provider/engine"
	"github.com/tofu-estate/terraform-provider-estate/internal/provider/service"
)

// This file shares calls: the listings that serve several types, and those that follow concurrent creates. The latter use
// filters, because EC2 rejects a whole list of IDs if it does not know one of them yet.

// sharedListing makes one call for all types that list the same estates, until the next write. A narrower call is never
// shared, because the checks before a write must read AWS.
func sharedListing[T any](
	ctx context.Context, s *awsclient.Session,
	describe func(context.Context, *awsclient.Session, []string, ...ec2types.Filter) iter.Seq2[T, error], ids []string, by []ec2types.Filter,
) iter.Seq2[T, error] {
	if awslist.IsNarrow(ids, by) {
		return describe(ctx, s, ids, by...)
	}
	name := "estates"
	for _, f := range by {
		name += " " + strings.Join(f.Values, " ")
	}
	return func(yield func(T, error) bool) {
		all, err := awsclient.Memo(s, name, func() ([]T, error) { return awsclient.All(describe(ctx, s, nil, by...)) })
		if err != nil {
			var none T
			yield(none, err)
			return
		}
		for _, item := range all {
			if !yield(item, nil) {
				return
			}
		}
	}
}

// idsAtOnce is how many resources share a call.
const idsAtOnce = 100

func batchLimits() batch.Limits { return batch.Limits{Size: idsAtOnce, Wait: service.BatchWait} }

// owner is the values of tofu-estate and tofu-address.
type owner struct{ estate, address string }

// listInBatch yields the resources with an owner's tags.
func (r reader[T, M]) listInBatch(ctx context.Context, s *awsclient.Session, of owner) iter.Seq2[engine.Live[M], error] {
	call := func(ctx context.Context, owners []owner) (map[owner][]engine.Live[M], error) {
		var estates, addresses []string
		for _, o := range owners {
			estates, addresses = append(estates, o.estate), append(addresses, o.address)
		}
		slices.Sort(addresses)
		by := append(tagFilters(markers.Filter{Estates: slices.Compact(estates)}), engine.Filter{Name: "tag:" + markers.AddressKeys[0], Values: addresses})
		out := map[owner][]engine.Live[M]{}
		return out, awsclient.Each(r.listBy(ctx, s, by), func(l engine.Live[M]) {
			o := owner{l.Tags[markers.EstateKey], l.Tags[markers.AddressKeys[0]]}
			out[o] = append(out[o], l)
		})
	}
	return func(yield func(engine.Live[M], error) bool) {
		found, err := awsclient.Kept[batch.Group[owner, []engine.Live[M]]](s).Do(ctx, of, batchLimits(), call)
		if err != nil {
			yield(engine.Live[M]{}, err)
			return
		}
		for _, l := range found {
			if !yield(l, nil) {
				return
			}
		}
	}
}

// rulesInBatch returns the rules of a security group.
func rulesInBatch(ctx context.Context, s *awsclient.Session, group string) ([]ec2types.SecurityGroupRule, error) {
	type ruleReads struct {
		batch.Group[string, []ec2types.SecurityGroupRule]
	}
	return awsclient.Kept[ruleReads](s).Do(ctx, group, batchLimits(),
		func(ctx context.Context, groups []string) (map[string][]ec2types.SecurityGroupRule, error) {
			out := map[string][]ec2types.SecurityGroupRule{}
			return out, awsclient.Each(rules(ctx, s, groups...), func(r ec2types.SecurityGroupRule) {
				out[aws.ToString(r.GroupId)] = append(out[aws.ToString(r.GroupId)], r)
			})
		})
}

// clearPendingInBatch reports whether a shared call has removed tofu-pending. If not, the caller makes its own call,
// so that it never gets another resource's error.
func clearPendingInBatch(ctx context.Context, s *awsclient.Session, id string) bool {
	type removals struct{ batch.Group[string, bool] }
	done, err := awsclient.Kept[removals](s).Do(ctx, id, batchLimits(), func(ctx context.Context, ids []string) (map[string]bool, error) {
		if len(ids) == 1 {
			return nil, nil
		}
		out := map[string]bool{}
		for _, id := range ids {
			out[id] = true
		}
		return out, tagging.WriteEC2(ctx, s, ids, nil, []string{markers.PendingKey})
	})
	return done && err == nil
}
