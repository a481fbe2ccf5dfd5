package runstate

import (
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/location"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfcli"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfplan"
)

// Here is location.Here, with the backend of the saved plan if one is being applied. The CLI writes the state there
// however the directory was initialized.
func Here() (location.Location, error) {
	here, err := location.Here()
	if err != nil {
		return here, err
	}
	return Open(".", here).location(), nil
}

func (r *Run) location() location.Location {
	if !r.here.Saved {
		return r.here
	}
	if file, err := tfplan.ReadFile(r.path(r.here.PlanFile)); err == nil {
		if backend, workspace, err := file.Backend(); err == nil {
			return r.here.WithBackend(backend, workspace)
		}
	}
	// The plan is encrypted, or State and Changes report it. Only init can have recorded the backend then.
	recorded, _ := location.ReadBackend(tfcli.DataDir(r.dir)) // location.Here has read it
	if tree, _ := configuration.Load(r.dir, r.here.Tool); tree != nil && lacksBackend(tree, recorded) {
		return r.here.WithUnknownBackend("the backend in the saved plan cannot be read, and init was run with -backend=false")
	}
	return r.here
}

// lacksBackend reports whether the configuration has a backend that init has not recorded, as after -backend=false.
func lacksBackend(tree *configuration.Tree, recorded location.Backend) bool {
	return recorded.Type == "local" && recorded.Config == nil && tree.Root.Backend.Type != ""
}
