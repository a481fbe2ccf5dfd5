package discovery

import (
	"fmt"
	"maps"
	"net/netip"
	"slices"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awstypes"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
)

// This file finds the listed resources beside which AWS refuses to create an instance.

// obstacleRule returns copies of the candidates that are in the way of a configuration, each with its Obstacle.
type obstacleRule func(typeName string, config tfvalue.Object, all []*Candidate) []*Candidate

// obstacleRules has the types with other obstacles than a resource that has the same unique key.
var obstacleRules = map[string]obstacleRule{
	"aws_cloudfront_distribution":     each(sharedAlias),
	"aws_iam_group":                   each(nameInAnyCase),
	"aws_iam_instance_profile":        each(nameInAnyCase),
	"aws_iam_policy":                  each(nameInAnyCase),
	"aws_iam_role":                    each(nameInAnyCase),
	"aws_iam_user":                    each(nameInAnyCase),
	"aws_internet_gateway_attachment": each(otherGatewayAttachment),
	"aws_route53_record":              conflictingRecords,
	"aws_route_table_association":     each(otherRouteTable),
	"aws_security_group":              each(groupNameInAnyCase),
	"aws_security_group_rule":         existingPartOfRule,
	"aws_subnet":                      each(overlappingRange),
	"aws_volume_attachment":           each(takenDevice),
}

// WithObstacles returns a listing in which the candidates that are in the way of a configuration have their Obstacle. Without any,
// it returns the listing itself. If a type's identity is only its references, no other candidate remains.
func WithObstacles(typeName string, config tfvalue.Object, all *Candidates) *Candidates {
	rule := obstacleRules[awstypes.Name(typeName)]
	if rule == nil {
		rule = sameUniqueKey
	}
	out := &Candidates{All: rule(typeName, config, all.All), Complete: all.Complete, Denied: all.Denied}
	out.All = append(out.All, deletedNamesakes(config, all.deleted)...)
	if how, _ := listerOf(typeName); how.place != "" {
		return out
	} else if len(out.All) == 0 {
		return all
	}
	marked := map[string]bool{}
	for _, c := range out.All {
		marked[c.Name] = true
	}
	out.All = append(out.All, slices.DeleteFunc(slices.Clone(all.All), func(c *Candidate) bool { return marked[c.Name] })...)
	return out
}

// deletedNamesakes returns the resources that are scheduled for deletion, and still have the configured name.
func deletedNamesakes(config tfvalue.Object, deleted []Item) (out []*Candidate) {
	for _, item := range deleted {
		if name := item.Attributes["name"]; name == config.GetString("name") {
			out = append(out, &Candidate{
				Name: item.ARN, importID: item.ImportID, Listed: tfvalue.Object{"name": config["name"]},
				Obstacle: name + " is scheduled for deletion, and keeps its name until then. It can be imported only after you have restored it.",
			})
		}
	}
	return out
}

// each makes a rule of a function that returns the obstacle in one candidate, or "".
func each(obstacle func(config tfvalue.Object, c *Candidate) string) obstacleRule {
	return func(_ string, config tfvalue.Object, all []*Candidate) (out []*Candidate) {
		for _, c := range all {
			if sentence := obstacle(config, c); sentence != "" {
				marked := *c
				marked.Obstacle = sentence
				out = append(out, &marked)
			}
		}
		return out
	}
}

// same reports whether a candidate is listed with the known, configured value of an argument.
func same(config tfvalue.Object, c *Candidate, argument string) bool {
	configured, _ := config.IDPart(argument)
	if configured == "" {
		return false
	}
	listed, _ := c.Listed.IDPart(argument)
	return listed == configured
}

func sameUniqueKey(typeName string, config tfvalue.Object, all []*Candidate) []*Candidate {
	keys := UniqueKeys(typeName, config)
	if row := awstypes.Of(typeName); len(keys) == 0 || row.KeepsRevisions || row.TakesDefault { // a create adds a revision, or takes over
		return nil
	}
	return each(func(config tfvalue.Object, c *Candidate) string {
		for _, key := range keys {
			if !slices.ContainsFunc(key, func(argument string) bool { return !same(config, c, argument) }) {
				return fmt.Sprintf("%s has the same values (%s), which AWS allows for only one resource.", c.Name, strings.Join(key, ", "))
			}
		}
		return ""
	})(typeName, config, all)
}

// UniqueKeys returns the sets of arguments whose configured values AWS allows for only one resource of a type.
func UniqueKeys(typeName string, config tfvalue.Object) [][]string {
	keys := awstypes.Of(typeName).Unique
	if len(keys) == 0 || !slices.Contains(keys[0], "ip_protocol") {
		return keys
	}
	switch config.GetString("ip_protocol") {
	case "tcp", "udp", "icmp":
		return keys
	case "-1": // a rule for all protocols has no ports
		var withoutPorts [][]string
		for _, key := range keys {
			withoutPorts = append(withoutPorts, slices.DeleteFunc(slices.Clone(key), func(name string) bool { return strings.HasSuffix(name, "_port") }))
		}
		return withoutPorts
	}
	return nil // EC2 may list the protocol or its ports in another spelling
}

func nameInAnyCase(config tfvalue.Object, c *Candidate) string {
	if name := config.GetString("name"); name == "" || !strings.EqualFold(name, c.Listed.GetString("name")) {
		return ""
	}
	return c.Name + " has the configured name. IAM allows a name only once, whatever its case and its path."
}

func groupNameInAnyCase(config tfvalue.Object, c *Candidate) string {
	name, listed := config.GetString("name"), c.Listed.GetString("name")
	if name == "" || !strings.EqualFold(name, listed) || tfvalue.IsUnknown(config["vpc_id"]) { // else the listing is that of its VPC
		return ""
	}
	return fmt.Sprintf("The security group %s is named %s. A VPC allows a name only once, whatever its case.", c.Name, listed)
}

func overlappingRange(config tfvalue.Object, c *Candidate) string {
	if !same(config, c, "vpc_id") {
		return ""
	}
	for _, argument := range []string{"cidr_block", "ipv6_cidr_block"} {
		configured, _ := netip.ParsePrefix(config.GetString(argument)) // an invalid range overlaps none
		listed, _ := netip.ParsePrefix(c.Listed.GetString(argument))
		if configured.IsValid() && configured == listed {
			return fmt.Sprintf("The subnet %s already has the configured range %s.", c.Name, listed)
		}
		if configured.Overlaps(listed) {
			return fmt.Sprintf("The subnet %s has the range %s, which overlaps the configured %s.", c.Name, listed, configured)
		}
	}
	return ""
}

func otherRouteTable(config tfvalue.Object, c *Candidate) string {
	for _, kind := range []string{"subnet", "gateway"} {
		if same(config, c, kind+"_id") {
			return fmt.Sprintf("The %s %s is associated with the route table %s, and can have only one.",
				kind, config.GetString(kind+"_id"), c.Listed.GetString("route_table_id"))
		}
	}
	return ""
}

func otherGatewayAttachment(config tfvalue.Object, c *Candidate) string {
	if !same(config, c, "vpc_id") && !same(config, c, "internet_gateway_id") {
		return ""
	}
	return fmt.Sprintf("The internet gateway %s is attached to %s, and each of them can have only one attachment.",
		c.Listed.GetString("internet_gateway_id"), c.Listed.GetString("vpc_id"))
}

func takenDevice(config tfvalue.Object, c *Candidate) string {
	isPlaceTaken := same(config, c, "instance_id") && (same(config, c, "device_name") || same(config, c, "volume_id"))
	if !isPlaceTaken && (!same(config, c, "volume_id") || c.attributes["multi_attach_enabled"] == "true") {
		return ""
	}
	return fmt.Sprintf("The volume %s is attached to %s as %s.",
		c.Listed.GetString("volume_id"), c.Listed.GetString("instance_id"), c.Listed.GetString("device_name"))
}

func sharedAlias(config tfvalue.Object, c *Candidate) string {
	configured := tfvalue.AsStrings(config["aliases"])
	for _, alias := range tfvalue.AsStrings(c.Listed["aliases"]) {
		if slices.ContainsFunc(configured, func(name string) bool { return strings.EqualFold(name, alias) }) {
			return fmt.Sprintf("The distribution %s has the alias %s, which CloudFront allows for only one.", c.Name, alias)
		}
	}
	return ""
}

// conflictingRecords finds the records with the configured name that exclude the configured type or routing policy.
func conflictingRecords(typeName string, config tfvalue.Object, all []*Candidate) []*Candidate {
	soa := slices.IndexFunc(all, func(c *Candidate) bool { return c.Listed.GetString("type") == "SOA" })
	kind, hasSet := config.GetString("type"), !tfvalue.IsNull(config["set_identifier"])
	if soa < 0 || kind == "" || tfvalue.IsUnknown(config["name"]) {
		return nil
	}
	zone, name := all[soa].Listed.GetString("name"), strings.ToLower(strings.TrimSuffix(config.GetString("name"), "."))
	if !strings.HasSuffix("."+name, "."+zone) {
		name = strings.TrimPrefix(name+"."+zone, ".")
	}
	out := each(func(_ tfvalue.Object, c *Candidate) string {
		switch other := c.Listed.GetString("type"); {
		case c.Listed.GetString("name") != name:
		case other != kind && (other == "CNAME" || kind == "CNAME"):
			return fmt.Sprintf("%s has a record of type %s, and a CNAME record must be the only one with its name.", name, other)
		case other == kind && hasSet == (c.Listed.GetString("set_identifier") == ""):
			return fmt.Sprintf("%s has a record of type %s, and records with and without a set identifier exclude each other.", name, other)
		}
		return ""
	})(typeName, config, all)
	for _, c := range out { // an import keeps the spelling of the name, and another one forces a replacement
		c.importID = strings.Replace(c.importID, "_"+name+"_", "_"+config.GetString("name")+"_", 1)
	}
	return out
}

// existingPartOfRule finds the sources of an aws_security_group_rule for which the group already has a rule. EC2 keeps one rule for
// each source, and refuses a request that repeats any of them.
func existingPartOfRule(typeName string, config tfvalue.Object, all []*Candidate) []*Candidate {
	protocol := awstypes.CanonicalProtocol(config.GetString("protocol"))
	hasPorts := awstypes.ProtocolHasPorts(protocol)
	live := map[string]bool{}
	for _, c := range all {
		if same(config, c, "type") && awstypes.CanonicalProtocol(c.Listed.GetString("protocol")) == protocol &&
			(!hasPorts || same(config, c, "from_port") && same(config, c, "to_port")) {
			live[c.attributes["source"]] = true
		}
	}
	part, existing := maps.Clone(config), []string{}
	keep := func(source string) bool {
		if live[source] {
			existing = append(existing, source)
		}
		return live[source]
	}
	for _, argument := range []string{"cidr_blocks", "ipv6_cidr_blocks", "prefix_list_ids"} {
		part[argument] = encodeStrings(slices.DeleteFunc(tfvalue.AsStrings(config[argument]), func(s string) bool { return !keep(s) }))
	}
	if !keep(lastPart(config.GetString("source_security_group_id"))) {
		part["source_security_group_id"] = tfvalue.Null
	}
	if self, _ := config.IDPart("self?"); self == "" || !keep(config.GetString("security_group_id")) {
		part["self"] = tfvalue.Null
	}
	if len(existing) == 0 {
		return nil
	}
	id, listed := fillID(awstypes.Of(typeName).ImportID, part), tfvalue.Object{}
	for _, argument := range awstypes.Of(typeName).LookupArguments() {
		listed[argument] = part[argument]
	}
	return []*Candidate{{Name: id, importID: id, Listed: listed, Obstacle: fmt.Sprintf(
		"The security group %s already has this rule for %s, and EC2 refuses a rule of which any part exists.",
		config.GetString("security_group_id"), strings.Join(existing, ", "))}}
}
