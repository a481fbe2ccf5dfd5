package interview

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"

	"github.com/tofu-estate/terraform-provider-estate/internal/command/importreport"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/report"
)

// Options are the parts of an interview.
type Options struct {
	// Solve matches with some answers. It must print nothing, because it also runs while a prompt is shown. Calls never overlap,
	// and none is running when Run returns.
	Solve func(context.Context, recovery.Answers) (*report.Result, error)
	// First is the result for the kept answers.
	First    *report.Result
	Terminal *Terminal
	Kept     *Kept
	// Locate returns the file and line of an instance's block, such as "main.tf:23", or "". It is never called during Solve.
	Locate func(address string) string
}

// prompter is what an interview needs of a terminal.
type prompter interface {
	canvas() canvas
	menu(ctx context.Context, m menu) (int, error)
	// input returns a line of text, or "" if the user wants to go back.
	input(ctx context.Context, lines []string) (string, error)
	print(lines []string)
	// wait shows a text until done is closed.
	wait(text string, done <-chan struct{})
}

type interview struct {
	prompter prompter
	kept     *Kept
	solver   solver
	// solutions are those that questions came from, so that going back needs no matching.
	solutions []*solution
	// refusals has the reason why the last answer about an instance was not taken.
	refusals map[string]string
	// focus is the instance to ask about next, if it is ready.
	focus      string
	hasPrinted bool
}

// Run asks until only skipped questions are left, and those that wait for them. It returns the result for the final answers. A later
// call with the same Kept does not repeat the skipped questions. The error is ErrInterrupted after Ctrl-C or when ctx ends.
func Run(ctx context.Context, o Options) (*report.Result, error) { return run(ctx, o, o.Terminal) }

func run(ctx context.Context, o Options, p prompter) (*report.Result, error) {
	v := &interview{prompter: p, kept: o.Kept, solver: solver{options: o}, refusals: map[string]string{}}
	defer v.stopSolving()
	v.announce()
	if err := v.adopt(newSolution(o, v.kept.Answers(), o.First)); err != nil {
		return nil, err
	}
	for {
		answers := v.kept.Answers()
		base := v.closest(answers)
		var ready []importreport.Question
		if base != nil {
			ready = base.ready(answers, v.kept.has)
		}
		var err error
		switch {
		case len(ready) > 0:
			if expected := base.expected(answers, ready); !v.isSolved(expected) {
				v.solver.start(ctx, expected)
			}
			at := slices.IndexFunc(ready, func(q importreport.Question) bool { return q.Address == v.focus })
			err = v.ask(ctx, base, ready[max(at, 0)])
		case v.isSolved(answers):
			for _, address := range slices.Sorted(maps.Keys(v.refusals)) {
				v.note(address + ": " + v.refusals[address])
			}
			return base.result, nil
		default:
			err = v.solve(ctx, answers, "Matching with your answers")
		}
		if ctx.Err() != nil {
			return nil, ErrInterrupted
		} else if err != nil {
			return nil, err
		}
	}
}

// announce shows the answers of an earlier run, because nothing else would remind the user of a wrong one.
func (v *interview) announce() {
	const maxShown = 10
	steps := v.kept.steps
	if !v.kept.isAnnounced && len(steps) > 0 {
		v.note(fmt.Sprintf("Using %s from an earlier run. To start over, delete %s.", report.Count(len(steps), "answer"), v.kept.path))
		for _, s := range steps[max(0, len(steps)-maxShown):] {
			v.print(v.prompter.canvas().outcome("  ", s))
		}
	}
	v.kept.isAnnounced = true
}

// print sets the first lines apart from the output before the interview.
func (v *interview) print(lines []string) {
	if !v.hasPrinted {
		v.hasPrinted, lines = true, append([]string{""}, lines...)
	}
	v.prompter.print(lines)
}

func (v *interview) note(text string) { v.print(v.prompter.canvas().wrap("", text)) }

// closest returns the solution that has the most of some answers and no other, or nil.
func (v *interview) closest(answers recovery.Answers) (best *solution) {
	for _, s := range v.solutions {
		if includes(answers, s.answers) && (best == nil || len(s.answers) >= len(best.answers)) {
			best = s
		}
	}
	return best
}

func (v *interview) isSolved(answers recovery.Answers) bool {
	s := v.closest(answers)
	return s != nil && len(s.answers) == len(answers)
}

func (v *interview) solve(ctx context.Context, answers recovery.Answers, activity string) error {
	a := v.solver.start(ctx, answers)
	v.prompter.wait(activity, a.done)
	if a.err != nil {
		return a.err
	}
	return v.adopt(a.solution)
}

// adopt takes a solution for the present answers, unless it rejects some of them. Those are dropped, so that they are asked again.
func (v *interview) adopt(s *solution) error {
	isRefused := false
	for _, i := range s.result.Instances {
		a, isAnswered := s.answers[i.Address]
		if !isAnswered || i.Match == nil || i.Match.Refusal == "" {
			continue
		}
		if !isRefused {
			isRefused, v.focus = true, i.Address
		}
		v.refusals[i.Address] = notTaken(a.ID, i.Match.Refusal)
		v.note("The answer about " + i.Address + " was not taken.")
		if err := v.kept.drop(i.Address); err != nil {
			return err
		}
	}
	if !isRefused {
		v.solutions = append(v.solutions, s)
	}
	return nil
}

func notTaken(id, reason string) string {
	return cmp.Or(id, "That resource") + " cannot be used. " + reason
}

func (v *interview) stopSolving() {
	if a := v.solver.last; a != nil {
		a.cancel()
		v.prompter.wait("Finishing the current plan", a.done)
	}
}

// goBack takes back the last answer or skip.
func (v *interview) goBack() (err error) {
	v.focus, err = v.kept.GoBack()
	v.note("Took back the answer about " + v.focus + ".")
	return err
}
