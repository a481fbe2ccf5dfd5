package route53

import (
	"regexp"
	"slices"
	"strings"

	r53types "github.com/aws/aws-sdk-go-v2/service/route53/types"
	"github.com/hashicorp/terraform-plugin-framework/resource/schema"
	"github.com/hashicorp/terraform-plugin-framework/schema/validator"
	"github.com/hashicorp/terraform-plugin-framework/types"

	"github.com/tofu-estate/terraform-provider-estate/internal/provider/attrs"
	"github.com/tofu-estate/terraform-provider-estate/internal/provider/engine"
)

type record struct {
	AliasTarget          []aliasTarget  `tfsdk:"alias"`
	AllowOverwrite       types.Bool     `tfsdk:"allow_overwrite"`
	CidrRoutingConfig    []cidrPolicy   `tfsdk:"cidr_routing_policy"`
	Failover             []failover     `tfsdk:"failover_routing_policy"`
	FQDN                 types.String   `tfsdk:"fqdn"`
	GeoLocation          []geolocation  `tfsdk:"geolocation_routing_policy"`
	GeoProximityLocation []geoproximity `tfsdk:"geoproximity_routing_policy"`
	HealthCheckID        types.String   `tfsdk:"health_check_id"`
	Region               []latency      `tfsdk:"latency_routing_policy"`
	MultiValueAnswer     types.Bool     `tfsdk:"multivalue_answer_routing_policy"`
	Name                 attrs.DNSName  `tfsdk:"name"`
	Records              []string       `tfsdk:"records"`
	SetIdentifier        types.String   `tfsdk:"set_identifier"`
	TTL                  types.Int64    `tfsdk:"ttl"`
	Type                 types.String   `tfsdk:"type"`
	Weight               []weighted     `tfsdk:"weighted_routing_policy"`
	ZoneID               types.String   `tfsdk:"zone_id"`
}

type aliasTarget struct {
	EvaluateTargetHealth types.Bool    `tfsdk:"evaluate_target_health"`
	DNSName              attrs.DNSName `tfsdk:"name"`
	HostedZoneID         types.String  `tfsdk:"zone_id"`
}

type cidrPolicy struct {
	CollectionID types.String `tfsdk:"collection_id"`
	LocationName types.String `tfsdk:"location_name"`
}

type failover struct {
	Type types.String `tfsdk:"type"`
}

type geolocation struct {
	ContinentCode   types.String `tfsdk:"continent"`
	CountryCode     types.String `tfsdk:"country"`
	SubdivisionCode types.String `tfsdk:"subdivision"`
}

type geoproximity struct {
	AWSRegion      types.String  `tfsdk:"aws_region"`
	Bias           types.Int64   `tfsdk:"bias"`
	Coordinates    []coordinates `tfsdk:"coordinates"`
	LocalZoneGroup types.String  `tfsdk:"local_zone_group"`
}

type coordinates struct {
	Latitude  types.String `tfsdk:"latitude"`
	Longitude types.String `tfsdk:"longitude"`
}

type latency struct {
	Region types.String `tfsdk:"region"`
}

type weighted struct {
	Weight types.Int64 `tfsdk:"weight"`
}

// Record is a set of records of one name and type.
var Record = engine.Of(engine.ResourceType[record]{
	Name:    "route53_record",
	Service: "Route 53",
	Doc: `The records of one name and type in a hosted zone, or of one set identifier among them.

The zone's ownership tags protect them. A create adopts an equal record, and fails
if a different one exists, unless ` + "`allow_overwrite`" + ` or ` + "`on_existing = \"adopt\"`" + `
is set. Under ` + "`create_before_destroy`" + ` the record that was created or adopted is never deleted in the same run.

A name may be relative to the zone. To write the same name absolute where it was relative replaces the record. The NS and
SOA records of the zone itself can be overwritten, and stay when the resource is destroyed: Route 53 keeps them.

A change of routing policy deletes and creates the record in one step, so that it is never missing; one of type or set
identifier is a replacement, where hashicorp/aws makes it in one step too. Route 53 takes five
requests a second; a refresh of more than eight records lists their zones in pages of 300.`,
	Tier:      engine.Untaggable,
	Identity:  []engine.Part{{Attr: "zone_id"}, {Attr: "name"}, {Attr: "type"}, {Attr: "set_identifier", Optional: true}},
	Separator: "_",
	ImportID:  regexp.MustCompile(`^([^_]*)_(.*?)_(` + strings.Join(attrs.Texts(r53types.RRType("").Values()), "|") + `)(?:_(.*))?$`), // names may contain underscores too
	Global:    true,
	Timeouts:  engine.Timeouts{Create: changeLimit, Update: changeLimit, Delete: changeLimit},
	Attrs: map[string]schema.Attribute{
		"allow_overwrite": attrs.OptionalComputedBool(
			"Whether a create may overwrite the record that it finds, as `on_existing = \"adopt\"` does. Default `false`."),
		"fqdn":            attrs.ComputedString("Name of the record with that of its zone."),
		"health_check_id": attrs.OptionalString("ID of the health check on which the record depends.", attrs.NotEmpty()),
		"multivalue_answer_routing_policy": attrs.DefaultBool(false,
			"Whether the record is one of several whose values are returned together. Default `false`.",
			attrs.Conflicts(policyBlocks...), attrs.Requires("set_identifier")),
		"name": attrs.RequiredDNSName("Name of the record, with or without that of its zone; empty for the zone's own."),
		"records": schema.SetAttribute{
			ElementType: types.StringType, Optional: true, Validators: []validator.Set{attrs.ExactlyOneOf("alias")},
			MarkdownDescription: "Values of the record. Write TXT values without outer quotes, and separate strings of up " +
				"to 255 characters with `\\\"\\\"`.",
		},
		"set_identifier": attrs.OptionalString("Distinguishes the record from others of its name and type; needed with a "+
			"routing policy.",
			attrs.Length(1, 128)),
		"ttl":     attrs.OptionalInt64("How long resolvers may keep the record, in seconds; needed with `records`.", attrs.Conflicts("alias"), attrs.Requires("records")),
		"type":    attrs.RequiredString("Type of the record, such as `A`.", attrs.OneOf(r53types.RRType("").Values()...)),
		"zone_id": attrs.RequiredString("ID of the hosted zone.", attrs.NotEmpty()),
	},
	Blocks:         recordBlocks(),
	ListOmitsFalse: []string{"multivalue_answer_routing_policy"},
	ConfigOnly:     []string{"allow_overwrite"},
	OverwriteFlag:  "allow_overwrite",
	Canonical:      canonicalRecord,
	Get:            getRecord,
	ListByParent:   listRecords,
	Create:         createRecord,
	Updates: []engine.Update[record]{
		{
			Attrs: append([]string{
				"alias", "health_check_id", "records", "ttl", "multivalue_answer_routing_policy",
			}, policyBlocks...),
			Apply: setRecord,
		},
		{Attrs: []string{"allow_overwrite"}},
	},
	Delete:           deleteRecord,
	Propagating:      recordPropagating,
	ParentType:       "route53_zone",
	Parents:          recordParents,
	IsAlreadyExists:  recordExists,
	IsParentNotFound: recordNotReadyYet,
})

// policyBlocks are the routing policies that have a block.
var policyBlocks = []string{
	"cidr_routing_policy", "failover_routing_policy", "geolocation_routing_policy", "geoproximity_routing_policy",
	"latency_routing_policy", "weighted_routing_policy",
}

func recordBlocks() map[string]schema.Block {
	text := func(doc string) schema.StringAttribute { return attrs.OptionalString(doc, attrs.NotEmpty()) }
	near := attrs.OneBlock("Routes by the distance between the user and a location.", map[string]schema.Attribute{
		"aws_region":       text("Name of a region."),
		"bias":             attrs.DefaultInt64(0, "How much larger or smaller the area is to be, from -99 to 99. Default `0`.", attrs.Between(-99, 99)),
		"local_zone_group": text("Name of a local zone group."),
	})
	near.NestedObject.Blocks = map[string]schema.Block{"coordinates": schema.SetNestedBlock{
		MarkdownDescription: "Coordinates of the location, if it is neither a region nor a local zone.",
		NestedObject: schema.NestedBlockObject{Attributes: map[string]schema.Attribute{
			"latitude":  attrs.RequiredString("Degrees to the north, with two decimals at most.", attrs.NotEmpty()),
			"longitude": attrs.RequiredString("Degrees to the east, with two decimals at most.", attrs.NotEmpty()),
		}},
	}}
	blocks := map[string]schema.Block{
		"alias": attrs.OneBlock("What the record is an alias of, in place of `records`.", map[string]schema.Attribute{
			"evaluate_target_health": schema.BoolAttribute{Required: true, MarkdownDescription: "Whether the record is healthy as long as its target is."},
			"name":                   attrs.RequiredDNSName("Domain name of the target.", attrs.Length(1, 1024)),
			"zone_id":                attrs.RequiredString("ID of the hosted zone of the target.", attrs.Length(1, idLength)),
		}),
	}
	for name, policy := range map[string]schema.ListNestedBlock{
		"cidr_routing_policy": attrs.OneBlock("The networks of resolvers that get the record.", map[string]schema.Attribute{
			"collection_id": attrs.RequiredString("ID of the CIDR collection.", attrs.NotEmpty()),
			"location_name": attrs.RequiredString("Name of a location of the collection; `*` for all others.", attrs.NotEmpty()),
		}),
		"failover_routing_policy": attrs.OneBlock("Whether the record is the primary or the secondary.", map[string]schema.Attribute{
			"type": attrs.RequiredString("`PRIMARY` or `SECONDARY`.", attrs.OneOf(r53types.ResourceRecordSetFailover("").Values()...)),
		}),
		"geolocation_routing_policy": attrs.OneBlock("Routes by the location of the user.", map[string]schema.Attribute{
			"continent":   text("Two letters of a continent."),
			"country":     text("Two letters of a country; `*` for all others."),
			"subdivision": text("Code of a part of the country."),
		}),
		"geoproximity_routing_policy": near,
		"latency_routing_policy": attrs.OneBlock("Routes by the latency between the user and a region.", map[string]schema.Attribute{
			"region": attrs.RequiredString("Name of the region.", attrs.OneOf(r53types.ResourceRecordSetRegion("").Values()...)),
		}),
		"weighted_routing_policy": attrs.OneBlock("The share of queries that return the record.", map[string]schema.Attribute{
			"weight": schema.Int64Attribute{Required: true, MarkdownDescription: "Weight of the record among those of its name and type, up to 255."},
		}),
	} {
		others := slices.DeleteFunc(append([]string{"multivalue_answer_routing_policy"}, policyBlocks...), func(other string) bool {
			return other == name
		})
		policy.Validators = append(policy.Validators, attrs.Conflicts(others...), attrs.Requires("set_identifier"))
		blocks[name] = policy
	}
	return blocks
}
