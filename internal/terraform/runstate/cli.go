package runstate

import (
	"context"
	"errors"
	"time"

	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfcli"
)

// cliTimeout allows for a slow backend, and for `show` starting every provider.
const cliTimeout = 2 * time.Minute

var errNoCLI = errors.New("the provider was not started directly by OpenTofu or Terraform, so it cannot read their data")

// runCLI runs a read-only subcommand of the CLI. Its result is shared between requests, so none of them may cancel it.
func (r *Run) runCLI(subcommand func(tfcli.CLI, context.Context) ([]byte, error)) ([]byte, error) {
	if r.here.Executable == "" {
		return nil, errNoCLI
	}
	ctx, cancel := context.WithTimeout(context.Background(), cliTimeout)
	defer cancel()
	return subcommand(tfcli.CLI{Path: r.here.Executable, Tool: r.here.Tool, Dir: r.dir, Variables: r.here.Variables}, ctx)
}
