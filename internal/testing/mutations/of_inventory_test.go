package mutations

var ofInventory = []mutation{
	{
		breaks: "a copy of a state removes the tags of the original", file: "internal/inventory/retag/request.go",
		old: `, req.Remove && req.DistrustOtherLocation && req.IsElsewhere(live.Binding)`,
		new: ``,
		dir: "internal/inventory/retag", tests: []string{"TestMarkChanges"},
	},
	{
		breaks: "setup tags with the location from before a move", file: "internal/inventory/retag/request.go",
		old: ` || req.DistrustOtherLocation && live == "" && req.IsElsewhere(binding)`,
		new: ``,
		dir: "internal/install/setup", tests: []string{"TestUndoTakesTheEstateFromTheState"},
	},
	{
		breaks: "a merge keeps an address that both states used", file: "internal/inventory/retag/request.go",
		old: `case live.Estate != req.Estate && !req.IsHere(live.Binding):`,
		new: `case false:`,
		dir: "internal/inventory/retag", tests: []string{"TestMarkChanges"},
	},
	{
		breaks: "aliases: a cluster's resource ID counts as a second cluster", file: "internal/inventory/listing.go",
		old: `l.foldAliases(ctx, s, scope.Known)`,
		new: ``,
		dir: "internal/inventory", tests: []string{"TestOneResourceCountsOnce", "TestRecordedListings"},
	},
	{
		breaks: "commands: a restored state sets an address back", file: "internal/inventory/retag/request.go",
		old: `case req.readdressedSince(res, live):`,
		new: `case false:`,
		dir: "internal/command", tests: []string{"TestRestoredStateWritesNothing"},
	},
	{
		breaks: "commands: the drill passes for a state that is locked out", file: "internal/inventory/retag/update.go",
		old: `check.OnUpdate() == markers.Reject`,
		new: `check.OnUpdate() == markers.Fail`,
		dir: "internal/inventory/retag", tests: []string{"TestUpdateCheck"},
	},
	{
		breaks: "retag: another estate's resource is adopted", file: "internal/inventory/retag/request.go",
		old: ` && live.Estate == req.From:`,
		new: ` && live.Estate != "":`,
		dir: "internal/inventory/retag", tests: []string{"TestRunLeavesOtherOwnersAlone"},
	},
	{
		breaks: "retag: the address of another instance is overwritten", file: "internal/inventory/retag/request.go",
		old: `req.InState != nil && !req.InState[audit.Key(live.Address)]`,
		new: `req.InState != nil`,
		dir: "internal/inventory/retag", tests: []string{"TestRunLeavesOtherOwnersAlone"},
	},
	{
		breaks: "retag: another location's binding counts as this state's", file: "internal/inventory/retag/request.go",
		old: `(req.Anywhere || req.IsHere(live)) && `,
		new: ``,
		dir: "internal/inventory/retag", tests: []string{"TestRunLeavesOtherOwnersAlone"},
	},
	{
		breaks: "retag: an old state takes a moved binding back", file: "internal/inventory/retag/request.go",
		old: `case req.relocatedSince(res, live):`,
		new: `case false:`,
		dir: "internal/inventory/retag", tests: []string{"TestOldStateWritesNothing"},
	},
	{
		breaks: "retag: a dry run writes", file: "internal/inventory/retag/run.go",
		old: `if !write {`,
		new: `if false {`,
		dir: "internal/inventory/retag", tests: []string{"TestDryRunWritesNothing"},
	},
	{
		breaks: "retag: a failed read counts as no tags", file: "internal/inventory/retag/run.go",
		old: `case err != nil:`,
		new: `case false:`,
		dir: "internal/inventory/retag", tests: []string{"TestFailedReadWritesNothing"},
	},
	{
		breaks: "retag: tags that are not listed yet are overwritten", file: "internal/inventory/retag/run.go",
		old: `tags == nil && one.Tagged &&`,
		new: `false &&`,
		dir: "internal/inventory/retag", tests: []string{"TestTagsThatAreNotListedYetAreNotOverwritten"},
	},
	{
		breaks: "retag: a namesake in another account is tagged", file: "internal/inventory/retag/run.go",
		old: `case res.InOtherAccount(s):`,
		new: `case false:`,
		dir: "internal/inventory/retag", tests: []string{"TestResourceOfAnotherAccountIsLeftAlone"},
	},
	{
		breaks: "retag: one resource is tagged for two instances", file: "internal/inventory/retag/run.go",
		old: `case firstAddress[id] != "":`,
		new: `case false:`,
		dir: "internal/inventory/retag", tests: []string{"TestResourceTwiceInAStateIsTaggedOnce"},
	},
	{
		breaks: "retag: a failed write is reported as done", file: "internal/inventory/retag/run.go",
		old: `failed[one.Result.ARN]; err != nil`,
		new: `failed[one.Result.ARN]; false`,
		dir: "internal/inventory/retag", tests: []string{"TestOneFailureDoesNotFailItsBatch"},
	},
	{
		breaks: "retag: interrupted work is reported as done", file: "internal/inventory/retag/run.go",
		old: `= Failed, interrupted`,
		new: `= Same, ""`,
		dir: "internal/inventory/retag", tests: []string{"TestInterruptedRunIsFinishedByTheNext"},
	},
	{
		breaks: "retag: the user's tags do not count against the limit", file: "internal/inventory/retag/request.go",
		old: `res.Refusal(len(others), ownership)`,
		new: `res.Refusal(0, ownership)`,
		dir: "internal/inventory/retag", tests: []string{"TestTagLimit"},
	},
	{
		breaks: "retag: two instances get one slot", file: "internal/inventory/retag/slots.go",
		old: ` && !taken[*live.Slot]`,
		new: ``,
		dir: "internal/inventory/retag", tests: []string{"TestSlots"},
	},
	{
		breaks: "retag: a removal takes the user's tags", file: "internal/inventory/retag/request.go",
		old: ` || !markers.IsKey(key, res.FoldsCase())`,
		new: ``,
		dir: "internal/inventory/retag", tests: []string{"TestRemovalKeepsOtherTags"},
	},
}
