package command

import (
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/diagnostics"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfcli"
)

// typed returns the command line of the invocation.
func (in *invocation) typed() diagnostics.CommandLine {
	return diagnostics.CommandLine{Name: in.name, Options: in.options, Args: in.args, Dir: in.dir}
}

// defaultCommands returns the commands to suggest, for a command without the -cli option.
func (in *invocation) defaultCommands(variables ...tfcli.Option) diagnostics.Commands {
	cli, _ := (&cliOptions{}).findCLI(in, nil) // only its name is needed, which defaults to tofu
	return diagnostics.NewCommands(cli, "", variables)
}
