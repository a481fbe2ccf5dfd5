package mutations

var ofBackend = []mutation{
	{
		breaks: "backend: a printed command acts on another state", file: "internal/ownership/advice/commands.go",
		old: `[]string{"TF_DATA_DIR", "TF_WORKSPACE"}`,
		new: `[]string{"TF_WORKSPACE"}`,
		dir: "internal/ownership/advice", tests: []string{"TestCommandsSelectTheSameState"},
	},
	{
		breaks: "backend: an unrelated state is merged into the rebuilt one", file: "internal/recovery/backend/related.go",
		old: `case reason != "":`,
		new: `case reason != "" && false:`,
		dir: "internal/recovery/backend", tests: []string{"TestOnlyThisConfigurationsStateIsKept"},
	},
	{
		breaks: "backend: a previous estate's state counts as this one", file: "internal/recovery/backend/related.go",
		old: `slices.Contains(o.Estates, estate)`,
		new: `slices.Contains(slices.Concat(o.Estates, o.PreviousEstates), estate)`,
		dir: "internal/recovery/backend", tests: []string{"TestOnlyThisConfigurationsStateIsKept"},
	},
	{
		breaks: "backend: an old state of this location counts as another environment's", file: "internal/recovery/backend/related.go",
		old: `return owner.IsHere(r.Binding)`,
		new: `return false`,
		dir: "internal/recovery/backend", tests: []string{"TestAnotherEnvironmentsStateIsDropped"},
	},
	{
		breaks: "backend: a failed read counts as a lost state", file: "internal/recovery/backend/inspect.go",
		old: `case o.Given != nil:`,
		new: `case o.Given != nil || err != nil:`,
		dir: "internal/recovery/backend", tests: []string{"TestFailedReadIsNotDamage"},
	},
	{
		breaks: "backend: a write in flight counts as a leftover digest", file: "internal/recovery/backend/inspect.go",
		old: `if second.digest != first.digest ||`,
		new: `if`,
		dir: "internal/recovery/backend", tests: []string{"TestWriteInFlightIsNotDamage"},
	},
	{
		breaks: "backend: recover has the CLI create a missing workspace", file: "internal/recovery/backend/inspect.go",
		old: `case c.missingWorkspace:`,
		new: `case false:`,
		dir: "internal/recovery/backend", tests: []string{"TestMissingWorkspaceIsNotPulled"},
	},
	{
		breaks: "backend: the steps empty a state that was written since", file: "internal/recovery/backend/s3_commands.go",
		old: `arguments := s.objectOptions(s.key, c.etag)`,
		new: `arguments := s.objectOptions(s.key, "")`,
		dir: "internal/recovery/backend", tests: []string{"TestClearingIsConditionalAndRemovesTheDigest"},
	},
	{
		breaks: "backend: a push is forced without a copy", file: "internal/recovery/backend/steps.go",
		old: `s.store.unchanged(s.contents, prefix+stateSuffix) + " && " + `,
		new: ``,
		dir: "internal/recovery/backend", tests: []string{"TestStepsFitTheBackendIfAStateIsGiven"},
	},
	{
		breaks: "backend: a state is pulled with the defaults of its variables", file: "internal/terraform/tfcli/read.go",
		old: ` && rejectedOption.MatchString(err.Error())`,
		new: ``,
		dir: "internal/terraform/tfcli", tests: []string{"TestVariablesAreLeftOutOnlyIfRejected"},
	},
	{
		breaks: "backend: the advice moves another state's resource", file: "internal/recovery/orphans_renamed.go",
		old: `at != "" && !r.Anywhere && !r.Location.Is(at)`,
		new: `at == "-"`,
		dir: "internal/recovery", tests: []string{"TestResourceUnderAnOldAddressIsNamed"},
	},
	{
		breaks: "backend: a backend that needs a check is pushed to", file: "internal/recovery/backend/push.go",
		old: `return f.Kind != Locked`,
		new: `return f.Kind == Unparsable`,
		dir: "internal/recovery/backend", tests: []string{"TestOnlyASoundBackendAcceptsAPush"},
	},
	{
		breaks: "backend: a state that has changed is overwritten", file: "internal/recovery/backend/push.go",
		old: `if !s.isInspected(text) {`,
		new: `if !s.isInspected(text) && false {`,
		dir: "internal/recovery/backend", tests: []string{"TestChangedStateIsNotOverwritten"},
	},
	{
		breaks: "backend: a state is pushed to a workspace that was selected since", file: "internal/recovery/backend/push.go",
		old: `!reflect.DeepEqual(now, s.selection)`,
		new: `now.workspace == ""`,
		dir: "internal/recovery/backend", tests: []string{"TestNothingIsPushedToAnotherSelection"},
	},
	{
		breaks: "backend: a high serial overwrites a concurrent apply", file: "internal/recovery/backend/push.go",
		old: `file.Serial = stored.Serial + 1`,
		new: `file.Serial++`,
		dir: "internal/recovery/backend", tests: []string{"TestPushedSerialFollowsTheStoredOne"},
	},
	{
		breaks: "backend: a push that was lost counts as stored", file: "internal/recovery/backend/push.go",
		old: `case failure == nil && isStored:`,
		new: `case failure == nil:`,
		dir: "internal/recovery/backend", tests: []string{"TestOutcomeOfAPushIsReadBack"},
	},
	{
		breaks: "backend: an encrypted state is saved in the clear", file: "internal/recovery/backend/backup.go",
		old: `case s.mayEncrypt:`,
		new: `case false:`,
		dir: "internal/recovery/backend", tests: []string{"TestPulledStateIsEncryptedBeforeItIsSaved"},
	},
	{
		breaks: "backend: TF_CLI_ARGS forces a push", file: "internal/terraform/tfcli/push.go",
		old: `c.push(ctx, stateEnvironment(), state)`,
		new: `c.push(ctx, os.Environ(), state)`,
		dir: "internal/recovery/backend", tests: []string{"TestPushIsLockedAndNeverForced"},
	},
	{
		breaks: "backend: TF_CLI_ARGS hides changes from the last plan", file: "internal/terraform/tfcli/plan_summary.go",
		old: `environmentWithout("TF_CLI_ARGS")`,
		new: `environmentWithout()`,
		dir: "internal/terraform/tfcli", tests: []string{"TestPlanTakesOnlyVariablesFromTheEnvironment"},
	},
	{
		breaks: "backend: import blocks overwrite a file of the user", file: "internal/command/importreport/blocks_file.go",
		old: `!bytes.HasPrefix(text, []byte(blocksMark))`,
		new: `false`,
		dir: "internal/command/importreport", tests: []string{"TestOnlyOurFileInTheRootModuleTakesBlocks"},
	},
}
