package provider_test

import "testing"

func TestAccVPC_basic(t *testing.T) { testAccBasic(t, testAccVPC) }

func TestAccVPC_disappears(t *testing.T) { testAccDisappears(t, testAccVPC) }

func TestAccVPC_lostState(t *testing.T) { testAccLostState(t, testAccVPC) }

var testAccVPC = &testAccResource{
	typeName:  "estate_vpc",
	arguments: `cidr_block = "10.1.0.0/16"`,
	created: testAccStage{
		arguments: `tags = { Stage = "created", Removed = "soon" }`,
		want:      map[string]string{"arn": "arn:.+:vpc/vpc-.+", "enable_dns_hostnames": "false", "instance_tenancy": "default"},
	},
	updated: testAccStage{
		arguments: `
			enable_dns_hostnames = true
			tags                 = { Stage = "updated" }`,
		want: map[string]string{"enable_dns_hostnames": "true"},
	},
}

func TestAccSubnet_basic(t *testing.T) { testAccBasic(t, testAccSubnet) }

func TestAccSubnet_disappears(t *testing.T) { testAccDisappears(t, testAccSubnet) }

func TestAccSubnet_lostState(t *testing.T) { testAccLostState(t, testAccSubnet) }

var testAccSubnet = &testAccResource{
	typeName: "estate_subnet",
	parents:  []*testAccResource{testAccVPC},
	arguments: `
		vpc_id     = estate_vpc.test.id
		cidr_block = "10.1.1.0/24"`,
	created: testAccStage{
		arguments: `tags = { Stage = "created", Removed = "soon" }`,
		want:      map[string]string{"availability_zone": ".+", "map_public_ip_on_launch": "false"},
	},
	updated: testAccStage{
		arguments: `
			map_public_ip_on_launch = true
			tags                    = { Stage = "updated" }`,
		want: map[string]string{"map_public_ip_on_launch": "true"},
	},
}

func TestAccSecurityGroup_basic(t *testing.T) { testAccBasic(t, testAccSecurityGroup) }

func TestAccSecurityGroup_disappears(t *testing.T) { testAccDisappears(t, testAccSecurityGroup) }

func TestAccSecurityGroup_lostState(t *testing.T) { testAccLostState(t, testAccSecurityGroup) }

var testAccSecurityGroup = &testAccResource{
	typeName: "estate_security_group",
	parents:  []*testAccResource{testAccVPC},
	arguments: `
		name   = local.name
		vpc_id = estate_vpc.test.id`,
	created: testAccStage{
		arguments: `tags = { Stage = "created", Removed = "soon" }`,
		want:      map[string]string{"name": "testacc-.+", "description": "Managed by Terraform"},
	},
	updated: testAccStage{
		arguments: `
			revoke_rules_on_delete = true
			tags                   = { Stage = "updated" }`,
		want: map[string]string{"revoke_rules_on_delete": "true", "tags_all.Stage": "updated"},
	},
	importIgnore: []string{"revoke_rules_on_delete"},
}

func TestAccInternetGateway_basic(t *testing.T) { testAccBasic(t, testAccInternetGateway) }

func TestAccInternetGateway_disappears(t *testing.T) { testAccDisappears(t, testAccInternetGateway) }

func TestAccInternetGateway_lostState(t *testing.T) { testAccLostState(t, testAccInternetGateway) }

var testAccInternetGateway = &testAccResource{
	typeName: "estate_internet_gateway",
	parents:  []*testAccResource{testAccVPC},
	created: testAccStage{
		arguments: `tags = { Stage = "created", Removed = "soon" }`,
		want:      map[string]string{"arn": "arn:.+:internet-gateway/igw-.+"},
	},
	updated: testAccStage{
		arguments: `
			vpc_id = estate_vpc.test.id
			tags   = { Stage = "updated" }`,
		want: map[string]string{"vpc_id": "vpc-.+"},
	},
}

func TestAccEIP_basic(t *testing.T) { testAccBasic(t, testAccEIP) }

func TestAccEIP_disappears(t *testing.T) { testAccDisappears(t, testAccEIP) }

func TestAccEIP_lostState(t *testing.T) { testAccLostState(t, testAccEIP) }

var testAccEIP = &testAccResource{
	typeName:  "estate_eip",
	arguments: `domain = "vpc"`,
	created: testAccStage{
		arguments: `tags = { Stage = "created", Removed = "soon" }`,
		want:      map[string]string{"allocation_id": "eipalloc-.+", "public_ip": "[0-9.]+"},
	},
	updated: testAccStage{
		arguments: `tags = { Stage = "updated" }`,
		want:      map[string]string{"tags_all.%": "1", "tags_all.Stage": "updated"},
	},
}

func TestAccIngressRule_basic(t *testing.T) { testAccBasic(t, testAccIngressRule) }

func TestAccIngressRule_disappears(t *testing.T) { testAccDisappears(t, testAccIngressRule) }

func TestAccIngressRule_lostState(t *testing.T) { testAccLostState(t, testAccIngressRule) }

var testAccIngressRule = testAccRule("ingress")

func TestAccEgressRule_basic(t *testing.T) { testAccBasic(t, testAccEgressRule) }

func TestAccEgressRule_disappears(t *testing.T) { testAccDisappears(t, testAccEgressRule) }

func TestAccEgressRule_lostState(t *testing.T) { testAccLostState(t, testAccEgressRule) }

var testAccEgressRule = testAccRule("egress")

func testAccRule(direction string) *testAccResource {
	return &testAccResource{
		typeName:  "estate_vpc_security_group_" + direction + "_rule",
		parents:   []*testAccResource{testAccSecurityGroup},
		arguments: `security_group_id = estate_security_group.test.id`,
		created: testAccStage{
			arguments: `
				ip_protocol = "-1"
				cidr_ipv4   = "10.0.0.0/8"
				tags        = { Stage = "created", Removed = "soon" }`,
			want: map[string]string{"arn": "arn:.+:security-group-rule/sgr-.+", "security_group_rule_id": "sgr-.+"},
		},
		updated: testAccStage{
			arguments: `
				description = "updated"
				ip_protocol = "tcp"
				from_port   = 80
				to_port     = 8080
				cidr_ipv4   = "10.1.0.0/16"
				tags        = { Stage = "updated" }`,
			want: map[string]string{"description": "updated", "to_port": "8080", "cidr_ipv4": "10.1.0.0/16"},
		},
	}
}
