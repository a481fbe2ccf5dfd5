package main

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"

	"go.yaml.in/yaml/v3"
)

const manifestFile = "corpus.yaml"

var accountID = regexp.MustCompile(`^\d{12}$`)

// manifest is what the owners of a root module know, and its files do not contain. Every field is optional.
type manifest struct {
	// Source, Commit and Edits are for the reader.
	Source, Commit string
	Edits          []string
	LeftOut        []omission `yaml:"left_out"`

	// Root is the root module's path, from the manifest's directory.
	Root string
	// Account and Region are those of the environment. Profiles has the account of each profile.
	Account, Region string
	Profiles        map[string]string
	BackendConfig   map[string]string `yaml:"backend_config"`
	Workspace       string
	// Imports has the IDs, by address, of the resources that are imported before the first apply.
	Imports map[string]string

	exists bool
}

// omission is a part of the original that the copy lacks.
type omission struct {
	What      string
	Instances int
}

// readManifest returns the manifest of a configuration, which is empty if there is no file.
func readManifest(dir string) (manifest, error) {
	path := filepath.Join(dir, manifestFile)
	content, err := os.ReadFile(path)
	if errors.Is(err, fs.ErrNotExist) {
		return manifest{}, nil
	} else if err != nil {
		return manifest{}, err
	}
	m := manifest{exists: true}
	decoder := yaml.NewDecoder(bytes.NewReader(content))
	decoder.KnownFields(true)
	if err = decoder.Decode(&m); err == nil || errors.Is(err, io.EOF) {
		err = m.validate()
	}
	if err != nil {
		return manifest{}, fmt.Errorf("reading %s: %w", path, err)
	}
	return m, nil
}

func (m manifest) validate() (err error) {
	if m.Root != "" && !filepath.IsLocal(m.Root) {
		err = fmt.Errorf("root %q is not inside the directory", m.Root)
	}
	if m.Account != "" && !accountID.MatchString(m.Account) {
		err = errors.Join(err, fmt.Errorf("account %q does not have 12 digits", m.Account))
	}
	for _, name := range sortedKeys(m.Profiles) {
		if !accountID.MatchString(m.Profiles[name]) {
			err = errors.Join(err, fmt.Errorf("the account of profile %s does not have 12 digits", name))
		}
	}
	for _, o := range m.LeftOut {
		if o.Instances < 1 {
			err = errors.Join(err, fmt.Errorf("left_out %q has no count of instances", o.What))
		}
	}
	return err
}

func (m manifest) instancesLeftOut() (total int) {
	for _, o := range m.LeftOut {
		total += o.Instances
	}
	return total
}
