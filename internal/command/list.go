package command

import (
	"context"
	"flag"
	"os"

	"github.com/tofu-estate/terraform-provider-estate/internal/inventory/providerconfig"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfcli"
)

type listCommand struct {
	configOptions
	inventoryOptions
}

func (*listCommand) describe() description {
	return description{
		name:     "list",
		synopsis: "List the tagged resources in AWS and their owners",
		operands: []operand{dirOperand},
		details: `
Lists every AWS resource that has tags, with its estate and address if it has ownership tags. It
searches the environment's account and region and, in an initialized directory, those of the
provider blocks. Only reads from AWS. Listings that fail are reported as a warning.
`,
		success: "The resources were listed.",
		examples: []string{
			"terraform-provider-estate list -by Repository",
			"terraform-provider-estate list -region eu-west-1,us-east-1",
		},
	}
}

func (c *listCommand) register(flags *flag.FlagSet) {
	c.configOptions.register(flags)
	c.inventoryOptions.register(flags)
}

func (c *listCommand) run(ctx context.Context, in *invocation) (int, error) {
	var settings providerconfig.Settings
	if _, err := os.Stat(tfcli.DataDir(in.dir)); err == nil {
		settings = in.optionalSettings(ctx)
	}
	accounts := in.accounts(settings, c.regions...)
	main := accounts.Of(ctx, "").Session
	if main == nil {
		var err error
		if main, err = accounts.Assign(ctx, nil); err != nil {
			return Failed, err
		}
	}
	return c.inventory(ctx, in, accounts.DeclaredAreas(ctx, main, nil, ""), "", nil)
}
