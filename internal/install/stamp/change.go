package stamp

import (
	"bytes"
	"fmt"

	"github.com/tofu-estate/terraform-provider-estate/internal/lib/atomicfile"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration/hcledit"
)

// Change is the new content of one file. It is also the JSON output of the command.
type Change struct {
	File string `json:"file"`
	// Diff is in the unified format.
	Diff string `json:"diff"`
	text []byte
}

// Write replaces the file atomically.
func (c Change) Write() error { return atomicfile.Write(c.File, c.text) }

// changes returns a change for each file that was edited.
func (s *stamper) changes() ([]Change, error) {
	out := []Change{}
	for _, dir := range s.paths() {
		for _, f := range s.directories[dir].files {
			text, err := f.Result()
			if err != nil {
				return nil, fmt.Errorf("nothing was written, because the edited %s would be invalid: %w", f.Name, err)
			}
			if bytes.Equal(text, f.Source) {
				continue
			}
			out = append(out, Change{File: f.Name, Diff: hcledit.Diff(f.Name, f.Source, text), text: text})
		}
	}
	return out, nil
}
