package provider

import (
	"context"
	"sync"

	"github.com/hashicorp/terraform-plugin-go/tfprotov6"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/discovery/addressing"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/location"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/runstate"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfplan"
)

// This file sets up the Locator, with which the engine works out the addresses that blocks do not set.

func (p *Provider) newLocator(run *runstate.Run, here location.Location) *addressing.Locator {
	if here.Executable == "" && !p.readOnly { // a debugger or a test serves the provider from another directory
		return nil
	}
	known := addressing.Run{Source: run, RecordValues: !here.Test && !p.readOnly, Memory: here.Memory}
	known.Schemas = addressing.SchemasOfV6(func() (*tfprotov6.GetProviderSchemaResponse, error) {
		return New(p.version).server().GetProviderSchema(context.Background(), &tfprotov6.GetProviderSchemaRequest{})
	})
	if block := p.block.Load(); block != nil {
		known.ProviderConfig = tfvalue.AsObject(*block)
	}
	if here.Saved {
		known.SavedChanges = sync.OnceValue(func() map[string]tfplan.Change { return addressing.SavedChanges(run) })
		known.State = sync.OnceValue(func() *addressing.State { return addressing.ReadState(run, known.Schemas) })
	}
	return addressing.New(known)
}

// ConfigureProvider implements tfprotov6.ProviderServer. The provider block shows which instances this process serves.
func (w *ProtocolServer) ConfigureProvider(ctx context.Context, req *tfprotov6.ConfigureProviderRequest) (
	*tfprotov6.ConfigureProviderResponse, error,
) {
	if req != nil && req.Config != nil {
		w.provider.block.Store(&req.Config.MsgPack)
	}
	return w.ProviderServer.ConfigureProvider(ctx, req)
}

// ReadDataSource implements tfprotov6.DataSourceServer.
func (w *ProtocolServer) ReadDataSource(ctx context.Context, req *tfprotov6.ReadDataSourceRequest) (*tfprotov6.ReadDataSourceResponse, error) {
	resp, err := w.ProviderServer.ReadDataSource(ctx, req)
	if walk := w.provider.walk.Load(); walk != nil && err == nil && req.Config != nil && resp.State != nil {
		walk.RecordDataSource(req.TypeName, req.Config.MsgPack, resp.State.MsgPack)
	}
	return resp, err
}
