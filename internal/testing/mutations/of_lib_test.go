package mutations

var ofLib = []mutation{
	{
		breaks: "cost: a request joins a call that has started", file: "internal/lib/batch/batch.go",
		old: "g.open = nil\n\t}\n\tkeys :=",
		new: "}\n\tkeys :=",
		dir: "internal/lib/batch", tests: []string{"TestRequestNeverJoinsARunningCall"},
	},
}
