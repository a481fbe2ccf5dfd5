package mutations

var ofCommand = []mutation{
	{
		breaks: "mark writes the addresses of another state", file: "internal/command/mark.go",
		old: `exclusive: !c.remove`,
		new: `exclusive: false`,
		dir: "internal/command", tests: []string{"TestMarkStopsAtAddressesOfAnotherState"},
	},
	{
		breaks: "mark binds resources to a local state in a Terragrunt unit", file: "internal/command/owner.go",
		old: `if terragrunt.Inspect(in.dir) != terragrunt.UnitWithoutBackend {`,
		new: `if terragrunt.Inspect(in.dir) >= terragrunt.None {`,
		dir: "internal/command", tests: []string{"TestMarkNeedsTheLocationOfTheState"},
	},
	{
		breaks: "mark binds resources to a local state before init", file: "internal/command/owner.go",
		old: `if !location.HasDefaultBackend(in.dir) {`,
		new: `if true {`,
		dir: "internal/command", tests: []string{"TestMarkNeedsTheLocationOfTheState"},
	},
	{
		breaks: "commands: an old copy of the state writes tags", file: "internal/inventory/mark/current.go",
		old: `given.Serial < stored.Serial`,
		new: `false`,
		dir: "internal/command", tests: []string{"TestOldCopyOfTheStateWritesNothing"},
	},
	{
		breaks: "commands: adopt replaces the binding of its own state", file: "internal/command/adopt.go",
		old: `parsed); inState {`,
		new: `parsed); inState && false {`,
		dir: "internal/command", tests: []string{"TestAdoptKeepsTheBindingOfTheState"},
	},
	{
		breaks: "commands: a removal without the location goes on", file: "internal/inventory/mark/mark.go",
		old: `needsLocation && isUnbound`,
		new: `false && isUnbound`,
		dir: "internal/command", tests: []string{"TestCommandsInAUnitWithAGivenState"},
	},
	{
		breaks: "recover is silent about a random value that an apply replaces", file: "internal/command/recover.go",
		old: `len(others) > 0 {`,
		new: `len(others) < 0 {`,
		dir: "internal/command", tests: []string{"TestRecoverNamesTheResourcesOfOtherProviders"},
	},
}
