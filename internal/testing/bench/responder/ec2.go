package responder

import "slices"

func ec2Operations() map[string]operation {
	return map[string]operation{
		"DescribeVpcs": describe(vpc, "VpcId", "vpcSet", "vpc-id=id cidr=cidr-block cidr-block is-default", renderVPC),
		"DescribeSubnets": describe(subnet, "SubnetId", "subnetSet",
			"subnet-id=id subnet-arn=arn vpc-id cidr-block", renderSubnet),
		"DescribeSecurityGroups": describe(securityGroup, "GroupId", "securityGroupInfo",
			"group-id=id vpc-id group-name description", renderGroup),
		"DescribeSecurityGroupRules": describe(rule, "SecurityGroupRuleId", "securityGroupRuleSet",
			"security-group-rule-id=id group-id", renderRule),
		"DescribeRouteTables": describe(routeTable, "RouteTableId", "routeTableSet",
			"route-table-id=id vpc-id association.main", renderRouteTable),
		"DescribeNetworkAcls": describe(networkACL, "NetworkAclId", "networkAclSet",
			"network-acl-id=id vpc-id default", renderNetworkACL),
		"DescribeTags":                  {"Filter MaxResults NextToken", (*Server).describeTags},
		"DescribeVpcAttribute":          {"VpcId Attribute", (*Server).describeVPCAttribute},
		"CreateVpc":                     {"CidrBlock InstanceTenancy AmazonProvidedIpv6CidrBlock TagSpecification", (*Server).createVPC},
		"CreateSubnet":                  {"VpcId CidrBlock Ipv6Native TagSpecification", (*Server).createSubnet},
		"CreateSecurityGroup":           {"VpcId GroupName GroupDescription TagSpecification", (*Server).createGroup},
		"AuthorizeSecurityGroupIngress": {"GroupId IpPermissions TagSpecification", (*Server).authorizeIngress},
		"RevokeSecurityGroupEgress":     {"GroupId IpPermissions SecurityGroupRuleId", (*Server).revokeEgress},
		"CreateTags":                    {"ResourceId Tag", (*Server).changeEC2Tags},
		"DeleteTags":                    {"ResourceId Tag", (*Server).changeEC2Tags},
		// The account never has resources of these types.
		"DescribeAddresses":        {"Filter", constant(object{})},
		"DescribeInternetGateways": {"Filter MaxResults", constant(object{})},
	}
}

const createTags = "TagSpecification.1.Tag"

func (s *Server) createVPC(q request) (object, *failure) {
	return object{"vpc": renderVPC(s, s.addVPC(q.Get("CidrBlock"), q.tagList(createTags)))}, nil
}

// addVPC adds a VPC with the defaults that AWS gives it.
func (s *Server) addVPC(cidr string, tags values) *resource {
	r := s.add(vpc, "", values{"cidr-block": cidr, "is-default": "false"}, tags)
	s.add(routeTable, "", values{"vpc-id": r.id, "association.main": "true"}, nil)
	s.add(networkACL, "", values{"vpc-id": r.id, "default": "true"}, nil)
	s.add(securityGroup, "", values{"vpc-id": r.id, "group-name": "default", "description": "default VPC security group"}, nil)
	return r
}

func (s *Server) createSubnet(q request) (object, *failure) {
	parent, cidr := q.Get("VpcId"), q.Get("CidrBlock")
	if failed := s.require(vpc, parent); failed != nil {
		return nil, failed
	}
	if s.first(where("vpc-id", parent), where("cidr-block", cidr)) != nil {
		return nil, reject("InvalidSubnet.Conflict", "The CIDR '%s' conflicts with another subnet", cidr)
	}
	return object{"subnet": renderSubnet(s, s.add(subnet, "", values{"vpc-id": parent, "cidr-block": cidr}, q.tagList(createTags)))}, nil
}

func (s *Server) createGroup(q request) (object, *failure) {
	parent, name := q.Get("VpcId"), q.Get("GroupName")
	if failed := s.require(vpc, parent); failed != nil {
		return nil, failed
	}
	if s.first(where("vpc-id", parent), where("group-name", name)) != nil {
		return nil, reject("InvalidGroup.Duplicate", "The security group '%s' already exists for VPC '%s'", name, parent)
	}
	r := s.add(securityGroup, "", values{"vpc-id": parent, "group-name": name, "description": q.Get("GroupDescription")}, q.tagList(createTags))
	s.add(rule, "", values{"group-id": r.id, "egress": "true", "protocol": "-1", "from": "-1", "to": "-1", "cidr": "0.0.0.0/0"}, nil)
	return object{"groupId": r.id, "securityGroupArn": r.arn(), "tagSet": tagSet(r)}, nil
}

// requestedRule returns the attributes of the one IPv4 rule in a request, and that rule if it exists.
func (s *Server) requestedRule(q request, egress string) (values, *resource, *failure) {
	const p = "IpPermissions.1."
	if q.Has("IpPermissions.2.IpProtocol") || q.Has(p+"IpRanges.2.CidrIp") {
		return nil, nil, unsupported("several rules in one call")
	}
	attributes := values{
		"group-id": q.Get("GroupId"), "egress": egress, "protocol": q.Get(p + "IpProtocol"),
		"from": q.Get(p + "FromPort"), "to": q.Get(p + "ToPort"), "cidr": q.Get(p + "IpRanges.1.CidrIp"),
	}
	if attributes["protocol"] == "-1" {
		attributes["from"], attributes["to"] = "-1", "-1"
	}
	var filters []filter
	for field, value := range attributes {
		filters = append(filters, where(field, value))
	}
	return attributes, s.first(filters...), s.require(securityGroup, q.Get("GroupId"))
}

func (s *Server) authorizeIngress(q request) (object, *failure) {
	attributes, existing, failed := s.requestedRule(q, "false")
	if failed != nil {
		return nil, failed
	}
	if existing != nil {
		return nil, reject("InvalidPermission.Duplicate", "the specified rule already exists")
	}
	return object{"return": true, "securityGroupRuleSet": []object{renderRule(s, s.add(rule, "", attributes, q.tagList(createTags)))}}, nil
}

func (s *Server) revokeEgress(q request) (object, *failure) {
	_, existing, failed := s.requestedRule(q, "true")
	if failed != nil {
		return nil, failed
	}
	rules := s.find(where("id", q.list("SecurityGroupRuleId")...), where("group-id", q.Get("GroupId")))
	if existing != nil {
		rules = append(rules, existing)
	}
	if len(rules) == 0 {
		return nil, reject("InvalidPermission.NotFound", "The specified rule does not exist in this security group.")
	}
	return object{"return": true, "revokedSecurityGroupRuleSet": each(rules, func(r *resource) object {
		r.deleted = true
		return renderRule(s, r)
	})}, nil
}

func (s *Server) changeEC2Tags(q request) (object, *failure) {
	targets := each(q.list("ResourceId"), func(id string) *resource { return s.first(where("id", id), where("service", "ec2")) })
	if len(targets) > 1000 || slices.Contains(targets, nil) {
		return nil, reject("InvalidID", "expected at most 1000 IDs of existing resources")
	}
	for _, r := range targets {
		if q.Get("Action") == "CreateTags" {
			s.retag(r, q.tagList("Tag"), nil)
			continue
		}
		for _, path := range q.members("Tag", ".Key") {
			if key := q.Get(path + ".Key"); !q.Has(path+".Value") || q.Get(path+".Value") == r.tags[key] {
				s.retag(r, nil, []string{key})
			}
		}
	}
	return object{"return": true}, nil
}
