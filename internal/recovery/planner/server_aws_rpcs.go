package planner

import (
	"context"
	"fmt"
	"slices"

	"google.golang.org/grpc"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream/tfplugin5"
	"github.com/tofu-estate/terraform-provider-estate/internal/discovery"
	"github.com/tofu-estate/terraform-provider-estate/internal/lib/memo"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/graph"
)

func (s *awsSession) upgrade(
	ctx context.Context, in *tfplugin5.UpgradeResourceState_Request,
) (*tfplugin5.UpgradeResourceState_Response, error) {
	key := fmt.Sprint(in.TypeName, in.Version, string(in.RawState.GetJson()), in.RawState.GetFlatmap())
	value, err := memo.Get(&s.server.upgraded, key, func() (*tfplugin5.DynamicValue, error) {
		added, out := s.server.storedForUpstream(in.TypeName, in.RawState), &tfplugin5.UpgradeResourceState_Response{}
		err := s.Provider.Do(ctx, "UpgradeResourceState", in, out)
		return s.server.forCLI(in.TypeName, out.UpgradedState, added), err
	})
	return &tfplugin5.UpgradeResourceState_Response{UpgradedState: value}, err
}

// move needs no session, because Terraform moves instances before it configures providers.
func (a *awsServer) move(stream grpc.ServerStream) error {
	in, out := &tfplugin5.MoveResourceState_Request{}, &tfplugin5.MoveResourceState_Response{}
	if err := stream.RecvMsg(in); err != nil {
		return err
	}
	added := a.storedForUpstream(in.SourceTypeName, in.SourceState)
	if err := a.first.Call(stream.Context(), "MoveResourceState", in, out); err != nil {
		return err
	}
	out.TargetState = a.forCLI(in.TargetTypeName, out.TargetState, added)
	return stream.SendMsg(out)
}

// importBlock and read serve the import blocks of the configuration.
func (s *awsSession) importBlock(
	ctx context.Context, in *tfplugin5.ImportResourceState_Request,
) (*tfplugin5.ImportResourceState_Response, error) {
	if address, err := markers.Parse(in.Id); err == nil && address.Type == in.TypeName && s.Wrapped {
		result := s.Resolve(ctx, discovery.Query{Type: in.TypeName, Address: address})
		if result.Resource == nil {
			return &tfplugin5.ImportResourceState_Response{Diagnostics: errorDiagnostics(result.Reason)}, nil
		}
		in.Id = result.Resource.ImportID
	}
	out := &tfplugin5.ImportResourceState_Response{}
	err := s.Provider.Call(ctx, "ImportResourceState", in, out)
	for _, imported := range out.ImportedResources {
		imported.State = s.server.forCLI(imported.TypeName, imported.State, nil)
	}
	return out, err
}

func (s *awsSession) read(
	ctx context.Context, in *tfplugin5.ReadResource_Request,
) (*tfplugin5.ReadResource_Response, error) {
	in.CurrentState = upstream.DynamicValue(s.ForUpstream(in.TypeName, upstream.ObjectOf(in.CurrentState)))
	out := &tfplugin5.ReadResource_Response{}
	err := s.Provider.Call(ctx, "ReadResource", in, out)
	if value := upstream.ObjectOf(out.NewState); value != nil && s.server.is(checking) && (s.Wrapped || s.IgnoresOwnership) {
		out.NewState = upstream.DynamicValue(value.WithTags(nil))
	}
	out.NewState = s.server.forCLI(in.TypeName, out.NewState, nil)
	return out, err
}

// offlineDataSources call no API.
var offlineDataSources = []string{"aws_arn", "aws_iam_policy_document"}

func (s *awsSession) readData(
	ctx context.Context, in *tfplugin5.ReadDataSource_Request,
) (*tfplugin5.ReadDataSource_Response, error) {
	if err := s.server.rejectTokens(in.Config.GetMsgpack()); err != nil && !slices.Contains(offlineDataSources, in.TypeName) {
		return &tfplugin5.ReadDataSource_Response{Diagnostics: errorDiagnostics(err)}, nil
	}
	out, err := memo.Get(&s.data, in.TypeName+string(in.Config.GetMsgpack()), func() (*tfplugin5.ReadDataSource_Response, error) {
		out := &tfplugin5.ReadDataSource_Response{}
		err := s.Provider.Call(ctx, "ReadDataSource", in, out)
		if value := upstream.ObjectOf(out.State); value != nil && (s.Wrapped || s.IgnoresOwnership) {
			out.State = upstream.DynamicValue(value.WithTags(nil))
		}
		return out, err
	})
	if err == nil && discovery.CredentialsFailed(upstream.ErrorText(out.Diagnostics)) {
		s.server.misconfigured.Store(true)
	}
	return out, err
}

// plan records the request. Until the state is finished, it plans no change to an existing instance, except in its
// relays. The CLI accepts that only from a provider with the legacy type system.
func (s *awsSession) plan(
	ctx context.Context, in *tfplugin5.PlanResourceChange_Request,
) (*tfplugin5.PlanResourceChange_Response, error) {
	r := &graph.Request{Provider: s.AWS, Config: upstream.ObjectOf(in.Config), Prior: upstream.ObjectOf(in.PriorState), Private: in.PriorPrivate}
	out := &tfplugin5.PlanResourceChange_Response{
		PlannedState: in.PriorState, PlannedIdentity: in.PriorIdentity, PlannedPrivate: s.server.record(r), LegacyTypeSystem: true,
	}
	switch {
	case r.Config == nil:
		out.PlannedState = in.ProposedNewState
	case r.Prior == nil:
		isString := func(name string) bool {
			return string(s.Provider.Schemas.Attribute(in.TypeName, name).GetType()) == `"string"`
		}
		planned, err := s.server.planNew(r, in.TypeName, isString, func(config tfvalue.Object) (tfvalue.Object, error) {
			q, err := s.PlanCreate(ctx, in.TypeName, config)
			if upstream.CrashIn(err) != nil && !s.server.is(checking) {
				return planWithoutProvider(q.Config, s.Provider.Schemas.Block(in.TypeName)), nil
			}
			return q.Planned, err
		})
		if out.Diagnostics = errorDiagnostics(err); err == nil {
			out.PlannedState = s.server.forCLI(in.TypeName, upstream.DynamicValue(s.ForUpstream(in.TypeName, planned)), r.Config)
		}
	case s.server.is(checking):
		return out, s.planUpdate(ctx, in, out)
	default:
		out.PlannedState = s.server.planExisting(in, r)
	}
	return out, nil
}

// planExisting returns the prior value of an instance, with the configured values of its relays.
func (s *server) planExisting(in *tfplugin5.PlanResourceChange_Request, r *graph.Request) *tfplugin5.DynamicValue {
	if planned := s.Graph.Relays.Planned(in.TypeName, r.Config, r.Prior); planned != nil {
		return upstream.DynamicValue(planned)
	}
	return in.PriorState
}
