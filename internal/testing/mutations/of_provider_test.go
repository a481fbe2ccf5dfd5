package mutations

var ofProvider = []mutation{
	{
		breaks: "one address is claimed twice in a walk", file: "internal/provider/engine/create_apply.go",
		old: `c.s.Region); taken {`,
		new: `c.s.Region); taken && false {`,
		dir: "internal/provider/engine", tests: []string{"TestClaimsInCreate"},
	},
	{
		breaks: "access denied means that the resource does not exist", file: "internal/provider/engine/live.go",
		old: `func isNotFound(err error) bool { return errors.Is(err, ErrNotFound) }`,
		new: `func isNotFound(err error) bool { return errors.Is(err, ErrNotFound) || awsclient.IsDenied(err) }`,
		dir: "internal/provider/engine", tests: []string{"TestNothingIsCreatedAfterAFailedLookup", "TestGuardTable"},
	},
	{
		breaks: "a page that fails ends the listing", file: "internal/provider/engine/index.go",
		old: `found, err := awsclient.All(ix.list(ctx))`,
		new: `found, err := awsclient.All(ix.list(ctx)); err = nil`,
		dir: "internal/provider/engine", tests: []string{"TestNothingIsCreatedAfterAFailedLookup"},
	},
	{
		breaks: "a listing that stopped at its page limit counts as complete", file: "internal/provider/engine/index.go",
		old: `ix.listed = err == nil`,
		new: `ix.listed = true`,
		dir: "internal/provider/engine", tests: []string{"TestCrowdedAccount"},
	},
	{
		breaks: "an apply skips a lookup without the plan's decisions", file: "internal/provider/engine/create_shortcuts.go",
		old: ` && c.fromPlan(t, plannedNote+c.fullName()) != ""`,
		new: ``,
		dir: "internal/provider/engine", tests: []string{"TestAdoptionsWithoutThePlansNotes"},
	},
	{
		breaks: "a resource that another account shares with us is adopted", file: "internal/provider/engine/create_lookup.go",
		old: `if foreign(l, a.s) || a.isFromThisTest(l) {
			continue
		}
		// A resource in the state`,
		new: `// A resource in the state`,
		dir: "internal/provider/engine", tests: []string{"TestCreateTableOfTypesFoundByTags"},
	},
	{
		breaks: "a name that another account owns is adopted", file: "internal/provider/engine/create_lookup.go",
		old: `case foreign(l, a.s):
		f.blocking, f.class = l, foreignClass(l)
		return nil
	case a.Tagged()`,
		new: `case a.Tagged()`,
		dir: "internal/provider/engine", tests: []string{"TestCreateTableOfNamedTypes"},
	},
	{
		breaks: "a resource that differs in an immutable attribute is adopted", file: "internal/provider/engine/create_decide.go",
		old: `Differences: a.describeDifferences(ctx, l, a.immutableDifferences(ctx, a.want.config, model, l)),`,
		new: `Differences: a.describeDifferences(ctx, l, a.immutableDifferences(ctx, a.want.config, model, l))[:0],`,
		dir: "internal/provider/engine", tests: []string{"TestCreateTableOfTypesFoundByTags", "TestGeneratedNameInUse"},
	},
	{
		breaks: "a resource that is being deleted is adopted", file: "internal/provider/engine/create_lookup.go",
		old: `case Gone:
		return nil
	case Failed:`,
		new: `case Failed:`,
		dir: "internal/provider/engine", tests: []string{"TestCreateTableOfTypesFoundByTags"},
	},
	{
		breaks: "an owned resource with a malformed address does not stop a create", file: "internal/provider/engine/create_lookup.go",
		old: `f.blocking, f.class = malformed.blocking, malformed.class`,
		new: `_ = malformed`,
		dir: "internal/provider/engine", tests: []string{"TestCreateTableOfTypesFoundByTags"},
	},
	{
		breaks: "a resource that was released is adopted again", file: "internal/provider/engine/create_lookup.go",
		old: `return markers.IsKey(key, a.foldsCase()) }) {`,
		new: `return key != markers.ReleasedKey && markers.IsKey(key, a.foldsCase()) }) {`,
		dir: "internal/provider/engine", tests: []string{"TestReleasedIsNotAnInterruptedCreate"},
	},
	{
		breaks: "an untagged resource with the desired name is adopted without adopt_unmarked", file: "internal/provider/engine/create_decide.go",
		old: `markers.Untagged, !flag(a.plan[attrAdoptUnmarked]):`,
		new: `markers.Untagged:`,
		dir: "internal/provider/engine", tests: []string{"TestCreateTableOfNamedTypes"},
	},
	{
		breaks: "adopt_unmarked adopts another estate's resource too", file: "internal/provider/engine/create_decide.go",
		old: `case f.class.Kind != markers.Untagged,`,
		new: `case f.class.Kind != markers.Untagged && f.class.Kind != markers.OtherEstate,`,
		dir: "internal/provider/engine", tests: []string{"TestCreateTableOfNamedTypes"},
	},
	{
		breaks: "an untaggable resource with other values is overwritten", file: "internal/provider/engine/create_decide.go",
		old: `a.want.explicit && a.want.mode == ownership.ExistingAdopt && len(m.Differences) == 0`,
		new: `(a.want.explicit || a.want.mode != "") && len(m.Differences) == 0`,
		dir: "internal/provider/engine", tests: []string{"TestCreateTableOfUntaggableTypes"},
	},
	{
		breaks: "an apply creates a resource that its plan adopts", file: "internal/provider/engine/create_apply.go",
		old: `d = c.checkPlanned(decided)`,
		new: `d = nil`,
		dir: "internal/provider/engine", tests: []string{"TestNamedCandidateIsGone"},
	},
	{
		breaks: "one not-found response after a slow create taints a healthy resource", file: "internal/provider/engine/create_finish.go", needs: "time",
		old: `var notFound streak`,
		new: `notFound := streak{time.Now()}`,
		dir: "internal/provider/engine", tests: []string{"TestNotFoundAfterALongCreate"},
	},
	{
		breaks: "a new resource is saved only after every step has succeeded", file: "internal/provider/engine/create_finish.go",
		old: "c.saveState(ctx, key, withoutUnknown(c.want.model))\n\tvar l *live",
		new: `var l *live`,
		dir: "internal/provider/engine", tests: []string{"TestFreshCreateFailingAtEachStep"},
	},
	{
		breaks: "the result of a create call counts as new, whatever its ownership tags are", file: "internal/provider/engine/create_finish.go",
		old: "case foreign(l, c.s):\n\t\treturn errPreexisting{foreignClass(l).Why}\n\tcase o.Status",
		new: `case true:
		return nil
	case o.Status`,
		dir: "internal/provider/engine", tests: []string{"TestNamedCreateRaces"},
	},
	{
		breaks: "an existing resource counts as the result of this create call", file: "internal/provider/engine/create_call.go",
		old: `markers.Observe(m.live.Tags, c.foldsCase()).Binding == c.marker.Binding ||`,
		new: `m.live != nil ||`,
		dir: "internal/provider/engine", tests: []string{"TestNamedCreateRaces"},
	},
	{
		breaks: "a create call whose response was lost is sent again", file: "internal/provider/engine/create_call.go",
		old: `if !c.repeatable() {
		ctx = awsclient.Unrepeated(ctx)
	}`,
		new: ``,
		dir: "internal/provider/engine", tests: []string{"TestCreatesThatMayBeRepeated"},
	},
	{
		breaks: "the client token is derived from the binding, which is new in each run", file: "internal/provider/engine/create_call.go",
		old: `try := ""`,
		new: `try := c.marker.Binding`,
		dir: "internal/provider/engine", tests: []string{"TestTokenOfATaggedResource"},
	},
	{
		breaks: "generated names are random", file: "internal/provider/engine/names.go", needs: "crypto/rand",
		old: `seed, fmt.Sprint(n)}`,
		new: `seed, fmt.Sprint(n), rand.Text()}`,
		dir: "internal/provider/engine", tests: []string{"TestGeneratedNames"},
	},
	{
		breaks: "a slot is the number of instances at its create", file: "internal/provider/engine/names.go",
		old: `slot, err := markers.AssignSlot(a.Index.Number, members)`,
		new: `slot, err := uint32(len(members)), error(nil)`,
		dir: "internal/provider/engine", tests: []string{"TestSlotsInEveryOrder"},
	},
	{
		breaks: "a count instance is found by its slot instead of its address", file: "internal/provider/engine/create_lookup.go",
		old: `var malformed lookupResult`,
		new: "var malformed lookupResult\n\tslot := term{bySlot, a.walk.estates()[0], blockName(a.want.address), a.want.address.Index.Number}\n\tfor _, l := range a.walk.index(a.kind, a.s).known(slot) {\n\t\tif err := a.addOwned(ctx, l, f); err != nil {\n\t\t\treturn err\n\t\t}\n\t}",
		dir: "internal/provider/engine", tests: []string{"TestSlotsOutOfOrder"},
	},
	{
		breaks: "cost: the child of an existing parent counts as absent", file: "internal/provider/engine/create_shortcuts.go",
		old: ` || !found.isEmpty() {`,
		new: ` {`,
		dir: "internal/provider/engine", tests: []string{"TestChildOfAnAbsentParentIsNotRead"},
	},
	{
		breaks: "a block copied under an alias adopts the resource of the original", file: "internal/provider/engine/create_plan.go",
		old: `c.walk.declaration(c.want.address).Count > 1`,
		new: `c.walk.declaration(c.want.address).Count > 2`,
		dir: "internal/provider/engine", tests: []string{"TestAddressUnderTwoAliases"},
	},
	{
		breaks: "a test destroys a resource that it has adopted", file: "internal/provider/engine/delete.go",
		old: "case x.private.IsLent():\n\t\treturn",
		new: "case x.private.IsLent() && !x.walk.Location.Test:\n\t\treturn",
		dir: "internal/provider/engine", tests: []string{"TestTestAdoptsNothing"},
	},
	{
		breaks: "an adoption keeps the previous binding", file: "internal/provider/engine/create_adopt.go",
		old: `bound, err := c.writeTags(`,
		new: `if old := markers.Observe(l.Tags, c.foldsCase()).Binding; old != "" {
			c.marker.Binding = old
		}
		bound, err := c.writeTags(`,
		dir: "internal/provider/engine", tests: []string{"TestOutdatedBindingDestroysNothing"},
	},
	{
		breaks: "a failed adoption leaves a state, which the next apply destroys as tainted", file: "internal/provider/engine/create_adopt.go",
		old: `return Report(diagnostics.AdoptionFailed`,
		new: `c.saveState(ctx, d.adopt.live.Key, withoutUnknown(c.want.model))
		return Report(diagnostics.AdoptionFailed`,
		dir: "internal/provider/engine", tests: []string{"TestAdoptionFailingAtEachStep"},
	},
	{
		breaks: "a failed adoption keeps its binding on the resource", file: "internal/provider/engine/create_adopt.go",
		old: "if err != nil {\n\t\tc.restoreBinding(ctx, before)\n\t}\n\treturn done, err",
		new: `return done, err`,
		dir: "internal/provider/engine", tests: []string{"TestFailedAdoptionRestoresTheBinding"},
	},
	{
		breaks: "tags are not read again before an adoption", file: "internal/provider/engine/create_adopt.go",
		old: "if c.Tier != ByTags {\n\t\treturn found, nil\n\t}",
		new: "if c.Tier != ByTags || found != nil {\n\t\treturn found, nil\n\t}",
		dir: "internal/provider/engine", tests: []string{"TestCandidateChangesBeforeItsAdoption"},
	},
	{
		breaks: "an adopted resource is not updated to match the plan", file: "internal/provider/engine/create_adopt.go",
		old: `c.changedOnAdoption(ctx, target, l.Model))`,
		new: `nil)`,
		dir: "internal/provider/engine", tests: []string{"TestAdoptionWritesConfigOnlyAttributes", "TestAdoptionFailingAtEachStep"},
	},
	{
		breaks: "tags that others wrote are removed", file: "internal/provider/engine/tags.go",
		old: `for _, key := range sortedKeys(prior) {`,
		new: `for _, key := range sortedKeys(now) {`,
		dir: "internal/provider/engine", tests: []string{"TestTagsComeAndGo"},
	},
	{
		breaks: "stale: a native replacement deletes the resource that it has just adopted", file: "internal/provider/engine/stale.go",
		old: `return r.corrected(s, l), nil`, new: `return l, nil`,
		dir: "internal/provider/engine", tests: []string{"TestBindingThatNeverShowsDeletesNothing"},
	},
	{
		breaks: "stale: a native apply ends before its tags show, and the next command reads the old ones", file: "internal/provider/engine/stale.go",
		old: `now, err := r.kind.get(ctx, s, l.Key)`, new: `now, err := &changed, error(nil)`,
		dir: "internal/provider/engine", tests: []string{staleConformance},
	},
	{
		breaks: "stale: a native replacement adopts the resource that it has just deleted", file: "internal/provider/engine/delete.go",
		old: `x.walk.destroyed.put(x.id, binding)`, new: `_ = binding`,
		dir: "internal/provider/engine", tests: []string{staleConformance},
	},
	{
		breaks: "stale: a later native destroy of a deposed instance deletes its successor", file: "internal/provider/engine/delete.go",
		old: `x.withSuccessor(l)`, new: `l.Tags`,
		dir: "internal/provider/engine", tests: []string{"TestStaleReadInAnotherProcessDeletesNothing"},
	},
	{
		breaks: "stale: an update ends with the values from before it", file: "internal/provider/engine/create_adopt.go",
		old: `r.untilUpdated(ctx, s, key, plan, updated)`, new: `r.untilUpdated(ctx, s, key, plan, updated[:0])`,
		dir: "internal/provider/engine", tests: []string{"TestUpdateWaitsUntilItShows"},
	},
	{
		breaks: "a resource of this state counts as a concurrent create", file: "internal/provider/engine/create_finish.go",
		old: ` && !c.hasStoredBinding(l)`,
		new: ``,
		dir: "internal/provider/engine", tests: []string{"TestAddressFromBeforeAMoveIsNoConcurrentCreate"},
	},
	{
		breaks: "an adoption removes an ignored attribute that AWS does not return", file: "internal/provider/engine/create_adopt.go",
		old: `c.withConfigOnly(target)`,
		new: `target`,
		dir: "internal/provider/engine", tests: []string{"TestIgnoredConfigOnlyIsNotRemoved"},
	},
	{
		breaks: "an adoption overwrites ignored values", file: "internal/provider/engine/create_ignore.go",
		old: `if len(blocks) == 0 {`,
		new: `if true {`,
		dir: "internal/provider/engine", tests: []string{"TestAdoptionHonorsIgnoreChanges"},
	},
	{
		breaks: "an adoption overwrites ignored tags", file: "internal/provider/engine/create_adopt.go",
		old: `c.targetTags(l)`,
		new: `c.plan[attrTagsAll]`,
		dir: "internal/provider/engine", tests: []string{"TestAdoptionHonorsIgnoreChanges"},
	},
	{
		breaks: "ignored values let an unrelated untaggable resource be adopted", file: "internal/provider/engine/create_decide.go",
		old: `a.want.parentBinding != ""`,
		new: `true`,
		dir: "internal/provider/engine", tests: []string{"TestIgnoreChangesOfUntaggableTypes"},
	},
	{
		breaks: "the apply of a saved plan forgets its adoptions", file: "internal/provider/engine/create_notes.go",
		old: `out[name] = id`,
		new: `continue`,
		dir: "internal/provider/engine", tests: []string{"TestSavedPlanKnowsItsAdoption"},
	},
	{
		breaks: "an old state deletes the children of a fenced parent", file: "internal/provider/engine/guard_children.go",
		old: `return inState[0].address`,
		new: `return ""`,
		dir: "internal/provider/engine", tests: []string{"TestChildrenOfAFencedParent"},
	},
	{
		breaks: "a replaced parent counts as a fenced parent", file: "internal/provider/engine/guard_children.go",
		old: ` || w.sharedNote(boundNote+binding) != ""`,
		new: ``,
		dir: "internal/provider/engine", tests: []string{"TestChildrenOfAnOwnParent"},
	},
	{
		breaks: "a changed inline policy with a generated name is duplicated", file: "internal/provider/engine/create_decide.go",
		old: `case len(f.unclaimed) > 0:`,
		new: `case false:`,
		dir: "internal/provider/engine", tests: []string{"TestChangedChildWithGeneratedNameIsNotDuplicated"},
	},
	{
		breaks: "the id of a resource that will be adopted is planned unknown, and its children are replaced", file: "internal/provider/engine/create_plan.go",
		old: `c.plan[attrID] = str(c.idOf(l.Key))`,
		new: `c.plan[attrID] = unknownOf(c.plan[attrID])`,
		dir: "internal/provider/engine", tests: []string{"TestCandidateChangesBeforeItsAdoption"},
	},
	{
		breaks: "a plan whose create adopts what another instance gives up is accepted", file: "internal/provider/engine/create_plan.go",
		old: `case c.Tagged() && given:`,
		new: `case c.Tagged() && given && false:`,
		dir: "internal/provider/engine", tests: []string{"TestRenameWithoutMoved"},
	},
	{
		breaks: "one address on two instances is planned", file: "internal/provider/engine/validate.go",
		old: `case !r.walk.declared.first(a.Escaped(), true):`,
		new: `case !r.walk.declared.first(a.Escaped(), true) && false:`,
		dir: "internal/provider/engine", tests: []string{"TestDuplicateAddresses"},
	},
	{
		breaks: "two instances keep one untaggable resource", file: "internal/provider/engine/plan_update.go",
		old: `taken || given {`,
		new: `(taken || given) && false {`,
		dir: "internal/provider/engine", tests: []string{"TestOneKeyInTwoInstances"},
	},
	{
		breaks: "a plan shows an update that the apply will reject", file: "internal/provider/engine/plan_guard.go",
		old: `case changed && !replaced && check.OnUpdate() == markers.Reject:`,
		new: `case changed && !replaced && check.OnUpdate() == markers.Reject && false:`,
		dir: "internal/provider/engine", tests: []string{"TestGuardTable"},
	},
	{
		breaks: "a changed default region replaces an estate", file: "internal/provider/engine/plan_update.go",
		old: `case session != nil && text(was) != session.Region:`,
		new: `case session != nil && text(was) != session.Region:
		u.plan[attrRegion] = str(session.Region)
		u.replace = append(u.replace, attrRegion)
		return nil`,
		dir: "internal/provider/engine", tests: []string{"TestRegions"},
	},
	{
		breaks: "an interrupted rename leaves the old address in private state", file: "internal/provider/engine/plan_update.go",
		old: `writtenBinding(u.prior[attrBinding]) == "" || expectsOther(u.private, u.address)`,
		new: `writtenBinding(u.prior[attrBinding]) == ""`,
		dir: "internal/provider/engine", tests: []string{"TestInterruptedRename"},
	},
	{
		breaks: "a changed resource is duplicated from an empty state", file: "internal/provider/engine/create_plan.go",
		old: `len(managed) == 0`,
		new: `false`,
		dir: "internal/provider/engine", tests: []string{"TestChangedResourceIsNotDuplicatedFromAnEmptyState"},
	},
	{
		breaks: "the guard trusts the attributes, which a refresh has rewritten, instead of private state", file: "internal/provider/engine/guard.go",
		old: `if e != nil {
		return e.Expectation`,
		new: `if e != nil && false {
		return e.Expectation`,
		dir: "internal/provider/engine", tests: []string{"TestRefreshDoesNotAcceptSwappedTags"},
	},
	{
		breaks: "a refresh takes the binding from the resource", file: "internal/provider/engine/read.go",
		old: `next[attrSlot] = rawSlot(o.Slot)
	if o.Status`,
		new: `next[attrSlot] = rawSlot(o.Slot)
	next[attrBinding] = str(o.Binding)
	if o.Status`,
		dir: "internal/provider/engine", tests: []string{"TestRefreshBeforeADeleteWithoutPrivateState", "TestGuardTable"},
	},
	{
		breaks: "an estate is managed with another account's credentials", file: "internal/provider/engine/resource.go",
		old: `r.account() != "" && h.private.Account != r.account() {`,
		new: `r.account() != "" && h.private.Account != r.account() && false {`,
		dir: "internal/provider/engine", tests: []string{"TestWrongAccount"},
	},
	{
		breaks: "an update ignores the ownership check", file: "internal/provider/engine/update.go",
		old: `if check.OnUpdate() == markers.Reject {`,
		new: `if check.OnUpdate() == markers.Reject && false {`,
		dir: "internal/provider/engine", tests: []string{"TestGuardTable"},
	},
	{
		breaks: "the guard reads the listing instead of AWS", file: "internal/provider/engine/guard.go",
		old: `l, err := h.get(ctx, h.s, h.key)`,
		new: `l, err := h.walk.index(h.kind, h.s).read(ctx, h.key)`,
		dir: "internal/provider/engine", tests: []string{"TestGuardsReadPastTheIndex"},
	},
	{
		breaks: "a deletion is retried without an ownership check", file: "internal/provider/engine/delete.go",
		old: `if again {`,
		new: `if again && false {`,
		dir: "internal/provider/engine", tests: []string{"TestEachTryOfADeleteIsGuarded", "TestGuardTable"},
	},
	{
		breaks: "a resource that someone has recreated under the same name is deleted", file: "internal/provider/engine/guard.go",
		old: `l.Created.Unix() != e.Created`,
		new: `l.Created.Unix() < e.Created`,
		dir: "internal/provider/engine", tests: []string{"TestNamedResourceRecreatedByAnother"},
	},
	{
		breaks: "untaggable resources are changed under another estate's parent", file: "internal/provider/engine/guard.go",
		old: `if r.Parents == nil || key == nil {`,
		new: `if r.Parents == nil || key == nil || key != nil {`,
		dir: "internal/provider/engine", tests: []string{"TestParentsGuard"},
	},
	{
		breaks: "the second half of a replacement deletes the resource that the first has just created", file: "internal/provider/engine/delete.go",
		old: `if x.walk.written.has(x.id) {`,
		new: `if x.walk.written.has(x.id) && false {`,
		dir: "internal/provider/engine", tests: []string{"TestUntaggableDeleteIsSkippedAfterItsOwnCreate"},
	},
	{
		breaks: "an update that fails leaves the state and the resource with different bindings", file: "internal/provider/engine/update.go",
		old: "c.save(ctx, c.modelPart(c.prior))\n\t}\n\tif len(due)",
		new: `}
	if len(due)`,
		dir: "internal/provider/engine", tests: []string{"TestUpdateFailingAtEachStep"},
	},
	{
		breaks: "release destroys the resource", file: "internal/provider/engine/delete.go",
		old: `case mode == ownership.DestroyRelease:`,
		new: `case mode == ownership.DestroyRelease && false:`,
		dir: "internal/provider/engine", tests: []string{"TestOnDestroy"},
	},
	{
		breaks: "the resources of a renamed estate count as another estate's", file: "internal/provider/engine/walk.go",
		old: `return append([]string{w.Estate.ValueString()}, w.PreviousEstates...)`,
		new: `return []string{w.Estate.ValueString()}`,
		dir: "internal/provider/engine", tests: []string{"TestEstateRename"},
	},
	{
		breaks: "recovery: an apply duplicates the native resource of a moved block", file: "internal/provider/engine/create_moved.go",
		old: `if len(moved.owned) > 0 {`,
		new: `if false {`,
		dir: "internal/provider/engine", tests: []string{"TestConformance"},
	},
	{
		breaks: "moved: a predecessor goes unnoticed", file: "internal/provider/engine/create_moved.go",
		old: `if len(moved.owned) > 0 {`,
		new: `if moved.hasAdoptable() {`,
		dir: "internal/provider/engine", tests: []string{"TestMovedResourceThatNeedsReplacementIsNotDuplicated"},
	},
	{
		breaks: "a rename in a small estate takes an address in use", file: "internal/provider/engine/plan_guard.go",
		old: `if moving && ix.list != nil {`,
		new: `if moving && ix.spent().pages > 0 {`,
		dir: "internal/provider/engine", tests: []string{"TestRenameInASmallEstate"},
	},
	{
		breaks: "the child of another estate's parent is imported", file: "internal/provider/engine/import.go",
		old: `about, "importing"); d != nil {`,
		new: `about, "importing"); d != nil && s == nil {`,
		dir: "internal/provider/engine", tests: []string{"TestImportOfAnotherEstatesChild"},
	},
	{
		breaks: "a recovery takes an instance's two plans for two instances", file: "internal/provider/engine/walk.go",
		old: `if w.mutated.Load() || w.ReadOnly {`,
		new: `if w.mutated.Load() {`,
		dir: "internal/provider/engine", tests: []string{"TestAReadOnlyWalkPlansAnInstanceTwice"},
	},
	{
		breaks: "a replacement adopts its predecessor", file: "internal/provider/engine/create_decide.go",
		old: `m.isPredecessor = a.want.replacing &&`,
		new: `m.isPredecessor = false &&`,
		dir: "internal/provider/engine", tests: []string{"TestReplacementDoesNotAdoptItsPredecessor"},
	},
	{
		breaks: "a create counts on a name that its holder keeps", file: "internal/provider/engine/create_held.go",
		old: `return !isPlanned || !keeps()`,
		new: `return !isPlanned || !keeps() || true`,
		dir: "internal/provider/engine", tests: []string{"TestInsertIntoACountedList"},
	},
	{
		breaks: "a holder keeps a name that a create counts on", file: "internal/provider/engine/create_held.go",
		old: `ok && keeps() {`,
		new: `ok && keeps() && false {`,
		dir: "internal/provider/engine", tests: []string{"TestInsertIntoACountedList"},
	},
	{
		breaks: "the first of several equal instances gives its address", file: "internal/provider/engine/address_new.go",
		old: `case len(found) == 1:`,
		new: `case len(found) >= 1:`,
		dir: "internal/provider/engine", tests: []string{"TestEqualBlocksAreCreatedOneAtATime"},
	},
	{
		breaks: "an instance in the state counts as new", file: "internal/provider/engine/instances.go",
		old: `return w.stored().at(address) == nil && !w.isImportTarget(address) ||`,
		new: `return true ||`,
		dir: "internal/provider/engine", tests: []string{"TestEqualBlocksAreCreatedOneAtATime"},
	},
	{
		breaks: "ignore_changes hides a rename", file: "internal/provider/engine/address_existing.go",
		old: `if isSet && !u.walk.ignoresAddresses(u.fullName()) {`,
		new: `if isSet {`,
		dir: "internal/provider/engine", tests: []string{"TestIgnoredAddressFollowsARename"},
	},
	{
		breaks: "slots do not bind", file: "internal/provider/engine/create_slots.go",
		old: `if !ok {`,
		new: `if !ok || true {`,
		dir: "internal/provider/engine", tests: []string{"TestSlotsBindAndAddressesFollow"},
	},
	{
		breaks: "a create adopts the resource of a sibling that is being destroyed", file: "internal/provider/engine/create_slots.go",
		old: `return a.isManaged(l) && !slices`,
		new: `return false && a.isManaged(l) && !slices`,
		dir: "internal/provider/engine", tests: []string{"TestPoolKeepsDistinctTagsInAnyOrder"},
	},
	{
		breaks: "a spare member keeps the address of a survivor", file: "internal/provider/engine/create_slots.go",
		old: `tags.Address.Index != c.want.address.Index ||`,
		new: `true ||`,
		dir: "internal/provider/engine", tests: []string{"TestSlotsBindAndAddressesFollow"},
	},
	{
		breaks: "a spare member is left out", file: "internal/provider/engine/create_slots.go",
		old: `if b.size > 0 && index >= b.size {`,
		new: `if false {`,
		dir: "internal/provider/engine", tests: []string{"TestDeletedMemberIsReplacedByASpareOne"},
	},
	{
		breaks: "the members of a pool are retagged after their create", file: "internal/provider/engine/pool.go",
		old: `i != nil && isInBlock(i.tagged, member) {`,
		new: `i != nil && false {`,
		dir: "internal/provider/engine", tests: []string{"TestPoolKeepsDistinctTagsInAnyOrder"},
	},
	{
		breaks: "members that a block picks by index trade places", file: "internal/terraform/configuration/interchangeable.go",
		old: ` && !g.isPickedFrom(n)`,
		new: ``,
		dir: "internal/terraform/configuration", tests: []string{"TestInterchangeable"},
	},
	{
		breaks: "a create overwrites the initial setting of an unknown parent", file: "internal/provider/engine/create_lookup.go",
		old: `(!l.IsInitial || a.want.parentBinding == "")`,
		new: `!l.IsInitial`,
		dir: "internal/provider/engine", tests: []string{"TestInitialSettingIsOverwrittenOnlyUnderAnOwnedParent"},
	},
	{
		breaks: "an update removes an ignored tag", file: "internal/provider/engine/tags.go",
		old: `r.walk.withoutIgnored(prior), l.Tags)`,
		new: `prior, l.Tags)`,
		dir: "internal/provider/engine", tests: []string{"TestIgnoredDefaultTagIsWrittenOnce"},
	},
	{
		breaks: "an import does not read the value of a tag", file: "internal/provider/engine/import.go",
		old: `a, _ = markers.Decode(id)`,
		new: `a = markers.Address{}`,
		dir: "internal/provider/engine", tests: []string{"TestImportByTheValueOfTheTag"},
	},
	{
		breaks: "a denied delete of a route table ends its associations", file: "internal/provider/service/ec2/route_table.go",
		old: `in); !busyDependency(err) {`,
		new: `in); err == nil {`,
		dir: "internal/provider/service/ec2", tests: []string{"TestDeniedDeleteOfATableEndsNoAssociation"},
	},
	{
		breaks: "an attached policy loses its versions", file: "internal/provider/service/iam/policy.go",
		old: `aws.ToInt32(p.PermissionsBoundaryUsageCount) > 0 {`,
		new: `aws.ToInt32(p.PermissionsBoundaryUsageCount) > 1 {`,
		dir: "internal/provider/service/iam", tests: []string{"TestAttachedPolicyKeepsItsVersions"},
	},
}

const staleConformance = "TestConformanceWithStaleReads"
