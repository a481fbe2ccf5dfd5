package verdict

import (
	"slices"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awstypes"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/problem"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/report"
)

// This file judges an update, one argument at a time.

func (j judge) update(c report.Change) (effects []Effect) {
	if c.IsUncompared {
		return []Effect{{Kind: NotCompared, Text: "updates " + c.Address + ", whose values could not be read from the plan", Prevention: "Read the plan."}}
	}
	if !report.ExistsOnlyInState(c.Type) {
		for _, d := range c.Differences {
			e := j.argument(c, d)
			e.Argument, e.Difference = d.Argument, &d
			effects = append(effects, e)
		}
	}
	if len(effects) == 0 {
		return []Effect{{Kind: ChangesState, Text: "changes only what the state records about " + c.Address}}
	}
	return effects
}

// argument returns the effect of one difference. The first reason for harm that applies decides.
func (j judge) argument(c report.Change, d report.Difference) Effect {
	subject := c.Address + "." + d.Argument
	harm := func(kind Kind, text string) Effect {
		return Effect{Kind: kind, Text: text, Prevention: j.prevention(kind, d)}
	}
	known := knownHarm(c, d)
	switch isTags := isAboutTags(d); {
	case awstypes.HasRole(c.Type, d.Argument, awstypes.RoleIncidental):
		return Effect{Kind: ChangesState, Text: "changes " + subject + ", which only the state has"}
	case known != nil:
		return harm(known.kind, strings.ReplaceAll(known.text, "%s", c.Address)+", because it changes "+d.Argument)
	case isTags && d.Kind != report.NotKnown:
		return Effect{Kind: ChangesTags, Text: "changes " + subject}
	case isPassword(d):
		return harm(SetsSecret, "sets a new password on "+c.Address)
	case d.Kind == report.NotKnown && hidesSecret(d):
		return harm(SetsSecret, "OVERWRITES the secret in "+subject+" with a value that is not known yet")
	case d.Kind == report.NotKnown:
		return harm(NotCompared, "OVERWRITES "+subject+" with a value that is not known yet")
	case d.RemovesMembers:
		return harm(RemovesMembers, "REMOVES members from "+subject)
	case isHidden(d):
		return harm(SetsSecret, "OVERWRITES "+subject+", which may be a secret")
	case d.Kind == report.NotReturned && isProviderSetting(c.Type, d):
		return Effect{Kind: ChangesState, Text: "changes " + subject + ", which only the state has"}
	case d.Kind != report.OtherValue:
		return harm(NotCompared, "OVERWRITES "+subject+", whose live value "+report.Service(c.Type)+" does not return")
	}
	return Effect{Kind: ChangesValue, Text: "changes " + subject}
}

// prevention says how to keep the live value.
func (j judge) prevention(kind Kind, d report.Difference) string {
	ignore := "add " + d.Argument + " to ignore_changes"
	switch open, lost := j.sourcesOf(d, IsOpenQuestion), j.lostSources(d); {
	case len(open) > 0:
		return "The value waits for " + problem.Enumerate(open) + ", whose resource is not settled. Resolve that first."
	case len(lost) > 0:
		return restoreFirst(lost)
	case d.Kind == report.NotKnown && len(d.DependsOn) > 0:
		return "The value waits for " + problem.Enumerate(d.DependsOn) + ". To compare it first, " + ignore + " for one apply. Then take it " +
			"out again, and repeat this command."
	case d.Kind == report.NotKnown:
		return "The value waits for another change of this apply, such as an update of a resource that its data source refers to. Undo that " +
			"change in the code, or " + ignore + " for one apply. Then take it out again, and repeat this command."
	case d.Kind == report.NotReturned:
		return "To keep the live value, " + ignore + "."
	case kind == RemovesMembers:
		return "To keep a member, write it in the code as it is now."
	}
	return "To keep the live value, set it in the code, or " + ignore + "."
}

// isAboutTags reports whether all that differs is a tag, as in the argument tags or in root_block_device[0].tags.
func isAboutTags(d report.Difference) bool {
	isTags := func(name string) bool { return name == "tag" || name == "tags" || name == "volume_tags" }
	return isTags(d.Argument) || len(d.Parts) > 0 && !slices.ContainsFunc(d.Parts, func(p report.Part) bool {
		return !slices.ContainsFunc(p.Steps, func(s report.Step) bool { return isTags(s.Name) })
	})
}

func isPassword(d report.Difference) bool {
	return strings.HasSuffix(d.Argument, "password") && (d.Masked || d.Kind == report.NotKnown)
}

// isHidden reports whether a value that differs cannot be printed.
func isHidden(d report.Difference) bool {
	if len(d.Parts) == 0 {
		return d.Masked
	}
	return slices.ContainsFunc(d.Parts, func(p report.Part) bool { return p.Masked })
}

// hidesSecret is for a value that is unknown, and so counts as masked in any case.
func hidesSecret(d report.Difference) bool {
	return d.Live == report.Sensitive || d.Live == report.Withheld
}

// isProviderSetting reports whether an argument that the service does not return only tells the provider how to work. A switch or a
// number nearly always does, such as apply_immediately.
func isProviderSetting(typeName string, d report.Difference) bool {
	switch d.Configured.(type) {
	case string, []any, map[string]any:
		return awstypes.HasRole(typeName, d.Argument, awstypes.RoleProviderSetting)
	}
	return true
}
