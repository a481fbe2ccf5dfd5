package mutations

var ofRecovery = []mutation{
	{
		breaks: "one denied read ends a rebuild", file: "internal/recovery/parallel.go",
		old: `discovery.CredentialsFailed(err.Error())`,
		new: `discovery.HidesResource(err)`,
		dir: "internal/recovery", tests: []string{"TestOneFailureCostsOneInstance"},
	},
	{
		breaks: "a value that only the state had is called harmless", file: "internal/recovery/others.go",
		old: `case lost != nil:`,
		new: `case lost != nil && false:`,
		dir: "internal/recovery", tests: []string{"TestStateOnlyValuesAreNotHarmless"},
	},
}
