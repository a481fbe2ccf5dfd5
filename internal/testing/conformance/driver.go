// Package conformance is one suite of ownership rules that both the native provider and the wrapper must pass, and
// both outputs of the recover command where they concern recovery. Each provider
// runs it in process, through a Driver over its own fake CLI and fake account, and the acceptance tests run it with a real CLI.
package conformance

import "github.com/tofu-estate/terraform-provider-estate/internal/terraform/location"

// Driver runs a provider against one account, which starts empty.
type Driver interface {
	// TypeName returns the resource type that stands for a kind.
	TypeName(Kind) string
	// Apply plans and, unless that fails, applies. Without blocks it destroys everything in the state.
	Apply(Config, State) Result
	// Import runs the import command for the first block.
	Import(c Config, s State, id string) Result
	// EditPrivate returns a state in which edit has replaced the private state of every instance.
	EditPrivate(s State, edit func([]byte) []byte) State

	// Resources returns a copy of the account's resources.
	Resources() []Resource
	// SetTags replaces the tags of a resource without going through the provider.
	SetTags(r Resource, tags map[string]string)
	// Traits returns the provider's intended differences.
	Traits() Traits
}

// Traits are the intended differences between the providers.
type Traits struct {
	// AdoptUnmarked is set if resources have the argument adopt_unmarked.
	AdoptUnmarked bool
	// InfersAddresses is set if tofu_address is optional. A unique name then identifies a lost resource whose address
	// tag is outdated. Under the test command nothing is inferred, so a test gets resources of its own.
	InfersAddresses bool
	// Overwrites is set if AWS accepts the create of a Named resource that exists. Outside of a recovery the wrapper then
	// treats an untagged one as hashicorp/aws does.
	Overwrites bool
	// Location returns what bindings have in place of a Config's location. It is nil if they have that itself.
	Location func(string) string
}

// State is a driver's own representation of a state, or nil for an empty one. A driver never modifies it.
type State any

// Kind is how a resource type is identified.
type Kind string

// The kinds.
const (
	// Assigned resources have tags and an ID that AWS assigns.
	Assigned Kind = "assigned"
	// Named resources have tags and the name ResourceName.
	Named Kind = "named"
	// Child resources have no tags, and belong to the Named resource. Their create overwrites.
	Child Kind = "child"
)

// ResourceName is the name in AWS of every Named and Child resource.
const ResourceName = "app"

// Config is a configuration, and the circumstances of the command that applies it.
type Config struct {
	// Estate and OnExisting are left out of the provider block if they are "".
	Estate, OnExisting string
	PreviousEstates    []string
	// Blocks are in dependency order.
	Blocks []Block

	Env map[string]string
	// Location has only Word, Test, Unknown and UnknownCommand set.
	Location  location.Location
	NoRefresh bool
	// Replace, if set, replaces every block.
	Replace Replacement
}

// Replacement is the order of the two steps that replace a resource.
type Replacement int

// The orders. CreateFirst is create_before_destroy.
const (
	DestroyFirst Replacement = iota + 1
	CreateFirst
)

// Block is a resource block.
type Block struct {
	Kind Kind
	// Name is the block's label, and MovedFrom its earlier label in a moved block, if any.
	Name, MovedFrom string
	// Value is the value of an argument that updates in place.
	Value string
	// GeneratedName leaves out the name of a Child.
	GeneratedName bool
	// Arguments are ownership arguments, as strings and booleans.
	Arguments map[string]any
}

// Resource is a resource in the account.
type Resource struct {
	Kind      Kind
	ID, Value string
	Tags      map[string]string
}

// Result is the outcome of a command.
type Result struct {
	State State
	// Instances is the number of instances in State.
	Instances int
	// Errors and Warnings contain summaries and details.
	Errors, Warnings string
	// TagWrites counts the calls that changed only tags, and OtherWrites all other writes.
	TagWrites, OtherWrites int
}
