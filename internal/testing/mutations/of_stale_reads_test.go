package mutations

const staleConformance = "TestConformanceWithStaleReads"

// ofStaleReads make a provider believe a response that does not describe the resource as it is.
var ofStaleReads = []mutation{
	{
		breaks: "stale: a native replacement deletes the resource that it has just adopted", section: 6, file: "internal/provider/engine/stale.go",
		old: `return r.corrected(s, l), nil`, new: `return l, nil`,
		dir: "internal/provider/engine", tests: []string{staleConformance, "TestBindingThatNeverShowsDeletesNothing"},
	},
	{
		breaks: "stale: a native apply ends before its tags show, and the next command reads the old ones", section: 6, file: "internal/provider/engine/stale.go",
		old: `now, err := r.kind.get(ctx, s, l.Key)`, new: `now, err := &changed, error(nil)`,
		dir: "internal/provider/engine", tests: []string{staleConformance},
	},
	{
		breaks: "stale: a native replacement adopts the resource that it has just deleted", section: 7, file: "internal/provider/engine/delete.go",
		old: `x.walk.destroyed.put(x.id, binding)`, new: `_ = binding`,
		dir: "internal/provider/engine", tests: []string{staleConformance},
	},
	{
		breaks: "stale: a later native destroy of a deposed instance deletes its successor", section: 6, file: "internal/provider/engine/delete.go",
		old: `x.withSuccessor(l)`, new: `l.Tags`,
		dir: "internal/provider/engine", tests: []string{"TestStaleReadInAnotherProcessDeletesNothing"},
	},
	{
		breaks: "stale: a wrapped replacement deletes the resource that its create has overwritten", section: 6, file: "internal/wrapper/apply_create.go",
		old: `a.recordCreated(c.typeName, created, tags)`, new: ``,
		dir: "internal/wrapper", tests: []string{"TestStaleReadAfterACreateThatOverwrites"},
	},
	{
		breaks: "stale: the wrapper takes one read for proof that AWS dropped the tags", section: 14, file: "internal/wrapper/stale.go",
		old: `return now == nil || !now.Stale`, new: `return true`,
		dir: "internal/wrapper", tests: []string{"TestStaleReadAfterATagWrite"},
	},
	{
		breaks: "stale: a later wrapped destroy of a deposed instance deletes its successor", section: 6, file: "internal/wrapper/stale.go",
		old: `live.Tags[markers.BindingKey] = other.Binding`, new: `_ = other`,
		dir: "internal/wrapper", tests: []string{"TestStaleReadDoesNotDestroyADeposedInstancesSuccessor"},
	},
	{
		breaks: "stale: an update ends with the values from before it", section: 9, file: "internal/provider/engine/adopt.go",
		old: `r.untilUpdated(ctx, s, key, plan, updated)`, new: `r.untilUpdated(ctx, s, key, plan, updated[:0])`,
		dir: "internal/provider/engine", tests: []string{"TestUpdateWaitsUntilItShows"},
	},
	{
		breaks: "the error code of a credential source counts as the absence of a log group", section: 7, file: "internal/aws/awsclient/errors.go",
		old: ` && !isCredentialFailure(err)`, new: ``,
		dir: serviceDir + "/logs", tests: []string{"TestFailedCredentialsAreNotAbsence"},
	},
}
