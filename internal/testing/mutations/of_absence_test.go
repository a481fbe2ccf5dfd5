package mutations

// ofAbsence break what counts as absence, and what one failed read costs.
var ofAbsence = []mutation{
	{
		breaks: "an unknown error counts as absence", section: 3, file: "internal/discovery/errortext.go",
		old: `return m != nil && isAbsentResponse(m[1], m[2])`,
		new: `return m == nil || isAbsentResponse(m[1], m[2])`,
		dir: "internal/discovery", tests: []string{"TestOtherErrorsAreNotAbsence"},
	},
	{
		breaks: "a name in an error counts as absence", section: 3, file: "internal/discovery/errortext.go",
		old: `message = strings.ReplaceAll(message, value, "name")`,
		new: `_ = value`,
		dir: "internal/discovery", tests: []string{"TestOtherErrorsAreNotAbsence"},
	},
	{
		breaks: "an empty read with a guessed ID counts as absence", section: 3, file: "internal/discovery/resolve_deleted.go",
		old: `wrongGuesses && slices.Contains(empty, certain) {`,
		new: `wrongGuesses {`,
		dir: "internal/wrapper", tests: []string{"TestListedResourceWithUnknownImportIDStopsARecovery"},
	},
	{
		breaks: "a denial that the provider hides counts as absence", section: 3, file: "internal/discovery/resolve_deleted.go",
		old: `case slices.Contains(ids, id):`,
		new: `case slices.Contains(ids, id) && false:`,
		dir: "internal/wrapper", tests: []string{"TestHiddenDenialIsNotAbsence", "TestHiddenDenialOfAParentIsNotAbsence"},
	},
	{
		breaks: "failed credentials count as absence of a lost state", section: 14, file: "internal/wrapper/recovery.go",
		old: ` && !discovery.CredentialsFailed(doubt.Error()):`,
		new: `:`,
		dir: "internal/wrapper", tests: []string{"TestFailedCredentialsAreNotAbsence"},
	},
	{
		breaks: "an unreadable orphan counts as absence of a lost state", section: 14, file: "internal/wrapper/orphans.go",
		old: `w.isUnreadOrphan(o, err)`,
		new: `w.isUnreadOrphan(o, err) && false`,
		dir: "internal/wrapper", tests: []string{"TestUnreadableOrphanIsEvidenceOfALostState"},
	},
	{
		breaks: "a parent in another account is read", section: 14, file: "internal/wrapper/parents.go",
		old: `if !w.resolver.MayReadParent(id, child) {`,
		new: `if false {`,
		dir: "internal/wrapper", tests: []string{"TestParentInAnotherAccountIsNotRead"},
	},
	{
		breaks: "one denied read ends a rebuild", section: 15, file: "internal/recovery/parallel.go",
		old: `discovery.CredentialsFailed(err.Error())`,
		new: `discovery.HidesResource(err)`,
		dir: "internal/recovery", tests: []string{"TestOneFailureCostsOneInstance"},
	},
	{
		breaks: "a value that only the state had is called harmless", section: 15, file: "internal/recovery/others.go",
		old: `case lost != nil:`,
		new: `case lost != nil && false:`,
		dir: "internal/recovery", tests: []string{"TestStateOnlyValuesAreNotHarmless"},
	},
}
