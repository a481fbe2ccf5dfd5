package mutations

var ofAWS = []mutation{
	{
		breaks: "wrapper: an unchanged replace path prevents an adoption", file: "internal/aws/upstream/diff.go",
		old: ` && !Equivalent(valueAt(prior, path), valueAt(planned, path))`,
		new: ``,
		dir: "internal/wrapper", tests: []string{"TestRecoveryWritesOnlyTags"},
	},
	{
		breaks: "the error code of a credential source counts as the absence of a log group", file: "internal/aws/awsclient/errors.go",
		old: ` && !isCredentialFailure(err)`, new: ``,
		dir: "internal/provider/service/logs", tests: []string{"TestFailedCredentialsAreNotAbsence"},
	},
	{
		breaks: "aliases: a restored cluster counts as its original", file: "internal/aws/tagrules/aliases.go",
		old: `paired[named[n]] = true`,
		new: ``,
		dir: "internal/inventory", tests: []string{"TestOneResourceCountsOnce"},
	},
	{
		breaks: "an empty page ends a listing", file: "internal/aws/awsclient/pages.go",
		old: `for _, item := range items(page) {`,
		new: `if len(items(page)) == 0 {
				return
			}
			for _, item := range items(page) {`,
		dir: "internal/aws/awsclient", tests: []string{"TestPages"},
	},
	{
		breaks: "the SDK repeats a call that must be made once", file: "internal/aws/awsclient/retry.go",
		old: `if !MayRepeat(ctx) && IsResponseLost(err) {`,
		new: `if !MayRepeat(ctx) && IsResponseLost(err) && false {`,
		dir: "internal/aws/awsclient", tests: []string{"TestUnrepeated"},
	},
}
