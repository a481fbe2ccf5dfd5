package configuration

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclparse"
	"github.com/hashicorp/hcl/v2/hclsyntax"
	"github.com/zclconf/go-cty/cty"

	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/addrs"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfcli"
)

// Tree is a configuration: the root module and its descendants.
type Tree struct {
	Root *Module
	// Files are the sources that were read, for diagnostics to quote.
	Files map[string]*hcl.File

	parser *hclparse.Parser
	// rootDir is the root module's directory, with symbolic links resolved. installed has the modules that init has
	// installed, with directories relative to rootDir.
	rootDir   string
	installed map[string]installedModule
	// attributeNames has every attribute name that any expression refers to. It covers the whole tree, because outputs and
	// variables can pass a whole object to any module.
	attributeNames map[string]bool
	// calls are the functions that expressions call, each with the range of its first call.
	calls map[string]hcl.Range
	// without are the names of the user's files to skip.
	without []string
	// workspace is the selected workspace.
	workspace string
	// tool is the CLI whose rules apply where the two differ.
	tool tfcli.Tool
	// snapshot replaces the files on disk if it is not nil.
	snapshot fs.FS
	// variables are the -var and -var-file options, for module sources.
	variables []tfcli.Option
	// valueFiles are the variables files that were read. One may be a pipe, and the parser reports an error only once.
	valueFiles map[string]valueFile
	// typeCalls are the parts of type constraints that look like function calls, such as list(string).
	typeCalls map[*hclsyntax.FunctionCallExpr]bool
}

// Load reads the module in dir and its descendants as the given CLI does: local modules from their paths, and others from
// where init has installed them. It skips files with the names in without, except in installed modules. The diagnostics
// report what cannot be read, and the tree has the rest.
func Load(dir string, tool tfcli.Tool, without ...string) (*Tree, hcl.Diagnostics) {
	return LoadWith(dir, LoadOptions{Tool: tool, Without: without})
}

// LoadOptions are the options of LoadWith.
type LoadOptions struct {
	// Tool is the CLI whose rules apply where the two differ.
	Tool tfcli.Tool
	// Variables are the -var and -var-file options. They are read only if a module source is not a literal.
	Variables []tfcli.Option
	// Without are the names of files to skip, except in modules that init has installed.
	Without []string
}

// LoadWith is Load with values for the variables in module sources.
func LoadWith(dir string, o LoadOptions) (*Tree, hcl.Diagnostics) {
	return load(&Tree{tool: o.Tool, without: o.Without, variables: o.Variables}, dir)
}

func load(t *Tree, dir string) (*Tree, hcl.Diagnostics) {
	t.parser, t.rootDir, t.attributeNames, t.calls = hclparse.NewParser(), filepath.Clean(dir), map[string]bool{}, map[string]hcl.Range{}
	if real, err := filepath.EvalSymlinks(dir); err == nil {
		t.rootDir = real // ".." starts at the directory itself, not at a link to it
	}
	var err error
	if t.workspace, err = tfcli.Workspace(tfcli.DataDir(dir)); err == nil {
		t.installed, err = t.installedModules(dir)
	}
	if err != nil {
		return t, hcl.Diagnostics{failure("Unreadable data directory", err.Error(), nil)}
	}
	t.Root = newModule(filepath.Clean(dir), nil)
	t.Root.relativeDir = "."
	diags := t.read(t.Root, nil)
	t.Files, t.typeCalls = t.parser.Files(), map[*hclsyntax.FunctionCallExpr]bool{}
	t.Root.Walk(func(m *Module) {
		for _, e := range m.expressions {
			visitNodes(e, t.note)
		}
	})
	return t, diags
}

// ReferencesAttribute reports whether any expression refers to an attribute with this name, of any object.
func (t *Tree) ReferencesAttribute(attribute string) bool { return t.attributeNames[attribute] }

func (t *Tree) note(n hclsyntax.Node) {
	var steps hcl.Traversal
	switch n := n.(type) {
	case *hclsyntax.FunctionCallExpr:
		if strings.TrimPrefix(n.Name, "core::") == "convert" && len(n.Args) == 2 {
			for _, call := range Calls(n.Args[1]) {
				t.typeCalls[call] = true
			}
		}
		if _, ok := t.calls[n.Name]; !ok && !t.typeCalls[n] {
			t.calls[n.Name] = n.NameRange
		}
	case *hclsyntax.ScopeTraversalExpr:
		steps = n.Traversal[1:]
	case *hclsyntax.RelativeTraversalExpr:
		steps = n.Traversal
	case *hclsyntax.IndexExpr:
		t.attributeNames[literal(n.Key)] = true
	}
	for k, step := range steps {
		index, _ := addrs.KeyOf(step)
		t.attributeNames[cmp.Or(addrs.NameAt(steps, k), index.Key)] = true
	}
}

// installedModule is an entry of the manifest that init writes.
type installedModule struct{ Key, Source, Dir string }

// installedModules reads init's module manifest, by the dot-separated names of the calls.
func (t *Tree) installedModules(dir string) (map[string]installedModule, error) {
	path, text, err := t.readManifest(dir)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	var manifest struct {
		Modules []installedModule
	}
	if err == nil && t.snapshot != nil {
		err = json.Unmarshal(text, &manifest.Modules) // a saved plan contains the bare list
	} else if err == nil {
		err = json.Unmarshal(text, &manifest)
	}
	if err != nil {
		return nil, fmt.Errorf("%s: %w", path, err)
	}
	out := map[string]installedModule{}
	for _, m := range manifest.Modules {
		out[m.Key] = m
	}
	return out, nil
}

func within(dir, path string) string {
	if filepath.IsAbs(path) {
		return path
	}
	return filepath.Join(dir, path)
}

// localModuleDir returns the directory of a local module source, relative to the root module. It resolves symbolic links,
// as the CLIs do before they follow "..".
func (t *Tree) localModuleDir(m *Module, source string) string {
	path := within(t.rootDir, filepath.Join(m.relativeDir, withSlashes(source)))
	if real, err := filepath.EvalSymlinks(path); err == nil {
		path = real
	}
	root, err := filepath.Abs(t.rootDir)
	absolute, err2 := filepath.Abs(path)
	if from, err3 := filepath.Rel(root, absolute); errors.Join(err, err2, err3) == nil {
		return from
	}
	return path
}

// read reads a module and its descendants. callers are the directories of its ancestors.
func (t *Tree) read(m *Module, callers []string) hcl.Diagnostics {
	files, err := t.sources(m)
	switch {
	case err != nil:
		return hcl.Diagnostics{failure("Module directory cannot be read", err.Error()+".", nil)}
	case m == t.Root && (len(files) == 0 || IsOverride(files[0])):
		return hcl.Diagnostics{failure("No configuration files",
			fmt.Sprintf("The directory %s has no file that ends in .tf, .tofu, .tf.json or .tofu.json.", m.Dir), nil)}
	}
	r := &reader{m: m, drafts: map[string]*draft{}}
	for _, file := range files {
		body, diags := t.parseSource(m, file)
		r.add(diags)
		if r.override = IsOverride(file); body != nil {
			r.file(body)
		}
	}
	r.finish()
	callers = append(slices.Clone(callers), m.Dir)
	for _, name := range sorted(m.Calls) {
		r.add(t.child(m, m.Calls[name], callers))
	}
	return r.diags
}

// child reads the module that a call names.
func (t *Tree) child(m *Module, c *Call, callers []string) hcl.Diagnostics {
	path := append(slices.Clone(m.Path), c.Name)
	if c.Source == "" && c.source != nil {
		c.Source = t.resolveSource(c, path)
	}
	installed, ok := t.installed[strings.Join(path, ".")]
	from := filepath.Clean(installed.Dir)
	if c.IsLocal() && t.snapshot == nil {
		from, ok = t.localModuleDir(m, c.Source), true
	}
	dir := within(t.rootDir, from)
	switch {
	case c.source == nil:
		return hcl.Diagnostics{errorAt(c.Range, "Missing required argument", "The module %q has no source.", c.Name)}
	case !ok && c.Source == "":
		return hcl.Diagnostics{errorAt(c.source.Range(), "Unknown module source",
			"The source of the module %q is not a known string. Set its variables with -var or -var-file, or run: tofu init", c.Name)}
	case !ok:
		return hcl.Diagnostics{failure("Module not installed",
			fmt.Sprintf("The module %q is not in this directory's .terraform/modules. Run: tofu init", strings.Join(path, ".")), &c.Range)}
	case slices.Contains(callers, dir):
		return hcl.Diagnostics{failure("Module calls itself", fmt.Sprintf("The module in %s calls itself, directly or through others.", dir), &c.Range)}
	}
	if info, err := os.Stat(dir); t.snapshot == nil && (err != nil || !info.IsDir()) {
		return hcl.Diagnostics{failure("Unreadable module directory", fmt.Sprintf("There is no directory %s.", dir), &c.Range)}
	}
	child := newModule(dir, path)
	child.relativeDir, child.IsFetched = from, m.IsFetched || !c.IsLocal()
	m.Children[c.Name] = child
	return append(t.read(child, callers), checkCall(c, child)...)
}

// IsLocal reports whether the module's source is a local path, which init does not download.
func (c *Call) IsLocal() bool {
	source := withSlashes(c.Source)
	return source == "." || source == ".." || strings.HasPrefix(source, "./") || strings.HasPrefix(source, "../")
}

// withSlashes normalizes a local source. The CLIs accept backslashes on every system.
func withSlashes(source string) string { return strings.ReplaceAll(source, `\`, "/") }

// checkCall checks the arguments of a module block against the module's variables.
func checkCall(c *Call, child *Module) hcl.Diagnostics {
	var diags hcl.Diagnostics
	for _, name := range sorted(c.Args) {
		if child.Variables[name] != nil || name == "ignore_nested_deprecations" { // a meta-argument in Terraform only
			continue
		}
		d := failure("Unsupported argument", fmt.Sprintf("The module %q has no variable %q.", c.Name, name), &c.Args[name].NameRange)
		if !child.IsFetched { // a variable cannot be added to a downloaded module
			d = withVariable(name, d)
		}
		diags = append(diags, d)
	}
	for _, name := range sorted(child.Variables) {
		if child.Variables[name].Default == cty.NilVal && c.Lacks(name) {
			diags = append(diags, withVariable(name, failure("Missing required argument",
				fmt.Sprintf("The module %q needs a value for its variable %q, in the block itself.", c.Name, name), &c.Range)))
		}
	}
	return diags
}

// variableMismatch is the Extra of a diagnostic about a required variable without a value, or a value without a variable.
type variableMismatch struct{ variable string }

func withVariable(variable string, d *hcl.Diagnostic) *hcl.Diagnostic {
	d.Extra = variableMismatch{variable}
	return d
}

// MismatchedVariable returns the variable's name if the diagnostic is about a required variable without a value, or a value
// without a variable.
func MismatchedVariable(d *hcl.Diagnostic) (variable string, ok bool) {
	x, ok := hcl.DiagnosticExtra[variableMismatch](d)
	return x.variable, ok
}

// sources returns the configuration files of a module in the order in which they are read, with override files last.
func (t *Tree) sources(m *Module) ([]string, error) {
	entries, err := t.readDir(m)
	if err != nil {
		return nil, err
	}
	var primary, overrides []string
	for _, e := range entries {
		name := e.Name()
		isIgnored := strings.HasPrefix(name, ".") || strings.HasSuffix(name, "~") || strings.HasPrefix(name, "#") && strings.HasSuffix(name, "#")
		stem, ext := split(name)
		if e.IsDir() || isIgnored || ext == "" || !m.IsFetched && slices.Contains(t.without, name) {
			continue
		}
		if strings.HasPrefix(ext, ".tofu") && t.tool == tfcli.Terraform { // Terraform ignores them
			continue
		}
		// OpenTofu reads a.tofu in place of a.tf.
		if strings.HasPrefix(ext, ".tf") && t.tool == tfcli.OpenTofu && slices.ContainsFunc(entries, func(e fs.DirEntry) bool { return e.Name() == stem+strings.Replace(ext, ".tf", ".tofu", 1) }) {
			continue
		}
		if path := filepath.Join(m.Dir, name); IsOverride(path) {
			overrides = append(overrides, path)
		} else {
			primary = append(primary, path)
		}
	}
	return append(primary, overrides...), nil
}

// split returns a file's name without its extension, and the extension. That is "" unless it is a configuration file.
func split(path string) (stem, ext string) {
	name := filepath.Base(path)
	for _, ext := range []string{".tofu.json", ".tf.json", ".tofu", ".tf"} {
		if stem, ok := strings.CutSuffix(name, ext); ok {
			return stem, ext
		}
	}
	return name, ""
}

// IsConfiguration reports whether a path names a configuration file.
func IsConfiguration(path string) bool {
	_, ext := split(path)
	return ext != ""
}

// IsOverride reports whether a path names an override file.
func IsOverride(path string) bool {
	stem, ext := split(path)
	return ext != "" && (stem == "override" || strings.HasSuffix(stem, "_override"))
}
