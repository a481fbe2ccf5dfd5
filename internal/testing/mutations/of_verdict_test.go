package mutations

var ofVerdict = []mutation{
	{
		breaks: "verdict: a create needs no reason", file: "internal/recovery/verdict/actions.go",
		old: `isAbsent := i.Match != nil && i.Standing() == report.Absent;`,
		new: `isAbsent := true;`,
		dir: "internal/recovery/verdict", tests: []string{"TestCreates"},
	},
	{
		breaks: "verdict: a hidden value counts as shown", file: "internal/recovery/verdict/updates.go",
		old: `case isHidden(d):`,
		new: `case false:`,
		dir: "internal/command/importreport", tests: []string{"TestHarmlessVerdictHasPrintedEveryChange"},
	},
	{
		breaks: "verdict: a member can be removed", file: "internal/recovery/verdict/updates.go",
		old: `case d.RemovesMembers:`,
		new: `case false:`,
		dir: "internal/command/importreport", tests: []string{"TestHarmlessVerdictHasPrintedEveryChange"},
	},
	{
		breaks: "verdict: a policy can lose a Deny", file: "internal/recovery/report/change_values.go",
		old: `d.RemovesMembers = lost`,
		new: `d.RemovesMembers = lost && false`,
		dir: "internal/recovery/verdict", tests: []string{"TestUpdates"},
	},
	{
		breaks: "verdict: an unknown argument passes for a computed one", file: "internal/recovery/report/change_values.go",
		old: `return hasUnknown(u.config[name]) || typeName != manifestType && isUnknownWhereSet(wanted, u.config[name])`,
		new: `return false`,
		dir: "internal/recovery", tests: []string{"TestVerdictKnowsWhatTheConfigurationSets"},
	},
	{
		breaks: "verdict: a refused change is accepted", file: "internal/recovery/verdict/verdict.go",
		old: `if err != nil || !isAccepted {`,
		new: `if err != nil || !isAccepted && false {`,
		dir: "internal/recovery/verdict", tests: []string{"TestOnlyAPersonAcceptsHarmWorstFirst"},
	},
	{
		breaks: "verdict: a change in place is not printed", file: "internal/command/importreport/verdict.go",
		old: `slices.Concat(updates, tagged)`,
		new: `slices.Concat(updates[:min(len(updates), 1)], tagged)`,
		dir: "internal/command/importreport", tests: []string{"TestHarmlessVerdictHasPrintedEveryChange"},
	},
}
