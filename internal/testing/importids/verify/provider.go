package main

import (
	"context"
	"net/http"
	"net/http/httptest"
	"os"
	"regexp"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awstypes"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream/tfplugin5"
	"github.com/tofu-estate/terraform-provider-estate/internal/discovery"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/importids"
)

// noImport matches what the plugin SDK and the framework answer for a type without an import.
var noImport = regexp.MustCompile(`doesn't support import|Import Not Implemented`)

// provider is hashicorp/aws in front of a server that denies every call.
type provider struct {
	*discovery.Resolver
	server *httptest.Server
}

func startProvider(ctx context.Context, path string) (*provider, error) {
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { w.WriteHeader(http.StatusForbidden) }))
	// Some services prefix the host name, so the server is reached as a proxy.
	p := &provider{server: server, Resolver: &discovery.Resolver{Provider: upstream.Open(path, upstream.Options{Env: []string{
		"AWS_ENDPOINT_URL=http://aws.test", "HTTP_PROXY=" + server.URL, "HTTPS_PROXY=" + server.URL, "NO_PROXY=", "no_proxy=",
		"AWS_EC2_METADATA_DISABLED=true", "AWS_PROFILE=", "AWS_CONFIG_FILE=" + os.DevNull, "AWS_SHARED_CREDENTIALS_FILE=" + os.DevNull,
		"AWS_REGION=eu-west-1", "AWS_ACCESS_KEY_ID=test", "AWS_SECRET_ACCESS_KEY=test", "AWS_MAX_ATTEMPTS=1",
	}})}}
	all, err := p.Provider.Schemas.Load()
	if err != nil {
		return p, err
	}
	config := upstream.EmptyConfig(all.Provider.Block)
	config["skip_credentials_validation"], config["skip_requesting_account_id"] = tfvalue.True, tfvalue.True
	return p, p.Provider.Configure(ctx, config, "1.15.0")
}

func (p *provider) close() {
	p.Provider.Close()
	p.server.Close()
}

// types returns the provider's resource types, without their documentation.
func (p *provider) types(ctx context.Context) (map[string]importids.Type, error) {
	all, err := p.Provider.Schemas.Load()
	if err != nil {
		return nil, err
	}
	types := map[string]importids.Type{}
	for name := range all.ResourceSchemas {
		var schema awstypes.Schema
		if schema, err = p.Schema(ctx, name); err != nil {
			return nil, err
		}
		types[name] = importids.Type{Name: name, Schema: schema}
	}
	return types, nil
}

// lacksImport reports whether the provider has no import for a type. Some pages only fail to mention it.
func (p *provider) lacksImport(ctx context.Context, typeName string) bool {
	in := &tfplugin5.ImportResourceState_Request{TypeName: typeName, Id: "example"}
	err := p.Provider.Do(ctx, "ImportResourceState", in, &tfplugin5.ImportResourceState_Response{})
	return err != nil && noImport.MatchString(err.Error())
}
