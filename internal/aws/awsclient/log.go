package awsclient

import (
	"context"
	"time"

	awsmiddleware "github.com/aws/aws-sdk-go-v2/aws/middleware"
	"github.com/aws/smithy-go/middleware"
	smithyhttp "github.com/aws/smithy-go/transport/http"
	"github.com/hashicorp/terraform-plugin-log/tflog"
)

// subsystem is the log subsystem of AWS calls.
const subsystem = "aws"

// logCalls logs one line for each attempt of a call. It omits headers and bodies, which contain secrets.
func logCalls(stack *middleware.Stack) error {
	return stack.Deserialize.Add(middleware.DeserializeMiddlewareFunc("EstateCallLog", logCall), middleware.Before)
}

func logCall(ctx context.Context, in middleware.DeserializeInput, next middleware.DeserializeHandler) (
	middleware.DeserializeOutput, middleware.Metadata, error,
) {
	start := time.Now()
	out, metadata, err := next.HandleDeserialize(ctx, in)
	fields := map[string]any{
		"service":      awsmiddleware.GetServiceID(ctx),
		"operation":    awsmiddleware.GetOperationName(ctx),
		"region":       awsmiddleware.GetRegion(ctx),
		"milliseconds": time.Since(start).Milliseconds(),
	}
	if id, ok := awsmiddleware.GetRequestIDMetadata(metadata); ok {
		fields["request_id"] = id
	}
	if response, ok := out.RawResponse.(*smithyhttp.Response); ok {
		fields["status"] = response.StatusCode
	}
	if code := Code(err); code != "" {
		fields["code"] = code
	} else if err != nil {
		fields["unreachable"] = IsUnreachable(err)
	}
	tflog.SubsystemDebug(tflog.NewSubsystem(ctx, subsystem, tflog.WithRootFields()), subsystem, "AWS call", fields)
	return out, metadata, err
}
