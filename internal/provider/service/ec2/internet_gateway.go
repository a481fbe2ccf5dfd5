package ec2

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/service/ec2"
	ec2types "github.com/aws/aws-sdk-go-v2/service/ec2/types"
	"github.com/hashicorp/terraform-plugin-framework/resource/schema"
	"github.com/hashicorp/terraform-plugin-framework/types"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awslist"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/provider/attrs"
	"github.com/tofu-estate/terraform-provider-estate/internal/provider/engine"
)

type internetGateway struct {
	ARN     types.String `tfsdk:"arn"`
	OwnerID types.String `tfsdk:"owner_id"`
	VpcID   types.String `tfsdk:"vpc_id"`
}

// InternetGateway connects a VPC to the internet.
var InternetGateway = gatewayReader.resourceType(engine.ResourceType[internetGateway]{
	Name:    "internet_gateway",
	Service: "VPC",
	Doc: `An internet gateway: connects a VPC to the internet.

It is attached to the VPC that ` + "`vpc_id`" + ` names, and moves when that changes. Where it is not configured, an attachment
created elsewhere is shown and left alone. EC2 detaches a gateway only when no public address of the VPC is in use: what
has one should depend on the gateway, so that it is destroyed first.`,
	Attrs: map[string]schema.Attribute{
		"arn":      attrs.ComputedString("ARN of the internet gateway."),
		"owner_id": attrs.ComputedString("Account that owns the internet gateway."),
		"vpc_id":   attrs.OptionalComputedString("ID of the VPC to attach to.", attrs.NotEmpty()),
	},
	Timeouts:         engine.Timeouts{Create: 20 * time.Minute, Update: 20 * time.Minute, Delete: 20 * time.Minute},
	Create:           createInternetGateway,
	Updates:          []engine.Update[internetGateway]{{Attrs: []string{"vpc_id"}, Apply: moveInternetGateway}},
	Delete:           deleteInternetGateway,
	IsRetryable:      busyInternetGateway,
	IsParentNotFound: vpcNotVisibleYet,
})

var gatewayReader = reader[ec2types.InternetGateway, internetGateway]{awslist.InternetGateways, liveInternetGateway, nil}

func liveInternetGateway(s *awsclient.Session, g ec2types.InternetGateway) engine.Live[internetGateway] {
	l := engine.Live[internetGateway]{
		Key: engine.Key{aws.ToString(g.InternetGatewayId)}, Owner: aws.ToString(g.OwnerId), Tags: awsclient.TagMap(g.Tags),
		Model: internetGateway{
			ARN: arnOf(s, aws.ToString(g.OwnerId), "internet-gateway", g.InternetGatewayId), OwnerID: attrs.String(g.OwnerId),
		},
	}
	for _, a := range g.Attachments {
		switch a.State {
		case ec2types.AttachmentStatusDetached:
			continue
		case ec2types.AttachmentStatusAttaching, ec2types.AttachmentStatusDetaching:
			l.State, l.Reason = engine.Pending, fmt.Sprintf("the gateway is %s: %s", a.State, aws.ToString(a.VpcId))
		}
		if a.State != ec2types.AttachmentStatusDetaching && l.Model.VpcID.IsNull() {
			l.Model.VpcID = attrs.String(a.VpcId) // EC2 reports a working attachment as "available"
		}
	}
	return l
}

// createInternetGateway leaves it to the engine to attach the gateway next.
func createInternetGateway(
	ctx context.Context, s *awsclient.Session, _ *internetGateway, tags markers.Tags, _ engine.Token,
) (engine.Key, error) {
	out, err := awsclient.EC2(s).CreateInternetGateway(ctx, &ec2.CreateInternetGatewayInput{
		TagSpecifications: tagSpecification(ec2types.ResourceTypeInternetGateway, tags),
	})
	if err != nil {
		return nil, err
	}
	return engine.Key{aws.ToString(out.InternetGateway.InternetGatewayId)}, nil
}

// moveInternetGateway detaches the gateway, and attaches it to the VPC that the plan names.
func moveInternetGateway(ctx context.Context, s *awsclient.Session, k engine.Key, prior, plan *internetGateway) error {
	vpc := changedValue(prior.VpcID, plan.VpcID)
	if vpc == nil {
		return nil
	}
	if err := detachInternetGateway(ctx, s, k, prior); err != nil {
		return err
	}
	_, err := awsclient.EC2(s).AttachInternetGateway(ctx, &ec2.AttachInternetGatewayInput{InternetGatewayId: &k[0], VpcId: vpc})
	if awsclient.HasCode(err, "Resource.AlreadyAssociated") {
		// The response to an earlier attempt may have been lost.
		if l, readErr := gatewayReader.get(ctx, s, k); readErr == nil && l.Model.VpcID.Equal(plan.VpcID) {
			return nil
		}
	}
	return err // not absent: it may be the VPC that does not exist
}

func detachInternetGateway(ctx context.Context, s *awsclient.Session, k engine.Key, prior *internetGateway) error {
	if attrs.Ptr(prior.VpcID) == nil {
		return nil
	}
	_, err := awsclient.EC2(s).DetachInternetGateway(ctx, &ec2.DetachInternetGatewayInput{
		InternetGatewayId: &k[0], VpcId: attrs.Ptr(prior.VpcID),
	})
	if awsclient.HasCode(err, "Gateway.NotAttached") {
		return nil
	}
	return obstructed(err, func(ctx context.Context) []engine.Obstacle {
		return withPublicAddress(ctx, s, prior.VpcID.ValueString())
	})
}

// deleteInternetGateway detaches the gateway only after EC2 reports a dependency, so that a gateway whose deletion is
// denied stays attached.
func deleteInternetGateway(ctx context.Context, s *awsclient.Session, k engine.Key, prior *internetGateway) error {
	in := &ec2.DeleteInternetGatewayInput{InternetGatewayId: &k[0]}
	_, err := awsclient.EC2(s).DeleteInternetGateway(ctx, in)
	if busyDependency(err) {
		if err = detachInternetGateway(ctx, s, k, prior); err == nil {
			_, err = awsclient.EC2(s).DeleteInternetGateway(ctx, in)
		}
	}
	return absent(err)
}

// busyInternetGateway reports whether public addresses of the VPC are in use, or a new gateway is not visible yet. A
// gateway that a delete does not find is gone.
func busyInternetGateway(err error) bool {
	return busyDependency(err) || awsclient.HasCode(err, "InvalidInternetGatewayID.NotFound") && !errors.Is(err, engine.ErrNotFound)
}
