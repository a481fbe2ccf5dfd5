package command

import (
	"slices"
	"strings"

	"github.com/mitchellh/go-wordwrap"

	"github.com/tofu-estate/terraform-provider-estate/internal/command/importreport"
	"github.com/tofu-estate/terraform-provider-estate/internal/lib/console"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/advice"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/match"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/problem"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/report"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/verdict"
)

// This file has what import -write prints between its prompts.

// width is that of the tables, which use a wide terminal.
func (w *importWriter) width() int {
	if w.terminal == nil {
		return width
	}
	return max(w.terminal.Width(), width)
}

func (w *importWriter) wrap(text string) string {
	return console.Printable(wordwrap.WrapString(text, width))
}

// say prints paragraphs with an empty line between them. It leaves out empty ones.
func (w *importWriter) say(paragraphs ...string) {
	for _, text := range paragraphs {
		if text == "" {
			continue
		}
		if w.hasPrinted {
			w.in.tell("")
		}
		w.hasPrinted = true
		w.in.tell(text)
	}
}

func (w *importWriter) summaryOf(result *report.Result) *importreport.Report {
	summary := importreport.New(result, w.pushes)
	summary.StateLocation = w.out.Backend.Location
	return summary
}

// sayHeadline prints the counts, unless they are the same as before.
func (w *importWriter) sayHeadline(result *report.Result) {
	if text := headline(w.summaryOf(result).Headline(), result.Instances); text != w.headline {
		w.headline = text
		w.say(text)
	}
}

func (w *importWriter) colorDiff(diff string) string {
	if !w.terminal.HasColor() {
		return diff
	}
	lines := strings.Split(diff, "\n")
	for n, line := range lines {
		if color := map[string]string{"+": "32", "-": "31"}[line[:min(len(line), 1)]]; color != "" {
			lines[n] = "\x1b[" + color + "m" + line + "\x1b[0m"
		}
	}
	return strings.Join(lines, "\n")
}

// explain prints what is not simply found. The differences from the code have been printed before.
func (w *importWriter) explain(r *importreport.Report) {
	followers, folded := r.Followers()
	// A replacement for a difference is among those.
	others := slices.DeleteFunc(r.Others(), func(i report.Instance) bool { return i.Cause == problem.Mismatch && i.Match != nil })
	lost := slices.DeleteFunc(slices.Clone(others), func(i report.Instance) bool { return i.Outcome != problem.Missing })
	fixes := explainInstances(lost, func(i report.Instance) bool { return len(i.Steps) > 0 }, followers, folded, w.next.lines)
	for _, text := range slices.Concat(r.Remaining(), underHeading("Also not checked. An apply creates these anew:", fixes), r.Withheld(followers),
		explainRest(others, followers, folded, w.next.lines), report.DescribeAssumed(r.Instances),
		describeWarnings(r.Result)) {
		w.say(console.Printable(w.next.names.Fill(text)))
	}
}

// warnBeforeStoring prints what the user should know before they confirm.
func (w *importWriter) warnBeforeStoring(r *importreport.Report) {
	if w.out.isStateGiven && w.pushes {
		w.say(w.wrap("The backend does not have the state that you gave, so the push includes the instances of that state."))
	}
	w.say(w.verdictText.Sections(w.out.Predicted)...)
	isByName := func(i report.Instance) bool {
		return i.Match != nil && i.Match.IsSettled() && i.ID != "" && !i.HasEstateTag && i.Method != match.ByImport
	}
	if slices.ContainsFunc(r.Instances, isByName) {
		w.say(w.wrap("A name does not prove ownership. If another configuration may manage some of these resources, name its state " +
			"with -exclude-state."))
	}
	for _, step := range holderSteps(r.Result) {
		w.say(w.wrap(step.Text))
	}
	w.say(w.wrap(w.in.workspace.notice()))
}

func holderSteps(result *report.Result) (steps []advice.Step) {
	for _, holder := range result.Holders {
		steps = append(steps, advice.Do(letGo(holder)))
	}
	return steps
}

// end prints the steps that remain.
func (w *importWriter) end(steps ...advice.Step) {
	if w.out.Steps = []advice.Step{}; len(steps) > 0 {
		next := w.next
		if next.preamble != "" { // the step itself matters more
			next.preamble, steps[0].Text = "", steps[0].Text+" ("+strings.TrimSpace(next.preamble)+")"
		}
		w.out.Steps = next.list(steps)
		w.in.tell(formatSteps(w.out.Steps))
	}
}

func (w *importWriter) again() string { return w.next.lines.Again(w.next.typed) }

// stepForQuestions is for a run that leaves a question open.
func (w *importWriter) stepForQuestions() advice.Step {
	const text = "Do not apply yet, because an apply could duplicate or replace a resource. "
	canBeAsked := func(i report.Instance) bool {
		return verdict.IsOpenQuestion(i) && !i.Match.IsSettled() && !i.IsNamed
	}
	switch {
	case !slices.ContainsFunc(w.out.Instances, canBeAsked):
		return advice.Do(text+"Deal with the instances that are listed above, and then run the command again:", w.again())
	case w.terminal == nil:
		return advice.Do(text+"Answer the open questions in a terminal:", w.next.lines.Again(without(w.next.typed, "json", "auto-approve")))
	}
	return advice.Do(text+"When you can answer the open questions, run the command again:", w.again())
}

// afterNothingFound reports whether the user has confirmed that nothing exists. Otherwise it prints the step that remains.
func (w *importWriter) afterNothingFound() (isConfirmed bool) {
	switch {
	case hasOpenQuestion(w.out.Result):
		w.end(w.stepForQuestions())
	case slices.ContainsFunc(w.out.Instances, func(i report.Instance) bool { return i.Match != nil && i.Match.Answered }):
		return true
	default:
		w.end(advice.Do("Nothing was found, so nothing was written. If the resources exist, check "+whereSearched(w.out.Result, awsPlaces)+
			", the workspace and the variables, and run the command again:", w.again()))
	}
	return false
}

func (w *importWriter) stepAfterNoApproval(added string) advice.Step {
	if w.terminal != nil {
		return advice.Do("When you are ready, run the command again. It keeps your answers.", w.again())
	}
	if hasOpenQuestion(w.out.Result) {
		return w.stepForQuestions()
	}
	return advice.Do("There is no terminal to confirm in. To add "+added+" to the state:", w.next.lines.Again(w.next.typed, "-auto-approve"))
}
