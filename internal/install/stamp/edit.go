package stamp

import (
	"maps"
	"path/filepath"
	"slices"
	"strings"

	"github.com/hashicorp/hcl/v2"

	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/addrs"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration/hcledit"
)

// edit edits the files in memory.
func (s *stamper) edit() error {
	s.survey()
	s.findPathUsers()
	correct := s.alreadyCorrect()
	for _, dir := range s.paths() {
		if correct[dir] {
			continue
		}
		d := s.directories[dir]
		for _, c := range d.callers {
			if c.from.editable && d.needsPath && (d.editable || !d.lacksVariable) {
				s.stampCall(c)
			}
		}
		if !d.editable {
			s.warnDownloaded(d)
			continue
		}
		if d.needsPath && d.lacksVariable && !s.opts.Override {
			d.fileFor("variable").AddVariable(moduleVariable)
		}
		for _, reference := range slices.Sorted(maps.Keys(d.verdicts)) {
			s.stampResource(d, d.module().Resources[reference], d.verdicts[reference])
		}
	}
	s.diags = append(s.diags, s.warnings.All...)
	for _, d := range s.evaluation.Diagnostics() {
		if d.Severity == hcl.DiagError {
			s.diags = append(s.diags, d)
		}
	}
	if s.opts.Override {
		return s.generate()
	}
	return nil
}

// fileFor returns the file for a new block: one that has others of its type, or main.tf, or else the first.
func (d *directory) fileFor(kind string) *hcledit.File {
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
	if len(d.files) == 0 {
		d.files = append(d.files, hcledit.Open(filepath.Join(d.dir, "main.tf"), nil))
	}
	return slices.MaxFunc(d.files, func(a, b *hcledit.File) int { return rank(a) - rank(b) })
}

func (s *stamper) stampResource(d *directory, r *configuration.Resource, v verdict) {
	address, keyExpr := `"`+d.prefix+r.Reference(), key(r.Repeat)
	if keyExpr == "" && s.opts.Override && r.Args[configuration.KeyArgument] != nil {
		keyExpr = "null"
	}
	switch {
	case v == unknown:
		s.warn(r.Range, "Address is not known here",
			"The address that %s declares cannot be evaluated offline, and was not changed.", r.Reference())
	case v == right:
	case s.opts.Types.UsesArguments(r) || s.opts.Override:
		s.setArguments(d, "resource", []string{r.Type, r.Name},
			hcledit.Argument{Name: configuration.AddressArgument, Expr: address + `"`},
			hcledit.Argument{Name: configuration.KeyArgument, Expr: keyExpr})
	default:
		s.stampTags(d, r, address+index(r.Repeat)+`"`)
	}
}

// key returns the expression for tofu_key, or "" if the resource has neither count nor for_each.
func key(r configuration.Repeat) string {
	switch {
	case r.Count != nil:
		return "count.index"
	case r.ForEach != nil:
		return "each.key"
	}
	return ""
}

// index returns the template for the instance key in an address.
func index(r configuration.Repeat) string {
	switch {
	case r.Count != nil:
		return "[${count.index}]"
	case r.ForEach != nil:
		return `[\"${each.key}\"]`
	}
	return ""
}

// leadingArguments lists the arguments after which new ones are inserted.
var leadingArguments = []string{"source", "version", "count", "for_each", configuration.AddressArgument}

// setArguments sets arguments in the blocks that set them now, or else in the first block. That block always gets the first
// argument, because it must satisfy the schema without the override files. An argument without an expression is removed.
func (s *stamper) setArguments(d *directory, kind string, labels []string, args ...hcledit.Argument) {
	if s.opts.Override {
		d.override(kind, labels, args...)
		s.warnOverridden(d, kind, labels, args)
		return
	}
	blocks := d.blocks[kind+"."+strings.Join(labels, ".")]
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
		blocks[0].Insert(missing, leadingArguments...)
	}
}

func (s *stamper) stampCall(c caller) {
	switch checkCall(c) {
	case unknown:
		s.warn(c.call.Range, "Path is not known here",
			"In the call of the module %q, %s cannot be evaluated offline, and was not changed.", c.call.Name, moduleVariable)
	case wrong:
		s.setArguments(c.from, "module", []string{c.call.Name}, hcledit.Argument{Name: moduleVariable, Expr: c.path()})
	}
}

// path returns the expression that a call passes as tofu_module.
func (c caller) path() string {
	return `"` + c.from.prefix + "module." + c.call.Name + index(c.call.Repeat) + `."`
}

// needsAddress reports whether a resource without an address should get one, which concerns the taggable types of hashicorp/aws.
// Override files need the wrapper for that, and it finds the addresses in downloaded modules by itself.
func (s *stamper) needsAddress(d *directory, r *configuration.Resource) bool {
	return (s.opts.Tags || s.opts.Override && d.editable && s.usesWrapper()) &&
		r.Mode == addrs.Managed && !s.opts.Types.IsTaggableNative(r.Type) && s.opts.Types.IsTaggable(r.Type)
}

// usesWrapper reports whether a provider block of hashicorp/aws sets estate, which only the wrapper accepts.
func (s *stamper) usesWrapper() bool {
	for name, block := range s.tree.Root.Configurations {
		if name, _, _ = strings.Cut(name, "."); name == "aws" && block.Args["estate"] != nil {
			return true
		}
	}
	return false
}
