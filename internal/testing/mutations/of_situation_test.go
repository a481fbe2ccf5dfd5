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
	{
		breaks: "import: a failed read makes a resource count as gone", file: "internal/recovery/gone.go",
		old: ` && r.live == nil && r.err == nil`,
		new: ` && r.live == nil`,
		dir: "internal/recovery", tests: []string{"TestOnlyAReadInTheRightPlaceShowsThatAResourceIsGone"},
	},
	{
		breaks: "import: a read in another account makes a resource count as gone", file: "internal/recovery/gone.go",
		old: `!own.excludes(i) && `,
		new: ``,
		dir: "internal/recovery", tests: []string{"TestOnlyAReadInTheRightPlaceShowsThatAResourceIsGone"},
	},
	{
		breaks: "import: the entry of a gone resource is dropped without a successor", file: "internal/recovery/graph/prior.go",
		old: `out = append(out, moveBack(gone[address]))`,
		new: `delete(gone, address)`,
		dir: "internal/recovery", tests: []string{"TestGoneResourceWithoutACopyIsAbsent"},
	},
	{
		breaks: "import: the stored state gets a move that nobody has confirmed", file: "internal/recovery/graph/prior.go",
		old: `out[n] = moveBack(o)`,
		new: `out[n] = o`,
		dir: "internal/recovery", tests: []string{"TestRenamedBlockGetsAMovedBlock"},
	},
	{
		breaks: "backend: similar resources make another configuration's state count as this one's", file: "internal/recovery/backend/renamed.go",
		old: `return isMoved[address] }`,
		new: `_, ok := isMoved[address]; return ok }`,
		dir: "internal/recovery/backend", tests: []string{"TestRenamesExplainUndeclaredBlocks"},
	},
}
