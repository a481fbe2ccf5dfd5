package mutations

var ofState = []mutation{
	{
		breaks: "state: an instance is left to its import block", file: "internal/recovery/imported.go",
		old: `			i.takeImportedValue()`,
		new: `			continue`,
		dir: "internal/recovery", tests: []string{"TestStateHasWhatImportBlocksName"},
	},
	{
		breaks: "state: an import block's random value outranks the one in AWS", file: "internal/recovery/others.go",
		old: `(randomTypes[typeName] == nil || r.isForImportBlocks())`,
		new: `(randomTypes[typeName] == nil || r != nil)`,
		dir: "internal/recovery", tests: []string{"TestLiveValueOutranksAnImportBlock"},
	},
	{
		breaks: "state: recover takes another owner's resource from an import block", file: "internal/recovery/imported.go",
		old: `f.Tags[markers.AddressKeys[0]] != ""`,
		new: `f.Tags[markers.AddressKeys[0]] == "-"`,
		dir: "internal/recovery", tests: []string{"TestRecoveryTakesOnlyUntaggedImports"},
	},
	{
		breaks: "state: an argument that the first apply needs stays empty", file: "internal/recovery/first_apply.go",
		old: `!done[key] && !r.isForImportBlocks()`,
		new: `done[key] && !r.isForImportBlocks()`,
		dir: "internal/recovery", tests: []string{"TestDeferredHashIsTheDigestInAWS"},
	},
	{
		breaks: "state: a first apply that would fail is not reported", file: "internal/recovery/shortcomings.go",
		old: `case len(r.next.overlooked[i.name].lacking) > 0:`,
		new: `case len(r.next.overlooked[i.name].lacking) > 9:`,
		dir: "internal/recovery", tests: []string{"TestFirstApplyThatWouldFailIsReported"},
	},
	{
		breaks: "state: a key pair gets a key that it does not have", file: "internal/recovery/key_pair.go",
		old: `live.State) != otherKey {`,
		new: `live.State) <= otherKey {`,
		dir: "internal/recovery", tests: []string{"TestPublicKeyIsComparedWithTheFingerprint"},
	},
	{
		breaks: "state: a copy can take the resource of its original", file: "internal/recovery/resources.go",
		old: `cmp.Or(row.SameARNAs, key.typeName)`,
		new: `cmp.Or(key.typeName, row.SameARNAs)`,
		dir: "internal/recovery", tests: []string{"TestCopyAndOriginalCannotHaveOneResource"},
	},
	{
		breaks: "variables: an argument in another form counts for the variables", file: "internal/inventory/providerconfig/variables.go",
		old: `case strings.EqualFold(r.Attribute(name), arguments[name]):`,
		new: `case strings.EqualFold(r.Attribute(name), arguments[name]), isOtherForm(arguments[name], r.Attribute(name)):`,
		dir: "internal/inventory/providerconfig", tests: []string{"TestOtherFormsDoNotOutvoteAMisfit"},
	},
}
