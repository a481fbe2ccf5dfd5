// Package diagnostics has the text of errors and warnings, independent of any plugin protocol.
//
// A summary is a short phrase that users can search for. The detail says what happened to which resource, why, and
// what to do next, the safest option first. Commands and configuration are indented by two spaces. A command of the CLI
// begins with advice.CLI, which Error and Warning replace by the name of the running CLI. So a text from this package that
// has such a command must become part of a Diagnostic, or be filled in by the caller.
package diagnostics

import (
	"slices"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/advice"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfcli"
)

// Diagnostic is an error or a warning.
type Diagnostic struct {
	Warning         bool
	Summary, Detail string
	// Attribute is the top-level argument that it concerns, or "".
	Attribute string
	// Group is set on an error that every resource in the state would repeat. A plan reports one of each group.
	Group Group
}

// Group identifies errors that have the same cause. The zero value is no group.
type Group string

// The groups.
const (
	GroupOtherState    Group = "other_state"
	GroupEstateRenamed Group = "estate_renamed"
	GroupWrongAccount  Group = "wrong_account"
)

// Error returns an error. Empty paragraphs are left out.
func Error(summary string, paragraphs ...string) *Diagnostic {
	return newDiagnostic(tfcli.RunningTool(), summary, paragraphs)
}

func newDiagnostic(tool tfcli.Tool, summary string, paragraphs []string) *Diagnostic {
	names := advice.Names{CLI: tool.Command()}
	paragraphs = slices.DeleteFunc(slices.Clone(paragraphs), func(p string) bool { return p == "" })
	return &Diagnostic{Summary: summary, Detail: names.Fill(strings.Join(paragraphs, "\n\n"))}
}

// Warning returns a warning. Empty paragraphs are left out.
func Warning(summary string, paragraphs ...string) *Diagnostic {
	return Error(summary, paragraphs...).AsWarning()
}

// AsWarning returns a copy that is a warning.
func (d Diagnostic) AsWarning() *Diagnostic {
	d.Warning, d.Group = true, ""
	return &d
}

// At returns a copy that points to an argument.
func (d Diagnostic) At(attribute string) *Diagnostic {
	d.Attribute = attribute
	return &d
}

func (d Diagnostic) in(g Group) *Diagnostic {
	d.Group = g
	return &d
}
