package match

import "slices"

// Stage is a group of rules that one call of Solve applies. The caller goes through the stages in this order. It starts a
// stage after References only if the decisions so far give the next plan nothing new, because a resource that weak evidence
// takes too early cannot go to the instance with the better claim.
type Stage string

// The stages.
const (
	// Lookups finds the resources that an import block, ownership tags or unique arguments prove.
	Lookups Stage = "lookups"
	// References finds the resources that identified ones refer to.
	References Stage = "references"
	// Ownership leaves out untagged resources if the tagged ones are another state's.
	Ownership Stage = "ownership"
	// Verification withdraws the matches that later evidence contradicts.
	Verification Stage = "verification"
	// AnchoredFits compares the instances that have an anchor with their listings, which are small. AllFits adds the instances
	// whose arguments are all known.
	AnchoredFits Stage = "anchored fits"
	AllFits      Stage = "all fits"
	// Proposals gives every open instance a verdict.
	Proposals Stage = "proposals"
	// Variables leaves out what may have been found with another deployment's variables.
	Variables Stage = "variables"
	// Report ranks the resources that each remaining instance may be, and describes them. It identifies none.
	Report Stage = "report"
)

// checkpoint is a place at which a rule consults the vetoes.
type checkpoint int

const (
	// ofOwner is consulted for every resource that is not found by its ownership tags, except in the lookups of recover,
	// whose sources check the estate themselves.
	ofOwner checkpoint = iota + 1
	// ofHolder is consulted before a stack or another estate keeps a resource. A veto there overrules that holder.
	ofHolder
	// ofLookup is consulted for the result of a lookup.
	ofLookup
	// ofReferenced is consulted for each resource that another one refers to, and ofChosen for the one that they agree on.
	ofReferenced
	ofChosen
	// ofFit is consulted before the only fit is identified. After that, ofAnchoredFit is consulted if an anchor is the evidence, and
	// ofAnchoredNearFit if the fit is not exact. ofProposal is consulted before the only fit is proposed.
	ofFit
	ofAnchoredFit
	ofAnchoredNearFit
	ofProposal
	// ofMatch, ofReferrers and ofParts are consulted for a match that was inferred, once all arguments are known.
	ofMatch
	ofReferrers
	ofParts
)

// row is a rule, which has stages and apply, or a veto, which has checkpoints and object.
type row struct {
	name string
	// only, if set, limits the row to one policy.
	only Command

	stages []Stage
	apply  func(*solver)

	checkpoints []checkpoint
	object      func(*solver, claim) *objection
}

// table returns all rules and vetoes. Those of one stage or one checkpoint apply in this order.
func table() []row {
	const both Command = ""
	rule := func(name string, only Command, apply func(*solver), stages ...Stage) row {
		return row{name: name, only: only, apply: apply, stages: stages}
	}
	veto := func(name string, only Command, object func(*solver, claim) *objection, checkpoints ...checkpoint) row {
		return row{name: name, only: only, object: object, checkpoints: checkpoints}
	}
	return []row{
		// Who else manages the resource? See owners.go.
		veto("other-estate", both, otherEstate, ofOwner),
		veto("other-state", Import, otherState, ofOwner),
		veto("other-tool", Import, otherTool, ofOwner),
		veto("managed-by-aws", Import, managedByAWS, ofOwner),
		veto("unreadable-tags", Import, unreadableTags, ofOwner),
		veto("other-address", Import, otherAddress, ofOwner),
		veto("other-workspace", Import, otherWorkspace, ofOwner),
		// One answer releases the resources of a stack or another estate. See release.go.
		veto("not-released", Import, notReleased, ofOwner),
		veto("release", Import, release, ofHolder),

		// Proofs, and the answers of the user. See lookups.go and answers.go.
		rule("import-block", Import, takeImported, Lookups),
		rule("chosen-by-user", Import, takeChosen, Lookups),
		rule("reopen-released", Import, reopenReleased, Lookups),
		rule("ownership-tags", both, takeTagged, Lookups),
		rule("unique-arguments", both, takeUnique, Lookups),
		rule("no-proof", both, recordFailedLookups, Lookups),
		rule("check-lookups", both, checkLookups, Lookups),
		rule("said-to-be-new", Import, leaveNewOut, Lookups),
		veto("choice-is-anothers", Import, choiceIsAnothers, ofLookup),
		veto("has-other-owner", Import, hasOtherOwner, ofLookup),
		veto("already-taken", Import, alreadyTaken, ofLookup),
		veto("place-in-shared-parent", Import, placeInSharedParent, ofLookup),
		veto("child-in-shared-parent", Import, childInSharedParent, ofLookup),
		veto("other-environment-tag", Import, otherEnvironmentTag, ofLookup),
		veto("part-of-rejected", Import, partOfRejected, ofLookup),
		veto("found-twice", both, foundTwice, ofLookup),

		// An identified resource has the ID of an open instance. See references.go.
		rule("reference", both, followReferences, References),
		veto("no-address-tag", Recover, noAddressTag, ofReferenced),
		veto("other-name-or-label", both, otherNameOrLabel, ofReferenced),
		veto("would-be-replaced", both, wouldBeReplaced, ofReferenced),
		veto("reference-may-have-changed", Recover, referenceMayHaveChanged, ofChosen),
		veto("another-fits-better", Import, anotherFitsBetter, ofChosen),
		veto("described-otherwise", Import, describedOtherwise, ofChosen),

		// See deployment.go.
		rule("tagged-ones-are-anothers", Recover, dropUntagged, Ownership),

		// Later evidence contradicts a match. See verify.go.
		rule("verify", both, verify, Verification),
		veto("differs-from-configuration", both, differsFromConfiguration, ofMatch),
		veto("refers-elsewhere", both, refersElsewhere, ofMatch),
		veto("referrer-names-another", both, referrerNamesAnother, ofReferrers),
		veto("replaces-referrer", both, replacesReferrer, ofReferrers),

		// Only one resource fits. See attachments.go, only_fit.go, near_fits.go and own_place.go.
		rule("reference-from-open", Import, followOpenInstances, AnchoredFits, AllFits),
		rule("only-anchored-fit", Import, takeAnchoredFits, AnchoredFits, AllFits),
		rule("account-setting", Import, takeSettings, AnchoredFits, AllFits),
		rule("only-anchored-near-fit", Import, takeAnchoredNearFits, AnchoredFits, AllFits),
		rule("renamed-child", Import, takeRenamedChildren, AnchoredFits),
		veto("unknown-arguments", Import, hasUnknownArguments, ofFit),
		veto("incomplete-listing", Import, incompleteListing, ofFit),
		veto("disputed", Import, isDisputed, ofFit, ofProposal),
		veto("sets-only-a-parent", Import, setsOnlyAParent, ofAnchoredFit),
		veto("has-drifted", Import, hasDrifted, ofAnchoredNearFit),
		veto("tags-may-tell-apart", Import, tagsMayTellApart, ofAnchoredNearFit),

		// Only one resource fits, but another deployment's would look the same. The rules only-fit and only-fit-so-far also give the
		// verdicts ambiguous, absent and unknown. See proposals.go, verdicts.go, verify.go, occupants.go and rounds.go.
		rule("only-fit", Import, proposeFits, Proposals),
		rule("verify-parts", Import, verifyParts, Proposals),
		rule("only-fit-so-far", Import, proposeDespiteUnknowns, Proposals),
		rule("occupant", Import, takeOccupants, Proposals),
		rule("end-round", Import, endRound, Proposals),
		rule("accept-proposal", Import, acceptProposals, Proposals),
		veto("others-denied", Import, othersDenied, ofProposal),
		veto("nothing-distinctive", Import, nothingDistinctive, ofProposal),
		veto("near-fit-unnamed", Import, nearFitUnnamed, ofProposal),
		veto("nothing-else-deployed", Import, nothingElseDeployed, ofProposal),
		veto("lacks-part", Import, lacksPart, ofParts),
		veto("part-refers-elsewhere", Import, partRefersElsewhere, ofParts),

		// The variables may be another deployment's. See deployment.go.
		rule("forgotten-variables", Recover, dropIfVariablesForgotten, Variables),
		rule("unconfirmed-deployment", Recover, dropIfUnconfirmed, Variables),

		// What no rule has settled is ranked for the user. See ranking.go, absence.go, turns.go and describe.go.
		rule("list-similar", Import, listSimilar, Report),
		rule("rank", Import, rank, Report),
		rule("inside-absent", Import, spreadAbsence, Report),
		rule("order-questions", Import, orderQuestions, Report),
		rule("show-candidates", Import, showCandidates, Report),
	}
}

// Applies reports whether a policy has any rule in a stage, so that a caller need not build a graph for the others.
func (p Policy) Applies(stage Stage) bool {
	return slices.ContainsFunc(table(), func(r row) bool { return r.isFor(p) && slices.Contains(r.stages, stage) })
}

func (r row) isFor(p Policy) bool { return r.only == "" || r.only == p.Command }
