package mutations

var ofImportCommand = []mutation{
	{
		breaks: "import -write: succeeds with a harmful plan", file: "internal/command/import_write_verdict.go",
		old: "if !v.Harmless {\n\t\treturn Findings",
		new: "if false {\n\t\treturn Findings",
		dir: "internal/command", tests: []string{"TestWriteSucceedsOnlyWithASafePlanAndNoOpenQuestion"},
	},
	{
		breaks: "import -write: an instance is still new after the state is lost", file: "internal/command/import_write_answers.go",
		old: `k.scope(k.hasResources))`,
		new: `k.scope(true))`,
		dir: "internal/command", tests: []string{"TestAnswersAreForOneDeployment"},
	},
	{
		breaks: "import: a proposal gets an import block that is not commented out", file: "internal/command/importreport/blocks.go",
		old: `return commentOut(Block(address, target))`,
		new: `return Block(address, target)`,
		dir: "internal/command/importreport", tests: []string{"TestOnlySettledInstancesAreImported"},
	},
	{
		breaks: "import: an instance that an import would replace gets a block", file: "internal/command/importreport/report.go",
		old: ` && i.Match.NoBlock == "" && isSet(`,
		new: ` && isSet(`,
		dir: "internal/command/importreport", tests: []string{"TestOnlySettledInstancesAreImported"},
	},
	{
		breaks: "import: a live value looks like a block to uncomment", file: "internal/command/importreport/blocks.go",
		old: `strings.ReplaceAll(console.Printable(text), "\n", ` + "`\\n`)",
		new: `console.Printable(text)`,
		dir: "internal/command/importreport", tests: []string{"TestLiveValuesCannotAddOrChangeABlock"},
	},
	{
		breaks: "import: an empty file passes for a state to exclude", file: "internal/command/import.go",
		old: `if err == nil && !slices.ContainsFunc(state.Objects,`,
		new: `if false && !slices.ContainsFunc(state.Objects,`,
		dir: "internal/command", tests: []string{"TestImportRejectsBadOptions"},
	},
	{
		breaks: "import: the next round empties the file of the answers", file: "internal/command/import_steps.go",
		old: `return " >> " +`,
		new: `return " > " +`,
		dir: "internal/command", tests: []string{"TestNextRoundAppendsToTheFileOfThisOne"},
	},
	{
		breaks: "import: the text advises an apply that replaces a resource", file: "internal/command/import_next.go",
		old: `s.out.Matched() && harm == "" &&`,
		new: `s.out.Matched() &&`,
		dir: "internal/command", tests: []string{"TestTextOfImportEndsWithOneStep"},
	},
	{
		breaks: "import: the steps apply import blocks to an unrelated state", file: "internal/command/import_steps.go",
		old: `backend.Unrelated, backend.Unreadable`,
		new: `backend.Unreadable`,
		dir: "internal/command", tests: []string{"TestStepsOfImport"},
	},
	{
		breaks: "import: the drill of an estate goes by names", file: "internal/recovery/drill/run.go",
		old: `return d.IgnoreTags || len(d.names) == 0`,
		new: `return true`,
		dir: "internal/recovery/drill", tests: []string{"TestEstateOfADrill"},
	},
	{
		breaks: "import: the drill takes a wrong proposal for right", file: "internal/recovery/drill/rehearsal.go",
		old: `if equivalent(i.Type, cmp.Or(i.UnredactedID, id), i.ID) {`,
		new: `if cmp.Or(id) != "" {`,
		dir: "internal/recovery/drill", tests: []string{"TestRehearsalCountsAndJudgesDecisions"},
	},
	{
		breaks: "import: a decision is appended a second time", file: "internal/command/importreport/blocks.go",
		old: `if !r.hasDecision(d) {`,
		new: `if true {`,
		dir: "internal/command", tests: []string{"TestNoCommentedBlockIsAppendedTwice"},
	},
	{
		breaks: "import: the last step does not name a replacement", file: "internal/command/recover_harm.go",
		old: `add("The apply REPLACES %s.", replaced)`,
		new: `_ = replaced`,
		dir: "internal/command", tests: []string{"TestLastStepSaysWhatTheApplyTakesAway"},
	},
	{
		breaks: "import: a create that detaches members is harmless", file: "internal/recovery/report/import_blocks.go",
		old: `(len(out.Detaches) > 0 || out.MembersNotCompared)`,
		new: `false`,
		dir: "internal/recovery", tests: []string{"TestDetachedMembersAreNamed"},
	},
	{
		breaks: "import: members that were not read count as compared", file: "internal/recovery/report/members.go",
		old: `out.MembersNotCompared = !hasNoMembers`,
		new: `_ = hasNoMembers`,
		dir: "internal/recovery", tests: []string{"TestUnreadMembersAreNotCompared"},
	},
	{
		breaks: "import: a difference shows a marked value", file: "internal/recovery/report/masking.go",
		old: `case m.marked[at.names],`,
		new: `case false,`,
		dir: "internal/recovery/report", tests: []string{"TestDifferencesHaveNoSecret"},
	},
	{
		breaks: "import: a difference shows user data", file: "internal/recovery/report/masking.go",
		old: `case !outer.isTags && awstypes.HasRole(`,
		new: `case false && awstypes.HasRole(`,
		dir: "internal/recovery/report", tests: []string{"TestDifferencesHaveNoSecret"},
	},
	{
		breaks: "import: another owner's resource is called safe to create", file: "internal/command/importreport/summary.go",
		old: `if i.IsOwnedElsewhere() {`,
		new: `if false {`,
		dir: "internal/command/importreport", tests: []string{"TestOwnedResourceIsNotCalledSafeToCreate"},
	},
	{
		breaks: "import -write: a remote plan that was not read gives status 0", file: "internal/command/import_write_remote.go",
		old: `return Findings`,
		new: `return Fine`,
		dir: "internal/command", tests: []string{"TestRemoteWorkspaceSucceedsOnlyWithAPlanThatWasRead"},
	},
	{
		breaks: "import -write: a remote plan with errors counts as empty", file: "internal/terraform/tfcli/plan_remote.go",
		old: `case shown.Errored:`,
		new: `case false:`,
		dir: "internal/command", tests: []string{"TestRemoteWorkspaceSucceedsOnlyWithAPlanThatWasRead"},
	},
}
