package declarations

import (
	"path/filepath"

	"github.com/hashicorp/hcl/v2"

	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration"
)

// OverrideFile is the name of the file to which stamp -override writes the addresses of a module.
const OverrideFile = "estate_override.tf"

const (
	stampInPlace  = "terraform-provider-estate stamp -write"
	stampOverride = "terraform-provider-estate stamp -override -write"
)

// stampCommand returns the form of stamp that writes addresses where the configuration keeps them.
func stampCommand(tree *configuration.Tree) string {
	command := stampInPlace
	tree.Root.Walk(func(m *configuration.Module) {
		if !m.IsFetched && tree.Files[filepath.Join(m.Dir, OverrideFile)] != nil {
			command = stampOverride
		}
	})
	return command
}

// StaleOverrides reports the blocks of OverrideFile whose originals were renamed or removed. The CLIs reject them.
func StaleOverrides(tree *configuration.Tree) hcl.Diagnostics {
	var found configuration.Findings
	tree.Root.Walk(func(m *configuration.Module) {
		for _, at := range m.UnmatchedOverrides {
			if !m.IsFetched && filepath.Base(at.Filename) == OverrideFile {
				found.Add(&hcl.Diagnostic{
					Severity: hcl.DiagError, Summary: "Override file is out of date", Subject: &at,
					Detail: "The original of this block was renamed or removed. Without a moved block, the next apply replaces what was " +
						"renamed. To write the file again, run: " + stampOverride,
				})
			}
		}
	})
	return found.All
}

// explainOverrides adds the command to run to the general error about each stale block of OverrideFile.
func explainOverrides(tree *configuration.Tree, diags hcl.Diagnostics) {
	for _, stale := range StaleOverrides(tree) {
		for _, d := range diags {
			if d.Subject != nil && *d.Subject == *stale.Subject {
				d.Detail = stale.Detail
			}
		}
	}
}
