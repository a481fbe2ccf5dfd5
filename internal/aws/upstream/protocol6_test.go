package upstream

import (
	"context"
	"net"
	"path/filepath"
	"testing"

	"github.com/hashicorp/terraform-plugin-go/tfprotov6"
	"github.com/hashicorp/terraform-plugin-go/tfprotov6/tf6server"
	"github.com/hashicorp/terraform-plugin-go/tftypes"
	"github.com/zclconf/go-cty/cty"
	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials/insecure"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/reflect/protoregistry"
)

type nestedProvider struct{ tfprotov6.ProviderServer }

func (nestedProvider) GetProviderSchema(context.Context, *tfprotov6.GetProviderSchemaRequest) (*tfprotov6.GetProviderSchemaResponse, error) {
	nested := func(name string, mode tfprotov6.SchemaObjectNestingMode, part *tfprotov6.SchemaAttribute) *tfprotov6.SchemaAttribute {
		return &tfprotov6.SchemaAttribute{Name: name, NestedType: &tfprotov6.SchemaObject{Nesting: mode, Attributes: []*tfprotov6.SchemaAttribute{part}}}
	}
	secret := &tfprotov6.SchemaAttribute{Name: "value", Type: tftypes.String, Sensitive: true}
	return &tfprotov6.GetProviderSchemaResponse{ResourceSchemas: map[string]*tfprotov6.Schema{"x": {Block: &tfprotov6.SchemaBlock{
		Attributes: []*tfprotov6.SchemaAttribute{
			nested("set", tfprotov6.SchemaObjectNestingModeList, nested("inner", tfprotov6.SchemaObjectNestingModeSingle, secret)),
			{Name: "token", Type: tftypes.String, WriteOnly: true},
		},
	}}}}, nil
}

func TestSchemasOfVersion6(t *testing.T) {
	server, socket := grpc.NewServer(), filepath.Join(t.TempDir(), "s")
	plugin := tf6server.GRPCProviderPlugin{Name: "x", GRPCProvider: func() tfprotov6.ProviderServer { return nestedProvider{} }}
	listener, err := new(net.ListenConfig).Listen(t.Context(), "unix", socket)
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	must(err)
	must(plugin.GRPCServer(nil, server))
	go func() { _ = server.Serve(listener) }()
	defer server.Stop()
	conn, err := grpc.NewClient("unix://"+socket, grpc.WithTransportCredentials(insecure.NewCredentials()))
	must(err)
	defer func() { _ = conn.Close() }()
	sent := &Frame{}
	must(conn.Invoke(t.Context(), fullMethod(protocol6, "GetSchema"), &Frame{}, sent, grpc.ForceCodecV2(Codec{})))
	declared, err := decodeSchemas(sent.Data)
	must(err)
	flat, err := asVersion5(declared)
	must(err)

	attributes := flat.ResourceSchemas["x"].Block.Attributes
	got, err := ImpliedType(flat.ResourceSchemas["x"].Block)
	must(err)
	inner := cty.Object(map[string]cty.Type{"inner": cty.Object(map[string]cty.Type{"value": cty.String})})
	if want := cty.Object(map[string]cty.Type{"set": cty.List(inner), "token": cty.String}); !got.Equals(want) {
		t.Errorf("got %#v, want %#v", got, want)
	}
	if !attributes[0].Sensitive || attributes[0].WriteOnly || !attributes[1].WriteOnly {
		t.Errorf("got %v", attributes)
	}
	if size := proto.Size(declared); size != len(sent.Data) {
		t.Errorf("the CLI would get %d bytes of schemas, and the provider sent %d", size, len(sent.Data))
	}
}

func TestRPCsOfVersion6(t *testing.T) {
	for before, after := range renamedIn6 {
		for protocol, name := range map[string]string{"tfplugin5": before, "tfplugin6": after} {
			if _, err := protoregistry.GlobalFiles.FindDescriptorByName(protoreflect.FullName(protocol + ".Provider." + name)); err != nil {
				t.Errorf("%s has no %s: %v", protocol, name, err)
			}
		}
		if got := MethodOf(fullMethod(protocol6, before)); got != before {
			t.Errorf("got %s, want %s", got, before)
		}
	}
}
