package command

import (
	"encoding/json"
	"os"
	"path/filepath"

	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/backend"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/report"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfcli"
)

// This file remembers which instances import -write has added to the state. Until an apply changes the state, their values there
// are those of AWS, and so the next run still shows where the code differs from them, and what an apply would take away.

// unapplied is the content of a file in the data directory.
type unapplied struct {
	// State is the digest of the state that was pushed.
	State     string          `json:"state"`
	Addresses map[string]bool `json:"addresses"`
}

func unappliedPath(dir, location string) string {
	return filepath.Join(tfcli.DataDir(dir), "estate", "added-"+digest(location)+".json")
}

func digestOfState(text []byte) string {
	sorted, _ := json.Marshal(backend.AttributesOf(text)) // it was JSON
	return digest(sorted)
}

// readUnapplied returns the instances that earlier runs have added to a state. The file only improves the report, so it may be damaged.
func readUnapplied(dir, location string, state []byte) map[string]bool {
	var file unapplied
	text, _ := os.ReadFile(unappliedPath(dir, location))
	if json.Unmarshal(text, &file) != nil || file.State != digestOfState(state) {
		return nil
	}
	return file.Addresses
}

// writeUnapplied records the instances that a pushed result has added, and the earlier ones.
func writeUnapplied(dir, location string, result *report.Result, earlier map[string]bool) error {
	file, path := unapplied{State: digestOfState(result.State), Addresses: map[string]bool{}}, unappliedPath(dir, location)
	for _, i := range result.Instances {
		if i.Standing() == report.Found && i.Method != "" || earlier[i.Address] {
			file.Addresses[i.Address] = true
		}
	}
	text, err := json.Marshal(file)
	if err == nil {
		err = os.MkdirAll(filepath.Dir(path), 0o750)
	}
	if err != nil {
		return err
	}
	return os.WriteFile(path, text, 0o600)
}
