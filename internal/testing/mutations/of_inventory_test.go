package mutations

var ofInventory = []mutation{
	{
		breaks: "a copy of a state removes the tags of the original", file: "internal/inventory/retag/request.go",
		old: `, req.Remove && req.OnlyHere && req.IsElsewhere(live.Binding)`,
		new: ``,
		dir: "internal/inventory/retag", tests: []string{"TestMarkChanges"},
	},
	{
		breaks: "setup tags with the location from before a move", file: "internal/inventory/retag/request.go",
		old: ` || req.OnlyHere && live == "" && req.IsElsewhere(binding)`,
		new: ``,
		dir: "internal/command", tests: []string{"TestUndoTakesTheEstateFromTheState"},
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
}
