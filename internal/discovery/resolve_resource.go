package discovery

import (
	"cmp"

	"github.com/zclconf/go-cty/cty"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
)

// Resource is a live resource.
type Resource struct {
	// ImportID has no region suffix; see RegionalID. For an untaggable type it may be an encoded identity, which only
	// Import accepts; see CommandID. ARN is "" if the resource has none.
	ImportID, ARN string
	// Seeded is set if the type has no usable import. ImportID is then the id attribute.
	Seeded bool
	// Derived is set if ImportID was built from arguments, and nothing has confirmed that the resource exists.
	Derived bool
	// State is in the provider's own schema, with the ownership tags. If no provider has read the resource, it has only
	// the attributes that the ID and the ARN give.
	State             tfvalue.Object
	Private, Identity []byte
	// Tags are the ownership tags.
	Tags map[string]string
	// Stale is set if the read returned other ownership tags, which Resolver.Correct replaced.
	Stale bool

	// preset names the attributes that the import had set before the read; nil if State is not from an import.
	preset []string
}

// ID returns the ID to show to users.
func (f *Resource) ID() string { return cmp.Or(f.State.ID(), DisplayID(f.ImportID)) }

// Binding returns the value of the binding tag.
func (f *Resource) Binding() string { return f.Tags[markers.BindingKey] }

// IsSame reports whether two reads returned the same resource.
func (f *Resource) IsSame(other *Resource) bool {
	return other != nil && cmp.Or(tfvalue.AsString(f.State["arn"]),
		f.ID()) == cmp.Or(tfvalue.AsString(other.State["arn"]), other.ID())
}

// KnownStrings returns the non-empty string attributes, for evaluating references to the resource.
func (f *Resource) KnownStrings() map[string]cty.Value {
	out := map[string]cty.Value{}
	for name := range f.State {
		if s := f.State.GetString(name); s != "" {
			out[name] = cty.StringVal(s)
		}
	}
	return out
}
