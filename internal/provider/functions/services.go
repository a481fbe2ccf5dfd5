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
var written string

// services is the one table of what policies can say about tags.
var services = tables.Of[map[string]service](written)

// service is what IAM lets a policy say about the tags of one AWS service, an entry of services.yaml. Lists are names of actions, or of the
// ends of ARNs, with spaces between them.
type service struct {
	// Page is the last part of the page's address.
	Page string
	// Tags and Untags write and remove tags, and take aws:TagKeys. The first of Tags is the one that creates need too.
	Tags, Untags string
	// Whole are calls that write or remove tags and do not tell IAM which.
	Whole string
	// Bare are those of Untags that remove all tags when they name none.
	Bare string
	// Deny is Tags and Untags once more, shorter, for a policy that denies them; empty where they are short.
	Deny string
	// CreateAction says that the service tells IAM which create call the tags belong to, in SERVICE:CreateAction.
	CreateAction bool `yaml:"create_action"`

	// Blind says why tags open nothing, and what to do instead; with it, only reads can be granted.
	Blind string
	// Reads show what an object is, and are allowed on every object: to tell an object that is absent from one that is
	// somebody else's, a look-up has to see both. A star stands for whatever an action's name goes on with.
	Reads string
	// Owned are changes, deletions, and reads of contents, whose every resource takes aws:ResourceTag.
	Owned string
	// Makes are the creates, and other calls that need more than owned ones.
	Makes map[string]making
	// Scope is region and account in the ARNs of new objects; empty means any of both.
	Scope string
	// Refused are reasons worth telling, by lists of actions.
	Refused map[string]string
}

// making is what a create asks IAM about. The call is allowed when each of its resources is.
type making struct {
	// New are the ends of the ARNs of what is made: the call has to give it the estate's tag. One with "::" in it begins
	// with the region. Anywhere is for calls that IAM asks about without a resource.
	New      string
	Anywhere bool
	// In says that the call names other objects as well, such as a parent, which have to carry the estate's tag.
	In bool
	// Inside is the same where IAM is asked about the parent alone: it has to carry the tag, and the call to give it.
	Inside bool
	// With are the ends of the ARNs of what is allowed as it is, since it carries no tags of ours and is not changed.
	With string
	// Tag is the action that writes the tags, where it is not the service's first.
	Tag string
}

const reference = "https://docs.aws.amazon.com/service-authorization/latest/reference/"

// action is one that the table knows, and the statement that grants it: Read, Own, Tag or Create.
type action struct{ service, verb, as string }

func (a action) String() string { return a.service + ":" + a.verb }

var actionForm = regexp.MustCompile(`^([a-z][a-z0-9-]*):([A-Z][A-Za-z0-9]*)$`)

// lookUp finds an action in the table. The error names the action and says what to do instead.
func lookUp(text string) (a action, err error) {
	if strings.ContainsAny(text, "*?") {
		return a, fmt.Errorf("%s: a wildcard stands for actions of all kinds, and for those that AWS adds later; name each action", text)
	}
	parts := actionForm.FindStringSubmatch(text)
	if parts == nil {
		return a, fmt.Errorf("%q is no action; one looks like ec2:CreateVpc", text)
	}
	a.service, a.verb = parts[1], parts[2]
	s, ok := services()[a.service]
	if !ok {
		return a, fmt.Errorf("%s: nothing is known here about tags in policies for %s; allow it in a policy of your own", a, a.service)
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
		return a, Blind(fmt.Sprintf("%s: %s", a, s.Blind))
	default:
		return a, fmt.Errorf("%s is not among the actions that are known to go by tags; see %s, and allow it in a policy of your own", a, reference+s.Page)
	}
	return a, nil
}

// Blind is the error about an action of a service that lets no policy look at tags.
type Blind string

// Error implements error.
func (b Blind) Error() string { return string(b) }

// lookUpAll looks every action up once, in order, and complains of all at once.
func lookUpAll(given []string) (found []action, err error) {
	var faults []error
	for _, text := range slices.Compact(slices.Sorted(slices.Values(given))) {
		a, err := lookUp(text)
		found, faults = append(found, a), append(faults, err)
	}
	return found, errors.Join(faults...)
}

// arns are the ARNs that end so, in whichever partition, with spaces between them.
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
