package mutations

var ofSearch = []mutation{
	{
		breaks: "crash: a request is blamed for the crash of an earlier one", file: "internal/aws/upstream/restart.go",
		old: `if crash != nil && wasUsed {`,
		new: `if crash != nil && wasUsed && false {`,
		dir: "internal/aws/upstream", tests: []string{"TestLateCrashIsNotBlamedOnTheNextRequest"},
	},
	{
		breaks: "crash: the requests in flight fail with the one that has crashed", file: "internal/aws/upstream/restart.go",
		old: `r.try(ctx, &r.shared, q); crash == nil {`,
		new: `r.try(ctx, &r.shared, q); crash == nil || true {`,
		dir: "internal/aws/upstream", tests: []string{"TestCrashFailsOnlyItsOwnRequest"},
	},
	{
		breaks: "import: the occupant of a place identifies what it refers to", file: "internal/recovery/match/references.go",
		old: `referrer.isOnlyOccupant() && s.graph.Stage != Report`,
		new: `false`,
		dir: "internal/recovery/match", tests: []string{"TestScenarios"},
	},
	{
		breaks: "import: the occupant of a place in another's resource is taken", file: "internal/recovery/match/occupants.go",
		old: `source != n && !source.isSafeToCreate()`,
		new: `false`,
		dir: "internal/recovery/match", tests: []string{"TestScenarios"},
	},
	{
		breaks: "import: a setting with content is absent", file: "internal/recovery/source/occupants.go",
		old: `case !upstream.IsZero(value), `,
		new: `case !upstream.IsZero(value) && false, `,
		dir: "internal/recovery", tests: []string{"TestSettingIsFoundAlthoughItsTargetIsNew"},
	},
	{
		breaks: "import: a role of a live stack is taken", file: "internal/recovery/source/owners.go",
		old: `cmp.Or(tagrules.StackOf(seen.tags), seen.member)`,
		new: `tagrules.StackOf(seen.tags)`,
		dir: "internal/recovery", tests: []string{"TestStackIsRecognizedWithoutItsTags"},
	},
	{
		breaks: "discovery: a failed resource is identified", file: "internal/discovery/resolve_verify.go",
		old: `isDead || err != nil {`,
		new: `isDead && false || err != nil {`,
		dir: "internal/recovery", tests: []string{"TestDeadResourceIsAbsent"},
	},
}
