package wrapper

import (
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream/tfplugin5"
	"github.com/tofu-estate/terraform-provider-estate/internal/discovery"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/diagnostics"
)

// report adds diagnostics to a response. It skips nil, and in a plan all but the first error of a group.
func (w *wrapper) report(to *[]*tfplugin5.Diagnostic, diags ...*diagnostics.Diagnostic) {
	for _, d := range diags {
		if d == nil {
			continue
		}
		if d.Group != "" && !w.applying.Load() && !w.location.Saved {
			if _, repeated := w.reported.LoadOrStore(d.Group, true); repeated {
				continue
			}
		}
		*to = append(*to, toProto(d)...)
	}
}

func toProto(diags ...*diagnostics.Diagnostic) (out []*tfplugin5.Diagnostic) {
	for _, d := range diags {
		converted := &tfplugin5.Diagnostic{Severity: tfplugin5.Diagnostic_ERROR, Summary: d.Summary, Detail: d.Detail}
		if d.Warning {
			converted.Severity = tfplugin5.Diagnostic_WARNING
		}
		if d.Attribute != "" {
			converted.Attribute = &tfplugin5.AttributePath{Steps: []*tfplugin5.AttributePath_Step{
				{Selector: &tfplugin5.AttributePath_Step_AttributeName{AttributeName: d.Attribute}},
			}}
		}
		out = append(out, converted)
	}
	return out
}

// takePrivate removes the wrapper's part from the private state of a request, and returns it or the errors to respond
// with.
func takePrivate(typeName string, private *[]byte) (ownership.WrappedState, []*tfplugin5.Diagnostic) {
	rest, ours, err := ownership.SplitPrivate(*private)
	if err != nil {
		return ours, toProto(diagnostics.UnreadableState(diagnostics.Subject{Type: typeName}, err))
	}
	*private = rest
	return ours, nil
}

func adoptionPlanned(about diagnostics.Subject, m *discovery.Comparison) *diagnostics.Diagnostic {
	return diagnostics.AdoptionAnnounced(about, m.Changes, m.Unknown, m.Assumed)
}
