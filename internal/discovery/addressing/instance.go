package addressing

import (
	"slices"

	"github.com/zclconf/go-cty/cty"
	"github.com/zclconf/go-cty/cty/convert"

	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration"
)

// Instance is an instance of a resource or provider block. Its arguments are evaluated when they are first compared.
type Instance struct {
	configuration.ResourceInstance
	// name is its address, as a state list shows it.
	name      string
	arguments map[string]cty.Value
	blocks    *cty.Value
	// written is the escaped address that its block sets, if that is known.
	written string
	// provider and buckets are set by an index. provider is "" if it is not known.
	provider string
	buckets  []bucket
}

func newInstance(r configuration.ResourceInstance) *Instance {
	c := &Instance{ResourceInstance: r, name: r.String()}
	if value := r.DeclaredAddress(); value.IsKnown() && value.Problem == nil {
		c.written = value.Address.Escaped()
	}
	return c
}

// Name returns the address as a state list shows it.
func (c *Instance) Name() string { return c.name }

// AddressOr returns the instance's address, or the given one if the instance stands for all those of its block.
func (c *Instance) AddressOr(a markers.Address) markers.Address {
	if c.IsPlaceholder() {
		return a
	}
	return c.Address
}

func (c *Instance) argument(name string, typ cty.Type) cty.Value {
	if v, ok := c.arguments[name]; ok {
		return v
	}
	out := cty.UnknownVal(typ)
	if v, ok := c.Module.Value(c.Resource.Args[name].Expr, c.Repetition); ok {
		v, _ = v.UnmarkDeep()
		if v, err := convert.Convert(v, typ); err == nil {
			out = v
		}
	}
	if c.arguments == nil {
		c.arguments = map[string]cty.Value{}
	}
	c.arguments[name] = out
	return out
}

// nestedBlocks returns the object of the nested blocks, or false if they cannot be evaluated.
func (c *Instance) nestedBlocks(k *blockSchema) (cty.Value, bool) {
	if c.blocks == nil {
		value := cty.DynamicVal
		if blocks, ok := c.Blocks(k.blocks); ok {
			value, _ = blocks.UnmarkDeep()
		}
		c.blocks = &value
	}
	return *c.blocks, c.blocks.IsKnown()
}

// comparedValue returns the argument or nested block that a request must agree with. It is unknown where any value does.
func (c *Instance) comparedValue(k *blockSchema, name string) cty.Value {
	typ, isAttribute := k.attributes[name]
	switch isSet := c.Resource.Args[name] != nil; {
	case isAttribute && isSet:
		return c.argument(name, typ)
	case isAttribute && !c.HasBlock(name): // some attributes may be written as blocks
		return cty.NullVal(typ)
	case k.blocks[name] != nil:
		if blocks, ok := c.nestedBlocks(k); ok && !isSet { // in JSON, blocks are among the arguments
			// For an attribute whose dynamic blocks yield nothing, the CLI may send null.
			if v := blocks.GetAttr(name); !isAttribute || !v.IsKnown() || v.LengthInt() > 0 {
				return v
			}
		}
	}
	return cty.DynamicVal
}

func (c *Instance) ignores(name string) bool {
	return slices.Contains(c.Resource.Ignored, name) || slices.Contains(c.Resource.Ignored, "all")
}

// Covers reports whether an address may be the instance's, or is the one that its block sets.
func (c *Instance) Covers(a markers.Address) bool {
	switch {
	case a.IsZero():
		return false
	case c.written == a.Escaped():
		return true
	case c.IsPlaceholder():
		return configuration.BlockOf(c.Address) == configuration.BlockOf(a)
	}
	return c.Address.Name == a.Name && c.Address.Escaped() == a.Escaped()
}

// isMissing reports whether the state certainly lacks an instance.
func (c *Instance) isMissing(state *State) bool {
	if c.IsPlaceholder() {
		return !state.Blocks[configuration.BlockOf(c.Address)]
	}
	return !state.Has(c.Address)
}
