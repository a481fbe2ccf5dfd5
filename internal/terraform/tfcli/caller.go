package tfcli

import (
	"cmp"
	"debug/buildinfo"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/shirou/gopsutil/v4/process"
)

// Caller is the CLI process that started this one.
type Caller struct {
	PID int
	// ID is unique to the command, and equal in all its provider processes.
	ID string
	// Began is when the process started, or up to a second later: some systems count from a boot time in whole seconds.
	Began      time.Time
	Executable string
	Args       []string
}

// Parent returns the CLI process. It skips shells, which are scripts that wrap the provider. Fields that cannot be read
// stay empty.
func Parent() Caller {
	c := inspect(os.Getppid())
	for c.isShell() {
		pid, err := (&process.Process{Pid: int32(c.PID)}).Ppid() //nolint:gosec // process ids fit
		if err != nil || pid == 0 {
			break
		}
		c = inspect(int(pid))
	}
	return c
}

func inspect(pid int) Caller {
	c := Caller{PID: pid, ID: cmp.Or(Identify(pid), strconv.Itoa(pid)), Began: time.Now()}
	p, err := process.NewProcess(int32(pid)) //nolint:gosec // process ids fit
	if err != nil {
		return c
	}
	if started, err := p.CreateTime(); err == nil {
		c.Began = time.UnixMilli(started).Add(time.Second)
	}
	c.Executable, _ = p.Exe()
	c.Args, _ = p.CmdlineSlice()
	c.Executable, c.Args = withoutLauncher(c.Executable, c.Args)
	return c
}

func (c Caller) isShell() bool {
	return len(c.Args) > 0 && slices.Contains([]string{"ash", "bash", "dash", "ksh", "sh", "zsh"}, filepath.Base(c.Args[0]))
}

// StartedProvider is false for a command, and for a provider that a debugger or a Go test serves.
func StartedProvider() bool { return os.Getenv("TF_PLUGIN_MAGIC_COOKIE") != "" }

// RunningTool returns the CLI that started this process, or OpenTofu if none did.
func RunningTool() Tool {
	if !StartedProvider() {
		return OpenTofu
	}
	return parentTool()
}

var parentTool = sync.OnceValue(func() Tool { return Parent().Tool() })

// Tool tells the CLIs apart. One is often installed under the other's name, so the best evidence comes first: the Go
// module (which some builds strip), the file's name, the name it was called by, the registry in this provider's path.
func (c Caller) Tool() Tool {
	if len(c.Args) == 0 {
		return OpenTofu
	}
	var module string
	if info, err := buildinfo.ReadFile(c.Executable); err == nil {
		module = info.Main.Path
	}
	for _, name := range []string{module, c.Executable, c.Args[0]} {
		switch name := strings.ToLower(filepath.Base(name)); {
		case strings.Contains(name, "tofu"):
			return OpenTofu
		case strings.Contains(name, "terraform"):
			return Terraform
		}
	}
	if strings.Contains(os.Args[0], "registry.terraform.io") {
		return Terraform
	}
	return OpenTofu
}

// subcommands are those that configure providers.
var subcommands = []string{"apply", "console", "destroy", "import", "plan", "query", "refresh", "test"}

// splitAtSubcommand returns the subcommand and the arguments after it, or "" if it is not one of subcommands. An unknown option
// before it may take the next argument as its value, so nothing after that counts.
func (c Caller) splitAtSubcommand() (subcommand string, rest []string) {
	for i := 1; i < len(c.Args); i++ {
		switch arg := c.Args[i]; {
		case slices.Contains(subcommands, arg):
			return arg, c.Args[i+1:]
		case arg == "-chdir", arg == "--chdir":
			i++
		case arg != "" && (!strings.HasPrefix(arg, "-") || !strings.Contains(arg, "=")):
			return "", nil
		}
	}
	return "", nil
}

// WhyUnknown explains a missing subcommand. It names no argument, because they can be secret.
func (c Caller) WhyUnknown() string {
	if len(c.Args) == 0 {
		return fmt.Sprintf("the command line of the provider's parent process (%d) cannot be read", c.PID)
	}
	return fmt.Sprintf("the command line of the provider's parent process (%s) has no subcommand that this version knows",
		filepath.Base(c.Args[0]))
}

// Subcommand returns the CLI's subcommand, or "" if it is not one that configures providers.
func (c Caller) Subcommand() string {
	subcommand, _ := c.splitAtSubcommand()
	return subcommand
}

// optionsWithValue are the options whose value may be the next argument.
var optionsWithValue = []string{
	"backup", "chdir", "deprecation", "exclude", "exclude-file", "generate-config-out", "invoke", "json-into", "lock-timeout",
	"out", "parallelism", "policies", "replace", "state", "state-out", "target", "target-file", "var", "var-file",
}

// Option is an option of a command line, without its dashes.
type Option struct{ Name, Value string }

// Arguments returns the options and operands of the subcommand, including those from the environment.
func (c Caller) Arguments() (options []Option, operands []string) {
	subcommand, typed := c.splitAtSubcommand()
	args, _ := environmentArguments(subcommand) // the CLI has accepted them
	return parseArguments(append(args, typed...))
}

func parseArguments(args []string) (options []Option, operands []string) {
	for i := 0; i < len(args); i++ {
		if args[i] == "--" {
			return options, append(operands, args[i+1:]...)
		}
		if !strings.HasPrefix(args[i], "-") {
			operands = append(operands, args[i])
			continue
		}
		name, value, hasValue := strings.Cut(strings.TrimLeft(args[i], "-"), "=")
		if !hasValue && slices.Contains(optionsWithValue, name) && i+1 < len(args) {
			i++
			value = args[i]
		}
		options = append(options, Option{name, value})
	}
	return options, operands
}

// PlanFile returns the saved plan that the command applies, or "".
func (c Caller) PlanFile() string {
	if _, operands := c.Arguments(); c.Subcommand() == "apply" && len(operands) > 0 {
		return operands[len(operands)-1]
	}
	return ""
}

// Option returns the value of an option of the subcommand, or "" if it is not set.
func (c Caller) Option(name string) string {
	options, _ := c.Arguments()
	for _, o := range slices.Backward(options) { // the last one counts
		if o.Name == name {
			return o.Value
		}
	}
	return ""
}

// Path returns the executable if its subcommand is one that configures providers. Any other parent, such as a script
// that wraps the provider, must not be run in place of the CLI.
func (c Caller) Path() string {
	if c.Subcommand() != "" {
		return c.Executable
	}
	return ""
}
