package inventory

import (
	"context"
	"fmt"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/aws/arn"
	"github.com/aws/aws-sdk-go-v2/service/ec2"
	"github.com/zclconf/go-cty/cty"
	ctyjson "github.com/zclconf/go-cty/cty/json"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awstypes"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream"
	"github.com/tofu-estate/terraform-provider-estate/internal/discovery"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/addrs"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfstate"
)

// Recovery finds the import IDs of the resources that a state has lost. It starts no provider.
type Recovery struct {
	ownership.Owner
	Session *awsclient.Session
	// BeforeV6 is set if the configuration is known to use a release of hashicorp/aws before version 6.
	BeforeV6 bool
}

// Import is the import ID of an instance, or the reason why it has none.
type Import struct {
	Address string `json:"address"`
	ID      string `json:"id,omitempty"`
	// Derived is set for an untaggable resource. Its ID comes from its arguments, and it may not exist.
	Derived bool   `json:"derived,omitempty"`
	Why     string `json:"why,omitempty"`
}

const defaultRouteTable = "aws_default_route_table"

// Find returns the instances that are in the configuration but not in the state, in the order of "state list". Other
// blocks refer to the resources that it finds, so it evaluates the configuration until it finds no more, or ctx ends.
func (r Recovery) Find(ctx context.Context, e *configuration.Evaluation, s *tfstate.State, live Listing) []Import {
	known, inState := stateValues(s)
	seen := func(_ *configuration.Resource, address string) map[string]cty.Value { return known[address] }
	home := arn.ARN{Partition: r.Session.Partition, Region: r.Session.Region, AccountID: r.Session.Account}
	resolver := &discovery.Resolver{Source: discovery.NewSnapshot(home, live.Tags, live.Unlisted), Estates: []string{r.Estate}}
	for {
		var out []Import
		before, listing := len(known), e.Supposing(configuration.Supposed{Seen: seen}).List()
		for _, i := range listing.Instances {
			if ctx.Err() != nil {
				return nil
			}
			if i.Mode != addrs.Managed || !IsAWSType(i.Address.Type) || inState[i.String()] {
				continue
			}
			found, resource := r.resolve(ctx, resolver, i)
			if resource != nil {
				known[found.Address] = resource.KnownStrings()
			}
			out = append(out, found)
		}
		if len(known) > before {
			continue
		}
		for _, u := range listing.Unsettled {
			if u.Mode == addrs.Managed {
				out = append(out, Import{Address: u.Block, Why: "only a plan can determine its instances; use -state-out"})
			}
		}
		return out
	}
}

// stateValues returns the attributes of a state's instances, and the set of their addresses.
func stateValues(s *tfstate.State) (values map[string]map[string]cty.Value, inState map[string]bool) {
	values, inState = map[string]map[string]cty.Value{}, map[string]bool{}
	for _, o := range s.Objects {
		inState[o.String()] = true
		var v ctyjson.SimpleJSONValue
		if o.Deposed == "" && v.UnmarshalJSON(o.Attributes) == nil && v.Type().IsObjectType() {
			values[o.String()] = v.AsValueMap()
		}
	}
	return values, inState
}

// resolve looks up one instance. It returns the resource if that is this state's, even if it cannot be imported.
func (r Recovery) resolve(
	ctx context.Context, resolver *discovery.Resolver, i configuration.ResourceInstance,
) (Import, *discovery.Resource) {
	out := Import{Address: i.String()}
	arguments := map[string]cty.Value{}
	for name := range i.Resource.Args {
		value, _ := i.Module.Argument(i.Resource, i.Repetition, name)
		arguments[name], _ = value.UnmarkDeep()
	}
	config, err := upstream.FromArguments(arguments)
	if err != nil {
		out.Why = "its arguments cannot be evaluated: " + err.Error()
		return out, nil
	}
	q := discovery.Query{Type: i.Address.Type, Address: i.Address, Config: config, Region: resolver.RegionOf(config)}
	if q.Type == defaultRouteTable { // other resources refer to it by its own ID, which is not its import ID
		q.Type = "aws_route_table"
	}
	result := resolver.Resolve(ctx, q)
	if result.Status != discovery.Found {
		out.Derived, out.Why = resolver.Describe(q.Type).Untaggable(), result.Reason.Error()
		return out, nil
	}
	resource := result.Resource
	if location := markers.BindingLocation(resource.Binding()); location != "" && !r.Location.Is(location) && !r.Anywhere {
		out.Why = fmt.Sprintf("%s is managed by the state at %s, and this one is at %s; if that state no longer exists, "+
			"add -anywhere", resource.ARN, location, r.Location.ID)
		return out, nil
	}
	if id, err := r.importID(ctx, i.Address, resource); err != nil {
		out.Why = err.Error()
	} else {
		out.ID, out.Derived = resolver.RegionalID(q.Type, id, q.Region), resource.Derived
	}
	return out, resource
}

// importID returns the ID for an import block.
func (r Recovery) importID(ctx context.Context, a markers.Address, resource *discovery.Resource) (string, error) {
	switch {
	case a.Type == defaultRouteTable:
		return r.vpcOfRouteTable(ctx, resource)
	case a.Type == "aws_default_vpc" && r.BeforeV6:
	case a.Type == "aws_default_vpc":
		// While it is not in the state its ID is unknown, and a plan would replace the resources in it.
		return "", fmt.Errorf("it is %s, but importing it crashes hashicorp/aws 6; use -state-out, or adopt it "+
			"before you add the import blocks: apply -target='%s'", resource.ImportID, a)
	case awstypes.Of(a.Type).NoImport:
		return "", fmt.Errorf("it is %s, but its type cannot be imported; use -state-out", resource.ImportID)
	}
	return resource.ImportID, nil
}

func (r Recovery) vpcOfRouteTable(ctx context.Context, table *discovery.Resource) (string, error) {
	name, _ := arn.Parse(table.ARN) // listings contain only ARNs
	s := r.Session.In(name.Region)
	return awsclient.Memo(s, "VPC of "+table.ImportID, func() (string, error) {
		out, err := awsclient.EC2(s).DescribeRouteTables(ctx, &ec2.DescribeRouteTablesInput{RouteTableIds: []string{table.ImportID}})
		if err != nil {
			return "", fmt.Errorf("its import ID is the VPC of %s, which could not be read: %s", table.ImportID, awsclient.Message(err))
		}
		if len(out.RouteTables) == 0 {
			return "", fmt.Errorf("%s no longer exists", table.ImportID)
		}
		return aws.ToString(out.RouteTables[0].VpcId), nil
	})
}
