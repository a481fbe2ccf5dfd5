package tfcli

import (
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

// ReviewRemotePlan is ReviewPlan for a cloud block with remote execution. It starts a run in the workspace, which gets c.Variables and no
// values from the environment. The CLI only prints that run's log, so the summary comes from the saved plan, and a failed plan is an error.
func (c CLI) ReviewRemotePlan(ctx context.Context) (p ReviewedPlan, err error) {
	dir, err := os.MkdirTemp("", "estate-plan-")
	if err != nil {
		return p, err
	}
	defer func() { err = errors.Join(err, os.RemoveAll(dir)) }()
	path := Resolve(".", filepath.Join(dir, "plan"))
	_, err = c.run(ctx, environmentWithout("TF_CLI_ARGS", "TF_VAR_"),
		append([]string{"plan", "-no-color", "-input=false", "-out=" + path}, Arguments(c.Variables)...)...)
	if e, ok := errors.AsType[*RunError](err); ok {
		return p, &readError{dir: c.Dir, subcommand: "plan", RunError: e}
	} else if err != nil {
		return p, err
	}
	if p.Shown, err = c.ShowPlan(ctx, path); err != nil {
		return p, err
	}
	p.PlanSummary, err = summarizeShown(p.Shown)
	return p, err
}

// summarizeShown is summarize for the output of `show -json`.
func summarizeShown(text []byte) (p PlanSummary, err error) {
	var shown struct {
		Format    string `json:"format_version"`
		Errored   bool
		Resources []tfjson.ResourceChange  `json:"resource_changes"`
		Outputs   map[string]tfjson.Change `json:"output_changes"`
		Deferred  []json.RawMessage        `json:"deferred_changes"`
		Actions   []json.RawMessage        `json:"action_invocations"`
	}
	switch err := json.Unmarshal(text, &shown); {
	case err != nil:
		return p, fmt.Errorf("decoding the saved plan: %w", err)
	case shown.Errored:
		return p, errors.New("the plan has errors")
	case !strings.HasPrefix(shown.Format, "1."):
		return p, fmt.Errorf("the saved plan has the unsupported format %q", shown.Format)
	}
	hasChanges := len(shown.Deferred)+len(shown.Actions) > 0
	for _, o := range shown.Outputs {
		hasChanges = hasChanges || !o.Actions.NoOp()
	}
	for _, r := range shown.Resources {
		var m planMessage
		if m.Change.Resource.Addr = r.Address; r.Change != nil && len(r.Change.Actions) == 1 { // any other counts as a replacement
			m.Change.Action = string(r.Change.Actions[0])
		}
		if r.Change != nil && r.Change.Importing != nil {
			m.Change.Importing = &struct{}{}
		}
		if m.Change.Action == string(tfjson.ActionNoop) {
			m.Change.Action = "noop"
		}
		hasChanges = hasChanges || m.Change.Action != "noop" || m.Change.Importing != nil || r.PreviousAddress != ""
		p.addChange(m)
	}
	for _, list := range [][]string{p.Create, p.Update, p.Replace, p.Destroy, p.Import, p.Forget} {
		slices.Sort(list)
	}
	var imports string
	if len(p.Import) > 0 {
		imports = fmt.Sprintf("%d to import, ", len(p.Import))
	}
	if p.Line = NoChanges; hasChanges {
		p.Line = fmt.Sprintf("Plan: %s%d to add, %d to change, %d to destroy.",
			imports, len(p.Create)+len(p.Replace), len(p.Update), len(p.Destroy)+len(p.Replace))
	}
	return p, nil
}
