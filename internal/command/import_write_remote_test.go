package command

import (
	"context"
	"strings"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/match"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/hcp"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfcli"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/fakecli"
)

func TestRemoteWorkspaceSucceedsOnlyWithAPlanThatWasRead(t *testing.T) {
	const review = "The state is stored. Do not apply before you have reviewed a plan"
	shown := func(actions string) string { return string(planOf("aws_vpc.main", actions, "{}", "{}").Shown) }
	for name, c := range map[string]struct {
		whyNoPlan, fails, shown, want string
		status                        int
	}{
		"no changes":     {shown: shown("no-op"), status: Fine, want: "No changes."},
		"replaces":       {shown: shown("delete create"), status: Findings, want: "Plan: 1 to add, 0 to change, 1 to destroy."},
		"unknown action": {shown: shown("melt"), status: Findings, want: "Do not apply yet"},
		"deferred":       {shown: `{"format_version": "1.2", "deferred_changes": [{}]}`, status: Findings, want: "Do not apply yet"},
		"errored":        {shown: `{"format_version": "1.2", "errored": true}`, status: Findings, want: review},
		"no plan":        {shown: `{}`, status: Findings, want: review},
		"run fails":      {shown: shown("no-op"), fails: "plan", status: Findings, want: review},
		"read is denied": {fails: "show", status: Findings, want: review},
		"cannot be read": {shown: shown("no-op"), whyNoPlan: "it cannot save a plan", status: Findings, want: review},
	} {
		enter(t, nil)
		t.Setenv("TF_VAR_password", "stands in for the sensitive value")
		respond := func(_ context.Context, command tfcli.Command) ([]byte, error) {
			if command.Args[0] == "plan" && (fakecli.Getenv(command, "TF_VAR_password") != "" || c.whyNoPlan != "") {
				t.Errorf("%s: ran %q, or with a value that is not to be sent", name, command.Args)
			}
			if command.Args[0] == c.fails {
				return nil, fakecli.Failure("Error: No")
			}
			return []byte(c.shown), nil
		}
		cli := fakecli.CLI{Subcommands: map[string]func(context.Context, tfcli.Command) ([]byte, error){"plan": respond, "show": respond}}
		var errs strings.Builder
		command := &importCommand{recoveryOptions: recoveryOptions{pushes: true}}
		r := newRunner(command, &errs, &errs)
		r.in.workspace = &remoteWorkspace{Workspace: &hcp.Workspace{WhyNoPlan: c.whyNoPlan}}
		w := &importWriter{importCommand: command, in: r.in, kept: &keptAnswers{path: "answers.json"}}
		w.out.rebuilt = matched(match.StatusIdentified)
		w.out.tool = cli.In(".")
		w.next = command.newNextSteps(r.in, w.out.tool, ownership.Owner{}, w.out.Backend)
		status, err := w.plan(t.Context())
		text := strings.Join(strings.Fields(errs.String()), " ")
		if err != nil || status != c.status || w.out.Verdict.Harmless != (status == Fine) || !strings.Contains(text, c.want) {
			t.Errorf("%s: status %d, %v: %s", name, status, err, text)
		}
	}
}
