package discovery

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"math"
	"slices"
	"strings"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/aws/arn"
	"github.com/aws/aws-sdk-go-v2/service/dynamodb"
	"github.com/aws/aws-sdk-go-v2/service/kms"
	"github.com/aws/aws-sdk-go-v2/service/secretsmanager"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/imports"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tagrules"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
)

var (
	dynamoDBAPI = client("dynamodb", dynamodb.NewFromConfig)
	secretsAPI  = client("secretsmanager", secretsmanager.NewFromConfig)
)

// replication is what a service reports about a resource that may be replicated.
type replication struct {
	// set is the same for a resource and its replicas.
	set string
	// rank is lowest for the original.
	rank int64
}

// replicationChecks has a check for each kind of resource whose replicas have its ARN in other regions.
var replicationChecks = map[string]func(context.Context, *awsclient.Session, arn.ARN) (replication, error){
	"dynamodb:table":        tableReplication,
	"kms:key":               keyReplication,
	"secretsmanager:secret": secretReplication,
}

// Aliases takes tags by ARN. It maps each second ARN and each replica of a resource to the ARN under which the resource
// counts. An ARN that is inState counts itself.
//
// A restored or promoted copy has the same tags as a replica, so the service is asked wherever ARNs differ only in the
// region and have the same owner. If that fails, the ARN counts itself, and is in failed if it has ownership tags.
func Aliases(
	ctx context.Context, s *awsclient.Session, listing map[string]map[string]string, inState map[string]bool,
) (aliases map[string]string, failed map[string]error) {
	aliases, failed = tagrules.SecondARNs(listing), map[string]error{}
	maps.DeleteFunc(aliases, func(name, _ string) bool { return inState[name] })
	sets, _ := inParallel(ctx, possibleReplicas(listing), func(ctx context.Context, names []string) ([]member, error) {
		return describeMembers(ctx, s, names, inState), nil
	})
	for _, members := range sets {
		var originals []member
		for _, m := range members {
			n := slices.IndexFunc(originals, func(o member) bool {
				return (m.deleted || m.set == o.set) && tagrules.SameOwner(listing[m.name], listing[o.name])
			})
			switch {
			case m.err != nil && listing[m.name][markers.EstateKey] != "":
				failed[m.name] = m.err
			case m.err != nil:
			case n >= 0 && !inState[m.name]:
				aliases[m.name] = originals[n].name
			default:
				originals = append(originals, m)
			}
		}
	}
	return aliases, failed
}

// possibleReplicas returns the sets of ARNs that differ only in the region, without those that share their owner with
// no other.
func possibleReplicas(listing tagsByName) (sets [][]string) {
	byName := map[arn.ARN][]string{}
	for name := range listing {
		if a, _ := arn.Parse(name); replicationChecks[a.Service+":"+imports.Kind(a.Resource)] != nil {
			a.Region = ""
			byName[a] = append(byName[a], name)
		}
	}
	for _, all := range byName {
		related := slices.DeleteFunc(slices.Sorted(slices.Values(all)), func(name string) bool {
			return !slices.ContainsFunc(all, func(other string) bool {
				return other != name && tagrules.SameOwner(listing[name], listing[other])
			})
		})
		if len(related) > 0 {
			sets = append(sets, related)
		}
	}
	return sets
}

// member is one of a set of possible replicas.
type member struct {
	replication
	name string
	// deleted is set if only the tagging API still shows it.
	deleted bool
	err     error
}

// describeMembers returns the members of a set, beginning with those that should represent it.
func describeMembers(ctx context.Context, s *awsclient.Session, names []string, inState map[string]bool) (members []member) {
	for _, name := range names {
		a, _ := arn.Parse(name)
		r, err := replicationChecks[a.Service+":"+imports.Kind(a.Resource)](ctx, s.In(a.Region), a)
		m := member{replication: r, name: name, deleted: notFound(err)}
		switch {
		case m.deleted:
			m.set, m.rank = name, math.MaxInt64
		case err != nil:
			m.err = fmt.Errorf("checking whether %s is a replica: %w", name, err)
		case inState[name]:
			m.rank = math.MinInt64
		}
		members = append(members, m)
	}
	slices.SortStableFunc(members, func(a, b member) int { return cmp.Compare(a.rank, b.rank) })
	return members
}

// withPrimary returns the replication of a resource whose primary is in a region. "" is its own.
func withPrimary(a arn.ARN, region string) replication {
	if region == "" || region == a.Region {
		return replication{set: a.Region}
	}
	return replication{set: region, rank: 1}
}

func secretReplication(ctx context.Context, s *awsclient.Session, a arn.ARN) (replication, error) {
	out, err := secretsAPI(s).DescribeSecret(ctx, &secretsmanager.DescribeSecretInput{SecretId: aws.String(a.String())})
	if err != nil {
		return replication{}, err
	}
	return withPrimary(a, aws.ToString(out.PrimaryRegion)), nil
}

func keyReplication(ctx context.Context, s *awsclient.Session, a arn.ARN) (replication, error) {
	out, err := kmsAPI(s).DescribeKey(ctx, &kms.DescribeKeyInput{KeyId: aws.String(a.String())})
	if err != nil {
		return replication{}, err
	}
	if key := out.KeyMetadata; key != nil && key.MultiRegionConfiguration != nil && key.MultiRegionConfiguration.PrimaryKey != nil {
		return withPrimary(a, aws.ToString(key.MultiRegionConfiguration.PrimaryKey.Region)), nil
	}
	return withPrimary(a, ""), nil
}

// tableReplication ranks by age, because a global table has no primary.
func tableReplication(ctx context.Context, s *awsclient.Session, a arn.ARN) (replication, error) {
	name := strings.TrimPrefix(a.Resource, "table/")
	out, err := dynamoDBAPI(s).DescribeTable(ctx, &dynamodb.DescribeTableInput{TableName: &name})
	if err != nil || out.Table == nil {
		return withPrimary(a, ""), err
	}
	regions := []string{a.Region}
	for _, replica := range out.Table.Replicas {
		regions = append(regions, aws.ToString(replica.RegionName))
	}
	slices.Sort(regions)
	return replication{strings.Join(slices.Compact(regions), " "), aws.ToTime(out.Table.CreationDateTime).UnixMilli()}, nil
}
