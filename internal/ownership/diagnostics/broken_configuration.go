package diagnostics

import "github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfcli"

// BrokenConfiguration is for a command that needs the state, which the CLI does not read before the configuration loads.
func BrokenConfiguration(e *tfcli.ConfigurationError) *Diagnostic {
	next := "Correct the error, and run this command again."
	switch {
	case e.NeedsInit:
		next = "Run init to install the modules and providers, and run this command again."
	case e.RepeatsImport:
		next = "Keep one import block for each instance, comment the others out, and run this command again."
	}
	return Error("Configuration does not load", "The CLI stopped at the configuration while "+e.Error(), next)
}
