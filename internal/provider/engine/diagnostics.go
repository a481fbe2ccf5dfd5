package engine

import (
	"cmp"
	"errors"
	"fmt"

	"github.com/hashicorp/terraform-plugin-framework/diag"
	"github.com/hashicorp/terraform-plugin-framework/path"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/diagnostics"
)

// Report converts a diagnostic for the plugin framework. It returns nil for nil.
func Report(d *diagnostics.Diagnostic) diag.Diagnostic {
	if d == nil {
		return nil
	}
	var out diag.Diagnostic = diag.NewErrorDiagnostic(d.Summary, d.Detail)
	if d.Warning {
		out = diag.NewWarningDiagnostic(d.Summary, d.Detail)
	}
	if d.Attribute != "" {
		out = diag.WithPath(path.Root(d.Attribute), out)
	}
	return out
}

// reportOnce is Report, but returns nil if an error of the same group has already failed this plan.
func (r *managedResource) reportOnce(d *diagnostics.Diagnostic) diag.Diagnostic {
	if d.Group != "" && !r.walk.reported.first(d.Group, true) {
		return nil
	}
	return Report(d)
}

// callFailed reports an AWS call or wait that failed.
func callFailed(about diagnostics.Subject, doing string, err error) diag.Diagnostic {
	next := "If the cause is in the configuration, correct it. Then run the command again; nothing has to be cleaned up first."
	var tags errTooManyTags
	var obstructed errObstructed
	switch {
	case errors.As(err, &obstructed) && len(obstructed.by) > 0:
		return Report(diagnostics.InUse(about, doing, obstacleLines(obstructed.by), awsclient.Reason(obstructed)))
	case errors.As(err, &tags):
		return Report(diagnostics.Error("Too many tags", fmt.Sprintf("%s was not changed: %s.", about, err),
			fmt.Sprintf("Remove %d from tags, from default_tags, or from the resource.", tags-maxTags)))
	case awsclient.IsExpired(err):
		next = "Renew the credentials and run the command again."
	case awsclient.IsDenied(err):
		next = fmt.Sprintf("Allow the action %s to the role or user that runs this, and run the command again.",
			cmp.Or(awsclient.DeniedAction(err), "above"))
	case awsclient.IsUnreachable(err):
		next = "Check endpoints, AWS_ENDPOINT_URL, the region and the proxy settings, and run the command again; nothing has to be cleaned up first."
	}
	return Report(diagnostics.Error("AWS call failed", fmt.Sprintf("%s: error while %s.", about, doing), awsclient.Reason(err),
		next))
}

// badAttribute reports a tofu_address or tofu_key that is invalid or not known yet.
func badAttribute(about diagnostics.Subject, err error) diag.Diagnostic {
	var a *attributeError
	name := attrAddress
	if errors.As(err, &a) {
		name, err = a.name, a.err
	}
	if errors.Is(err, errNotKnown) {
		return Report(diagnostics.UnknownAddress(about, name))
	}
	return Report(diagnostics.InvalidAddressArgument(about, name, err))
}

// lostRace reports that another run created a resource for the address first.
func (r *managedResource) lostRace(s *awsclient.Session, other *live, about diagnostics.Subject) diag.Diagnostic {
	sameLocation := ownership.IsHere(r.walk.Location, markers.Observe(other.Tags, r.foldsCase()).Binding)
	return Report(diagnostics.ConcurrentCreateLost(about, r.idOf(other.Key), r.describe(s, other)[0], sameLocation))
}

// responseLost reports a create call of unknown outcome. lookup is the error of the search for its resource.
func responseLost(about diagnostics.Subject, err, lookup error) diag.Diagnostic {
	var reason string
	if lookup != nil && !errors.As(lookup, new(errTimeout)) {
		reason = awsclient.Reason(lookup)
	}
	return Report(diagnostics.CreateResponseLost(about, awsclient.Reason(err), reason))
}
