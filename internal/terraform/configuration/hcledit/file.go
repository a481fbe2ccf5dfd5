// Package hcledit edits the blocks of a configuration file, in the native or the JSON syntax. It changes the text in place, so
// comments, order, layout and line endings are kept.
package hcledit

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
	// Blocks returns the top-level blocks by type and labels, such as "module.net".
	Blocks() map[string][]Block
	// AddVariable declares a required string variable.
	AddVariable(name string)
	// AddRequirement adds a terraform block that requires a provider.
	AddRequirement(name, source string)
	text() string
}

// Block edits one block. Expressions are in the native syntax.
type Block interface {
	// Argument returns "" if the argument is not set.
	Argument(name string) string
	// Replace and Remove require that the argument is set.
	Replace(name, expr string)
	Remove(name string)
	// Insert adds arguments after the last of the named ones, or else at the top. The longest name must come first.
	Insert(args []Argument, after ...string)
	// RemoveLeadingEmptyLine removes an empty line after the opening brace, which Insert and Remove can leave.
	RemoveLeadingEmptyLine()
	// AddElement adds a string to a list in a nested block, and creates both if necessary. RemoveElement is its reverse. They
	// return false, and change nothing, if the list is not written out in a single block.
	AddElement(l NestedList, element string) bool
	RemoveElement(l NestedList, element string) bool
	// HasRequirements and Require read and extend the required_providers of a terraform block.
	HasRequirements() bool
	Require(name, source string)
}

// Argument is a name with an expression in the native syntax.
type Argument struct{ Name, Expr string }

// File is a configuration file that is being edited.
type File struct {
	fileEditor
	Name string
	// Source is the content before any edit.
	Source []byte
}

// Open prepares to edit source. The file name selects the syntax. Nothing is read from disk or written to it.
func Open(name string, source []byte) *File {
	f := &File{Name: name, Source: source}
	if f.IsJSON() {
		f.fileEditor = openJSON(f.normalized())
	} else {
		f.fileEditor = openNative(f.normalized())
	}
	return f
}

// Overwrite returns a file whose source is replaced by text, which is in the native syntax.
func Overwrite(name string, source []byte, text string) *File {
	return &File{Name: name, Source: source, fileEditor: openNative(text)}
}

// IsJSON reports whether the file is in the JSON syntax.
func (f *File) IsJSON() bool { return filepath.Ext(f.Name) == ".json" }

func (f *File) normalized() string { return strings.ReplaceAll(string(f.Source), "\r\n", "\n") }

// Declares reports whether the file has a block of a type.
func (f *File) Declares(kind string) bool {
	for name := range f.Blocks() {
		if strings.HasPrefix(name+".", kind+".") {
			return true
		}
	}
	return false
}

// Result returns the edited file with its original line endings, or an error if it no longer parses.
func (f *File) Result() ([]byte, error) {
	text := f.text()
	if text == f.normalized() {
		return f.Source, nil
	}
	if bytes.Contains(f.Source, []byte("\r\n")) {
		text = strings.ReplaceAll(text, "\n", "\r\n")
	}
	parse := hclparse.NewParser().ParseHCL
	if f.IsJSON() {
		parse = hclparse.NewParser().ParseJSON
	}
	_, diags := parse([]byte(text), f.Name)
	return []byte(text), errors.Join(diags.Errs()...)
}
