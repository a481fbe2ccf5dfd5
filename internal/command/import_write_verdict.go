package command

import (
	"context"
	"slices"
	"strings"

	"github.com/mitchellh/go-wordwrap"

	"github.com/tofu-estate/terraform-provider-estate/internal/lib/console"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/advice"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/verdict"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfcli"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfplan"
)

// This file ends import -write. The exit status, the last lines and the JSON all come from the verdict on the user's own plan.

func (w *importWriter) plan(ctx context.Context) (int, error) {
	ctx, stop := console.CatchSignals(ctx) // the plan file has secrets
	defer stop()
	if w.in.workspace != nil {
		return w.planRemotely(ctx, w.in.workspace)
	}
	_, end := w.in.progress("Running a plan", 0)
	plan, err := w.out.tool.ReviewPlan(ctx)
	end()
	if err != nil {
		return Failed, err
	}
	return w.conclude(ctx, plan)
}

// conclude judges a plan, prints the verdict and the steps that remain, and returns the exit status.
func (w *importWriter) conclude(ctx context.Context, plan tfcli.ReviewedPlan) (int, error) {
	v, err := w.judge(plan)
	if err != nil {
		return Failed, err
	}
	w.out.Plan, w.out.Verdict = &plan.PlanSummary, v
	w.describeDiagnostics(plan.PlanSummary)
	w.say(w.verdictText.Sections(v)...)
	w.say(plan.Line)
	if w.terminal != nil && !w.autoApprove {
		if err := v.Ask(func(c verdict.Change) (bool, error) { return w.accepts(ctx, c) }); err != nil {
			return Failed, err
		}
	}
	w.end(w.stepsAfter(v, plan.PlanSummary)...)
	if !v.Harmless {
		return Findings, nil
	}
	return Fine, w.kept.forget()
}

func (w *importWriter) judge(plan tfcli.ReviewedPlan) (*verdict.Verdict, error) {
	judged := verdict.Plan{Failures: diagnosticTexts(plan.Errors)}
	if len(plan.Errors) == 0 && plan.Line != tfcli.NoChanges {
		entries, err := tfplan.ParseEntries(plan.Shown)
		if err != nil {
			return nil, err
		}
		judged.Changes = w.out.ChangesOf(entries)
	}
	return verdict.Of(judged, w.out.Instances), nil
}

func (w *importWriter) accepts(ctx context.Context, c verdict.Change) (bool, error) {
	w.in.tell("")
	title := console.Printable("Accept this change? The apply " + strings.Join(harmsOf(c), ", and ") + ".")
	choice, err := w.terminal.Choose(ctx, title, "No", "Yes, accept it")
	return choice == 1, err
}

// harmsOf returns the texts of a change's harmful effects.
func harmsOf(c verdict.Change) (texts []string) {
	for _, e := range c.Effects {
		if e.Kind.IsHarmful() {
			texts = append(texts, e.Text)
		}
	}
	return texts
}

// hint implements the field of that name in importreport.VerdictText.
func (w *importWriter) hint(address, argument string) (position, text string) {
	for _, f := range w.out.Differences {
		if f.Address == address && f.Argument == argument && f.File != "" {
			return f.Position(), f.Advice
		}
	}
	if w.locate == nil {
		return "", ""
	}
	return w.locate(address), ""
}

func diagnosticTexts(all []tfcli.PlanDiagnostic) (out []string) {
	for _, d := range all {
		out = append(out, d.String())
	}
	return slices.Compact(out)
}

func (w *importWriter) describeDiagnostics(plan tfcli.PlanSummary) {
	list := func(heading string, entries []string) {
		for n, entry := range entries {
			entries[n] = "  " + strings.ReplaceAll(wordwrap.WrapString(entry, width-4), "\n", "\n    ")
		}
		if len(entries) > 0 {
			w.say(console.Printable(heading + "\n" + strings.Join(abridge(entries, 2), "\n")))
		}
	}
	var warnings []string
	for _, d := range plan.Warnings {
		warnings = append(warnings, d.Summary)
	}
	list("The plan has these warnings:", slices.Compact(slices.Sorted(slices.Values(warnings))))
	list("The plan FAILS:", diagnosticTexts(plan.Errors))
}

func (w *importWriter) stepsAfter(v *verdict.Verdict, plan tfcli.PlanSummary) []advice.Step {
	steps := holderSteps(w.out.Result)
	if w.out.Pushed {
		steps = append(steps, w.next.retag(w.out.state)...)
	}
	switch {
	case slices.ContainsFunc(plan.Errors, showsNoWrapper):
		return append(steps, advice.Do("The provider block has an estate, but the wrapper around hashicorp/aws is not installed here. Install "+
			"the wrapper, and run the command again:", w.next.lines.Setup("-install-only -write"), w.again()))
	case !v.Harmless && len(w.out.Moves) > 0:
		return append(steps, w.next.stepForMoves(w.out.rebuilt)...)
	case v.HasOpenQuestion():
		return append(steps, w.stepForQuestions())
	case len(v.Failures) > 0:
		return append(steps, advice.Do("Do not apply yet. Correct the errors, and run the command again:", w.again()))
	case !v.Harmless:
		return append(steps, w.stepForHarms(v))
	case w.blocksOut != "" && len(plan.Import) > 0:
		return append(steps, advice.Do("Review the plan. Then commit "+w.blocksOut+", and apply it as you apply any other change.", w.next.lines.CLI("plan")))
	case plan.Line != tfcli.NoChanges:
		return append(steps, advice.Do("Review the changes, and apply them:", w.next.lines.CLI("apply")))
	}
	return steps
}

// stepForHarms repeats the worst harms, because a user may read only the last lines.
func (w *importWriter) stepForHarms(v *verdict.Verdict) advice.Step {
	const maxRepeated = 5
	var harms []string
	for _, c := range v.Harms() {
		harms = append(harms, harmsOf(c)...)
	}
	text := "Do not apply yet. The apply " + strings.Join(harms[:min(len(harms), maxRepeated)], ". The apply ") + ". "
	if len(harms) > maxRepeated {
		text += "The list above has further harmful changes. "
	}
	text += "Prevent each harmful change as described above, and run the command again. "
	if w.blocksOut != "" {
		text += "Without -blocks-out, the command also restores the arguments that an import block cannot. "
	}
	text += "If you want such a change, accept it when the command asks, which it does only in a terminal:"
	return advice.Do(console.Printable(text), w.next.lines.Again(without(w.next.typed, "json", "auto-approve")))
}

// showsNoWrapper reports whether hashicorp/aws has rejected the argument that only the wrapper knows.
func showsNoWrapper(d tfcli.PlanDiagnostic) bool {
	return strings.Contains(d.Detail, `An argument named "`+ownership.EstateArgument+`" is not expected`)
}
