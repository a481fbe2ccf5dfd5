package mutations

// ofInstallation break the rules that keep the stored programs whole.
var ofInstallation = []mutation{
	{
		breaks: "installation: a hard link into the plugin cache stays", section: 17, file: "internal/setup/cache.go",
		old: ` || hasOtherLinks(name)`,
		new: ``,
		dir: "internal/setup", tests: []string{"TestNoOtherProjectCanDamageTheStoredProvider"},
	},
	{
		breaks: "installation: a truncated wrapper is started", section: 17, file: "internal/setup/starter.go",
		old: ` && [ "${size:-%[2]d}" = %[2]d ]`,
		new: ` && [ %[2]d ]`,
		dir: "internal/setup", tests: []string{"TestDamagedProgramNamesItsRepair"},
	},
	{
		breaks: "installation: a copy is stored without being verified", section: 17, file: "internal/setup/cache.go",
		old: `err != nil || got != hash {`,
		new: `err != nil || got == "" {`,
		dir: "internal/setup", tests: []string{"TestProviderThatChangesDuringTheCopyIsNotStored"},
	},
}
