package codefix

import (
	"bytes"
	"cmp"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"

	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/terragrunt"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfcli"
)

// This file knows the files of a configuration, and which of them are the user's to edit.

// workspace has the files of a configuration.
type workspace struct {
	sources map[string]*hcl.File
	// root is the root module's directory and dataDir its data directory, as resolve returns them.
	root, dataDir string
	// byName has the files by their names in the tree, and byPath by their paths. Links give one file several names.
	byName, byPath map[string]*file
}

// file is a configuration or variables file.
type file struct {
	// name is for the user, and path has no symbolic links.
	name, path string
	source     []byte
	// body is nil unless the file is in the native syntax.
	body *hclsyntax.Body
	// drafts are the top-level blocks that an edit has been tried on, by their offsets.
	drafts map[int]*draft
}

// position identifies a block.
type position struct {
	file   *file
	offset int
}

func newWorkspace(tree *configuration.Tree, dir string) *workspace {
	return &workspace{
		sources: tree.Files, root: resolve(dir), dataDir: resolve(tfcli.DataDir(dir)), byName: map[string]*file{}, byPath: map[string]*file{},
	}
}

// resolve returns an absolute path without symbolic links, as far as the path exists.
func resolve(path string) string {
	if absolute, err := filepath.Abs(path); err == nil {
		path = absolute
	}
	if target, err := filepath.EvalSymlinks(path); err == nil {
		return target
	}
	return path
}

func (w *workspace) file(name string) *file {
	if f := w.byName[name]; f != nil {
		return f
	}
	path := resolve(name)
	f := w.byPath[path]
	if f == nil {
		f = &file{name: path, path: path, drafts: map[int]*draft{}}
		if relative, err := filepath.Rel(w.root, path); err == nil {
			f.name = filepath.ToSlash(relative)
		}
		if parsed := w.sources[name]; parsed != nil {
			f.source = parsed.Bytes
			f.body, _ = parsed.Body.(*hclsyntax.Body) // nil for the JSON syntax
		}
	}
	w.byName[name], w.byPath[path] = f, f
	return f
}

func (w *workspace) positionOf(r hcl.Range) position {
	return position{w.file(r.Filename), r.Start.Byte}
}

// line returns the start of a range, such as "main.tf:23".
func (w *workspace) line(r hcl.Range) string {
	return fmt.Sprintf("%s:%d", w.file(r.Filename).name, r.Start.Line)
}

func (w *workspace) editedFiles() []*file {
	edited := slices.DeleteFunc(slices.Collect(maps.Values(w.byPath)), func(f *file) bool { return bytes.Equal(f.edited(All), f.source) })
	return slices.SortedFunc(slices.Values(edited), func(a, b *file) int { return cmp.Compare(a.name, b.name) })
}

var (
	// header matches the comments at the start of a file.
	header = regexp.MustCompile(`^\x{FEFF}?(?:\s|(?:#|//).*|/\*(?s:.*?)\*/)*`)
	// generatedMark does not match "__generated__ by", with which the CLIs mark code that the user is to take over.
	generatedMark = regexp.MustCompile(`(?i)\bdo not (edit|modify)\b|\b(auto-?)?generated (by|from|file|automatically)\b|@generated\b`)
)

// whyNotOwn returns a sentence that says why a file must not be edited, or "".
func (w *workspace) whyNotOwn(f *file) string {
	info, err := os.Stat(f.path)
	switch {
	case terragrunt.Inspect(w.root) == terragrunt.WorkingCopy:
		return "This directory is Terragrunt's copy, so change the file that it is copied from."
	case isInside(w.dataDir, f.path):
		return "The file is in the data directory, which init overwrites."
	case !isInside(w.root, f.path):
		return "The resource block is outside this root module, so other root modules may use it."
	case w.isInOtherRepository(f):
		return "The file belongs to another Git repository."
	case f.body == nil:
		return "Files in JSON syntax are not edited."
	case generatedMark.Match(header.Find(f.source)):
		return "The file is generated, so change what generates it."
	case err != nil || info.Mode().Perm()&0o200 == 0:
		return "The file is read-only."
	}
	return ""
}

func isInside(dir, path string) bool {
	return strings.HasPrefix(path, strings.TrimSuffix(dir, string(filepath.Separator))+string(filepath.Separator))
}

// isInOtherRepository reports whether a submodule or a clone below the root module has the file.
func (w *workspace) isInOtherRepository(f *file) bool {
	for dir := filepath.Dir(f.path); isInside(w.root, dir); dir = filepath.Dir(dir) {
		if _, err := os.Lstat(filepath.Join(dir, ".git")); err == nil {
			return true
		}
	}
	return false
}

// blockAt returns the top-level block that contains an offset, or nil.
func (f *file) blockAt(offset int) *hclsyntax.Block {
	if f.body != nil {
		for _, b := range f.body.Blocks {
			if b.Range().ContainsOffset(offset) {
				return b
			}
		}
	}
	return nil
}

// edited returns the file's content with the edits of a scope.
func (f *file) edited(scope Scope) (out []byte) {
	copied := 0
	for _, offset := range slices.Sorted(maps.Keys(f.drafts)) {
		d := f.drafts[offset]
		out, copied = append(append(out, f.source[copied:d.start]...), d.result(scope)...), d.end
	}
	return append(out, f.source[copied:]...)
}
