package mutations

var ofDiscovery = []mutation{
	{
		breaks: "a resource that is newer than the listing counts as deleted", file: "internal/discovery/deleted_ec2.go",
		old: `if err == nil && found != nil && !found[id] {`,
		new: `if false {`,
		dir: "internal/discovery", tests: []string{"TestDeletedListsAKindOfEC2Once"},
	},
	{
		breaks: "an unknown error counts as absence", file: "internal/discovery/errortext.go",
		old: `return m != nil && isAbsentResponse(m[1], m[2])`,
		new: `return m == nil || isAbsentResponse(m[1], m[2])`,
		dir: "internal/discovery", tests: []string{"TestOtherErrorsAreNotAbsence"},
	},
	{
		breaks: "a name in an error counts as absence", file: "internal/discovery/errortext.go",
		old: `message = strings.ReplaceAll(message, value, "name")`,
		new: `_ = value`,
		dir: "internal/discovery", tests: []string{"TestOtherErrorsAreNotAbsence"},
	},
	{
		breaks: "an empty read with a guessed ID counts as absence", file: "internal/discovery/resolve_deleted.go",
		old: `wrongGuesses && slices.Contains(empty, certain) {`,
		new: `wrongGuesses {`,
		dir: "internal/wrapper", tests: []string{"TestListedResourceWithUnknownImportIDStopsARecovery"},
	},
	{
		breaks: "a denial that the provider hides counts as absence", file: "internal/discovery/resolve_deleted.go",
		old: `case slices.Contains(ids, id):`,
		new: `case slices.Contains(ids, id) && false:`,
		dir: "internal/wrapper", tests: []string{"TestHiddenDenialIsNotAbsence", "TestHiddenDenialOfAParentIsNotAbsence"},
	},
	{
		breaks: "cost: a value that the import lacks is not read", file: "internal/discovery/resolve_compare.go",
		old: `case !upstream.IsZero(s), !upstream.IsZero(v), !tfvalue.IsNull(q.Config[name]),`,
		new: `case !upstream.IsZero(v),`,
		dir: "internal/wrapper", tests: []string{"TestRecoveryReadsAgainOnlyForUnreadValues"},
	},
	{
		breaks: "cost: a timeout counts as a wrong guess at an ID", file: "internal/discovery/errortext.go",
		old: ` || errors.Is(err, ErrTimeout)`,
		new: ``,
		dir: "internal/wrapper", tests: []string{"TestTimeoutIsNotAWrongGuess"},
	},
	{
		breaks: "cost: a failed batch frees a name", file: "internal/discovery/batched.go",
		old: `return err == nil && !exists`,
		new: `return !exists`,
		dir: "internal/discovery", tests: []string{"TestFailedBatchFreesNoName"},
	},
	{
		breaks: "wrapper: an adoption resends what cannot be read", file: "internal/discovery/resolve_compare.go",
		old: `if !same {`,
		new: `if !same || true {`,
		dir: "internal/wrapper", tests: []string{"TestRecoveryKeepsWriteOnlyValues", "TestRandomSequences"},
	},
	{
		breaks: "the response of a proxy counts as absence", file: "internal/discovery/resolve_tagged.go",
		old: `errors.Is(listErr, awsclient.ErrNotFromAWS),`,
		new: `errors.Is(nil, awsclient.ErrNotFromAWS),`,
		dir: "internal/wrapper", tests: []string{"TestResponseOfAProxyIsNotAbsence"},
	},
	{
		breaks: "an empty search makes up for a failed listing", file: "internal/discovery/resolve_tagged.go",
		old: `, listErr != nil && searchErr == nil && named == "" && len(l.Matches) == 0`,
		new: ``,
		dir: "internal/wrapper", tests: []string{"TestEmptySearchDoesNotReplaceAFailedListing"},
	},
	{
		breaks: "aliases: a copy in another region counts as a replica", file: "internal/discovery/aliases.go",
		old: `(m.deleted || m.set == o.set) && `,
		new: ``,
		dir: "internal/inventory", tests: []string{"TestOneResourceCountsOnce"},
	},
}
