package command

import (
	"context"
	"errors"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/command/importreport"
	"github.com/tofu-estate/terraform-provider-estate/internal/command/interview"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/codefix"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/report"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/verdict"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfcli"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfstate"
)

// This file has the part of import -write that needs the providers: the search, the questions and the confirmation.

// sitting is an importWriter while its session lasts.
type sitting struct {
	*importWriter
	session *recovery.Session
	cli     tfcli.CLI
	// progress is nil while nothing may be printed.
	progress func(recovery.Progress)
	// tree is the configuration as it is on disk. That of the session may have edits that were taken back.
	tree *configuration.Tree
	// exclusions has the instances whose edits have made the plan worse.
	exclusions map[string]exclusion
}

// search implements the type of that name.
func (w *importWriter) search(ctx context.Context, o recovery.Options, out *rebuilt) (_ *report.Result, err error) {
	w.out.rebuilt, w.next = out, w.newNextSteps(w.in, out.tool, o.Owner, out.Backend)
	w.unapplied = o.Matching.Unapplied
	if err := w.in.flush(); err != nil { // the warnings so far may change the user's answers
		return nil, err
	}
	if w.kept, err = loadAnswers(o, out.Backend.Key()); err != nil {
		return nil, err
	}
	if w.blocksOut != "" {
		if removed, err := importreport.PruneBlocksFile(w.blocksOut, o.CLI); err != nil {
			return nil, err
		} else if removed > 0 {
			w.say(w.wrap("Removed " + report.Count(removed, "import block") + " from " + w.blocksOut + " that the configuration no longer needs."))
		}
	}
	s := &sitting{importWriter: w, cli: o.CLI, exclusions: map[string]exclusion{}}
	w.locate = func(address string) string { return codefix.Locate(s.tree, s.in.dir, address) }
	o.Progress = func(p recovery.Progress) {
		if s.progress != nil {
			s.progress(p)
		}
	}
	end := s.showProgress()
	defer end()
	err = recovery.InSession(ctx, o, func(ctx context.Context, session *recovery.Session) (err error) {
		s.session = session
		out.Result, err = session.Solve(ctx, w.kept.Answers())
		if end(); err != nil {
			return err
		}
		s.tree = session.Tree()
		return s.converse(ctx)
	})
	if err != nil {
		return nil, err
	}
	return out.Result, nil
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

// converse goes from the questions to the user's approval. Each prompt after the questions can lead back to them.
func (s *sitting) converse(ctx context.Context) error {
	s.sayHeadline(s.out.Result)
	s.say(s.wrap(strings.Join(s.summaryOf(s.out.Result).Scope(), " ")))
	if n := len(s.kept.Answers()); n > 0 && s.terminal == nil {
		s.say(s.wrap("Using " + report.Count(n, "answer") + " from an earlier run. To start over, delete " + s.kept.path + "."))
	}
	for {
		err := s.askAndEdit(ctx)
		if err == nil {
			err = s.confirm(ctx)
		}
		if !errors.Is(err, errGoBack) {
			return err
		}
		address, err := s.kept.GoBack()
		if err != nil {
			return err
		}
		s.say(s.wrap("Took back the answer about " + address + "."))
		if s.out.Result, err = s.solve(ctx); err != nil {
			return err
		}
	}
}

// solve matches with the present answers, and shows its progress.
func (s *sitting) solve(ctx context.Context) (*report.Result, error) {
	defer s.showProgress()()
	return s.session.Solve(ctx, s.kept.Answers())
}

func (s *sitting) ask(ctx context.Context) (err error) {
	if s.terminal == nil {
		return nil
	}
	s.out.Result, err = interview.Run(ctx, interview.Options{
		Solve: s.session.Solve, First: s.out.Result, Terminal: s.terminal, Kept: s.kept.Kept,
		Locate: s.locate,
	})
	return err
}

// confirm prints what the user should know about the result, and asks whether to push it.
func (s *sitting) confirm(ctx context.Context) (err error) {
	summary := s.summaryOf(s.out.Result)
	s.explain(summary)
	s.out.Predicted = verdict.Predict(s.out.Result)
	if s.out.state, err = tfstate.ParseFile(s.out.State); err != nil {
		return err
	}
	if s.hasStateToPush() || !s.pushes && summary.HasMatches() {
		s.warnBeforeStoring(summary)
	}
	if !s.hasStateToPush() || s.autoApprove || s.terminal == nil {
		return nil
	}
	title := "Add " + report.Count(s.countToPush(), "instance") + " to the state at " + s.out.Backend.Location + "?"
	if s.kept.hasResources {
		title += " The present state is saved first."
	}
	choice, err := s.choose(ctx, title, "Yes", "No")
	s.isApproved = choice == 0 && err == nil
	return err
}

var errGoBack = errors.New("the user wants to go back")

// choose asks a question after the interview. It returns errGoBack if the user wants to change the last answer, which is no longer
// offered once the code has been edited to match that answer.
func (s *sitting) choose(ctx context.Context, title string, options ...string) (int, error) {
	back := len(options)
	if s.kept.CanGoBack() && len(s.out.EditedFiles) == 0 {
		options = append(options, "Go back to the last question")
	}
	s.in.tell("")
	choice, err := s.terminal.Choose(ctx, title, options...)
	if err == nil && choice == back {
		err = errGoBack
	}
	return choice, err
}
