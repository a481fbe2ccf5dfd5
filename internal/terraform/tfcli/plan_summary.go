package tfcli

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	tfjson "github.com/hashicorp/terraform-json"
)

// NoChanges is the Line of a plan that changes nothing.
const NoChanges = "No changes."

// PlanSummary is what a plan would do. It has no attribute values.
type PlanSummary struct {
	// Line is the CLI's own summary, such as "Plan: 2 to add, 9 to change, 0 to destroy.", or NoChanges. It is "" if the plan failed.
	Line string `json:"summary"`
	// The addresses are sorted. An instance to import can also be one to update or replace. After errors, some may be missing.
	Create  []string `json:"create,omitempty"`
	Update  []string `json:"update,omitempty"`
	Replace []string `json:"replace,omitempty"`
	Destroy []string `json:"destroy,omitempty"`
	Import  []string `json:"import,omitempty"`
	Forget  []string `json:"forget,omitempty"`

	Errors   []PlanDiagnostic `json:"errors,omitempty"`
	Warnings []PlanDiagnostic `json:"warnings,omitempty"`
}

// ReviewedPlan is a plan with its values, which contain secrets.
type ReviewedPlan struct {
	PlanSummary
	// Shown is the output of `show -json`. It is nil if the plan has failed, or has no changes.
	Shown []byte
}

// PlanDiagnostic is an error or a warning of a plan, without the snippet, which shows values.
type PlanDiagnostic struct {
	Summary string `json:"summary"`
	Detail  string `json:"detail,omitempty"`
	// Address is a resource instance, and Position a file and a line, such as "main.tf:3".
	Address  string `json:"address,omitempty"`
	Position string `json:"position,omitempty"`
}

// String returns the parts that are known, with colons between them.
func (d PlanDiagnostic) String() string {
	return strings.Join(slices.DeleteFunc([]string{d.Position, d.Address, d.Summary, d.Detail}, func(s string) bool { return s == "" }), ": ")
}

// ReviewPlan runs a plan of the whole configuration against the backend, with a refresh. The plan takes no lock, because it
// stores nothing. A plan that reports errors is a result, and not an error. The plan file is deleted before ReviewPlan returns.
func (c CLI) ReviewPlan(ctx context.Context) (p ReviewedPlan, err error) {
	if c.Variables, err = WithPlanVariables(c.Dir, c.Variables); err != nil {
		return p, err
	}
	dir, err := os.MkdirTemp("", "estate-plan-")
	if err != nil {
		return p, err
	}
	defer func() { err = errors.Join(err, os.RemoveAll(dir)) }()
	path, err := filepath.Abs(filepath.Join(dir, "plan"))
	if err != nil {
		return p, err
	}
	if p.PlanSummary, err = c.savePlan(ctx, path); err != nil || len(p.Errors) > 0 || p.Line == NoChanges {
		return p, err
	}
	p.Shown, err = c.ShowPlan(ctx, path)
	return p, err
}

func (c CLI) savePlan(ctx context.Context, path string) (PlanSummary, error) {
	// The other options of TF_CLI_ARGS may hide changes, as -target does, or write a file.
	out, err := c.run(ctx, environmentWithout("TF_CLI_ARGS"),
		append([]string{"plan", "-json", "-no-color", "-input=false", "-lock=false", "-out=" + path}, Arguments(c.Variables)...)...)
	if ctx.Err() != nil {
		return PlanSummary{}, context.Cause(ctx)
	}
	p := summarize(out)
	if err == nil && p.Line == "" {
		err = errors.New("its output has no summary")
	}
	if err != nil && len(p.Errors) == 0 {
		return PlanSummary{}, fmt.Errorf("running `%s plan`: %w", c.Name(), err)
	}
	return p, nil
}

// planMessage is a line of `plan -json`.
type planMessage struct {
	Type    string
	Message string `json:"@message"`
	Change  struct {
		Resource  struct{ Addr string }
		Action    string
		Importing *struct{}
	}
	Outputs    map[string]struct{ Action string }
	Diagnostic tfjson.Diagnostic
}

func summarize(output []byte) (p PlanSummary) {
	var hasChanges bool
	for line := range bytes.Lines(output) {
		var m planMessage
		if json.Unmarshal(line, &m) != nil { // a version manager may print other text
			continue
		}
		switch m.Type {
		case "planned_change":
			hasChanges = true
			p.addChange(m)
		case "planned_action_invocation":
			hasChanges = true
		case "outputs":
			for _, o := range m.Outputs {
				hasChanges = hasChanges || o.Action != "noop"
			}
		case "change_summary":
			p.Line = m.Message
		case "diagnostic":
			p.addDiagnostic(m)
		}
	}
	for _, list := range []*[]string{&p.Create, &p.Update, &p.Replace, &p.Destroy, &p.Import, &p.Forget} {
		*list = slices.Compact(slices.Sorted(slices.Values(*list)))
	}
	if len(p.Errors) > 0 {
		p.Line = "" // it counts only a part
	} else if !hasChanges && strings.HasPrefix(p.Line, "Plan: 0 to add, 0 to change, 0 to destroy.") {
		p.Line = NoChanges
	}
	return p
}

func (p *PlanSummary) addChange(m planMessage) {
	address := m.Change.Resource.Addr
	if m.Change.Importing != nil || m.Change.Action == "import" {
		p.Import = append(p.Import, address)
	}
	switch m.Change.Action {
	case "noop", "read", "move", "import", "open":
	case "create":
		p.Create = append(p.Create, address)
	case "update":
		p.Update = append(p.Update, address)
	case "delete":
		p.Destroy = append(p.Destroy, address)
	case "remove", "forget":
		p.Forget = append(p.Forget, address)
	default: // an action of a newer CLI must not pass for a harmless one
		p.Replace = append(p.Replace, address)
	}
}

func (p *PlanSummary) addDiagnostic(m planMessage) {
	from, list := m.Diagnostic, &p.Warnings
	d := PlanDiagnostic{Summary: from.Summary, Detail: strings.TrimSpace(from.Detail), Address: from.Address}
	if from.Range != nil && from.Range.Filename != "" {
		d.Position = fmt.Sprintf("%s:%d", from.Range.Filename, from.Range.Start.Line)
	}
	if from.Severity == tfjson.DiagnosticSeverityError {
		list = &p.Errors
	}
	if !slices.Contains(*list, d) {
		*list = append(*list, d)
	}
}
