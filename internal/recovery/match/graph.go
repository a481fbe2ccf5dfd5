package match

import (
	"slices"

	"github.com/vmihailenco/msgpack/v5"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awstypes"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
)

// Graph is the configuration as the last plan has shown it, with the decisions that the plan was made against.
type Graph struct {
	// Stage selects the rules to apply.
	Stage Stage
	// Instances are sorted by address.
	Instances []*Instance
	// Trace shows which instance refers to which. It may be nil.
	Trace *Trace
	// Taken are the resources of the prior state, and those of the instances that a failed plan has not reached.
	Taken []Key
	// Round counts how often proposals have been accepted.
	Round int
}

// Instance is a managed resource instance. Only Address, Block, Type and IsSolved are set unless it can be looked up.
type Instance struct {
	// Block is the address without instance keys.
	Address, Block, Type string
	// Provider is the same for instances with the same provider configuration. It is "" if the instance cannot be looked up.
	Provider string
	// IsNamed is set for a resource outside AWS. Only a lookup finds it, and it is no evidence for any resource in AWS.
	IsNamed bool
	// Scope is the same for instances of one block and provider configuration whose known arguments are the same.
	Scope string

	// Config has the arguments, with the placeholders of random values that are still being searched for. In Known, the
	// arguments that use such a placeholder or a lost value are unknown.
	Config, Known tfvalue.Object
	// DefaultTags are those of the provider block. IgnoresSomeTags is set if the provider has ignore_tags.
	DefaultTags     msgpack.RawMessage
	IgnoresSomeTags bool
	// Ignored are the arguments in ignore_changes, or "all". IgnoredTags are the single tags in there.
	Ignored, IgnoredTags []string
	// Sensitive are the paths of the sensitive arguments and tags, such as "tags.Token".
	Sensitive []string
	// Sources has, for each argument, the blocks whose values may flow into it.
	Sources map[string][]string
	Placeholders

	// Stored is the resource that the prior state has for the instance, or nil.
	Stored *Resource
	// Imported is set if an import block names the instance, and HasImport if the plan has read that block's resource.
	Imported, HasImport bool
	// IsAnswered is set if the user has chosen a resource for the instance, and IsNew if the user has said that it has none.
	IsAnswered, IsNew bool
	// IsSolved is set for a random value that a live resource has confirmed.
	IsSolved bool
	// Earlier is the decision so far.
	Earlier Decision

	// These are derived at their first use, because Solve is called several times with one graph.
	configured Scalars
	traits     []Trait
	unknown    *[]string
	texts      *[]argumentText
}

// Placeholders describes how an instance uses the random values that are still being searched for.
type Placeholders struct {
	// UsesPlaceholder is set if an argument or a default tag has one. Values are the addresses of those random values.
	UsesPlaceholder bool
	Values          []string
	// Masked are the arguments that have one. Opaque are those among them that do not show it, as after substr.
	Masked, Opaque []string
	// Patterns has what the values of TraitValues can be, by their names.
	Patterns map[string]Pattern
}

// Pattern describes a configured text with any random value in the place of each placeholder.
type Pattern struct {
	Expression string
	// HasPlaceholder is unset for a prefix that only its digits may depend on. Otherwise Literal is the rest of the text.
	HasPlaceholder bool
	Literal        string
}

// allTags is the attribute that includes the provider's default tags.
const allTags = "tags_all"

func (i *Instance) canBeLookedUp() bool { return i.Provider != "" }

func (i *Instance) isAWS() bool { return i.canBeLookedUp() && !i.IsNamed }

func (i *Instance) isTaggable() bool { return i.Config[allTags] != nil }

func (i *Instance) ignores(argument string) bool {
	return slices.Contains(i.Ignored, argument) || slices.Contains(i.Ignored, "all")
}

func (i *Instance) hasRole(argument string, role awstypes.Role) bool {
	return awstypes.HasRole(i.Type, argument, role)
}

// mayUse reports whether the values of another instance's block may flow into an argument.
func (i *Instance) mayUse(argument string, source *Instance) bool {
	return slices.Contains(i.Sources[argument], source.Block)
}

// waitsFor returns the arguments that depend on instances without a resource. An unknown argument would fit anything.
func (i *Instance) waitsFor() []string {
	if i.unknown == nil {
		i.unknown = new(slices.Sorted(slices.Values(slices.Concat(i.Config.UnknownAttributes(), i.Opaque))))
	}
	return *i.unknown
}

func (i *Instance) isWaiting() bool { return len(i.waitsFor()) > 0 }

// uniqueKey returns configured arguments that only one resource can have together, such as a listener and a priority, or nil.
func (i *Instance) uniqueKey() []string {
	for _, key := range awstypes.Of(i.Type).Unique {
		if !slices.ContainsFunc(key, func(name string) bool { return scalarText(i.Known[name]) == "" || i.ignores(name) }) {
			return key
		}
	}
	return nil
}
