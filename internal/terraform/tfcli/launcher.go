package tfcli

import (
	"cmp"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
)

// A launcher is an emulator or a dynamic loader that runs the CLI in its own process. The process list then shows the
// launcher, the CLI's path, and the name that the CLI was called by. Which of the three appear depends on the version of
// the container runtime:
//
//	/run/rosetta/rosetta /usr/bin/terraform terraform test
//	/usr/bin/qemu-x86_64 /usr/bin/terraform test
//	/usr/bin/terraform terraform test
var launcherName = regexp.MustCompile(`(?i)^(\[?rosetta\]?|qemu-.+|ld(-.+)?\.so.*|ld64\.so.*|box(64|86)|FEX(Interpreter|Loader)?)$`)

func isLauncher(path string) bool { return launcherName.MatchString(filepath.Base(path)) }

func isNamedLikeCLI(path string) bool {
	name := strings.ToLower(filepath.Base(path))
	return !strings.HasPrefix(name, "-") && !strings.HasPrefix(name, "terraform-provider-") &&
		(strings.Contains(name, "tofu") || strings.Contains(name, "terraform"))
}

// withoutLauncher returns the executable and the arguments that a process would show without a launcher. The executable
// is "" if the program cannot be found.
func withoutLauncher(executable string, args []string) (string, []string) {
	at := programIndex(args)
	if at < 0 {
		return executable, args
	}
	program := args[at]
	if at > 0 || isLauncher(executable) {
		executable = findProgram(program)
	}
	if rest := args[at+1:]; len(rest) > 0 && (filepath.Base(rest[0]) == filepath.Base(program) || isNamedLikeCLI(rest[0])) {
		return cmp.Or(executable, findProgram(rest[0])), rest
	}
	return executable, args[at:]
}

// programIndex returns the position of the program in a command line, or -1.
func programIndex(args []string) int {
	switch {
	case len(args) == 0:
		return -1
	case isNamedLikeCLI(args[0]):
		return 0
	case isLauncher(args[0]) && len(args) > 1 && !strings.HasPrefix(args[1], "-"):
		return 1
	}
	// The CLI may have been renamed, or a launcher may have options. Arguments from the subcommand on are the CLI's.
	for i, arg := range args {
		switch {
		case slices.Contains(subcommands, arg) && !isLauncher(args[0]), arg == "-chdir", arg == "--chdir":
			return 0
		case isNamedLikeCLI(arg) && findProgram(arg) != "":
			return i
		}
	}
	return 0
}

// findProgram returns the absolute path of an executable file, or "". A relative path starts at the directory in which
// the CLI was started, which -chdir does not change in PWD.
func findProgram(name string) string {
	if !filepath.IsAbs(name) && filepath.Base(name) != name {
		name = filepath.Join(os.Getenv("PWD"), name)
	}
	path, err := exec.LookPath(name)
	if err != nil || !filepath.IsAbs(path) {
		return ""
	}
	return path
}
