package tfcli

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"

	"github.com/mattn/go-shellwords"
)

// Arguments returns options as command-line arguments.
func Arguments(options []Option) (args []string) {
	for _, o := range options {
		args = append(args, "-"+o.Name+"="+o.Value)
	}
	return args
}

// Resolve returns the absolute form of a path on the command line of a CLI that runs in dir.
func Resolve(dir, name string) string {
	if filepath.IsAbs(name) {
		return name
	}
	dir, _ = filepath.Abs(dir) // the caller has already needed the working directory
	if filepath.IsLocal(name) {
		return filepath.Join(dir, name)
	}
	// Join would remove a leading ".." before links in dir are followed.
	return dir + string(filepath.Separator) + name
}

// ResolveFiles returns the options with the paths of -var-file resolved from dir.
func ResolveFiles(dir string, variables []Option) []Option {
	out := slices.Clone(variables)
	for i, o := range out {
		if o.Name == "var-file" {
			out[i].Value = Resolve(dir, o.Value)
		}
	}
	return out
}

// Rereadable is ResolveFiles without the files that cannot be read a second time, such as pipes.
func Rereadable(dir string, variables []Option) []Option {
	return slices.DeleteFunc(ResolveFiles(dir, variables), func(o Option) bool {
		if o.Name != "var-file" {
			return false
		}
		info, err := os.Stat(o.Value)
		return err != nil || !info.Mode().IsRegular()
	})
}

// WithPlanVariables returns the -var and -var-file options of a plan in dir: those that TF_CLI_ARGS and TF_CLI_ARGS_plan add,
// and then the given ones.
func WithPlanVariables(dir string, given []Option) ([]Option, error) {
	args, err := environmentArguments("plan")
	if err != nil {
		return nil, fmt.Errorf("reading TF_CLI_ARGS and TF_CLI_ARGS_plan: %w", err)
	}
	return append(variablesAmong(dir, args), given...), nil
}

// VariablesIn returns the -var and -var-file options in a value of TF_CLI_ARGS, for a CLI that runs in dir.
func VariablesIn(dir, text string) ([]Option, error) {
	args, err := shellwords.Parse(text)
	return variablesAmong(dir, args), err
}

func variablesAmong(dir string, args []string) []Option {
	options, _ := parseArguments(args)
	return ResolveFiles(dir, slices.DeleteFunc(options, func(o Option) bool { return o.Name != "var" && o.Name != "var-file" }))
}

// environmentArguments returns what the CLI inserts directly after a subcommand. It inserts TF_CLI_ARGS first, so that
// ends up last.
func environmentArguments(subcommand string) ([]string, error) {
	return shellwords.Parse(os.Getenv("TF_CLI_ARGS_"+subcommand) + " " + os.Getenv("TF_CLI_ARGS"))
}
