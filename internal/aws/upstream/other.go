package upstream

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"sync"

	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"
	"google.golang.org/protobuf/proto"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream/tfplugin5"
)

// Other is an installed provider that is not hashicorp/aws.
type Other struct {
	// Protocol is the major version of the plugin protocol.
	Protocol   int
	Identities *tfplugin5.GetResourceIdentitySchemas_Response
	// Dir is the directory in which the provider runs.
	Dir string
	// Declared returns the schemas as the provider sends them to a CLI.
	Declared func() (*tfplugin5.GetProviderSchema_Response, error)
	// Start returns a new instance, whose process starts with the first RPC. Its Schemas are those of version 5.
	Start func() *Provider
}

// OpenOther describes the provider at a path. It starts that provider only for what is not cached.
func OpenOther(ctx context.Context, path string, options Options) (*Other, error) {
	protocol, identities, err := cachedHandshake(ctx, path, options)
	if err != nil {
		return nil, err
	}
	o := &Other{Protocol: protocol, Identities: identities, Dir: options.Dir}
	o.Declared = sync.OnceValues(func() (*tfplugin5.GetProviderSchema_Response, error) {
		c := newProcess(path, options, true)
		defer c.stop()
		all, err := cachedSchemas(c, path)
		if err == nil && HasErrors(all.Diagnostics) {
			err = DiagnosticError(ErrorText(all.Diagnostics))
		}
		return all, err
	})
	schemas := NewSchemas(func() (*tfplugin5.GetProviderSchema_Response, error) {
		all, err := o.Declared()
		if err != nil || protocol != protocol6 {
			return all, err
		}
		return asVersion5(all)
	})
	o.Start = func() *Provider { return New(newProcess(path, options, true), schemas) }
	return o, nil
}

// cachedHandshake returns a provider's version of the protocol and its identity schemas. The file has one byte for that version.
func cachedHandshake(ctx context.Context, path string, options Options) (int, *tfplugin5.GetResourceIdentitySchemas_Response, error) {
	cache, identities := cachePath(path)+"-handshake", &tfplugin5.GetResourceIdentitySchemas_Response{}
	raw, err := os.ReadFile(cache) //nolint:gosec // G304: the file that writeCache has written.
	if err == nil && len(raw) > 0 && (raw[0] == protocolVersion || raw[0] == protocol6) && proto.Unmarshal(raw[1:], identities) == nil {
		return int(raw[0]), identities, nil
	}
	c, response := newProcess(path, options, true), &Frame{}
	defer c.stop()
	conn, err := c.start()
	if err != nil {
		return 0, nil, err
	}
	protocol := c.client.NegotiatedVersion()
	if err = conn.Invoke(ctx, fullMethod(protocol, identitySchemasMethod), &Frame{}, response); err == nil || status.Code(err) == codes.Unimplemented {
		err = proto.Unmarshal(response.Data, identities)
	}
	if err != nil {
		return 0, nil, fmt.Errorf("reading the identity schemas of %s: %w", path, err)
	}
	if !HasErrors(identities.Diagnostics) && os.MkdirAll(filepath.Dir(cache), 0o700) == nil {
		writeCache(cache, append([]byte{byte(protocol)}, response.Data...)) //nolint:gosec // G115: it is 5 or 6.
	}
	return protocol, identities, nil
}
