package provider

import (
	"testing"

	"github.com/hashicorp/terraform-plugin-go/tfprotov6"
	"github.com/hashicorp/terraform-plugin-go/tftypes"
)

func TestDataSourcesDeferWhileTheProviderIsUnknown(t *testing.T) {
	bareEnvironment(t)
	url, _ := startSTS(t, "")
	server, block := serve(t, New("test"), plain(url, values{"region": unknownText}))
	schemas, err := server.GetProviderSchema(t.Context(), &tfprotov6.GetProviderSchemaRequest{})
	if err != nil || len(schemas.DataSourceSchemas) <= len(Types()) {
		t.Fatal(err, schemas)
	}
	if _, err := server.ConfigureProvider(t.Context(), &tfprotov6.ConfigureProviderRequest{Config: block}); err != nil {
		t.Fatal(err)
	}
	for name, schema := range schemas.DataSourceSchemas {
		config, err := tfprotov6.NewDynamicValue(schema.ValueType(), objectOf(t, schema.ValueType().(tftypes.Object), nil))
		if err != nil {
			t.Fatal(err)
		}
		for _, allowed := range []bool{true, false} {
			resp, err := server.ReadDataSource(t.Context(), &tfprotov6.ReadDataSourceRequest{
				TypeName: name, Config: &config,
				ClientCapabilities: &tfprotov6.ReadDataSourceClientCapabilities{DeferralAllowed: allowed},
			})
			switch {
			case err != nil:
				t.Fatal(err)
			case !allowed:
				one(t, resp.Diagnostics, tfprotov6.DiagnosticSeverityError, "", "Provider configuration unknown", name, "region")
			case resp.Deferred == nil || len(resp.Diagnostics) > 0:
				t.Errorf("%s was not deferred: %s", name, render(resp.Diagnostics))
			}
		}
	}
}
