package main

import (
	"bytes"
	"encoding/json"
	"errors"
	"os/exec"
	"slices"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/testing/faultproxy"
)

// Summaries of the wrapper's diagnostics that decide how a route goes on.
const (
	recoveryStopped = "Recovery stopped"
	tagsNotWritten  = "Ownership tags not written"
)

// step is what one command did.
type step struct {
	name, log      string
	err            error
	output         string
	text           string // The output that is not JSON.
	diagnostics    []diagnostic
	calls          []faultproxy.Call
	plan           plan
	planFile       string
	changedOutputs []string
	outputs        map[string]json.RawMessage // Those of an apply, unless they are sensitive.
}

type diagnostic struct{ Severity, Summary, Detail, Address string }

// parseOutput reads the CLI's machine-readable output.
func parseOutput(output []byte) step {
	s := step{output: string(output), plan: plan{}, outputs: map[string]json.RawMessage{}}
	for line := range bytes.Lines(output) {
		var message struct {
			Type       string
			Diagnostic diagnostic
			Outputs    map[string]struct {
				Action string
				Value  json.RawMessage
			}
			Change struct {
				Action   string
				Resource struct{ Addr string }
			}
		}
		switch {
		case json.Unmarshal(line, &message) != nil:
			s.text += string(line)
		case message.Type == "diagnostic":
			s.diagnostics = append(s.diagnostics, message.Diagnostic)
		case message.Type == "outputs":
			s.changedOutputs = slices.DeleteFunc(sortedKeys(message.Outputs), func(name string) bool {
				return message.Outputs[name].Action == "noop"
			})
			for name, output := range message.Outputs {
				if output.Value != nil {
					s.outputs[name] = output.Value
				}
			}
		case message.Type == "planned_change" && message.Change.Action != "open": // Only OpenTofu lists ephemeral resources.
			s.plan[message.Change.Resource.Addr] = change{Action: message.Change.Action}
		}
	}
	return s
}

// messages returns the diagnostics of one severity as text.
func (s step) messages(severity string) []string {
	var out []string
	for _, d := range s.diagnostics {
		if d.Severity == severity {
			out = append(out, strings.TrimSpace(strings.TrimPrefix(d.Address+": ", ": ")+d.Summary+"\n"+d.Detail))
		}
	}
	return out
}

// completed reports whether a command of terraform-provider-estate ran to its end, with or without findings.
func (s step) completed() bool {
	exit, ok := errors.AsType[*exec.ExitError](s.err)
	return s.err == nil || ok && exit.ExitCode() == 1
}

func (s step) reports(summary string) bool {
	return slices.ContainsFunc(s.diagnostics, func(d diagnostic) bool { return strings.Contains(d.Summary, summary) })
}

// stopped reports whether the wrapper refused a recovery, and nothing else went wrong.
func (s step) stopped() bool {
	return len(s.messages("error")) > 0 && !slices.ContainsFunc(s.diagnostics, func(d diagnostic) bool {
		return d.Severity == "error" && !strings.Contains(d.Summary, recoveryStopped)
	})
}
