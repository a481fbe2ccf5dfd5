package mutations

var ofServices = []mutation{
	{
		breaks: "a bucket is replaced where force_destroy changes", file: "internal/provider/service/s3/bucket.go",
		old: `Updates:         []engine.Update[bucket]{{Attrs: []string{"force_destroy"}}},`,
		new: ``,
		dir: "internal/provider", tests: []string{"TestTypesCheck"},
	},
	{
		breaks: "a tagger sets after a failed removal, and a half-written address reads as a third one", file: "internal/provider/service/service.go",
		old: `return fmt.Errorf("removing tags: %w", err)`,
		new: `_ = err`,
		dir: "internal/provider/service", tests: []string{"TestTaggerRemovesFirst"},
	},
	{
		breaks: "a bucket that holds something is emptied without being asked for", file: "internal/provider/service/s3/bucket_delete.go",
		old: `force := prior.ForceDestroy.ValueBool()`,
		new: `force := !prior.ForceDestroy.IsUnknown()`,
		dir: "internal/provider/service/s3", tests: []string{"TestDeleteBucket"},
	},
	{
		breaks: "a new record overwrites the one that is there", file: "internal/provider/service/route53/record_calls.go",
		old: `action := r53types.ChangeActionCreate`,
		new: `action := r53types.ChangeActionUpsert`,
		dir: "internal/provider/service/route53", tests: []string{"TestChangeRecord"},
	},
}
