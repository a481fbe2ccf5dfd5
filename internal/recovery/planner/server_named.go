package planner

import (
	"context"
	"errors"
	"maps"
	"path"
	"slices"
	"strings"

	ctyjson "github.com/zclconf/go-cty/cty/json"
	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream/tfplugin5"
	"github.com/tofu-estate/terraform-provider-estate/internal/lib/memo"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/graph"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/source"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/addrs"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration"
)

// namedServer stands in for another provider that has a type which can be looked up by its name. No RPC that writes reaches that
// provider, and neither its failures nor those of its server fail a plan before the last one.
type namedServer struct {
	*server
	*source.Other
	grpc *grpc.Server
	// unconfigured answers the requests that precede a provider block.
	unconfigured *upstream.Provider
	served       *tfplugin5.GetProviderSchema_Response
}

// namedSession serves one provider block.
type namedSession struct {
	*source.Named
	server *namedServer
	data   memo.Cache
}

// withoutServer are the providers that need not be asked for their identities. Package values recovers their resources.
var withoutServer = []string{nativeProvider, awsProvider, "archive", "external", "local", "null", "random", "time", "tls"}

// namedServers returns the stand-ins that the configuration needs. A provider that does not start is left to the CLI, which reports that.
func (s *server) namedServers(ctx context.Context, types map[string]bool) (out []*namedServer) {
	var managed []string
	s.Graph.Tree.Root.Walk(func(m *configuration.Module) {
		for _, block := range m.Resources {
			if prefix, _, _ := strings.Cut(block.Type, "_"); block.Mode == addrs.Managed && !slices.Contains(withoutServer, prefix) {
				managed = append(managed, block.Type)
			}
		}
	})
	if len(managed) == 0 {
		return nil
	}
	installed := s.Fetcher.Environment.Others()
	for _, address := range slices.Sorted(maps.Keys(installed)) {
		if slices.Contains(withoutServer, path.Base(address)) {
			continue
		}
		described, err := installed[address](ctx)
		other := &source.Other{Other: described, Address: address}
		if err != nil || !slices.ContainsFunc(managed, func(typeName string) bool { return other.Row(typeName) != nil }) {
			continue
		}
		n := &namedServer{server: s, Other: other, unconfigured: other.Start()}
		if _, err := n.unconfigured.Schemas.Load(); err == nil {
			n.serveTypes(types)
			n.grpc, out = newGRPCServer(grpc.UnknownServiceHandler(n.handle)), append(out, n)
		}
	}
	return out
}

func (n *namedServer) serveTypes(types map[string]bool) {
	all, _ := n.Declared() // the schemas are loaded
	n.served = schemasOf(all, types)
}

// handle serves the RPCs that a plan needs, and rejects all others.
func (n *namedServer) handle(_ any, stream grpc.ServerStream) error {
	full, _ := grpc.MethodFromServerStream(stream)
	switch method := upstream.MethodOf(full); {
	case method == "GetSchema":
		return stream.SendMsg(n.served)
	case method == "GetResourceIdentitySchemas":
		return stream.SendMsg(n.Identities)
	case method == "MoveResourceState", method == "CallFunction", strings.HasPrefix(method, "Validate") && n.is(checking):
		return n.unconfigured.Forward(full, stream)
	case method == "Stop", method == "PrepareProviderConfig", strings.HasPrefix(method, "Validate"):
		return stream.SendMsg(&upstream.Frame{}) // a placeholder need not be a valid value
	case method == "Configure":
		return n.configureConnection(stream)
	case method == "UpgradeResourceState":
		return serve(stream, (*namedSession).upgrade)
	case method == "ReadDataSource":
		return serve(stream, (*namedSession).readData)
	case method == "PlanResourceChange":
		return serve(stream, (*namedSession).plan)
	case method == "ImportResourceState", method == "ReadResource", slices.Contains(forwarded, method):
		s, err := sessionOf[*namedSession](stream.Context())
		if err != nil {
			return n.unconfigured.Forward(full, stream)
		} else if err := s.Connect(); err != nil {
			return err
		}
		return s.Provider.Forward(full, stream)
	}
	return status.Errorf(codes.Unimplemented, "%s is not available while a state is rebuilt", full)
}

// configureConnection only records the provider block. The provider gets it when an instance or a data source needs that.
func (n *namedServer) configureConnection(stream grpc.ServerStream) error {
	ctx, in := stream.Context(), &tfplugin5.Configure_Request{}
	if err := stream.RecvMsg(in); err != nil {
		return err
	}
	config := withoutTokens(upstream.ObjectOf(in.Config))
	err := n.configure(ctx, n.Address, config, func() (source.Source, error) {
		return &namedSession{Named: source.NewNamed(n.lifetime, n.Fetcher, n.Other, config, in.TerraformVersion), server: n}, nil
	})
	if s, _ := sessionOf[*namedSession](ctx); s != nil && n.is(checking) {
		err = s.Connect()
	}
	return stream.SendMsg(&tfplugin5.Configure_Response{Diagnostics: errorDiagnostics(err)})
}

// upgrade decodes a state of the current schema itself, because some providers ask their server for that.
func (s *namedSession) upgrade(
	ctx context.Context, in *tfplugin5.UpgradeResourceState_Request,
) (*tfplugin5.UpgradeResourceState_Response, error) {
	out := &tfplugin5.UpgradeResourceState_Response{}
	if t, err := s.Provider.Schemas.Type(in.TypeName); err == nil && in.Version == s.server.served.ResourceSchemas[in.TypeName].GetVersion() {
		if value, err := ctyjson.Unmarshal(in.RawState.GetJson(), t); err == nil {
			encoded, err := tfvalue.EncodeObject(value, t)
			out.UpgradedState = upstream.DynamicValue(encoded)
			return out, err
		}
	}
	if out.Diagnostics = errorDiagnostics(s.Connect()); out.Diagnostics != nil {
		return out, nil
	}
	return out, s.Provider.Call(ctx, "UpgradeResourceState", in, out)
}

var errPlaceholder = errors.New("its name depends on a value that has not been found")

func (s *namedSession) readData(ctx context.Context, in *tfplugin5.ReadDataSource_Request) (*tfplugin5.ReadDataSource_Response, error) {
	err := s.server.rejectTokens(in.Config.GetMsgpack())
	for at, texts := range tfvalue.LeavesOf(in.Config.GetMsgpack()) {
		if (strings.HasSuffix(at, ".name") || strings.HasSuffix(at, ".namespace")) && slices.ContainsFunc(texts, s.server.Fetcher.HasPlaceholder) {
			err = errPlaceholder
		}
	}
	if err == nil {
		err = s.Connect()
	}
	if err != nil {
		return &tfplugin5.ReadDataSource_Response{Diagnostics: errorDiagnostics(err)}, nil //nolint:nilerr // The diagnostic has the error.
	}
	return memo.GetContext(ctx, &s.data, in.TypeName+string(in.Config.GetMsgpack()), func() (*tfplugin5.ReadDataSource_Response, error) {
		out := &tfplugin5.ReadDataSource_Response{}
		return out, s.Provider.Call(ctx, "ReadDataSource", in, out)
	})
}

// plan does what awsSession.plan does. It records only the requests for the types that can be looked up.
func (s *namedSession) plan(ctx context.Context, in *tfplugin5.PlanResourceChange_Request) (*tfplugin5.PlanResourceChange_Response, error) {
	r := &graph.Request{Provider: s.Named, Config: upstream.ObjectOf(in.Config), Prior: upstream.ObjectOf(in.PriorState), Private: in.PriorPrivate}
	out := &tfplugin5.PlanResourceChange_Response{}
	switch {
	case r.Config == nil:
		out.PlannedState = in.ProposedNewState
	case s.server.is(checking):
		if r.Prior == nil { // the CLI plans the create of a replacement with the key that record has returned for the update
			in.PriorPrivate = nil
		}
		if err := s.Provider.Call(ctx, "PlanResourceChange", in, out); err != nil {
			return nil, err
		}
	case r.Prior == nil:
		out.PlannedState = upstream.DynamicValue(s.PlanCreate(ctx, in.TypeName, withoutTokens(r.Config)))
	default:
		out.PlannedState, out.PlannedIdentity = s.server.planExisting(in, r), in.PriorIdentity
	}
	if out.LegacyTypeSystem = true; s.Row(in.TypeName) != nil {
		out.PlannedPrivate = s.server.record(r)
	}
	return out, nil
}
