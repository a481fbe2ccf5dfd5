package planner

import (
	"maps"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream/tfplugin5"
)

// This file limits what a crash of hashicorp/aws costs a plan.

// crashResponse returns a response of the same type as another, with a crash as its diagnostic. The CLI then names the block, which
// it does not do for every failed RPC. It returns nil if the type has no diagnostics.
func crashResponse(like proto.Message, crash *upstream.CrashError) proto.Message {
	out := like.ProtoReflect().Type().New()
	field := out.Descriptor().Fields().ByName("diagnostics")
	if field == nil {
		return nil
	}
	out.Mutable(field).List().Append(protoreflect.ValueOfMessage(errorDiagnostics(crash)[0].ProtoReflect()))
	return out.Interface()
}

// planWithoutProvider returns the planned value of a new resource whose plan crashes the provider. With it the plan goes on, so
// that the instance can still be looked up, and what depends on the instance is reached.
func planWithoutProvider(config tfvalue.Object, schema *tfplugin5.Schema_Block) tfvalue.Object {
	planned := maps.Clone(config)
	for _, a := range schema.GetAttributes() {
		if a.WriteOnly {
			planned[a.Name] = tfvalue.Null
		} else if a.Computed && tfvalue.IsNull(config[a.Name]) {
			planned[a.Name] = tfvalue.Unknown
		}
	}
	return planned
}
