package ec2

import (
	"cmp"
	"context"
	"fmt"
	"iter"
	"regexp"
	"strings"
	"time"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/service/ec2"
	ec2types "github.com/aws/aws-sdk-go-v2/service/ec2/types"
	"github.com/hashicorp/terraform-plugin-framework/resource/schema"
	"github.com/hashicorp/terraform-plugin-framework/types"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/provider/attrs"
	"github.com/tofu-estate/terraform-provider-estate/internal/provider/engine"
)

type tableAssociation struct {
	AssociationID types.String `tfsdk:"association_id"`
	GatewayID     types.String `tfsdk:"gateway_id"`
	RouteTableID  types.String `tfsdk:"route_table_id"`
	SubnetID      types.String `tfsdk:"subnet_id"`
}

// RouteTableAssociation is the route table that a subnet or a gateway uses.
var RouteTableAssociation = engine.Of(engine.ResourceType[tableAssociation]{
	Name:    "route_table_association",
	Service: "VPC",
	Doc: `The association of a subnet, or of a gateway, with a route table.

A subnet or gateway has one association at most, so its ID is also the ` + "`id`" + ` of this resource, and its ownership tags
protect the association. The ID that EC2 assigns is in ` + "`association_id`" + `. A create adopts an association with the same
table, and fails if there is one with another table, unless ` + "`on_existing = \"adopt\"`" + ` is set.`,
	Tier:     engine.Untaggable,
	Identity: []engine.Part{{Attr: "subnet_id", Optional: true}, {Attr: "gateway_id", Optional: true}},
	ImportID: regexp.MustCompile(`^(?:(subnet-[^/]+)|([iv]gw-[^/]+))(?:/rtb-.+)?$`), // hashicorp/aws requires the table
	IDFormat: "SUBNET_OR_GATEWAY_ID",
	Attrs: map[string]schema.Attribute{
		"association_id": attrs.ComputedString("ID that EC2 has assigned to the association. It changes with the route table."),
		"gateway_id":     attrs.OptionalString("ID of the internet gateway or virtual private gateway.", attrs.NotEmpty()),
		"route_table_id": attrs.RequiredString("ID of the route table.", attrs.NotEmpty()),
		"subnet_id":      attrs.OptionalString("ID of the subnet.", attrs.NotEmpty(), attrs.ExactlyOneOf("gateway_id")),
	},
	Timeouts: engine.Timeouts{Create: 5 * time.Minute, Update: 2 * time.Minute, Delete: 5 * time.Minute},
	Get:      getAssociation,
	List: func(ctx context.Context, s *awsclient.Session, f markers.Filter) iter.Seq2[engine.Live[tableAssociation], error] {
		return listFromTables(ctx, s, f, liveAssociations)
	},
	Create:           createAssociation,
	Updates:          []engine.Update[tableAssociation]{{Attrs: []string{"route_table_id"}, Recomputes: []string{"association_id"}, Apply: moveAssociation}},
	UpdateRecreates:  true,
	Delete:           deleteAssociation,
	ParentType:       "subnet",
	Parents:          associationParents,
	IsAlreadyExists:  func(err error) bool { return awsclient.HasCode(err, "Resource.AlreadyAssociated") },
	IsParentNotFound: notVisibleYet,
})

func getAssociation(ctx context.Context, s *awsclient.Session, k engine.Key) (engine.Live[tableAssociation], error) {
	by := awsclient.EC2Filter("association.subnet-id", k[0])
	if k[0] == "" {
		by = awsclient.EC2Filter("association.gateway-id", k[1])
	}
	for table, err := range routeTables(ctx, s, nil, by) {
		if err != nil {
			return engine.Live[tableAssociation]{}, err
		}
		for _, l := range liveAssociations(table) {
			if l.Key.String() == k.String() {
				return l, nil
			}
		}
	}
	return engine.Live[tableAssociation]{}, fmt.Errorf("%w: %s is not associated with a route table", engine.ErrNotFound, cmp.Or(k...))
}

// liveAssociations omits the association of a main table with its VPC, and those that EC2 lists although they have ended.
func liveAssociations(table ec2types.RouteTable) (out []engine.Live[tableAssociation]) {
	for _, a := range table.Associations {
		l := engine.Live[tableAssociation]{
			Key: engine.Key{aws.ToString(a.SubnetId), aws.ToString(a.GatewayId)}, Owner: aws.ToString(table.OwnerId),
			Model: tableAssociation{
				AssociationID: attrs.String(a.RouteTableAssociationId), GatewayID: attrs.String(a.GatewayId),
				RouteTableID: attrs.String(table.RouteTableId), SubnetID: attrs.String(a.SubnetId),
			},
		}
		switch status := cmp.Or(a.AssociationState, &ec2types.RouteTableAssociationState{}); status.State {
		case ec2types.RouteTableAssociationStateCodeDisassociated, ec2types.RouteTableAssociationStateCodeDisassociating:
			continue
		case ec2types.RouteTableAssociationStateCodeAssociating:
			l.State, l.Reason = engine.Pending, "the route table is being associated"
		case ec2types.RouteTableAssociationStateCodeFailed:
			l.State, l.Reason = engine.Failed, aws.ToString(status.StatusMessage)
		}
		if cmp.Or(l.Key...) != "" {
			out = append(out, l)
		}
	}
	return out
}

// associationParents returns nothing for a virtual private gateway, which is not a native type.
func associationParents(ctx context.Context, s *awsclient.Session, k engine.Key) ([]engine.Parent, error) {
	switch {
	case k[0] != "":
		return subnetReader.parent(ctx, s, "subnet", k[0])
	case strings.HasPrefix(k[1], "igw-"):
		return gatewayReader.parent(ctx, s, "internet_gateway", k[1])
	}
	return nil, nil
}

func createAssociation(ctx context.Context, s *awsclient.Session, plan *tableAssociation, _ markers.Tags, _ engine.Token) (engine.Key, error) {
	in := &ec2.AssociateRouteTableInput{}
	attrs.ToAWS(in, plan)
	_, err := awsclient.EC2(s).AssociateRouteTable(ctx, in)
	return engine.Key{plan.SubnetID.ValueString(), plan.GatewayID.ValueString()}, err
}

// moveAssociation changes the table in one call, so that the subnet never falls back to the main table.
func moveAssociation(ctx context.Context, s *awsclient.Session, k engine.Key, prior, plan *tableAssociation) error {
	_, err := awsclient.EC2(s).ReplaceRouteTableAssociation(ctx, &ec2.ReplaceRouteTableAssociationInput{
		AssociationId: attrs.Ptr(prior.AssociationID), RouteTableId: attrs.Ptr(plan.RouteTableID),
	})
	if !awsclient.HasCode(err, "InvalidAssociationID.NotFound") {
		return err
	}
	// The response to an earlier attempt was lost, or the association ended with its previous table.
	if now, err := getAssociation(ctx, s, k); err == nil && now.Model.RouteTableID.Equal(plan.RouteTableID) {
		return nil
	}
	_, err = createAssociation(ctx, s, plan, nil, "")
	return err
}

// deleteAssociation leaves an association with another table alone: someone has replaced this one since the refresh.
func deleteAssociation(ctx context.Context, s *awsclient.Session, k engine.Key, prior *tableAssociation) error {
	now, err := getAssociation(ctx, s, k)
	switch {
	case err != nil:
		return err
	case !now.Model.RouteTableID.Equal(prior.RouteTableID):
		return engine.ErrRemains
	}
	return disassociate(ctx, s, attrs.Ptr(now.Model.AssociationID))
}

func disassociate(ctx context.Context, s *awsclient.Session, id *string) error {
	_, err := awsclient.EC2(s).DisassociateRouteTable(ctx, &ec2.DisassociateRouteTableInput{AssociationId: id})
	return absent(err)
}
