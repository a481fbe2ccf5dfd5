package functions

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/hashicorp/terraform-plugin-framework/function"
	"github.com/hashicorp/terraform-plugin-framework/types"

	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
)

var protectPolicy = &pure{
	name: "protect_policy",
	definition: function.Definition{
		Summary: "A service control policy that protects ownership tags",
		MarkdownDescription: "Returns a service control policy, as JSON, under which only the named principals can write " +
			"or remove ownership tags. Calls that do not show IAM which tags they change are denied to everyone else.\n\n" +
			"[Permissions](../guides/permissions.md#protect-the-ownership-tags) lists those calls, the covered " +
			"services, and the roles to name, such as those that copy tags to backups. AWS has not evaluated this " +
			"policy: try it in a sandbox account first.",
		Parameters: []function.Parameter{function.ListParameter{
			Name: "principal_arns", ElementType: types.StringType,
			MarkdownDescription: "ARNs of the roles and users that may write ownership tags. Use a role's own ARN with its " +
				"path, such as `arn:aws:iam::111122223333:role/deploy`, not that of a session. The account and name can " +
				"contain the wildcards `*` and `?`, but a name cannot consist only of them.",
		}},
		Return: function.StringReturn{},
	},
	run: func(elements []*string) (any, *function.FuncError) {
		principals, bad := stringList(0, elements)
		if bad != nil {
			return nil, bad
		}
		if len(principals) == 0 {
			return nil, argumentError(0, errors.New("no principal is given, so not even the provider could write ownership tags"))
		}
		slices.Sort(principals)
		principals = slices.Compact(principals)
		for _, arn := range principals {
			if err := checkPrincipal(arn); err != nil {
				return nil, argumentError(0, err)
			}
		}
		policy, err := document(protect(principals), "a service control policy", maxServiceControlPolicy)
		if err != nil {
			return nil, argumentError(0, fmt.Errorf("%w; name several principals by one ARN with a wildcard", err))
		}
		return policy, nil
	},
}

// principalForm matches a principal's ARN, with the wildcards of ArnLike in the account and name.
var principalForm = regexp.MustCompile(`^arn:aws[a-z-]*:iam::(?:[0-9]{12}|[0-9*?]*\*[0-9*?]*):(?:root|(?:role|user)/([A-Za-z0-9+=,.@_/*?-]+))$`)

// checkPrincipal rejects an ARN that would never match aws:PrincipalArn, or always would.
func checkPrincipal(arn string) error {
	if strings.HasPrefix(arn, "arn:") && strings.Contains(arn, ":assumed-role/") {
		return fmt.Errorf("%s is a session; name its role: arn:aws:iam::ACCOUNT:role/NAME, with its path", arn)
	}
	parts := principalForm.FindStringSubmatch(arn)
	if parts == nil {
		return fmt.Errorf("%q is not the ARN of a role or user, such as arn:aws:iam::111122223333:role/deploy", arn)
	}
	if parts[1] != "" && strings.Trim(parts[1], "*?/") == "" {
		return fmt.Errorf("%s matches every principal; give a part of the name", arn)
	}
	return nil
}

// protect denies all calls in the table that write or remove ownership tags.
//
// ForAnyValue is false for a call without tags, so untagged creates stay allowed. Keys are compared case-insensitively,
// because UntagRole of TOFU-ESTATE removes tofu-estate, which StringLike would miss. The tagging API (tag:TagResources)
// needs no statement, since it also requires the service's own action. DeleteTags without tags removes all of them, and
// has no keys for the first statement to match.
func protect(principals []string) []statement {
	others := map[string][]string{principalARN: principals}
	var keyed, whole, bare []string
	for _, name := range slices.Sorted(maps.Keys(services())) {
		s := services()[name]
		keyed = append(keyed, actions(name, cmp.Or(s.Deny, s.Tags+" "+s.Untags))...)
		whole = append(whole, actions(name, s.Whole)...)
		bare = append(bare, actions(name, s.Bare)...)
	}
	all := []string{"*"}
	return []statement{
		{Sid: "MarkerKeys", Effect: "Deny", Action: keyed, Resource: all, Condition: condition{
			"ArnNotLike":                         others,
			"ForAnyValue:StringEqualsIgnoreCase": {tagKeys: slices.Sorted(slices.Values(append(markers.Keys(), markers.ReleasedKey)))},
		}},
		{Sid: "AllTags", Effect: "Deny", Action: bare, Resource: all, Condition: condition{
			"ArnNotLike": others, "Null": {tagKeys: {"true"}},
		}},
		{Sid: "WholeTagSets", Effect: "Deny", Action: whole, Resource: all, Condition: condition{"ArnNotLike": others}},
	}
}
