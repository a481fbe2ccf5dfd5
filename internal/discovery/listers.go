package discovery

// listers has the types whose services this package can call. Others are listed through hashicorp/aws.
var listers = map[string]lister{
	"aws_default_network_acl":             {run: keeping(true, allNetworkACLs)},
	"aws_default_route_table":             {run: keeping(true, allRouteTables)},
	"aws_default_security_group":          {run: keeping(true, allSecurityGroups), scope: "vpc_id", inDefaultVPC: true},
	"aws_default_subnet":                  {run: keeping(true, allSubnets), scope: "availability_zone"},
	"aws_default_vpc":                     {run: keeping(true, allVPCs)},
	"aws_default_vpc_dhcp_options":        {run: keeping(true, allDHCPOptions)},
	"aws_egress_only_internet_gateway":    {run: allEgressOnlyGateways},
	"aws_flow_log":                        {run: allFlowLogs},
	"aws_internet_gateway":                {run: allInternetGateways},
	"aws_nat_gateway":                     {run: allNATGateways, scope: "subnet_id", widens: true},
	"aws_network_acl":                     {run: keeping(false, allNetworkACLs), scope: "vpc_id", widens: true},
	"aws_route_table":                     {run: allRouteTables, scope: "vpc_id", widens: true},
	"aws_security_group":                  {run: allSecurityGroups, scope: "vpc_id", inDefaultVPC: true, widens: true},
	"aws_subnet":                          {run: allSubnets, scope: "vpc_id", widens: true},
	"aws_vpc":                             {run: allVPCs},
	"aws_vpc_dhcp_options":                {run: allDHCPOptions},
	"aws_vpc_endpoint":                    {run: allEndpoints, scope: "vpc_id", widens: true},
	"aws_vpc_security_group_egress_rule":  {run: allRules(true), scope: "security_group_id", widens: true},
	"aws_vpc_security_group_ingress_rule": {run: allRules(false), scope: "security_group_id", widens: true},
}
