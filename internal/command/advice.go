package command

import (
	"slices"

	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/advice"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/diagnostics"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfcli"
)

// typed returns the command line of the invocation.
func (in *invocation) typed() advice.CommandLine {
	return advice.CommandLine{Name: in.name, Options: in.options, Args: in.args, Dir: in.dir}
}

// defaultCommands returns the commands to suggest, for a command without the -cli option.
func (in *invocation) defaultCommands(variables ...tfcli.Option) advice.Commands {
	cli, _ := (&cliOptions{}).findCLI(in, nil) // only its name is needed, which defaults to tofu
	return advice.NewCommands(cli, "", variables)
}

// importAdvice names the command for a recover that has no tags to go by.
func (in *invocation) importAdvice() string {
	cli, _ := (&cliOptions{cli: in.option("cli")}).findCLI(in, nil) // only its name is needed
	lines := advice.NewCommands(cli, in.option("cli"), in.variables())
	intro := "If the resources were never tagged, find them by their names and references"
	if lines.OmitsVariables {
		intro += ", with your -var options"
	}
	return diagnostics.Advice(intro, lines.Again(importInstead(in.typed())))
}

// importInstead returns the command line of import that has the options of one of recover.
func importInstead(l advice.CommandLine) advice.CommandLine {
	l.Name = "import"
	return without(l, "write")
}

// without returns a command line without some options.
func without(l advice.CommandLine, names ...string) advice.CommandLine {
	l.Options = slices.DeleteFunc(slices.Clone(l.Options), func(o tfcli.Option) bool { return slices.Contains(names, o.Name) })
	return l
}
