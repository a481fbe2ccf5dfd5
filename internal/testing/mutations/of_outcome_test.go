package mutations

var ofOutcome = []mutation{
	{
		breaks: "recovery: a secret that a stored ID contradicts is accepted", file: "internal/recovery/values/secrets.go",
		old: `&& len(live.Containing(id)) == 0 {`,
		new: `&& false {`,
		dir: "internal/recovery", tests: []string{"TestSecretNeedsEvidence"},
	},
	{
		breaks: "recovery: a secret that its SMTP password contradicts is accepted", file: "internal/recovery/values/secrets.go",
		old: "derived != \"\" && derived != password.value {",
		new: "derived != \"\" && false {",
		dir: "internal/recovery", tests: []string{"TestSecretNeedsEvidence"},
	},
	{
		breaks: "recovery: any stored text is taken for a secret", file: "internal/recovery/values/secrets.go",
		old: "pattern = `[A-Za-z0-9+/]{40}`",
		new: "pattern = `.+`",
		dir: "internal/recovery", tests: []string{"TestSecretNeedsEvidence"},
	},
	{
		breaks: "recovery: an argument that can change identifies a resource", file: "internal/recovery/source/answer.go",
		old: `slices.Contains(e.Replaces, argument)`,
		new: `e != nil`,
		dir: "internal/recovery", tests: []string{"TestReferenceMustBeEvidence"},
	},
	{
		breaks: "recovery: a referenced ID that no plan confirms is accepted", file: "internal/recovery/match/verify.go",
		old: `compared != nil && slices.Contains(compared.Replaces`,
		new: `false && slices.Contains(compared.Replaces`,
		dir: "internal/recovery", tests: []string{"TestReferenceMustBeEvidence"},
	},
	{
		breaks: "recovery: an unreadable data source leaves no state", file: "internal/recovery/report/failures.go",
		old: `&& len(b.Graph.ByName) == 0 {`,
		new: `{`,
		dir: "internal/recovery", tests: []string{"TestUnreadableDataSourceThatNothingUsesCostsNothing"},
	},
	{
		breaks: "recovery: the wrapper creates what a failed plan has hidden", file: "internal/recovery/finish.go",
		old: "!slices.ContainsFunc(unreached, mayBeAWS)",
		new: "!slices.ContainsFunc(unreached[:0], mayBeAWS)",
		dir: "internal/recovery", tests: []string{"TestUnreadableDataSourceCostsWhatDependsOnIt"},
	},
	{
		breaks: "recovery: the next plan is not checked with the provider", file: "internal/recovery/planner/planner.go",
		old: `p.plan(ctx, checking, s)`,
		new: `p.plan(ctx, evaluating, s)`,
		dir: "internal/recovery", tests: []string{"TestEffectOfALostValueComesFromThePlan"},
	},
}
