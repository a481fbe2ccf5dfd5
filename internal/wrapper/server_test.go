package wrapper

import (
	"bytes"
	"encoding/json"
	"strings"
	"testing"

	_ "github.com/hashicorp/terraform-plugin-go/tfprotov5/tf5server" // registers the protocol's descriptors
	"google.golang.org/grpc"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/reflect/protoregistry"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream/tfplugin5"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/fakeaws"
)

// safeToForward says why an RPC needs no translation. One that carries a value or a schema of a managed resource or of
// the provider block does need it, because the wrapper adds attributes to both.
var safeToForward = map[string]string{
	"GetMetadata":                     "it has only type names and capabilities",
	"GetResourceIdentitySchemas":      "identities have neither tags nor added attributes",
	"UpgradeResourceIdentity":         "identities have neither tags nor added attributes",
	"ValidateDataSourceConfig":        "the schemas of data sources are unchanged",
	"ValidateEphemeralResourceConfig": "the schemas of ephemeral resources are unchanged",
	"OpenEphemeralResource":           "no state owns an ephemeral resource",
	"RenewEphemeralResource":          "it has only upstream private data",
	"CloseEphemeralResource":          "it has only upstream private data",
	"ValidateListResourceConfig":      "a list block has a schema of its own",
	"GetFunctions":                    "functions are unchanged",
	"CallFunction":                    "functions do not call AWS",
	"ValidateActionConfig":            "an action has a schema of its own",
	"PlanAction":                      "it has the action's configuration, and no resource",
	"InvokeAction":                    "it has the action's configuration, and no resource to check the owner of",
	"Stop":                            "it has no data, and must reach the upstream provider",
}

func TestEveryRPCIsTranslatedOrSafeToForward(t *testing.T) {
	methods := must(protoregistry.GlobalFiles.FindDescriptorByName("tfplugin5.Provider")).(protoreflect.ServiceDescriptor).Methods()
	p := newWorkdir(t, "").start()
	for i := range methods.Len() {
		name := string(methods.Get(i).Name())
		translated := p.wrapper.handlers[name] != nil || name == "ListResource" // a stream: see TestListResource
		if translated == (safeToForward[name] != "") {
			t.Errorf("%s must be either translated, or in safeToForward with a reason", name)
		}
	}
	in := &tfplugin5.ImportResourceState_Request{TypeName: "aws_vpc", Id: "anything"}
	for name := range safeToForward {
		if methods.ByName(protoreflect.Name(name)) == nil || !bytes.Equal(p.stream(name, in)[0], must(proto.Marshal(in))) {
			t.Errorf("%s is not in the protocol, or is not forwarded unchanged", name)
		}
	}
}

// checkGenerated requires a value in the wrapper's schema that shows nothing of ownership.
func checkGenerated(t *testing.T, typeName string, v *tfplugin5.DynamicValue) {
	t.Helper()
	value, err := upstream.NewSchemas(func() (*tfplugin5.GetProviderSchema_Response, error) { return wrappedSchemas(), nil }).Decode(typeName, upstream.ObjectOf(v))
	if err != nil || fakeaws.StringOf(value, "bucket") != "data" || bytes.Contains(v.Msgpack, []byte("tofu-")) ||
		fakeaws.StringOf(value, ownership.AddressAttribute)+fakeaws.StringOf(value, ownership.BindingAttribute) != "" {
		t.Errorf("%s: %q, %v", typeName, v.Msgpack, err)
	}
}

func TestListResource(t *testing.T) {
	d := newWorkdir(t, bucketBlock+policyBlock)
	d.apply().succeeds()
	for _, o := range d.state {
		event := &tfplugin5.ListResource_Event{}
		d.start().call("ListResource", &tfplugin5.ListResource_Request{TypeName: o.Address.Type}, event)
		checkGenerated(t, o.Address.Type, event.ResourceObject)
	}
}

func TestGenerateResourceConfig(t *testing.T) {
	d := newWorkdir(t, bucketBlock+policyBlock)
	d.apply().succeeds()
	for _, c := range d.plan().succeeds().changes {
		out := &tfplugin5.GenerateResourceConfig_Response{}
		d.start().call("GenerateResourceConfig", &tfplugin5.GenerateResourceConfig_Request{TypeName: c.address.Type, State: fakeaws.ToWire(c.after)}, out)
		checkGenerated(t, c.address.Type, out.Config)
	}
}

func TestUndecodablePlanIsNotADestroy(t *testing.T) {
	d := newWorkdir(t, vpcBlock)
	d.apply().succeeds()
	prior := fakeaws.ToWire(d.plan().changes[0].after)
	ctx := grpc.NewContextWithServerTransportStream(t.Context(), cliTransport{method: upstream.MethodPrefix + "ApplyResourceChange"})
	err := d.start().wrapper.handle(nil, &cliStream{ctx: ctx, request: &tfplugin5.ApplyResourceChange_Request{
		TypeName: "aws_vpc", PriorState: prior, PlannedState: &tfplugin5.DynamicValue{Msgpack: prior.Msgpack[:20]},
	}})
	if err == nil || !strings.Contains(err.Error(), "planned_state") || len(d.aws.Resources) != 1 {
		t.Errorf("error %v, and %d resources left", err, len(d.aws.Resources))
	}
}

func TestPrivateStateOfANewerVersion(t *testing.T) {
	for _, config := range []string{vpcBlock, settingBlock} {
		d := newWorkdir(t, config)
		d.apply().succeeds()
		d.state[0].Private = must(json.Marshal(map[string][]byte{ownership.WrappedStateKey: []byte(`{"v":99}`)}))
		for _, d.noRefresh = range []bool{false, true} {
			d.apply().stops("Unreadable state", "newer version")
			d.destroy().stops("Unreadable state")
		}
	}
}
