package recovery

import (
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/vmihailenco/msgpack/v5"
	"github.com/zclconf/go-cty/cty"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awstypes"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
)

// This file finds the live members that an apply takes away, such as the roles of a policy or the rules of a security group.

// memberArgument matches the arguments that list all members of a resource. In an exclusive type, every list does.
var memberArgument = regexp.MustCompile(`_(ids|arns)$|^(ingress|egress|route|inline_policy|vpc|security_groups|subnets|instances|` +
	`load_balancers|layers|users|records|topic|queue|lambda_function)$`)

// IsExclusive reports whether a create takes over an existing set of members, and removes those that it does not list.
func IsExclusive(typeName string) bool {
	return awstypes.Of(typeName).Exclusive || strings.HasSuffix(typeName, "_exclusive") ||
		slices.Contains([]string{"aws_default_network_acl", defaultRouteTable, "aws_default_security_group"}, typeName)
}

// addMembers sets Detaches and MembersNotCompared.
func (r *run) addMembers(i *instance, out *Instance) {
	exclusive, e := IsExclusive(i.Address.Type), i.restored
	switch {
	case i.kept, i.resource == nil && i.found != nil:
	case e != nil && e.failure == nil:
		for _, name := range tfvalue.Distinct(slices.Sorted(slices.Values(slices.Concat(e.changes, e.unknown)))) {
			if exclusive || memberArgument.MatchString(name) {
				r.compareMembers(i, name, e.value[name], out)
			} else if role := e.value.GetString(name); i.Address.Type == "aws_iam_instance_profile" && name == "role" && role != "" &&
				slices.Contains(e.changes, name) { // a profile has one member at most
				out.Detaches = append(out.Detaches, name+": "+r.redact(role))
			}
		}
	case exclusive && e == nil:
		r.addMembersOfUnfound(i, out)
	default:
		out.MembersNotCompared = exclusive
	}
}

// addMembersOfUnfound is for an exclusive type, whose create takes over the live members even if they were no fit for the instance.
func (r *run) addMembersOfUnfound(i *instance, out *Instance) {
	var candidates []lookalike
	if r.Matching != nil {
		if v := r.matcher.verdictOn(i); v != nil {
			candidates = v.candidates()
		}
	}
	isNamedByArguments := awstypes.Of(i.Address.Type).ImportID != ""
	if len(candidates) == 1 && candidates[0].found != nil && isNamedByArguments {
		live := candidates[0].found.State
		for _, name := range slices.Sorted(maps.Keys(live)) {
			r.compareMembers(i, name, live[name], out)
		}
		return
	}
	// A lookup finds nothing only if the parent is absent too. The default resources of a VPC exist without having been created.
	hasNoMembers := out.Cause == NotFound && len(candidates) == 0 && !strings.HasPrefix(i.Address.Type, "aws_default_")
	out.MembersNotCompared = !hasNoMembers
}

// compareMembers adds the live members that an argument does not list.
func (r *run) compareMembers(i *instance, argument string, live msgpack.RawMessage, out *Instance) {
	switch unlisted := unlistedMembers(live, i.trusted[argument]); {
	case len(unlisted) == 0:
	case slices.Contains(i.trusted.UnknownAttributes(), argument):
		out.MembersNotCompared = true
	case i.isSensitive(argument):
		out.Detaches = append(out.Detaches, argument+": "+Count(len(unlisted), "sensitive value"))
	default:
		for _, member := range unlisted {
			out.Detaches = append(out.Detaches, argument+": "+r.redact(member))
		}
	}
}

func (i *instance) isSensitive(argument string) bool {
	return slices.ContainsFunc(i.Sensitive, func(path cty.Path) bool { return path.HasPrefix(cty.GetAttrPath(argument)) })
}

// unlistedMembers returns the names of the elements of a live list that a configured one lacks, sorted.
func unlistedMembers(live, configured msgpack.RawMessage) (names []string) {
	listed := map[string]bool{}
	wanted, _ := tfvalue.Decode(configured).([]any) // null lists nothing
	for _, member := range wanted {
		listed[memberName(member)] = true
	}
	existing, _ := tfvalue.Decode(live).([]any) // any other value has no members
	for _, member := range existing {
		if name := memberName(member); name != "" && !listed[name] {
			names = append(names, name)
		}
	}
	slices.Sort(names)
	return tfvalue.Distinct(names)
}

// protocolNames are the spellings that AWS treats as the same protocol.
var protocolNames = map[string]string{"-1": "all", "1": "icmp", "6": "tcp", "17": "udp"}

// memberName returns what tells a member from others. A block with a name, a key or a target is told by that, so that a policy document
// or a stored value is not printed. Any other block, such as a rule, is told by the arguments that it sets.
func memberName(member any) string {
	block, isBlock := member.(map[string]any)
	if !isBlock {
		text, _ := member.(string) // an unknown value has no name
		return text
	}
	text := func(name string) string { value, _ := block[name].(string); return value }
	if text("type") != "" && text("name") != "" { // a DNS record, whose name AWS normalizes
		name := strings.ReplaceAll(strings.ToLower(strings.TrimSuffix(text("name"), ".")), `\052`, "*")
		return strings.TrimSpace(name + " " + text("type") + " " + text("set_identifier"))
	}
	for _, name := range []string{"key", "name", "vpc_id", "topic_arn", "queue_arn", "lambda_function_arn"} {
		if text(name) != "" {
			return strings.TrimPrefix(text("path"), "/") + text(name)
		}
	}
	var parts []string
	for _, name := range slices.Sorted(maps.Keys(block)) {
		l := tfvalue.Leaves{}
		l.Add("", block[name])
		value := strings.Join(slices.Sorted(slices.Values(l[""])), "+")
		if name == "protocol" {
			if value = strings.ToLower(value); protocolNames[value] != "" {
				value = protocolNames[value]
			}
		}
		if value != "" && value != "0" && value != "false" && name != "description" {
			parts = append(parts, name+"="+value)
		}
	}
	return strings.Join(parts, " ")
}
