package mutations

var ofMatching = []mutation{
	{
		breaks: "import: a block with only a parent takes whatever is in there", file: "internal/recovery/match_fit.go",
		old: `parent != nil && !m.isBare(i)`,
		new: `parent != nil`,
		dir: "internal/recovery", tests: []string{"TestBlockWithNothingButAParentIsOnlyProposed"},
	},
	{
		breaks: "import: a referenced twin without the configured parts is identified", file: "internal/recovery/match_verify.go",
		old: `if len(twins) == 0 ||`,
		new: `if len(twins) >= 0 ||`,
		dir: "internal/recovery", tests: []string{"TestReferencedResourceWithoutItsPartsMayBeAnothers"},
	},
	{
		breaks: "import: a name with another deployment's tag is identified", file: "internal/recovery/match_owners.go",
		old: `slices.ContainsFunc(names, deploymentTag.MatchString)`,
		new: `deploymentTag == nil`,
		dir: "internal/recovery", tests: []string{"TestNameWithOtherTags"},
	},
	{
		breaks: "import: a reference that AWS does not return is evidence", file: "internal/recovery/match_fit.go",
		old: `assessed[i], m.confirmedAnchor(i, c.found); {`,
		new: `assessed[i], m.anchorOf(i); {`,
		dir: "internal/recovery", tests: []string{"TestReferenceThatAWSDoesNotReturnIdentifiesNothing"},
	},
	{
		breaks: "import: whatever has the range in a shared VPC is identified", file: "internal/recovery/match_owners.go",
		old: `s.found.isByPlace && !m.holdsPlace(s)`,
		new: `s.found.isByPlace && false`,
		dir: "internal/recovery", tests: []string{"TestResourceInItsPlaceMayBeAnotherTeams"},
	},
	{
		breaks: "import: a resource with another tag is taken by reference", file: "internal/recovery/match_traits.go",
		old: `return slices.Concat(c.other, c.relabeled) }`,
		new: `return c.other }`,
		dir: "internal/recovery", tests: []string{"TestReferenceToWhatLooksLikeAnothersIsNoEvidence"},
	},
	{
		breaks: "import: a changed reference outranks an exact fit", file: "internal/recovery/match_references.go",
		old: `if len(fits) != 1 || m.onlyFits(assessed)[i].found == nil {`,
		new: `if len(fits) >= 0 {`,
		dir: "internal/recovery", tests: []string{"TestReferenceToWhatLooksLikeAnothersIsNoEvidence"},
	},
	{
		breaks: "import: an ignored argument is evidence", file: "internal/recovery/match_references.go",
		old: `user.ignores(l.argument) || `,
		new: ``,
		dir: "internal/recovery", tests: []string{"TestIgnoredArgumentIsNoEvidence"},
	},
	{
		breaks: "import: the only fit in the account is identified", file: "internal/recovery/match_fit.go",
		old: `case a.isSetting && hasOwn:`,
		new: `case !a.isSetting || hasOwn:`,
		dir: "internal/recovery", tests: []string{"TestNothingOfAnotherDeploymentIsTaken"},
	},
	{
		breaks: "import: a setting of the account is identified alone", file: "internal/recovery/match_fit.go",
		old: `case a.isSetting && hasOwn:`,
		new: `case a.isSetting || hasOwn && false:`,
		dir: "internal/recovery", tests: []string{"TestAccountSettingNeedsOtherEvidence"},
	},
	{
		breaks: "import: two instances get one fit", file: "internal/recovery/match_fit.go",
		old: `claimants[s.key()] == 1 && `,
		new: ``,
		dir: "internal/recovery", tests: []string{"TestOnlyFitInAParent"},
	},
	{
		breaks: "import: a fit is taken from an instance that has drifted", file: "internal/recovery/match_fit.go",
		old: `&& !hasRival &&`,
		new: `&& (!hasRival || true) &&`,
		dir: "internal/recovery", tests: []string{"TestOnlyFitInAParent"},
	},
	{
		breaks: "import: a default resource is the only fit", file: "internal/recovery/match_fit.go",
		old: `o.isDefault && !takesDefault`,
		new: `o.isDefault && !takesDefault && false`,
		dir: "internal/recovery", tests: []string{"TestOnlyFitInAParent"},
	},
	{
		breaks: "import: a key counts as a parent", file: "internal/recovery/match_fit.go",
		old: `|| parentArgument.MatchString(argument)`,
		new: `|| true`,
		dir: "internal/recovery", tests: []string{"TestASharedKeyIsNoParent"},
	},
	{
		breaks: "import: a fit on nothing distinctive is proposed", file: "internal/recovery/match_proposals.go",
		old: `!isOnly || grounds == "" || `,
		new: `!isOnly || `,
		dir: "internal/recovery", tests: []string{"TestNothingOfAnotherDeploymentIsTaken"},
	},
	{
		breaks: "import: a contradicted match stays", file: "internal/recovery/match_verify.go",
		old: `if isAnyWrong {`,
		new: `if isAnyWrong && false {`,
		dir: "internal/recovery", tests: []string{"TestLaterEvidenceWithdrawsAMatch"},
	},
	{
		breaks: "import: another tool's resource is imported", file: "internal/recovery/match_owners.go",
		old: `case manager != "":`,
		new: `case manager != "" && false:`,
		dir: "internal/recovery", tests: []string{"TestResourcesOfOthersAreExcludedWithTheirParts"},
	},
	{
		breaks: "import: another state's resource is imported", file: "internal/recovery/match_owners.go",
		old: `case m.stateWith(s) != "":`,
		new: `case false:`,
		dir: "internal/recovery", tests: []string{"TestResourcesOfOthersAreExcludedWithTheirParts"},
	},
	{
		breaks: "import: a part of an excluded resource is imported", file: "internal/recovery/match_owners.go",
		old: `if len(m.excluded) == 0 ||`,
		new: `if len(m.excluded) >= 0 ||`,
		dir: "internal/recovery", tests: []string{"TestResourcesOfOthersAreExcludedWithTheirParts"},
	},
	{
		breaks: "import: an import block replaces a resource with a random name", file: "internal/recovery/output_blocks.go",
		old: `case out.Replace && i.restored != nil && len(i.restored.replaces) == 0 && len(i.waitsFor()) == 0:`,
		new: `case false:`,
		dir: "internal/recovery", tests: []string{"TestNoImportBlockLeadsToAReplacementForALostValue"},
	},
}
