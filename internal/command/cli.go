package command

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfcli"
)

// Version is the version of this program. The main package sets it.
var Version = "dev"

// cliOptions is the -cli option of commands that run OpenTofu or Terraform.
type cliOptions struct {
	cli string
}

func (o *cliOptions) register(flags *flag.FlagSet) {
	flags.StringVar(&o.cli, "cli", "", "Run `FILE` as tofu or terraform. Defaults to the one that "+
		"initialized the directory.")
}

// findCLI returns the CLI for the invocation's root module. The paths of -var-file start at the working directory.
func (o *cliOptions) findCLI(in *invocation, variables []tfcli.Option) (tfcli.CLI, error) {
	c, err := tfcli.Find(in.dir, o.cli)
	if _, missing := errors.AsType[*tfcli.NotFoundError](err); missing {
		err = fmt.Errorf("%w; add it to the PATH, or give its path with -cli", err)
	}
	c.Variables = tfcli.ResolveFiles(".", variables)
	return c, err
}

// pullState returns the backend's state, which is empty if there is none.
func (in *invocation) pullState(ctx context.Context, c tfcli.CLI) ([]byte, error) {
	_, end := in.progress("Pulling the state", 0)
	defer end()
	return c.PullExistingState(ctx)
}

// versions returns the versions of this program and, if the CLI reports them, of the CLI and hashicorp/aws.
func versions(ctx context.Context, c tfcli.CLI) []string {
	out := []string{program + " " + Version}
	reported, err := c.Version(ctx)
	if err != nil {
		return append(out, c.Name())
	}
	out = append(out, c.Name()+" "+reported.Version+" on "+reported.Platform)
	for source, version := range reported.ProviderSelections {
		if strings.HasSuffix(source, "/hashicorp/aws") {
			out = append(out, "hashicorp/aws "+version)
		}
	}
	return out
}
