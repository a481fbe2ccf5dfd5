package fakeaws

import (
	"fmt"
	"slices"
	"strings"
	"sync"

	"github.com/zclconf/go-cty/cty"
	ctymsgpack "github.com/zclconf/go-cty/cty/msgpack"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream/tfplugin5"
)

// Type describes a resource type of the fake provider. The names are real, so that the wrapper's tables apply.
type Type struct {
	// attributes lists NAME:FLAG,FLAG. An attribute is an optional string unless a flag says otherwise:
	//
	//	required, computed, writeonly, bool, map   as in a schema
	//	set          a set of strings, which a Resource has joined by commas
	//	default      optional and computed
	//	generated    a name that the provider makes up from name_prefix if it is not set
	//	replace      a change forces replacement
	//	unreadable   AWS does not return it
	//	modifies     a change makes last_modified unknown, if the plugin SDK sees it: to the SDK, an unknown value is empty
	attributes string
	// id and arn are templates over the attributes. {n} is a number that AWS assigns.
	id, arn string
	// parent is the attribute with the id of a resource that must exist, and whose deletion deletes this one.
	parent string

	Untaggable, global, noImport bool
	// Overwrites is set if a create succeeds over an existing resource.
	Overwrites bool
	// framework types are held to their plans, and name region as a replace path in every update.
	framework bool
	// restarts is set if an update has a side effect even when only tags change.
	restarts bool
	// sharesTags is set if its tags are those of its parent.
	sharesTags bool
	// arnName replaces both id and arn in the schema.
	arnName string
	// idSeparator is a character without which the import rejects an ID.
	idSeparator string
	// readsOnlyOne is set if a read that does not find its ID returns the only resource of the type, as that of a database does.
	readsOnlyOne bool
	// onlyByIdentity is set if the import rejects the id attribute.
	onlyByIdentity bool
	// identity lists the attributes of its identity schema, and list the arguments of its list resource.
	identity, list string
}

// AccountID and Region are where resources are created by default.
const (
	AccountID     = "111111111111"
	Region        = "us-east-1"
	regional      = ":{region}:" + AccountID + ":"
	generatedName = "name:generated,replace name_prefix:replace "
)

// Types are the resource types, by name.
var Types = map[string]Type{
	"aws_vpc": {attributes: "cidr_block:replace instance_tenancy", id: "vpc-{n}", arn: "ec2" + regional + "vpc/{id}"},
	"aws_subnet": {
		attributes: "vpc_id:required,replace cidr_block:replace", id: "subnet-{n}", arn: "ec2" + regional + "subnet/{id}",
	},
	"aws_instance": {attributes: "ami:replace instance_type subnet_id:replace user_data:unreadable", id: "i-{n}", arn: "ec2" + regional + "instance/{id}"},
	"aws_launch_template": {
		attributes: "image_id", id: "lt-{n}", arn: "ec2" + regional + "launch-template/{id}", restarts: true,
	},
	"aws_route_table": {attributes: "vpc_id:required,replace", id: "rtb-{n}", arn: "ec2" + regional + "route-table/{id}"},
	"aws_route": {
		attributes: "route_table_id:required,replace destination_cidr_block:replace gateway_id",
		id:         "{route_table_id}_{destination_cidr_block}", parent: "route_table_id", Untaggable: true,
	},
	"aws_vpc_security_group_ingress_rule": {
		attributes: "security_group_id:replace ip_protocol from_port to_port cidr_ipv4 referenced_security_group_id description",
		id:         "sgr-{n}", arn: "ec2" + regional + "security-group-rule/{id}", framework: true,
	},
	"aws_security_group": {
		attributes: generatedName + "vpc_id:replace description:replace", id: "sg-{n}", arn: "ec2" + regional + "security-group/{id}",
	},
	"aws_vpc_endpoint":     {attributes: "vpc_id:replace state:computed", id: "vpce-{n}", arn: "ec2" + regional + "vpc-endpoint/{id}"},
	"aws_internet_gateway": {attributes: "vpc_id", id: "igw-{n}", arn: "ec2" + regional + "internet-gateway/{id}"},
	"aws_eip":              {attributes: "domain:replace instance", id: "eipalloc-{n}", arn: "ec2" + regional + "elastic-ip/{id}"},
	"aws_nat_gateway": {
		attributes: "subnet_id:replace allocation_id:replace", id: "nat-{n}", arn: "ec2" + regional + "natgateway/{id}",
	},
	"aws_route_table_association": {
		attributes: "subnet_id:replace gateway_id:replace route_table_id:required", id: "{subnet_id}{gateway_id}/{route_table_id}",
		parent: "route_table_id", Untaggable: true,
	},
	"aws_ebs_volume": {
		attributes: "availability_zone:required,replace size type kms_key_id:replace", id: "vol-{n}", arn: "ec2" + regional + "volume/{id}",
	},
	"aws_lb_listener_rule": {
		attributes: "listener_arn:required,replace priority action condition",
		id:         "arn:aws:elasticloadbalancing" + regional + "listener-rule/app/shared/1/2/{n}", identity: "arn", list: "region",
	},
	"aws_lb_target_group": {
		attributes: generatedName + "vpc_id:replace port:replace protocol:replace",
		id:         "arn:aws:elasticloadbalancing" + regional + "targetgroup/{name}/{n}", identity: "arn", list: "region",
	},
	"aws_vpc_peering_connection": {attributes: "peer_vpc_id:replace", id: "pcx-{n}"},
	"aws_vpc_peering_connection_accepter": {
		attributes: "vpc_peering_connection_id:required,replace", id: "{vpc_peering_connection_id}",
		parent: "vpc_peering_connection_id", sharesTags: true, Overwrites: true,
	},
	"aws_vpn_gateway_route_propagation": {
		attributes: "vpn_gateway_id:required,replace route_table_id:required,replace", id: "{vpn_gateway_id}_{route_table_id}",
		parent: "route_table_id", Untaggable: true, noImport: true, Overwrites: true,
	},
	"aws_ami_copy": {attributes: "source_ami_id:replace,unreadable", id: "ami-{n}", noImport: true},
	"aws_ebs_snapshot_copy": {
		attributes: "source_snapshot_id:replace,unreadable encrypted:bool,replace,unreadable", id: "snap-{n}",
		arn: "ec2" + regional + "snapshot/{id}", noImport: true,
	},
	"aws_key_pair": {
		attributes: "key_name:replace public_key:replace,unreadable fingerprint:computed", id: "{key_name}",
		arn: "ec2" + regional + "key-pair/{id}",
	},
	"aws_lambda_function": {
		attributes: "function_name:required,replace filename:unreadable source_code_hash:unreadable,modifies s3_key:unreadable,modifies " +
			"publish:bool,unreadable,modifies description:modifies code_sha256:computed last_modified:computed",
		id: "{function_name}", arn: "lambda" + regional + "function:{id}",
	},
	"aws_s3_bucket": {attributes: "bucket:replace force_destroy:unreadable", id: "{bucket}", arn: "s3:::{id}"},
	"aws_s3_bucket_policy": {
		attributes: "bucket:required,replace policy:required", id: "{bucket}", parent: "bucket", Untaggable: true, Overwrites: true,
	},
	"aws_s3_bucket_notification": {
		attributes: "bucket:required,replace topic eventbridge:bool", id: "{bucket}", parent: "bucket", Untaggable: true, Overwrites: true,
	},
	"aws_default_security_group": {attributes: "vpc_id:replace ingress", id: "sg-{n}", arn: "ec2" + regional + "security-group/{id}"},
	"aws_default_subnet":         {attributes: "availability_zone:required,replace size", id: "subnet-{n}", arn: "ec2" + regional + "subnet/{id}"},
	"aws_s3_object": {
		attributes: "bucket:required,replace key:required,replace content:unreadable", id: "{bucket}/{key}",
		parent: "bucket", Overwrites: true,
	},
	"aws_s3vectors_vector_bucket": {
		attributes: "vector_bucket_name:required,replace", id: "arn:aws:s3vectors" + regional + "bucket/{vector_bucket_name}",
		arnName: "vector_bucket_arn", framework: true,
	},
	"aws_iam_role": {attributes: generatedName + "description", id: "{name}", arn: "iam::" + AccountID + ":role/{id}", global: true},
	"aws_iam_role_policy": {
		attributes: generatedName + "role:required,replace policy:required", id: "{role}:{name}",
		parent: "role", Untaggable: true, Overwrites: true, global: true,
	},
	"aws_iam_role_policies_exclusive": {
		attributes: "role_name:required,replace policy_names:set", id: "{role_name}", parent: "role_name",
		Untaggable: true, Overwrites: true, global: true,
	},
	"aws_iam_group_membership": {
		attributes: "name:required,replace group:required,replace users:set", id: "{name}",
		Untaggable: true, Overwrites: true, global: true, noImport: true,
	},
	"aws_iam_account_alias": {
		attributes: "account_alias:required,replace", id: "{account_alias}", Untaggable: true, global: true, readsOnlyOne: true,
	},
	"aws_iam_instance_profile": {
		attributes: "name:required,replace role", id: "{name}", arn: "iam::" + AccountID + ":instance-profile/{id}", global: true,
	},
	"aws_iam_user": {attributes: "name:required,replace", id: "{name}", arn: "iam::" + AccountID + ":user/{id}", global: true},
	"aws_iam_access_key": {
		attributes: "user:required,replace secret:computed,unreadable ses_smtp_password_v4:computed,unreadable",
		id:         "key-{n}", parent: "user", Untaggable: true, global: true,
	},
	"aws_sns_topic": {attributes: generatedName + "display_name policy", id: "arn:aws:sns" + regional + "{name}", Overwrites: true},
	"aws_ssm_parameter": {
		attributes: "name:required,replace value:default value_wo:writeonly value_wo_version:unreadable has_value_wo:computed,bool,unreadable",
		id:         "{name}", arn: "ssm" + regional + "parameter{id}", Overwrites: true,
	},
	"aws_db_instance": {
		attributes: "identifier:replace instance_class password:unreadable snapshot_identifier:replace,unreadable",
		id:         "{identifier}", arn: "rds" + regional + "db:{id}", readsOnlyOne: true,
	},
	"aws_cloudformation_stack": {
		attributes: "name:required,replace", id: "{name}", arn: "cloudformation" + regional + "stack/{id}/{n}", restarts: true,
	},
	"aws_fis_experiment_template": {
		attributes: "description tags:map,replace", id: "EXT{n}", arn: "fis" + regional + "experiment-template/{id}",
	},
	"aws_route53_delegation_set": {attributes: "reference_name:replace", id: "N{n}", Untaggable: true, global: true},
	"aws_route53_zone": {
		attributes: "name:required,replace delegation_set_id:replace comment vpc", id: "Z{n}", arn: "route53:::hostedzone/{id}", global: true,
	},
	"aws_appsync_graphql_api": {attributes: "name:required", id: "api{n}", arn: "appsync" + regional + "apis/{id}"},
	"aws_route53_zone_association": {
		attributes: "zone_id:required,replace vpc_id:required,replace owning_account:computed", id: "{zone_id}:{vpc_id}",
		Untaggable: true, global: true,
	},
	"aws_kms_key":   {attributes: "description", id: "k{n}", arn: "kms" + regional + "key/{id}"},
	"aws_kms_alias": {attributes: "name:required,replace target_key_id:required", id: "{name}", Untaggable: true},

	// The table allows the list resource of a group, and derives the rest.
	"aws_workmail_organization": {attributes: "size", id: "m{n}", arn: "workmail" + regional + "organization/{id}", framework: true},
	"aws_workmail_group": {
		attributes: "organization_id:required,replace name:required", id: "g{n}",
		identity: "id region", list: "organization_id:required region", Untaggable: true,
	},

	// These stand for types that no table knows.
	"aws_future_widget":  {attributes: "size", id: "w{n}", arn: "future" + regional + "widget/{id}", framework: true},
	"aws_future_setting": {attributes: "target:required value", id: "s{n}", Untaggable: true},
	"aws_future_options": {
		attributes: "value password:unreadable", id: "options", identity: "region", Untaggable: true, Overwrites: true,
	},
	"aws_future_widget_part": {
		attributes: "widget_id:required,replace name:required,replace value", id: "{widget_id}+{name}",
		identity: "widget_id name region", Untaggable: true,
	},
	"aws_future_widget_link": {
		attributes: "widget_id:required,replace name:required,replace", id: "{widget_id}+{name}",
		identity: "widget_id name region", Untaggable: true, onlyByIdentity: true,
	},
	"aws_future_widget_token": {
		attributes: "widget_id:required,replace name:required", id: "t{n}",
		identity: "id region", list: "widget_id:required region", Untaggable: true,
	},
	// No part of their ARNs is their import ID.
	"aws_future_sprocket": {attributes: "size", id: "main,g{n}", arn: "future" + regional + "sprocket/g{n}", idSeparator: ","},
	"aws_future_gizmo":    {attributes: "size", id: "main,z{n}", arn: "future" + regional + "gizmo/z{n}"},
	// Its import ID is an argument that its ARN lacks.
	"aws_dms_endpoint": {attributes: "endpoint_id:required,replace", id: "{endpoint_id}", arn: "dms" + regional + "endpoint:E{n}"},
	// The same, for a type whose ARN format is known.
	"aws_db_proxy": {attributes: "name:required,replace", id: "{name}", arn: "rds" + regional + "db-proxy:prx-{n}"},

	"random_string": {attributes: "result:computed", id: "r{n}", Untaggable: true, global: true},
}

// fakeFlags has the flags of each attribute, by type and attribute.
var fakeFlags = sync.OnceValue(func() map[string]map[string][]string {
	all := map[string]map[string][]string{}
	for typeName, t := range Types {
		common := "id:default arn:computed "
		if t.arnName != "" {
			common = t.arnName + ":computed "
		}
		if !t.global {
			common += "region:default,replace "
		}
		if !t.Untaggable {
			common += "tags:map tags_all:map,default "
		}
		all[typeName] = parseFlags(common + t.attributes)
	}
	return all
})

func parseFlags(attributes string) map[string][]string {
	out := map[string][]string{}
	for field := range strings.FieldsSeq(attributes) {
		name, flags, _ := strings.Cut(field, ":")
		out[name] = strings.Split(flags, ",")
	}
	return out
}

func hasFlag(typeName, attribute, flag string) bool {
	return slices.Contains(fakeFlags()[typeName][attribute], flag)
}

func fakeSchema(attributes map[string][]string) *tfplugin5.Schema {
	b := &tfplugin5.Schema_Block{}
	for name, flags := range attributes {
		is := func(flag string) bool { return slices.Contains(flags, flag) }
		a := &tfplugin5.Schema_Attribute{
			Name: name, Type: []byte(`"string"`), Required: is("required"), Optional: !is("required") && !is("computed"),
			Computed: is("computed") || is("default") || is("generated"), WriteOnly: is("writeonly"),
		}
		switch {
		case is("map"):
			a.Type = []byte(`["map","string"]`)
		case is("set"):
			a.Type = []byte(`["set","string"]`)
		case is("bool"):
			a.Type = []byte(`"bool"`)
		}
		b.Attributes = append(b.Attributes, a)
	}
	slices.SortFunc(b.Attributes, func(x, y *tfplugin5.Schema_Attribute) int { return strings.Compare(x.Name, y.Name) })
	return &tfplugin5.Schema{Block: b}
}

// fakeSchemas returns the schemas of the provider whose types have a prefix.
func fakeSchemas(prefix string) *upstream.Schemas {
	all := &tfplugin5.GetProviderSchema_Response{
		Provider: fakeSchema(parseFlags("region")), ResourceSchemas: map[string]*tfplugin5.Schema{},
		DataSourceSchemas: map[string]*tfplugin5.Schema{"aws_vpc": fakeSchema(parseFlags("id:required cidr_block:computed tags:map,computed"))},
	}
	all.DataSourceSchemas["aws_lb_target_group"] = fakeSchema(parseFlags("name arn:computed id:computed region"))
	all.ListResourceSchemas = map[string]*tfplugin5.Schema{}
	for typeName, attributes := range fakeFlags() {
		if list := Types[typeName].list; list != "" {
			all.ListResourceSchemas[typeName] = fakeSchema(parseFlags(list))
		}
		if strings.HasPrefix(typeName, prefix) {
			all.ResourceSchemas[typeName] = fakeSchema(attributes)
		}
	}
	return upstream.NewSchemas(func() (*tfplugin5.GetProviderSchema_Response, error) { return all, nil })
}

// Schemas are those of the fake hashicorp/aws, and RandomSchemas those of a provider that the wrapper does not see.
var (
	Schemas       = fakeSchemas("aws_")
	RandomSchemas = fakeSchemas("random_")
)

// must unwraps a result whose error is a fault of the test.
func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

// as is a type assertion whose failure is a fault of the test.
func as[T any](v any) T {
	out, ok := v.(T)
	if !ok {
		panic(fmt.Sprintf("got a %T, want a %T", v, out))
	}
	return out
}

var blockTypes sync.Map

// BlockType returns the type of a block's values.
func BlockType(b *tfplugin5.Schema_Block) cty.Type {
	t, ok := blockTypes.Load(b)
	if !ok {
		t = must(upstream.ImpliedType(b))
		blockTypes.Store(b, t)
	}
	return as[cty.Type](t)
}

// ToWire encodes a value.
func ToWire(v cty.Value) *tfplugin5.DynamicValue {
	return &tfplugin5.DynamicValue{Msgpack: must(ctymsgpack.Marshal(v, v.Type()))}
}

// FromWire decodes strictly, as providers and CLIs do: a missing or extra attribute panics.
func FromWire(v *tfplugin5.DynamicValue, b *tfplugin5.Schema_Block) cty.Value {
	if len(v.GetMsgpack()) == 0 {
		return cty.NullVal(BlockType(b))
	}
	return must(ctymsgpack.Unmarshal(v.Msgpack, BlockType(b)))
}

// NullAttributes returns a null for each attribute of a block.
func NullAttributes(b *tfplugin5.Schema_Block) map[string]cty.Value {
	out := map[string]cty.Value{}
	for name, t := range BlockType(b).AttributeTypes() {
		out[name] = cty.NullVal(t)
	}
	return out
}

// StringOf returns a string attribute, or "" if there is no known one.
func StringOf(v cty.Value, name string) string {
	if v.IsNull() || !v.Type().HasAttribute(name) {
		return ""
	}
	if a := v.GetAttr(name); a.Type() == cty.String && a.IsKnown() && !a.IsNull() {
		return a.AsString()
	}
	return ""
}

func tagsOf(v cty.Value, name string) map[string]string {
	out := map[string]string{}
	if !v.IsNull() && v.Type().HasAttribute(name) && !v.GetAttr(name).IsNull() {
		for key, value := range v.GetAttr(name).AsValueMap() {
			out[key] = value.AsString()
		}
	}
	return out
}

func tagsValue(tags map[string]string) cty.Value {
	if len(tags) == 0 {
		return cty.MapValEmpty(cty.String)
	}
	out := map[string]cty.Value{}
	for key, value := range tags {
		out[key] = cty.StringVal(value)
	}
	return cty.MapVal(out)
}
