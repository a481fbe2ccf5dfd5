package wrapper

import (
	"context"
	"io"
	"slices"
	"strings"
	"sync"
	"testing/fstest"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"
	"github.com/zclconf/go-cty/cty"
	"github.com/zclconf/go-cty/cty/convert"
	"google.golang.org/grpc"
	"google.golang.org/protobuf/proto"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream/tfplugin5"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/location"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfcli"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfplan"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfstate"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/fakeaws"
)

// The cli_ files are a model of Terraform. It handles one root module with one provider configuration, and visits one
// instance at a time in the order of the file, so a block must follow those that it refers to. This file loads the
// configuration and starts the provider.

type cliConfig struct {
	source string
	tree   *configuration.Tree
	blocks []*cliBlock
}

type cliBlock struct {
	*configuration.Resource
	// references and triggers are the blocks that its arguments and its replace_triggered_by name.
	references, triggers []string
}

func loadCLIConfig(source string) (*cliConfig, hcl.Diagnostics) {
	tree, diags := configuration.LoadSnapshot(".", tfcli.Terraform, fstest.MapFS{
		"modules.json": {Data: []byte(`[{"Key":"","Dir":"."}]`)}, "m-/main.tf": {Data: []byte(source)},
	})
	if diags.HasErrors() {
		return nil, diags
	}
	c := &cliConfig{source: source, tree: tree}
	for _, syntax := range tree.Files["main.tf"].Body.(*hclsyntax.Body).Blocks {
		r := tree.Root.Resources[strings.TrimPrefix(syntax.Type+"."+strings.Join(syntax.Labels, "."), "resource.")]
		if r == nil {
			continue
		}
		b := &cliBlock{Resource: r}
		for _, a := range syntax.Body.Attributes {
			b.references = append(b.references, c.blocksIn(a.Expr)...)
		}
		for _, lifecycle := range syntax.Body.Blocks {
			if a := lifecycle.Body.Attributes["replace_triggered_by"]; a != nil {
				b.triggers = c.blocksIn(a.Expr)
			}
		}
		c.blocks = append(c.blocks, b)
	}
	return c, nil
}

func (c *cliConfig) blocksIn(e hcl.Expression) (out []string) {
	for _, traversal := range e.Variables() {
		written := strings.ReplaceAll(string(traversal.SourceRange().SliceBytes([]byte(c.source))), "[", ".") + "."
		for _, b := range c.blocks {
			if strings.HasPrefix(written, b.Reference()+".") {
				out = append(out, b.Reference())
			}
		}
	}
	return out
}

// cliCommand is one run of the CLI. It implements command.
type cliCommand struct {
	serial uint64
	*cliConfig
	here      location.Location
	variables map[string]cty.Value
	prior     cliState
	stateErr  error
	configErr error
	misread   map[string]cty.Value
	changes   []tfplan.Change
}

func (c *cliCommand) Configuration() (*configuration.Tree, configuration.Options, error) {
	variables := c.variables
	if c.misread != nil {
		variables = c.misread
	}
	return c.tree, configuration.Options{Values: configuration.KnownValues(c.tree, variables)}, c.configErr
}

func (c *cliCommand) State() (*tfstate.State, error) {
	if c.stateErr != nil {
		return nil, c.stateErr
	}
	return &tfstate.State{Objects: c.prior, Serial: c.serial}, nil
}

func (c *cliCommand) Changes() ([]tfplan.Change, error) { return c.changes, nil }

// cliPhase is a plan or an apply, each of which has a provider process of its own.
type cliPhase struct {
	dir     *workdir
	command *cliCommand
	result  *cliResult
	// wrapper is nil in a bare run.
	wrapper *wrapper
	state   cliState
	// values has the instances of each block, and failed the blocks whose dependents are skipped.
	values map[string][]cty.Value
	failed map[string]bool
}

var wrappedSchemas = sync.OnceValue(func() *tfplugin5.GetProviderSchema_Response {
	return must(newWrapper(upstream.New(nil, fakeaws.Schemas), environment{}).GetProviderSchema(context.Background(), nil))
})

// startPhase starts and configures the provider.
func (d *workdir) startPhase(c *cliCommand, result *cliResult) *cliPhase {
	p := &cliPhase{
		dir: d, command: c, result: result, state: slices.Clone(c.prior),
		values: map[string][]cty.Value{}, failed: map[string]bool{},
	}
	if d.bare {
		return p
	}
	here := c.here
	here.Memory = here.Memory.Fork()
	p.wrapper = newWrapper(upstream.New(d.aws.Provider(fakeaws.Schemas), fakeaws.Schemas), environment{
		getenv:   func(name string) string { return d.env[name] },
		location: func() (location.Location, error) { return here, nil },
		command:  func(location.Location) command { return c },
		log:      newDecisionLog(func(name string) string { return d.env[name] }, &result.log),
		account: func(_ tfvalue.Object, _ string, estates []string) account {
			return d.aws.Source(estates)
		},
	})
	config := fakeaws.ToWire(p.evaluate(c.tree.Root.Configurations["aws"], wrappedSchemas().Provider.Block, 0))
	if p.call("PrepareProviderConfig", &tfplugin5.PrepareProviderConfig_Request{Config: config}, &tfplugin5.PrepareProviderConfig_Response{}) {
		p.call("Configure", &tfplugin5.Configure_Request{Config: config}, &tfplugin5.Configure_Response{})
	}
	return p
}

func (p *cliPhase) schema(typeName string) *tfplugin5.Schema_Block {
	if b := fakeaws.RandomSchemas.Block(typeName); b != nil {
		return b
	}
	if p.wrapper == nil {
		return fakeaws.Schemas.Block(typeName)
	}
	return wrappedSchemas().ResourceSchemas[typeName].Block
}

// call makes an RPC, collects its diagnostics, and reports whether it succeeded.
func (p *cliPhase) call(method string, in, out proto.Message) bool {
	var err error
	switch typed, ok := in.(interface{ GetTypeName() string }); {
	case ok && fakeaws.RandomSchemas.Block(typed.GetTypeName()) != nil:
		err = p.dir.random.Provider(fakeaws.RandomSchemas).Call(p.dir.t.Context(), method, in, out)
	case p.wrapper == nil:
		err = p.dir.aws.Provider(fakeaws.Schemas).Call(p.dir.t.Context(), method, in, out)
	default:
		err = proto.Unmarshal(p.stream(method, in)[0], out)
	}
	if err != nil {
		p.dir.t.Fatalf("%s: %v", method, err)
	}
	var diags []*tfplugin5.Diagnostic
	if response, ok := out.(interface {
		GetDiagnostics() []*tfplugin5.Diagnostic
	}); ok {
		diags = response.GetDiagnostics()
	}
	p.result.diagnostics = append(p.result.diagnostics, diags...)
	return !upstream.HasErrors(diags)
}

// stream sends a request to the wrapper's gRPC handler, and returns the encoded responses.
func (p *cliPhase) stream(method string, in proto.Message) [][]byte {
	ctx := grpc.NewContextWithServerTransportStream(p.dir.t.Context(), cliTransport{method: upstream.MethodPrefix + method})
	s := &cliStream{ctx: ctx, request: in}
	if err := p.wrapper.handle(nil, s); err != nil {
		p.dir.t.Fatalf("%s: %v", method, err)
	}
	return s.responses
}

type cliTransport struct {
	grpc.ServerTransportStream
	method string
}

func (t cliTransport) Method() string { return t.method }

type cliStream struct {
	grpc.ServerStream
	ctx       context.Context
	request   proto.Message
	responses [][]byte
}

func (s *cliStream) Context() context.Context { return s.ctx }

func (s *cliStream) RecvMsg(m any) error {
	if s.request == nil {
		return io.EOF
	}
	data := must(upstream.Codec{}.Marshal(s.request))
	defer data.Free()
	s.request = nil
	return upstream.Codec{}.Unmarshal(data, m)
}

func (s *cliStream) SendMsg(m any) error {
	data, err := upstream.Codec{}.Marshal(m)
	defer data.Free()
	s.responses = append(s.responses, data.Materialize())
	return err
}

// evaluate returns the configuration of an instance.
func (p *cliPhase) evaluate(r *configuration.Resource, schema *tfplugin5.Schema_Block, index int) cty.Value {
	values := fakeaws.NullAttributes(schema)
	for name, a := range r.Args {
		var scope *hcl.EvalContext
		if len(a.Expr.Variables()) > 0 {
			scope = p.scope(index)
		}
		v, diags := a.Expr.Value(scope)
		if _, ok := values[name]; !ok || diags.HasErrors() {
			p.dir.t.Fatalf("%s: invalid argument %s: %v", r.Reference(), name, diags)
		}
		values[name] = must(convert.Convert(v, values[name].Type()))
	}
	return cty.ObjectVal(values)
}

func (p *cliPhase) scope(index int) *hcl.EvalContext {
	root := map[string]cty.Value{"var": cty.ObjectVal(p.command.variables)}
	setNested(root, []string{"count", "index"}, cty.NumberIntVal(int64(index)))
	for reference, instances := range p.values {
		value := instances[0]
		if p.command.tree.Root.Resources[reference].Count != nil {
			value = cty.TupleVal(instances)
		}
		setNested(root, strings.Split(reference, "."), value)
	}
	return &hcl.EvalContext{Variables: root}
}

func setNested(in map[string]cty.Value, path []string, v cty.Value) {
	if len(path) > 1 {
		inner := map[string]cty.Value{}
		if old, ok := in[path[0]]; ok {
			inner = old.AsValueMap()
		}
		setNested(inner, path[1:], v)
		v = cty.ObjectVal(inner)
	}
	in[path[0]] = v
}
