package mutations

var ofCommand = []mutation{
	{
		breaks: "an undo without an estate checks no owner", file: "internal/command/setup_tags.go",
		old: `cmp.Or(estate, h.RecordedEstate())`,
		new: `cmp.Or(estate, "")`,
		dir: "internal/command", tests: []string{"TestUndoTakesTheEstateFromTheState"},
	},
	{
		breaks: "an undo checks only an estate of a provider block", file: "internal/command/setup_checks.go",
		old: ` || s.installation.Wrapped`,
		new: ``,
		dir: "internal/command", tests: []string{"TestUndoStopsIfTheEnvironmentSetsTheEstate"},
	},
	{
		breaks: "mark writes the addresses of another state", file: "internal/command/mark.go",
		old: `exclusive: !c.remove`,
		new: `exclusive: false`,
		dir: "internal/command", tests: []string{"TestMarkStopsAtAddressesOfAnotherState"},
	},
	{
		breaks: "mark binds resources to a local state in a Terragrunt unit", file: "internal/command/terragrunt.go",
		old: `if !lacksUnitBackend(in.dir) {`,
		new: `if true {`,
		dir: "internal/command", tests: []string{"TestMarkNeedsTheLocationOfTheState"},
	},
	{
		breaks: "mark binds resources to a local state before init", file: "internal/command/owner.go",
		old: `if !hasDefaultBackend(in.dir) {`,
		new: `if true {`,
		dir: "internal/command", tests: []string{"TestMarkNeedsTheLocationOfTheState"},
	},
	{
		breaks: "an undo leaves the resources of another owner unprotected", file: "internal/command/setup_checks.go",
		old: `return s.checkOtherOwners()`,
		new: `return nil`,
		dir: "internal/command", tests: []string{"TestUndoStopsAtResourcesOfAnotherOwner"},
	},
	{
		breaks: "an undo goes on in another account", file: "internal/command/setup_checks.go",
		old: `if inventory.InOtherAccounts(s.session, s.state) &&`,
		new: `if false &&`,
		dir: "internal/command", tests: []string{"TestUndoStopsInAnotherAccount"},
	},
	{
		breaks: "setup changes the lock file before its checks", file: "internal/command/setup_install.go",
		old: `append(steps, s.cachedStep())`,
		new: `append(steps, s.installStep())`,
		dir: "internal/command", tests: []string{"TestSetupLeavesTheLockFileUntilItsChecksPass"},
	},
	{
		breaks: "commands: an old copy of the state writes tags", file: "internal/command/state_current.go",
		old: `given.Serial < stored.Serial`,
		new: `false`,
		dir: "internal/command", tests: []string{"TestOldCopyOfTheStateWritesNothing"},
	},
	{
		breaks: "commands: two states get one estate", file: "internal/command/setup_location.go",
		old: `if len(found) == 0 {`,
		new: `if true {`,
		dir: "internal/command", tests: []string{"TestSetupStopsAtAnEstateInUse"},
	},
	{
		breaks: "commands: adopt replaces the binding of its own state", file: "internal/command/adopt.go",
		old: `parsed); inState {`,
		new: `parsed); inState && false {`,
		dir: "internal/command", tests: []string{"TestAdoptKeepsTheBindingOfTheState"},
	},
}
