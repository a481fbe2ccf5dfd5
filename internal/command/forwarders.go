package command

import (
	"context"

	"github.com/tofu-estate/terraform-provider-estate/internal/inventory/providerconfig"
	"github.com/tofu-estate/terraform-provider-estate/internal/lib/console"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/diagnostics"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfcli"
)

// This file gives the recover command its names for what the lower areas provide.

type (
	stopError        = *diagnostics.Diagnostic
	providerSettings struct{ blocks []providerconfig.Block }
	commandLines     struct {
		dir        string
		terragrunt bool
		state, cli func(string) string
	}
)

func newProviderSettings(e *configuration.Evaluation) (providerSettings, error) {
	settings, err := providerconfig.New(e)
	return providerSettings{settings.Blocks}, err
}

func regionsOf(e *configuration.Evaluation, listing configuration.Listing) []string {
	return providerconfig.Regions(e, listing)
}

func (in *invocation) commandLines(typed string, cli tfcli.CLI, variables []tfcli.Option) commandLines {
	c := diagnostics.NewCommands(cli, typed, variables)
	return commandLines{terragrunt: c.ChangeDirectory(), state: c.State, cli: c.CLI}
}

func quoted(word string) string { return diagnostics.Quote(word) }

func interruptible[T any](ctx context.Context, work func() (T, error)) (T, error) {
	return console.Interruptible(ctx, work)
}
