package mutations

var ofTerraform = []mutation{
	{
		breaks: "wrapper: an outdated each.value decides an address", file: "internal/terraform/configuration/memo.go",
		old: `i.e.use(i.memo[block+expansionSuffix])`,
		new: ``,
		dir: "internal/discovery/addressing", tests: []string{"TestRefreshedViewEqualsANewOne"},
	},
	{
		breaks: "wrapper: an outdated error hides all instances", file: "internal/terraform/configuration/memo.go",
		old: `return !e.incomplete`,
		new: `return true`,
		dir: "internal/discovery/addressing", tests: []string{"TestRefreshedViewEqualsANewOne"},
	},
	{
		breaks: "the value of an unknown option is taken for the subcommand", file: "internal/terraform/tfcli/caller.go",
		old: `(!strings.HasPrefix(arg, "-") || !strings.Contains(arg, "="))`,
		new: `!strings.HasPrefix(arg, "-")`,
		dir: "internal/terraform/tfcli", tests: []string{"TestSubcommand"},
	},
	{
		breaks: "two tables of one database are one state location", file: "internal/terraform/location/identity.go",
		old: `b.value("table_name", "PG_TABLE_NAME")`,
		new: `""`,
		dir: "internal/terraform/location", tests: []string{"TestBackendsAreToldApart"},
	},
	{
		breaks: "a state is locked out of what a released version tagged", file: "internal/terraform/location/location.go",
		old: ` || slices.Contains(l.Earlier, location)`,
		new: ``,
		dir: "internal/terraform/location", tests: []string{"TestReleasedLocationsStayValid"},
	},
	{
		breaks: "an unknown plan action counts as an update", file: "internal/terraform/tfplan/planfile.go",
		old: `return c, unknownAction(action, address.String())`,
		new: `return c, nil`,
		dir: "internal/terraform/tfplan", tests: []string{"TestUnknownActionIsAnError"},
	},
	{
		breaks: "two commands use one holder process", file: "internal/terraform/handoff/client.go",
		old: `+ id))`,
		new: `+ id[:0]))`,
		dir: "internal/terraform/handoff", tests: []string{"TestHolderLivesAsLongAsItsCommand"},
	},
	{
		breaks: "other users can reach the holder process", file: "internal/terraform/handoff/client.go",
		old: ` || !isPrivate(info)`,
		new: ``,
		dir: "internal/terraform/handoff", tests: []string{"TestUnsuitableSocketDirectories"},
	},
	{
		breaks: "a truncated state file counts as an empty state", file: "internal/terraform/runstate/state.go",
		old: ` && staysEmpty(path)`,
		new: ``,
		dir: "internal/terraform/runstate", tests: []string{"TestStateFileBeingWritten"},
	},
	{
		breaks: "hcp: a sensitive variable of the workspace gets its default", file: "internal/terraform/hcp/values.go",
		old: `case isUnknown && (isUsed || `,
		new: `case isUnknown && (`,
		dir: "internal/terraform/hcp", tests: []string{"TestValuesAreThoseOfARun"},
	},
	{
		breaks: "hcp: variables that cannot be read count as none", file: "internal/terraform/hcp/values.go",
		old: `if w.Unread != nil {`,
		new: `if false {`,
		dir: "internal/terraform/hcp", tests: []string{"TestValuesAreThoseOfARun"},
	},
	{
		breaks: "hcp: a local value is used that no run gets", file: "internal/terraform/hcp/values.go",
		old: `!hasPriority && !w.IgnoresLocalValues`,
		new: `!hasPriority`,
		dir: "internal/terraform/hcp", tests: []string{"TestValuesAreThoseOfARun"},
	},
	{
		breaks: "hcp: the token of another host is sent", file: "internal/terraform/hcp/credentials.go",
		old: `case !isSameHost(block.Labels[0], host):`,
		new: `case false:`,
		dir: "internal/terraform/hcp", tests: []string{"TestTokenIsFoundWhereTheCLIFindsIt"},
	},
}
