// Command terraform-provider-estate serves the estate provider to OpenTofu and Terraform.
package main

import (
	"cmp"
	"flag"
	"fmt"
	"io"
	"log"
	"os"
	"runtime/debug"
	"strings"

	"github.com/hashicorp/terraform-plugin-go/tfprotov6/tf6server"
	"github.com/mattn/go-isatty"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream"
	"github.com/tofu-estate/terraform-provider-estate/internal/command"
	"github.com/tofu-estate/terraform-provider-estate/internal/provider"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/handoff"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/mirror"
	"github.com/tofu-estate/terraform-provider-estate/internal/wrapper"
)

// usage returns the program's help text.
func usage() string {
	return `Usage: terraform-provider-estate COMMAND [options] [arguments]

Finds the AWS resources that a configuration describes, and puts them into its
state. For a first import or after a lost state, run this in the root module:

  terraform-provider-estate import -write

Then "setup" tags each resource with its owner and address. With those tags, a
lost state can be recovered without questions.

` + command.Usage() + `
Other uses:
  terraform-provider-estate COMMAND -help            Show a command's options
  terraform-provider-estate -version                 Print the version
  terraform-provider-estate -install-autocomplete    Set up tab completion
  terraform-provider-estate -uninstall-autocomplete  Remove tab completion
  terraform-provider-estate -debug                   Serve for a debugger

Without arguments, this program is a provider plugin, which OpenTofu and
Terraform start themselves.
`
}

func main() {
	log.SetFlags(0)
	if len(os.Args) > 1 && os.Args[1] == upstream.GuardCommand {
		os.Exit(status(upstream.Guard(os.Args[2:], os.Stdin)))
	}
	if len(os.Args) > 1 && os.Args[1] == handoff.HolderCommand {
		os.Exit(status(handoff.Hold(os.Args[2:])))
	}
	if mirror.IsProviderName(os.Args[0]) && len(os.Args) == 1 {
		os.Exit(status(serveAWS()))
	}
	if command.Handles(os.Args[1:]) {
		limitGarbage()
	}
	if len(os.Args) == 1 && isatty.IsTerminal(os.Stdout.Fd()) { // a CLI reads a plugin's output from a pipe
		say(os.Stderr, "To see the commands of this program, run: terraform-provider-estate -help\n\n")
	}
	os.Exit(run(os.Args[1:], os.Stdout, os.Stderr, serve))
}

// serveAWS serves the real hashicorp/aws with our protection.
func serveAWS() error {
	if err := logAsAsked(); err != nil {
		return fmt.Errorf("setting the log levels: %w", err)
	}
	path, err := mirror.Find()
	if err != nil {
		return err
	}
	wrapper.Serve(path, currentVersion())
	return nil
}

// status is the exit status of a program that ends with err.
func status(err error) int {
	if err != nil {
		say(os.Stderr, "%s\n", err)
		return 1
	}
	return 0
}

// run does what the arguments ask for and returns the exit status: 2 for arguments that it does not know.
func run(args []string, out, errs io.Writer, serve func(debug bool) error) int {
	if command.Handles(args) {
		if err := logAsAsked(); err != nil {
			say(errs, "setting the log levels: %s\n", err)
		}
		command.Version = currentVersion()
		return command.Run(args, out, errs)
	}
	if len(args) == 1 && (args[0] == "help" || args[0] == "-h" || args[0] == "-help" || args[0] == "--help") {
		say(out, "%s", usage())
		return 0
	}
	if len(args) == 1 && args[0] == "version" {
		args = []string{"-version"}
	}
	if len(args) > 0 && !strings.HasPrefix(args[0], "-") {
		say(errs, "unknown command %q\n\n%s", args[0], usage())
		return 2
	}
	flags := flag.NewFlagSet("terraform-provider-estate", flag.ContinueOnError)
	flags.SetOutput(errs)
	flags.Usage = func() { say(errs, "%s", usage()) }
	debug := flags.Bool("debug", false, "serve for a debugger")
	show := flags.Bool("version", false, "print the version")
	switch err := flags.Parse(args); {
	case err != nil:
		return 2
	case flags.NArg() > 0:
		say(errs, "unexpected argument %q\n\n%s", flags.Arg(0), usage())
		return 2
	case *show:
		self, _ := os.Executable() // without it, the version has no checksum
		say(out, "%s\n", distinctVersion(currentVersion(), self))
		return 0
	}
	if err := serve(*debug); err != nil {
		say(errs, "%s\n", err)
		return 1
	}
	return 0
}

// say writes to a terminal; there is nobody to tell where that fails.
func say(w io.Writer, format string, args ...any) { _, _ = fmt.Fprintf(w, format, args...) }

func serve(attach bool) error {
	if err := logAsAsked(); err != nil {
		return fmt.Errorf("setting the log levels: %w", err)
	}
	if os.Getenv("GOGC") == "" { // a walk lasts seconds: a fifth of the collections saves a third of its CPU, for twice the memory
		debug.SetGCPercent(400)
	}
	var options []tf6server.ServeOpt
	if attach {
		options = append(options, tf6server.WithManagedDebug())
	}
	if err := tf6server.Serve(provider.Address, provider.Server(currentVersion()), options...); err != nil {
		return fmt.Errorf("serving the provider: %w", err)
	}
	return nil
}

// logAsAsked gives the SDK's loggers the level that the CLI shows. Left alone, each writes everything, and the CLI parses every line
// before it drops it, which takes a third of the time of a plan.
func logAsAsked() error {
	shown := cmp.Or(os.Getenv("TF_LOG_PROVIDER"), os.Getenv("TF_LOG"), "off")
	sdk := cmp.Or(os.Getenv("TF_LOG_SDK"), shown)
	for name, level := range map[string]string{
		"TF_LOG_PROVIDER_ESTATE": shown, "TF_LOG_SDK": sdk, "TF_LOG_SDK_PROTO": sdk, "TF_LOG_SDK_FRAMEWORK": sdk,
		"TF_LOG_PROVIDER_AWS": shown, // for the wrapped provider
	} {
		if err := os.Setenv(name, cmp.Or(os.Getenv(name), level)); err != nil {
			return err
		}
	}
	return nil
}
