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

// suggestedCommands returns the commands to suggest, with the -cli option and the variable files of the invocation.
func (in *invocation) suggestedCommands() advice.Commands {
	cli, _ := (&cliOptions{cli: in.option("cli")}).findCLI(in, nil) // only its name is needed
	return advice.NewCommands(cli, in.option("cli"), in.variables())
}

// importAdvice names the command for a recover that has no tags to go by.
func (in *invocation) importAdvice() string {
	lines, instead := in.suggestedCommands(), importWrite(in.typed())
	intro := "If the resources were never tagged, find them by their names and references"
	if lines.OmitsVariables {
		intro += ", with your -var options"
	}
	if in.json || in.option("state-out") != "" { // a script, or a user who has chosen to push the state
		instead = without(in.typed(), "write")
		instead.Name = "import"
	}
	return diagnostics.Advice(intro, lines.Again(instead))
}

// importWrite returns the command line of import -write that has the options of one of import or recover.
func importWrite(l advice.CommandLine) advice.CommandLine {
	l = without(l, "write", "state-out", "json")
	l.Name, l.Options = "import", slices.Insert(l.Options, 0, tfcli.Option{Name: "write"})
	return l
}

// without returns a command line without some options.
func without(l advice.CommandLine, names ...string) advice.CommandLine {
	l.Options = slices.DeleteFunc(slices.Clone(l.Options), func(o tfcli.Option) bool { return slices.Contains(names, o.Name) })
	return l
}
