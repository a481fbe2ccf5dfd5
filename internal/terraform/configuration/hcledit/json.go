package hcledit

import (
	"slices"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration/jsonedit"
)

// jsonFile is the fileEditor for HCL's JSON syntax.
type jsonFile struct {
	original string
	found    []jsonedit.Block
	// additions are the edits outside of existing blocks. They move the blocks, so they are applied last.
	additions []func(*jsonedit.Document)
}

func openJSON(text string) *jsonFile {
	labels := map[string]int{"resource": 2, "module": 1, "provider": 1, "variable": 1, "terraform": 0}
	return &jsonFile{original: text, found: jsonedit.New(text).Blocks(labels)}
}

func (f *jsonFile) Blocks() map[string][]Block {
	out := map[string][]Block{}
	for _, b := range f.found {
		name := strings.Join(b.Path, ".")
		out[name] = append(out[name], jsonBlock{b.Body})
	}
	return out
}

func (f *jsonFile) AddVariable(name string) {
	f.additions = append(f.additions, func(d *jsonedit.Document) {
		d.Insert([]string{"variable", name, "type"}, `"string"`, "//", "terraform")
	})
}

func (f *jsonFile) AddRequirement(name, source string) {
	f.additions = append(f.additions, func(d *jsonedit.Document) {
		d.Insert([]string{"terraform", requiredProviders, name, "source"}, `"`+source+`"`, "//")
	})
}

func (f *jsonFile) text() string {
	var out strings.Builder
	copied := 0
	for _, b := range f.found {
		out.WriteString(f.original[copied:b.Start] + b.Body.Text)
		copied = b.End
	}
	d := jsonedit.New(out.String() + f.original[copied:])
	for _, add := range f.additions {
		add(d)
	}
	return d.Text
}

type jsonBlock struct{ body *jsonedit.Document }

func (b jsonBlock) Argument(name string) string { return b.body.Argument(name) }

func (b jsonBlock) Replace(name, expr string) { b.body.Replace(name, expr) }

func (b jsonBlock) Remove(name string) { b.body.Remove(name) }

func (b jsonBlock) Insert(args []Argument, after ...string) {
	for _, a := range slices.Backward(args) {
		b.body.Insert([]string{a.Name}, a.Expr, after...)
	}
}

// RemoveLeadingEmptyLine does nothing, because Insert adds no empty line in JSON.
func (jsonBlock) RemoveLeadingEmptyLine() {}

func (b jsonBlock) HasRequirements() bool { return b.Argument(requiredProviders) != "" }

func (b jsonBlock) Require(name, source string) {
	b.body.Insert([]string{requiredProviders, name, "source"}, `"`+source+`"`, "required_version")
}
