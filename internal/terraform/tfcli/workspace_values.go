package tfcli

import (
	"crypto/sha256"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
)

// workspaceValuesSuffix ends the name of a temporary file with the values of a workspace in HCP Terraform.
const workspaceValuesSuffix = ".estate-workspace.tfvars"

// WriteWorkspaceValues writes a private tfvars file, and returns the option that loads it. -var would not do, because it makes a string
// of any value for a variable without a type. The file's base name depends only on its text.
func WriteWorkspaceValues(text []byte) (_ Option, remove func() error, err error) {
	dir, err := os.MkdirTemp("", "estate-")
	if err != nil {
		return Option{}, nil, err
	}
	dir = Resolve(".", dir)
	remove = func() error { return os.RemoveAll(dir) }
	path := filepath.Join(dir, fmt.Sprintf("%.8x", sha256.Sum256(text))+workspaceValuesSuffix)
	if err := os.WriteFile(path, text, 0o600); err != nil {
		return Option{}, nil, errors.Join(err, remove())
	}
	return Option{Name: "var-file", Value: path}, remove, nil
}

// IsWorkspaceValues reports whether a file is one of WriteWorkspaceValues. It ends with this process, so no advice may name it.
func IsWorkspaceValues(path string) bool { return strings.HasSuffix(path, workspaceValuesSuffix) }

// IsFromWorkspace reports whether WriteWorkspaceValues has returned the option.
func (o Option) IsFromWorkspace() bool { return o.Name == "var-file" && IsWorkspaceValues(o.Value) }
