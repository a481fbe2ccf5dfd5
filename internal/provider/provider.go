package provider

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync/atomic"

	"github.com/hashicorp/terraform-plugin-framework/datasource"
	"github.com/hashicorp/terraform-plugin-framework/function"
	fwlist "github.com/hashicorp/terraform-plugin-framework/list"
	"github.com/hashicorp/terraform-plugin-framework/provider"
	"github.com/hashicorp/terraform-plugin-framework/providerserver"
	"github.com/hashicorp/terraform-plugin-framework/resource"
	"github.com/hashicorp/terraform-plugin-go/tfprotov6"

	"github.com/tofu-estate/terraform-provider-estate/internal/provider/datasources"
	"github.com/tofu-estate/terraform-provider-estate/internal/provider/engine"
	"github.com/tofu-estate/terraform-provider-estate/internal/provider/functions"
)

// TypeName is the prefix of all resource types.
const TypeName = "estate"

// Provider implements the framework's provider.Provider. One Provider serves one process, and each Configure starts a
// new walk.
type Provider struct {
	version string
	// readOnly is engine.Configuration.ReadOnly.
	readOnly bool
	walk     atomic.Pointer[engine.Walk]
	// block is the provider block as the CLI has sent it, in MessagePack.
	block atomic.Pointer[[]byte]
}

var (
	_ provider.Provider                   = (*Provider)(nil)
	_ provider.ProviderWithValidateConfig = (*Provider)(nil)
	_ provider.ProviderWithListResources  = (*Provider)(nil)
	_ provider.ProviderWithFunctions      = (*Provider)(nil)
)

// New returns an unconfigured Provider; version goes into the user agent.
func New(version string) *Provider { return &Provider{version: version} }

// Metadata implements provider.Provider.
func (p *Provider) Metadata(_ context.Context, _ provider.MetadataRequest, resp *provider.MetadataResponse) {
	resp.TypeName, resp.Version = TypeName, p.version
}

// Schema implements provider.Provider.
func (p *Provider) Schema(_ context.Context, _ provider.SchemaRequest, resp *provider.SchemaResponse) {
	resp.Schema = configSchema()
}

// Resources implements provider.Provider.
func (p *Provider) Resources(context.Context) []func() resource.Resource {
	all := make([]func() resource.Resource, len(resourceTypes))
	for i, t := range resourceTypes {
		all[i] = t.Resource
	}
	return all
}

// DataSources implements provider.Provider.
func (p *Provider) DataSources(context.Context) []func() datasource.DataSource {
	all := make([]func() datasource.DataSource, len(resourceTypes))
	for i, t := range resourceTypes {
		all[i] = t.DataSource
	}
	return append(all, datasources.DataSources(resourceTypes)...)
}

// ListResources implements provider.ProviderWithListResources.
func (p *Provider) ListResources(context.Context) []func() fwlist.ListResource {
	return engine.ListResources(resourceTypes)
}

// Functions implements provider.ProviderWithFunctions.
func (p *Provider) Functions(context.Context) []func() function.Function { return functions.All() }

// Address is the provider's address in the registries, as a debugger shows it.
const Address = "registry.terraform.io/tofu-estate/estate"

// Server returns what main serves: a factory of servers, each with a Provider of its own.
func Server(version string) func() tfprotov6.ProviderServer {
	return func() tfprotov6.ProviderServer { return New(version).server() }
}

// NewReadOnlyServer returns a server for a caller in this process that applies nothing. It repeats fewer reads.
func NewReadOnlyServer(version string) *ProtocolServer {
	return (&Provider{version: version, readOnly: true}).server()
}

func (p *Provider) server() *ProtocolServer {
	server := providerserver.NewProtocol6(p)()
	lists, _ := server.(tfprotov6.ListResourceServer) // the framework always implements it
	return &ProtocolServer{ProviderServer: server, ListResourceServer: lists, seenInState: p.seenInState, provider: p}
}

// ProtocolServer wraps the framework's server, to tell the walk which resources are in the state. The CLI passes each
// instance to UpgradeResourceState first, even with -refresh=false, when it never calls Read.
//
// The embedded interfaces hide the framework's other optional RPCs, such as actions, which the provider does not use.
type ProtocolServer struct {
	tfprotov6.ProviderServer
	tfprotov6.ListResourceServer
	seenInState func(typeName, id, region string)
	provider    *Provider
}

// Restore returns a resource instance for a rebuilt state: see engine.Type. The provider must be configured.
func (w *ProtocolServer) Restore(ctx context.Context, typeName string, req engine.RestoreRequest) (*engine.Restored, error) {
	t, walk, err := w.configuredType(typeName)
	if err != nil {
		return nil, err
	}
	return t.Restore(ctx, walk, req)
}

// Candidates lists the resources that an instance may be: see engine.Type. The provider must be configured.
func (w *ProtocolServer) Candidates(ctx context.Context, typeName string, req engine.CandidatesRequest) ([]engine.Candidate, error) {
	t, walk, err := w.configuredType(typeName)
	if err != nil {
		return nil, err
	}
	return t.Candidates(ctx, walk, req)
}

// OwnershipTags lists those of a type's resources: see engine.Type. The provider must be configured.
func (w *ProtocolServer) OwnershipTags(ctx context.Context, typeName, region string) ([]map[string]string, error) {
	t, walk, err := w.configuredType(typeName)
	if err != nil {
		return nil, err
	}
	return t.OwnershipTags(ctx, walk, region)
}

func (w *ProtocolServer) configuredType(typeName string) (engine.Type, *engine.Walk, error) {
	walk := w.provider.walk.Load()
	if walk == nil {
		return nil, nil, errors.New("the provider is not configured")
	}
	for _, t := range resourceTypes {
		if typeName == TypeName+"_"+t.Name() {
			return t, walk, nil
		}
	}
	return nil, nil, fmt.Errorf("the provider has no resource type %q", typeName)
}

// UpgradeResourceState implements tfprotov6.ResourceServer.
func (w *ProtocolServer) UpgradeResourceState(ctx context.Context, req *tfprotov6.UpgradeResourceStateRequest) (
	*tfprotov6.UpgradeResourceStateResponse, error,
) {
	if req != nil {
		w.recordState(req.TypeName, req.RawState)
	}
	return released(ctx, w.ProviderServer.UpgradeResourceState, req)
}

// MoveResourceState implements tfprotov6.ResourceServer. OpenTofu calls it, instead of UpgradeResourceState, for an
// instance that moves to another type.
func (w *ProtocolServer) MoveResourceState(ctx context.Context, req *tfprotov6.MoveResourceStateRequest) (
	*tfprotov6.MoveResourceStateResponse, error,
) {
	if req != nil {
		w.recordState(req.TargetTypeName, req.SourceState)
	}
	return w.ProviderServer.MoveResourceState(ctx, req)
}

// msgpackNull is a null value of any type.
var msgpackNull = []byte{0xc0}

// CallFunction implements tfprotov6.FunctionServer. OpenTofu 1.12 sends a null argument as a value without data, which
// the framework rejects as malformed.
func (w *ProtocolServer) CallFunction(ctx context.Context, req *tfprotov6.CallFunctionRequest) (*tfprotov6.CallFunctionResponse, error) {
	if req != nil {
		whole := *req
		whole.Arguments = slices.Clone(req.Arguments)
		for i, argument := range whole.Arguments {
			if argument == nil || len(argument.MsgPack) == 0 && len(argument.JSON) == 0 {
				whole.Arguments[i] = &tfprotov6.DynamicValue{MsgPack: msgpackNull}
			}
		}
		req = &whole
	}
	return w.ProviderServer.CallFunction(ctx, req)
}

// recordState reports the resource in a raw state. It ignores one that does not decode, which the engine reports.
func (w *ProtocolServer) recordState(typeName string, state *tfprotov6.RawState) {
	if id, region := engine.IDFromState(state); id != "" {
		w.seenInState(typeName, id, region)
	}
}

// seenInState tells the walk that a resource is in the state. Terraform also upgrades states in processes that it never
// configures, which have no walk.
func (p *Provider) seenInState(typeName, id, region string) {
	if walk := p.walk.Load(); walk != nil {
		walk.SeenInState(typeName, id, region)
	}
}
