package command

import (
	"bytes"
	"errors"
	"path/filepath"
	"strings"

	"github.com/hashicorp/hcl/v2/hclparse"
)

const requiredProviders = "required_providers"

// fileEditor edits a configuration file in either syntax, and keeps its layout. Lines end in "\n".
type fileEditor interface {
	// blocks returns the top-level blocks by type and labels, such as "module.net".
	blocks() map[string][]blockEditor
	// addVariable declares a required string variable.
	addVariable(name string)
	// addRequirement adds a terraform block that requires a provider.
	addRequirement(name, source string)
	text() string
}

// blockEditor edits one block. Expressions are in the native syntax.
type blockEditor interface {
	// argument returns "" if the argument is not set.
	argument(name string) string
	replace(name, expr string)
	remove(name string)
	insert(args []argument, after ...string)
	// hasRequirements and require read and extend the required_providers of a terraform block.
	hasRequirements() bool
	require(name, source string)
}

type argument struct{ name, expr string }

// sourceFile is a configuration file that stamp may change.
type sourceFile struct {
	fileEditor
	name   string
	source []byte
}

func openSource(name string, source []byte) *sourceFile {
	f := &sourceFile{name: name, source: source}
	if f.isJSON() {
		f.fileEditor = openJSON(f.normalized())
	} else {
		f.fileEditor = openNative(f.normalized())
	}
	return f
}

func (f *sourceFile) isJSON() bool { return filepath.Ext(f.name) == ".json" }

func (f *sourceFile) normalized() string { return strings.ReplaceAll(string(f.source), "\r\n", "\n") }

// declares reports whether the file has a block of a type.
func (f *sourceFile) declares(kind string) bool {
	for name := range f.blocks() {
		if strings.HasPrefix(name+".", kind+".") {
			return true
		}
	}
	return false
}

// result returns the edited file with its original line endings, or an error if it no longer parses.
func (f *sourceFile) result() ([]byte, error) {
	text := f.text()
	if text == f.normalized() {
		return f.source, nil
	}
	if bytes.Contains(f.source, []byte("\r\n")) {
		text = strings.ReplaceAll(text, "\n", "\r\n")
	}
	parse := hclparse.NewParser().ParseHCL
	if f.isJSON() {
		parse = hclparse.NewParser().ParseJSON
	}
	_, diags := parse([]byte(text), f.name)
	return []byte(text), errors.Join(diags.Errs()...)
}
