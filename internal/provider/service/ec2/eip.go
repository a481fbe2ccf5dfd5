package ec2

import (
	"context"
	"errors"
	"slices"
	"strings"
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
	"github.com/tofu-estate/terraform-provider-estate/internal/provider/service"
)

type eip struct {
	Address               types.String `tfsdk:"address"`
	AllocationID          types.String `tfsdk:"allocation_id"`
	ARN                   types.String `tfsdk:"arn"`
	AssociatePrivateIP    types.String `tfsdk:"associate_with_private_ip"`
	AssociationID         types.String `tfsdk:"association_id"`
	CarrierIP             types.String `tfsdk:"carrier_ip"`
	CustomerOwnedIP       types.String `tfsdk:"customer_owned_ip"`
	CustomerOwnedIpv4Pool types.String `tfsdk:"customer_owned_ipv4_pool"`
	Domain                types.String `tfsdk:"domain"`
	InstanceID            types.String `tfsdk:"instance"`
	IpamPoolID            types.String `tfsdk:"ipam_pool_id"`
	NetworkBorderGroup    types.String `tfsdk:"network_border_group"`
	NetworkInterfaceID    types.String `tfsdk:"network_interface"`
	PrivateDNS            types.String `tfsdk:"private_dns"`
	PrivateIPAddress      types.String `tfsdk:"private_ip"`
	PtrRecord             types.String `tfsdk:"ptr_record"`
	PublicDNS             types.String `tfsdk:"public_dns"`
	PublicIP              types.String `tfsdk:"public_ip"`
	PublicIpv4Pool        types.String `tfsdk:"public_ipv4_pool"`
}

// EIP is an Elastic IP address.
var EIP = eipReader.resourceType(engine.ResourceType[eip]{
	Name:    "eip",
	Service: "EC2",
	Doc: `An Elastic IP address: a public IPv4 address that stays with the account until it is released.

The address may be associated with an instance or a network interface. Where neither is configured, an association
created elsewhere, such as a NAT gateway, is shown and left alone. EC2 returns neither ` + "`address`" + ` nor
` + "`associate_with_private_ip`" + `, so they show the configured values. ` + "`public_ip` and `private_ip`" + ` show the live ones.`,
	Attrs: map[string]schema.Attribute{
		"address":       attrs.OptionalString("Address to allocate from your own pool, or to recover after it was released."),
		"allocation_id": attrs.ComputedString("ID of the allocation; the same as `id`."),
		"arn":           attrs.ComputedString("ARN of the address."),
		"associate_with_private_ip": attrs.OptionalString(
			"Private address of the instance or network interface to associate with. Its primary one when unset."),
		"association_id":           attrs.ComputedString("ID of the association with an instance or network interface."),
		"carrier_ip":               attrs.ComputedString("Carrier IP address, in a Wavelength Zone."),
		"customer_owned_ip":        attrs.ComputedString("Customer-owned IP address, on an Outpost."),
		"customer_owned_ipv4_pool": attrs.OptionalString("ID of the customer-owned pool that the address comes from.", attrs.NotEmpty()),
		"domain": attrs.OptionalComputedString("Network of the address: `vpc`, the only one that AWS still has.",
			attrs.OneOf(ec2types.DomainTypeVpc)),
		"instance": attrs.OptionalComputedString("ID of the instance to associate with.", attrs.NotEmpty()),
		"ipam_pool_id": attrs.OptionalComputedString(
			"ID of the IPAM pool of public addresses that the address comes from.", attrs.NotEmpty()),
		"network_border_group": attrs.OptionalComputedString(
			"Group of zones that the address is advertised from. The region's own when unset.", attrs.NotEmpty()),
		"network_interface": attrs.OptionalComputedString("ID of the network interface to associate with.", attrs.NotEmpty()),
		"private_dns":       attrs.ComputedString("Private DNS name that belongs to `private_ip`."),
		"private_ip":        attrs.ComputedString("Private address that the address is associated with."),
		"ptr_record":        attrs.ComputedString("Name that the reverse DNS look-up of the address gives."),
		"public_dns":        attrs.ComputedString("Public DNS name that belongs to `public_ip`."),
		"public_ip":         attrs.ComputedString("The address."),
		"public_ipv4_pool": attrs.OptionalComputedString(
			"ID of the pool that the address comes from, or `amazon`. Amazon's own pool when unset.", attrs.NotEmpty()),
	},
	ConfigOnly: []string{"address", "associate_with_private_ip"},
	Timeouts:   engine.Timeouts{Read: 15 * time.Minute, Update: 5 * time.Minute, Delete: 3 * time.Minute},
	Fill: func(ctx context.Context, s *awsclient.Session, l *engine.Live[eip]) error {
		return fillEIPs(ctx, s, []*engine.Live[eip]{l})
	},
	Create: createEIP,
	Updates: []engine.Update[eip]{{
		Attrs: []string{"associate_with_private_ip", "instance", "network_interface"},
		Recomputes: []string{
			"association_id", "carrier_ip", "customer_owned_ip", "instance", "network_interface", "private_dns", "private_ip",
		},
		Apply: associateEIP,
	}},
	Replaces:    replacesEIP,
	Delete:      deleteEIP,
	IsRetryable: busyEIP,
})

// replacesEIP forces a replacement if the address differs from the address argument. EC2 does not return the argument,
// only its result: the public address, or that of the Outpost or Wavelength Zone.
func replacesEIP(prior, plan *eip) []string {
	wanted := plan.Address.ValueString()
	have := []string{prior.PublicIP.ValueString(), prior.CustomerOwnedIP.ValueString(), prior.CarrierIP.ValueString()}
	if wanted == "" || have[0] == "" || slices.Contains(have, wanted) {
		return nil
	}
	return []string{"address"}
}

var eipReader = reader[ec2types.Address, eip]{awslist.Addresses, liveEIP, fillEIPs}

func liveEIP(s *awsclient.Session, a ec2types.Address) engine.Live[eip] {
	private, public := dnsZones(s)
	l := engine.Live[eip]{Key: engine.Key{aws.ToString(a.AllocationId)}, Tags: awsclient.TagMap(a.Tags), Partial: true, Model: eip{
		ARN:        arnOf(s, s.Account, "elastic-ip", a.AllocationId),
		PrivateDNS: dnsName("ip-", a.PrivateIpAddress, private),
		PublicDNS:  dnsName("ec2-", a.PublicIp, public),
	}}
	attrs.FromAWS(&l.Model, a)
	if strings.HasPrefix(aws.ToString(a.PublicIpv4Pool), "ipam-pool-") { // EC2 shows pools of IPAM and others in one field
		l.Model.IpamPoolID = l.Model.PublicIpv4Pool
	}
	return l
}

// dnsName builds the name that DNS gives an address; EC2 does not return it with the address.
func dnsName(prefix string, ip *string, zone string) types.String {
	if aws.ToString(ip) == "" {
		return types.StringNull()
	}
	return types.StringValue(prefix + strings.ReplaceAll(*ip, ".", "-") + "." + zone)
}

// dnsZones are the zones of private and public names, which have other forms in the oldest region.
func dnsZones(s *awsclient.Session) (private, public string) {
	if s.Region == "us-east-1" {
		return "ec2.internal", "compute-1." + s.DNSSuffix()
	}
	return s.Region + ".compute.internal", s.Region + ".compute." + s.DNSSuffix()
}

// addressesAtOnce is how many addresses are read in one call.
const addressesAtOnce = 200

// fillEIPs adds the reverse DNS names. One deleted address fails the whole call. Each is then read alone, and the deleted
// one gets no name: its next Get reports that it is gone.
func fillEIPs(ctx context.Context, s *awsclient.Session, live []*engine.Live[eip]) error {
	for _, l := range live {
		l.Partial = false
	}
	for some := range slices.Chunk(live, addressesAtOnce) {
		err := fillPTR(ctx, s, some)
		if errors.Is(err, engine.ErrNotFound) && len(some) > 1 {
			for one := range slices.Chunk(some, 1) {
				if err = fillPTR(ctx, s, one); err != nil && !errors.Is(err, engine.ErrNotFound) {
					return err
				}
			}
			continue
		}
		if err != nil {
			return err
		}
	}
	return nil
}

func fillPTR(ctx context.Context, s *awsclient.Session, live []*engine.Live[eip]) error {
	in := &ec2.DescribeAddressesAttributeInput{Attribute: ec2types.AddressAttributeNameDomainName}
	byID := make(map[string]*eip, len(live))
	for _, l := range live {
		in.AllocationIds = append(in.AllocationIds, l.Key.String())
		byID[l.Key.String()] = &l.Model
	}
	p := ec2.NewDescribeAddressesAttributePaginator(awsclient.EC2(s), in)
	found := awsclient.Pages(ctx, p, func(o *ec2.DescribeAddressesAttributeOutput) []ec2types.AddressAttribute { return o.Addresses })
	err := awsclient.Each(found, func(a ec2types.AddressAttribute) {
		if m := byID[aws.ToString(a.AllocationId)]; m != nil {
			name := strings.TrimSuffix(aws.ToString(a.PtrRecord), ".")
			m.PtrRecord = attrs.String(&name)
		}
	})
	if awsclient.HasCode(err, "InvalidAction") {
		return nil // partitions without reverse DNS do not know the call
	}
	return absent(err)
}

func createEIP(ctx context.Context, s *awsclient.Session, plan *eip, tags markers.Tags, _ engine.Token) (engine.Key, error) {
	in := &ec2.AllocateAddressInput{Domain: ec2types.DomainTypeVpc, TagSpecifications: tagSpecification(ec2types.ResourceTypeElasticIp, tags)}
	attrs.ToAWS(in, plan)
	out, err := awsclient.EC2(s).AllocateAddress(ctx, in)
	if err != nil {
		return nil, err
	}
	return engine.Key{aws.ToString(out.AllocationId)}, nil
}

// associateEIP moves the address in one call, so that the old association lasts until the new one is made. That may have
// to wait for an instance to start.
func associateEIP(ctx context.Context, s *awsclient.Session, k engine.Key, prior, plan *eip) error {
	in := associationRequest(prior, plan)
	if in == nil {
		return nil
	}
	in.AllocationId, in.AllowReassociation = &k[0], aws.Bool(true)
	out, err := awsclient.EC2(s).AssociateAddress(ctx, in)
	if err == nil && out.AssociationId != nil {
		expect(s, k.String(), "the association", func(m *eip) bool { return m.AssociationID.ValueString() == *out.AssociationId })
	}
	return err // not absent: a new address may take a moment to be known here, which Busy waits for
}

// associationRequest returns what to associate the address with, or nil if nothing has to change. EC2 shows an instance
// and its interface together, so the one that the plan leaves unchanged belongs to the old association and is omitted. If
// the plan changes neither, only the private address on the same interface changes.
func associationRequest(prior, plan *eip) *ec2.AssociateAddressInput {
	in := &ec2.AssociateAddressInput{
		InstanceId:         changedValue(prior.InstanceID, plan.InstanceID),
		NetworkInterfaceId: changedValue(prior.NetworkInterfaceID, plan.NetworkInterfaceID),
		PrivateIpAddress:   attrs.Ptr(plan.AssociatePrivateIP),
	}
	if in.InstanceId != nil || in.NetworkInterfaceId != nil {
		return in
	}
	// After an import the state lacks associate_with_private_ip, so the planned value may be the current one.
	in.NetworkInterfaceId = attrs.Ptr(prior.NetworkInterfaceID)
	if in.NetworkInterfaceId == nil || in.PrivateIpAddress != nil && *in.PrivateIpAddress == prior.PrivateIPAddress.ValueString() {
		return nil
	}
	return in
}

func deleteEIP(ctx context.Context, s *awsclient.Session, k engine.Key, prior *eip) error {
	in := &ec2.ReleaseAddressInput{AllocationId: &k[0], NetworkBorderGroup: attrs.Ptr(prior.NetworkBorderGroup)}
	_, err := awsclient.EC2(s).ReleaseAddress(ctx, in)
	association := attrs.Ptr(prior.AssociationID)
	if association != nil && awsclient.HasCode(err, "InvalidIPAddress.InUse") { // not earlier: a denied release must keep the association
		_, err = awsclient.EC2(s).DisassociateAddress(ctx, &ec2.DisassociateAddressInput{AssociationId: association})
		if err == nil || awsclient.HasCode(err, "InvalidAssociationID.NotFound") {
			_, err = awsclient.EC2(s).ReleaseAddress(ctx, in)
		}
	}
	// EC2 returns these errors while a NAT gateway or load balancer uses the address, and for a while after that is
	// deleted.
	if service.HasMessage(err, "AuthFailure", "permission to access the specified resource") || awsclient.HasCode(err, "InvalidNetworkInterfaceID.NotFound") {
		return engine.RetryableError{Err: err, Within: 2 * time.Minute}
	}
	return absent(err)
}

// busyEIP reports whether a new address is not visible yet, or the instance is not running yet.
func busyEIP(err error) bool {
	return awsclient.HasCode(err, "InvalidAllocationID.NotFound") || service.HasMessage(err, "InvalidInstanceID", "pending instance")
}
