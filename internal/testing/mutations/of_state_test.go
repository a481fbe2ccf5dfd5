package mutations

var ofState = []mutation{
	{
		breaks: "state: an instance is left to its import block", file: "internal/recovery/imported.go",
		old: `r.values.TakeImported(i); len(i.Private) > 0 && !i.Replace`,
		new: `false`,
		dir: "internal/recovery", tests: []string{"TestStateHasWhatImportBlocksName"},
	},
	{
		breaks: "state: an import block's random value outranks the one in AWS", file: "internal/recovery/values/others.go",
		old: `|| s.ForImportBlocks)`,
		new: `|| s != nil)`,
		dir: "internal/recovery", tests: []string{"TestLiveValueOutranksAnImportBlock"},
	},
	{
		breaks: "state: recover takes another owner's resource from an import block", file: "internal/recovery/imported.go",
		old: `f.Tags[markers.AddressKeys[0]] != ""`,
		new: `f.Tags[markers.AddressKeys[0]] == "-"`,
		dir: "internal/recovery", tests: []string{"TestRecoveryTakesOnlyUntaggedImports"},
	},
	{
		breaks: "state: an argument that the first apply needs stays empty", file: "internal/recovery/next_plan.go",
		old: `!done[key] && `,
		new: `done[key] && `,
		dir: "internal/recovery", tests: []string{"TestDeferredHashIsTheDigestInAWS"},
	},
	{
		breaks: "state: a first apply that would fail is not reported", file: "internal/recovery/report/shortcomings.go",
		old: `case len(b.Overlooked[i.Name].Lacking) > 0:`,
		new: `case false:`,
		dir: "internal/recovery", tests: []string{"TestFirstApplyThatWouldFailIsReported"},
	},
	{
		breaks: "state: a key pair gets a key that it does not have", file: "internal/recovery/source/key_pair.go",
		old: `live.State) != otherKey {`,
		new: `live.State) <= otherKey {`,
		dir: "internal/recovery", tests: []string{"TestPublicKeyIsComparedWithTheFingerprint"},
	},
	{
		breaks: "state: a copy can take the resource of its original", file: "internal/recovery/match/facts.go",
		old: `cmp.Or(row.SameARNAs, key.Type)`,
		new: `cmp.Or(key.Type, row.SameARNAs)`,
		dir: "internal/recovery", tests: []string{"TestCopyAndOriginalCannotHaveOneResource"},
	},
	{
		breaks: "variables: an argument in another form counts for the variables", file: "internal/inventory/providerconfig/variables.go",
		old: `case strings.EqualFold(r.Attribute(name), arguments[name]):`,
		new: `case strings.EqualFold(r.Attribute(name), arguments[name]), isOtherForm(arguments[name], r.Attribute(name)):`,
		dir: "internal/inventory/providerconfig", tests: []string{"TestOtherFormsDoNotOutvoteAMisfit"},
	},
}
