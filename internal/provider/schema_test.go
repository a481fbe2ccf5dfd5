package provider

import (
	"encoding/json"
	"maps"
	"os"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/hashicorp/terraform-plugin-framework/resource"
	"github.com/hashicorp/terraform-plugin-framework/resource/schema"
	"github.com/hashicorp/terraform-plugin-framework/resource/schema/defaults"

	"github.com/tofu-estate/terraform-provider-estate/internal/provider/engine"
)

// differences lists where a type differs from hashicorp/aws 5.32, each with a reason or a reference. "+" marks an
// addition, "-" an omission, and "~" another kind of attribute. A default is no difference, although it makes the
// attribute computed.
var differences = map[string]string{
	"+ aws_cloudwatch_log_group.deletion_protection_enabled": "v6: registry page of aws_cloudwatch_log_group",
	"- aws_eip.vpc":                                        "deprecated; domain says it",
	"+ aws_eip.arn":                                        "v6: registry page of aws_eip",
	"+ aws_eip.ipam_pool_id":                               "v6: registry page of aws_eip",
	"+ aws_eip.ptr_record":                                 "v6: registry page of aws_eip",
	"- aws_iam_role.inline_policy":                         "deprecated in v6: estate_iam_role_policy",
	"- aws_iam_role.managed_policy_arns":                   "deprecated in v6: attachments are a type of their own",
	"+ aws_route53_record.geoproximity_routing_policy":     "v6: registry page of aws_route53_record",
	"+ aws_route53_record.timeouts":                        "v6: registry page of aws_route53_record",
	"+ aws_route53_zone.enable_accelerated_recovery":       "v6: registry page of aws_route53_zone",
	"+ aws_route53_zone.timeouts":                          "v6: registry page of aws_route53_zone",
	"- aws_s3_bucket.acceleration_status":                  "deprecated in v6: the acceleration is a type of its own there",
	"- aws_s3_bucket.acl":                                  "deprecated in v6: the ACL is a type of its own there",
	"- aws_s3_bucket.cors_rule":                            "deprecated in v6: the CORS configuration is a type of its own there",
	"- aws_s3_bucket.grant":                                "deprecated in v6: the ACL is a type of its own there",
	"- aws_s3_bucket.lifecycle_rule":                       "deprecated in v6: the lifecycle configuration is a type of its own there",
	"- aws_s3_bucket.logging":                              "deprecated in v6: the logging is a type of its own there",
	"- aws_s3_bucket.object_lock_configuration":            "deprecated in v6: the object lock's rule is a type of its own there",
	"- aws_s3_bucket.policy":                               "deprecated in v6: the policy is a type of its own there",
	"- aws_s3_bucket.replication_configuration":            "deprecated in v6: the replication is a type of its own there",
	"- aws_s3_bucket.request_payer":                        "deprecated in v6: the payment configuration is a type of its own there",
	"- aws_s3_bucket.server_side_encryption_configuration": "deprecated in v6: the encryption is a type of its own there",
	"- aws_s3_bucket.versioning":                           "deprecated in v6: the versioning is a type of its own there",
	"- aws_s3_bucket.website":                              "deprecated in v6: the website is a type of its own there",
	"- aws_s3_bucket.website_domain":                       "deprecated in v6: the website is a type of its own there",
	"- aws_s3_bucket.website_endpoint":                     "deprecated in v6: the website is a type of its own there",
	"+ aws_s3_bucket.bucket_namespace":                     "v6.37: registry page of aws_s3_bucket",
	"+ aws_s3_bucket.bucket_region":                        "v6: registry page of aws_s3_bucket, where region became an argument",
	"~ aws_security_group.egress":                          "rules are types of their own; the argument only gives an error that says so",
	"~ aws_security_group.ingress":                         "rules are types of their own; the argument only gives an error that says so",
	"~ aws_route.network_interface_id":                     "computed there for routes to an instance, which can no longer be configured",
	"+ aws_route_table_association.association_id":         "it is the id there, which changes with the route table",
	"- aws_s3_bucket_versioning.expected_bucket_owner":     "deprecated in v6; every call here names the provider's account as the owner",
	"+ aws_subnet.ipv4_ipam_pool_id":                       "v6: registry page of aws_subnet",
	"+ aws_subnet.ipv4_netmask_length":                     "v6: registry page of aws_subnet",
	"+ aws_subnet.ipv6_ipam_pool_id":                       "v6: registry page of aws_subnet",
	"+ aws_subnet.ipv6_netmask_length":                     "v6: registry page of aws_subnet",
	"~ aws_subnet.cidr_block":                              "v6: computed too, since a pool of IPAM may provide it",
	"~ aws_subnet.customer_owned_ipv4_pool":                "computed too: EC2 may show the pool after the addresses are no longer mapped",
	"~ aws_subnet.ipv6_cidr_block":                         "v6: computed too, since a pool of IPAM may provide it",
}

// kindOf describes how an attribute can be configured.
func kindOf(required, optional, computed bool) string {
	var words []string
	for word, holds := range map[string]bool{"required": required, "optional": optional, "computed": computed} {
		if holds {
			words = append(words, word)
		}
	}
	slices.Sort(words)
	return strings.Join(words, " ")
}

// TestSchemasAreThoseOfAWS compares every type with that of hashicorp/aws, so that a configuration only needs another
// prefix. A difference needs a reason, and an obsolete reason fails.
func TestSchemasAreThoseOfAWS(t *testing.T) {
	theirs := readAWSSchemas(t).Types
	met := map[string]bool{}
	differs := func(mark, at, what string) {
		t.Helper()
		key := mark + " " + at
		met[key] = true
		if _, ok := differences[key]; !ok {
			t.Errorf("%s: %s", key, what)
		}
	}
	for _, typ := range resourceTypes {
		name, ours := "aws_"+typ.Name(), schemaOf(t, typ)
		aws, ok := theirs[name]
		if !ok {
			t.Errorf("%s: no schema of hashicorp/aws to compare with", name)
			continue
		}
		for attr, a := range ours.Attributes {
			if engineOwn(attr) {
				continue
			}
			want, ok := aws[attr]
			kind, is := kindOf(a.IsRequired(), a.IsOptional(), a.IsComputed() && defaultOf(a) == nil), a.GetType().TerraformType(t.Context()).String()
			switch {
			case !ok:
				differs("+", name+"."+attr, "hashicorp/aws has no such attribute")
			case want.kind() != kind:
				differs("~", name+"."+attr, "there it is "+want.kind()+", here "+kind)
			case want.Block == "" && want.typeText() != is:
				differs("~", name+"."+attr, "there its type is "+want.typeText()+", here "+is)
			}
		}
		for block := range ours.Blocks {
			if want, ok := aws[block]; !ok || want.Block == "" {
				differs("+", name+"."+block, "hashicorp/aws has no such block")
			}
		}
		for attr := range aws {
			if ours.Attributes[attr] == nil && ours.Blocks[attr] == nil {
				differs("-", name+"."+attr, "it is missing here")
			}
		}
	}
	for name := range theirs {
		if !slices.ContainsFunc(resourceTypes, func(typ engine.Type) bool { return "aws_"+typ.Name() == name }) {
			t.Errorf("%s: our own type of the name is not served", name)
		}
	}
	for key := range differences {
		if !met[key] {
			t.Errorf("%s: listed as a difference, and is none", key)
		}
	}
}

// engineOwn reports whether the engine adds the attribute to every type.
func engineOwn(name string) bool {
	return strings.HasPrefix(name, "tofu_") || slices.Contains([]string{"id", "region", "on_existing", "adopt_unmarked", "restore", "tags", "tags_all"}, name)
}

// awsAttribute is an attribute or block as the stored schema has it.
type awsAttribute struct {
	Is    []string
	Type  json.RawMessage
	Block string
}

func (a awsAttribute) kind() string {
	return kindOf(slices.Contains(a.Is, "required"), slices.Contains(a.Is, "optional"), slices.Contains(a.Is, "computed"))
}

// typeText is the type as tftypes prints it.
func (a awsAttribute) typeText() string { return typeText(a.Type) }

func typeText(raw json.RawMessage) string {
	var plain string
	if json.Unmarshal(raw, &plain) == nil {
		return map[string]string{"string": "tftypes.String", "bool": "tftypes.Bool", "number": "tftypes.Number"}[plain]
	}
	var pair []json.RawMessage
	var kind string
	if json.Unmarshal(raw, &pair) != nil || len(pair) != 2 || json.Unmarshal(pair[0], &kind) != nil {
		return string(raw)
	}
	var attributes map[string]json.RawMessage
	if kind == "object" && json.Unmarshal(pair[1], &attributes) == nil {
		var parts []string
		for _, name := range slices.Sorted(maps.Keys(attributes)) {
			parts = append(parts, strconv.Quote(name)+":"+typeText(attributes[name]))
		}
		return "tftypes.Object[" + strings.Join(parts, ", ") + "]"
	}
	name, ok := map[string]string{"list": "List", "set": "Set", "map": "Map"}[kind]
	if !ok {
		return string(raw)
	}
	return "tftypes." + name + "[" + typeText(pair[1]) + "]"
}

// awsSchemas are those of hashicorp/aws, as testdata has them.
type awsSchemas struct {
	Provider map[string]string
	Types    map[string]map[string]awsAttribute
}

func readAWSSchemas(t *testing.T) (all awsSchemas) {
	t.Helper()
	text, err := os.ReadFile("testdata/aws-schema.json")
	if err == nil {
		err = json.Unmarshal(text, &all)
	}
	if err != nil {
		t.Fatal(err)
	}
	return all
}

func schemaOf(t *testing.T, typ engine.Type) schema.Schema {
	t.Helper()
	var resp resource.SchemaResponse
	typ.Resource().Schema(t.Context(), resource.SchemaRequest{}, &resp)
	return resp.Schema
}

// defaultOf is the default of an attribute, nil where it has none.
func defaultOf(a schema.Attribute) defaults.Describer {
	switch a := a.(type) {
	case schema.BoolAttribute:
		return a.Default
	case schema.Int64Attribute:
		return a.Default
	case schema.StringAttribute:
		return a.Default
	}
	return nil
}
