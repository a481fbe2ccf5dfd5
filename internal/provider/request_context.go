package provider

import (
	"context"
	"sync/atomic"

	"github.com/hashicorp/terraform-plugin-go/tfprotov6"
)

// The framework keeps the context of every request until the process ends, and with it the loggers and the gRPC stream.
// So the RPCs that are called for each resource get a context that releases them.

// requestContext has the values of a request until its response is sent.
type requestContext struct {
	context.Context
	values atomic.Pointer[context.Context]
}

// Value implements context.Context.
func (c *requestContext) Value(key any) any {
	if own := c.Context.Value(key); own != nil {
		return own
	}
	if request := c.values.Load(); request != nil {
		return (*request).Value(key)
	}
	return nil
}

// released calls an RPC with a requestContext, which is canceled with the request.
func released[In, Out any](ctx context.Context, rpc func(context.Context, In) (Out, error), req In) (Out, error) {
	detached, cancel := context.WithCancel(context.Background())
	defer cancel()
	defer context.AfterFunc(ctx, cancel)()
	if ctx.Err() != nil {
		cancel() // AfterFunc runs in a goroutine of its own
	}
	c := &requestContext{Context: detached}
	c.values.Store(&ctx)
	defer c.values.Store(nil)
	return rpc(c, req)
}

// ValidateResourceConfig implements tfprotov6.ResourceServer.
func (w *ProtocolServer) ValidateResourceConfig(ctx context.Context, req *tfprotov6.ValidateResourceConfigRequest) (
	*tfprotov6.ValidateResourceConfigResponse, error,
) {
	return released(ctx, w.ProviderServer.ValidateResourceConfig, req)
}

// UpgradeResourceIdentity implements tfprotov6.ResourceServer.
func (w *ProtocolServer) UpgradeResourceIdentity(ctx context.Context, req *tfprotov6.UpgradeResourceIdentityRequest) (
	*tfprotov6.UpgradeResourceIdentityResponse, error,
) {
	return released(ctx, w.ProviderServer.UpgradeResourceIdentity, req)
}

// ReadResource implements tfprotov6.ResourceServer.
func (w *ProtocolServer) ReadResource(ctx context.Context, req *tfprotov6.ReadResourceRequest) (
	*tfprotov6.ReadResourceResponse, error,
) {
	return released(ctx, w.ProviderServer.ReadResource, req)
}

// PlanResourceChange implements tfprotov6.ResourceServer.
func (w *ProtocolServer) PlanResourceChange(ctx context.Context, req *tfprotov6.PlanResourceChangeRequest) (
	*tfprotov6.PlanResourceChangeResponse, error,
) {
	return released(ctx, w.ProviderServer.PlanResourceChange, req)
}

// ApplyResourceChange implements tfprotov6.ResourceServer.
func (w *ProtocolServer) ApplyResourceChange(ctx context.Context, req *tfprotov6.ApplyResourceChangeRequest) (
	*tfprotov6.ApplyResourceChangeResponse, error,
) {
	return released(ctx, w.ProviderServer.ApplyResourceChange, req)
}
