package verdict

import (
	"slices"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/report"
)

// This file lists the types whose create acts on another resource. That does harm if the other resource exists, although the instance
// itself is absent.

// takeover is what a create does to the resources that some arguments name.
type takeover struct {
	kind Kind
	// text continues the words "creates ADDRESS, which".
	text      string
	arguments []string
}

var knownCreates = map[string]takeover{
	"aws_main_route_table_association": {RemovesMembers, "takes an existing VPC away from its main route table", []string{"vpc_id"}},
	"aws_route_table_association":      {RemovesMembers, "takes an existing subnet away from the main route table", []string{"subnet_id"}},
	"aws_network_acl":                  {RemovesMembers, "takes existing subnets away from their network ACL", []string{"subnet_ids"}},
	"aws_network_acl_association":      {RemovesMembers, "takes an existing subnet away from its network ACL", []string{"subnet_id"}},
	"aws_vpc_dhcp_options_association": {RemovesMembers, "takes an existing VPC away from its DHCP options", []string{"vpc_id"}},
	"aws_eip":                          {RemovesMembers, "replaces the public address of an existing server", []string{"instance", "network_interface"}},
	"aws_eip_association":              {RemovesMembers, "replaces the public address of an existing server", []string{"instance_id", "network_interface_id"}},

	"aws_s3_bucket_lifecycle_configuration": {DeletesData, "may DELETE objects of an existing bucket", []string{"bucket"}},
	"aws_ecr_lifecycle_policy":              {DeletesData, "DELETES images of an existing repository", []string{"repository"}},

	"aws_secretsmanager_secret_rotation": {SetsSecret, "rotates an existing secret", []string{"secret_id"}},
	"aws_ec2_instance_state":             {Stops, "may stop an existing server", []string{"instance_id"}},
	"aws_rds_instance_state":             {Stops, "may stop an existing database", []string{"identifier"}},
	"aws_lambda_invocation":              {RunsProvisioner, "invokes an existing function, perhaps for the second time", []string{"function_name"}},
}

// namesOfNew returns the names that the creates of a plan give their resources. The ID of a new resource is unknown, but its name is not.
func namesOfNew(changes []report.Change) map[string]bool {
	names := map[string]bool{}
	for _, c := range changes {
		if argument := nameArguments[c.Type]; c.Action == report.Create && argument != "" {
			for _, name := range c.Texts[argument] {
				names[name] = true
			}
		}
	}
	return names
}

var nameArguments = map[string]string{
	"aws_s3_bucket": "bucket", "estate_s3_bucket": "bucket", "aws_ecr_repository": "name", "aws_secretsmanager_secret": "name",
	"aws_db_instance": "identifier", "aws_lambda_function": "function_name",
}

// takeoverOf returns the effect of a create on existing resources, and whether it has one.
func (j judge) takeoverOf(c report.Change) (Effect, bool) {
	t := knownCreates[strings.Replace(c.Type, "estate_", "aws_", 1)]
	for _, argument := range t.arguments {
		if slices.ContainsFunc(c.Texts[argument], func(name string) bool { return !j.newNames[name] }) {
			return Effect{
				Kind: t.kind, Argument: argument, Text: "creates " + c.Address + ", which " + t.text,
				Prevention: "To leave that resource as it is, take the block out of the code.",
			}, true
		}
	}
	return Effect{}, false
}
