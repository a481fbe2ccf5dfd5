package command

import (
	"slices"

	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/advice"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/report"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/verdict"
)

// This file has the end of import's text: the warnings that prevent harm, and one next step. That step may ask questions in a
// terminal, so the JSON has the steps of import_steps.go instead, which a script can run.

func ownershipNote(result *report.Result) string {
	checked := "the variables, the workspace and the account"
	if places := whereSearched(result, "the account"); places != "the account" {
		checked = places + ", the variables and the workspace"
	}
	return "A name does not prove ownership. Check that " + checked + " are those of this " +
		"deployment. If another configuration may manage some of these resources, add -exclude-state with its \"state pull\" output."
}

// ending returns the text that follows the summary.
func (s importSteps) ending() string {
	var notes []string
	if s.report.HasMatches() || s.report.HasChoices() {
		note := ownershipNote(s.out.Result)
		if s.saved {
			note += " Before you change those options, delete the blocks in " + s.blocks + ", because an import block overrides an exclusion."
		}
		notes = append(notes, note)
	}
	for _, holder := range s.out.Holders {
		notes = append(notes, letGo(holder))
	}
	if s.out.File != "" && s.needsRepair() {
		return s.describeSteps(s.out, nil, s.out.Steps)
	}
	warnings, steps := s.next()
	return s.describeSteps(s.out, append(notes, warnings...), steps)
}

// next returns at most one step, and what the user must know before it.
func (s importSteps) next() (warnings []string, steps []advice.Step) {
	counts := report.Tally(s.out.Instances)
	isAsked := func(i report.Instance) bool { return i.Standing() == report.NeedsDecision && !i.IsNamed }
	switch hasQuestions := slices.ContainsFunc(s.out.Instances, isAsked) || len(s.report.Decisions) > 0; {
	case s.file == "" && s.isUnusable():
		return []string{"Do not apply import blocks to what the backend holds."},
			s.write("Run this, which prints how to repair the backend and put the resources into its state:")
	case len(s.out.Moves) > 0:
		return nil, s.list(s.stepForMoves(s.out))
	case s.report.NeedsState():
		return []string{"Do not apply the import blocks, because they cannot restore all of these instances."},
			s.write(s.writeText(hasQuestions))
	case s.out.File != "" && !hasQuestions:
		return nil, s.pushAtOnce(s.out, s.out.Matched() && s.out.Complete())
	case hasQuestions:
		return s.whileUndecided(), s.write(s.writeText(true))
	case s.out.Matched() && counts[report.Found] == 0:
		return nil, nil
	case counts[report.Found]+counts[report.NeedsDecision]+counts[report.NotChecked] == 0:
		return s.checks(), s.list(nil, advice.Do("Nothing was found. Check "+whereSearched(s.out.Result, "the account, the region")+", the "+
			"workspace and the variables. If they are right and the resources are new, review the plan that creates them:", s.lines.CLI("plan")))
	}
	harm := describeHarm(s.out.Result)
	if s.file == "" && s.out.Matched() && harm == "" && (s.saved || !s.report.HasNewBlocks()) {
		return s.checks(), s.list(nil, advice.Do("Review the plan, and apply it. Then you can delete the import blocks.", s.lines.CLI("plan")))
	}
	return harmWarning(harm), s.write(s.writeText(false))
}

// checks returns what the user must find out about the backend before an apply.
func (s importSteps) checks() (texts []string) {
	for _, check := range s.stored.Checks() {
		texts = append(texts, check.Text)
	}
	return texts
}

// whileUndecided returns what an apply would do before the questions are answered.
func (s importSteps) whileUndecided() []string {
	decided := *s.out.Result
	decided.Instances = slices.DeleteFunc(slices.Clone(decided.Instances), func(i report.Instance) bool {
		return i.Standing() == report.NeedsDecision
	})
	return append([]string{"Do not apply while an instance needs a decision, because the apply may duplicate its resource."},
		harmWarning(describeHarm(&decided))...)
}

// harmWarning returns a paragraph for the result of describeHarm, or none.
func harmWarning(harm string) []string {
	if harm == "" {
		return nil
	}
	return []string{"If you apply this result as it is: " + harm}
}

// writeText says what import -write does next.
func (s importSteps) writeText(hasQuestions bool) string {
	differs := "shows where the code differs from " + report.Services(searchedTypes(s.out.Result))
	text := "Run this command. It " + differs + ", and asks before it adds the found resources to the state."
	if hasQuestions {
		text = "Run this command in a terminal. It asks the open questions, " + differs + ", and asks before it adds the resources to the state."
	}
	if slices.ContainsFunc(s.out.Instances, func(i report.Instance) bool { return i.IsNamed && verdict.IsOpenQuestion(i) }) {
		text = "First deal with the instances of other providers that are listed above, about which no question is asked. " + text
	}
	if s.saved && s.file == "" {
		text += " The blocks in " + s.blocks + " can stay where they are."
	}
	switch {
	case !s.report.HasChoices() || s.report.NeedsState():
	case s.saved:
		text += " To answer by hand instead, uncomment the right blocks in " + s.blocks + " and repeat your last command, always with >>."
	case s.file != "":
		text += " To answer by hand instead, copy the right blocks into the configuration, uncomment them, and repeat your last command."
	}
	return text
}
