package awstypes

import (
	"regexp"
	"slices"
	"strings"
)

// Role is what an argument or an attribute tells about its resource. It is a key of the column "roles".
type Role string

// The roles.
const (
	// RoleParent puts a taggable resource inside another. Other references, as to an IAM role, name what unrelated resources share.
	RoleParent Role = "parent"
	// RoleName is a name or an address range. A resource with another value is another resource.
	RoleName Role = "name"
	// RoleSelective is a name that listings show, so that candidates are looked up by it.
	RoleSelective Role = "selective"
	// RoleGenerated is a name that hashicorp/aws generates if neither the name nor its prefix is set.
	RoleGenerated Role = "generated"
	// RoleLabel is text for people, who may change it.
	RoleLabel Role = "label"
	// RolePlace is where a resource is, such as its port. Many resources can have the same value.
	RolePlace Role = "place"
	// RoleUniqueName makes a set of the column "unique" a name. A set without one, such as a VPC and a range, is only a place.
	RoleUniqueName Role = "unique_name"
	// RoleChildName is a further name of an untaggable resource.
	RoleChildName Role = "child_name"
	// RoleArbitraryName only tells an untaggable resource from its siblings. Nothing refers to the resource by that name, so a
	// sibling with the same content does the same job. A key such as a route's path or an alias is not such a name.
	RoleArbitraryName Role = "arbitrary_name"
	// RoleHolds names a resource that only one other resource can use at a time, such as the address of a NAT gateway.
	RoleHolds Role = "holds"
	// RoleContested is unique, but several teams choose from the same values. So it identifies no resource.
	RoleContested Role = "contested"
	// RolePolicy is a policy document. Those of other deployments name our resources too.
	RolePolicy Role = "policy"
	// RoleSecret is named like a secret. It counts in the types with the column "secret" or "generated_secrets".
	RoleSecret Role = "secret"
	// RoleIncidental describes nothing about the resource.
	RoleIncidental Role = "incidental"
	// RoleEndpoint is an attribute, other than an ID or an ARN, whose value AWS gives to only one resource.
	RoleEndpoint Role = "endpoint"
	// RoleShown helps a user to recognize a candidate. It is not sensitive in any type.
	RoleShown Role = "shown"
	// RoleShownDocument is a structured argument that shows whose a resource is, at the paths that have RoleShownInDocument.
	// Other paths, such as an HTTP header or the condition of a policy, may have secrets that no plan marks.
	RoleShownDocument   Role = "shown_document"
	RoleShownInDocument Role = "shown_in_document"
	// RoleSecretKey is a name under which people store a secret. It also applies to the keys of tags, maps and documents, in
	// lower case and without punctuation. A report shows no text under such a name.
	RoleSecretKey Role = "secret_key"
	// RoleMayHoldSecret is an argument, at any depth, that often has a secret although no schema marks it. A report shows which
	// of its keys differ, and none of its values.
	RoleMayHoldSecret Role = "may_hold_secret"
	// RoleNoSecret is a path inside such an argument, whose value a report does show.
	RoleNoSecret Role = "no_secret"
	// RoleFixed cannot change in place. It is needed only for the candidates that are not read, and so are not planned.
	RoleFixed Role = "fixed"
	// RoleMembers lists all members of a resource, so an apply removes those that the configuration lacks.
	RoleMembers Role = "members"
	// RoleProviderSetting tells hashicorp/aws how to work, and is not stored in AWS.
	RoleProviderSetting Role = "provider_setting"
)

// everyType is the row with the roles that apply to all types.
const everyType = "*"

// HasRole reports whether an argument of a type has a role.
func HasRole(typeName, argument string, role Role) bool {
	for _, pattern := range WithRole(typeName, role) {
		if matchesName(pattern, argument) {
			return true
		}
	}
	return false
}

var punctuation = regexp.MustCompile(`[^a-z0-9]`)

// IsSecretKey reports whether a name or a key, such as "API-Token", has RoleSecretKey.
func IsSecretKey(typeName, name string) bool {
	return HasRole(typeName, punctuation.ReplaceAllString(strings.ToLower(name), ""), RoleSecretKey)
}

// WithRole returns the names of a type's arguments that have a role. A name may have a * at either end.
func WithRole(typeName string, role Role) []string {
	all := rows()[everyType].Roles[role]
	if row := rows()[Name(typeName)]; row != nil && row.Roles[role] != nil {
		return slices.Concat(row.Roles[role], all)
	}
	return all
}

// matchesName lets a * stand for a part of one name, and not for a path such as tags.Owner.
func matchesName(pattern, name string) bool {
	rest, anyStart := strings.CutPrefix(pattern, "*")
	rest, anyEnd := strings.CutSuffix(rest, "*")
	switch {
	case !anyStart && !anyEnd:
		return name == rest
	case strings.Contains(name, "."):
		return false
	case anyStart && anyEnd:
		return strings.Contains(name, rest)
	case anyStart:
		return strings.HasSuffix(name, rest)
	}
	return strings.HasPrefix(name, rest)
}
