package upstream

import (
	"context"
	"fmt"
	"os"
	"path/filepath"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/types/known/emptypb"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream/tfplugin5"
)

// Requesting the schemas costs more than anything else in a small plan, so they are cached on disk for each executable. A
// process that the CLI starts only for the schemas then never starts the provider.

const identitySchemasMethod = "GetResourceIdentitySchemas"

func cachedSchemas(t Transport, path string) (*tfplugin5.GetProviderSchema_Response, error) {
	return cachedResponse(t, "GetSchema", cachePath(path), decodeSchemas)
}

func cachedIdentitySchemas(t Transport, path string) (*tfplugin5.GetResourceIdentitySchemas_Response, error) {
	cache := cachePath(path)
	if cache != "" {
		cache += "-identities"
	}
	return cachedResponse(t, identitySchemasMethod, cache, func(raw []byte) (*tfplugin5.GetResourceIdentitySchemas_Response, error) {
		out := &tfplugin5.GetResourceIdentitySchemas_Response{}
		return out, proto.Unmarshal(raw, out)
	})
}

// cachedResponse returns the response to an RPC without arguments, from the file cache if that is usable.
func cachedResponse[R Response](t Transport, method, cache string, decode func([]byte) (R, error)) (out R, err error) {
	raw, err := os.ReadFile(cache) //nolint:gosec // G304: the file that writeCache has written.
	if err == nil && len(raw) > 0 {
		if out, err := decode(raw); err == nil {
			return out, nil
		}
	}
	undecoded := &emptypb.Empty{}
	if err := t.Call(context.Background(), method, &emptypb.Empty{}, undecoded); err != nil {
		return out, err
	}
	raw = undecoded.ProtoReflect().GetUnknown()
	out, err = decode(raw)
	if err == nil && cache != "" && !HasErrors(out.GetDiagnostics()) && os.MkdirAll(filepath.Dir(cache), 0o700) == nil {
		writeCache(cache, raw)
	}
	return out, err
}

// writeCache replaces a file atomically. After a failure the next command requests the schemas again.
func writeCache(path string, raw []byte) {
	file, err := os.CreateTemp(filepath.Dir(path), "new-")
	if err != nil {
		return
	}
	_, err = file.Write(raw)
	if file.Close() != nil || err != nil || os.Rename(file.Name(), path) != nil {
		_ = os.Remove(file.Name())
	}
}

// cachePath returns the cache file of an executable, or "".
func cachePath(path string) string {
	dir, err := os.UserCacheDir()
	if err != nil {
		dir = os.TempDir()
	}
	info, err := os.Stat(path) //nolint:gosec // G703: the provider that the user has installed.
	if err != nil {
		return "" // it does not start either
	}
	return filepath.Join(dir, "terraform-provider-estate",
		fmt.Sprintf("%s-%d-%d", filepath.Base(path), info.Size(), info.ModTime().UnixNano()))
}
