package command

import (
	"crypto/sha256"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/command/interview"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/addrs"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfcli"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfstate"
)

// keptAnswers are the answers for one backend and workspace. They are in the data directory, which is not committed.
type keptAnswers struct {
	*interview.Kept
	path string
	// deployment is a digest of what selects the deployment, apart from the backend.
	deployment string
	// hasResources is set if the state had any at the start of the run.
	hasResources bool
}

func loadAnswers(o recovery.Options, location string) (_ *keptAnswers, err error) {
	selectors := slices.DeleteFunc(os.Environ(), func(variable string) bool {
		name, _, _ := strings.Cut(variable, "=")
		return !strings.HasPrefix(name, "TF_VAR_") && !slices.Contains([]string{"AWS_PROFILE", "AWS_REGION", "AWS_DEFAULT_REGION"}, name)
	})
	slices.Sort(selectors)
	variables := slices.Clone(o.CLI.Variables)
	for n, v := range variables {
		if v.IsFromWorkspace() { // its directory is new in each run
			variables[n].Value = filepath.Base(v.Value)
		}
	}
	k := &keptAnswers{
		path:       filepath.Join(tfcli.DataDir(o.CLI.Dir), "estate", "answers-"+digest(location, o.Location.ID)+".json"),
		deployment: digest(selectors, variables),
	}
	state, err := tfstate.OrEmpty(tfstate.Parse(o.Prior))
	if err != nil {
		return nil, err
	}
	k.hasResources = slices.ContainsFunc(state.Objects, func(o tfstate.Object) bool { return o.Mode == addrs.Managed })
	k.Kept, err = interview.Load(k.path, k.scope(k.hasResources))
	return k, err
}

func digest(parts ...any) string {
	return fmt.Sprintf("%.8x", sha256.Sum256(fmt.Appendf(nil, "%q", parts)))
}

// scope changes when the state is lost, because an instance that was new before may have a resource by then.
func (k *keptAnswers) scope(hasResources bool) string {
	return fmt.Sprintf("%s %t", k.deployment, hasResources)
}

func (k *keptAnswers) afterPush() error { return k.Rescope(k.scope(true)) }

// forget is for a finished import, after which an apply creates the instances that the user has called new.
func (k *keptAnswers) forget() error {
	if err := os.Remove(k.path); !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	return nil
}
