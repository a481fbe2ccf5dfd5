package command

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/command/importreport"
	"github.com/tofu-estate/terraform-provider-estate/internal/command/interview"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/codefix"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/problem"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/report"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/addrs"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfcli"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfstate"
)

// This file has the part of import -write that needs the providers: the search, the questions and the edits of the code.

// maxEditRounds limits the offers of a diff. An edit can show further differences, as when a resource is no longer replaced.
const maxEditRounds = 4

// sitting is an importWriter while its session lasts.
type sitting struct {
	*importWriter
	session *recovery.Session
	cli     tfcli.CLI
	// progress is nil while nothing may be printed.
	progress func(recovery.Progress)
	result   *report.Result
}

// search implements the type of that name.
func (w *importWriter) search(ctx context.Context, o recovery.Options, out *rebuilt) (_ *report.Result, err error) {
	w.out.rebuilt = out
	if w.kept, err = loadAnswers(o, out.Backend.Location); err != nil {
		return nil, err
	}
	if w.blocksOut != "" {
		if removed, err := importreport.PruneBlocksFile(w.blocksOut, o.CLI); err != nil {
			return nil, err
		} else if removed > 0 {
			w.say(w.wrap("Removed " + report.Count(removed, "import block") + " from " + w.blocksOut + " that the configuration no longer needs."))
		}
	}
	s := &sitting{importWriter: w, cli: o.CLI}
	o.Progress = func(p recovery.Progress) {
		if s.progress != nil {
			s.progress(p)
		}
	}
	end := s.showProgress()
	defer end()
	err = recovery.InSession(ctx, o, func(ctx context.Context, session *recovery.Session) (err error) {
		s.session = session
		s.result, err = session.Solve(ctx, w.kept.Answers())
		if end(); err != nil {
			return err
		}
		return s.converse(ctx)
	})
	if err != nil {
		return nil, err
	}
	return s.result, nil
}

// showProgress shows the steps of the session until end is called, which may be repeated.
func (s *sitting) showProgress() (end func()) {
	progress, stop := s.in.rebuildProgress()
	s.progress = progress
	isShown := true
	return func() {
		if isShown {
			isShown, s.progress = false, nil
			stop()
		}
	}
}

// converse asks the questions and offers the diff, until neither has anything new.
func (s *sitting) converse(ctx context.Context) error {
	s.say(s.wrap(strings.Join(s.summaryOf(s.result).Scope(), " ")))
	if n := len(s.kept.Answers()); n > 0 && s.terminal == nil {
		s.say(s.wrap("Using " + report.Count(n, "answer") + " from an earlier run. To start over, delete " + s.kept.path + "."))
	}
	s.sayHeadline(s.result)
	scope := codefix.All
	for round := 0; ; round++ {
		if err := s.ask(ctx); err != nil {
			return err
		}
		s.sayHeadline(s.result)
		proposal := codefix.Propose(s.session.Tree(), s.in.dir, s.result, s.cli.Variables...)
		s.out.Differences = proposal.Findings
		s.say(proposal.Describe(s.width()))
		if s.terminal == nil || proposal.Count(scope) == 0 || round == maxEditRounds {
			return nil
		}
		isAccepted, err := s.offer(ctx, proposal, &scope)
		if isAccepted {
			isAccepted, err = s.edit(ctx, proposal, scope)
		}
		if err != nil || !isAccepted {
			return err
		}
	}
}

func (s *sitting) ask(ctx context.Context) (err error) {
	if s.terminal == nil {
		return nil
	}
	s.result, err = interview.Run(ctx, interview.Options{
		Solve: s.session.Solve, First: s.result, Terminal: s.terminal, Kept: s.kept.Kept,
		Locate: func(address string) string { return codefix.Locate(s.session.Tree(), s.in.dir, address) },
	})
	return err
}

// offer shows the diff, and narrows the scope if the user wants only the edits that prevent a replacement.
func (s *sitting) offer(ctx context.Context, p *codefix.Proposal, scope *codefix.Scope) (isAccepted bool, err error) {
	s.say(s.colorDiff(strings.TrimRight(p.Diff(*scope), "\n")))
	s.in.tell("")
	options := []string{"Yes, apply the diff", "No, leave the code as it is"}
	if n := p.Count(codefix.Replacements); n > 0 && n < p.Count(*scope) {
		options = slices.Insert(options, 1, "Only what prevents a replacement ("+report.Count(n, "value")+")")
	}
	choice, err := s.terminal.Choose(ctx, "Change the code to match AWS?", options...)
	if err != nil || choice == len(options)-1 {
		return false, err
	}
	if choice == 1 {
		*scope = codefix.Replacements
	}
	return true, nil
}

// edit changes the files, and matches again. It takes the edits back if they have made anything worse.
func (s *sitting) edit(ctx context.Context, p *codefix.Proposal, scope codefix.Scope) (isEdited bool, err error) {
	files, undo, err := p.Apply(scope)
	if err != nil {
		return false, fmt.Errorf("the code and the state were not changed: %w; run the command again", err)
	}
	earlier := s.out.EditedFiles
	s.out.EditedFiles = slices.Compact(slices.Sorted(slices.Values(slices.Concat(earlier, files))))
	end := s.showProgress()
	result, err := s.session.Solve(ctx, s.kept.Answers())
	if end(); ctx.Err() != nil {
		return false, interview.ErrInterrupted
	}
	if err == nil {
		err = worsening(s.result, result)
	}
	if err == nil {
		s.result = result
		s.say(s.wrap("Changed " + problem.List(files) + "."))
		return true, nil
	}
	if failure := undo(); failure != nil {
		return false, errors.Join(err, fmt.Errorf("taking back the edits of %s: %w", problem.List(files), failure))
	}
	s.out.EditedFiles = earlier
	s.say(s.wrap("The diff was taken back, and the code is as it was. Make the changes that you want by hand. With the diff, " + err.Error()))
	return false, nil
}

// worsening returns an error if an edit has made the plan fail, or has cost an instance its resource.
func worsening(before, after *report.Result) error {
	if before.NextPlan != nil && after.NextPlan != nil && len(after.NextPlan.Errors) > len(before.NextPlan.Errors) {
		return fmt.Errorf("the plan fails: %s", strings.Join(after.NextPlan.Distinct, " "))
	}
	now := map[string]report.Instance{}
	for _, i := range after.Instances {
		now[i.Address] = i
	}
	for _, i := range before.Instances {
		switch edited, isDeclared := now[i.Address]; {
		case i.Standing() == report.Found && (!isDeclared || edited.Standing() != report.Found || edited.ID != i.ID):
			return fmt.Errorf("%s would no longer have the resource that was found for it", i.Address)
		case i.Standing() == report.Found || isKept(i):
			if i.Action != report.Replace && edited.Action == report.Replace || i.Action != report.Destroy && edited.Action == report.Destroy {
				return fmt.Errorf("an apply would %s %s", edited.Action, i.Address)
			}
		}
	}
	return nil
}

// keptAnswers are the answers for one backend and workspace. They are in the data directory, which is not committed.
type keptAnswers struct {
	*interview.Kept
	path string
	// deployment is a digest of what selects the deployment, apart from the backend.
	deployment string
}

func loadAnswers(o recovery.Options, location string) (_ *keptAnswers, err error) {
	selectors := slices.DeleteFunc(os.Environ(), func(variable string) bool {
		name, _, _ := strings.Cut(variable, "=")
		return !strings.HasPrefix(name, "TF_VAR_") && !slices.Contains([]string{"AWS_PROFILE", "AWS_REGION", "AWS_DEFAULT_REGION"}, name)
	})
	slices.Sort(selectors)
	k := &keptAnswers{
		path:       filepath.Join(tfcli.DataDir(o.CLI.Dir), "estate", "answers-"+digest(location, o.Location.ID)+".json"),
		deployment: digest(selectors, o.CLI.Variables),
	}
	state, err := tfstate.OrEmpty(tfstate.Parse(o.Prior))
	if err != nil {
		return nil, err
	}
	k.Kept, err = interview.Load(k.path, k.scope(slices.ContainsFunc(state.Objects, func(o tfstate.Object) bool { return o.Mode == addrs.Managed })))
	return k, err
}

func digest(parts ...any) string {
	return fmt.Sprintf("%.8x", sha256.Sum256(fmt.Appendf(nil, "%q", parts)))
}

// scope changes when the state is lost, because an instance that was new before may have a resource by then.
func (k *keptAnswers) scope(hasResources bool) string {
	return fmt.Sprintf("%s %t", k.deployment, hasResources)
}

func (k *keptAnswers) afterPush() error { return k.Rescope(k.scope(true)) }

// forget is for a finished import, after which an apply creates the instances that the user has called new.
func (k *keptAnswers) forget() error {
	if err := os.Remove(k.path); !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	return nil
}
