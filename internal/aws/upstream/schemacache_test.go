package upstream

import (
	"context"
	"os"
	"path/filepath"
	"testing"

	"google.golang.org/protobuf/encoding/protowire"
	"google.golang.org/protobuf/proto"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream/tfplugin5"
)

// countingTransport answers every RPC with one message.
type countingTransport struct {
	Transport
	response proto.Message
	calls    int
}

func (f *countingTransport) Call(_ context.Context, _ string, _, out proto.Message) error {
	f.calls++
	raw, err := proto.Marshal(f.response)
	if err != nil {
		return err
	}
	return proto.Unmarshal(raw, out)
}

func TestCachedSchemas(t *testing.T) {
	dir := t.TempDir()
	t.Setenv("XDG_CACHE_HOME", dir)
	t.Setenv("HOME", dir)
	write := func(path, text string) {
		if err := os.WriteFile(path, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	schema := func(name string) *tfplugin5.Schema {
		port := &tfplugin5.Schema_Attribute{Name: "port", Type: []byte(`"number"`), Required: true}
		port.ProtoReflect().SetUnknown(protowire.AppendVarint(protowire.AppendTag(nil, 99, protowire.VarintType), 1))
		inner := &tfplugin5.Schema_Block{Attributes: []*tfplugin5.Schema_Attribute{port, {Name: "other"}}}
		return &tfplugin5.Schema{Version: 2, Block: &tfplugin5.Schema_Block{
			BlockTypes: []*tfplugin5.Schema_NestedBlock{{TypeName: name, Block: inner, Nesting: tfplugin5.Schema_NestedBlock_SET}},
		}}
	}
	want := &tfplugin5.GetProviderSchema_Response{
		Provider: &tfplugin5.Schema{}, ResourceSchemas: map[string]*tfplugin5.Schema{"a": schema("in"), "b": schema("out")},
		Diagnostics: []*tfplugin5.Diagnostic{{Severity: tfplugin5.Diagnostic_ERROR}},
	}
	provider, path := &countingTransport{response: want}, filepath.Join(dir, "provider")
	load := func(when string, calls int) {
		t.Helper()
		got, err := cachedSchemas(provider, path)
		if err != nil || !proto.Equal(got, want) || provider.calls != calls {
			t.Fatalf("%s: %d calls, error %v, schemas %v", when, provider.calls, err, got)
		}
		if got.ResourceSchemas["a"].Block.BlockTypes[0].Block != got.ResourceSchemas["b"].Block.BlockTypes[0].Block {
			t.Errorf("%s: equal blocks are not shared", when)
		}
	}
	write(path, "1")
	load("with an error", 1)
	want.Diagnostics = nil
	load("after an error", 2)
	load("cached", 2)
	write(cachePath(path), "\x12\x7fcut")
	load("damaged cache", 3)
	write(cachePath(path), "")
	load("empty cache", 4)
	write(path, "22")
	load("upgraded provider", 5)
}
