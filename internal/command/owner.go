package command

import (
	"errors"
	"flag"
	"fmt"
	"os"
	"slices"

	"github.com/tofu-estate/terraform-provider-estate/internal/configuration"
	"github.com/tofu-estate/terraform-provider-estate/internal/diagnostics"
	"github.com/tofu-estate/terraform-provider-estate/internal/estates"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/place"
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

// owner returns the estate, with the location of the state that belongs to the root module in dir.
func (o *ownerOptions) owner(dir string) (estates.Owner, error) {
	if o.estate == "" {
		return estates.Owner{}, errors.New("-estate is required; give the name that the provider block or TOFU_ESTATE sets")
	}
	if err := markers.CheckEstate(o.estate); err != nil {
		return estates.Owner{}, fmt.Errorf("-estate: %w", err)
	}
	files, err := os.ReadDir(dir)
	if err != nil {
		return estates.Owner{}, err
	}
	if !slices.ContainsFunc(files, func(f os.DirEntry) bool { return configuration.IsConfiguration(f.Name()) }) {
		return estates.Owner{}, fmt.Errorf("the directory %q has no configuration files, so the state's backend is not "+
			"known; run the command in the root module's directory, or pass that as the last argument", dir)
	}
	here, err := place.In(dir)
	return estates.Owner{Estate: o.estate, Place: here, Anywhere: o.anywhere}, err
}

// checkLocation stops a command that would take a local state for the one that the directory really uses. isNeeded is false if
// it neither writes nor compares a location.
func (in *invocation) checkLocation(isNeeded bool) error {
	_, err := os.Stat(place.DataDir(in.dir))
	if bypassesTerragrunt(in.dir) && (err != nil || containsAny(in.dir, ".terragrunt-cache")) {
		return stop("Directory is a Terragrunt unit",
			"Terragrunt runs the CLI with a backend and provider blocks that this command does not see here. No tags were changed.",
			diagnostics.Advice("In the unit, run it again with the same options and without a pipe", terragruntExec+program+" "+in.name))
	}
	backend, _ := place.ReadBackend(place.DataDir(in.dir)) // place.In reports a failure
	if !isNeeded || backend.Type != "local" || backend.Config != nil || backend.StateStore {
		return nil
	}
	if tree, _ := (&configOptions{}).loadTree(in.dir); tree.Root != nil && !slices.Contains([]string{"", "local"}, tree.Root.Backend.Type) {
		return fmt.Errorf("the backend %q is not initialized, so the location of the state is not known; run init, and then this "+
			"command again", tree.Root.Backend.Type)
	}
	return nil
}
