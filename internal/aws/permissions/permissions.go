// Package permissions knows which IAM actions the calls of AWS APIs need, and which of them the provider's resource types use.
//
// Most calls need one action, which has the call's name. The others are in actions.yaml, each with its source: AWS's
// Service Authorization Reference (https://docs.aws.amazon.com/service-authorization/latest/reference/), whose pages list
// API operations with the actions that they authorize, or the operation's page in the API reference. Messages about
// denials, the fault proxy and the user guide all use this package. It knows the operations that the provider calls, and
// assumes the call's name for any other.
package permissions

import (
	"cmp"
	_ "embed" // actions.yaml
	"maps"
	"slices"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/lib/tables"
)

//go:embed actions.yaml
var written string

// actions is the table, whose comments say what each part is.
var actions = tables.Of[struct {
	Services, Renamed   map[string]string
	Further             map[string]map[string]string
	Discovery, Matching string
	Types               map[string][]Need
}](written)

// Action returns the action of IAM that belongs to an operation, such as "s3:ListAllMyBuckets" for ListBuckets. The service is
// named as the SDK names it ("CloudWatch Logs") or as signatures do ("logs").
func Action(service, operation string) string {
	prefix := strings.ToLower(strings.ReplaceAll(service, " ", ""))
	action := cmp.Or(actions().Services[prefix], prefix) + ":" + operation
	return cmp.Or(actions().Renamed[action], action)
}

// Possible returns all actions that calls of an operation may need: its own first.
func Possible(service, operation string) []string {
	own := Action(service, operation)
	return append([]string{own}, slices.Sorted(maps.Keys(actions().Further[own]))...)
}

// Needed returns the actions that a call needs: its own first, then those that its parameters and headers ask for, whose names
// are given.
func Needed(service, operation string, names []string) []string {
	further, given := actions().Further[Action(service, operation)], strings.ToLower(strings.Join(names, " "))
	return slices.DeleteFunc(Possible(service, operation), func(action string) bool {
		return !strings.Contains(given, strings.ToLower(further[action])) // which is empty for its own
	})
}

// Reads reports whether an action changes nothing.
func Reads(action string) bool {
	_, name, _ := strings.Cut(action, ":")
	return slices.ContainsFunc([]string{"Get", "GET", "List", "Describe"}, func(verb string) bool { return strings.HasPrefix(name, verb) })
}

// Need is a set of actions that a resource type needs.
type Need struct {
	// Actions are their names in policies, with spaces between them.
	Actions string
	// For names the arguments that make them necessary. It is empty if every resource of the type needs them.
	For []string
	// Why is set for actions that are listed by hand, and explains why the emulator cannot show them.
	Why string
}

// Types are what each resource type needs.
func Types() map[string][]Need { return actions().Types }

// Discovery returns the actions with which existing resources of hashicorp/aws are found.
func Discovery() []string { return strings.Fields(actions().Discovery) }

// Matching returns the further actions with which resources are found that have no ownership tags.
func Matching() []string { return strings.Fields(actions().Matching) }
