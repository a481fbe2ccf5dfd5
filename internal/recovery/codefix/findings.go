package codefix

import (
	"github.com/hashicorp/hcl/v2"

	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/problem"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/report"
)

// This file words a change: where it is, and what differs.

func (p *proposer) findingsOf(c *change, all []*change) (out []Finding) {
	for _, part := range c.parts {
		f := Finding{
			Address: c.of.Address, typeName: c.of.Type, Argument: c.Argument, Path: part.Path, Replaces: c.Replaces, Values: part.Values,
			Detail: detailOf(c, part), Editable: c.isEdited, isAddedByDefault: c.isDefaultTag() && part.Live == nil,
			isConsequence: len(c.DependsOn) > 0, isUnknown: c.Kind == report.NotKnown,
		}
		if c.of.resource != nil {
			n, rest, at := c.written()
			if len(rest) == 0 && part.Member && part.Live == nil && n.indexOfValue(part.Configured) >= 0 {
				at = n.elements()[n.indexOfValue(part.Configured)].at
			}
			f.File, f.Line = p.file(at.Filename).name, at.Start.Line
		}
		if !c.isEdited {
			f.Advice = p.adviceFor(c, part, all)
		}
		out = append(out, f)
	}
	return out
}

// written returns the innermost node that is written on the way to a change's value, the steps that are left from there, and
// its line. The node does not exist if the block lacks the argument.
func (c *change) written() (n node, rest []report.Step, at hcl.Range) {
	n, rest = argumentOf(c.of.resource, c.Argument), c.parts[0].Steps
	for len(rest) > 0 && n.enter(rest[0]).exists() {
		n, rest = n.enter(rest[0]), rest[1:]
	}
	if !n.exists() {
		return n, rest, c.of.resource.Range
	}
	return n, rest, n.at
}

// shown returns a value for a sentence. A block is shown without its empty arguments.
func shown(value any) string {
	return inline(withoutEmpty(value))
}

func withoutEmpty(value any) any {
	switch v := value.(type) {
	case []any:
		out := make([]any, len(v))
		for n, element := range v {
			out[n] = withoutEmpty(element)
		}
		return out
	case map[string]any:
		out := map[string]any{}
		for name, field := range v {
			if !isEmpty(field) && field != false {
				out[name] = withoutEmpty(field)
			}
		}
		return out
	}
	return value
}

func detailOf(c *change, part report.Part) string {
	live := report.Service(c.of.Type)
	if c.of.Outcome == problem.Kept {
		live = "the state"
	}
	switch {
	case c.Argument == "" && len(c.of.Changes) > 0:
		return "differs in " + problem.Enumerate(c.of.Changes)
	case c.Argument == "":
		return "no argument differs"
	case c.Kind == report.NotKnown:
		return "not known before the apply; " + live + " has " + shown(part.Live)
	case c.Kind == report.NotReturned:
		return report.Service(c.of.Type) + " does not return it"
	case part.Member && part.Live == nil:
		return "only the code has " + shown(part.Configured)
	case part.Member:
		return "only " + live + " has " + shown(part.Live)
	}
	code := shown(part.Configured)
	switch {
	case c.isDefaultTag():
		code = shown(part.Default) + " from default_tags"
	case part.Default != nil && isEmpty(part.Live):
		code = shown(part.Default) + " by default"
	case part.Configured == nil:
		code = "not set"
	}
	if part.Live == nil {
		return code + "; not set in " + live
	}
	return code + "; " + live + " has " + shown(part.Live)
}
