package stamp

import (
	"fmt"
	"maps"
	"path/filepath"
	"slices"
	"strings"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"
	"github.com/hashicorp/hcl/v2/hclwrite"
	"github.com/zclconf/go-cty/cty"

	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/declarations"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/addrs"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration/hcledit"
)

// directory is the source of a module, which may be called several times. An edit must be right for all of the calls.
type directory struct {
	dir  string
	root bool
	// editable is false if init has downloaded the directory.
	editable bool
	// lacksVariable is true if the module does not declare tofu_module, and needsPath if it has to know its path.
	lacksVariable, needsPath bool
	// prefix is the template that starts each address.
	prefix    string
	instances []*configuration.Instance
	callers   []caller
	files     []*hcledit.File
	// blocks are the blocks of the files by type and labels. Those of override files come last.
	blocks map[string][]hcledit.Block
	// overrides is the override file that Options.Override generates.
	overrides *hclwrite.File
	// verdicts has an entry for each resource that declares an address, or should.
	verdicts map[string]verdict
}

type caller struct {
	from *directory
	call *configuration.Call
}

// verdict is the result of checking an address. The worst one of several instances is the largest.
type verdict int

const (
	right verdict = iota
	// unknown means that the value cannot be evaluated offline. It is not changed.
	unknown
	wrong
)

// survey finds the directories and their module instances, opens their files, and checks the declared addresses.
func (s *stamper) survey() {
	root := s.evaluation.Root()
	s.visit(root, nil, nil)
	if path, _ := root.Value(pathExpr, configuration.Repetition{}); !path.RawEquals(cty.StringVal("")) {
		s.directories[root.Module.Dir].prefix = ""
	}
	for _, overrides := range []bool{false, true} {
		for _, name := range slices.Sorted(maps.Keys(s.tree.Files)) {
			d := s.directories[filepath.Dir(name)]
			if d == nil || !configuration.IsConfiguration(name) || configuration.IsOverride(name) != overrides {
				continue
			}
			file := hcledit.Open(name, s.tree.Files[name].Bytes)
			d.files = append(d.files, file)
			for name, blocks := range file.Blocks() {
				d.blocks[name] = append(d.blocks[name], blocks...)
			}
		}
	}
	for _, d := range s.directories {
		for reference := range d.module().Resources {
			if v, ok := s.checkResource(d, reference); ok {
				d.verdicts[reference] = v
			}
		}
	}
}

var pathExpr = &hclsyntax.ScopeTraversalExpr{
	Traversal: hcl.Traversal{hcl.TraverseRoot{Name: "var"}, hcl.TraverseAttr{Name: moduleVariable}},
}

func (s *stamper) visit(i *configuration.Instance, from *directory, by *configuration.Call) {
	dir := filepath.Clean(i.Module.Dir)
	d := s.directories[dir]
	if d == nil {
		d = &directory{
			dir: dir, root: from == nil, lacksVariable: s.undeclared[i.Module.Dir], prefix: "${var." + moduleVariable + "}",
			blocks: map[string][]hcledit.Block{}, overrides: hclwrite.NewEmptyFile(), verdicts: map[string]verdict{},
		}
		s.directories[dir] = d
	}
	d.editable = d.editable || !i.Module.IsFetched
	isKnown := func(c caller) bool { return c.from == from && c.call.Name == by.Name } // from another instance of the calling module
	if by != nil && !slices.ContainsFunc(d.callers, isKnown) {
		d.callers = append(d.callers, caller{from, by})
	}
	d.instances = append(d.instances, i)
	for _, name := range slices.Sorted(maps.Keys(i.Module.Calls)) {
		for _, instance := range i.Called(i.Module.Calls[name]) {
			s.visit(instance, d, i.Module.Calls[name])
		}
	}
}

// module returns the module in the directory, as its first call loaded it.
func (d *directory) module() *configuration.Module { return d.instances[0].Module }

func (s *stamper) paths() []string { return slices.Sorted(maps.Keys(s.directories)) }

// checkResource checks the address that a resource declares, in all of its instances and all calls of its module. It returns
// false if the resource needs no address.
func (s *stamper) checkResource(d *directory, reference string) (verdict, bool) {
	out, declares := right, false
	for _, i := range d.instances {
		for _, r := range i.Instances(i.Module.Resources[reference]) {
			declared, ok := s.opts.Types.Address(r)
			if !ok {
				return wrong, s.needsAddress(d, r.Resource)
			}
			declares = true
			switch {
			case declared.Problem != nil || declared.IsKnown() && !declarations.Matches(declared, r):
				out = wrong
			case !declared.IsKnown():
				out = max(out, unknown)
			}
			if _, err := markers.Parse(r.Address.String()); err != nil {
				s.warn(r.Resource.Range, "Address cannot be written", "%s: %s.", r, err)
			}
		}
	}
	return out, declares
}

// checkCall checks the path that a call passes to its module.
func checkCall(c caller) verdict {
	out := right
	for _, i := range c.from.instances {
		for _, child := range i.Called(i.Module.Calls[c.call.Name]) {
			value, ok := child.Given(moduleVariable)
			switch {
			case !ok:
				out = wrong
			case !value.IsKnown():
				out = max(out, unknown)
			case !value.RawEquals(cty.StringVal(addrs.ModulePath(child.Path))):
				out = wrong
			}
		}
	}
	return out
}

// findPathUsers finds the modules that need their path. Their callers may need theirs too, because it is the start of that path.
func (s *stamper) findPathUsers() {
	for _, d := range s.directories {
		isGiven := slices.ContainsFunc(d.callers, func(c caller) bool { return c.call.Args[moduleVariable] != nil })
		isWrong := slices.Contains(slices.Collect(maps.Values(d.verdicts)), wrong)
		if !d.root && (isWrong || d.lacksVariable && isGiven ||
			d.module().Variables[moduleVariable].Default == cty.NilVal || d.module().Uses(moduleVariable)) {
			s.requirePath(d)
		}
	}
}

func (s *stamper) requirePath(d *directory) {
	if d.needsPath || d.root {
		return
	}
	d.needsPath = true
	for _, c := range d.callers {
		if checkCall(c) == wrong {
			s.requirePath(c.from)
		}
	}
}

func (s *stamper) warn(at hcl.Range, summary, format string, args ...any) {
	s.warnings.Add(&hcl.Diagnostic{Severity: hcl.DiagWarning, Summary: summary, Detail: fmt.Sprintf(format, args...), Subject: &at})
}

// warnDownloaded describes the change that a module needs if init has downloaded it.
func (s *stamper) warnDownloaded(d *directory) {
	var unstamped []string
	for _, reference := range slices.Sorted(maps.Keys(d.verdicts)) {
		if d.verdicts[reference] == wrong {
			unstamped = append(unstamped, reference)
		}
	}
	if len(unstamped) == 0 && !(d.needsPath && d.lacksVariable) {
		return
	}
	needs := map[string]bool{}
	for _, c := range d.callers {
		needs[fmt.Sprintf("  module %q: %s = %s", c.call.Name, moduleVariable, c.path())] = true
	}
	s.warn(d.callers[0].call.Range, "Module is not stamped",
		"The module in %s was fetched by init, which would undo a change. These resources do not declare their addresses: "+
			"%s. Once its source has them, with a variable %q, it needs:\n"+
			"%s",
		d.dir, strings.Join(unstamped, ", "), moduleVariable, strings.Join(slices.Sorted(maps.Keys(needs)), "\n"))
}
