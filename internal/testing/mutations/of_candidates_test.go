package mutations

var ofCandidates = []mutation{
	{
		breaks: "candidates: a list resource that may skip resources counts as complete", file: "internal/discovery/candidates_provider.go",
		old: `items, row.ListResource == awstypes.Complete)`,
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
	{
		breaks: "candidates: any list resource is used", file: "internal/discovery/candidates_provider.go",
		old: ` || row.ListResource == ""`,
		new: ``,
		dir: "internal/discovery", tests: []string{"TestCandidatesWithoutAListing"},
	},
	{
		breaks: "candidates: a lookup is derived from any list resource", file: "internal/aws/awstypes/derive.go",
		old: ` && t.ListResource != ""`,
		new: ``,
		dir: "internal/aws/awstypes", tests: []string{"TestDerive"},
	},
	{
		breaks: "candidates: an object with another key is read", file: "internal/discovery/confidential.go",
		old: `} else if possible.Expression.MatchString(name) {`,
		new: `} else if possible.Expression != nil {`,
		dir: "internal/recovery", tests: []string{"TestOnlyObjectsWithTheKnownPartsOfTheKeyAreRead"},
	},
	{
		breaks: "candidates: a reference leads to a secret with another name", file: "internal/discovery/confidential.go",
		old: `!q.mayFollow(value)`,
		new: `value == ""`,
		dir: "internal/recovery", tests: []string{"TestReferenceIsNotFollowedToAParameterWithAnotherName"},
	},
	{
		breaks: "candidates: a listing that is cut off counts as whole", file: "internal/lib/bounded/bounded.go",
		old: `return none, tooLong`,
		new: `return none, err`,
		dir: "internal/lib/bounded", tests: []string{"TestListingThatIsCutOffIsIncomplete"},
	},
	{
		breaks: "candidates: a name beyond the limit on reads is absent", file: "internal/recovery/source/unique.go",
		old: ` && unkeyed <= match.MaxReads`,
		new: ``,
		dir: "internal/recovery/source", tests: []string{"TestUniqueNameIsSoughtInAListingWithoutNames"},
	},
	{
		breaks: "candidates: a rule of which a part exists has no obstacle", file: "internal/discovery/obstacles.go",
		old: `live[c.attributes["source"]] = true`,
		new: `live[c.attributes["source"]] = false`,
		dir: "internal/discovery", tests: []string{"TestObstacles"},
	},
	{
		breaks: "candidates: a child with another name is not similar", file: "internal/discovery/search.go",
		old: `&live}); q.listing != nil {`,
		new: `&live}); q.listing != nil && live == "" {`,
		dir: "internal/discovery", tests: []string{"TestSimilarResourcesHaveAnyName"},
	},
	{
		breaks: "candidates: certificates with other keys are not listed", file: "internal/discovery/listall_security.go",
		old: `acmtypes.KeyAlgorithm("").Values()`,
		new: `acmtypes.KeyAlgorithm("").Values()[:1]`,
		dir: "internal/discovery", tests: []string{"TestFurtherListers"},
	},
	{
		breaks: "candidates: similar secrets may be read", file: "internal/recovery/source/aws_candidates.go",
		old: `out.IsConfidential = awstypes.Of(q.Type).Confidential != ""`,
		new: `out.IsConfidential = false`,
		dir: "internal/recovery/source", tests: []string{"TestSimilarListingIsSharedAndReadsNothing"},
	},
	{
		breaks: "candidates: a rule whose protocol is a number is absent", file: "internal/discovery/obstacles.go",
		old: `return nil // EC2 may list`,
		new: `return keys // EC2 may list`,
		dir: "internal/recovery/source", tests: []string{"TestUniqueKeysOfRulesAndDistributions"},
	},
}
