package codefix

import (
	"fmt"
	"slices"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awstypes"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/report"
)

// This file divides the differences of an instance into changes, each of which is edited wholly or not at all.

const tagsArgument = "tags"

// change is one differing value of an instance, or all differing members of one list. Its Argument is "" for a replacement that no
// difference explains.
type change struct {
	report.Difference
	of *instance
	// parts has one element unless they are members.
	parts []report.Part
	// isEdited is set if the diff has the change. obstacle is otherwise a sentence with the reason, or "" if the reason is that the
	// value is not literal.
	isEdited bool
	obstacle string
}

// isReplaced reports whether the next plan replaces the instance, or would do so if that plan could not be run.
func (i *instance) isReplaced() bool {
	return i.Action == report.Replace || i.Replace && i.Action == "" && i.isSettled()
}

// isSettled reports whether the result has the instance's resource.
func (i *instance) isSettled() bool { return i.Match == nil || i.Match.IsSettled() }

func changesOf(i *instance) (out []*change) {
	for _, d := range i.Values {
		isOfResource := d.Kind == report.OtherValue && !awstypes.HasRole(i.Type, d.Argument, awstypes.RoleIncidental)
		// The provider can fill in a block that the code lacks, with other zero values than it has read.
		isFilledIn := d.Shape != nil && d.Shape.IsBlock && isEmpty(d.Configured) && len(d.Parts) == 0 && !d.Masked
		if !i.isSettled() || (!isOfResource || isFilledIn) && !d.Replaces {
			continue
		}
		parts := d.Parts
		if len(parts) == 0 {
			parts = []report.Part{{Path: d.Argument, Values: d.Values}}
		}
		lists := map[string]*change{}
		for _, part := range parts {
			if part.Configured == nil && part.Default == nil && part.Live == nil && !part.Masked && !d.Replaces {
				continue // an argument of a block that only the provider has filled in
			}
			c := lists[part.Path]
			if c == nil || !part.Member {
				c = &change{Difference: d, of: i}
				out = append(out, c)
			}
			if c.parts = append(c.parts, part); part.Member {
				lists[part.Path] = c
			}
		}
	}
	if i.isReplaced() && !slices.ContainsFunc(out, func(c *change) bool { return c.Replaces }) {
		out = append(out, &change{Difference: report.Difference{Replaces: true}, of: i, parts: make([]report.Part, 1)})
	}
	return out
}

// steps lead from the resource to the value or the list.
func (c *change) steps() []report.Step {
	return append([]report.Step{{Name: c.Argument}}, c.parts[0].Steps...)
}

func (c *change) isMembers() bool { return c.parts[0].Member }

func (c *change) removes() bool { return !c.isMembers() && isEmpty(c.parts[0].Live) }

func (c *change) isMasked() bool {
	return slices.ContainsFunc(c.parts, func(p report.Part) bool { return p.Masked }) ||
		slices.ContainsFunc(c.steps(), func(s report.Step) bool { return isMasked(s.Name + s.Label) })
}

// isDefaultTag reports whether the value is a tag that only the provider's default_tags set.
func (c *change) isDefaultTag() bool {
	return c.Argument == tagsArgument && c.parts[0].Configured == nil && c.parts[0].Default != nil
}

// isOnlyDefault reports whether only the provider's default gives an argument a value, which no value in the code takes away.
func (c *change) isOnlyDefault() bool {
	part := c.parts[0]
	return part.Configured == nil && part.Default != nil && isEmpty(part.Live) && !c.isDefaultTag() && !hasDefaultLabel(c.of.Type, c.Argument)
}

// members returns the elements that only the code has, and those that only AWS has.
func (c *change) members() (surplus, missing []any) {
	for _, p := range c.parts {
		if p.Live == nil {
			surplus = append(surplus, p.Configured)
		} else {
			missing = append(missing, p.Live)
		}
	}
	return surplus, missing
}

// key is the same for the changes of several instances that one edit satisfies. It has the place in the code instead of the
// path, because one element can have another label in each instance.
func (c *change) key() string {
	_, rest, at := c.written()
	lines := []string{fmt.Sprintf("%s %t %t %s %v %q", c.Kind, c.isMasked(), c.isDefaultTag(), c.Argument, at.Start.Byte, rest)}
	for _, p := range c.parts {
		lines = append(lines, fmt.Sprintf("%t %#v %#v", p.Member, p.Configured, p.Live))
	}
	return strings.Join(slices.Sorted(slices.Values(lines)), "\n")
}
