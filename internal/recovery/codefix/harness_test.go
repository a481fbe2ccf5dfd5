package codefix

import (
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"

	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/match"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/report"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfcli"
)

// project is a root module whose resources all exist.
type project struct {
	t   *testing.T
	dir string
	// live has, by address, an object with the live values of the arguments to compare. An argument that ends in _forced, and
	// name, force a replacement.
	live      map[string]string
	variables []tfcli.Option
	// adjust may change the result.
	adjust func(*report.Result)
}

// newProject writes files, from pairs of a name and a content.
func newProject(t *testing.T, live map[string]string, files ...string) *project {
	p := &project{t: t, dir: filepath.Join(t.TempDir(), "root"), live: live}
	for pair := range slices.Chunk(files, 2) {
		p.write(pair[0], pair[1])
	}
	return p
}

func (p *project) check(err error) {
	p.t.Helper()
	if err != nil {
		p.t.Fatal(err)
	}
}

func (p *project) write(name, text string) {
	p.t.Helper()
	path := filepath.Join(p.dir, name)
	p.check(os.MkdirAll(filepath.Dir(path), 0o755))
	p.check(os.WriteFile(path, []byte(text), 0o644))
}

func (p *project) read(name string) string {
	p.t.Helper()
	text, err := os.ReadFile(filepath.Join(p.dir, name))
	p.check(err)
	return string(text)
}

func shapes() map[string]*report.Shape {
	return map[string]*report.Shape{
		"arn": {IsComputed: true, IsReadOnly: true}, "engine": {IsRequired: true}, "zones": {IsSet: true},
		"disk": {IsBlock: true, Fields: map[string]*report.Shape{
			"volume_id": {IsComputed: true, IsReadOnly: true}, "iops": {IsComputed: true}, "limit": {IsBlock: true},
		}},
		"rule":    {IsBlock: true},
		"ingress": {IsSet: true, Fields: map[string]*report.Shape{"cidr_blocks": {}}},
	}
}

// configured evaluates an argument or the nested blocks of a type.
func configured(i configuration.ResourceInstance, n node) any {
	if n.expr != nil {
		v, _ := i.Module.Value(n.expr, i.Repetition)
		value, _ := literalOf(hcl.StaticExpr(v, hcl.Range{}))
		return value
	}
	if n.block != nil {
		fields := map[string]any{}
		for _, name := range n.names() {
			fields[name] = configured(i, n.field(name))
		}
		return fields
	}
	var blocks []any
	for _, element := range n.elements() {
		blocks = append(blocks, configured(i, element))
	}
	if blocks == nil {
		return nil
	}
	return blocks
}

// propose compares the files with the live values, as a plan would.
func (p *project) propose() *Proposal {
	p.t.Helper()
	tree, diags := configuration.Load(p.dir, tfcli.OpenTofu)
	if diags.HasErrors() {
		p.t.Fatal(diags)
	}
	values, _ := configuration.ReadValues(tree, nil, p.variables)
	result := &report.Result{}
	for _, i := range configuration.Evaluate(tree, configuration.Options{Values: values}).List().Instances {
		out := report.Instance{Address: i.String(), Type: i.Address.Type, Match: &report.Match{Status: match.StatusIdentified}}
		var live any
		if text := p.live[out.Address]; text != "" {
			e, diags := hclsyntax.ParseExpression([]byte(text), "live", hcl.InitialPos)
			if diags.HasErrors() {
				p.t.Fatal(diags)
			}
			live, _ = literalOf(e)
		}
		for _, name := range slices.Sorted(maps.Keys(fieldsOf(live))) {
			value := configured(i, argumentOf(i.Resource, name))
			if d, differs := report.Compare(out.Type, name, value, value, fieldsOf(live)[name]); differs {
				d.Shape, d.Replaces = shapes()[name], name == "name" || strings.HasSuffix(name, "_forced")
				out.Values, out.Changes, out.Replace = append(out.Values, d), append(out.Changes, name), out.Replace || d.Replaces
			}
		}
		result.Instances = append(result.Instances, out)
	}
	if p.adjust != nil {
		p.adjust(result)
	}
	return Propose(tree, p.dir, result, p.variables...)
}

// apply writes all edits, and returns the advice for the rest.
func (p *project) apply() string {
	p.t.Helper()
	proposal := p.propose()
	_, _, err := proposal.Apply(All)
	p.check(err)
	var advice []string
	for _, f := range proposal.Findings {
		if f.Editable != (f.Advice == "") {
			p.t.Errorf("a finding needs either an edit or advice: %+v", f)
		} else if !f.Editable {
			advice = append(advice, f.Advice)
		}
	}
	return strings.Join(advice, "\n")
}

// resource returns the block aws_x.a. In its body "|" is a line break.
func resource(body string) string { return named("a", body) }

func named(name, body string) string {
	return `resource "aws_x" "` + name + "\" {\n" + indented(strings.ReplaceAll(body, "|", "\n"), "  ") + "\n}\n"
}

func ofA(live string) map[string]string { return map[string]string{"aws_x.a": live} }
