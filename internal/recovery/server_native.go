package recovery

import (
	"context"
	"errors"
	"strings"

	"github.com/hashicorp/terraform-plugin-go/tfprotov6"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
)

// nativeServer stands in for the native provider. The embedded server is never configured, so it cannot reach AWS.
type nativeServer struct {
	tfprotov6.ProviderServer
	*server
}

func nativeValue(o tfvalue.Object) *tfprotov6.DynamicValue {
	return &tfprotov6.DynamicValue{MsgPack: o.Encode()}
}

func nativeObject(v *tfprotov6.DynamicValue) tfvalue.Object {
	if v == nil {
		return nil
	}
	return tfvalue.AsObject(v.MsgPack)
}

// nativeError returns the first error, without the advice in its further paragraphs, which is about an apply.
func nativeError(diags []*tfprotov6.Diagnostic) error {
	for _, d := range diags {
		if d.Severity == tfprotov6.DiagnosticSeverityError {
			detail, _, _ := strings.Cut(d.Detail, "\n\n")
			return errors.New(d.Summary + ": " + detail)
		}
	}
	return nil
}

func (n *nativeServer) ConfigureProvider(
	ctx context.Context, in *tfprotov6.ConfigureProviderRequest,
) (*tfprotov6.ConfigureProviderResponse, error) {
	out := &tfprotov6.ConfigureProviderResponse{}
	if err := n.configure(ctx, nativeObject(in.Config), func() (session, error) { return n.newSession(ctx, in) }); err != nil {
		out.Diagnostics = []*tfprotov6.Diagnostic{{Severity: tfprotov6.DiagnosticSeverityError, Summary: err.Error()}}
	}
	return out, nil
}

// ValidateResourceConfig accepts everything until the state is finished, because a placeholder need not be a valid value.
func (n *nativeServer) ValidateResourceConfig(
	ctx context.Context, in *tfprotov6.ValidateResourceConfigRequest,
) (*tfprotov6.ValidateResourceConfigResponse, error) {
	if n.checking.Load() {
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
	s, err := sessionOf[*nativeSession](ctx)
	if err != nil {
		return nil, err
	}
	return method(s.provider, ctx, in)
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
	s, err := sessionOf[*nativeSession](ctx)
	if err != nil {
		return nil, err
	}
	r := &request{session: s, config: nativeObject(in.Config), prior: nativeObject(in.PriorState)}
	out := &tfprotov6.PlanResourceChangeResponse{
		PlannedState: in.PriorState, PlannedIdentity: in.PriorIdentity, PlannedPrivate: n.record(r),
		UnsafeToUseLegacyTypeSystem: true, //nolint:staticcheck // SA1019: nothing else lets a plan disregard the configuration.
	}
	switch {
	case r.config == nil:
		out.PlannedState = in.ProposedNewState
	case r.prior == nil:
		planned, err := n.planNew(r, in.TypeName, s.isString(in.TypeName), func(config tfvalue.Object) (tfvalue.Object, error) {
			return planNative(ctx, n.ProviderServer, in.TypeName, config)
		})
		out.PlannedState = nativeValue(planned)
		return out, err
	case n.checking.Load():
		return out, s.planUpdate(ctx, in, out)
	}
	return out, nil
}

// planNative returns the planned value of a new resource.
func planNative(
	ctx context.Context, p tfprotov6.ProviderServer, typeName string, config tfvalue.Object,
) (tfvalue.Object, error) {
	out, err := p.PlanResourceChange(ctx, &tfprotov6.PlanResourceChangeRequest{
		TypeName: typeName, PriorState: nativeValue(nil), Config: nativeValue(config), ProposedNewState: nativeValue(config),
	})
	if err != nil {
		return nil, err
	}
	return nativeObject(out.PlannedState), nativeError(out.Diagnostics)
}
