package command

import (
	"errors"
	"flag"
	"fmt"
	"os"
	"slices"

	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/diagnostics"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/location"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/terragrunt"
)

const anywhereHelp = "Include resources that are tagged with another backend or workspace. " +
	"Use this only if that state was moved here or no longer exists."

// ownerOptions select the estate and the state that a command acts for.
type ownerOptions struct {
	estate, state string
	anywhere      bool
}

func (o *ownerOptions) register(flags *flag.FlagSet) {
	flags.StringVar(&o.estate, "estate", "", "`NAME` of the estate, such as platform-prod. Required.")
	flags.StringVar(&o.state, "state", "", stateHelp)
	flags.BoolVar(&o.anywhere, "anywhere", false, anywhereHelp)
}

// owner returns the estate, with the location of the state that belongs to the root module.
func (o *ownerOptions) owner(in *invocation) (ownership.Owner, error) {
	dir := in.dir
	if o.estate == "" {
		return ownership.Owner{}, errors.New("-estate is required; give the name that the provider block or TOFU_ESTATE sets")
	}
	if err := markers.CheckEstate(o.estate); err != nil {
		return ownership.Owner{}, fmt.Errorf("-estate: %w", err)
	}
	files, err := os.ReadDir(dir)
	if err != nil {
		return ownership.Owner{}, err
	}
	if !slices.ContainsFunc(files, func(f os.DirEntry) bool { return configuration.IsConfiguration(f.Name()) }) {
		if err := in.checkUnit(); err != nil {
			return ownership.Owner{}, err
		}
		return ownership.Owner{}, fmt.Errorf("the directory %q has no configuration files, so the state's backend is not "+
			"known; run the command in the root module's directory, or pass that as the last argument", dir)
	}
	here, err := location.In(dir)
	return ownership.Owner{Estate: o.estate, Location: here, Anywhere: o.anywhere}, err
}

// checkUnit stops a command that needs the backend in a Terragrunt unit that does not have it.
func (in *invocation) checkUnit() error {
	if terragrunt.Inspect(in.dir) != terragrunt.UnitWithoutBackend {
		return nil
	}
	return diagnostics.TerragruntUnit(
		"Terragrunt runs the CLI with a backend and provider blocks that this command does not see here. Nothing was changed.",
		in.typed().UnderTerragrunt("Run it through Terragrunt, without a pipe"))
}

// checkLocation returns an error if a command would take a local state for the one that the directory really uses.
func (in *invocation) checkLocation() error {
	if err := in.checkUnit(); err != nil {
		return err
	}
	if !location.HasDefaultBackend(in.dir) {
		return nil
	}
	if tree, _ := (&configOptions{}).loadTree(in.dir); tree.Root != nil && !slices.Contains([]string{"", "local"}, tree.Root.Backend.Type) {
		return fmt.Errorf("the backend %q is not initialized, so the location of the state is not known; run init, and then this "+
			"command again", tree.Root.Backend.Type)
	}
	return nil
}
