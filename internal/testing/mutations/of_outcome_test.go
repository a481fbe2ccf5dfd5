package mutations

var ofOutcome = []mutation{
	{
		breaks: "recovery: a secret that a stored ID contradicts is accepted", file: "internal/recovery/secrets.go",
		old: "&& len(live.containing(id)) == 0 {",
		new: "&& false {",
		dir: "internal/recovery", tests: []string{"TestSecretNeedsEvidence"},
	},
	{
		breaks: "recovery: a secret that its SMTP password contradicts is accepted", file: "internal/recovery/secrets.go",
		old: "derived != \"\" && derived != password.value {",
		new: "derived != \"\" && false {",
		dir: "internal/recovery", tests: []string{"TestSecretNeedsEvidence"},
	},
	{
		breaks: "recovery: any stored text is taken for a secret", file: "internal/recovery/secrets.go",
		old: "pattern = `[A-Za-z0-9+/]{40}`",
		new: "pattern = `.+`",
		dir: "internal/recovery", tests: []string{"TestSecretNeedsEvidence"},
	},
	{
		breaks: "recovery: an argument that can change identifies a resource", file: "internal/recovery/match_references.go",
		old: "slices.Contains(e.replaces, u.argument)",
		new: "e != nil",
		dir: "internal/recovery", tests: []string{"TestReferenceMustBeEvidence"},
	},
	{
		breaks: "recovery: a referenced ID that no plan confirms is accepted", file: "internal/recovery/match_verify.go",
		old: "if user != nil && user.restored != nil && isAlone &&",
		new: "if user != nil && user.restored != nil && isAlone && false &&",
		dir: "internal/recovery", tests: []string{"TestReferenceMustBeEvidence"},
	},
	{
		breaks: "recovery: an unreadable data source leaves no state", file: "internal/recovery/failures.go",
		old: "&& len(r.instances) == 0 {",
		new: "{",
		dir: "internal/recovery", tests: []string{"TestUnreadableDataSourceThatNothingUsesCostsNothing"},
	},
	{
		breaks: "recovery: the wrapper creates what a failed plan has hidden", file: "internal/recovery/output_state.go",
		old: "!slices.ContainsFunc(unreached, mayBeAWS)",
		new: "!slices.ContainsFunc(unreached[:0], mayBeAWS)",
		dir: "internal/recovery", tests: []string{"TestUnreadableDataSourceCostsWhatDependsOnIt"},
	},
	{
		breaks: "recovery: the next plan is not checked with the provider", file: "internal/recovery/server_check.go",
		old: "s.checking.Store(true)",
		new: "s.checking.Store(false)",
		dir: "internal/recovery", tests: []string{"TestEffectOfALostValueComesFromThePlan"},
	},
}
