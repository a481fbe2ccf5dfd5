package route53

import (
	"context"
	"iter"
	"maps"
	"slices"
	"strings"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/aws/arn"
	"github.com/aws/aws-sdk-go-v2/service/route53"
	r53types "github.com/aws/aws-sdk-go-v2/service/route53/types"
	"github.com/hashicorp/terraform-plugin-framework/resource/schema"
	"github.com/hashicorp/terraform-plugin-framework/schema/validator"
	"github.com/hashicorp/terraform-plugin-framework/types"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tagging"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/provider/attrs"
	"github.com/tofu-estate/terraform-provider-estate/internal/provider/engine"
)

type zone struct {
	ARN           types.String  `tfsdk:"arn"`
	Comment       types.String  `tfsdk:"comment"`
	DelegationSet types.String  `tfsdk:"delegation_set_id"`
	Accelerated   types.Bool    `tfsdk:"enable_accelerated_recovery"`
	ForceDestroy  types.Bool    `tfsdk:"force_destroy"`
	Name          attrs.DNSName `tfsdk:"name"`
	NameServers   []string      `tfsdk:"name_servers"`
	PrimaryServer types.String  `tfsdk:"primary_name_server"`
	VPCs          []zoneVPC     `tfsdk:"vpc"`
	ZoneID        types.String  `tfsdk:"zone_id"`
}

type zoneVPC struct {
	ID     types.String `tfsdk:"vpc_id"`
	Region types.String `tfsdk:"vpc_region"`
}

// private reports whether the zone is private. Only a private zone has VPCs.
func (z *zone) private() bool { return len(z.VPCs) > 0 }

// idLength is the longest id of a zone, and of a delegation set.
const idLength = 32

// Zone is a hosted zone.
var Zone = engine.Of(engine.ResourceType[zone]{
	Name:    "route53_zone",
	Service: "Route 53",
	Doc: `A hosted zone: the records of a domain, for the internet or, with ` + "`vpc`" + `, for VPCs only.

Two zones may have one name, so a zone is found by its ownership tags. They are written in a second call; if the
create is interrupted before that, the zone is found by its caller reference.

Route 53 takes five requests a second. A refresh costs two calls a zone, three for a private one. A look-up, and a refresh
of more than eight zones, list the account: a call for each hundred zones and one for the tags of each ten, then one or two
for each zone that is asked for.`,
	Tier:       engine.ByTags,
	Tags:       zoneTags,
	TakesToken: true,
	Global:     true,
	ListsAll:   true,
	Timeouts:   engine.Timeouts{Create: changeLimit, Update: changeLimit, Delete: changeLimit},
	Attrs: map[string]schema.Attribute{
		"arn": attrs.ComputedString("ARN of the zone."),
		"comment": attrs.DefaultString("Managed by Terraform", "Comment on the zone, up to 256 characters. Default `Managed by Terraform`.",
			attrs.Length(0, 256)),
		"delegation_set_id": attrs.OptionalString("ID of the reusable delegation set whose name servers serve the zone. Default new ones.",
			attrs.Length(1, idLength), attrs.Conflicts("vpc")),
		"enable_accelerated_recovery": attrs.OptionalComputedBool(
			"Whether records can be changed within an hour while us-east-1 is not available. Default `false`."),
		"force_destroy": attrs.DefaultBool(false,
			"Whether a destroy first deletes all records, including unmanaged ones, disables DNSSEC and deletes its keys. "+
				"Default `false`."),
		"name": attrs.RequiredDNSName("Name of the zone, such as `example.com`.", attrs.Length(1, 1024)),
		"name_servers": schema.ListAttribute{
			ElementType: types.StringType, Computed: true, MarkdownDescription: "Name servers of the zone, in the order of their names.",
		},
		"primary_name_server": attrs.ComputedString("Name server that the zone's SOA record names."),
		"zone_id":             attrs.ComputedString("ID of the zone."),
	},
	Blocks: map[string]schema.Block{"vpc": schema.SetNestedBlock{
		MarkdownDescription: "VPCs of a private zone. Route 53 cannot convert between private and public zones.",
		Validators:          []validator.Set{attrs.Conflicts("delegation_set_id")},
		NestedObject: schema.NestedBlockObject{Attributes: map[string]schema.Attribute{
			"vpc_id":     attrs.RequiredString("ID of the VPC.", attrs.NotEmpty()),
			"vpc_region": attrs.OptionalComputedString("Region of the VPC. Default the provider's.", attrs.NotEmpty()),
		}},
	}},
	ConfigOnly: []string{"force_destroy"},
	Get:        getZone,
	List:       listZones,
	SimilarBy:  []string{"name"},
	Fill:       fillZone,
	Create:     createZone,
	Updates: []engine.Update[zone]{
		{Attrs: []string{"comment"}, Apply: setZoneComment},
		{Attrs: []string{"vpc"}, Apply: setZoneVPCs},
		{Attrs: []string{"enable_accelerated_recovery"}, Apply: setZoneRecovery},
		{Attrs: []string{"force_destroy"}},
	},
	Delete:          deleteZone,
	Propagating:     propagating,
	IsAlreadyExists: func(err error) bool { return awsclient.HasCode(err, "HostedZoneAlreadyExists") },
})

// getZone leaves the name servers of a private zone to fillZone.
func getZone(ctx context.Context, s *awsclient.Session, k engine.Key) (engine.Live[zone], error) {
	out, err := api(s).GetHostedZone(ctx, &route53.GetHostedZoneInput{Id: &k[0]})
	if err != nil {
		return engine.Live[zone]{}, absent(err)
	}
	l := liveZone(s, *out.HostedZone)
	describeZone(&l.Model, out)
	l.Partial = l.Model.private()
	l.Tags, err = readTags(ctx, s, k.String())
	return l, err
}

func readTags(ctx context.Context, s *awsclient.Session, id string) (map[string]string, error) {
	tags, err := tagging.Route53Tags(ctx, s, r53types.TagResourceTypeHostedzone, id)
	if tags == nil && err == nil { // to the engine, nil means that they were not read
		tags = map[string]string{}
	}
	return tags, absent(err)
}

// listZones leaves out VPCs, name servers and delegation set, which fillZone adds.
func listZones(ctx context.Context, s *awsclient.Session, _ markers.Filter) iter.Seq2[engine.Live[zone], error] {
	p := route53.NewListHostedZonesPaginator(api(s), &route53.ListHostedZonesInput{MaxItems: aws.Int32(100)})
	batches := awsclient.Pages(ctx, p, func(o *route53.ListHostedZonesOutput) [][]r53types.HostedZone {
		return slices.Collect(slices.Chunk(o.HostedZones, tagsPage))
	})
	return func(yield func(engine.Live[zone], error) bool) {
		for some, err := range batches {
			var tags map[string]map[string]string
			if err == nil {
				tags, err = tagsOfZones(ctx, s, some)
			}
			if err != nil {
				yield(engine.Live[zone]{}, err)
				return
			}
			for _, z := range some {
				l := liveZone(s, z)
				l.Partial, l.Tags = true, tags[l.Key.String()]
				if l.Tags != nil && !yield(l, nil) { // a zone without them has been deleted since
					return
				}
			}
		}
	}
}

// tagsOfZones reads the tags of up to ten zones, by ID. One deleted zone fails the whole call. Each is then read alone,
// and the deleted one is omitted.
func tagsOfZones(ctx context.Context, s *awsclient.Session, zones []r53types.HostedZone) (map[string]map[string]string, error) {
	in := &route53.ListTagsForResourcesInput{ResourceType: r53types.TagResourceTypeHostedzone}
	for _, z := range zones {
		in.ResourceIds = append(in.ResourceIds, zoneID(aws.ToString(z.Id)))
	}
	tags := map[string]map[string]string{}
	out, err := api(s).ListTagsForResources(ctx, in)
	switch {
	case awsclient.HasCode(err, noZone) && len(zones) == 1:
		return tags, nil
	case awsclient.HasCode(err, noZone):
		for one := range slices.Chunk(zones, 1) {
			found, err := tagsOfZones(ctx, s, one)
			if err != nil {
				return nil, err
			}
			maps.Copy(tags, found)
		}
		return tags, nil
	case err != nil:
		return nil, err
	}
	for _, set := range out.ResourceTagSets {
		tags[aws.ToString(set.ResourceId)] = awsclient.TagMap(set.Tags)
	}
	return tags, nil
}

// fillZone adds what a listing leaves out. A private zone has no delegation set: its NS record has the name servers.
func fillZone(ctx context.Context, s *awsclient.Session, l *engine.Live[zone]) error {
	id := l.Key.String()
	if l.Model.NameServers == nil && !l.Model.private() {
		out, err := api(s).GetHostedZone(ctx, &route53.GetHostedZoneInput{Id: &id})
		if err != nil {
			return absent(err)
		}
		describeZone(&l.Model, out)
	}
	if !l.Model.private() {
		return nil
	}
	name := l.Model.Name.ValueString()
	in := &route53.ListResourceRecordSetsInput{
		HostedZoneId: &id, StartRecordName: &name, StartRecordType: r53types.RRTypeNs, MaxItems: aws.Int32(1),
	}
	r, found, err := awsclient.First(recordsOf(ctx, s, in))
	if !found {
		return err
	}
	if r.Type == r53types.RRTypeNs && isApex(&r, name) {
		var servers []string
		for _, v := range r.ResourceRecords {
			servers = append(servers, aws.ToString(v.Value))
		}
		l.Model.setNameServers(servers)
	}
	return nil
}

// liveZone is what both a listing and a read show of a zone.
func liveZone(s *awsclient.Session, z r53types.HostedZone) engine.Live[zone] {
	id := zoneID(aws.ToString(z.Id))
	cacheOf(s).zones.Store(id, attrs.CanonicalName(aws.ToString(z.Name)))
	l := engine.Live[zone]{Key: engine.Key{id}, Token: engine.Token(aws.ToString(z.CallerReference))}
	l.Model = zone{
		ARN:         types.StringValue(arn.ARN{Partition: s.Partition, Service: "route53", Resource: "hostedzone/" + id}.String()),
		Comment:     types.StringValue(""),
		Accelerated: types.BoolValue(false),
		Name:        attrs.DNSName{}.FromAWS(aws.ToString(z.Name)),
		VPCs:        []zoneVPC{},
		ZoneID:      types.StringValue(id),
	}
	if z.Config != nil {
		l.Model.Comment = types.StringValue(aws.ToString(z.Config.Comment))
	}
	if z.Features != nil {
		switch z.Features.AcceleratedRecoveryStatus {
		case r53types.AcceleratedRecoveryStatusEnabling, r53types.AcceleratedRecoveryStatusEnablingHostedZoneLocked,
			r53types.AcceleratedRecoveryStatusEnabled, r53types.AcceleratedRecoveryStatusDisableFailed:
			l.Model.Accelerated = types.BoolValue(true)
		}
		l.State, l.Reason = recoveryState(s, id, z.Features)
	}
	return l
}

// recoveryState returns the state of a zone whose accelerated recovery is being switched. A failure counts only for the
// run that requested the change: for others the zone works as before.
func recoveryState(s *awsclient.Session, id string, f *r53types.HostedZoneFeatures) (engine.State, string) {
	_, requested := cacheOf(s).recoveryRequested.Load(id)
	status := string(f.AcceleratedRecoveryStatus)
	reason := "accelerated recovery is " + status
	switch {
	case strings.HasPrefix(status, "ENABLING"), strings.HasPrefix(status, "DISABLING"):
		return engine.Pending, reason
	case requested && strings.HasSuffix(status, "FAILED"):
		if f.FailureReasons != nil {
			reason += ": " + aws.ToString(f.FailureReasons.AcceleratedRecovery)
		}
		return engine.Failed, reason
	}
	return engine.Ready, ""
}

// describeZone adds what GetHostedZone alone shows.
func describeZone(z *zone, out *route53.GetHostedZoneOutput) {
	if out.DelegationSet != nil {
		id := strings.TrimPrefix(aws.ToString(out.DelegationSet.Id), "/delegationset/")
		z.DelegationSet = attrs.String(&id)
		z.setNameServers(out.DelegationSet.NameServers)
	}
	for _, v := range out.VPCs {
		z.VPCs = append(z.VPCs, zoneVPC{ID: attrs.String(v.VPCId), Region: attrs.String(&v.VPCRegion)})
	}
}

// setNameServers records the name servers, of which Route 53 names the primary one first.
func (z *zone) setNameServers(servers []string) {
	if len(servers) > 0 {
		z.PrimaryServer = types.StringValue(servers[0])
	}
	z.NameServers = slices.Sorted(slices.Values(servers))
}
