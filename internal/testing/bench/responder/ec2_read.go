package responder

import (
	"cmp"
	"maps"
	"math"
	"regexp"
	"slices"
	"strings"
)

const maxFilterValues = 200

var ec2Paging = paging{
	size: "MaxResults", token: "NextToken", next: "nextToken", least: 5, usual: math.MaxInt, most: 1000, invalid: "InvalidParameterValue",
}

var notFoundCodes = values{
	vpc: "InvalidVpcID.NotFound", subnet: "InvalidSubnetID.NotFound", securityGroup: "InvalidGroup.NotFound",
	rule: "InvalidSecurityGroupRuleId.NotFound", routeTable: "InvalidRouteTableID.NotFound", networkACL: "InvalidNetworkAclID.NotFound",
}

// require fails unless all the EC2 resources exist.
func (s *Server) require(kind string, ids ...string) *failure {
	for _, id := range ids {
		if s.get(kind, id) == nil {
			return reject(notFoundCodes[kind], "The ID '%s' does not exist", id)
		}
	}
	return nil
}

// ec2Filters reads a request's filters. Each word of known is a filter's name, or NAME=FIELD if its field has another.
func ec2Filters(q request, known string) (filters []filter, failed *failure) {
	fields, count := values{}, 0
	for word := range strings.FieldsSeq(known) {
		name, field, _ := strings.Cut(word, "=")
		fields[name] = cmp.Or(field, name)
	}
	for _, path := range q.members("Filter", ".Name") {
		name := q.Get(path + ".Name")
		if fields[name] == "" && !strings.HasPrefix(name, "tag:") {
			return nil, unsupported("the filter " + name)
		}
		f := where(cmp.Or(fields[name], name), q.list(path+".Value")...)
		if count += len(f.values); count > maxFilterValues {
			return nil, reject("FilterLimitExceeded", "The maximum number of filter values specified on a single call is %d", maxFilterValues)
		}
		if strings.ContainsAny(strings.Join(f.values, ""), `*?\`) {
			wildcards := strings.NewReplacer(`\\\\`, `\\`, `\\\*`, `\*`, `\\\?`, `\?`, `\\`, `\\`, `\*`, ".*", `\?`, ".?")
			f.pattern = regexp.MustCompile("^(" + wildcards.Replace(strings.Join(each(f.values, regexp.QuoteMeta), "|")) + ")$")
		}
		filters = append(filters, f)
	}
	return filters, nil
}

// describe returns the operation that lists one type in a field of its response.
func describe(kind, idParameter, field, known string, render func(*Server, *resource) object) operation {
	return operation{"Filter MaxResults NextToken " + idParameter, func(s *Server, q request) (object, *failure) {
		ids := q.list(idParameter)
		filters, failed := ec2Filters(q, known+" tag-key tag-value")
		if failed = cmp.Or(failed, s.require(kind, ids...)); failed != nil {
			return nil, failed
		}
		if len(ids) > 0 {
			if q.Has("MaxResults") {
				return nil, reject("InvalidParameterCombination", "The parameter %s cannot be used with the parameter maxResults", idParameter)
			}
			filters = append(filters, where("id", ids...))
		}
		search := func() []*resource { return s.find(append(filters, where("kind", kind))...) }
		return page(s, q, ec2Paging, field, search, func(r *resource) object { return render(s, r) })
	}}
}

func (s *Server) describeTags(q request) (object, *failure) {
	filters, failed := ec2Filters(q, "resource-id=id resource-type=kind key=tag-key value=tag-value")
	if failed != nil {
		return nil, failed
	}
	type tag struct {
		of         *resource
		key, value string
	}
	search := func() (tags []tag) {
		for _, r := range s.find(append(filters, where("service", "ec2"))...) {
			for _, key := range slices.Sorted(maps.Keys(r.tags)) {
				// Here the filters select single tags, not resources.
				only := values{key: r.tags[key]}
				if !slices.ContainsFunc(filters, func(f filter) bool { return !slices.ContainsFunc(r.field(f.field, only), f.accepts) }) {
					tags = append(tags, tag{r, key, r.tags[key]})
				}
			}
		}
		return tags
	}
	return page(s, q, ec2Paging, "tagSet", search, func(t tag) object {
		return object{"resourceId": t.of.id, "resourceType": t.of.kind, "key": t.key, "value": t.value}
	})
}

func (s *Server) describeVPCAttribute(q request) (object, *failure) {
	name := q.Get("Attribute")
	return object{"vpcId": q.Get("VpcId"), name: object{"value": name == "enableDnsSupport"}}, s.require(vpc, q.Get("VpcId"))
}

func tagSet(r *resource) []object { return pairs(r.tags, "key", "value") }

func renderVPC(_ *Server, r *resource) object {
	cidr := r.attributes["cidr-block"]
	return object{
		"vpcId": r.id, "ownerId": account, "state": "available", "cidrBlock": cidr, "tagSet": tagSet(r),
		"dhcpOptionsId": "default", "instanceTenancy": "default", "isDefault": false,
		"cidrBlockAssociationSet": []object{{
			"associationId": strings.Replace(r.id, "-", "-cidr-assoc-", 1), "cidrBlock": cidr, "cidrBlockState": object{"state": "associated"},
		}},
	}
}

func renderSubnet(_ *Server, r *resource) object {
	return object{
		"subnetId": r.id, "subnetArn": r.arn(), "ownerId": account, "state": "available", "tagSet": tagSet(r),
		"vpcId": r.attributes["vpc-id"], "cidrBlock": r.attributes["cidr-block"],
		"availabilityZone": region + "a", "availabilityZoneId": "euw1-az1", "defaultForAz": false,
		"mapPublicIpOnLaunch": false, "assignIpv6AddressOnCreation": false, "enableDns64": false, "ipv6Native": false,
		"privateDnsNameOptionsOnLaunch": object{
			"hostnameType": "ip-name", "enableResourceNameDnsARecord": false, "enableResourceNameDnsAAAARecord": false,
		},
	}
}

func renderGroup(s *Server, r *resource) object {
	permissions := func(egress string) []object {
		return each(s.find(where("group-id", r.id), where("egress", egress)), func(r *resource) object {
			a := r.attributes
			permission := object{"ipProtocol": a["protocol"], "ipRanges": []object{{"cidrIp": a["cidr"]}}}
			if a["protocol"] != "-1" {
				permission["fromPort"], permission["toPort"] = a["from"], a["to"]
			}
			return permission
		})
	}
	return object{
		"groupId": r.id, "securityGroupArn": r.arn(), "ownerId": account, "tagSet": tagSet(r), "vpcId": r.attributes["vpc-id"],
		"groupName": r.attributes["group-name"], "groupDescription": r.attributes["description"],
		"ipPermissions": permissions("false"), "ipPermissionsEgress": permissions("true"),
	}
}

func renderRule(_ *Server, r *resource) object {
	a := r.attributes
	return object{
		"securityGroupRuleId": r.id, "securityGroupRuleArn": r.arn(), "groupOwnerId": account, "tagSet": tagSet(r), "groupId": a["group-id"],
		"isEgress": a["egress"], "ipProtocol": a["protocol"], "fromPort": a["from"], "toPort": a["to"], "cidrIpv4": a["cidr"],
	}
}

func renderRouteTable(_ *Server, r *resource) object {
	return object{
		"routeTableId": r.id, "vpcId": r.attributes["vpc-id"], "tagSet": tagSet(r),
		"associationSet": []object{{"routeTableId": r.id, "main": true, "associationState": object{"state": "associated"}}},
	}
}

func renderNetworkACL(_ *Server, r *resource) object {
	return object{"networkAclId": r.id, "vpcId": r.attributes["vpc-id"], "default": true, "tagSet": tagSet(r)}
}
