package location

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

	"github.com/mattn/go-shellwords"
	"github.com/shirou/gopsutil/v4/process"
)

// caller is the CLI process that started this one.
type caller struct {
	pid int
	// id is unique to the command, and equal in all its provider processes.
	id string
	// began is when it has begun, or a second later: systems count from a whole one.
	began      time.Time
	executable string
	args       []string
}

// parent is the CLI. A shell in between is a script that wraps the provider. What cannot be read stays empty.
func parent() caller {
	c := inspect(os.Getppid())
	for c.isShell() {
		pid, err := (&process.Process{Pid: int32(c.pid)}).Ppid() //nolint:gosec // process ids fit
		if err != nil || pid == 0 {
			break
		}
		c = inspect(int(pid))
	}
	return c
}

func inspect(pid int) caller {
	c := caller{pid: pid, id: cmp.Or(identify(pid), strconv.Itoa(pid)), began: time.Now()}
	p, err := process.NewProcess(int32(pid)) //nolint:gosec // process ids fit
	if err != nil {
		return c
	}
	if started, err := p.CreateTime(); err == nil {
		c.began = time.UnixMilli(started).Add(time.Second)
	}
	c.executable, _ = p.Exe()
	c.args, _ = p.CmdlineSlice()
	c.executable, c.args = withoutLauncher(c.executable, c.args)
	return c
}

func (c caller) isShell() bool {
	return len(c.args) > 0 && slices.Contains([]string{"ash", "bash", "dash", "ksh", "sh", "zsh"}, filepath.Base(c.args[0]))
}

// startedByCLI is false for a command, and for a provider that a debugger or a Go test serves.
func startedByCLI() bool { return os.Getenv("TF_PLUGIN_MAGIC_COOKIE") != "" }

// RunningTool returns the CLI that started this process, or OpenTofu if none did.
func RunningTool() Tool {
	if !startedByCLI() {
		return OpenTofu
	}
	return parentTool()
}

var parentTool = sync.OnceValue(func() Tool { return parent().tool() })

// tool tells the CLIs apart. One is often installed under the other's name, so the best evidence comes first: the Go
// module (which some builds strip), the file's name, the name it was called by, the registry in this provider's path.
func (c caller) tool() Tool {
	if len(c.args) == 0 {
		return OpenTofu
	}
	var module string
	if info, err := buildinfo.ReadFile(c.executable); err == nil {
		module = info.Main.Path
	}
	for _, name := range []string{module, c.executable, c.args[0]} {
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

// subcommand returns the subcommand and the arguments after it, or "" if it is not one of subcommands. An unknown option
// before it may take the next argument as its value, so nothing after that counts.
func (c caller) subcommand() (verb string, rest []string) {
	for i := 1; i < len(c.args); i++ {
		switch arg := c.args[i]; {
		case slices.Contains(subcommands, arg):
			return arg, c.args[i+1:]
		case arg == "-chdir", arg == "--chdir":
			i++
		case arg != "" && (!strings.HasPrefix(arg, "-") || !strings.Contains(arg, "=")):
			return "", nil
		}
	}
	return "", nil
}

// whyUnknown explains a missing subcommand. It names no argument, because they can be secret.
func (c caller) whyUnknown() string {
	if len(c.args) == 0 {
		return fmt.Sprintf("the command line of the provider's parent process (%d) cannot be read", c.pid)
	}
	return fmt.Sprintf("the command line of the provider's parent process (%s) has no subcommand that this version knows",
		filepath.Base(c.args[0]))
}

func (c caller) verb() string {
	verb, _ := c.subcommand()
	return verb
}

// valued are the options whose value may be the next argument.
var valued = []string{
	"backup", "chdir", "deprecation", "exclude", "exclude-file", "generate-config-out", "invoke", "json-into", "lock-timeout",
	"out", "parallelism", "policies", "replace", "state", "state-out", "target", "target-file", "var", "var-file",
}

// Option is an option of a command line, without its dashes.
type Option struct{ Name, Value string }

// parse splits the arguments of the subcommand. The CLI inserts TF_CLI_ARGS and then TF_CLI_ARGS_verb directly after
// the subcommand, so the latter come first.
func (c caller) parse() (options []Option, operands []string) {
	verb, typed := c.subcommand()
	args, _ := shellwords.Parse(os.Getenv("TF_CLI_ARGS_"+verb) + " " + os.Getenv("TF_CLI_ARGS")) // the CLI has accepted them
	args = append(args, typed...)
	for i := 0; i < len(args); i++ {
		if args[i] == "--" {
			return options, append(operands, args[i+1:]...)
		}
		if !strings.HasPrefix(args[i], "-") {
			operands = append(operands, args[i])
			continue
		}
		name, value, hasValue := strings.Cut(strings.TrimLeft(args[i], "-"), "=")
		if !hasValue && slices.Contains(valued, name) && i+1 < len(args) {
			i++
			value = args[i]
		}
		options = append(options, Option{name, value})
	}
	return options, operands
}

// planFile returns the saved plan that the command applies, or "".
func (c caller) planFile() string {
	if _, operands := c.parse(); c.verb() == "apply" && len(operands) > 0 {
		return operands[len(operands)-1]
	}
	return ""
}

// option is the value of an option of the subcommand, "" where it is not given.
func (c caller) option(name string) string {
	options, _ := c.parse()
	for _, o := range slices.Backward(options) { // the last one counts
		if o.Name == name {
			return o.Value
		}
	}
	return ""
}

// cli returns the executable if its subcommand is one that configures providers. Any other parent, such as a script
// that wraps the provider, must not be run in place of the CLI.
func (c caller) cli() string {
	if c.verb() != "" {
		return c.executable
	}
	return ""
}
