package mutations

var ofAccess = []mutation{
	{
		breaks: "access: the environment stands in for another account", file: "internal/inventory/access/choose.go",
		old: `len(accounts) > 0 && !slices.Contains(accounts, other.Account):`,
		new: `false:`,
		dir: "internal/inventory/access", tests: []string{"TestEnvironmentStandsInOnlyForItsOwnAccount"},
	},
	{
		breaks: "access: a block outranks the accounts in the state", file: "internal/inventory/access/choose.go",
		old: `err == nil && (len(accounts) == 0 || slices.Contains(accounts, own.Account)) {`,
		new: `err == nil {`,
		dir: "internal/inventory/access", tests: []string{"TestEnvironmentStandsInOnlyForItsOwnAccount"},
	},
	{
		breaks: "access: the estate of another deployment's variables is written", file: "internal/inventory/access/access.go",
		old: `case a.RelyOnVariables && a.misdirected != nil:`,
		new: `case false:`,
		dir: "internal/inventory/access", tests: []string{"TestEstateFromVariablesNeedsTheRightAccounts"},
	},
	{
		breaks: "access: an estate from a variable's default is written first", file: "internal/inventory/mark/mark.go",
		old: `if needsEstate && changes && `,
		new: `if false && changes && `,
		dir: "internal/command", tests: []string{"TestFirstTagsNeedAnEstateThatNoDefaultDecides"},
	},
	{
		breaks: "access: setup writes the estate of variables that the state contradicts", file: "internal/install/setup/tags.go",
		old: `if err := s.checkVariables(); err != nil {`,
		new: `if err := s.checkVariables(); false {`,
		dir: "internal/install/setup", tests: []string{"TestSetupStopsAtAnotherDeploymentsVariables"},
	},
	{
		breaks: "access: a recovery derives IDs from another estate's variables", file: "internal/recovery/match/deployment.go",
		old: `len(d.Forgotten) == 0 {`,
		new: `len(d.Forgotten) >= 0 {`,
		dir: "internal/command", tests: []string{"TestDerivedIDsNeedATaggedResourceOrANamedEstate"},
	},
	{
		breaks: "access: a recovery ignores the estate of its location", file: "internal/recovery/match/deployment.go",
		old: `case len(answer.Estates) > 0:`,
		new: `case false:`,
		dir: "internal/recovery", tests: []string{"TestLocationTaggedWithAnotherEstateStopsARecovery"},
	},
	{
		breaks: "access: a recovery relies on arguments alone", file: "internal/recovery/match/deployment.go",
		old: `case s.mayHaveOtherVariables(d):`,
		new: `case false:`,
		dir: "internal/recovery", tests: []string{"TestArgumentsAloneNeedAConfirmedEstate"},
	},
	{
		breaks: "access: a denied call is repeated in another account", file: "internal/aws/awsclient/fallback.go",
		old: ` || other.Account != s.Account`,
		new: ``,
		dir: "internal/aws/awsclient", tests: []string{"TestFallbackRepeatsOnlyADeniedCallInTheSameAccount"},
	},
	{
		breaks: "access: a collision in another estate fails the audit", file: "internal/inventory/audit.go",
		old: `!entry.unrelated && `,
		new: ``,
		dir: "internal/inventory", tests: []string{"TestOnlyFindingsOfTheGivenStatesNeedAttention"},
	},
}
