package mutations

// ofCommands break the checks by which the commands keep the guarantees.
var ofCommands = []mutation{
	{
		breaks: "commands: an old copy of the state writes tags", section: 17, file: "internal/command/state_current.go",
		old: `given.Serial < stored.Serial`,
		new: `false`,
		dir: "internal/command", tests: []string{"TestOldCopyOfTheStateWritesNothing"},
	},
	{
		breaks: "commands: a restored state sets an address back", section: 17, file: "internal/inventory/retag/request.go",
		old: `case o.readdressedSince(h, live):`,
		new: `case false:`,
		dir: "internal/command", tests: []string{"TestRestoredStateWritesNothing"},
	},
	{
		breaks: "commands: two states get one estate", section: 17, file: "internal/command/setup_location.go",
		old: `if len(found) == 0 {`,
		new: `if true {`,
		dir: "internal/command", tests: []string{"TestSetupStopsAtAnEstateInUse"},
	},
	{
		breaks: "commands: adopt replaces the binding of its own state", section: 17, file: "internal/command/adopt.go",
		old: `parsed); inState {`,
		new: `parsed); inState && false {`,
		dir: "internal/command", tests: []string{"TestAdoptKeepsTheBindingOfTheState"},
	},
	{
		breaks: "commands: the drill passes for a state that is locked out", section: 16, file: "internal/inventory/retag/update.go",
		old: `check.OnUpdate() == markers.Reject`,
		new: `check.OnUpdate() == markers.Fail`,
		dir: "internal/inventory", tests: []string{"TestUpdateCheck"},
	},
}
