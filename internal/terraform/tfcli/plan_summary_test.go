package tfcli

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

// respond is a Runner that consists of one function.
type respond func(Command) (string, error)

func (r respond) Run(_ context.Context, c Command) ([]byte, error) {
	out, err := r(c)
	return []byte(out), err
}

func plannedChange(address, action, more string) string {
	return fmt.Sprintf(`{"type": "planned_change", "change": {"resource": {"addr": %q}, "action": %q%s}}`+"\n", address, action, more)
}

func changeSummary(line string) string {
	return `{"type": "change_summary", "@message": "` + line + `"}` + "\n"
}

func TestPlanSummary(t *testing.T) {
	const (
		zero      = "Plan: 0 to add, 0 to change, 0 to destroy."
		importing = `, "importing": {"id": "secret"}`
		stopped   = `{"type": "diagnostic", "diagnostic": {"severity": "error", "summary": "Stop", "detail": "Why.", "address": "a.a", ` +
			`"range": {"filename": "main.tf", "start": {"line": 3}}, "snippet": {"code": "secret"}}}` + "\n"
		warned = `{"type": "diagnostic", "diagnostic": {"severity": "warning", "summary": "Note"}}` + "\n"
	)
	for name, c := range map[string]struct {
		output string
		want   PlanSummary
	}{
		"only drift": {
			"a version manager\n" + strings.Replace(plannedChange("a.a", "delete", ""), "planned_change", "resource_drift", 1) +
				changeSummary(zero) + `{"type": "outputs", "outputs": {"a": {"action": "noop"}}}`,
			PlanSummary{Line: NoChanges},
		},
		"an output": {changeSummary(zero) + `{"type": "outputs", "outputs": {"a": {"action": "create"}}}`, PlanSummary{Line: zero}},
		"harmless": {
			plannedChange("a.b", "create", "") + plannedChange("a.a", "create", "") + plannedChange("a.c", "update", importing) +
				plannedChange("a.d", "import", importing) + plannedChange("a.e", "remove", "") + plannedChange("data.a.a", "read", "") +
				changeSummary("Plan: some"),
			PlanSummary{
				Line: "Plan: some", Create: []string{"a.a", "a.b"}, Update: []string{"a.c"}, Import: []string{"a.c", "a.d"}, Forget: []string{"a.e"},
			},
		},
		"replace": {
			plannedChange("a.a", "replace", "") + plannedChange("a.b", "new", "") + changeSummary("Plan: some"),
			PlanSummary{Line: "Plan: some", Replace: []string{"a.a", "a.b"}},
		},
		"destroy": {plannedChange("a.a", "delete", "") + changeSummary("Plan: some"), PlanSummary{Line: "Plan: some", Destroy: []string{"a.a"}}},
		"stopped": {
			changeSummary(zero) + stopped + warned + warned,
			PlanSummary{Errors: []PlanDiagnostic{{"Stop", "Why.", "a.a", "main.tf:3"}}, Warnings: []PlanDiagnostic{{Summary: "Note"}}},
		},
	} {
		got, err := CLI{Runner: respond(func(command Command) (string, error) {
			if command.Args[0] == "show" {
				return "{}", nil
			}
			if len(c.want.Errors) > 0 {
				return c.output, errors.New("exit status 1")
			}
			return c.output, nil
		})}.ReviewPlan(t.Context())
		hasValues := c.want.Line != "" && c.want.Line != NoChanges
		if diff := cmp.Diff(c.want, got.PlanSummary); err != nil || diff != "" || (got.Shown != nil) != hasValues {
			t.Errorf("%s: %v, shown: %s\n%s", name, err, got.Shown, diff)
		}
	}
}

func TestPlanWithoutAResultIsAnError(t *testing.T) {
	for output, failure := range map[string]error{"": nil, changeSummary("Plan: some"): errors.New("killed")} {
		if got, err := (CLI{Runner: respond(func(Command) (string, error) { return output, failure })}).ReviewPlan(t.Context()); err == nil {
			t.Errorf("got %+v from %q", got, output)
		}
	}
}

func TestPlanTakesOnlyVariablesFromTheEnvironment(t *testing.T) {
	t.Setenv("TF_CLI_ARGS", "-destroy")
	t.Setenv("TF_CLI_ARGS_plan", "-target a.a -var a=1 -refresh=false -out=plan")
	var ran Command
	_, err := CLI{Variables: []Option{{"var", "b=2"}}, Runner: respond(func(c Command) (string, error) {
		ran = c
		return changeSummary("Plan: 0 to add, 0 to change, 0 to destroy."), nil
	})}.ReviewPlan(t.Context())
	file := strings.TrimPrefix(ran.Args[5], "-out=")
	if _, err := os.Stat(filepath.Dir(file)); err == nil {
		t.Errorf("the directory of %s is left", file)
	}
	if got := strings.Join(ran.Args, " "); err != nil || got != "plan -json -no-color -input=false -lock=false -out="+file+" -var=a=1 -var=b=2" ||
		slices.ContainsFunc(ran.Env, func(entry string) bool { return strings.HasPrefix(entry, "TF_CLI_ARGS") }) {
		t.Errorf("ran %q, or kept TF_CLI_ARGS: %v", got, err)
	}
}
