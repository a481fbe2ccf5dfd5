package match

import (
	"regexp"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
)

// This file compares names and IDs in the ways in which AWS spells them.

var ec2ID = regexp.MustCompile(`^[a-z]+(-[a-z]+)*-([0-9a-f]{8}|[0-9a-f]{17})$`)

// IsARN reports whether a text begins like an ARN.
func IsARN(text string) bool { return strings.HasPrefix(text, "arn:") }

// isWholeARN also requires the six parts of an ARN.
func isWholeARN(text string) bool { return IsARN(text) && strings.Count(text, ":") >= 5 }

// IsARNAttribute reports whether an attribute is named like one that has an ARN.
func IsARNAttribute(name string) bool { return name == "arn" || strings.HasSuffix(name, "_arn") }

// sameName disregards what AWS normalizes: case, and the final dot of a domain.
func sameName(a, b string) bool { return canonicalName(a) == canonicalName(b) }

func canonicalName(name string) string { return strings.ToLower(strings.TrimSuffix(name, ".")) }

// SameResource reports whether two values name one resource, the one perhaps by its ARN.
func SameResource(a, b string) bool {
	if IsARN(b) {
		a, b = b, a
	}
	return sameName(a, b) || IsARN(a) && !IsARN(b) && b != "" && (strings.HasSuffix(a, "/"+b) || strings.HasSuffix(a, ":"+b))
}

// SameEndpoint compares names, also the host names that an alias record may have a prefix for.
func SameEndpoint(a, b string) bool {
	return sameName(strings.TrimPrefix(a, "dualstack."), strings.TrimPrefix(b, "dualstack."))
}

// OwnNames returns the attributes whose values a resource of a type can be read by, if AWS or the provider chooses them.
func OwnNames(typeName string) []string {
	noun := typeName[strings.LastIndex(typeName, "_")+1:]
	return []string{"id", "arn", "name", "identifier", "allocation_id", noun, noun + "_id", noun + "_arn", noun + "_name", "key_name"}
}

// AttributeValue is the value of a resource's attribute, as another resource has it.
type AttributeValue struct{ Attribute, Text string }

// Identifies reports whether a value is one that only this resource has. Some attributes that look like an ARN of the
// resource are another's, and AWS may return an ID where it was given an ARN.
func (v AttributeValue) Identifies(resource tfvalue.Object) bool {
	id := resource.ID()
	if SameResource(v.Text, id) || v.Text == resource.GetString("arn") {
		return true
	}
	isOwn := !IsARNAttribute(v.Attribute) && !strings.HasSuffix(v.Attribute, "_id") || strings.Contains(v.Text, id)
	return isOwn && SameEndpoint(resource.GetString(v.Attribute), v.Text)
}
