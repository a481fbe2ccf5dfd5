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
		given, bad := listed(1, elements)
		if bad != nil {
			return nil, bad
		}
		if err := markers.CheckEstate(estate); err != nil {
			return nil, wrong(0, err)
		}
		if len(given) == 0 {
			return nil, wrong(1, errors.New("no action is given, and a policy has to allow one"))
		}
		policy, err := Grant(estate, given)
		if err != nil {
			return nil, wrong(1, err)
		}
		return policy, nil
	},
}

// Grant is the policy that allows actions on what an estate owns.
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

// grant sorts actions into statements.
//
// Every condition names a value that has to be there: StringEquals fails where the key is missing, so that a service or an
// object without tags is denied. The one exception are calls that write tags on an object of the estate, which need not
// write the estate's (IfExists), but if they do, in whichever case, then with its own name. ForAllValues is not used: it is
// also true of a call without tags.
//
// A create of EC2 in a parent passes as two resources: the new one by the tag in the call, on the ARNs of its type alone,
// the parent by the tag that it has. The second statement cannot let a new one pass: it has no tags but the call's.
func grant(estate string, wanted []action) []statement {
	// The actions by the name of their statement and its resources, or the calls that a tag action of a new object belongs to.
	groups := map[string]map[string][]string{}
	add := func(sid, key, text string) {
		if groups[sid] == nil {
			groups[sid] = map[string][]string{}
		}
		groups[sid][key] = append(groups[sid][key], text)
	}
	for _, a := range wanted {
		if a.as == "Create" {
			services()[a.service].make(a, add)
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

// make adds a call of makes, and the action that writes the tags of what it makes.
func (s service) make(a action, add func(sid, key, text string)) {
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
		return // it makes nothing, and writes no tags
	}
	tagger := a.service + ":" + cmp.Or(m.Tag, strings.Fields(s.Tags)[0])
	if s.CreateAction {
		add("TagNew", tagger, a.verb)
	} else {
		add("Tag", "*", tagger)
	}
}

// The keys of IAM that policies about markers ask for. In such a key the name of a tag is compared without regard to case:
// https://docs.aws.amazon.com/IAM/latest/UserGuide/reference_policies_condition-keys.html
const (
	resourceEstate = "aws:ResourceTag/" + markers.EstateKey // what the object carries
	requestEstate  = "aws:RequestTag/" + markers.EstateKey  // what the call would write
	tagKeys        = "aws:TagKeys"                          // which tags the call would write or remove
	principalARN   = "aws:PrincipalArn"                     // who calls; for a session, its role
)

// The sizes that AWS allows. IAM does not count white space, Organizations does:
// https://docs.aws.amazon.com/IAM/latest/UserGuide/reference_iam-quotas.html
// https://docs.aws.amazon.com/organizations/latest/userguide/orgs_reference_limits.html
const (
	maxManagedPolicy        = 6144
	maxServiceControlPolicy = 5120
)

// statement is one statement of a policy document, in the order in which its members are written.
type statement struct {
	Sid       string
	Effect    string
	Action    []string
	Resource  []string
	Condition condition `json:",omitempty"`
}

// condition maps operators to keys to values; all of it has to hold. encoding/json writes maps in the order of their keys.
type condition map[string]map[string][]string

// document writes the statements as JSON without white space, which counts in some of AWS's limits, and which jsondecode
// makes readable. Equal statements are equal text. What is longer than AWS allows for a kind of policy is an error.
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

// actions puts the service's name before each action of a list.
func actions(service, list string) []string {
	out := strings.Fields(list)
	for i, action := range out {
		out[i] = service + ":" + action
	}
	return out
}
