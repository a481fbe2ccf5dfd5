package mutations

var ofLib = []mutation{
	{
		breaks: "cost: a request joins a call that has started", file: "internal/lib/batch/batch.go",
		old: "g.open = nil\n\t}\n\tkeys :=",
		new: "}\n\tkeys :=",
		dir: "internal/lib/batch", tests: []string{"TestRequestNeverJoinsARunningCall"},
	},
	{
		breaks: "cost: calls are not paced after a throttle", file: "internal/lib/pace/pace.go",
		old: `if p.slowed.IsZero() || since > forgetAfter {`,
		new: `if since >= 0 {`,
		dir: "internal/lib/pace", tests: []string{"TestRunsAtTheLimit"},
	},
	{
		breaks: "cost: the rate never rises after a throttle", file: "internal/lib/pace/pace.go",
		old: `p.base*math.Exp(x*x)`,
		new: `p.base*math.Exp(0*x)`,
		dir: "internal/lib/pace", tests: []string{"TestRunsAtTheLimit"},
	},
}
