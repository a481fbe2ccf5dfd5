package source

import (
	"context"
	"encoding/json"
	"errors"
	"maps"
	"slices"
	"strings"
	"sync"

	"github.com/hashicorp/terraform-plugin-go/tfprotov6"
	"github.com/hashicorp/terraform-plugin-go/tftypes"
	ctyjson "github.com/zclconf/go-cty/cty/json"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/discovery"
	"github.com/tofu-estate/terraform-provider-estate/internal/lib/memo"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
	"github.com/tofu-estate/terraform-provider-estate/internal/provider"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/graph"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/problem"
)

// Native is a configured native provider, in this process.
type Native struct {
	block
	Provider *provider.ProtocolServer
	// unconfigured plans without reaching AWS.
	unconfigured tfprotov6.ProviderServer
	schemas      map[string]*tfprotov6.Schema
	// reads has resources by their type, region and ID. listings is for listingFor.
	reads    memo.Cache
	listings sync.Map
	// resolver has no provider, and serves only the calls that go to AWS directly.
	resolver func() *discovery.Resolver
}

// NewNative configures a native provider. lifetime is the context of the run, for connections to AWS that outlast a request.
func NewNative(
	ctx, lifetime context.Context, fetcher *Fetcher, unconfigured tfprotov6.ProviderServer, in *tfprotov6.ConfigureProviderRequest,
) (*Native, error) {
	s := &Native{Provider: provider.NewReadOnlyServer(fetcher.Version), unconfigured: unconfigured}
	all, err := s.Provider.GetProviderSchema(ctx, &tfprotov6.GetProviderSchemaRequest{})
	if err != nil {
		return nil, err
	}
	typeText, err := json.Marshal(all.Provider.ValueType())
	if err != nil {
		return nil, err
	}
	blockType, err := ctyjson.UnmarshalType(typeText)
	if err != nil {
		return nil, err
	}
	config := NativeObject(in.Config)
	s.schemas, s.block = all.ResourceSchemas, fetcher.newBlock(config, fetcher.connector(lifetime, config, blockType, in.TerraformVersion))
	s.resolver = sync.OnceValue(func() *discovery.Resolver {
		return &discovery.Resolver{Source: fetcher.Environment.Source(s.connect, nil)}
	})
	if config = maps.Clone(config); fetcher.Estate != "" && tfvalue.IsNull(config[ownership.EstateArgument]) {
		config[ownership.EstateArgument] = tfvalue.EncodeString(fetcher.Estate)
	}
	out, err := s.Provider.ConfigureProvider(ctx, &tfprotov6.ConfigureProviderRequest{
		TerraformVersion: in.TerraformVersion, Config: NativeValue(config),
	})
	if err != nil {
		return nil, err
	}
	return s, NativeError(out.Diagnostics)
}

// RegionOf implements graph.Provider.
func (*Native) RegionOf(config tfvalue.Object) string { return config.GetString("region") }

// Close implements Source.
func (*Native) Close() {}

// Restore lays the configuration over the import and refreshes that. The provider keeps what AWS does not return, and
// the configured spelling of what it does.
func (s *Native) Restore(ctx context.Context, i *graph.Instance, f *graph.Found) (*graph.Entry, error) {
	typeName, imported := i.Address.Type, f.State
	e := &graph.Entry{Value: imported, Private: f.Private, SchemaVersion: s.schemas[typeName].Version}
	if i.Resource == nil {
		return e, nil
	}
	config := maps.Clone(i.Known)
	for _, name := range config.UnknownAttributes() {
		config[name], e.Unknown = imported[name], append(e.Unknown, name)
	}
	wanted, err := PlanNative(ctx, s.unconfigured, typeName, config)
	if err != nil {
		return nil, err
	}
	for _, name := range wanted.UnknownAttributes() {
		wanted[name] = imported[name]
	}
	// With another name, the refresh would read another resource, which may be that of a sibling.
	if name := IDArgument(i); imported.GetString(name) != imported.ID() || strings.EqualFold(wanted.GetString(name), imported.ID()) {
		value, err := s.refresh(ctx, i, wanted, e.Private)
		if err != nil && problem.In(err) == nil {
			return nil, err
		}
		if value.ID() == imported.ID() { // otherwise the configuration names another resource
			e.Value = value
		}
	}
	for _, name := range slices.Sorted(maps.Keys(wanted)) {
		if name != graph.AllTags && !i.Ignores(name) && !tfvalue.LeavesOf(wanted[name]).Equal(tfvalue.LeavesOf(e.Value[name])) {
			e.Changes = append(e.Changes, name)
		}
	}
	if len(e.Changes) > 0 {
		e.Replaces, e.Failure = s.replacing(ctx, typeName, e, config, wanted)
	}
	return e, nil
}

// replacing returns the arguments that cannot change in place.
func (s *Native) replacing(
	ctx context.Context, typeName string, e *graph.Entry, config, wanted tfvalue.Object,
) ([]string, error) {
	out, err := s.Provider.PlanResourceChange(ctx, &tfprotov6.PlanResourceChangeRequest{
		TypeName: typeName, PriorState: NativeValue(e.Value), PriorPrivate: e.Private,
		Config: NativeValue(config), ProposedNewState: NativeValue(wanted),
	})
	if err != nil {
		return nil, err
	}
	var names []string
	for _, path := range out.RequiresReplace {
		if name, ok := path.NextStep().(tftypes.AttributeName); ok && slices.Contains(e.Changes, string(name)) {
			names = append(names, string(name))
		}
	}
	return names, NativeError(out.Diagnostics)
}

// IsString returns a test for the string attributes of a type.
func (s *Native) IsString(typeName string) func(string) bool {
	return func(name string) bool {
		return slices.ContainsFunc(s.schemas[typeName].Block.Attributes, func(a *tfprotov6.SchemaAttribute) bool {
			return a.Name == name && a.Type != nil && a.Type.Is(tftypes.String)
		})
	}
}

// NativeValue returns an object for a message of the native provider.
func NativeValue(o tfvalue.Object) *tfprotov6.DynamicValue {
	return &tfprotov6.DynamicValue{MsgPack: o.Encode()}
}

// NativeObject is the reverse of NativeValue.
func NativeObject(v *tfprotov6.DynamicValue) tfvalue.Object {
	if v == nil {
		return nil
	}
	return tfvalue.AsObject(v.MsgPack)
}

// NativeError returns the first error, without the advice in its further paragraphs, which is about an apply.
func NativeError(diags []*tfprotov6.Diagnostic) error {
	for _, d := range diags {
		if d.Severity == tfprotov6.DiagnosticSeverityError {
			detail, _, _ := strings.Cut(d.Detail, "\n\n")
			return errors.New(d.Summary + ": " + detail)
		}
	}
	return nil
}

// PlanNative returns the planned value of a new resource.
func PlanNative(
	ctx context.Context, p tfprotov6.ProviderServer, typeName string, config tfvalue.Object,
) (tfvalue.Object, error) {
	out, err := p.PlanResourceChange(ctx, &tfprotov6.PlanResourceChangeRequest{
		TypeName: typeName, PriorState: NativeValue(nil), Config: NativeValue(config), ProposedNewState: NativeValue(config),
	})
	if err != nil {
		return nil, err
	}
	return NativeObject(out.PlannedState), NativeError(out.Diagnostics)
}
