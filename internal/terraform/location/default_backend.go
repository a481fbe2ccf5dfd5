package location

import "github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfcli"

// HasDefaultBackend reports whether init has recorded no backend in a root module's directory.
func HasDefaultBackend(dir string) bool {
	backend, _ := ReadBackend(tfcli.DataDir(dir)) // In reports a failure
	return backend.Type == "local" && backend.Config == nil && !backend.StateStore
}
