package recovery

import (
	"encoding/json"
	"maps"
	"strings"

	"github.com/vmihailenco/msgpack/v5"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/graph"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/match"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/source"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfstate"
)

// This file compares the configured values of an instance with the values in the state, without a provider.

// undeclared is an entry of the prior state that the last plan destroys.
type undeclared struct {
	tfstate.RawObject
	// request is that of the destroy, or nil.
	request *graph.Request
	value   tfvalue.Object
	leaves  map[string]tfvalue.Leaves
	scalars match.Scalars
	// name is source.UniqueName.
	name  string
	place place
}

func newUndeclared(o tfstate.RawObject, request *graph.Request) *undeclared {
	value := source.StoredValue(o.Object)
	return &undeclared{
		RawObject: o, request: request, value: value, leaves: leavesByArgument(value), scalars: match.ScalarsOf(value),
		name: source.UniqueName(o.Address.Type, value), place: placeOf(o.Address.Type, value),
	}
}

// lacking is an instance that the prior state lacks.
type lacking struct {
	*graph.Instance
	// leaves has the known arguments, and unknown counts the others.
	leaves  map[string]tfvalue.Leaves
	unknown int
	traits  []match.Trait
	name    string
}

func newLacking(i *graph.Instance) *lacking {
	l, config := &lacking{Instance: i}, tfvalue.AsObject(i.After)
	if i.Request != nil {
		config, l.name, l.traits = maps.Clone(i.Known), source.UniqueName(i.Address.Type, i.Known), i.ForMatcher().Traits()
		config[graph.AllTags] = nil
		if i.Known[graph.AllTags] != nil {
			config[graph.AllTags] = i.Argument(graph.AllTags)
		}
	}
	maps.DeleteFunc(config, func(name string, raw msgpack.RawMessage) bool {
		isUnknown := len(tfvalue.LeavesOf(raw).Containing(tfvalue.UnknownLeaf)) > 0
		isSkipped := i.Ignores(name) || name == "timeouts" || strings.HasPrefix(name, "tofu_") // the ownership arguments change with the address
		// Without a request, only the block tells an argument from a computed attribute.
		if isUnknown && !isSkipped && (i.Request != nil || i.Resource.Args[name] != nil) {
			l.unknown++
		}
		return isUnknown || isSkipped
	})
	l.leaves = leavesByArgument(config)
	return l
}

// leavesByArgument goes through JSON, in which a planned value has the same form as a stored one. It leaves out empty arguments.
func leavesByArgument(value tfvalue.Object) map[string]tfvalue.Leaves {
	var decoded map[string]any
	text, _ := json.Marshal(tfvalue.DecodeObject(value)) // a value that cannot be encoded has no leaves
	_ = json.Unmarshal(text, &decoded)
	out := map[string]tfvalue.Leaves{}
	for name, argument := range decoded {
		leaves := tfvalue.Leaves{}
		if leaves.Add("", argument); len(leaves) > 0 {
			out[name] = leaves
		}
	}
	return out
}

// likeness counts the arguments of an instance by how they compare with an entry.
type likeness struct{ equal, differing, unknown int }

func (l *lacking) compare(u *undeclared) likeness {
	c := likeness{unknown: l.unknown}
	for name, configured := range l.leaves {
		switch {
		case len(configured.Without(u.leaves[name])) > 0:
			c.differing++
		case name != graph.AllTags: // all resources of a provider block have its default tags
			c.equal++
		}
	}
	return c
}

func (l *lacking) contrast(u *undeclared) match.Contrast {
	return match.ContrastOf(l.traits, u.scalars)
}

// excludes reports whether an entry has another unique name, or is in another account or region, or on what may be another server.
func (l *lacking) excludes(u *undeclared) bool {
	switch {
	case l.name != "" && u.name != "" && l.name != u.name:
		return true
	case l.IsNamed():
		return u.Provider != l.Provider
	}
	return l.IsInAWS() && u.place.excludes(l.Instance)
}
