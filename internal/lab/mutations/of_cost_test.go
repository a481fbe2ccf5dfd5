package mutations

const discoveryDir = "internal/discovery"

// ofCost break the conditions under which the wrapper omits or shares a call.
var ofCost = []mutation{
	{
		breaks: "cost: every create is trusted to reject a duplicate", section: 14, file: wrapperDir + "/apply_create.go",
		old: `.UniqueWith) != ""`,
		new: `.UniqueWith) != "-"`,
		dir: wrapperDir, tests: []string{"TestNameTakenBetweenPlanAndApply", "TestFirstApplyLeavesToAWSWhatItRejects"},
	},
	{
		breaks: "cost: a name that no plan has read counts as free", section: 14, file: wrapperDir + "/lookup.go",
		old: `named == c.place.Memory.Planned(note)`,
		new: `note != ""`,
		dir: wrapperDir, tests: []string{"TestSavedPlanAdoptsWhatItsFirstApplyCreated"},
	},
	{
		breaks: "cost: a value that the import lacks is not read", section: 14, file: discoveryDir + "/resolve_compare.go",
		old: `case !upstream.IsZero(s), !upstream.IsZero(v), !upstream.IsNull(q.Config[name]),`,
		new: `case !upstream.IsZero(v),`,
		dir: wrapperDir, tests: []string{"TestRecoveryReadsAgainOnlyForUnreadValues"},
	},
	{
		breaks: "cost: a timeout counts as a wrong guess at an ID", section: 3, file: discoveryDir + "/resolve_read.go",
		old: ` || errors.Is(err, ErrTimeout)`,
		new: ``,
		dir: wrapperDir, tests: []string{"TestThrottledReads"},
	},
	{
		breaks: "cost: a failed batch frees a name", section: 3, file: discoveryDir + "/batched.go",
		old: `return err == nil && !exists`,
		new: `return !exists`,
		dir: discoveryDir, tests: []string{"TestFailedBatchFreesNoName"},
	},
	{
		breaks: "cost: a request joins a call that has started", section: 3, file: "internal/batch/batch.go",
		old: "g.open = nil\n\t}\n\tkeys :=",
		new: "}\n\tkeys :=",
		dir: "internal/batch", tests: []string{"TestRequestNeverJoinsARunningCall"},
	},
}
