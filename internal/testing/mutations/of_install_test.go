package mutations

var ofInstall = []mutation{
	{
		breaks: "installation: a hard link into the plugin cache stays", file: "internal/install/cache.go",
		old: ` || hasOtherLinks(name)`,
		new: ``,
		dir: "internal/install", tests: []string{"TestNoOtherProjectCanDamageTheStoredProvider"},
	},
	{
		breaks: "installation: a truncated wrapper is started", file: "internal/install/starter.go",
		old: ` && [ "${size:-%[2]d}" = %[2]d ]`,
		new: ` && [ %[2]d ]`,
		dir: "internal/install", tests: []string{"TestDamagedProgramNamesItsRepair"},
	},
	{
		breaks: "installation: a copy is stored without being verified", file: "internal/install/cache.go",
		old: `err != nil || got != hash {`,
		new: `err != nil || got == "" {`,
		dir: "internal/install", tests: []string{"TestProviderThatChangesDuringTheCopyIsNotStored"},
	},
}
