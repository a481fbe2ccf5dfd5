package mutations

const discoveryDir = "internal/discovery"

// ofCost break the conditions under which a provider omits or shares a call.
var ofCost = []mutation{
	{
		breaks: "cost: every create is trusted to reject a duplicate", section: 18, file: wrapperDir + "/apply_create.go",
		old: `.UniqueWith) != ""`,
		new: `.UniqueWith) != "-"`,
		dir: wrapperDir, tests: []string{"TestNameTakenBetweenPlanAndApply", "TestFirstApplyLeavesToAWSWhatItRejects"},
	},
	{
		breaks: "cost: a name that no plan has read counts as free", section: 18, file: wrapperDir + "/lookup.go",
		old: `named == c.place.Memory.Planned(note)`,
		new: `note != ""`,
		dir: wrapperDir, tests: []string{"TestSavedPlanAdoptsWhatItsFirstApplyCreated"},
	},
	{
		breaks: "cost: a value that the import lacks is not read", section: 18, file: discoveryDir + "/resolve_compare.go",
		old: `case !upstream.IsZero(s), !upstream.IsZero(v), !upstream.IsNull(q.Config[name]),`,
		new: `case !upstream.IsZero(v),`,
		dir: wrapperDir, tests: []string{"TestRecoveryReadsAgainOnlyForUnreadValues"},
	},
	{
		breaks: "cost: a timeout counts as a wrong guess at an ID", section: 18, file: discoveryDir + "/errortext.go",
		old: ` || errors.Is(err, ErrTimeout)`,
		new: ``,
		dir: wrapperDir, tests: []string{"TestTimeoutIsNotAWrongGuess"},
	},
	{
		breaks: "cost: a failed batch frees a name", section: 18, file: discoveryDir + "/batched.go",
		old: `return err == nil && !exists`,
		new: `return !exists`,
		dir: discoveryDir, tests: []string{"TestFailedBatchFreesNoName"},
	},
	{
		breaks: "cost: a request joins a call that has started", section: 18, file: "internal/lib/batch/batch.go",
		old: "g.open = nil\n\t}\n\tkeys :=",
		new: "}\n\tkeys :=",
		dir: "internal/lib/batch", tests: []string{"TestRequestNeverJoinsARunningCall"},
	},
	{
		breaks: "cost: a listing that stopped early counts as complete", section: 18, file: engineDir + "/index.go",
		old: `ix.listed = err == nil`,
		new: `ix.listed = true`,
		dir: engineDir, tests: []string{"TestCrowdedAccount"},
	},
	{
		breaks: "cost: an apply skips a lookup without the plan's decisions", section: 18, file: engineDir + "/shortcuts.go",
		old: ` && c.fromPlan(t, plannedNote+c.fullName()) != ""`,
		new: ``,
		dir: engineDir, tests: []string{"TestAdoptionsWithoutThePlansNotes"},
	},
	{
		breaks: "cost: the child of an existing parent counts as absent", section: 18, file: engineDir + "/shortcuts.go",
		old: ` || !found.nothing() {`,
		new: ` {`,
		dir: engineDir, tests: []string{"TestChildOfAnAbsentParentIsNotRead"},
	},
}
