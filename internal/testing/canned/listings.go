package canned

import "strings"

// TaggedResources is a response of GetResources for the estate "prod", from pairs of an ARN and an address tag.
func TaggedResources(pairs ...string) string {
	var items []string
	for i := 0; i < len(pairs); i += 2 {
		tags := `{"Key":"tofu-estate","Value":"prod"},{"Key":"tofu-binding","Value":"u@here"}`
		if pairs[i+1] != "" {
			tags += `,{"Key":"tofu-address","Value":"` + pairs[i+1] + `"}`
		}
		items = append(items, `{"ResourceARN":"`+pairs[i]+`","Tags":[`+tags+`]}`)
	}
	return `{"ResourceTagMappingList":[` + strings.Join(items, ",") + `]}`
}

// ARN returns an ARN in the account and region of a canned Session.
func ARN(service, resource string) string {
	return "arn:aws:" + service + ":" + Region + ":" + Account + ":" + resource
}

// RegionDenied is the response in a region that a service control policy denies.
const RegionDenied = "!AccessDeniedException explicit deny in a service control policy"

// TaggedScalingGroup is a response of DescribeAutoScalingGroups with aws_autoscaling_group.web of the estate "prod".
var TaggedScalingGroup = "<AutoScalingGroups><member><AutoScalingGroupARN>" +
	ARN("autoscaling", "autoScalingGroup:1f:autoScalingGroupName/web") + "</AutoScalingGroupARN><Tags>" +
	"<member><Key>tofu-estate</Key><Value>prod</Value></member>" +
	"<member><Key>tofu-address</Key><Value>aws_autoscaling_group.web</Value></member></Tags></member></AutoScalingGroups>"
