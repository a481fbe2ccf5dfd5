package wrapper

import (
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfstate"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/conformance"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/fakeaws"
)

// RecoverDriver is the conformance driver, with what a test outside this package needs to run recover beside it. Package
// recovery imports this one.
type RecoverDriver struct{ wrappedDriver }

func NewRecoverDriver(t *testing.T) RecoverDriver {
	return RecoverDriver{wrappedDriver{newWorkdir(t, ""), conformanceTypes}}
}

func (d RecoverDriver) Account() *fakeaws.Account { return d.aws }

// Source returns the configuration as the content of a file.
func (d RecoverDriver) Source(c conformance.Config) string { return d.configured(c, nil).source() }

func (RecoverDriver) Objects(s conformance.State) []tfstate.Object {
	state, _ := s.(cliState)
	return state
}

func (RecoverDriver) State(objects []tfstate.Object) conformance.State { return cliState(objects) }

func (d RecoverDriver) ImportAt(c conformance.Config, s conformance.State, address, id string) conformance.Result {
	return d.command(c, s, func(w *workdir) *cliResult { return w.importResource(address, id) })
}
