package location

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
)

// Backend is the type and the settings of a state backend.
type Backend struct {
	Type   string
	Config map[string]any
	// StateStore reports that a provider stores the state (a state_store block). Type is "local" then.
	StateStore bool `json:"-"`
}

// ReadBackend returns the backend that init has recorded in a data directory, or else a local one without settings.
func ReadBackend(data string) (Backend, error) {
	var record struct {
		Backend    Backend
		StateStore *struct{} `json:"state_store"`
	}
	file, err := os.ReadFile(filepath.Join(data, "terraform.tfstate")) //nolint:gosec // G304: the file that init writes.
	if err == nil {
		err = json.Unmarshal(file, &record)
	}
	switch {
	case err != nil && !errors.Is(err, fs.ErrNotExist):
		return Backend{}, fmt.Errorf("reading which backend keeps the state: %w", err)
	case record.Backend.Type == "":
		return Backend{Type: "local", StateStore: record.StateStore != nil}, nil
	}
	return record.Backend, nil
}

// remoteRun returns the backend of a remote run in HCP Terraform, which overrides the configured backend with a local one.
func remoteRun() (b Backend, workspace string, ok bool) {
	organization, workspace, ok := strings.Cut(os.Getenv("TFC_WORKSPACE_SLUG"), "/")
	address := cmp.Or(os.Getenv("ATLAS_ADDRESS"), os.Getenv("TF_VAR_ATLAS_ADDRESS"))
	return Backend{Type: "cloud", Config: map[string]any{"organization": organization, "hostname": hostOf(address)}}, workspace, ok
}

func (b Backend) kind() string {
	if b.StateStore {
		return "state_store"
	}
	return b.Type
}

// Setting returns a string setting, or "" if it is missing or has another type.
func (b Backend) Setting(name string) string { return text(b.Config[name]) }

// value returns a setting, or else the first of the environment variables that is set.
func (b Backend) value(name string, variables ...string) string {
	value := b.Setting(name)
	for _, variable := range variables {
		value = cmp.Or(value, os.Getenv(variable))
	}
	return value
}

// block returns the settings in a nested block or object.
func (b Backend) block(name string) map[string]any {
	nested := b.Config[name]
	if list, ok := nested.([]any); ok && len(list) > 0 {
		nested = list[0]
	}
	block, _ := nested.(map[string]any)
	return block
}

// workspace returns the name of the selected workspace in HCP Terraform, and its organization.
func (b Backend) workspace(selected string) (name, organization string) {
	block := b.block("workspaces")
	return cmp.Or(text(block["name"]), text(block["prefix"])+selected), b.value("organization", "TF_CLOUD_ORGANIZATION")
}

// HasWorkspaces is false for a backend with only one state: http, and HCP Terraform with a block that names its workspace.
func (b Backend) HasWorkspaces() bool {
	return b.kind() != "http" && text(b.block("workspaces")["name"]) == ""
}

// text returns v if it is a string, and "" otherwise.
func text(v any) string {
	s, _ := v.(string)
	return s
}
