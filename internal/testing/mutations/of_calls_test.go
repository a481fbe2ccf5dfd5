package mutations

// serviceDir has what the service packages share.
const serviceDir = "internal/provider/service"

// ofCalls break what types and taggers ask of AWS. Their tests link AWS's clients and take longer, so that there are few.
var ofCalls = []mutation{
	{
		breaks: "an empty page ends a listing", section: 7, file: "internal/aws/awsclient/pages.go",
		old: `for _, item := range items(page) {`,
		new: `if len(items(page)) == 0 {
				return
			}
			for _, item := range items(page) {`,
		dir: "internal/aws/awsclient", tests: []string{"TestPages"},
	},
	{
		breaks: "a tagger sets after a failed removal, and a half-written address reads as a third one", section: 9, file: serviceDir + "/service.go",
		old: `return fmt.Errorf("removing tags: %w", err)`,
		new: `_ = err`,
		dir: serviceDir, tests: []string{"TestTaggerRemovesFirst"},
	},
	{
		breaks: "the SDK repeats a call that must be made once", section: 7, file: "internal/aws/awsclient/retry.go",
		old: `if !MayRepeat(ctx) && IsResponseLost(err) {`,
		new: `if !MayRepeat(ctx) && IsResponseLost(err) && false {`,
		dir: "internal/aws/awsclient", tests: []string{"TestUnrepeated"},
	},
	{
		breaks: "a bucket that holds something is emptied without being asked for", section: 11, file: "internal/provider/service/s3/bucket_delete.go",
		old: `force := prior.ForceDestroy.ValueBool()`,
		new: `force := !prior.ForceDestroy.IsUnknown()`,
		dir: "internal/provider/service/s3", tests: []string{"TestDeleteBucket"},
	},
	{
		breaks: "a new record overwrites the one that is there", section: 11, file: "internal/provider/service/route53/record_calls.go",
		old: `action := r53types.ChangeActionCreate`,
		new: `action := r53types.ChangeActionUpsert`,
		dir: "internal/provider/service/route53", tests: []string{"TestChangeRecord"},
	},
}
