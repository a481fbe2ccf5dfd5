package runstate

import (
	"archive/zip"
	"bytes"
	"errors"
	"fmt"

	"github.com/vmihailenco/msgpack/v5"

	"github.com/tofu-estate/terraform-provider-estate/internal/lib/input"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/location"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfcli"
)

// Field numbers in the CLIs' planfile.proto. Only Terraform has a state store, which starts like a backend.
const (
	planBackend, planStateStore                  = 13, 29
	backendType, backendConfig, backendWorkspace = 1, 2, 3
)

// Here is place.Here, with the backend of the saved plan if one is being applied. The CLI writes the state there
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
	backend, workspace, err := plannedBackend(r.path(r.here.PlanFile))
	if err == nil {
		return r.here.WithBackend(backend, workspace)
	}
	// The plan is encrypted, or State and Changes report it. Only init can have recorded the backend then.
	recorded, _ := location.ReadBackend(tfcli.DataDir(r.dir)) // place.Here has read it
	if tree, _ := configuration.Load(r.dir, r.here.Tool); tree != nil && lacksBackend(tree, recorded) {
		return r.here.WithUnknownBackend("the backend in the saved plan cannot be read, and init was run with -backend=false")
	}
	return r.here
}

// lacksBackend reports whether the configuration has a backend that init has not recorded, as after -backend=false.
func lacksBackend(tree *configuration.Tree, recorded location.Backend) bool {
	return recorded.Type == "local" && recorded.Config == nil && tree.Root.Backend.Type != ""
}

// plannedBackend reads only the backend of a plan file, so that it does not depend on the changes being understood.
func plannedBackend(path string) (backend location.Backend, workspace string, err error) {
	file, err := input.ReadFile(path, input.MaxState)
	if err != nil {
		return backend, "", err
	}
	archive, err := zip.NewReader(bytes.NewReader(file), int64(len(file)))
	if err != nil {
		return backend, "", err
	}
	plan, err := input.ReadFS(archive, "tfplan", input.MaxState)
	if err != nil {
		return backend, "", err
	}
	var d decoder
	root := d.message(plan)
	if version := root.numbers[planVersion]; version != planFormat {
		return backend, "", fmt.Errorf("format version %d", version)
	}
	stored := d.message(root.last(planBackend))
	if backend.Type = string(stored.last(backendType)); backend.Type == "" {
		if stored = d.message(root.last(planStateStore)); len(stored.last(backendType)) == 0 {
			return backend, "", errors.New("no backend")
		}
		return location.Backend{Type: "local", StateStore: true}, string(stored.last(backendWorkspace)), d.err
	}
	config := d.message(stored.last(backendConfig)).last(valueMsgpack)
	if err = input.CheckMessagePack(config); err == nil {
		err = msgpack.Unmarshal(config, &backend.Config)
	}
	return backend, string(stored.last(backendWorkspace)), errors.Join(err, d.err)
}
