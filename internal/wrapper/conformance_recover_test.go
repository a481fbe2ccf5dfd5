package wrapper_test

import (
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfcli"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfstate"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/conformance"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/fakeaws"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/fakecli"
	"github.com/tofu-estate/terraform-provider-estate/internal/wrapper"
)

// The wrapper creates the resources, recover rebuilds the state, and the wrapper goes on from that.
func TestConformanceOfRecover(t *testing.T) {
	conformance.RunRecover(t, func(t *testing.T) conformance.Recoverer { return recoverer{wrapper.NewRecoverDriver(t), t} })
}

type recoverer struct {
	wrapper.RecoverDriver
	t *testing.T
}

func (d recoverer) check(err error) {
	d.t.Helper()
	if err != nil {
		d.t.Fatal(err)
	}
}

func (d recoverer) Recover(c conformance.Config, s conformance.State, output conformance.Output) conformance.Result {
	dir := d.t.TempDir()
	d.check(os.WriteFile(filepath.Join(dir, "main.tf"), []byte(d.Source(c)), 0o600))
	owner := ownership.Owner{Estate: c.Estate, Location: c.Location, Anywhere: c.OnExisting == "adopt"}
	before, route := len(d.Account().Journal), d.rebuildState
	if output == conformance.ImportBlocks {
		route = d.importBlocks
	}
	result := route(dir, owner, c, s)
	result.Instances, result.OtherWrites = len(d.Objects(result.State)), len(d.Account().Journal)-before
	return result
}

func (d recoverer) rebuildState(dir string, owner ownership.Owner, _ conformance.Config, s conformance.State) conformance.Result {
	prior := &tfstate.File{Header: tfstate.Header{Version: 4}}
	for _, o := range d.Objects(s) {
		raw := tfstate.RawObject{Object: o, Provider: `provider["hashicorp/aws"]`, Fields: tfstate.Fields{"attributes": o.Attributes}}
		raw.Fields.Set("private", o.Private)
		prior.Objects = append(prior.Objects, raw)
	}
	text, err := prior.Encode()
	d.check(err)
	result, err := recovery.Run(d.t.Context(), recovery.Options{
		CLI: new(fakecli.CLI).WithPlans().In(dir), Owner: owner, Prior: text, Environment: fakeaws.Environment{Account: d.Account()},
	})
	d.check(err)
	state, err := tfstate.Parse(result.State)
	d.check(err)
	// The model of Terraform takes the order of a state for that of creation, and destroys in reverse.
	slices.SortStableFunc(state.Objects, func(a, b tfstate.Object) int { return strings.Compare(a.Address.Type, b.Address.Type) })
	return conformance.Result{State: d.State(state.Objects)}
}

func (d recoverer) importBlocks(dir string, owner ownership.Owner, c conformance.Config, s conformance.State) conformance.Result {
	tree, diags := configuration.Load(dir, tfcli.OpenTofu)
	d.check(errors.Join(diags.Errs()...))
	search, err := recovery.NewImportSearch(d.t.Context(), recovery.ImportOptions{
		Owner: owner, PreviousEstates: c.PreviousEstates, Prior: &tfstate.State{Objects: d.Objects(s)},
		Tree: tree, Evaluation: configuration.Evaluate(tree, configuration.Options{}),
		List: fakeaws.Environment{Account: d.Account()}.OpenAndList,
	})
	d.check(err)
	imports, err := search.Find(d.t.Context())
	d.check(err)
	result := conformance.Result{State: s}
	for _, i := range imports {
		if i.ID != "" && result.Errors == "" {
			result = d.ImportAt(c, result.State, i.Address, i.ID)
		}
	}
	return result
}
