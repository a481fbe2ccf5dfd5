package command

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/command/interview"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/codefix"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/problem"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/report"
)

// This file offers the diff of import -write, and keeps only the edits that do no harm.

const (
	// maxOffers limits the offers of a diff. An edit can show further differences, as when a resource is no longer replaced.
	maxOffers = 4
	// maxAttempts limits the matches that check one accepted diff.
	maxAttempts = 5
)

// exclusion is how many of an instance's edits are left out of the diff.
type exclusion struct {
	level level
	// failures are the errors that the edits have caused.
	failures string
}

type level int

const (
	noEdit level = iota
	// editsInFailures are those of the arguments that the failures name.
	editsInFailures
	editsOfUpdates
	allEdits
)

// askAndEdit asks the questions and offers the diff, until neither has anything new.
func (s *sitting) askAndEdit(ctx context.Context) error {
	scope := codefix.All
	for offers := 0; ; offers++ {
		if err := s.ask(ctx); err != nil {
			return err
		}
		s.sayHeadline(s.out.Result)
		differences := s.propose(s.out.Result)
		s.out.Differences = differences.Findings
		s.say(differences.DescribeReplacements(s.width()))
		if s.terminal == nil || offers == maxOffers {
			return nil
		}
		edits := s.propose(withoutExcluded(s.out.Result, s.exclusions))
		if edits.Count(scope) == 0 {
			return nil
		}
		s.say(differences.DescribeUpdates(s.width()))
		isAccepted, err := s.offer(ctx, edits, &scope)
		if isAccepted {
			isAccepted, err = s.edit(ctx, edits, scope)
		}
		if err != nil || !isAccepted {
			return err
		}
	}
}

func (s *sitting) propose(result *report.Result) *codefix.Proposal {
	return codefix.Propose(s.tree, s.in.dir, result, s.cli.Variables...)
}

// offer shows the diff, and narrows the scope if the user wants only the edits that prevent a replacement.
func (s *sitting) offer(ctx context.Context, p *codefix.Proposal, scope *codefix.Scope) (isAccepted bool, err error) {
	s.say(s.colorDiff(strings.TrimRight(p.Diff(*scope), "\n")))
	options := []string{"Yes, apply the diff", "No, leave the code as it is"}
	if n := p.Count(codefix.Replacements); n > 0 && n < p.Count(*scope) {
		options = slices.Insert(options, 1, "Only what prevents a replacement ("+report.Count(n, "value")+")")
	}
	choice, err := s.choose(ctx, "Change the code to match "+p.Services(*scope)+"?", options...)
	if err != nil || choice == len(options)-1 {
		return false, err
	}
	if choice == 1 {
		*scope = codefix.Replacements
	}
	return true, nil
}

// edit changes the files, and matches again. If that harms an instance, it takes the edits back, and tries with fewer of them.
func (s *sitting) edit(ctx context.Context, p *codefix.Proposal, scope codefix.Scope) (isEdited bool, err error) {
	earlier := s.out.EditedFiles
	for attempt := 0; attempt < maxAttempts && p.Count(scope) > 0; attempt++ {
		files, undo, err := p.Apply(scope)
		if err != nil {
			return false, fmt.Errorf("the diff was not applied, and the state was not changed: %w; run the command again", err)
		}
		s.out.EditedFiles = slices.Compact(slices.Sorted(slices.Values(slices.Concat(earlier, files))))
		result, failure := s.solve(ctx)
		if ctx.Err() != nil {
			return false, interview.ErrInterrupted
		}
		var harmed []string
		if failure == nil {
			harmed, failure = harmOfEdit(s.out.Result, result)
		}
		if failure == nil {
			s.out.Result, s.tree = result, s.session.Tree()
			s.say(s.wrap("Changed " + problem.List(files) + "."))
			return true, nil
		}
		if err := undo(); err != nil {
			return false, errors.Join(failure, fmt.Errorf("taking back the edits of %s: %w", problem.List(files), err))
		}
		s.out.EditedFiles = earlier
		before := p.Count(scope)
		p = s.proposeFewer(p, scope, harmed, failure)
		s.say(s.wrap("Left " + report.Count(before-p.Count(scope), "edit") + " out of the diff, because otherwise " + failure.Error()))
	}
	s.say("The code is as it was before the diff.")
	return false, nil
}

// proposeFewer returns fewer edits than p has. Of the harmed instances, it first gives up the edits that the failure names, then those
// that prevent no replacement, and then all. If that leaves as many, it does the same for all instances.
func (s *sitting) proposeFewer(p *codefix.Proposal, scope codefix.Scope, harmed []string, failure error) *codefix.Proposal {
	var all []string
	for _, f := range p.Findings {
		all = append(all, f.Address)
	}
	for _, addresses := range [][]string{harmed, all} {
		for _, l := range []level{editsInFailures, editsOfUpdates, allEdits} {
			exclusions := maps.Clone(s.exclusions)
			for _, address := range addresses {
				exclusions[address] = exclusion{max(exclusions[address].level, l), s.exclusions[address].failures + " " + failure.Error()}
			}
			if fewer := s.propose(withoutExcluded(s.out.Result, exclusions)); fewer.Count(scope) < p.Count(scope) {
				s.exclusions = exclusions
				return fewer
			}
		}
	}
	return &codefix.Proposal{}
}

// withoutExcluded returns a result without the differences that must not be edited.
func withoutExcluded(result *report.Result, exclusions map[string]exclusion) *report.Result {
	out := *result
	out.Instances = slices.Clone(result.Instances)
	for n, i := range out.Instances {
		if e := exclusions[i.Address]; e.level != noEdit {
			out.Instances[n].Values = e.remaining(i.Values)
		}
	}
	return &out
}

var identifier = regexp.MustCompile(`\w+`)

func (e exclusion) remaining(all []report.Difference) (out []report.Difference) {
	named := identifier.FindAllString(e.failures, -1)
	isNamed := func(path string) bool { return slices.Contains(named, path[strings.LastIndex(path, ".")+1:]) }
	for _, d := range all {
		isLeftOut := len(d.Parts) == 0 && isNamed(d.Argument)
		if len(d.Parts) > 0 {
			d.Parts = slices.DeleteFunc(slices.Clone(d.Parts), func(p report.Part) bool { return isNamed(p.Path) })
			isLeftOut = len(d.Parts) == 0
		}
		if !isLeftOut && e.level != allEdits && (e.level != editsOfUpdates || d.Replaces) {
			out = append(out, d)
		}
	}
	return out
}

// harmOfEdit returns an error if an edit has made the plan fail, or has cost an instance its resource. harmed are the instances that
// show it. The error continues a sentence.
func harmOfEdit(before, after *report.Result) (harmed []string, err error) {
	now := map[string]report.Instance{}
	for _, i := range after.Instances {
		now[i.Address] = i
	}
	note := func(i report.Instance, format string, args ...any) {
		if harmed = append(harmed, i.Address); err == nil {
			err = fmt.Errorf(format, args...)
		}
	}
	if failures := newFailures(before.NextPlan, after.NextPlan); len(failures) > 0 {
		err = errors.New("the plan fails: " + strings.Join(failures, "\n"))
		for _, i := range before.Instances {
			if now[i.Address].Action == report.Fail {
				harmed = append(harmed, i.Address)
			}
		}
		return harmed, err
	}
	for _, i := range before.Instances {
		switch edited, isFound := now[i.Address], i.Standing() == report.Found; {
		case isFound && (edited.Address == "" || edited.Standing() != report.Found || edited.ID != i.ID):
			note(i, "%s would no longer have the resource that was found for it.", i.Address)
		case (isFound || isKept(i)) && edited.Action != i.Action && (edited.Action == report.Replace || edited.Action == report.Destroy):
			note(i, "an apply would %s %s.", edited.Action, i.Address)
		}
	}
	return harmed, err
}

// newFailures returns the errors of a plan if it has more than an earlier one. An edit moves the lines that they name.
func newFailures(before, after *report.NextPlan) []string {
	switch {
	case before == nil:
		return nil
	case after == nil:
		return []string{"It could not be run."}
	case len(after.Errors) > len(before.Errors):
		return after.Distinct
	}
	return nil
}
