package command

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
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/addrs"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration/hcledit"
)

// moduleVariable is the variable by which a module learns its own path.
const moduleVariable = "tofu_module"

type stamper struct {
	*invocation
	*stampCommand
	// evaluation takes the true path for the variable, which the calls will give.
	evaluation *configuration.Evaluation
	folders    map[string]*folder
	// lacking are the folders of modules that do not declare the variable.
	lacking  map[string]bool
	warnings configuration.Findings
}

// folder is a module in one or several places of the tree. What is written in it has to be right in all of them.
type folder struct {
	dir string
	// root is the root's folder. own says that the folder is the user's, and was not fetched by init.
	root, own bool
	// lacks says that it does not declare the variable, needs that it has to know its path.
	lacks, needs bool
	// prefix is what its addresses begin with.
	prefix    string
	instances []*configuration.Instance
	callers   []caller
	files     []*hcledit.File
	// blocks are those of the files by their names, of override files last.
	blocks map[string][]hcledit.Block
	// overrides are the blocks of the override file, which -override writes.
	overrides *hclwrite.File
	// verdicts are those on the resources that say an address, or ought to.
	verdicts map[string]verdict
}

type caller struct {
	from *folder
	call *configuration.Call
}

// verdict is what is to be done about an address.
type verdict int

const (
	right verdict = iota
	// unknown is what cannot be told, and is left alone.
	unknown
	wrong
)

// supplement declares the variable in called modules where it is missing, so that the evaluation need not fail for it.
func (s *stamper) supplement() {
	s.tree.Root.Walk(func(m *configuration.Module) {
		if m.Variables[moduleVariable] == nil && len(m.Path) > 0 {
			s.lacking[m.Dir] = true
			m.Variables[moduleVariable] = &configuration.Variable{Name: moduleVariable, Type: cty.String, Nullable: true, Default: cty.StringVal("")}
		}
	})
}

// survey finds the folders and their instances, and judges what they say.
func (s *stamper) survey() {
	root := s.evaluation.Root()
	s.visit(root, nil, nil)
	if path, _ := root.Value(pathExpr, configuration.Repetition{}); !path.RawEquals(cty.StringVal("")) {
		s.folders[root.Module.Dir].prefix = ""
	}
	for _, overrides := range []bool{false, true} {
		for _, name := range slices.Sorted(maps.Keys(s.tree.Files)) {
			f := s.folders[filepath.Dir(name)]
			if f == nil || !configuration.IsConfiguration(name) || configuration.IsOverride(name) != overrides {
				continue
			}
			file := hcledit.Open(name, s.tree.Files[name].Bytes)
			f.files = append(f.files, file)
			for name, blocks := range file.Blocks() {
				f.blocks[name] = append(f.blocks[name], blocks...)
			}
		}
	}
	for _, f := range s.folders {
		for reference := range f.module().Resources {
			if v, ok := s.judge(f, reference); ok {
				f.verdicts[reference] = v
			}
		}
	}
}

var pathExpr = &hclsyntax.ScopeTraversalExpr{Traversal: hcl.Traversal{hcl.TraverseRoot{Name: "var"}, hcl.TraverseAttr{Name: moduleVariable}}}

func (s *stamper) visit(i *configuration.Instance, from *folder, by *configuration.Call) {
	dir := filepath.Clean(i.Module.Dir)
	f := s.folders[dir]
	if f == nil {
		f = &folder{
			dir: dir, root: from == nil, lacks: s.lacking[i.Module.Dir], prefix: "${var." + moduleVariable + "}",
			blocks: map[string][]hcledit.Block{}, overrides: hclwrite.NewEmptyFile(), verdicts: map[string]verdict{},
		}
		s.folders[dir] = f
	}
	f.own = f.own || !i.Module.IsFetched
	isKnown := func(c caller) bool { return c.from == from && c.call.Name == by.Name } // from another place of its module
	if by != nil && !slices.ContainsFunc(f.callers, isKnown) {
		f.callers = append(f.callers, caller{from, by})
	}
	f.instances = append(f.instances, i)
	for _, name := range slices.Sorted(maps.Keys(i.Module.Calls)) {
		for _, instance := range i.Called(i.Module.Calls[name]) {
			s.visit(instance, f, i.Module.Calls[name])
		}
	}
}

// module is the module that the folder holds, one of those where it is called in several places.
func (f *folder) module() *configuration.Module { return f.instances[0].Module }

func (s *stamper) dirs() []string { return slices.Sorted(maps.Keys(s.folders)) }

// judge looks at what a resource says in all of its instances, wherever its module is called; false where it need not say anything.
func (s *stamper) judge(f *folder, reference string) (verdict, bool) {
	out, any := right, false
	for _, i := range f.instances {
		for _, r := range i.Instances(i.Module.Resources[reference]) {
			said, ok := saysAddress(r)
			if !ok {
				return wrong, s.wants(f, r.Resource)
			}
			any = true
			switch {
			case said.Problem != nil || said.IsKnown() && !isOwn(said, r):
				out = wrong
			case !said.IsKnown():
				out = max(out, unknown)
			}
			if _, err := markers.Parse(r.Address.String()); err != nil {
				s.warn(r.Resource.Range, "Address cannot be written", "%s: %s.", r, err)
			}
		}
	}
	return out, any
}

// judgeCall judges the path that a call hands to its module.
func judgeCall(c caller) verdict {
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

// demand finds the folders that have to know their path, and those that call them: there the path begins.
func (s *stamper) demand() {
	for _, f := range s.folders {
		isGiven := slices.ContainsFunc(f.callers, func(c caller) bool { return c.call.Args[moduleVariable] != nil })
		isWrong := slices.Contains(slices.Collect(maps.Values(f.verdicts)), wrong)
		if !f.root && (isWrong || f.lacks && isGiven || f.module().Variables[moduleVariable].Default == cty.NilVal || f.module().Uses(moduleVariable)) {
			s.need(f)
		}
	}
}

func (s *stamper) need(f *folder) {
	if f.needs || f.root {
		return
	}
	f.needs = true
	for _, c := range f.callers {
		if judgeCall(c) == wrong {
			s.need(c.from)
		}
	}
}

func (s *stamper) warn(at hcl.Range, summary, format string, args ...any) {
	s.warnings.Add(about(hcl.DiagWarning, at, summary, format, args...))
}

// warnFetched names what would have to change in a module that init has fetched.
func (s *stamper) warnFetched(f *folder) {
	var silent []string
	for _, reference := range slices.Sorted(maps.Keys(f.verdicts)) {
		if f.verdicts[reference] == wrong {
			silent = append(silent, reference)
		}
	}
	if len(silent) == 0 && !(f.needs && f.lacks) {
		return
	}
	needs := map[string]bool{}
	for _, c := range f.callers {
		needs[fmt.Sprintf("  module %q: %s = %s", c.call.Name, moduleVariable, c.path())] = true
	}
	s.warn(f.callers[0].call.Range, "Module is not stamped",
		"The module in %s was fetched by init, which would undo a change. These resources do not declare their addresses: "+
			"%s. Once its source has them, with a variable %q, it needs:\n"+
			"%s",
		f.dir, strings.Join(silent, ", "), moduleVariable, strings.Join(slices.Sorted(maps.Keys(needs)), "\n"))
}
