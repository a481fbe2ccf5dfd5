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
}
