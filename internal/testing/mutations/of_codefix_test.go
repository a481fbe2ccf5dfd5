package mutations

var ofCodefix = []mutation{
	{
		breaks: "codefix: a difference shows a Helm release's values or a Kubernetes secret", file: "internal/recovery/report/masking.go",
		old: `, IsSecretPlace(m.typeName, at.names):`,
		new: `:`,
		dir: "internal/recovery/report", tests: []string{"TestOtherProvidersShowNoSecret"},
	},
	{
		breaks: "codefix: an edit changes another instance of the block", file: "internal/recovery/codefix/guards.go",
		old: `if !needs[other] && !other.isLeaving() {`,
		new: `if !needs[other] && false {`,
		dir: "internal/recovery/codefix", tests: []string{"TestEditMustSuitEveryInstance"},
	},
	{
		breaks: "codefix: an edit changes a resource that uses the value", file: "internal/recovery/codefix/guards.go",
		old: `if !isIgnored && !slices.Contains(u.by.Changes, u.argument) {`,
		new: `if !isIgnored && false {`,
		dir: "internal/recovery/codefix", tests: []string{"TestEditMustNotChangeADependent"},
	},
	{
		breaks: "codefix: a file outside the root module is edited", file: "internal/recovery/codefix/files.go",
		old: `case !isInside(w.root, f.path):`,
		new: `case false:`,
		dir: "internal/recovery/codefix", tests: []string{"TestOnlyOwnFilesAreEdited"},
	},
	{
		breaks: "codefix: an expression is replaced by a literal", file: "internal/recovery/codefix/edit.go",
		old: `, n.exists() && !n.isLiteral():`,
		new: `:`,
		dir: "internal/recovery/codefix", tests: []string{"TestValuesThatAreNotEdited"},
	},
	{
		breaks: "codefix: a placeholder for a secret is written", file: "internal/recovery/codefix/edit.go",
		old: `case isMasked(live):`,
		new: `case false:`,
		dir: "internal/recovery/codefix", tests: []string{"TestValuesThatAreNotEdited"},
	},
	{
		breaks: "codefix: the diff shows a secret near an edit", file: "internal/recovery/codefix/secrets.go",
		old: `if f.isSensitive || report.MayBeSecret(`,
		new: `if f.isSensitive && report.MayBeSecret(`,
		dir: "internal/recovery/codefix", tests: []string{"TestDiffHasNoSecret"},
	},
	{
		breaks: "codefix: a file that has changed meanwhile is overwritten", file: "internal/recovery/codefix/apply.go",
		old: `} else if !bytes.Equal(text, r.before) {`,
		new: `} else if text == nil {`,
		dir: "internal/recovery/codefix", tests: []string{"TestChangedFileIsNotOverwritten"},
	},
}
