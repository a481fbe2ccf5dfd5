package command

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/inventory/retag"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/diagnostics"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfcli"
)

// commandLines builds commands that work from the current directory. They omit -var options, which may be secret.
type commandLines struct {
	// tool starts a command of the CLI. files has the -var-file options, and dir is the last argument of this program.
	tool, files, dir string
	kind             tfcli.Tool
	// omitsVariables is set if the user gave -var options.
	omitsVariables bool
	// terragrunt is set in a Terragrunt unit or its working copy. The commands are then for the directory of the unit.
	terragrunt bool
}

func (in *invocation) commandLines(cli string, e tfcli.CLI, variables []tfcli.Option) commandLines {
	c := commandLines{tool: quoted(cmp.Or(cli, e.Name())), kind: e.Tool}
	c.terragrunt = in.dir == "." && isWorkingCopy(in.dir) || lacksUnitBackend(in.dir)
	switch {
	case c.terragrunt && in.dir == ".":
		c.tool = "terragrunt"
	case c.terragrunt:
		c.tool = "terragrunt --working-dir " + quoted(in.dir)
	case in.dir != ".":
		c.tool, c.dir = c.tool+" -chdir="+quoted(in.dir), " "+quoted(in.dir)
	}
	for _, v := range tfcli.ResolveFiles(".", variables) {
		if v.Name == "var-file" {
			c.files += " -var-file=" + quoted(v.Value)
		} else {
			c.omitsVariables = true
		}
	}
	return c
}

// defaultLines is commandLines for a command without the -cli option.
func (in *invocation) defaultLines(variables ...tfcli.Option) commandLines {
	cli, _ := (&cliOptions{}).findCLI(in, nil) // only its name is needed, which defaults to tofu
	return in.commandLines("", cli, variables)
}

// cli returns a command of the CLI that takes variables.
func (c commandLines) cli(command string) string { return c.tool + " " + command + c.files }

// state returns a subcommand of the CLI's state command.
func (c commandLines) state(name string) string {
	if c.kind == tfcli.OpenTofu { // its backend and state encryption may use variables
		name += c.files
	}
	return c.tool + " state " + name
}

// own returns a command of this program.
func (c commandLines) own(name, options string) string {
	line := strings.TrimSpace(program+" "+name+" "+options) + c.files + c.dir
	if c.terragrunt {
		return c.tool + execArguments + line
	}
	return line
}

func (c commandLines) mark(options string) string {
	if c.terragrunt {
		return c.own("mark", options)
	}
	return c.state("pull") + " | " + c.own("mark", options)
}

// transfer returns the command that rewrites the tags of resources from the previous estates.
func (c commandLines) transfer(estate string) string {
	return c.mark("-estate " + estate + " -anywhere -write")
}

// printTransfer says how to take over the resources in the state that are tagged for other estates, if there are any.
func (in *invocation) printTransfer(c commandLines, estate string, results []retag.Result) {
	previous := map[string]bool{}
	for _, r := range results {
		if r.MovedFrom != "" {
			previous[r.MovedFrom] = true
		}
	}
	if len(previous) > 0 {
		in.print("\n%s\n", diagnostics.Transfer("If you moved these resources here from the state of another estate",
			slices.Sorted(maps.Keys(previous)), c.transfer(estate)))
	}
}

// cliOption returns -cli as the user gave it, followed by a space, or "".
func (o *cliOptions) cliOption() string {
	if o.cli == "" {
		return ""
	}
	return "-cli " + quoted(o.cli) + " "
}
