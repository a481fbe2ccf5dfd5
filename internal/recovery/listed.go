package recovery

import (
	"context"
	"errors"
	"fmt"
	"slices"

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
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration"
)

// listedSession stands for both providers where neither is installed. It finds resources in a listing, and derives the
// IDs of untaggable ones from their arguments, without checking that they exist.
type listedSession struct {
	finder
	session  *awsclient.Session
	beforeV6 bool
	// parents has the results of parentsOf.
	parents memo.Cache
}

// listedSessions returns a function that gives an instance the session of its provider block's account and region.
func listedSessions(r *run, o ImportOptions, all []inventory.Listed) func(configuration.ResourceInstance) (*listedSession, error) {
	var sessions memo.Cache
	return func(i configuration.ResourceInstance) (*listedSession, error) {
		access := inventory.Access{Session: all[0].Session}
		if o.Access != nil {
			access = o.Access(i)
		}
		if access.Err != nil {
			return nil, access.Err
		}
		s := access.Session
		n := slices.IndexFunc(all, func(l inventory.Listed) bool { return l.Session.Account == s.Account })
		if n < 0 {
			return nil, fmt.Errorf("the account %s was not listed; use -state-out", s.Account)
		}
		return memo.Value(&sessions, s.Account+" "+s.Region, func() *listedSession { return newListedSession(r, o, s, all[n].Listing) }), nil
	}
}

func newListedSession(r *run, o ImportOptions, session *awsclient.Session, listing inventory.Listing) *listedSession {
	home := arn.ARN{Partition: session.Partition, Region: session.Region, AccountID: session.Account}
	s := &listedSession{finder: finder{run: r}, session: session, beforeV6: o.BeforeV6}
	s.Source, s.Estates = discovery.NewSnapshot(home, listing.Tags, listing.Unlisted), o.estates()
	return s
}

func (s *listedSession) providerConfig() tfvalue.Object {
	previous, _ := msgpack.Marshal(s.Estates) // strings always encode
	return tfvalue.Object{ownership.EstateArgument: tfvalue.EncodeString(s.run.Estate), ownership.PreviousEstatesArgument: previous}
}

func (s *listedSession) open() (*awsclient.Session, error) { return s.session, nil }

func (*listedSession) close() {}

const defaultRouteTable = "aws_default_route_table"

func (s *listedSession) query(i *instance) discovery.Query {
	q := discovery.Query{Type: i.Address.Type, Address: i.taggedAddress(), Config: i.trusted, Region: s.RegionOf(i.trusted)}
	if q.Type == defaultRouteTable { // other resources refer to it by its own ID, which is not its import ID
		q.Type = "aws_route_table"
	}
	return q
}

func (s *listedSession) find(ctx context.Context, i *instance) (*found, error) {
	q, result := s.resolveTagged(ctx, i, s.query(i))
	switch {
	case len(result.Matches) == 0 && isOfListing(result.Reason):
		return nil, deniedListing("its type", result.Reason)
	case len(result.Matches) == 0:
		p := notFound(i, sentence(result.Reason))
		p.brief = result.Reason.Error()
		return nil, p
	case !result.Matches[0].Derived:
		return s.chooseTagged(i, q, result.Matches)
	}
	f, row := &found{Resource: result.Matches[0], method: ByArguments, shareable: true}, s.Describe(q.Type)
	if id := discovery.ParentID(row, q.Config); row.Parent != "" && id != "" {
		if _, err := s.Source.List(ctx, row.Parent, q.Region); err != nil {
			return nil, deniedListing("its parent, whose tags show its owner,", err)
		}
		err := s.judgeByParent(i, f, id, s.parentsOf(ctx, row.Parent, q.Region)[id])
		if p, ok := errors.AsType[*problem](err); ok && p.ofSharedParent {
			p.brief = fmt.Sprintf("%s; if this state managed it all the same, add an import block with the ID %s",
				clause(p.reason), s.RegionalID(q.Type, f.ImportID, q.Region))
		}
		return f, err
	}
	return f, nil
}

// deniedListing is for an instance whose resource, or its owner, a denied listing may hide.
func deniedListing(what string, err error) *problem {
	p := missing(Unreadable, sentence(err), mayDuplicate, deniedChoice)
	p.brief = fmt.Sprintf("the listing of %s was denied, so it may exist and an apply could create it a second time; allow the "+
		"call and run recover again, or add an import block (%s)", what, err)
	return p
}

// parentsOf returns the ownership tags of a type's listed resources in a region, by import ID and by ARN. Most APIs
// list only this estate's resources, so the parents of other estates are mostly missing.
func (s *listedSession) parentsOf(ctx context.Context, typeName, region string) map[string]map[string]string {
	return memo.Value(&s.parents, typeName+" "+region, func() map[string]map[string]string {
		home, _ := s.Source.Home(region)                   // a snapshot always has one
		listing, _ := s.Source.List(ctx, typeName, region) // find has checked the error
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

// restore returns what the listing shows, for the evaluation of references.
func (*listedSession) restore(_ context.Context, i *instance) (*restored, error) {
	return &restored{value: i.found.State}, nil
}

// importID returns the ID for an import block.
func (s *listedSession) importID(ctx context.Context, a markers.Address, resource *discovery.Resource) (string, error) {
	switch {
	case a.Type == defaultRouteTable:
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

func (s *listedSession) vpcOfRouteTable(ctx context.Context, table *discovery.Resource) (string, error) {
	name, _ := arn.Parse(table.ARN) // listings contain only ARNs
	regional := s.session.In(name.Region)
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
