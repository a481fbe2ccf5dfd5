package advice

import (
	"cmp"
	"os"
	"path/filepath"
	"regexp"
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
	variables             []tfcli.Option
	// environment has the assignments that start each command of the CLI or of this program.
	environment string
	// terragrunt is set in a Terragrunt unit or its working copy. The commands are then for the directory of the unit.
	terragrunt bool
	// PlansTakeNoVariables is set for a remote workspace whose runs reject or ignore -var and -var-file.
	PlansTakeNoVariables bool
}

// NewCommands returns the commands for the root module of a CLI. typed is the value of -cli, or "".
func NewCommands(cli tfcli.CLI, typed string, variables []tfcli.Option) Commands {
	c, dir := Commands{Tool: Quote(cmp.Or(typed, cli.Name())), kind: cli.Tool}, cli.Dir
	if typed != "" {
		c.cliOption = "-cli " + Quote(typed) + " "
	}
	kind := terragrunt.Inspect(dir)
	c.terragrunt = dir == "." && (kind == terragrunt.WorkingCopy || terragrunt.RunsIn(dir)) || kind == terragrunt.UnitWithoutBackend
	switch {
	case c.terragrunt && dir == ".":
		c.Tool = "terragrunt"
	case c.terragrunt:
		c.Tool = "terragrunt --working-dir " + Quote(dir)
	case dir != ".":
		c.Tool, c.dir = c.Tool+" -chdir="+Quote(dir), " "+Quote(dir)
	}
	// These select the state. If they were set for one command only, the next would otherwise act on another state.
	for _, name := range []string{"TF_DATA_DIR", "TF_WORKSPACE"} {
		if value := os.Getenv(name); value != "" {
			c.environment += name + "=" + Quote(value) + " "
		}
	}
	variables = slices.DeleteFunc(slices.Clone(variables), tfcli.Option.IsFromWorkspace) // each command gets those values itself
	c.Tool, c.variables = c.environment+c.Tool, variables
	for _, v := range tfcli.ResolveFiles(".", variables) {
		if v.Name == "var-file" {
			c.files += " -var-file=" + Quote(v.Value)
		} else {
			c.OmitsVariables = true
		}
	}
	return c
}

var notInShellName = regexp.MustCompile(`\W`)

// InFull returns the commands for a sequence that writes a state, and so must not fall back on a default. They take the
// value of each -var option from one of the returned shell variables, and fail if that is not set.
func (c Commands) InFull() (_ Commands, shellVariables []string) {
	if c.files, c.OmitsVariables = "", false; c.ChangeDirectory() {
		c.variables = tfcli.ResolveFiles(".", c.variables)
	}
	for _, v := range c.variables {
		if v.Name == "var-file" {
			c.files += " -var-file=" + Quote(v.Value)
			continue
		}
		name, _, _ := strings.Cut(v.Value, "=")
		source := "TF_VAR_" + notInShellName.ReplaceAllString(name, "_")
		c.files += " -var " + Quote(name) + `="${` + source + `?}"`
		if !slices.Contains(shellVariables, source) {
			shellVariables = append(shellVariables, source)
		}
	}
	return c, shellVariables
}

// InUnit reports whether the commands are for the directory of a Terragrunt unit.
func (c Commands) InUnit() bool { return c.terragrunt }

// ChangeDirectory reports whether the commands run in another directory, so that a path in them must be absolute.
func (c Commands) ChangeDirectory() bool { return c.dir != "" || c.terragrunt }

// CLI returns a command of the CLI that takes variables.
func (c Commands) CLI(command string) string {
	if c.PlansTakeNoVariables {
		return c.Tool + " " + command
	}
	return c.Tool + " " + command + c.files
}

// State returns a subcommand of the CLI's state command.
func (c Commands) State(name string) string { return c.Backend("state " + name) }

// Backend returns a command of the CLI that uses the backend, and evaluates no resources.
func (c Commands) Backend(command string) string {
	if c.kind == tfcli.OpenTofu { // its backend and state encryption may use variables
		command += c.files
	}
	return c.Tool + " " + command
}

// Setup returns the setup command with options.
func (c Commands) Setup(options string) string { return c.own("setup", c.cliOption+options) }

// Drill returns the drill command.
func (c Commands) Drill() string { return c.own("drill", c.cliOption) }

// Release returns the release command with options, for the resources at an address.
func (c Commands) Release(options, address string) string {
	// The options must precede the address.
	options, c.files = options+c.files, ""
	return c.own("release", options+" "+Quote(address))
}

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
	return c.environment + line
}

// Again returns a command line as the user typed it, with further options and without a pipe.
func (c Commands) Again(l CommandLine, more ...string) string {
	var words []string
	for _, o := range l.Options {
		switch {
		case o.Name == "var", o.Name == "var-file", o.Name == "state" && o.Value == "-":
		case o.Value == "":
			words = append(words, "-"+o.Name)
		default:
			words = append(words, "-"+o.Name+"="+Quote(o.Value))
		}
	}
	// The options must precede the arguments.
	line := strings.Join(append(words, more...), " ") + c.files
	for _, arg := range l.Args {
		line += " " + Quote(arg)
	}
	c.files = ""
	return c.own(l.Name, strings.TrimSpace(line))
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
		isFile := slices.Contains([]string{"state", "state-out", "var-file", "html", "report", "accept", "exclude-state"}, o.Name) ||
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
	return Do(intro, line).Paragraph() + note
}

// Quote quotes a word for a POSIX shell, if needed.
func Quote(word string) string {
	if strings.ContainsAny(word, " \t\n'\"`$&;|<>(){}*?[]\\#!") || strings.HasPrefix(word, "~") {
		return ShellQuote(word)
	}
	return word
}

// ShellQuote quotes an argument for a POSIX shell.
func ShellQuote(s string) string { return "'" + strings.ReplaceAll(s, "'", `'\''`) + "'" }
