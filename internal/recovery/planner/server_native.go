package planner

import (
	"context"
	"errors"

	"github.com/hashicorp/terraform-plugin-go/tfprotov6"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/graph"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/source"
)

// nativeServer stands in for the native provider. The embedded server is never configured, so it cannot reach AWS.
type nativeServer struct {
	tfprotov6.ProviderServer
	*server
}

func (n *nativeServer) ConfigureProvider(
	ctx context.Context, in *tfprotov6.ConfigureProviderRequest,
) (*tfprotov6.ConfigureProviderResponse, error) {
	out := &tfprotov6.ConfigureProviderResponse{}
	if err := n.configure(ctx, nativeProvider, source.NativeObject(in.Config), func() (source.Source, error) { return n.newSession(ctx, in) }); err != nil {
		out.Diagnostics = []*tfprotov6.Diagnostic{{Severity: tfprotov6.DiagnosticSeverityError, Summary: err.Error()}}
	}
	return out, nil
}

func (n *nativeServer) newSession(ctx context.Context, in *tfprotov6.ConfigureProviderRequest) (source.Source, error) {
	configured, err := source.NewNative(ctx, n.lifetime, n.Fetcher, n.ProviderServer, in)
	if configured == nil {
		return nil, err
	}
	return configured, err
}

// ValidateResourceConfig accepts everything until the state is finished, because a placeholder need not be a valid value.
func (n *nativeServer) ValidateResourceConfig(
	ctx context.Context, in *tfprotov6.ValidateResourceConfigRequest,
) (*tfprotov6.ValidateResourceConfigResponse, error) {
	if n.is(checking) {
		return n.ProviderServer.ValidateResourceConfig(ctx, in)
	}
	return &tfprotov6.ValidateResourceConfigResponse{}, nil
}

func (*nativeServer) ApplyResourceChange(
	context.Context, *tfprotov6.ApplyResourceChangeRequest,
) (*tfprotov6.ApplyResourceChangeResponse, error) {
	return nil, errors.New("ApplyResourceChange is not available while a state is rebuilt")
}

// configured calls a method of the provider that the connection has configured.
func configured[In, Out any](
	ctx context.Context, in *In, method func(tfprotov6.ProviderServer, context.Context, *In) (*Out, error),
) (*Out, error) {
	s, err := sessionOf[*source.Native](ctx)
	if err != nil {
		return nil, err
	}
	return method(s.Provider, ctx, in)
}

func (*nativeServer) ReadDataSource(
	ctx context.Context, in *tfprotov6.ReadDataSourceRequest,
) (*tfprotov6.ReadDataSourceResponse, error) {
	return configured(ctx, in, tfprotov6.ProviderServer.ReadDataSource)
}

func (*nativeServer) ImportResourceState(
	ctx context.Context, in *tfprotov6.ImportResourceStateRequest,
) (*tfprotov6.ImportResourceStateResponse, error) {
	return configured(ctx, in, tfprotov6.ProviderServer.ImportResourceState)
}

func (*nativeServer) ReadResource(
	ctx context.Context, in *tfprotov6.ReadResourceRequest,
) (*tfprotov6.ReadResourceResponse, error) {
	return configured(ctx, in, tfprotov6.ProviderServer.ReadResource)
}

// PlanResourceChange does what awsSession.plan does.
func (n *nativeServer) PlanResourceChange(
	ctx context.Context, in *tfprotov6.PlanResourceChangeRequest,
) (*tfprotov6.PlanResourceChangeResponse, error) {
	s, err := sessionOf[*source.Native](ctx)
	if err != nil {
		return nil, err
	}
	r := &graph.Request{Provider: s, Config: source.NativeObject(in.Config), Prior: source.NativeObject(in.PriorState)}
	out := &tfprotov6.PlanResourceChangeResponse{
		PlannedState: in.PriorState, PlannedIdentity: in.PriorIdentity, PlannedPrivate: n.record(r),
		UnsafeToUseLegacyTypeSystem: true, //nolint:staticcheck // SA1019: nothing else lets a plan disregard the configuration.
	}
	switch {
	case r.Config == nil:
		out.PlannedState = in.ProposedNewState
	case r.Prior == nil:
		planned, err := n.planNew(r, in.TypeName, s.IsString(in.TypeName), func(config tfvalue.Object) (tfvalue.Object, error) {
			return source.PlanNative(ctx, n.ProviderServer, in.TypeName, config)
		})
		out.PlannedState = source.NativeValue(planned)
		return out, err
	case n.is(checking):
		return out, planNativeUpdate(ctx, s, in, out)
	}
	return out, nil
}
