package functions

import (
	"cmp"
	_ "embed" // services.yaml
	"errors"
	"fmt"
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/lib/tables"
)

//go:embed services.yaml
var servicesYAML string

// services lists the tag conditions that each service supports.
var services = tables.Of[map[string]service](servicesYAML)

// service is an entry of services.yaml. Its lists are action names or ARN suffixes, separated by spaces.
type service struct {
	// Page is the last part of the URL of the service's authorization reference.
	Page string
	// Tags and Untags write and remove tags, and support aws:TagKeys. Creates also need the first of Tags.
	Tags, Untags string
	// Whole write or remove tags without telling IAM which.
	Whole string
	// Bare are those of Untags that remove all tags if none is named.
	Bare string
	// Deny abbreviates Tags and Untags for a policy that denies them. It is empty if they are short enough.
	Deny string
	// CreateAction is set if the service supports the condition key SERVICE:CreateAction.
	CreateAction bool `yaml:"create_action"`

	// Blind explains why tags cannot grant access, and what to do instead. If it is set, only reads can be granted.
	Blind string
	// Reads describe resources. They are allowed on all of them, because a lookup must tell an absent resource from
	// another owner's. An entry may end in a wildcard.
	Reads string
	// Owned are the updates, deletions and reads of content whose resources all support aws:ResourceTag.
	Owned string
	// Makes are the creates, and other calls that need more statements than Owned ones.
	Makes map[string]createRule
	// Scope is the region and account in the ARNs of new resources. Empty means any.
	Scope string
	// Refused maps lists of actions to the reason why they cannot be granted.
	Refused map[string]string
}

// createRule lists the resources that IAM authorizes for a create. All of them must be allowed.
type createRule struct {
	// New has the ARN suffixes of the new resource, for which the request must set the estate tag. One that contains
	// "::" starts at the region. Anywhere is for calls that IAM authorizes without a resource.
	New      string
	Anywhere bool
	// In is set if the call also refers to existing resources, such as a parent, which must have the estate tag.
	In bool
	// Inside is set if IAM authorizes only the parent. Both the parent and the request must have the estate tag.
	Inside bool
	// With has the ARN suffixes of resources that are always allowed, because they have no ownership tags and are not
	// changed.
	With string
	// Tag is the action that writes the tags, if it is not the first of the service's Tags.
	Tag string
}

const reference = "https://docs.aws.amazon.com/service-authorization/latest/reference/"

// action is an action in the table, with the statement that grants it: Read, Own, Tag or Create.
type action struct{ service, verb, as string }

func (a action) String() string { return a.service + ":" + a.verb }

var actionForm = regexp.MustCompile(`^([a-z][a-z0-9-]*):([A-Z][A-Za-z0-9]*)$`)

// lookUp finds an action in the table. The error names the action and says what to do instead.
func lookUp(text string) (a action, err error) {
	if strings.ContainsAny(text, "*?") {
		return a, fmt.Errorf("%s: a wildcard matches actions of all kinds, and those that AWS adds later; name each action", text)
	}
	parts := actionForm.FindStringSubmatch(text)
	if parts == nil {
		return a, fmt.Errorf("%q is not an action, such as ec2:CreateVpc", text)
	}
	a.service, a.verb = parts[1], parts[2]
	s, ok := services()[a.service]
	if !ok {
		return a, fmt.Errorf("%s: the provider does not know the tag conditions of %s; allow it in a policy of your own", a, a.service)
	}
	in := func(list string) bool {
		return slices.ContainsFunc(strings.Fields(list), func(entry string) bool { ok, _ := path.Match(entry, a.verb); return ok })
	}
	for verbs, why := range s.Refused {
		if in(verbs) {
			return a, fmt.Errorf("%s: %s", a, why)
		}
	}
	_, made := s.Makes[a.verb]
	switch {
	case in(s.Owned), s.Blind == "" && in(s.Untags):
		a.as = "Own"
	case s.Blind == "" && in(s.Tags):
		a.as = "Tag"
	case made:
		a.as = "Create"
	case in(s.Reads):
		a.as = "Read"
	case s.Blind != "":
		return a, NoTagConditionsError(fmt.Sprintf("%s: %s", a, s.Blind))
	default:
		return a, fmt.Errorf("%s is not known to support tag conditions; see %s, and allow it in a policy of your own", a, reference+s.Page)
	}
	return a, nil
}

// NoTagConditionsError is the error for an action of a service that supports no tag conditions.
type NoTagConditionsError string

// Error implements error.
func (b NoTagConditionsError) Error() string { return string(b) }

// lookUpAll looks up the distinct actions in sorted order, and reports all errors together.
func lookUpAll(given []string) (found []action, err error) {
	var faults []error
	for _, text := range slices.Compact(slices.Sorted(slices.Values(given))) {
		a, err := lookUp(text)
		found, faults = append(found, a), append(faults, err)
	}
	return found, errors.Join(faults...)
}

// arns expands ARN suffixes to ARNs in any partition, separated by spaces.
func (s service) arns(name, ends string) string {
	out := strings.Fields(ends)
	for i, end := range out {
		scope := cmp.Or(s.Scope, "*:*:")
		if strings.Contains(end, "::") {
			scope = ""
		}
		out[i] = "arn:*:" + name + ":" + scope + end
	}
	return strings.Join(out, " ")
}
