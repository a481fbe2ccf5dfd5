package functions

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/hashicorp/terraform-plugin-framework/function"
	"github.com/hashicorp/terraform-plugin-framework/types"

	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
)

var grantPolicy = &pure{
	name: "grant_policy",
	definition: function.Definition{
		Summary: "An IAM policy that allows actions on what an estate owns",
		MarkdownDescription: "Returns an IAM policy, as JSON, that allows the actions only on resources with the estate's " +
			"`tofu-estate` tag. Creates must write that tag, and it cannot be changed to another estate. Listings, " +
			"such as `ec2:DescribeVpcs`, are allowed on all resources.\n\n" +
			"An action that tags cannot restrict is an error. " +
			"[Permissions](../guides/permissions.md#restrict-a-role-to-one-estate) lists what is covered in each " +
			"service. AWS has not evaluated these policies: try them in a sandbox account first.",
		Parameters: []function.Parameter{
			text("estate", "The name of the estate."),
			function.ListParameter{Name: "actions", ElementType: types.StringType,
				MarkdownDescription: "The actions, such as `ec2:CreateVpc`, in any order and without wildcards."},
		},
		Return: function.StringReturn{},
	},
	run: func(estate string, elements []*string) (any, *function.FuncError) {
		given, bad := stringList(1, elements)
		if bad != nil {
			return nil, bad
		}
		if err := markers.CheckEstate(estate); err != nil {
			return nil, argumentError(0, err)
		}
		if len(given) == 0 {
			return nil, argumentError(1, errors.New("no action is given, and a policy has to allow one"))
		}
		policy, err := Grant(estate, given)
		if err != nil {
			return nil, argumentError(1, err)
		}
		return policy, nil
	},
}

// Grant returns a policy that allows actions on an estate's resources.
func Grant(estate string, actions []string) (string, error) {
	wanted, err := lookUpAll(actions)
	if err != nil {
		return "", err
	}
	policy, err := document(grant(estate, wanted), "a managed policy", maxManagedPolicy)
	if err != nil {
		return "", fmt.Errorf("%w; give the actions to several policies", err)
	}
	return policy, nil
}

// grant groups actions into statements.
//
// Every condition requires a value. StringEquals fails if the key is missing, so a service or resource without tags is
// denied. The only exception is tagging a resource of the estate: the call need not set the estate tag (IfExists), but
// if it does, with a key in any case, the value must be this estate. ForAllValues is not used, because it is also true
// for a call without tags.
//
// IAM authorizes an EC2 create inside a parent as two resources: the new one by the tag in the request, only for ARNs
// of its type, and the parent by its existing tag. The parent's statement cannot authorize the new resource, which has
// no existing tags.
func grant(estate string, wanted []action) []statement {
	// groups has the actions by statement ID and resources. For TagNew it has the create calls by tagging action.
	groups := map[string]map[string][]string{}
	add := func(sid, key, text string) {
		if groups[sid] == nil {
			groups[sid] = map[string][]string{}
		}
		groups[sid][key] = append(groups[sid][key], text)
	}
	for _, a := range wanted {
		if a.as == "Create" {
			services()[a.service].addCreate(a, add)
		} else {
			add(a.as, "*", a.String())
		}
	}

	equals := func(keys ...string) condition {
		out := map[string][]string{}
		for _, key := range keys {
			out[key] = []string{estate}
		}
		return condition{"StringEquals": out}
	}
	tags := equals(resourceEstate)
	tags["StringEqualsIfExists"] = map[string][]string{requestEstate: {estate}}
	var out []statement
	for _, kind := range []struct {
		sid       string
		condition condition
	}{
		{"Read", nil},
		{"Own", equals(resourceEstate)},
		{"Tag", tags},
		{"CreateInside", equals(resourceEstate, requestEstate)},
		{"Create", equals(requestEstate)},
		{"TagNew", nil},
		{"With", nil},
	} {
		for i, key := range slices.Sorted(maps.Keys(groups[kind.sid])) {
			texts := slices.Compact(slices.Sorted(slices.Values(groups[kind.sid][key])))
			s := statement{Sid: kind.sid, Effect: "Allow", Action: texts, Resource: strings.Fields(key), Condition: kind.condition}
			switch kind.sid {
			case "TagNew":
				name, _, _ := strings.Cut(key, ":")
				s.Action, s.Resource, s.Condition = []string{key}, []string{"*"}, equals(requestEstate)
				s.Condition["StringEquals"][name+":CreateAction"] = texts
				fallthrough
			case "Create", "With":
				s.Sid += strconv.Itoa(i + 1)
			}
			out = append(out, s)
		}
	}
	return out
}

// addCreate adds a create action, and the action that tags the new resource.
func (s service) addCreate(a action, add func(sid, key, text string)) {
	m := s.Makes[a.verb]
	if m.In {
		add("Own", "*", a.String())
	}
	if m.With != "" {
		add("With", s.arns(a.service, m.With), a.String())
	}
	switch {
	case m.Inside:
		add("CreateInside", "*", a.String())
	case m.Anywhere:
		add("Create", "*", a.String())
	case m.New != "":
		add("Create", s.arns(a.service, m.New), a.String())
	default:
		return // it creates nothing, and writes no tags
	}
	tagger := a.service + ":" + cmp.Or(m.Tag, strings.Fields(s.Tags)[0])
	if s.CreateAction {
		add("TagNew", tagger, a.verb)
	} else {
		add("Tag", "*", tagger)
	}
}

// IAM condition keys. The tag name in such a key is case-insensitive:
// https://docs.aws.amazon.com/IAM/latest/UserGuide/reference_policies_condition-keys.html
const (
	resourceEstate = "aws:ResourceTag/" + markers.EstateKey // the resource's tag
	requestEstate  = "aws:RequestTag/" + markers.EstateKey  // the tag in the request
	tagKeys        = "aws:TagKeys"                          // which tags the call would write or remove
	principalARN   = "aws:PrincipalArn"                     // the caller, or the role of a session
)

// The sizes that AWS allows. IAM does not count white space, Organizations does:
// https://docs.aws.amazon.com/IAM/latest/UserGuide/reference_iam-quotas.html
// https://docs.aws.amazon.com/organizations/latest/userguide/orgs_reference_limits.html
const (
	maxManagedPolicy        = 6144
	maxServiceControlPolicy = 5120
)

// statement is a statement of a policy document. Its fields are in output order.
type statement struct {
	Sid       string
	Effect    string
	Action    []string
	Resource  []string
	Condition condition `json:",omitempty"`
}

// condition maps operators to keys to values, all of which must match. encoding/json sorts the keys.
type condition map[string]map[string][]string

// document encodes a policy as deterministic JSON. It omits white space, which counts toward some AWS limits;
// jsondecode makes it readable. A policy above the limit for its kind is an error.
func document(statements []statement, kind string, limit int) (string, error) {
	text, err := json.Marshal(struct {
		Version   string
		Statement []statement
	}{"2012-10-17", statements})
	if err == nil && len(text) > limit {
		err = fmt.Errorf("the policy would have %d characters, and %s may have %d", len(text), kind, limit)
	}
	return string(text), err
}

// actions prefixes each action in a list with the service.
func actions(service, list string) []string {
	out := strings.Fields(list)
	for i, action := range out {
		out[i] = service + ":" + action
	}
	return out
}
