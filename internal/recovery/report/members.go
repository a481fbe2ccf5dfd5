package report

import (
	"maps"
	"slices"
	"strings"

	"github.com/vmihailenco/msgpack/v5"
	"github.com/zclconf/go-cty/cty"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awstypes"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/graph"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/match"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/problem"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/source"
)

// This file finds the live members that an apply takes away, such as the roles of a policy or the rules of a security group.

// IsExclusive reports whether a create takes over an existing set of members, and removes those that it does not list.
func IsExclusive(typeName string) bool {
	return awstypes.Of(typeName).Exclusive || strings.HasSuffix(typeName, "_exclusive") ||
		slices.Contains([]string{"aws_default_network_acl", source.DefaultRouteTable, "aws_default_security_group"}, typeName)
}

// addMembers sets Detaches and MembersNotCompared.
func (b *Builder) addMembers(i *graph.Instance, out *Instance) {
	exclusive, e := IsExclusive(i.Address.Type), i.Restored()
	switch {
	case i.IsKept(), i.Resource == nil && i.Found() != nil:
	case e != nil && e.Failure == nil:
		b.addChangedMembers(i, tfvalue.Distinct(slices.Sorted(slices.Values(slices.Concat(e.Changes, e.Unknown)))), e.Value, out)
	case exclusive && e == nil:
		b.addMembersOfUnfound(i, out)
	default:
		out.MembersNotCompared = exclusive
	}
}

// addChangedMembers compares the members in those arguments of a live resource that the next apply may change.
func (b *Builder) addChangedMembers(i *graph.Instance, arguments []string, live tfvalue.Object, out *Instance) {
	for _, name := range arguments {
		if IsExclusive(i.Address.Type) || awstypes.HasRole(i.Address.Type, name, awstypes.RoleMembers) {
			b.compareMembers(i, name, live[name], out)
		} else if role := live.GetString(name); i.Address.Type == "aws_iam_instance_profile" && name == "role" && role != "" &&
			!tfvalue.IsUnknown(i.Known[name]) { // a profile has one member at most
			out.Detaches = append(out.Detaches, name+": "+b.Redact(role))
		}
	}
}

// addMembersOfUnfound is for an exclusive type, whose create takes over the live members even if they were no fit for the instance.
func (b *Builder) addMembersOfUnfound(i *graph.Instance, out *Instance) {
	var candidates []match.Candidate
	if verdictOn(i) != nil {
		candidates = i.Decision().Shown
	}
	isNamedByArguments := awstypes.Of(i.Address.Type).ImportID != ""
	if len(candidates) == 1 && candidates[0].Resource != nil && isNamedByArguments {
		live := candidates[0].Resource.State
		for _, name := range slices.Sorted(maps.Keys(live)) {
			b.compareMembers(i, name, live[name], out)
		}
		return
	}
	// A lookup finds nothing only if the parent is absent too. The default resources of a VPC exist without having been created.
	hasNoMembers := out.Cause == problem.NotFound && len(candidates) == 0 && !awstypes.Of(i.Address.Type).TakesDefault
	out.MembersNotCompared = !hasNoMembers
}

// compareMembers adds the live members that an argument does not list.
func (b *Builder) compareMembers(i *graph.Instance, argument string, live msgpack.RawMessage, out *Instance) {
	switch unlisted := unlistedMembers(live, i.Known[argument]); {
	case len(unlisted) == 0:
	case slices.Contains(i.Known.UnknownAttributes(), argument):
		out.MembersNotCompared = true
	case isSensitive(i, argument):
		out.Detaches = append(out.Detaches, argument+": "+Count(len(unlisted), "sensitive value"))
	default:
		for _, member := range unlisted {
			out.Detaches = append(out.Detaches, argument+": "+b.Redact(member))
		}
	}
}

func isSensitive(i *graph.Instance, argument string) bool {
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
