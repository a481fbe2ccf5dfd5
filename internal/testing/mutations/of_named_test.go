package mutations

var ofNamed = []mutation{
	{
		breaks: "a resource with another name than the configured one is taken", file: "internal/recovery/source/named.go",
		old: `case !name.IsOf(live.State):`,
		new: `case !name.IsOf(live.State) && false:`,
		dir: "internal/recovery", tests: []string{"TestNamedReadMustProveTheName"},
	},
	{
		breaks: "a failed read by name counts as absence", file: "internal/recovery/source/named.go",
		old: `return nil, s.unreadable(name, err)`,
		new: `return nil, problem.NoResource(i.Address.Type, "")`,
		dir: "internal/recovery", tests: []string{"TestNamedReadMustProveTheName"},
	},
	{
		breaks: "a part of a placeholder is sent as a name", file: "internal/recovery/source/named.go",
		old: `slices.Contains(i.MaskedNamePaths, path) ||`,
		new: `path == "" ||`,
		dir: "internal/recovery", tests: []string{"TestRandomValueFromANamedResource"},
	},
	{
		breaks: "a placeholder is sent as a name through another resource", file: "internal/terraform/configuration/references.go",
		old: `|| s.Attribute == name {`,
		new: `{`,
		dir: "internal/recovery", tests: []string{"TestNoPartOfAPlaceholderIsSentAsAName"},
	},
	{
		breaks: "a name waits for a value behind a found resource", file: "internal/recovery/graph/uses.go",
		old: `path, g.hasLiveValues)`,
		new: `path, nil)`,
		dir: "internal/recovery", tests: []string{"TestNameDoesNotWaitForAValueBehindAFoundResource"},
	},
	{
		breaks: "a provider is configured with a placeholder", file: "internal/recovery/source/named.go",
		old: `if len(s.fetcher.Placeholders) == 0 {`,
		new: `if len(s.fetcher.Placeholders) >= 0 {`,
		dir: "internal/recovery", tests: []string{"TestNoPlaceholderReachesAProviderBlock"},
	},
	{
		breaks: "a named resource of another state is taken", file: "internal/recovery/source/states.go",
		old: `if live == "" || stored.incarnation == "" || live == stored.incarnation {`,
		new: `if live != "" && live == stored.incarnation {`,
		dir: "internal/recovery", tests: []string{"TestNamedResourceHasOneOwner"},
	},
	{
		breaks: "a named resource is taken although the next plan destroys it", file: "internal/recovery/source/named.go",
		old: `if p := s.heldByPrior(i, name, f); p != nil {`,
		new: `if p := s.heldByPrior(i, name, f); p != nil && false {`,
		dir: "internal/recovery", tests: []string{"TestNamedResourceHasOneOwner"},
	},
	{
		breaks: "each instance waits for an unreachable server", file: "internal/recovery/source/named_read.go",
		old: `if outage := s.outage.Load(); outage != nil {`,
		new: `if outage := s.outage.Load(); outage != nil && false {`,
		dir: "internal/recovery", tests: []string{"TestUnreachableServerIsTriedOnce"},
	},
	{
		breaks: "a release with other values is taken as equal", file: "internal/recovery/named/helm_restore.go",
		old: `|| !reflect.DeepEqual(expected, live) {`,
		new: `|| !reflect.DeepEqual(live, live) {`,
		dir: "internal/recovery/named", tests: []string{"TestChangedReleaseGetsTheLiveValues"},
	},
	{
		breaks: "a release of another chart is taken as equal", file: "internal/recovery/named/helm_restore.go",
		old: `name != "" && name != imported.GetString("chart")`,
		new: `name == "?"`,
		dir: "internal/recovery/named", tests: []string{"TestChangedReleaseGetsTheLiveValues"},
	},
	{
		breaks: "an ephemeral password of a release is replaced", file: "internal/recovery/named/helm_restore.go",
		old: `exists && c.IsEphemeral(helmSetWriteOnly)`,
		new: `exists && false`,
		dir: "internal/recovery/named", tests: []string{"TestUnchangedReleaseKeepsItsArguments"},
	},
	{
		breaks: "a value of set_sensitive is stored in values", file: "internal/recovery/named/helm_correct.go",
		old: `public := withoutPaths(storable, entryPaths(sensitive))`,
		new: `public := storable`,
		dir: "internal/recovery/named", tests: []string{"TestChangedReleaseKeepsSecretsSensitive"},
	},
	{
		breaks: "a value of set_wo is stored", file: "internal/recovery/named/helm_correct.go",
		old: `withoutPaths(live, slices.Concat(writeOnly, hidden))`,
		new: `withoutPaths(live, hidden)`,
		dir: "internal/recovery/named", tests: []string{"TestChangedReleaseKeepsSecretsSensitive"},
	},
	{
		breaks: "a denial that names a missing role counts as absence", file: "internal/recovery/named/kubernetes.go",
		old: `( from Kubernetes| from API| import policy "[^"]+"):?`,
		new: `( from Kubernetes| from API| import policy "[^"]+").*`,
		dir: "internal/recovery/named", tests: []string{"TestOnlyAMissingKubernetesObjectIsAbsent"},
	},
	{
		breaks: "an object with an owner is taken", file: "internal/recovery/named/kubernetes_owners.go",
		old: `if !isConfigured {`,
		new: `if !isConfigured && false {`,
		dir: "internal/recovery/named", tests: []string{"TestKubernetesManagers"},
	},
	{
		breaks: "an object is taken although its owners cannot be read", file: "internal/recovery/source/named_owners.go",
		old: "if err == nil {\n\t\tf.Whole",
		new: "if err == nil || whole == nil {\n\t\tf.Whole",
		dir: "internal/recovery/source", tests: []string{"TestUncheckedKubernetesObjectIsNeitherTakenNorAbsent"},
	},
	{
		breaks: "all secrets of a namespace are read", file: "internal/recovery/named/kubernetes_owners.go",
		old: `n.Parts["kind"] == "Secret"`,
		new: `n.Parts["kind"] == ""`,
		dir: "internal/recovery/source", tests: []string{"TestEachKubernetesObjectIsCheckedForAnOwner"},
	},
	{
		breaks: "a write-only value of a secret is stored", file: "internal/recovery/named/kubernetes_restore.go",
		old: `seed["data"] = tfvalue.Null`,
		new: `seed["unused"] = tfvalue.Null`,
		dir: "internal/recovery/named", tests: []string{"TestKubernetesRestoreHidesNoDifference"},
	},
	{
		breaks: "a state without a manifest replaces its object", file: "internal/recovery/named/kubernetes_manifest.go",
		old: `manifest = withLiveValues(manifest, live["object"])`,
		new: `manifest = cty.NullVal(manifest.Type())`,
		dir: "internal/recovery/named", tests: []string{"TestKubernetesRestoreHidesNoDifference"},
	},
	{
		breaks: "a failed refresh of a release counts as absence", file: "internal/recovery/source/named_read.go",
		old: `return nil, errHiddenFailure`,
		new: `return nil, nil`,
		dir: "internal/recovery", tests: []string{"TestOnlyAnImportShowsThatAReleaseIsAbsent"},
	},
	{
		breaks: "two provider blocks take one object", file: "internal/recovery/source/named_claims.go",
		old: `return firstSeen(uid, server)`,
		new: `return server`,
		dir: "internal/recovery/source", tests: []string{"TestTwoProviderBlocksMayHaveOneServer"},
	},
	{
		breaks: "two kubeconfig contexts take one release", file: "internal/recovery/source/named_claims.go",
		old: `location.Cluster(settings, s.Dir)`,
		new: `location.Cluster(settings, "")`,
		dir: "internal/recovery/source", tests: []string{"TestTwoProviderBlocksMayHaveOneServer"},
	},
	{
		breaks: "a wrong address makes an object absent", file: "internal/recovery/source/named.go",
		old: `if err := s.checkServer(ctx, typeName); err != nil {`,
		new: `if err := s.checkServer(ctx, typeName); err != nil && false {`,
		dir: "internal/recovery/source", tests: []string{"TestUncheckedKubernetesObjectIsNeitherTakenNorAbsent"},
	},
	{
		breaks: "a release of another chart is not doubted", file: "internal/recovery/named/table.go",
		old: `doubt: otherChart, `,
		new: ``,
		dir: "internal/recovery/named", tests: []string{"TestReleaseOfAnotherChartIsDoubted"},
	},
	{
		breaks: "the resource of an import block is looked up by its name", file: "internal/recovery/resources.go",
		old: `		return i.Method() == match.ByArguments
`,
		new: `		return true
`,
		dir: "internal/recovery", tests: []string{"TestRandomValueFromTheResourceOfAnImportBlock"},
	},
	{
		breaks: "a name waits for a value that it does not use", file: "internal/recovery/source/named.go",
		old: `!slices.Contains(i.PlainNames, text) && s.mayHavePlaceholder(`,
		new: `s.mayHavePlaceholder(`,
		dir: "internal/recovery", tests: []string{"TestNameDoesNotWaitForAValueThatItLacks"},
	},
}
