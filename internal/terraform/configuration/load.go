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

// Tree is a configuration: the root module and all that it calls.
type Tree struct {
	Root *Module
	// Files are the sources that were read, for diagnostics to quote.
	Files map[string]*hcl.File

	parser *hclparse.Parser
	// rootDir is the root's folder without links, installed where init has put the modules, as seen from there.
	rootDir   string
	installed map[string]installedModule
	// asked holds every attribute name that an expression of the tree asks for: a whole object may go through outputs and variables to
	// any module.
	asked map[string]bool
	// calls are the functions that expressions call, each with its first place.
	calls map[string]hcl.Range
	// without are the names of files of the user's that are not read.
	without []string
	// workspace is the selected one.
	workspace string
	// tool is the one whose rules hold where the two differ.
	tool tfcli.Tool
	// snapshot replaces the files on disk if it is not nil.
	snapshot fs.FS
	// variables are the -var and -var-file options, for module sources.
	variables []tfcli.Option
	// typeCalls are the parts of type constraints that look like function calls, such as list(string).
	typeCalls map[*hclsyntax.FunctionCallExpr]bool
}

// Load reads the module in dir and all modules that it calls as the tool does: local ones by their path, others where init has installed them. Files of the
// names that follow are not read, but for those that init has fetched. The diagnostics say what cannot be read; the tree holds the rest.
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
	t.parser, t.rootDir, t.asked, t.calls = hclparse.NewParser(), filepath.Clean(dir), map[string]bool{}, map[string]hcl.Range{}
	if real, err := filepath.EvalSymlinks(dir); err == nil {
		t.rootDir = real // what is beside the root is beside the folder itself, and not beside a link to it
	}
	var err error
	if t.workspace, err = tfcli.Workspace(tfcli.DataDir(dir)); err == nil {
		t.installed, err = t.installedModules(dir)
	}
	if err != nil {
		return t, hcl.Diagnostics{failure("Data directory cannot be read", err.Error(), nil)}
	}
	t.Root = newModule(filepath.Clean(dir), nil)
	t.Root.from = "."
	diags := t.read(t.Root, nil)
	t.Files, t.typeCalls = t.parser.Files(), map[*hclsyntax.FunctionCallExpr]bool{}
	t.Root.Walk(func(m *Module) {
		for _, e := range m.expressions {
			visitNodes(e, t.note)
		}
	})
	return t, diags
}

// ReferencesAttribute tells whether an expression of the tree asks for an attribute of this name, of whatever it may be.
func (t *Tree) ReferencesAttribute(attribute string) bool { return t.asked[attribute] }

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
		t.asked[literal(n.Key)] = true
	}
	for k, step := range steps {
		index, _ := addrs.KeyOf(step)
		t.asked[cmp.Or(addrs.NameAt(steps, k), index.Key)] = true
	}
}

// installedModule is an entry of the manifest that init writes.
type installedModule struct{ Key, Source, Dir string }

// installedModules reads where init has put the modules, by the names of their calls.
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

// beside is the folder that a module calls by a path, as seen from the root and without links: the tools follow them before they look for
// what is next to a module.
func (t *Tree) beside(m *Module, source string) string {
	path := within(t.rootDir, filepath.Join(m.from, withSlashes(source)))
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

// read reads a module and its children. Callers are the folders on the way to it.
func (t *Tree) read(m *Module, callers []string) hcl.Diagnostics {
	files, err := t.sources(m)
	switch {
	case err != nil:
		return hcl.Diagnostics{failure("Module directory cannot be read", err.Error()+".", nil)}
	case m == t.Root && (len(files) == 0 || IsOverride(files[0])):
		return hcl.Diagnostics{failure("No configuration files", fmt.Sprintf("The folder %s holds no configuration: no file ends in .tf, .tofu, .tf.json or .tofu.json.", m.Dir), nil)}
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
		from, ok = t.beside(m, c.Source), true
	}
	dir := within(t.rootDir, from)
	switch {
	case c.source == nil:
		return hcl.Diagnostics{errorAt(c.Range, "Missing required argument", "The module %q has no source.", c.Name)}
	case !ok && c.Source == "":
		return hcl.Diagnostics{errorAt(c.source.Range(), "Unknown module source",
			"The source of the module %q is not a known string. Set its variables with -var or -var-file, or run: tofu init", c.Name)}
	case !ok:
		return hcl.Diagnostics{failure("Module not installed", fmt.Sprintf("The module %q is not in this folder's .terraform/modules. Run: tofu init", strings.Join(path, ".")), &c.Range)}
	case slices.Contains(callers, dir):
		return hcl.Diagnostics{failure("Module calls itself", fmt.Sprintf("The module in %s calls itself, directly or through others.", dir), &c.Range)}
	}
	if info, err := os.Stat(dir); t.snapshot == nil && (err != nil || !info.IsDir()) {
		return hcl.Diagnostics{failure("Unreadable module directory", fmt.Sprintf("There is no folder %s.", dir), &c.Range)}
	}
	child := newModule(dir, path)
	child.from, child.IsFetched = from, m.IsFetched || !c.IsLocal()
	m.Children[c.Name] = child
	return append(t.read(child, callers), checkCall(c, child)...)
}

// IsLocal tells whether the call names a folder beside its module, and nothing that init has to fetch.
func (c *Call) IsLocal() bool {
	source := withSlashes(c.Source)
	return source == "." || source == ".." || strings.HasPrefix(source, "./") || strings.HasPrefix(source, "../")
}

// withSlashes normalizes a local source. The CLIs accept backslashes on every system.
func withSlashes(source string) string { return strings.ReplaceAll(source, `\`, "/") }

// checkCall holds the arguments of a call to the variables of the module.
func checkCall(c *Call, child *Module) hcl.Diagnostics {
	var diags hcl.Diagnostics
	for _, name := range sorted(c.Args) {
		if child.Variables[name] != nil || name == "ignore_nested_deprecations" { // a meta-argument in Terraform only
			continue
		}
		d := failure("Unsupported argument", fmt.Sprintf("The module %q has no variable %q.", c.Name, name), &c.Args[name].NameRange)
		if !child.IsFetched { // else the variable cannot be added
			d = about(name, d)
		}
		diags = append(diags, d)
	}
	for _, name := range sorted(child.Variables) {
		if child.Variables[name].Default == cty.NilVal && c.Lacks(name) {
			diags = append(diags, about(name, failure("Missing required argument", fmt.Sprintf("The module %q needs a value for its variable %q, in the block itself.", c.Name, name), &c.Range)))
		}
	}
	return diags
}

// disagreement is the Extra of a diagnostic about a variable that is given no value, or a value that is given for no variable.
type disagreement struct{ variable string }

func about(variable string, d *hcl.Diagnostic) *hcl.Diagnostic {
	d.Extra = disagreement{variable}
	return d
}

// Disagreement tells which variable lacks a value, or which value a variable, where that is what the diagnostic says.
func Disagreement(d *hcl.Diagnostic) (variable string, ok bool) {
	x, ok := hcl.DiagnosticExtra[disagreement](d)
	return x.variable, ok
}

// sources are the configuration files of a folder, in the order in which they are read: those that override others last.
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
		if strings.HasPrefix(ext, ".tofu") && t.tool == tfcli.Terraform { // which does not know them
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

// split returns a file's name without its extension, and the extension, "" where it is no configuration file.
func split(path string) (stem, ext string) {
	name := filepath.Base(path)
	for _, ext := range []string{".tofu.json", ".tf.json", ".tofu", ".tf"} {
		if stem, ok := strings.CutSuffix(name, ext); ok {
			return stem, ext
		}
	}
	return name, ""
}

// IsConfiguration tells whether a file is one that declares something.
func IsConfiguration(path string) bool {
	_, ext := split(path)
	return ext != ""
}

// IsOverride tells whether a configuration file changes what others declare.
func IsOverride(path string) bool {
	stem, ext := split(path)
	return ext != "" && (stem == "override" || strings.HasSuffix(stem, "_override"))
}
