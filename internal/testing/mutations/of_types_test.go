package mutations

var ofTypes = []mutation{
	{
		breaks: "a missing name counts as the empty one", file: "internal/aws/tfvalue/object.go",
		old: `if strings.HasSuffix(name, "=") && IsNull(raw) {`,
		new: `if false {`,
		dir: "internal/discovery", tests: []string{"TestComposedID"},
	},
	{
		breaks: "another resource with the configured ID passes for the listed one", file: "internal/discovery/resolve_deleted.go",
		old: `case f != nil && (c.FromARN || strings.EqualFold(f.ARN, name)):`,
		new: `case f != nil:`,
		dir: "internal/wrapper", tests: []string{"TestListedResourceWithChangedArgumentsIsNotAbsent"},
	},
	{
		breaks: "a listed resource counts as deleted after its name is changed", file: "internal/discovery/resolve_deleted.go",
		old: `err != nil && !imports.Repeats(name, id) {`,
		new: `err != nil && false {`,
		dir: "internal/wrapper", tests: []string{"TestListedResourceWithChangedNameIsNotDeleted"},
	},
	{
		breaks: "an import block gets an ID that the ARN does not confirm", file: "internal/discovery/resolve_id.go",
		old: `config.IDPart); c.Evident {`,
		new: `config.IDPart); c.ID != "" {`,
		dir: "internal/discovery", tests: []string{"TestResolveWithoutProvider"},
	},
}
