package tfcli

import (
	"cmp"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
)

// NotFoundError lists the executables that are not on the PATH.
type NotFoundError struct{ Names []string }

func (e *NotFoundError) Error() string {
	return "cannot find the executable " + strings.Join(e.Names, " or ")
}

// Find returns the CLI with a name or path, for a root module. Without a name it is the one that initialized the
// directory, or else OpenTofu, or else Terraform. After an error, the result is still good for its Name.
func Find(dir, name string) (CLI, error) {
	c, used := CLI{Dir: dir}, initializedBy(dir)
	names := []string{"tofu", "terraform"}
	if name := cmp.Or(name, used); name != "" {
		names = []string{name}
	}
	for _, name := range names {
		path, err := exec.LookPath(name)
		if err != nil {
			continue
		}
		base := strings.ToLower(filepath.Base(name))
		if !strings.Contains(base, "tofu") && (strings.Contains(base, "terraform") || used == "terraform") {
			c.Tool = Terraform
		}
		c.Path, err = filepath.Abs(path)
		return c, err
	}
	return c, &NotFoundError{names}
}

var lockFileHeader = regexp.MustCompile(`(?m)^#.*"(tofu|terraform) init"`)

// initializedBy returns the name of the CLI that wrote a directory's dependency lock file, or "".
func initializedBy(dir string) string {
	text, _ := os.ReadFile(filepath.Join(dir, lockFile)) //nolint:gosec // G304: in the user's root module.
	if match := lockFileHeader.FindSubmatch(text); match != nil {
		return string(match[1])
	}
	return ""
}
