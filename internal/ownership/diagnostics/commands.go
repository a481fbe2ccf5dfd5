package diagnostics

import (
	"cmp"
	"path/filepath"
	"slices"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/terragrunt"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfcli"
)

// Program is the name of this program's executable.
const Program = "terraform-provider-estate"

// Commands builds command lines that work from the current directory. They omit -var options, which may be secret.
type Commands struct {
	// Tool starts a command of the CLI.
	Tool string
	// OmitsVariables is set if the user gave -var options.
	OmitsVariables bool

	// files has the -var-file options, dir is the last argument of this program, and cliOption its -cli option.
	files, dir, cliOption string
	kind                  tfcli.Tool
	// terragrunt is set in a Terragrunt unit or its working copy. The commands are then for the directory of the unit.
	terragrunt bool
}

// NewCommands returns the commands for the root module of a CLI. typed is the value of -cli, or "".
func NewCommands(cli tfcli.CLI, typed string, variables []tfcli.Option) Commands {
	c, dir := Commands{Tool: Quote(cmp.Or(typed, cli.Name())), kind: cli.Tool}, cli.Dir
	if typed != "" {
		c.cliOption = "-cli " + Quote(typed) + " "
	}
	kind := terragrunt.Inspect(dir)
	c.terragrunt = dir == "." && kind == terragrunt.WorkingCopy || kind == terragrunt.UnitWithoutBackend
	switch {
	case c.terragrunt && dir == ".":
		c.Tool = "terragrunt"
	case c.terragrunt:
		c.Tool = "terragrunt --working-dir " + Quote(dir)
	case dir != ".":
		c.Tool, c.dir = c.Tool+" -chdir="+Quote(dir), " "+Quote(dir)
	}
	for _, v := range tfcli.ResolveFiles(".", variables) {
		if v.Name == "var-file" {
			c.files += " -var-file=" + Quote(v.Value)
		} else {
			c.OmitsVariables = true
		}
	}
	return c
}

// ChangeDirectory reports whether the commands run in another directory, so that a path in them must be absolute.
func (c Commands) ChangeDirectory() bool { return c.dir != "" || c.terragrunt }

// CLI returns a command of the CLI that takes variables.
func (c Commands) CLI(command string) string { return c.Tool + " " + command + c.files }

// State returns a subcommand of the CLI's state command.
func (c Commands) State(name string) string {
	if c.kind == tfcli.OpenTofu { // its backend and state encryption may use variables
		name += c.files
	}
	return c.Tool + " state " + name
}

// Setup returns the setup command with options.
func (c Commands) Setup(options string) string { return c.own("setup", c.cliOption+options) }

// Drill returns the drill command.
func (c Commands) Drill() string { return c.own("drill", c.cliOption) }

// Mark returns the mark command with options, and with the state piped in if it needs that.
func (c Commands) Mark(options string) string {
	if c.terragrunt {
		return c.own("mark", options)
	}
	return c.State("pull") + " | " + c.own("mark", options)
}

// own returns a command of this program.
func (c Commands) own(name, options string) string {
	line := strings.TrimSpace(Program+" "+name+" "+options) + c.files + c.dir
	if c.terragrunt {
		return c.Tool + " exec --in-download-dir -- " + line // where Terragrunt runs the CLI
	}
	return line
}

// CommandLine is a command of this program as the user typed it.
type CommandLine struct {
	Name string
	// Options have the value "" for a switch.
	Options []tfcli.Option
	// Args are the positional arguments before Dir.
	Args []string
	Dir  string
}

// UnderTerragrunt returns advice that repeats the command where Terragrunt runs the CLI, and reads the state there.
func (l CommandLine) UnderTerragrunt(intro string) string {
	var words []string
	var note string
	for _, o := range l.Options {
		isFile := slices.Contains([]string{"state", "state-out", "var-file", "html", "report", "accept"}, o.Name) ||
			o.Name == "cli" && filepath.Base(o.Value) != o.Value
		switch {
		case o.Name == "var": // it may be secret
			note = "\n\nAdd your -var options to this command."
		case o.Name == "state" && o.Value == "-": // a pipe
		case o.Value == "":
			words = append(words, "-"+o.Name)
		case isFile:
			path, _ := filepath.Abs(o.Value) // the working directory has been read before
			words = append(words, "-"+o.Name+"="+Quote(path))
		default:
			words = append(words, "-"+o.Name+"="+Quote(o.Value))
		}
	}
	for _, arg := range l.Args {
		words = append(words, Quote(arg))
	}
	line := Commands{Tool: "terragrunt", terragrunt: true}.own(l.Name, strings.Join(words, " "))
	if l.Dir != "." {
		line = "cd " + Quote(l.Dir) + " && " + line
	}
	return Advice(intro, line) + note
}

// TerragruntUnit is the error of a command that cannot work in a unit's own directory.
func TerragruntUnit(paragraphs ...string) *Diagnostic {
	return Error("Directory is a Terragrunt unit", paragraphs...)
}

// Quote quotes a word for a POSIX shell, if needed.
func Quote(word string) string {
	if strings.ContainsAny(word, " '\"$&;()*?[]\\") {
		return ShellQuote(word)
	}
	return word
}
