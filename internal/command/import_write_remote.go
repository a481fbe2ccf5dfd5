package command

import (
	"context"
	"errors"
	"fmt"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/lib/console"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/advice"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/verdict"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfcli"
)

// This file ends import -write for a workspace whose plans run in HCP Terraform. The state is stored by then, so a plan that cannot be
// read is no failure of the command. But only the real plan can show that an apply is harmless.

// notice tells the user before the push what will follow it. It is "" if the plans run on this machine.
func (w *remoteWorkspace) notice() string {
	switch {
	case w == nil:
		return ""
	case w.WhyNoPlan != "":
		return fmt.Sprintf("The final plan cannot be checked here, because %s. This command will end with status 1, and you must review a "+
			"plan of the workspace %s in HCP Terraform before you apply.", w.WhyNoPlan, w.Remote)
	}
	return fmt.Sprintf("The final plan will run in HCP Terraform, as a saved plan of the workspace %s. This command does not apply it.", w.Remote)
}

func (w *importWriter) planRemotely(ctx context.Context, remote *remoteWorkspace) (int, error) {
	if remote.WhyNoPlan != "" {
		return w.leavePlanToUser(remote, remote.WhyNoPlan), nil
	}
	_, end := w.in.progress("Running a plan in HCP Terraform", 0)
	plan, err := remote.plan(ctx, w.out.tool)
	if end(); ctx.Err() != nil {
		return Failed, context.Cause(ctx)
	}
	if err == nil {
		_, err = w.judge(plan)
	}
	if err != nil {
		return w.leavePlanToUser(remote, strings.TrimSuffix(err.Error(), ".")), nil
	}
	return w.conclude(ctx, plan)
}

func (w *remoteWorkspace) plan(ctx context.Context, cli tfcli.CLI) (_ tfcli.ReviewedPlan, err error) {
	values, remove, err := tfcli.WriteWorkspaceValues(w.Sent.File())
	if err != nil {
		return tfcli.ReviewedPlan{}, err
	}
	defer func() { err = errors.Join(err, remove()) }()
	cli.Variables = []tfcli.Option{values}
	return cli.ReviewRemotePlan(ctx)
}

// leavePlanToUser prints the steps that remain without a plan, and returns the exit status.
func (w *importWriter) leavePlanToUser(remote *remoteWorkspace, reason string) int {
	failure := console.Printable("The plan was not checked: " + reason + ".")
	w.out.Verdict = verdict.Of(verdict.Plan{Failures: []string{failure}}, w.out.Instances)
	w.say(w.wrap(failure))
	steps := holderSteps(w.out.Result)
	if w.out.Pushed {
		steps = append(steps, w.next.retag(w.out.state)...)
	}
	if w.out.Verdict.HasOpenQuestion() {
		steps = append(steps, w.stepForQuestions())
	}
	if len(steps) == 0 && w.next.lines.PlansTakeNoVariables && !w.next.lines.InUnit() {
		w.next.preamble = "" // it is only about variables
	}
	text := "The state is stored. "
	if !w.pushes {
		text = "The import blocks are in " + w.blocksOut + ". "
	}
	text += fmt.Sprintf("Do not apply before you have reviewed a plan of the workspace %s in HCP Terraform. ", remote.Remote)
	if w.out.Predicted != nil && len(w.out.Predicted.Harms()) > 0 {
		text += "A plan on this machine shows that the apply " + strings.Join(harmsOf(w.out.Predicted.Harms()[0]), ", and ") + ". "
	}
	w.end(append(steps, advice.Do(console.Printable(text+"Start the run there, or with:"), w.next.lines.CLI("plan")))...)
	return Findings
}
