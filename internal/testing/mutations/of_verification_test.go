package mutations

var ofVerification = []mutation{
	{
		breaks: "read: a resource with another name is taken", file: "internal/discovery/resolve_verify.go",
		old: `case len(others) == 0:`,
		new: `case len(others) >= 0:`,
		dir: "internal/recovery", tests: []string{"TestOnlyDatabaseIsNotTakenForAnotherIdentifier"},
	},
	{
		breaks: "read: the wrapper meets a resource with another name", file: "internal/aws/awstypes/spelling.go",
		old: `others = append(others, differing...)`,
		new: `others = append(others, differing[:0]...)`,
		dir: "internal/wrapper", tests: []string{"TestOnlyDatabaseIsNotInTheWayOfAnotherIdentifier", "TestSettingWithAnotherValueIsNotAdopted"},
	},
	{
		breaks: "read: a setting with another value is absent", file: "internal/discovery/resolve_verify.go",
		old: `case r.Provider.Schemas.Taggable(q.Type), q.manages(f):`,
		new: `case true:`,
		dir: "internal/recovery", tests: []string{"TestSettingWithAnotherValueIsNeitherTakenNorAbsent"},
	},
	{
		breaks: "read: a resource of another account is taken", file: "internal/discovery/resolve_verify.go",
		old: `if err != nil || isOurs {`,
		new: `if err != nil || isOurs || id != "" {`,
		dir: "internal/recovery", tests: []string{"TestResourceOfAnotherAccountIsNotTaken"},
	},
	{
		breaks: "read: a bucket in another region is absent", file: "internal/discovery/buckets.go",
		old: `if name := q.value("bucket"); all.isElsewhere(name, q.session.Region) {`,
		new: `if name := q.value("bucket"); false {`,
		dir: "internal/discovery", tests: []string{"TestBucketInAnotherRegionIsNotAbsent"},
	},
	{
		breaks: "read: a fit beside unreadable resources is the only one", file: "internal/recovery/match/proposals.go",
		old: `c.assessment.Denied > 0`,
		new: `c.assessment.Denied > 9`,
		dir: "internal/recovery", tests: []string{"TestFitIsNotTheOnlyOneIfADenialHidOthers"},
	},
	{
		breaks: "read: only an equal ARN excludes another state's resource", file: "internal/recovery/source/states.go",
		old: `case differ(i.account, other.account), differ(i.region, other.region):`,
		new: `case true:`,
		dir: "internal/recovery/source", tests: []string{"TestStateOfAnyProviderVersionExcludesItsResources"},
	},
}
