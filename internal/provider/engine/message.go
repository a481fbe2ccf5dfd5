package engine

import (
	"context"

	"github.com/hashicorp/terraform-plugin-framework/attr"
	"github.com/hashicorp/terraform-plugin-go/tftypes"
	"github.com/hashicorp/terraform-plugin-log/tflog"

	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/diagnostics"
)

// This file formats values for diagnostics and logs.

// describeAccount names the account that owns a resource.
func describeAccount(owner string) string {
	if owner == OtherAccount {
		return OtherAccount
	}
	return "the account " + owner
}

// showValue renders a value for a message.
func showValue(ctx context.Context, t attr.Type, v tftypes.Value) string {
	shown, err := t.ValueFromTerraform(ctx, v)
	if v.IsNull() || err != nil {
		return "not set"
	}
	return shown.String()
}

// text returns the value of a string attribute, or "" if it is null or unknown.
func text(v tftypes.Value) string {
	var s string
	if v.Type() != nil && v.IsKnown() && !v.IsNull() {
		_ = v.As(&s) // a value of another type reads as ""
	}
	return s
}

// str returns a string value, or null for "".
func str(s string) tftypes.Value {
	if s == "" {
		return tftypes.NewValue(tftypes.String, nil)
	}
	return tftypes.NewValue(tftypes.String, s)
}

// logSubsystem has the log lines of ownership decisions.
const logSubsystem = "engine"

// logContext returns a context whose log lines name the instance.
func logContext(ctx context.Context, about diagnostics.Subject) context.Context {
	ctx = tflog.SetField(ctx, "object_address", about.Address)
	return tflog.NewSubsystem(ctx, logSubsystem, tflog.WithRootFields(), tflog.WithLevelFromEnv("TF_LOG_PROVIDER_ESTATE_ENGINE"))
}

// logVerdict logs what an ownership check found, which explains why a resource was left alone.
func logVerdict(ctx context.Context, class markers.Classification) {
	tflog.SubsystemInfo(ctx, logSubsystem, "read the ownership tags before acting", map[string]any{
		"estate": class.Observed.Estate, "address": class.Observed.Value, "why": class.Why,
	})
}
