package planner

import (
	"context"

	"github.com/hashicorp/terraform-plugin-go/tfprotov6"
	"google.golang.org/grpc"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream/tfplugin5"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/source"
)

// This file has the RPCs that the providers themselves answer when the next plan is checked. None of them writes.

// validate needs no session, because the CLIs also validate before they configure providers.
func (a *awsServer) validate(stream grpc.ServerStream) error {
	in, out := &tfplugin5.ValidateResourceTypeConfig_Request{}, &tfplugin5.ValidateResourceTypeConfig_Response{}
	if err := stream.RecvMsg(in); err != nil {
		return err
	}
	in.Config = upstream.DynamicValue(a.forUpstream(in.TypeName, upstream.ObjectOf(in.Config)))
	if err := a.first.Call(stream.Context(), "ValidateResourceTypeConfig", in, out); err != nil {
		return err
	}
	return stream.SendMsg(out)
}

// planUpdate completes a response with what hashicorp/aws plans for an existing instance.
func (s *awsSession) planUpdate(
	ctx context.Context, in *tfplugin5.PlanResourceChange_Request, out *tfplugin5.PlanResourceChange_Response,
) (err error) {
	prior := upstream.ObjectOf(in.PriorState)
	for _, value := range []**tfplugin5.DynamicValue{&in.PriorState, &in.Config, &in.ProposedNewState} {
		*value = upstream.DynamicValue(s.ForUpstream(in.TypeName, upstream.ObjectOf(*value)))
	}
	if in.PriorPrivate, _, err = ownership.SplitPrivate(in.PriorPrivate); err != nil {
		return err
	}
	planned := &tfplugin5.PlanResourceChange_Response{}
	if err := s.Provider.Call(ctx, "PlanResourceChange", in, planned); err != nil {
		return err
	}
	if out.Diagnostics = planned.Diagnostics; !upstream.HasErrors(out.Diagnostics) {
		out.PlannedState, out.RequiresReplace = s.server.forCLI(in.TypeName, planned.PlannedState, prior), planned.RequiresReplace
	}
	return nil
}

// planNativeUpdate does the same for a native type. The provider is asked only about a difference, because its plan of an
// update reads AWS.
func planNativeUpdate(
	ctx context.Context, s *source.Native, in *tfprotov6.PlanResourceChangeRequest, out *tfprotov6.PlanResourceChangeResponse,
) error {
	if tfvalue.LeavesOf(in.PriorState.MsgPack).Equal(tfvalue.LeavesOf(in.ProposedNewState.MsgPack)) {
		return nil
	}
	planned, err := s.Provider.PlanResourceChange(ctx, in)
	if err != nil {
		return err
	}
	if out.Diagnostics = planned.Diagnostics; source.NativeError(out.Diagnostics) == nil {
		out.PlannedState, out.RequiresReplace = planned.PlannedState, planned.RequiresReplace
	}
	return nil
}
