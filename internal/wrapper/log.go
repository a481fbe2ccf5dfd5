package wrapper

import (
	"cmp"
	"errors"
	"io"

	"github.com/hashicorp/go-hclog"

	"github.com/tofu-estate/terraform-provider-estate/internal/discovery"
	"github.com/tofu-estate/terraform-provider-estate/internal/discovery/addressing"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/diagnostics"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/addrs"
)

// newDecisionLog returns the log of ownership decisions, at the level that the user set for providers.
func newDecisionLog(getenv func(string) string, out io.Writer) hclog.Logger {
	name := cmp.Or(getenv("TF_LOG_PROVIDER_ESTATE"), getenv("TF_LOG_PROVIDER"), getenv("TF_LOG"), "off")
	level := cmp.Or(hclog.LevelFromString(name), hclog.Trace) // as the CLIs treat JSON and unknown levels
	return hclog.New(&hclog.LoggerOptions{Name: "estate", Level: level, Output: out, JSONFormat: true})
}

// logDecision logs a decision about an instance. Fields must not contain attribute values, nor IDs or error messages,
// which may be made of them.
func (w *wrapper) logDecision(message string, about diagnostics.Subject, fields ...any) {
	w.env.log.Debug(message, append([]any{"tf_resource_type", about.Type, "address", about.Address}, fields...)...)
}

func (c *createRequest) logLookup(result discovery.Result) {
	reason := ""
	if result.Reason != nil {
		reason = "a listing or a read failed"
	}
	for _, known := range []error{
		discovery.ErrAbsent, discovery.ErrAmbiguous, discovery.ErrNameTaken,
		discovery.ErrNoIdentity, discovery.ErrNotListed, discovery.ErrUnknownArgument,
	} {
		if errors.Is(result.Reason, known) {
			reason = known.Error()
		}
	}
	c.logDecision("Looked up resource", c.logSubject(), "status", result.Status.String(), "reason", reason)
}

func (c *createRequest) logOutcome(result outcome) {
	fields := []any{"decision", "create"}
	switch m := result.adopt; {
	case result.stops():
		fields = []any{"decision", "stop", "summary", result.diagnostic.Summary}
	case m != nil:
		fields = []any{"decision", "adopt", "changes", m.Changes, "unknown", m.Unknown, "assumed", m.Assumed}
	case result.deferred:
		fields = []any{"decision", "defer"}
	}
	c.logDecision("Planned create", c.logSubject(), append(fields, "recovery", c.recoveryPlanned())...)
}

// logSubject avoids c.instances, which may call AWS: logging must not change what a run does.
func (c *createRequest) logSubject() diagnostics.Subject {
	address := c.address
	if !c.taggable && c.env.log.IsDebug() {
		address = addressing.Only(c.locator.Match(addrs.Managed, c.typeName, c.config, false))
	}
	return diagnostics.Subject{Type: c.typeName, Address: address.String()}
}
