package fakecli

import (
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"strings"

	tfjson "github.com/hashicorp/terraform-json"
	"github.com/zclconf/go-cty/cty"
	"github.com/zclconf/go-cty/cty/convert"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/addrs"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfcli"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfstate"
)

// WithPlans adds the subcommands of a recovery: plan, and providers schema. The plan evaluates the configuration with
// package configuration. It asks the providers of the namespace hashicorp that TF_REATTACH_PROVIDERS names, has one configuration of each, and
// supports no nested blocks. The values of data sources are unknown.
func (f *CLI) WithPlans() *CLI {
	if f.Subcommands == nil {
		f.Subcommands = map[string]func(context.Context, tfcli.Command) ([]byte, error){}
	}
	f.Subcommands["providers"] = func(context.Context, tfcli.Command) ([]byte, error) { return []byte("{}"), nil }
	f.Subcommands["plan"] = func(ctx context.Context, c tfcli.Command) ([]byte, error) {
		p := &planner{stored: map[string]json.RawMessage{}, last: map[string]answer{}, failures: f.Failures, version: f.Version}
		p.imports = f.Imports
		if err := p.plan(ctx, c); err != nil {
			line, _ := json.Marshal(map[string]any{"diagnostic": map[string]string{"severity": "error", "summary": err.Error()}})
			return line, Failure("")
		}
		if len(p.output) > 0 {
			return p.output, Failure("")
		}
		return nil, nil
	}
	return f
}

// answer is the change that was planned for a configuration.
type answer struct {
	config cty.Value
	change change
}

// planner is one plan.
type planner struct {
	// clients are by the providers' local names. reattach is TF_REATTACH_PROVIDERS.
	clients  map[string]*client
	reattach string
	version  string
	// stored has the attributes in the state, and values the planned values, both by address.
	stored  map[string]json.RawMessage
	values  map[string]cty.Value
	changes []change
	// imports are CLI.Imports.
	imports map[string]string
	// last keeps a provider from being asked the same twice, which a CLI never does.
	last map[string]answer
	// failures are CLI.Failures, and output has their diagnostics. skips reports whether they hide a block.
	failures map[string]string
	output   []byte
	skips    func(markers.Address) bool
}

func (p *planner) plan(ctx context.Context, c tfcli.Command) error {
	flags, variables := map[string]string{}, []tfcli.Option{}
	for _, arg := range c.Args[1:] {
		name, value, _ := strings.Cut(strings.TrimPrefix(arg, "-"), "=")
		if flags[name] = value; name == "var" || name == "var-file" {
			variables = append(variables, tfcli.Option{Name: name, Value: value})
		}
	}
	text, err := os.ReadFile(flags["state"])
	if err != nil {
		return err
	}
	state, err := tfstate.Parse(text)
	if err != nil {
		return err
	}
	tree, diags := configuration.Load(c.Dir, tfcli.OpenTofu)
	if diags.HasErrors() {
		return diags
	}
	values, diags := configuration.ReadValues(tree, c.Env, variables)
	if diags.HasErrors() {
		return diags
	}
	e := configuration.Evaluate(tree, configuration.Options{Values: values})
	p.fail(tree)
	p.clients, p.reattach = map[string]*client{}, Getenv(c, "TF_REATTACH_PROVIDERS")
	defer p.disconnect()
	if err := p.connect(ctx, "aws", e.Root()); err != nil {
		return err
	}
	state = tree.Moved(state)
	for _, o := range state.Objects {
		p.stored[o.String()] = o.Attributes
	}
	if err := p.planDeclared(ctx, e); err != nil {
		return err
	}
	for _, o := range state.Objects {
		if _, declared := p.values[o.String()]; !declared && !p.skips(o.Address) {
			if err := p.planDelete(ctx, o.Address); err != nil {
				return err
			}
		}
	}
	return writePlanFile(flags["out"], p.changes, text)
}

// connect replaces the connection to a provider.
func (p *planner) connect(ctx context.Context, name string, root *configuration.Instance) error {
	c, err := connect(ctx, p.reattach, name, p.version, root)
	if err != nil {
		return err
	} else if earlier := p.clients[name]; earlier != nil {
		earlier.close()
	}
	p.clients[name] = c
	return nil
}

func (p *planner) disconnect() {
	for _, c := range p.clients {
		c.close()
	}
}

// clientOf returns nil for a type whose provider is not served.
func (p *planner) clientOf(typeName string) *client {
	name, _, _ := strings.Cut(typeName, "_")
	return p.clients[name]
}

// fail reports the failures, each at the header of its block.
func (p *planner) fail(tree *configuration.Tree) {
	references := configuration.NewReferences(tree)
	p.skips = func(a markers.Address) bool {
		for block := range p.failures {
			if references.Prerequisites(tree.Root, configuration.BlockOf(a))[block] {
				return true
			}
		}
		return false
	}
	for block, summary := range p.failures {
		at := tree.Root.Resources[block].Range
		line, _ := json.Marshal(map[string]tfjson.Diagnostic{"diagnostic": { // it has only text and numbers
			Severity: tfjson.DiagnosticSeverityError, Summary: summary,
			Range: &tfjson.Range{Filename: filepath.Base(at.Filename), Start: tfjson.Pos(at.Start)},
		}})
		p.output = append(append(p.output, line...), '\n')
	}
}

// planDeclared plans all instances until their values no longer change, which needs no dependency graph.
func (p *planner) planDeclared(ctx context.Context, e *configuration.Evaluation) error {
	for {
		before := p.values
		seen := func(_ *configuration.Resource, address string) map[string]cty.Value {
			if value, ok := before[address]; ok {
				return value.AsValueMap()
			}
			return nil
		}
		p.values, p.changes = map[string]cty.Value{}, nil
		evaluation := e.WithAssumptions(configuration.Assumptions{Seen: seen})
		for name := range evaluation.Root().Module.Configurations { // the blocks of other providers may refer to resources
			if name == "aws" || !strings.Contains(p.reattach, `"hashicorp/`+name+`"`) {
				continue
			} else if err := p.connect(ctx, name, evaluation.Root()); err != nil {
				return err
			}
			maps.DeleteFunc(p.last, func(address string, _ answer) bool { return strings.HasPrefix(address, name+"_") })
		}
		for _, i := range evaluation.List().Instances {
			if i.Mode != addrs.Managed || p.skips(i.Address) {
				continue
			}
			c, err := p.planInstance(ctx, i)
			if err != nil {
				return fmt.Errorf("%s: %w", i, err)
			}
			p.values[i.String()], p.changes = c.after, append(p.changes, c)
		}
		if maps.EqualFunc(before, p.values, cty.Value.RawEquals) {
			return nil
		}
	}
}

func (p *planner) planInstance(ctx context.Context, i configuration.ResourceInstance) (change, error) {
	c, stored := change{address: i.Address, action: actionCreate}, p.stored[i.String()]
	if imported := p.imports[i.String()]; stored == nil && imported != "" {
		stored, c.imported = json.RawMessage(imported), true
	}
	if stored != nil {
		c.action = actionNoOp
	}
	typ, err := p.typeOf(i.Address.Type)
	if err != nil {
		return c, err
	}
	config, err := evaluate(i.Module, i.Resource, i.Repetition, typ)
	if err != nil {
		return c, err
	}
	if last, ok := p.last[i.String()]; ok && last.config.RawEquals(config) {
		return last.change, nil
	}
	if local, ok := localTypes[i.Address.Type]; ok {
		c.after, err = local.plan(config, stored)
	} else {
		err = p.clientOf(i.Address.Type).plan(ctx, &c, config, stored)
	}
	p.last[i.String()] = answer{config, c}
	return c, err
}

func (p *planner) planDelete(ctx context.Context, a markers.Address) error {
	typ, err := p.typeOf(a.Type)
	c := change{address: a, action: actionDelete, after: cty.NullVal(typ)}
	if _, local := localTypes[a.Type]; err == nil && !local {
		err = p.clientOf(a.Type).plan(ctx, &c, c.after, p.stored[a.String()])
	}
	p.changes = append(p.changes, c)
	return err
}

func (p *planner) typeOf(name string) (cty.Type, error) {
	if local, ok := localTypes[name]; ok {
		return local.objectType(), nil
	}
	if c := p.clientOf(name); c != nil && c.schemas.ResourceSchemas[name] != nil {
		return upstream.ImpliedType(c.schemas.ResourceSchemas[name].Block)
	}
	return cty.DynamicPseudoType, fmt.Errorf("there is no resource type %s", name)
}

// evaluate returns the arguments of a block as a value of a type.
func evaluate(m *configuration.Instance, r *configuration.Resource, rep configuration.Repetition, typ cty.Type) (cty.Value, error) {
	values := map[string]cty.Value{}
	for name, t := range typ.AttributeTypes() {
		values[name] = cty.NullVal(t)
	}
	for name := range r.Args {
		if !typ.HasAttribute(name) {
			return cty.NilVal, fmt.Errorf("unsupported argument %s", name)
		}
		value, _ := m.Argument(r, rep, name)
		if value == cty.NilVal {
			value = cty.DynamicVal
		}
		value, _ = value.UnmarkDeep()
		converted, err := convert.Convert(value, typ.AttributeType(name))
		if err != nil {
			return cty.NilVal, fmt.Errorf("%s: %w", name, err)
		}
		values[name] = converted
	}
	return cty.ObjectVal(values), nil
}
