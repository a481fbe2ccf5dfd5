package mutations

var ofDrill = []mutation{
	{
		breaks: "drill: an object of another cluster passes for an address", file: "internal/recovery/drill/named.go",
		old: `case conflict(named.Incarnation(stored), named.Incarnation(found)):`,
		new: `case false:`,
		dir: "internal/recovery/drill", tests: []string{"TestNamedInstanceIsComparedWithTheState"},
	},
	{
		breaks: "drill: another resource passes for an address", file: "internal/recovery/drill/compare.go",
		old: `inAWS && !sameResource(i.Type, want, got)`,
		new: `false`,
		dir: "internal/recovery/drill", tests: []string{"TestOtherResourceNeedsAnExplicitException"},
	},
	{
		breaks: "drill: a plain exception accepts another resource", file: "internal/recovery/drill/exceptions.go",
		old: ` && (i.Outcome != Wrong || e.wrong)`,
		new: ``,
		dir: "internal/recovery/drill", tests: []string{"TestOtherResourceNeedsAnExplicitException"},
	},
	{
		breaks: "drill: fixes are suggested for the wrong account", file: "internal/recovery/drill/run.go",
		old: `len(inState) == 0 ||`,
		new: `true ||`,
		dir: "internal/recovery/drill", tests: []string{"TestDrillStopsInAnotherAccount"},
	},
	{
		breaks: "drill: a rejected update passes", file: "internal/recovery/drill/run.go",
		old: `report.Reject(check.Run(ctx, all))`,
		new: `check.Run(ctx, all)`,
		dir: "internal/recovery/drill", tests: []string{"TestNoExceptionAcceptsARejectedUpdate"},
	},
	{
		breaks: "drill: a random value is printed as an ID", file: "internal/recovery/drill/compare.go",
		old: `if inAWS || i.IsNamed { //`,
		new: `if true { //`,
		dir: "internal/recovery/drill", tests: []string{"TestDrillShowsNoSecrets"},
	},
	{
		breaks: "drill: a command quotes a variable", file: "internal/ownership/advice/commands.go",
		old: `c.OmitsVariables = true`,
		new: `c.OmitsVariables, c.files = true, v.Value`,
		dir: "internal/recovery/drill", tests: []string{"TestDrillShowsNoSecrets"},
	},
	{
		breaks: "drill: a mark is suggested that would change nothing", file: "internal/recovery/drill/fixes.go",
		old: `case result.Result == retag.Changed:`,
		new: `case result.Result != retag.Same:`,
		dir: "internal/recovery/drill", tests: []string{"TestDrillSuggestsOnlyAMarkThatWouldWork"},
	},
	{
		breaks: "drill: the preview of a fix writes tags", file: "internal/recovery/drill/run.go",
		old: `resources, false, step)`,
		new: `resources, true, step)`,
		dir: "internal/recovery/drill", tests: []string{"TestDrillSuggestsOnlyAMarkThatWouldWork"},
	},
	{
		breaks: "drill: the recovery includes other locations unasked", file: "internal/recovery/drill/run.go",
		old: `owner.Anywhere = d.Anywhere`,
		new: `owner.Anywhere = true`,
		dir: "internal/recovery/drill", tests: []string{"TestRecoveryGetsNothingFromTheState"},
	},
	{
		breaks: "drill: an empty state passes", file: "internal/recovery/drill/run.go",
		old: `if !slices.ContainsFunc(d.state.Objects,`,
		new: `if false && !slices.ContainsFunc(d.state.Objects,`,
		dir: "internal/recovery/drill", tests: []string{"TestEmptyStateDoesNotPass"},
	},
}
