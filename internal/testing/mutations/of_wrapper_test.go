package mutations

const wrapperDir = "internal/wrapper"

// ofWrapper break the guarantees of the wrapper. Their tests run in process, against a fake of hashicorp/aws.
var ofWrapper = []mutation{
	// Transparent.
	{
		breaks: "wrapper: a tag update is planned although dependents react to it", section: 14, file: wrapperDir + "/plan_tags.go",
		old: `!updates && !p.place.Test {`,
		new: `false {`,
		dir: wrapperDir, tests: []string{"TestTagUpdateNeverCascades"},
	},
	{
		breaks: "wrapper: tags are written by an update that has side effects", section: 14, file: wrapperDir + "/tags.go",
		old: `!rules.PlainUpdate {`,
		new: `!rules.PlainUpdate && !rules.DirectOnly {`,
		dir: wrapperDir, tests: []string{"TestProtectionChangesOnlyTags", "TestRandomSequences"},
	},
	{
		breaks: "wrapper: the plan after mark is not empty", section: 14, file: wrapperDir + "/server_ReadResource.go",
		old: `w.acceptTags(in.TypeName, now, &n, added)`,
		new: ``,
		dir: wrapperDir, tests: []string{"TestPlanAfterMarkIsEmpty"},
	},
	{
		breaks: "wrapper: ownership tags exceed the tag limit", section: 14, file: wrapperDir + "/tags.go",
		old: `tagrules.Refusal(typeName, o.TagCount(),`,
		new: `tagrules.Refusal(typeName, 0,`,
		dir: wrapperDir, tests: []string{"TestResourcesThatCannotTakeTags"},
	},
	{
		breaks: "wrapper: refused tags fail a create", section: 14, file: wrapperDir + "/apply_create.go",
		old: `tagErrorText.MatchString(cause)`,
		new: `false`,
		dir: wrapperDir, tests: []string{"TestTagsThatAWSDoesNotKeep"},
	},
	{
		breaks: "wrapper: excluded resources are tagged", section: 14, file: wrapperDir + "/tags.go",
		old: `return covers(w.Excluded, typeName, addresses)`,
		new: `return false`,
		dir: wrapperDir, tests: []string{"TestExclusions"},
	},
	{
		breaks: "wrapper: an RPC with resource values is forwarded", section: 14, file: wrapperDir + "/server.go",
		old: `"GenerateResourceConfig":`,
		new: `"Other":`,
		dir: wrapperDir, tests: []string{"TestEveryRPCIsTranslatedOrSafeToForward"},
	},

	// Recovery changes nothing.
	{
		breaks: "wrapper: an adoption disregards ignore_changes", section: 14, file: wrapperDir + "/lookup.go",
		old: `range blocks {`,
		new: `range blocks[:0] {`,
		dir: wrapperDir, tests: []string{"TestRecoveryHonoursIgnoreChanges"},
	},
	{
		breaks: "wrapper: an adoption resends what cannot be read", section: 14, file: "internal/discovery/resolve_compare.go",
		old: `if !same {`,
		new: `if !same || true {`,
		dir: wrapperDir, tests: []string{"TestRecoveryKeepsWriteOnlyValues", "TestRandomSequences"},
	},
	{
		breaks: "wrapper: an unchanged replace path prevents an adoption", section: 14, file: "internal/aws/upstream/diff.go",
		old: ` && !Equivalent(valueAt(prior, path), valueAt(planned, path))`,
		new: ``,
		dir: wrapperDir, tests: []string{"TestRecoveryWritesOnlyTags"},
	},
	{
		breaks: "wrapper: an adoption changes what the plan did not name", section: 14, file: wrapperDir + "/apply_adopt.go",
		old: `len(m.Replaces)+len(unplanned) > 0`,
		new: `len(m.Replaces) > 0`,
		dir: wrapperDir, tests: []string{"TestAdoptionMakesNoUnplannedChange"},
	},
	{
		breaks: "wrapper: a resource is looked for in the provider's region", section: 14, file: wrapperDir + "/plan_create.go",
		old: `region: w.resolver.RegionOf(config)`,
		new: `region: ""`,
		dir: wrapperDir, tests: []string{"TestRecoveryWritesOnlyTags"},
	},

	// Fail closed.
	{
		breaks: "wrapper: a resource that has lost its tags is created again", section: 14,
		file: wrapperDir + "/plan_create_taggable.go",
		old:  `if len(matching) > 0 {`,
		new:  `if len(matching) > 9 {`,
		dir:  wrapperDir, tests: []string{"TestRecoveryOfAResourceWithoutItsTags"},
	},
	{
		breaks: "wrapper: an inconclusive lookup counts as absence", section: 14, file: wrapperDir + "/recovery.go",
		old: `return c.stop("it may exist already: " + doubt.Error())`,
		new: `return outcome{}`,
		dir: wrapperDir, tests: []string{"TestFailedLookupIsNotAbsence"},
	},
	{
		breaks: "wrapper: an inconclusive lookup blocks a healthy estate", section: 14, file: wrapperDir + "/recovery.go",
		old: `if !c.recovering() {`,
		new: `if false {`,
		dir: wrapperDir, tests: []string{"TestHealthyEstateIsNeverStopped"},
	},
	{
		breaks: "wrapper: a new random value overwrites a secret", section: 14, file: wrapperDir + "/plan_create.go",
		old: `c.checkAdoption(result.adopt); problem != nil`,
		new: `c.checkAdoption(result.adopt); false`,
		dir: wrapperDir, tests: []string{"TestRecoveryStopsWithAWayOn"},
	},
	{
		breaks: "wrapper: identical instances are created again", section: 14, file: wrapperDir + "/orphans.go",
		old: `if len(commands) == 0 {`,
		new: `if true {`,
		dir: wrapperDir, tests: []string{"TestRecoveryStopsWithAWayOn"},
	},
	{
		breaks: "wrapper: a recovery creates a second access key", section: 14, file: wrapperDir + "/plan_create_untaggable.go",
		old: `case row.Secret && recovering:`,
		new: `case false:`,
		dir: wrapperDir, tests: []string{"TestRecoveryStopsWithAWayOn", "TestRandomSequences"},
	},
	{
		breaks: "wrapper: a recovery begun with -target is forgotten", section: 14, file: wrapperDir + "/apply_adopt.go",
		old: `a.private.Recovery = c.newRecovery()`,
		new: ``,
		dir: wrapperDir, tests: []string{"TestRecoveryBegunWithTarget"},
	},
	{
		breaks: "wrapper: an interrupted create is forgotten", section: 14, file: wrapperDir + "/apply_create.go",
		old: `err = c.place.Memory.Begin(key, binding)`,
		new: ``,
		dir: wrapperDir, tests: []string{"TestInterruptedCreateIsEvidence"},
	},

	// The fence covers everything.
	{
		breaks: "wrapper: a state without bindings accepts that of an adoption", section: 14, file: wrapperDir + "/managed.go",
		old: `binding = markers.NewTakeover(w.place.ID)`,
		new: ``,
		dir: wrapperDir, tests: []string{"TestOldStateWithoutBindingsDestroysNothing"},
	},
	{
		breaks: "wrapper: the apply trusts the tags that the plan saw", section: 14, file: wrapperDir + "/guard.go",
		old: `a.recordSeen(typeName, a.prior, a.priorAdded, &a.private, live.Tags)`,
		new: ``,
		dir: wrapperDir, tests: []string{"TestFenceIsCheckedAgainByTheApply"},
	},
	{
		breaks: "wrapper: an old state destroys the children of a fenced parent", section: 14, file: wrapperDir + "/guard.go",
		old: `return a.forget(diagnostics.Forgotten(a.about, p.owner(), ""))`,
		new: `return nil`,
		dir: wrapperDir, tests: []string{"TestOldStateDestroysNothing"},
	},
	{
		breaks: "wrapper: an adoption leaves the old state in control", section: 14, file: wrapperDir + "/apply_adopt.go",
		old: `binding = c.newBinding(binding)`,
		new: ``,
		dir: wrapperDir, tests: []string{"TestOldStateChangesNothing"},
	},
	{
		breaks: "wrapper: a create overwrites another owner's resource by name", section: 14, file: wrapperDir + "/plan_create_taggable.go",
		old: `return c.decideOccupied(ctx, f)`,
		new: `return outcome{}`,
		dir: wrapperDir, tests: []string{"TestCreateOverwritesNothingOfAnotherOwner", "TestRandomSequences"},
	},
	{
		breaks: "wrapper: a create overwrites another owner's child", section: 14, file: wrapperDir + "/plan_create_untaggable.go",
		old: `return outcome{diagnostic: diagnostics.WouldOverwrite(about, conflict)}`,
		new: `return outcome{}`,
		dir: wrapperDir, tests: []string{"TestCreateOverwritesNothingOfAnotherOwner"},
	},
	{
		breaks: "wrapper: a test applies what its plan refused", section: 14, file: wrapperDir + "/apply_create.go",
		old: `len(a.private.Error) > 0`,
		new: `false`,
		dir: wrapperDir, tests: []string{"TestTestCommandSparesExistingResources"},
	},
	{
		breaks: "wrapper: a migrated state does not fence the old one", section: 14, file: wrapperDir + "/plan_tags.go",
		old: `p.relocated(binding)`,
		new: `binding`,
		dir: wrapperDir, tests: []string{"TestMigratedStateFencesTheOldOne"},
	},

	// Pipelines.
	{
		breaks: "wrapper: an outdated each.value decides an address", section: 14, file: "internal/terraform/configuration/memo.go",
		old: `i.e.use(i.memo[block+expansionSuffix])`,
		new: ``,
		dir: "internal/wrapper/addressing", tests: []string{"TestRefreshedViewEqualsANewOne"},
	},
	{
		breaks: "wrapper: an outdated error hides all instances", section: 14, file: "internal/terraform/configuration/memo.go",
		old: `return !e.incomplete`,
		new: `return true`,
		dir: "internal/wrapper/addressing", tests: []string{"TestRefreshedViewEqualsANewOne"},
	},
	{
		breaks: "wrapper: an outdated value of another process is kept", section: 14, file: "internal/wrapper/addressing/record.go",
		old: `strings.CutPrefix(key, recordedPrefix); ok`,
		new: `strings.CutPrefix(key, recordedPrefix); ok && false`,
		dir: "internal/wrapper/addressing", tests: []string{"TestValueOfAnotherProcessLocatesAnInstance"},
	},
	{
		breaks: "wrapper: an outdated value restarts the evaluation", section: 14, file: "internal/wrapper/addressing/view.go",
		old: `!v.evaluation.Forget(address)`,
		new: `address != ""`,
		dir: "internal/wrapper/addressing", tests: []string{"TestApplyEvaluatesEachInstanceAFewTimes"},
	},
	{
		breaks: "wrapper: a saved plan loses addresses", section: 14, file: "internal/wrapper/addressing/record.go",
		old: `o = l.fromSavedPlan(r.Mode, address)`,
		new: ``,
		dir: wrapperDir, tests: []string{"TestSavedPlanInAFreshCheckout"},
	},
	{
		breaks: "wrapper: a saved plan loses its decisions", section: 14, file: wrapperDir + "/handoff.go",
		old: `After, Intent: n}`,
		new: `After, Intent: ownership.Intent{Target: n.Target}}`,
		dir: wrapperDir, tests: []string{"TestAdoptionMakesNoUnplannedChange"},
	},

	// Values, addresses and slots.
	{
		breaks: "wrapper: an undecodable value passes for null", section: 14, file: wrapperDir + "/server.go",
		old: `return upstream.Validate(in)`,
		new: `return nil`,
		dir: wrapperDir, tests: []string{"TestUndecodablePlanIsNotADestroy"},
	},
	{
		breaks: "wrapper: a dependency without tags is created again", section: 14, file: wrapperDir + "/recovery.go",
		old: `case newSource != "" &&`,
		new: `case false &&`,
		dir: wrapperDir, tests: []string{"TestRecoveryStopsAtDependencyThatLostItsTags"},
	},
	{
		breaks: "wrapper: a create interrupted before its tags is repeated", section: 14, file: wrapperDir + "/plan_create_taggable.go",
		old: `range l.Untagged {`,
		new: `range l.Untagged[:0] {`,
		dir: wrapperDir, tests: []string{"TestCreateInterruptedBeforeItsTags"},
	},
	{
		breaks: "wrapper: another state's tags count as inherited", section: 14, file: wrapperDir + "/verify.go",
		old: `w.ownsBinding(live.Binding)`,
		new: `true`,
		dir: wrapperDir, tests: []string{"TestInheritedTags"},
	},
	{
		breaks: "wrapper: inference overrules the state", section: 14, file: wrapperDir + "/address.go",
		old: `!exact.IsZero()`,
		new: `false`,
		dir: wrapperDir, tests: []string{"TestStateCorrectsAWrongInference"},
	},
	{
		breaks: "wrapper: an apply does not report missing addresses", section: 14, file: wrapperDir + "/address.go",
		old: `if unfitForTag ||`,
		new: `if !unfitForTag ||`,
		dir: wrapperDir, tests: []string{"TestApplySaysOnceThatAddressesNeedMark"},
	},
	{
		breaks: "wrapper: a slot is held twice", section: 14, file: wrapperDir + "/slots.go",
		old: `!freed && other != binding`,
		new: `!freed && false`,
		dir: wrapperDir, tests: []string{"TestSlotIsNeverHeldTwice"},
	},
	{
		breaks: "wrapper: another alias's new resource stops a first apply", section: 14, file: wrapperDir + "/managed.go",
		old: `w.syncFacts()`,
		new: ``,
		dir: wrapperDir, tests: []string{"TestCreateByAnotherProviderProcessIsNoOrphan"},
	},
}
