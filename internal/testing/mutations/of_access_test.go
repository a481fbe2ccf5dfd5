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
