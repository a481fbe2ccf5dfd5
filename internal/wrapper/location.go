package wrapper

import (
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/discovery"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/diagnostics"
)

// This file handles a state whose location has changed, or is not known.

// hasMoved reports whether a binding is known to name another state location than this one.
func (w *wrapper) hasMoved(binding string) bool {
	from := markers.BindingLocation(binding)
	return from != "" && !w.location.Is(from) && !w.location.IsUnknown()
}

// warnIfMoved warns, once in a command, if a binding names another state location than this one.
func (w *wrapper) warnIfMoved(about diagnostics.Subject, binding, consequence string) []*diagnostics.Diagnostic {
	if w.hasMoved(binding) && w.facts.once(consequence) {
		from := markers.BindingLocation(binding)
		return []*diagnostics.Diagnostic{diagnostics.LocationChanged(about, from, w.location.ID, consequence)}
	}
	return nil
}

// relocated returns a binding with this state's location. It keeps its ULID, which shows that the state moved.
func (w *wrapper) relocated(binding string) string {
	id, _, _ := strings.Cut(binding, "@")
	return id + "@" + w.location.ID
}

// isRelocated reports whether live is a binding that was moved to this state's location, by any release.
func (w *wrapper) isRelocated(binding, live string) bool {
	return w.relocated(live) == w.relocated(binding) && ownership.IsHere(w.location, live)
}

// checkRun rejects a create that would get an existing resource, if the subcommand or the state location is not known.
func (c *createRequest) checkRun(f *discovery.Resource) *diagnostics.Diagnostic {
	if c.rules().CheckRun(ownership.Candidate{InState: c.location.Unknown != "" && c.manages(c.typeName, f.State)}) == nil {
		return nil
	}
	return diagnostics.UnknownRun(c.subject(f.ID()), c.Estate, c.location)
}
