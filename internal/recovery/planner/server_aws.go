package planner

import (
	"context"
	"encoding/json"
	"maps"
	"slices"
	"strings"
	"sync/atomic"

	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream/tfplugin5"
	"github.com/tofu-estate/terraform-provider-estate/internal/lib/memo"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/source"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfstate"
	"github.com/tofu-estate/terraform-provider-estate/internal/wrapper"
)

// awsServer stands in for hashicorp/aws, wrapped or not.
type awsServer struct {
	*server
	startUpstream func() *upstream.Provider
	wrapped       bool
	// first answers the requests that need no configuration, and also serves the first provider block.
	first      *upstream.Provider
	firstTaken atomic.Bool
	// served is the schema that the CLI sees. It has only the types in use, which saves seconds in each plan.
	served   *tfplugin5.GetProviderSchema_Response
	upgraded memo.Cache
}

// awsSession serves one provider block.
type awsSession struct {
	*source.AWS
	server *awsServer
	data   memo.Cache
}

func (a *awsServer) newSession(ctx context.Context, config tfvalue.Object, cliVersion string) (source.Source, error) {
	o := source.AWSOptions{Config: config, CLIVersion: cliVersion, Provider: a.first, Wrapped: a.wrapped, Lifetime: a.lifetime}
	if o.IsBorrowed = !a.firstTaken.Swap(true); !o.IsBorrowed {
		o.Provider = a.startUpstream()
		o.Provider.Schemas = a.first.Schemas
	}
	configured, err := source.NewAWS(ctx, a.Fetcher, o)
	return &awsSession{AWS: configured, server: a}, err
}

func (a *awsServer) load(ctx context.Context, types map[string]bool) (err error) {
	if a.startUpstream, a.wrapped, err = a.Fetcher.Environment.Provider(ctx); err != nil {
		return err
	}
	a.first = a.startUpstream()
	defer context.AfterFunc(ctx, a.first.Close)() // loading the schemas takes no context
	return a.serveTypes(types)
}

func (a *awsServer) serveTypes(types map[string]bool) error {
	all, err := a.first.Schemas.Load()
	if err != nil {
		return err
	}
	a.served = schemasOf(all, types)
	if a.wrapped {
		a.served = wrapper.WrappedSchemas(a.served)
	}
	return nil
}

// schemasOf returns a copy of the schemas with only some resource and data source types. It does not copy the others.
func schemasOf(all *tfplugin5.GetProviderSchema_Response, types map[string]bool) *tfplugin5.GetProviderSchema_Response {
	out := &tfplugin5.GetProviderSchema_Response{}
	all.ProtoReflect().Range(func(field protoreflect.FieldDescriptor, value protoreflect.Value) bool {
		out.ProtoReflect().Set(field, value)
		return true
	})
	out.ProtoReflect().SetUnknown(all.ProtoReflect().GetUnknown()) // functions, provider_meta and whatever else we do not declare
	out.ResourceSchemas, out.DataSourceSchemas = maps.Clone(all.ResourceSchemas), maps.Clone(all.DataSourceSchemas)
	unused := func(name string, _ *tfplugin5.Schema) bool { return !types[name] }
	maps.DeleteFunc(out.ResourceSchemas, unused)
	maps.DeleteFunc(out.DataSourceSchemas, unused)
	return proto.CloneOf(out)
}

// forwarded are the RPCs of a plan that go to hashicorp/aws unchanged.
var forwarded = []string{
	"CallFunction", "CloseEphemeralResource", "GetFunctions", "GetMetadata", "GetResourceIdentitySchemas",
	"OpenEphemeralResource", "PlanAction", "RenewEphemeralResource", "UpgradeResourceIdentity",
}

// handle serves the RPCs that a plan needs, and rejects all others.
func (a *awsServer) handle(_ any, stream grpc.ServerStream) error {
	full, _ := grpc.MethodFromServerStream(stream)
	switch method := strings.TrimPrefix(full, upstream.MethodPrefix); {
	case method == "GetSchema":
		return stream.SendMsg(a.served)
	case method == "ValidateResourceTypeConfig" && a.is(checking):
		return a.validate(stream)
	case method == "ValidateDataSourceConfig" && a.is(checking):
		return a.first.Forward(full, stream)
	case method == "Stop", method == "PrepareProviderConfig", strings.HasPrefix(method, "Validate"):
		return stream.SendMsg(&upstream.Frame{}) // a placeholder need not be a valid value
	case method == "Configure":
		return a.configureConnection(stream)
	case method == "UpgradeResourceState":
		return serve(stream, (*awsSession).upgrade)
	case method == "MoveResourceState":
		return a.move(stream)
	case method == "ImportResourceState":
		return serve(stream, (*awsSession).importBlock)
	case method == "ReadResource":
		return serve(stream, (*awsSession).read)
	case method == "ReadDataSource":
		return serve(stream, (*awsSession).readData)
	case method == "PlanResourceChange":
		return serve(stream, (*awsSession).plan)
	case slices.Contains(forwarded, method):
		if s, err := sessionOf[*awsSession](stream.Context()); err == nil {
			return s.Provider.Forward(full, stream)
		}
		return a.first.Forward(full, stream)
	}
	return status.Errorf(codes.Unimplemented, "%s is not available while a state is rebuilt", full)
}

// serve answers a unary RPC with a method of the connection's session.
func serve[Session source.Source, In any, Out proto.Message](
	stream grpc.ServerStream, method func(Session, context.Context, *In) (Out, error),
) error {
	s, err := sessionOf[Session](stream.Context())
	if err != nil {
		return err
	}
	in := new(In)
	if err := stream.RecvMsg(in); err != nil {
		return err
	}
	out, err := method(s, stream.Context(), in)
	if crash := upstream.CrashIn(err); crash != nil && crashResponse(out, crash) != nil {
		return stream.SendMsg(crashResponse(out, crash))
	} else if err != nil {
		return err
	}
	return stream.SendMsg(out)
}

func errorDiagnostics(err error) []*tfplugin5.Diagnostic {
	if err == nil {
		return nil
	}
	return []*tfplugin5.Diagnostic{{Severity: tfplugin5.Diagnostic_ERROR, Summary: err.Error()}}
}

func (a *awsServer) configureConnection(stream grpc.ServerStream) error {
	ctx, in := stream.Context(), &tfplugin5.Configure_Request{}
	if err := stream.RecvMsg(in); err != nil {
		return err
	}
	config := upstream.ObjectOf(in.Config)
	err := a.configure(ctx, awsProvider, config, func() (source.Source, error) { return a.newSession(ctx, config, in.TerraformVersion) })
	return stream.SendMsg(&tfplugin5.Configure_Response{Diagnostics: errorDiagnostics(err)})
}

// forUpstream returns a value without the wrapper's attributes.
func (a *awsServer) forUpstream(typeName string, value tfvalue.Object) tfvalue.Object {
	return upstream.Only(value, a.first.Schemas.Block(typeName))
}

// forCLI returns an upstream value in the served schema. The wrapper's attributes are those of another value, or null.
func (a *awsServer) forCLI(typeName string, value *tfplugin5.DynamicValue, added tfvalue.Object) *tfplugin5.DynamicValue {
	o, schema := upstream.ObjectOf(value), a.served.ResourceSchemas[typeName].GetBlock()
	if o == nil || !a.wrapped {
		return value
	}
	out := upstream.EmptyConfig(schema)
	out.Merge(upstream.Only(added, schema))
	out.Merge(o)
	return upstream.DynamicValue(out)
}

// storedForUpstream removes the wrapper's attributes from a stored object, and returns them.
func (a *awsServer) storedForUpstream(typeName string, stored *tfplugin5.RawState) tfvalue.Object {
	var attributes tfstate.Fields
	if json.Unmarshal(stored.GetJson(), &attributes) != nil {
		return nil // the flat map of an old state
	}
	added, own := tfvalue.Object{}, upstream.EmptyConfig(a.first.Schemas.Block(typeName))
	for name := range upstream.EmptyConfig(a.served.ResourceSchemas[typeName].GetBlock()) {
		var text string
		if own[name] == nil && json.Unmarshal(attributes[name], &text) == nil {
			added[name] = tfvalue.EncodeString(text)
			delete(attributes, name)
		}
	}
	stored.Json, _ = json.Marshal(attributes) // it was JSON
	return added
}
