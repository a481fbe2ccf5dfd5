package command

import (
	_ "embed"
	"maps"
	"path/filepath"
	"slices"
	"strings"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"

	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/addrs"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration/hcledit"
)

// stamp notes all changes in the files.
func (s *stamper) stamp() error {
	s.survey()
	s.demand()
	correct := s.alreadyCorrect()
	for _, dir := range s.dirs() {
		if correct[dir] {
			continue
		}
		f := s.folders[dir]
		for _, c := range f.callers {
			if c.from.own && f.needs && (f.own || !f.lacks) {
				s.stampCall(c)
			}
		}
		if !f.own {
			s.warnFetched(f)
			continue
		}
		if f.needs && f.lacks && !s.override {
			f.fileFor("variable").AddVariable(moduleVariable)
		}
		for _, reference := range slices.Sorted(maps.Keys(f.verdicts)) {
			s.stampResource(f, f.module().Resources[reference], f.verdicts[reference])
		}
	}
	s.add(s.warnings.All)
	for _, d := range s.evaluation.Diagnostics() {
		if d.Severity == hcl.DiagError {
			s.diags = append(s.diags, d)
		}
	}
	if s.override {
		return s.generate()
	}
	return nil
}

// fileFor returns the file for a new block: one that has others of its type, or main.tf, or else the first.
func (f *folder) fileFor(kind string) *hcledit.File {
	rank := func(file *hcledit.File) int {
		switch {
		case configuration.IsOverride(file.Name):
			return 0
		case file.Declares(kind):
			return 3
		case strings.HasPrefix(filepath.Base(file.Name), "main."):
			return 2
		}
		return 1
	}
	if len(f.files) == 0 {
		f.files = append(f.files, hcledit.Open(filepath.Join(f.dir, "main.tf"), nil))
	}
	return slices.MaxFunc(f.files, func(a, b *hcledit.File) int { return rank(a) - rank(b) })
}

func (s *stamper) stampResource(f *folder, r *configuration.Resource, v verdict) {
	address, keyExpr := `"`+f.prefix+r.Reference(), key(r.Repeat)
	if keyExpr == "" && s.override && r.Args[configuration.KeyArgument] != nil {
		keyExpr = "null"
	}
	switch {
	case v == unknown:
		s.warn(r.Range, "Address is not known here",
			"The address that %s declares cannot be evaluated offline, and was not changed.", r.Reference())
	case v == right:
	case takesAddress(r) || s.override:
		s.say(f, "resource", []string{r.Type, r.Name}, hcledit.Argument{Name: configuration.AddressArgument, Expr: address + `"`}, hcledit.Argument{Name: configuration.KeyArgument, Expr: keyExpr})
	default:
		s.stampTags(f, r, address+index(r.Repeat)+`"`)
	}
}

// key is the expression of tofu_key; "" where there is one instance.
func key(r configuration.Repeat) string {
	switch {
	case r.Count != nil:
		return "count.index"
	case r.ForEach != nil:
		return "each.key"
	}
	return ""
}

// index is what follows a name in the text of an address, in a template.
func index(r configuration.Repeat) string {
	switch {
	case r.Count != nil:
		return "[${count.index}]"
	case r.ForEach != nil:
		return `[\"${each.key}\"]`
	}
	return ""
}

// behind are the arguments that ours follow.
var behind = []string{"source", "version", "count", "for_each", configuration.AddressArgument}

// say has a block give arguments: in what gives them now, or else in the first block, which needs what its schema requires, whatever override
// files add. An argument without an expression is taken away.
func (s *stamper) say(f *folder, kind string, labels []string, args ...hcledit.Argument) {
	if s.override {
		f.override(kind, labels, args...)
		return
	}
	blocks := f.blocks[kind+"."+strings.Join(labels, ".")]
	var missing []hcledit.Argument
	for n, a := range args {
		has := false
		for _, b := range blocks {
			switch {
			case b.Argument(a.Name) == "":
				continue
			case a.Expr == "":
				b.Remove(a.Name)
			default:
				b.Replace(a.Name, a.Expr)
			}
			has = true
		}
		if a.Expr != "" && (!has || n == 0 && blocks[0].Argument(a.Name) == "") {
			missing = append(missing, a)
		}
	}
	if len(missing) > 0 {
		blocks[0].Insert(missing, behind...)
	}
}

func (s *stamper) stampCall(c caller) {
	switch judgeCall(c) {
	case unknown:
		s.warn(c.call.Range, "Path is not known here",
			"In the call of the module %q, %s cannot be evaluated offline, and was not changed.", c.call.Name, moduleVariable)
	case wrong:
		s.say(c.from, "module", []string{c.call.Name}, hcledit.Argument{Name: moduleVariable, Expr: c.path()})
	}
}

// path is what a call hands down.
func (c caller) path() string {
	return `"` + c.from.prefix + "module." + c.call.Name + index(c.call.Repeat) + `."`
}

// tagged names the types of hashicorp/aws 6.25 whose objects carry tags, each without its prefix. In a folder that requires that
// provider, after init, this prints them:
//
//	terraform providers schema -json | jq -r '.provider_schemas[].resource_schemas | to_entries[] | select(.value.block.attributes.tags_all) | .key[4:]'
//
// Types that have no tags in 5.100 yet are left out.
//
//go:embed tagged.txt
var tagged string

func carriesTags(typ string) bool {
	name, isAWS := strings.CutPrefix(typ, theirs)
	return carriesMarker(typ) || isAWS && strings.Contains("\n"+tagged, "\n"+name+"\n")
}

// wants tells whether a resource that says no address is to: one of hashicorp/aws that has tags. With -override it is one in our wrapper,
// which finds the addresses of fetched modules by itself.
func (s *stamper) wants(f *folder, r *configuration.Resource) bool {
	return (s.tags || s.override && f.own && s.wrapped()) && r.Mode == addrs.Managed && !carriesMarker(r.Type) && carriesTags(r.Type)
}

// wrapped tells whether a provider block of hashicorp/aws names an estate, which our wrapper alone takes.
func (s *stamper) wrapped() bool {
	for name, block := range s.tree.Root.Configurations {
		if name, _, _ = strings.Cut(name, "."); name == "aws" && block.Args["estate"] != nil {
			return true
		}
	}
	return false
}

// stampTags mends the call for a marker in a resource's tags, or adds one.
func (s *stamper) stampTags(f *folder, r *configuration.Resource, address string) {
	blocks := f.blocks["resource."+r.Reference()]
	b := blocks[0]
	for _, other := range blocks {
		if other.Argument(argTags) != "" {
			b = other
		}
	}
	text := b.Argument(argTags)
	expr, _ := hclsyntax.ParseExpression([]byte(text), "", hcl.InitialPos)
	if calls := markerCalls(&hcl.Attribute{Expr: expr}); len(calls) > 0 {
		b.Replace(argTags, withAddress(text, calls, address, r.Count != nil))
		return
	}
	call := s.markerCall(f, r, address)
	merge, ok := expr.(*hclsyntax.FunctionCallExpr)
	switch {
	case text == "":
		b.Insert([]hcledit.Argument{{Name: argTags, Expr: call}}, append(slices.Collect(maps.Keys(r.Args)), "count", "for_each", "provider")...)
	case ok && merge.Name == "merge" && !merge.ExpandFinal && len(merge.Args) > 0:
		b.Replace(argTags, appendArgument(text, merge, call))
	default:
		b.Replace(argTags, "merge("+text+", "+call+")")
	}
}

// withAddress sets the address in each call of marker_tags. It removes the slot unless the resource has count.
func withAddress(text string, calls []*hclsyntax.FunctionCallExpr, address string, hasCount bool) string {
	var out strings.Builder
	copied := 0
	slices.SortFunc(calls, func(a, b *hclsyntax.FunctionCallExpr) int { return a.NameRange.Start.Byte - b.NameRange.Start.Byte })
	for _, call := range calls {
		at := call.Args[1].Range()
		if !hasCount && len(call.Args) > 2 {
			at.End = call.Args[2].Range().End
		}
		if at.Start.Byte >= copied { // not inside a call that is already done
			out.WriteString(text[copied:at.Start.Byte] + address)
			copied = at.End.Byte
		}
	}
	return out.String() + text[copied:]
}

// appendArgument adds an argument to a function call, on a line of its own if the last one has that.
func appendArgument(text string, call *hclsyntax.FunctionCallExpr, expr string) string {
	last, gap := call.Args[len(call.Args)-1].Range(), " "
	before := text[:last.Start.Byte]
	if at := strings.LastIndexByte(before, '\n'); at >= 0 && strings.TrimSpace(before[at:]) == "" {
		gap = before[at:]
	}
	return text[:last.End.Byte] + "," + gap + expr + text[last.End.Byte:]
}

func (s *stamper) markerCall(f *folder, r *configuration.Resource, address string) string {
	name, declared := localName(f.module())
	if !declared {
		s.require(f, name)
	}
	if r.Count != nil {
		address += ", count.index"
	}
	return "provider::" + name + markerTags + `("` + s.estate + `", ` + address + ")"
}

func (s *stamper) require(f *folder, name string) {
	f.module().Providers[name] = providerSource
	if settings := f.blocks["terraform"]; len(settings) > 0 {
		into := settings[0]
		for _, b := range settings {
			if b.HasRequirements() {
				into = b
			}
		}
		into.Require(name, providerSource)
		return
	}
	f.fileFor("terraform").AddRequirement(name, providerSource)
}
