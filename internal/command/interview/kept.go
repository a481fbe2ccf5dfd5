package interview

import (
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"

	"github.com/tofu-estate/terraform-provider-estate/internal/lib/atomicfile"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery"
)

const keptVersion = 1

// Kept has the answers in the order in which they were given, and saves each change to a file. Skips last only for one command.
type Kept struct {
	path, scope string
	steps       []step
	// isAnnounced is set once the user has been told about the answers of an earlier run.
	isAnnounced bool
}

// step is an answer or a skip.
type step struct {
	Address string `json:"address"`
	recovery.Answer
	isSkip, skipsRest bool
}

type keptFile struct {
	Version int    `json:"version"`
	Scope   string `json:"scope"`
	Answers []step `json:"answers"`
}

// Load reads the answers of earlier runs. The file need not exist. The scope stands for all that the answers depend on, and answers
// that were saved with another scope are disregarded.
func Load(path, scope string) (*Kept, error) {
	k := &Kept{path: path, scope: scope}
	text, err := os.ReadFile(path) //nolint:gosec // G304: a file in the data directory.
	if errors.Is(err, fs.ErrNotExist) {
		return k, nil
	} else if err != nil {
		return nil, fmt.Errorf("read the answers of an earlier run: %w", err)
	}
	var file keptFile
	err = json.Unmarshal(text, &file)
	switch {
	case file.Version > keptVersion:
		return nil, fmt.Errorf("a later version of this program has saved the answers in %s; use that version, or delete the file to "+
			"answer the questions again", path)
	case err != nil, file.Version != keptVersion, slices.ContainsFunc(file.Answers, step.isMalformed):
		return nil, fmt.Errorf("the file %s, which has the answers of an earlier run, is damaged; delete it and run the command again to "+
			"answer the questions again", path)
	case file.Scope == scope:
		k.steps = file.Answers
	}
	return k, nil
}

func (s step) isMalformed() bool { return s.Address == "" || s.IsNew != (s.ID == "" && s.IsZero()) }

// Answers returns a copy of the answers.
func (k *Kept) Answers() recovery.Answers {
	all := recovery.Answers{}
	for _, s := range k.steps {
		if !s.isSkip {
			all[s.Address] = s.Answer
		}
	}
	return all
}

// Rescope is called when the chosen resources are in the state. It keeps only the answers that call an instance new, for another scope.
func (k *Kept) Rescope(scope string) error {
	k.scope, k.steps = scope, slices.DeleteFunc(k.steps, func(s step) bool { return !s.IsNew })
	return k.save()
}

// CanGoBack reports whether there is an answer or a skip to take back.
func (k *Kept) CanGoBack() bool { return len(k.steps) > 0 }

// GoBack takes back the last answer or skip, and returns the address of its instance. CanGoBack must be true.
func (k *Kept) GoBack() (address string, err error) {
	address = k.steps[len(k.steps)-1].Address
	return address, k.drop(address)
}

func (k *Kept) add(s step) error {
	k.steps = append(k.steps, s)
	return k.save()
}

// drop removes what the user has said about an instance.
func (k *Kept) drop(address string) error {
	k.steps = slices.DeleteFunc(k.steps, func(s step) bool { return s.Address == address })
	return k.save()
}

func (k *Kept) has(address string) bool {
	return slices.ContainsFunc(k.steps, func(s step) bool { return s.Address == address || s.skipsRest })
}

func (k *Kept) save() error {
	if err := k.write(); err != nil {
		return fmt.Errorf("save the answers: %w", err)
	}
	return nil
}

func (k *Kept) write() error {
	answers := slices.DeleteFunc(slices.Clone(k.steps), func(s step) bool { return s.isSkip })
	if len(answers) == 0 {
		if err := os.Remove(k.path); !errors.Is(err, fs.ErrNotExist) {
			return err
		}
		return nil
	}
	text, err := json.MarshalIndent(keptFile{keptVersion, k.scope, answers}, "", "  ")
	if err != nil {
		return err
	}
	if err := os.MkdirAll(filepath.Dir(k.path), 0o750); err != nil {
		return err
	}
	if err := atomicfile.Create(k.path, text, 0o600); !errors.Is(err, fs.ErrExist) { // an import ID can contain a secret
		return err
	}
	return atomicfile.Write(k.path, text)
}
