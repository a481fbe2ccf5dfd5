package provider_test

import "testing"

func TestAccRouteTable_basic(t *testing.T) { testAccBasic(t, testAccRouteTable) }

func TestAccRouteTable_disappears(t *testing.T) { testAccDisappears(t, testAccRouteTable) }

func TestAccRouteTable_lostState(t *testing.T) { testAccLostState(t, testAccRouteTable) }

var testAccRouteTable = &testAccResource{
	typeName:  "estate_route_table",
	parents:   []*testAccResource{testAccVPC, testAccInternetGateway},
	arguments: `vpc_id = estate_vpc.test.id`,
	created: testAccStage{
		arguments: `tags = { Stage = "created", Removed = "soon" }`,
		want:      map[string]string{"arn": "arn:.+:route-table/rtb-.+", "owner_id": "[0-9]{12}"},
	},
	updated: testAccStage{
		arguments: `
			route {
			  cidr_block = "10.2.0.0/16"
			  gateway_id = estate_internet_gateway.test.id
			}
			tags = { Stage = "updated" }`,
		want: map[string]string{"route.#": "1", "route.0.gateway_id": "igw-.+"},
	},
}

func TestAccRoute_basic(t *testing.T) { testAccBasic(t, testAccRoute) }

func TestAccRoute_disappears(t *testing.T) { testAccDisappears(t, testAccRoute) }

func TestAccRoute_lostState(t *testing.T) { testAccLostState(t, testAccRoute) }

var testAccRoute = &testAccResource{
	typeName:   "estate_route",
	parents:    []*testAccResource{testAccRouteTable, testAccNATGateway},
	untaggable: true,
	arguments: `
		route_table_id         = estate_route_table.test.id
		destination_cidr_block = "10.3.0.0/16"`,
	created: testAccStage{
		arguments: `gateway_id = estate_internet_gateway.test.id`,
		want:      map[string]string{"id": "rtb-.+_10.3.0.0/16", "state": "active"},
	},
	updated: testAccStage{arguments: `nat_gateway_id = estate_nat_gateway.test.id`, want: map[string]string{"nat_gateway_id": "nat-.+"}},
}

func TestAccRouteTableAssociation_basic(t *testing.T) { testAccBasic(t, testAccAssociation) }

func TestAccRouteTableAssociation_disappears(t *testing.T) { testAccDisappears(t, testAccAssociation) }

func TestAccRouteTableAssociation_lostState(t *testing.T) { testAccLostState(t, testAccAssociation) }

var testAccAssociation = &testAccResource{
	typeName:   "estate_route_table_association",
	parents:    []*testAccResource{testAccRouteTable, testAccSubnet},
	untaggable: true,
	arguments:  `subnet_id = estate_subnet.test.id`,
	created: testAccStage{
		arguments: `route_table_id = estate_route_table.test.id`,
		want:      map[string]string{"id": "subnet-.+", "association_id": "rtbassoc-.+"},
	},
	updated: testAccStage{arguments: `route_table_id = estate_vpc.test.main_route_table_id`, want: map[string]string{"route_table_id": "rtb-.+"}},
}

func TestAccNATGateway_basic(t *testing.T) { testAccBasic(t, testAccNATGateway) }

func TestAccNATGateway_disappears(t *testing.T) { testAccDisappears(t, testAccNATGateway) }

func TestAccNATGateway_lostState(t *testing.T) { testAccLostState(t, testAccNATGateway) }

var testAccNATGateway = &testAccResource{
	typeName: "estate_nat_gateway",
	parents:  []*testAccResource{testAccSubnet, testAccEIP, testAccInternetGateway},
	arguments: `
		allocation_id = estate_eip.test.id
		subnet_id     = estate_subnet.test.id
		depends_on    = [estate_internet_gateway.test]`,
	created: testAccStage{
		arguments: `tags = { Stage = "created", Removed = "soon" }`,
		want:      map[string]string{"connectivity_type": "public", "public_ip": "[0-9.]+", "network_interface_id": "eni-.+"},
	},
	updated: testAccStage{arguments: `tags = { Stage = "updated" }`, want: map[string]string{"tags_all.%": "1"}},
}
