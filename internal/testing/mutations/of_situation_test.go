package mutations

// ofSituation has the rules for other workspaces, for resources that are gone and for renamed blocks.
var ofSituation = []mutation{
	{
		breaks: "import: a resource of another workspace is taken", file: "internal/recovery/run.go",
		old: `source.NewOtherStates(m.Workspaces)`,
		new: `source.NewOtherStates(nil)`,
		dir: "internal/recovery", tests: []string{"TestResourceOfAnotherWorkspaceNeedsADecision"},
	},
	{
		breaks: "import: workspaces share an attachment that a variable selects", file: "internal/recovery/source/workspaces.go",
		old: ` && !s.usesVariables(i, row.LookupArguments())`,
		new: ``,
		dir: "internal/recovery", tests: []string{"TestWorkspacesShareOnlyWhatNoVariableSelects"},
	},
	{
		breaks: "backend: reading the default workspace stores a state", file: "internal/recovery/backend/workspaces.go",
		old: `!slices.Contains(leavesDefaultAlone, b.Type)`,
		new: `len(leavesDefaultAlone) == 0`,
		dir: "internal/recovery/backend", tests: []string{"TestOtherWorkspacesAreRead"},
	},
}
