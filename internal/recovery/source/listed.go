package source

import (
	"cmp"
	"context"
	"errors"
	"fmt"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/aws/arn"
	"github.com/vmihailenco/msgpack/v5"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awslist"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awstypes"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/discovery"
	"github.com/tofu-estate/terraform-provider-estate/internal/inventory"
	"github.com/tofu-estate/terraform-provider-estate/internal/lib/memo"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/graph"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/match"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/problem"
)

// Listed stands for both providers where neither is installed. It finds resources in a listing, and derives the
// IDs of untaggable ones from their arguments, without checking that they exist.
type Listed struct {
	finder
	withoutProvider
	account  *awsclient.Session
	beforeV6 bool
	// parents has the results of parentsOf.
	parents memo.Cache
}

// NewListed returns the source for an account and a region. beforeV6 is set if hashicorp/aws is older than version 6.
func NewListed(fetcher *Fetcher, session *awsclient.Session, listing inventory.Listing, estates []string, beforeV6 bool) *Listed {
	home := arn.ARN{Partition: session.Partition, Region: session.Region, AccountID: session.Account}
	previous, _ := msgpack.Marshal(estates) // strings always encode
	config := tfvalue.Object{ownership.EstateArgument: tfvalue.EncodeString(fetcher.Estate), ownership.PreviousEstatesArgument: previous}
	s := &Listed{account: session, beforeV6: beforeV6}
	s.block = fetcher.newBlock(config, func() (*awsclient.Session, error) { return session, nil })
	s.Source, s.Estates = discovery.NewSnapshot(home, listing.Tags, listing.Unlisted), estates
	return s
}

// Close implements Source.
func (*Listed) Close() {}

// DefaultRouteTable is the type that is read by its own ID, and imported by that of its VPC.
const DefaultRouteTable = "aws_default_route_table"

func (s *Listed) query(i *graph.Instance) discovery.Query {
	q := discovery.Query{Type: i.Address.Type, Address: i.TaggedAddress(), Config: i.Known, Region: s.RegionOf(i.Known)}
	if q.Type == DefaultRouteTable { // other resources refer to it by its own ID, which is not its import ID
		q.Type = "aws_route_table"
	}
	return q
}

// Find implements Source. Only tags are proof.
func (s *Listed) Find(ctx context.Context, i *graph.Instance, _ Proof) (*graph.Found, error) {
	q, result := s.resolveTagged(ctx, i, s.query(i))
	switch {
	case len(result.Matches) == 0 && isOfListing(result.Reason):
		return nil, deniedListing("its type", result.Reason)
	case len(result.Matches) == 0:
		p := problem.NoResource(i.Address.Type, problem.Sentence(result.Reason))
		p.Brief, p.HasUntagged = result.Reason.Error(), len(result.Untagged) > 0 || errors.Is(result.Reason, discovery.ErrNameTaken)
		return nil, p
	case !result.Matches[0].Derived:
		return s.chooseTagged(i, q, result.Matches)
	}
	f, row := foundBy(match.ByArguments, result.Matches[0]), s.Describe(q.Type)
	f.Match.IsShareable = true
	if id := discovery.ParentID(row, q.Config); row.Parent != "" && id != "" {
		if _, err := s.Source.List(ctx, row.Parent, q.Region); err != nil {
			return nil, deniedListing("its parent, whose tags show its owner,", err)
		}
		err := s.judgeByParent(i, f, id, s.parentsOf(ctx, row.Parent, q.Region)[id])
		if p := problem.In(err); p != nil && p.OfSharedParent {
			p.Brief = fmt.Sprintf("%s; if this state managed it all the same, add an import block with the ID %s",
				problem.Clause(p.Reason), s.RegionalID(q.Type, f.ImportID, q.Region))
		}
		return f, err
	}
	return f, nil
}

// deniedListing is for an instance whose resource, or its owner, a denied listing may hide.
func deniedListing(what string, err error) *problem.Problem {
	p := problem.LeftOut(problem.Unreadable, problem.Sentence(err), problem.MayDuplicate, problem.DeniedChoice())
	p.Brief = fmt.Sprintf("the listing of %s was denied, so it may exist and an apply could create it a second time; allow the "+
		"call and run recover again, or add an import block (%s)", what, err)
	return p
}

// parentsOf returns the ownership tags of a type's listed resources in a region, by import ID and by ARN. Most APIs
// list only this estate's resources, so the parents of other estates are mostly missing.
func (s *Listed) parentsOf(ctx context.Context, typeName, region string) map[string]map[string]string {
	return memo.Value(&s.parents, typeName+" "+region, func() map[string]map[string]string {
		home, _ := s.Source.Home(region)                   // a snapshot always has one
		listing, _ := s.Source.List(ctx, typeName, region) // Find has checked the error
		out := map[string]map[string]string{}
		for name, tags := range listing.Tags {
			a, _ := arn.Parse(name)
			id, err := discovery.ImportID(typeName, name, home.AccountID, nil)
			if out[name] = tags; err == nil && (a.Region == "" || a.Region == home.Region) {
				out[id] = tags
			}
		}
		return out
	})
}

// Restore returns what the listing shows, for the evaluation of references.
func (*Listed) Restore(_ context.Context, _ *graph.Instance, f *graph.Found) (*graph.Entry, error) {
	return &graph.Entry{Value: f.State}, nil
}

// importID returns the ID of a resource for an import block.
func (s *Listed) importID(ctx context.Context, a markers.Address, resource *discovery.Resource) (string, error) {
	switch {
	case a.Type == DefaultRouteTable:
		return s.vpcOfRouteTable(ctx, resource)
	case awstypes.Of(a.Type).Version5ARN != "" && s.beforeV6:
		return resource.ARN, nil
	case a.Type == "aws_default_vpc" && s.beforeV6:
	case a.Type == "aws_default_vpc":
		// While it is not in the state its ID is unknown, and a plan would replace the resources in it.
		return "", fmt.Errorf("it is %s, but importing it crashes hashicorp/aws 6; use -state-out, or adopt it "+
			"before you add the import blocks: apply -target='%s'", resource.ImportID, a)
	case awstypes.Of(a.Type).NoImport, awstypes.Of(a.Type).RejectsImport:
		return "", fmt.Errorf("it is %s, but its type cannot be imported; use -state-out", resource.ImportID)
	}
	return resource.ImportID, nil
}

func (s *Listed) vpcOfRouteTable(ctx context.Context, table *discovery.Resource) (string, error) {
	name, _ := arn.Parse(table.ARN) // listings contain only ARNs
	regional := s.account.In(name.Region)
	return awsclient.Memo(regional, "VPC of "+table.ImportID, func() (string, error) {
		for t, err := range awslist.RouteTables(ctx, regional, nil, awsclient.EC2Filter("route-table-id", table.ImportID)) {
			if err != nil {
				return "", fmt.Errorf("its import ID is the VPC of %s, which could not be read: %s", table.ImportID, awsclient.Message(err))
			}
			if aws.ToString(t.RouteTableId) == table.ImportID {
				return aws.ToString(t.VpcId), nil
			}
		}
		return "", fmt.Errorf("%s no longer exists", table.ImportID)
	})
}

// ImportID returns the ID for the import block of an instance, and whether that is only derived from its arguments. If the
// instance has no resource, the error has the problem as a clause.
func (s *Listed) ImportID(ctx context.Context, i *graph.Instance) (id string, isDerived bool, err error) {
	q := s.query(i)
	if p := i.Problem(); i.Found() == nil {
		return "", s.Describe(q.Type).Untaggable(), errors.New(cmp.Or(p.Brief, problem.Clause(p.Reason)))
	}
	if id, err = s.importID(ctx, i.Address, i.Found().Resource); err != nil {
		return "", false, err
	}
	return s.RegionalID(q.Type, id, q.Region), i.Found().Derived, nil
}

// withoutProvider has the methods of a Source that need a provider for AWS. No rule asks for them without a CLI, or for a Named instance.
type withoutProvider struct{}

// Imported implements Source.
func (withoutProvider) Imported(context.Context, *graph.Instance) (*graph.Found, error) {
	return nil, discovery.ErrUnsupported
}

// Target implements Source.
func (withoutProvider) Target(*graph.Instance, *graph.Found) Target { return Target{} }

func (withoutProvider) list(context.Context, *graph.Instance) (*match.Listing, error) {
	return nil, discovery.ErrUnsupported
}

func (withoutProvider) listSimilar(context.Context, *graph.Instance) (*match.Listing, error) {
	return nil, discovery.ErrUnsupported
}

func (withoutProvider) readListed(context.Context, *graph.Instance, *match.Listed) (*graph.Found, error) {
	return nil, discovery.ErrUnsupported
}

func (withoutProvider) readReferenced(context.Context, *graph.Instance, string) (*graph.Found, error) {
	return nil, discovery.ErrUnsupported
}

func (withoutProvider) allTags(context.Context, *graph.Instance, []*discovery.Resource) ([]map[string]string, error) {
	return nil, discovery.ErrUnsupported
}

func (withoutProvider) isManagedByAWS(context.Context, *graph.Instance, *graph.Found) (bool, error) {
	return false, discovery.ErrUnsupported
}
