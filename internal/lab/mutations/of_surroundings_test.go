package mutations

// ofSurroundings are the rules about the subcommand, the state location and the account of a run.
var ofSurroundings = []mutation{
	{
		breaks: "a run with an unknown subcommand adopts when on_existing asks", section: 6, file: "internal/ownership/create.go",
		old: `c.Explicit && !c.Location.UnknownCommand`,
		new: `c.Explicit`,
		dir: engineDir, tests: []string{"TestConformance"},
	},
	{
		breaks: "the value of an unknown option is taken for the subcommand", section: 6, file: "internal/place/caller.go",
		old: `(!strings.HasPrefix(arg, "-") || !strings.Contains(arg, "="))`,
		new: `!strings.HasPrefix(arg, "-")`,
		dir: "internal/place", tests: []string{"TestSubcommand"},
	},
	{
		breaks: "a possible test takes an untagged resource by its name", section: 6, file: "internal/wrap/plan_create_taggable.go",
		old: `case c.place.UnknownCommand:`,
		new: `case false:`,
		dir: "internal/wrap", tests: []string{"TestUnknownCommandTakesNoUntaggedResource"},
	},
	{
		breaks: "two tables of one database are one state location", section: 6, file: "internal/place/location.go",
		old: `b.value("table_name", "PG_TABLE_NAME")`,
		new: `""`,
		dir: "internal/place", tests: []string{"TestBackendsAreToldApart"},
	},
	{
		breaks: "a state is locked out of what a released version tagged", section: 6, file: "internal/place/place.go",
		old: ` || slices.Contains(p.Earlier, location)`,
		new: ``,
		dir: "internal/place", tests: []string{"TestReleasedLocationsStayValid"},
	},
	{
		breaks: "an unknown plan action counts as an update", section: 14, file: "internal/runstate/planfile.go",
		old: `return effect{}, unknownAction(action, address.String())`,
		new: `return effect{}, nil`,
		dir: "internal/runstate", tests: []string{"TestUnknownActionIsAnError"},
	},
	{
		breaks: "a plan in another account creates everything again", section: 14, file: "internal/wrap/account.go",
		old: `have == "" || have == want`,
		new: `have != "" || have == want`,
		dir: "internal/wrap", tests: []string{"TestWrongAccount", "TestSavedPlanInTheWrongAccount"},
	},
	{
		breaks: "a resource of the same name in another account counts as shared", section: 14, file: "internal/wrap/account.go",
		old: ` && accountInARN(live.State) == accountInARN(stored.State)`,
		new: ``,
		dir: "internal/wrap", tests: []string{"TestWrongAccountWithAResourceOfTheSameName"},
	},
	{
		breaks: "a repaired conflict stops a plan without a refresh", section: 14, file: "internal/wrap/server_PlanResourceChange.go",
		old: `p.rereadConflict(ctx)`,
		new: ``,
		dir: "internal/wrap", tests: []string{"TestRepairedConflictWithoutARefresh"},
	},
}
