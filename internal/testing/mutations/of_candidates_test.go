package mutations

var ofCandidates = []mutation{
	{
		breaks: "candidates: a list resource that may skip resources counts as complete", file: "internal/discovery/candidates_provider.go",
		old: `items, row.ListsAll)`,
		new: `items, true)`,
		dir: "internal/discovery", tests: []string{"TestOnlyAListingThatMissesNothingIsComplete"},
	},
	{
		breaks: "candidates: the tagging API counts as complete", file: "internal/discovery/candidates.go",
		old: `r.candidatesOf(q, items, false)`,
		new: `r.candidatesOf(q, items, true)`,
		dir: "internal/discovery", tests: []string{"TestOnlyAListingThatMissesNothingIsComplete"},
	},
	{
		breaks: "candidates: a failed listing is empty", file: "internal/discovery/listall.go",
		old: `err != nil && (how.needs == "" || !notFound(err))`,
		new: `err != nil && how.needs == "" && !notFound(err)`,
		dir: "internal/discovery", tests: []string{"TestEveryListerReportsAFailure"},
	},
	{
		breaks: "candidates: a read returns another resource than the listed one", file: "internal/discovery/candidates_read.go",
		old: `f.ARN != "" && !strings.EqualFold(f.ARN, name)`,
		new: `f.ARN != "" && name == ""`,
		dir: "internal/discovery", tests: []string{"TestReadingACandidateNeverReturnsAnotherResource"},
	},
	{
		breaks: "candidates: an ARN of another account leads to a namesake", file: "internal/discovery/referenced.go",
		old: `if err != nil || !isAt(home, value) {`,
		new: `if err != nil {`,
		dir: "internal/discovery", tests: []string{"TestReadReferenced"},
	},
}
