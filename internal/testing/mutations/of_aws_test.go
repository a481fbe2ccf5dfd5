package mutations

var ofAWS = []mutation{
	{
		breaks: "a role that is not known yet is ignored", file: "internal/aws/awsclient/block.go",
		old: ` && !isRoleUnknown(block, roleBlock)`, new: ``,
		dir: "internal/aws/awsclient", tests: []string{"TestDecodeConfigIgnoresBlocksWithoutARole"},
	},
	{
		breaks: "a failure of DNS gives up FIPS", file: "internal/aws/awsclient/fips.go",
		old: ` || !lookup.IsNotFound`, new: ``,
		dir: "internal/aws/awsclient", tests: []string{"TestOnlyAMissingFIPSHostIsReplaced"},
	},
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
	{
		breaks: "tagging: tags are set before others are removed", file: "internal/aws/tagging/write.go",
		old: `{{remove: remove}, {set: set}}`,
		new: `{{set: set}, {remove: remove}}`,
		dir: "internal/aws/tagging", tests: []string{"TestWriteRemovesBeforeItSets"},
	},
	{
		breaks: "tagging: tags are set after a failed removal", file: "internal/aws/tagging/write.go",
		old: `return failed[name] != nil })`,
		new: `return false })`,
		dir: "internal/aws/tagging", tests: []string{"TestWriteSetsNothingAfterAFailedRemoval"},
	},
	{
		breaks: "tagging: one EC2 resource fails its whole batch", file: "internal/aws/tagging/write.go",
		old: `if len(keys) > 1 {`,
		new: `if false {`,
		dir: "internal/aws/tagging", tests: []string{"TestWriteReportsEachResourceOfABatch"},
	},
	{
		breaks: "tagging: a denied read counts as absence", file: "internal/aws/tagging/arns.go",
		old: `!awsclient.HasCode(err, notFoundCodes...)`,
		new: `false`,
		dir: "internal/aws/tagging", tests: []string{"TestReadTellsADenialFromAbsence"},
	},
	{
		breaks: "tagging: a partial listing of roles counts as complete", file: "internal/aws/tagging/omitted.go",
		old: `return out, fmt.Errorf("listing IAM's roles and users: %w", err)`,
		new: `return out, nil`,
		dir: "internal/aws/tagging", tests: []string{"TestListingThatFailsOnALaterPageIsAnError"},
	},
}
