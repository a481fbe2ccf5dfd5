package command

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"os/signal"
	"slices"
	"strings"
	"syscall"

	"github.com/hashicorp/cli"

	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/advice"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfcli"
)

// Exit statuses.
const (
	// Fine means that the command succeeded and nothing needs attention.
	Fine = 0
	// Findings means that the command found a problem, or has changes to write.
	Findings = 1
	// Failed means that the command could not do its work.
	Failed = 2
)

const program = advice.Program

// The flags that set up shell completion have the same names as Terraform's.
const (
	installCompletion   = "install-autocomplete"
	uninstallCompletion = "uninstall-autocomplete"
)

// command is implemented by each command's options struct.
type command interface {
	describe() description
	// register declares the command's flags, except -json, which all commands have.
	register(*flag.FlagSet)
	// run returns the exit status. An error is printed as a diagnostic, and makes the status Failed.
	run(context.Context, *invocation) (int, error)
}

// group is a heading of the program's help, with its commands.
type group struct {
	heading  string
	commands []command
}

// groups returns all commands with default options, in the order of the help text.
func groups() []group {
	return []group{
		{"Main commands", []command{&importCommand{}, &setupCommand{}, &drillCommand{}, &auditCommand{}}},
		{"Repair tags", []command{&markCommand{}, &mvCommand{}, &adoptCommand{}, &releaseCommand{}}},
		{"Installation", []command{&installCommand{}, &mirrorCommand{}}},
		{"Other commands", []command{
			&recoverCommand{}, &listCommand{}, &addressesCommand{}, &checkCommand{}, &stampCommand{}, &planCommand{}, &movedCommand{},
		}},
	}
}

// commands returns the commands of all groups.
func commands() (all []command) {
	for _, g := range groups() {
		all = append(all, g.commands...)
	}
	return all
}

// Handles reports whether a command line is for Run: a command, or a request to set up or perform shell completion.
func Handles(args []string) bool {
	if len(args) == 0 {
		return os.Getenv("COMP_LINE") != "" && os.Getenv("TF_PLUGIN_MAGIC_COOKIE") == "" // fish passes no arguments
	}
	for _, name := range []string{installCompletion, uninstallCompletion} {
		if args[0] == "-"+name || args[0] == "--"+name {
			return true
		}
	}
	return os.Getenv("COMP_LINE") != "" ||
		slices.ContainsFunc(commands(), func(c command) bool { return c.describe().name == args[0] })
}

// Run runs the command that the first argument names, and returns the exit status.
func Run(args []string, out, errs io.Writer) int {
	if !Handles(args) {
		say(errs, "Expected one of these commands:\n\n%s", Usage())
		return Failed
	}
	app := &cli.CLI{
		Name: program, Args: args, Commands: map[string]cli.CommandFactory{}, HelpWriter: out, ErrorWriter: errs,
		Autocomplete: true, AutocompleteInstall: installCompletion, AutocompleteUninstall: uninstallCompletion,
	}
	for _, c := range commands() {
		app.Commands[c.describe().name] = func() (cli.Command, error) { return newRunner(c, out, errs), nil }
	}
	status, err := app.Run()
	if err != nil {
		say(errs, "Error: %s\n", err)
		return Failed
	}
	return status
}

// runner adapts a command to cli.Command.
type runner struct {
	command command
	flags   *flag.FlagSet
	in      *invocation
}

func newRunner(c command, out, errs io.Writer) *runner {
	in := &invocation{description: c.describe(), out: out, errs: errs, dir: ".", tree: &configuration.Tree{}}
	flags := flag.NewFlagSet(in.name, flag.ContinueOnError)
	flags.SetOutput(io.Discard)
	flags.BoolVar(&in.json, "json", false, "Print the result and the diagnostics as one JSON object.")
	c.register(flags)
	return &runner{command: c, flags: flags, in: in}
}

// Run implements cli.Command.
func (r *runner) Run(args []string) int {
	in := r.in
	if err := r.parse(args); errors.Is(err, flag.ErrHelp) {
		say(in.out, "%s\n", r.Help())
		return Fine
	} else if err != nil {
		say(in.errs, "Error: %s\n\n%s\nFor details, run: %s %s -help\n", err, in.usage(), program, in.name)
		return Failed
	}
	if info, err := os.Stat(in.dir); err != nil {
		return in.finish(Failed, err)
	} else if !info.IsDir() {
		return in.finish(Failed, fmt.Errorf("%s is not a directory", in.dir))
	}
	if in.offline {
		return in.finish(r.command.run(context.Background(), in))
	}
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	context.AfterFunc(ctx, stop) // a second signal ends the process
	return in.finish(r.command.run(ctx, in))
}

// parse sets the command's options, and the invocation's arguments and directory.
func (r *runner) parse(args []string) error {
	if err := r.flags.Parse(args); err != nil {
		return err
	}
	r.in.options = r.typedOptions(args[:len(args)-r.flags.NArg()])
	args = r.flags.Args()
	for _, a := range args {
		if _, err := os.Stat(a); err != nil && strings.HasPrefix(a, "-") {
			return fmt.Errorf("the option %s must come before the arguments", a)
		}
	}
	switch want := r.in.operands; {
	case len(args) > len(want):
		return fmt.Errorf("unexpected argument %q", args[len(want)])
	case len(want) == 0:
	case len(args) == len(want):
		r.in.args, r.in.dir = args[:len(args)-1], args[len(args)-1]
	case want[len(args)].optional:
		r.in.args = args
	default:
		return fmt.Errorf("missing argument %s", want[len(args)].name)
	}
	return nil
}

// typedOptions splits options that have been parsed without an error. It leaves out those with an empty value.
func (r *runner) typedOptions(args []string) (out []tfcli.Option) {
	for i := 0; i < len(args) && args[i] != "--"; i++ {
		name, value, inline := strings.Cut(strings.TrimLeft(args[i], "-"), "=")
		b, ok := r.flags.Lookup(name).Value.(interface{ IsBoolFlag() bool })
		isSwitch := ok && b.IsBoolFlag()
		if !inline && !isSwitch {
			i++
			value = args[i] //nolint:gosec // G602: the parser has found this value.
		}
		if value != "" || isSwitch {
			out = append(out, tfcli.Option{Name: name, Value: value})
		}
	}
	return out
}
