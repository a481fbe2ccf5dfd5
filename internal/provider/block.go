package provider

import (
	"context"
	"fmt"
	"maps"
	"os"
	"slices"
	"strings"

	"github.com/hashicorp/terraform-plugin-framework/attr"
	"github.com/hashicorp/terraform-plugin-framework/diag"
	"github.com/hashicorp/terraform-plugin-framework/tfsdk"
	"github.com/hashicorp/terraform-plugin-framework/types"
	"github.com/hashicorp/terraform-plugin-go/tftypes"
)

// block is the configured provider block.
type block struct {
	raw tftypes.Value
	// values has the arguments and nested blocks by name. Some may be unknown.
	values map[string]attr.Value
	// unknown names the arguments whose values are not known yet, sorted.
	unknown []string
}

// get returns an argument of the block, or the zero value of T, which is null, if it is not set.
func get[T attr.Value](b block, name string) T {
	v, _ := b.values[name].(T)
	return v
}

func (b block) text(name string) string { return get[types.String](b, name).ValueString() }

func (b block) texts(name string) []string {
	if c, ok := b.values[name].(collection); ok {
		return known(c)
	}
	return nil
}

// readBlock decodes the configuration and keeps unknown values.
func readBlock(ctx context.Context, config tfsdk.Config) (block, diag.Diagnostics) {
	var whole types.Object
	diags := config.Get(ctx, &whole)
	b := block{raw: config.Raw, values: whole.Attributes()}
	names := map[string]bool{}
	err := tftypes.Walk(config.Raw, func(p *tftypes.AttributePath, v tftypes.Value) (bool, error) {
		if !v.IsKnown() {
			names[nameOf(p)] = true
		}
		return v.IsKnown(), nil
	})
	if err != nil {
		diags.AddError("Unreadable provider configuration", fmt.Sprintf("Looking for unknown values failed: %s.", err))
	}
	b.unknown = slices.Sorted(maps.Keys(names))
	return b, diags
}

// nameOf formats a path as in the configuration, such as assume_role[0].role_arn. Set elements have no index, so their
// path is that of the set.
func nameOf(p *tftypes.AttributePath) string {
	var b strings.Builder
	for _, step := range p.Steps() {
		switch s := step.(type) {
		case tftypes.AttributeName:
			if b.Len() > 0 {
				b.WriteByte('.')
			}
			b.WriteString(string(s))
		case tftypes.ElementKeyInt:
			fmt.Fprintf(&b, "[%d]", int64(s))
		case tftypes.ElementKeyString:
			fmt.Fprintf(&b, "[%q]", string(s))
		}
	}
	return b.String()
}

// collection is a list or set.
type collection interface{ Elements() []attr.Value }

// known returns the elements that are known and not null.
func known(c collection) []string {
	var out []string
	for _, v := range c.Elements() {
		if s, ok := v.(types.String); ok && !s.IsNull() && !s.IsUnknown() {
			out = append(out, s.ValueString())
		}
	}
	return out
}

// member returns an attribute of a nested block, or the zero value of T if it is missing.
func member[T attr.Value](o attr.Value, name string) T {
	v, _ := attributes(o)[name].(T)
	return v
}

// attributes returns a copy of the attributes of a nested block.
func attributes(o attr.Value) map[string]attr.Value {
	object, _ := o.(types.Object)
	return object.Attributes()
}

// first returns a nested block that may appear at most once, or nil if it is absent.
func first(l types.List) attr.Value {
	if len(l.Elements()) == 0 {
		return nil
	}
	return l.Elements()[0]
}

// The environment variables that hashicorp/aws reads for tags: one for each default tag, and lists of keys and prefixes to
// ignore, separated by commas.
const (
	defaultTagVariables    = "TF_AWS_DEFAULT_TAGS_"
	ignoreKeysVariable     = "TF_AWS_IGNORE_TAGS_KEYS"
	ignorePrefixesVariable = "TF_AWS_IGNORE_TAGS_KEY_PREFIXES"
)

// defaultTags merges default_tags.tags over the default tags of the environment. The result may be null or unknown.
func (b block) defaultTags() types.Map {
	configured := b.configuredTags()
	variables := tagVariables()
	if len(variables) == 0 || configured.IsUnknown() {
		return configured
	}
	all := map[string]attr.Value{}
	for key, value := range variables {
		all[key] = types.StringValue(value)
	}
	maps.Copy(all, configured.Elements())
	return types.MapValueMust(types.StringType, all)
}

// configuredTags returns default_tags.tags without those of the environment.
func (b block) configuredTags() types.Map {
	if get[types.List](b, "default_tags").IsUnknown() {
		return types.MapUnknown(types.StringType)
	}
	if o := first(get[types.List](b, "default_tags")); o != nil {
		return member[types.Map](o, "tags")
	}
	return types.MapNull(types.StringType)
}

// tagSource names the argument or environment variable that sets a default tag.
func (b block) tagSource(key string) string {
	if _, written := b.configuredTags().Elements()[key]; written {
		return "default_tags"
	}
	return defaultTagVariables + key
}

// tagVariables returns the default tags of the environment.
func tagVariables() map[string]string {
	found := map[string]string{}
	for _, entry := range os.Environ() {
		name, value, _ := strings.Cut(entry, "=")
		if key, ok := strings.CutPrefix(name, defaultTagVariables); ok && key != "" {
			found[key] = value
		}
	}
	return found
}

// ignored returns the known keys and key_prefixes of ignore_tags, with those of the environment.
func (b block) ignored() (keys, prefixes []string) {
	o := first(get[types.List](b, "ignore_tags"))
	keys = append(known(member[types.Set](o, "keys")), listVariable(ignoreKeysVariable)...)
	prefixes = append(known(member[types.Set](o, "key_prefixes")), listVariable(ignorePrefixesVariable)...)
	return keys, prefixes
}

// listVariable splits an environment variable at commas.
func listVariable(variable string) []string {
	var members []string
	for member := range strings.SplitSeq(os.Getenv(variable), ",") {
		if member = strings.TrimSpace(member); member != "" {
			members = append(members, member)
		}
	}
	return members
}
