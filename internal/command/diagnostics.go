package command

import (
	"fmt"
	"strings"

	"github.com/hashicorp/hcl/v2"
	tfjson "github.com/hashicorp/terraform-json"
	"github.com/mitchellh/go-wordwrap"
)

const width = 80

// maxListed is how many findings of one kind are printed. The rest are counted.
const maxListed = 20

// printDiagnostics writes the diagnostics with their source, and folds those that have the same summary.
func (in *invocation) printDiagnostics() error {
	var shown hcl.Diagnostics
	count, last, more := map[string]int{}, map[string]*hcl.Diagnostic{}, map[*hcl.Diagnostic]int{}
	for _, d := range in.diags {
		d.EvalContext = nil // the writer would show the values of variables, and panics at one that is sensitive
		limit := maxListed
		if d.Severity == hcl.DiagWarning && !in.allWarnings {
			limit = 1
		}
		if count[d.Summary]++; count[d.Summary] <= limit {
			shown, last[d.Summary] = append(shown, d), d
		} else {
			more[last[d.Summary]]++
		}
	}
	for d, n := range more {
		d.Detail += fmt.Sprintf("\n\nThere are %d more of these. To see all of them: terraform-provider-estate %s -json", n, in.name)
	}
	for _, d := range shown {
		if d.Summary == failedSummary {
			d.Summary, d.Detail, _ = strings.Cut(d.Detail, "\n\n")
			d.Summary = strings.TrimPrefix(wrapProse("Error: "+d.Summary), "Error: ")
		}
		d.Detail = wrapProse(d.Detail)
	}
	return hcl.NewDiagnosticTextWriter(in.errs, in.tree.Files, 0, false).WriteDiagnostics(shown)
}

// wrapProse wraps a text except for its indented lines, which are commands to copy.
func wrapProse(text string) string {
	lines := strings.Split(text, "\n")
	for i, line := range lines {
		if !strings.HasPrefix(line, "  ") {
			lines[i] = wordwrap.WrapString(line, width)
		}
	}
	return strings.Join(lines, "\n")
}

// jsonDiagnostics converts diagnostics to the format of "validate -json". A snippet is the first line of the range.
func jsonDiagnostics(diags hcl.Diagnostics, files map[string]*hcl.File) []tfjson.Diagnostic {
	out := []tfjson.Diagnostic{}
	for _, d := range diags {
		one := tfjson.Diagnostic{Severity: tfjson.DiagnosticSeverityError, Summary: d.Summary, Detail: d.Detail}
		if d.Severity == hcl.DiagWarning {
			one.Severity = tfjson.DiagnosticSeverityWarning
		}
		if at := d.Subject; at != nil {
			one.Range = &tfjson.Range{Filename: at.Filename, Start: tfjson.Pos(at.Start), End: tfjson.Pos(at.End)}
			if f := files[at.Filename]; f != nil {
				lines := strings.Split(string(f.Bytes), "\n")
				if n := at.Start.Line - 1; n >= 0 && n < len(lines) {
					one.Snippet = &tfjson.DiagnosticSnippet{Code: lines[n], StartLine: at.Start.Line, Values: []tfjson.DiagnosticExpressionValue{}}
				}
			}
		}
		out = append(out, one)
	}
	return out
}
