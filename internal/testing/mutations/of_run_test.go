package mutations

// ofRun are the rules that depend on the configuration, state and plan of the running command.
var ofRun = []mutation{
	{
		breaks: "an adoption removes an ignored attribute that AWS does not return", section: 7, file: adoptFile,
		old: `c.withSettings(target)`,
		new: `target`,
		dir: engineDir, tests: []string{"TestIgnoredSettingIsNotRemoved"},
	},
	{
		breaks: "an adoption overwrites ignored values", section: 7, file: "internal/provider/engine/ignore.go",
		old: `if len(blocks) == 0 {`,
		new: `if true {`,
		dir: engineDir, tests: []string{"TestAdoptionHonorsIgnoreChanges"},
	},
	{
		breaks: "an adoption overwrites ignored tags", section: 7, file: "internal/provider/engine/adopt.go",
		old: `c.targetTags(l)`,
		new: `c.plan[attrTagsAll]`,
		dir: engineDir, tests: []string{"TestAdoptionHonorsIgnoreChanges"},
	},
	{
		breaks: "ignored values let an unrelated untaggable resource be adopted", section: 7, file: "internal/provider/engine/decide.go",
		old: `a.want.parent != ""`,
		new: `true`,
		dir: engineDir, tests: []string{"TestIgnoreChangesOfUntaggableTypes"},
	},
	{
		breaks: "the apply of a saved plan forgets its adoptions", section: 8, file: "internal/provider/engine/foreseen.go",
		old: `out[name] = id`,
		new: `continue`,
		dir: engineDir, tests: []string{"TestSavedPlanKnowsItsAdoption"},
	},
	{
		breaks: "an old state deletes the children of a fenced parent", section: 6, file: "internal/provider/engine/children.go",
		old: `return held[0].address`,
		new: `return ""`,
		dir: engineDir, tests: []string{"TestChildrenOfAFencedParent"},
	},
	{
		breaks: "a replaced parent counts as a fenced parent", section: 6, file: "internal/provider/engine/children.go",
		old: ` || w.shared(boundNote+binding) != ""`,
		new: ``,
		dir: engineDir, tests: []string{"TestChildrenOfAnOwnParent"},
	},
	{
		breaks: "two commands use one holder process", section: 8, file: "internal/terraform/handoff/client.go",
		old: `+ id))`,
		new: `+ id[:0]))`,
		dir: "internal/terraform/location", tests: []string{"TestHolderLivesAsLongAsItsCommand"},
	},
	{
		breaks: "other users can reach the holder process", section: 13, file: "internal/terraform/handoff/client.go",
		old: ` || !isPrivate(info)`,
		new: ``,
		dir: "internal/terraform/location", tests: []string{"TestUnsuitableSocketDirectories"},
	},
	{
		breaks: "a truncated state file counts as an empty state", section: 8, file: "internal/terraform/runstate/state.go",
		old: ` && staysEmpty(path)`,
		new: ``,
		dir: "internal/terraform/runstate", tests: []string{"TestStateFileBeingWritten"},
	},
	{
		breaks: "a changed inline policy with a generated name is duplicated", section: 7, file: decideFile,
		old: `case len(f.unclaimed) > 0:`,
		new: `case false:`,
		dir: engineDir, tests: []string{"TestChangedChildWithGeneratedNameIsNotDuplicated"},
	},
	{
		breaks: "private state of a newer version is read", section: 5, file: "internal/ownership/private.go",
		old: `header.Version > PrivateVersion`,
		new: `false`,
		dir: engineDir, tests: []string{"TestConformance"},
	},
}
