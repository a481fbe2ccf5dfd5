package command

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/tofu-estate/terraform-provider-estate/internal/command/importreport"
	"github.com/tofu-estate/terraform-provider-estate/internal/command/interview"
	"github.com/tofu-estate/terraform-provider-estate/internal/lib/console"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/advice"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/diagnostics"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/codefix"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/problem"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/report"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/verdict"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfcli"
)

// This file is import -write: it searches and asks, stores what was found, and ends with the user's plan.

// writeOptions are the options with which import changes the state or the files.
type writeOptions struct {
	write, autoApprove bool
	blocksOut          string
}

func (o *writeOptions) register(flags *flag.FlagSet) {
	flags.BoolVar(&o.write, "write", false, "Ask the questions, offer a diff of the code, and add the resources to the state.")
	flags.BoolVar(&o.autoApprove, "auto-approve", false, "With -write, push the state without a confirmation. This answers no question, "+
		"edits no code, and accepts no harmful change.")
	flags.Func("blocks-out", "With -write, leave the state alone, and maintain import blocks in `FILE`, a .tf file of the root module.",
		func(path string) error {
			if o.blocksOut = path; path == "" {
				return errors.New("expected a file name")
			}
			return nil
		})
}

func (o *writeOptions) checkWrite(dir, stateOut string) error {
	switch {
	case !o.write && o.autoApprove:
		return errors.New("-auto-approve needs -write")
	case !o.write && o.blocksOut != "":
		return errors.New("-blocks-out needs -write")
	case o.write && stateOut != "":
		return errors.New("-write pushes the state, and -state-out leaves that to you; give only one of them")
	case o.blocksOut != "":
		return importreport.CheckBlocksFile(dir, o.blocksOut)
	}
	return nil
}

// written is the result of import -write.
type written struct {
	*rebuilt
	// Differences are those that remain after any edit of EditedFiles.
	Differences []codefix.Finding `json:"differences"`
	EditedFiles []string          `json:"edited_files,omitempty"`
	// Pushed is set if the backend has the new state. Backup is the copy of the earlier one.
	Pushed     bool   `json:"pushed"`
	Backup     string `json:"backup,omitempty"`
	BlocksFile string `json:"blocks_file,omitempty"`
	// Plan is nil if the run has ended before it.
	Plan *tfcli.PlanSummary `json:"plan,omitempty"`
	// Verdict is that on Plan. Predicted is the verdict on the last scratch plan, which is known before the push.
	Verdict   *verdict.Verdict `json:"verdict,omitempty"`
	Predicted *verdict.Verdict `json:"predicted_verdict,omitempty"`
}

// importWriter is one run of import -write.
type importWriter struct {
	*importCommand
	in *invocation
	// terminal is nil if nobody can be asked.
	terminal *interview.Terminal
	kept     *keptAnswers
	out      written
	next     recoverySteps
	// unapplied has the instances that earlier runs have added since the last apply.
	unapplied map[string]bool
	// verdictText prints the changes of a plan. locate returns the file and line of an instance's block, and may be nil.
	verdictText importreport.VerdictText
	locate      func(address string) string
	// isApproved is set once the user has confirmed the push.
	isApproved bool
	// hasPrinted is set after the first paragraph, and headline has the last counts that were printed.
	hasPrinted bool
	headline   string
}

func newImportWriter(c *importCommand, in *invocation) *importWriter {
	w := &importWriter{importCommand: c, in: in}
	w.verdictText.Hint = w.hint
	if terminal, ok := interview.Open(os.Stdin, in.errs); ok && !in.json {
		w.terminal = terminal
	}
	return w
}

func (w *importWriter) run(ctx context.Context, matching *recovery.Matching) (status int, err error) {
	defer func() {
		if errors.Is(err, console.ErrInterrupted) || err != nil && errors.Is(err, context.Cause(ctx)) {
			err = w.interrupted()
		}
	}()
	if w.out.rebuilt, w.next, err = w.rebuildWith(ctx, w.in, matching, w.search); w.out.rebuilt != nil {
		w.in.result = &w.out
	}
	if err != nil {
		if w.out.rebuilt != nil {
			w.in.tell(w.next.describe(w.out.rebuilt))
		}
		return Failed, err
	}
	summary := w.summaryOf(w.out.Result)
	if err := w.writePage(w.in, summary); err != nil {
		return Failed, err
	}
	var isStored bool
	if w.pushes {
		isStored, err = w.storeState(ctx)
	} else {
		isStored, err = w.storeBlocks(summary)
	}
	if err != nil || !isStored {
		return Findings, err
	}
	return w.plan(ctx)
}

func (w *importWriter) interrupted() error {
	var done []string
	if len(w.out.EditedFiles) > 0 {
		done = append(done, "The edits of "+problem.List(w.out.EditedFiles)+" are saved.")
	}
	if w.out.Pushed {
		done = append(done, "The new state is in the backend, but its plan was not checked.")
	} else {
		done = append(done, "The state was not changed.")
	}
	return diagnostics.Error("Import interrupted", strings.Join(done, " "), "Run the same command again. It keeps the answers that you have given.")
}

// storeState reports whether the backend has all that was found. Otherwise it has printed the steps that remain.
func (w *importWriter) storeState(ctx context.Context) (isStored bool, err error) {
	out := w.out.rebuilt
	added := report.Count(w.countToPush(), "instance")
	switch {
	case w.hasFoundNothing():
		return w.afterNothingFound(), nil
	case !out.Backend.AcceptsPush():
		return false, w.leavePushToUser()
	case w.countToPush() == 0:
		return true, nil
	case !w.isApproved && !w.autoApprove:
		w.say("The state was not changed.")
		w.end(w.stepAfterNoApproval(added))
		return false, nil
	}
	_, end := w.in.progress("Pushing the state", 0)
	w.out.Backup, err = out.Backend.Store(ctx, out.tool, out.State)
	if end(); err != nil {
		return false, err
	}
	w.out.Pushed, w.next.typed = true, without(w.next.typed, "state") // a given state is older than the stored one now
	text := "Added " + added + " to the state at " + out.Backend.Location + "."
	if w.out.Backup != "" {
		text += " The earlier state is in " + w.out.Backup + "."
	}
	w.say(w.wrap(text))
	if err := errors.Join(w.kept.afterPush(), writeUnapplied(w.in.dir, out.Backend.Key(), out.Result, w.unapplied)); err != nil {
		w.in.warn("Answers not saved", "The state is not affected, but the next run may ask again: "+err.Error()+".")
	}
	return true, nil
}

func (w *importWriter) hasFoundNothing() bool {
	return foundNothing(w.out.Result, w.out.state) && !w.out.Complete()
}

// hasStateToPush reports whether storeState pushes, once it has the user's approval.
func (w *importWriter) hasStateToPush() bool {
	return w.pushes && !w.hasFoundNothing() && w.out.Backend.AcceptsPush() && w.countToPush() > 0
}

// countToPush counts the instances that the backend lacks. Those of a state that the user has given are not in the backend yet.
func (w *importWriter) countToPush() int {
	if w.out.isStateGiven {
		return w.out.Backend.CountDiffering(w.out.State)
	}
	return countAdded(w.out.Result)
}

// countAdded counts the instances that the new state has and the present one lacks.
func countAdded(result *report.Result) (n int) {
	for _, i := range result.Instances {
		if i.Outcome == problem.Recovered || i.Outcome == problem.Orphan || i.Outcome == problem.Partial && i.Method != "" {
			n++
		}
	}
	return n
}

// leavePushToUser writes the state to a file, for a backend that a person has to check or repair.
func (w *importWriter) leavePushToUser() error {
	out := w.out.rebuilt
	w.stateOut = filepath.Join(w.in.dir, "imported-"+time.Now().UTC().Format("20060102-150405")+".tfstate")
	if err := w.writeState(out); err != nil {
		return err
	}
	w.next = w.newNextSteps(w.in, out.tool, w.next.owner, out.Backend)
	switch {
	case len(out.Moves) > 0:
		out.Steps = w.next.list(w.next.stepForMoves(out))
	case out.File == "":
		out.Steps = w.next.list(out.Backend.Checks(), advice.Do("Then run "+advice.ThisCommand+" again.", w.next.lines.Again(w.next.typed)))
	default:
		out.Steps = w.next.list(slices.Concat(holderSteps(out.Result), w.next.push(out.state, out.Result, !hasOpenQuestion(out.Result))))
	}
	w.in.tell(w.next.describe(out))
	return nil
}

// storeBlocks reports whether the import blocks bring back all that was found. Otherwise it has printed the step that remains.
func (w *importWriter) storeBlocks(summary *importreport.Report) (bool, error) {
	withState := w.next.lines.Again(without(w.next.typed, "blocks-out"))
	if w.next.isUnusable() {
		w.out.Steps = w.next.list(nil, advice.Do("No import blocks were written, because they must not be applied to what the backend holds. "+
			"Rebuild the state instead:", withState))
		w.in.tell(w.next.describe(w.out.rebuilt))
		return false, nil
	}
	added, removed, err := summary.WriteBlocksFile(w.blocksOut)
	if err != nil {
		return false, err
	}
	if _, err := os.Stat(w.blocksOut); err != nil && removed > 0 {
		w.say(w.wrap("Deleted " + w.blocksOut + ", because the state has all of its instances."))
	} else if w.out.BlocksFile = w.blocksOut; added+removed > 0 {
		w.say(w.wrap(fmt.Sprintf("Updated %s: %s added, %d removed.", w.blocksOut, report.Count(added, "import block"), removed)))
	}
	switch {
	case summary.NeedsState():
		w.end(advice.Do("Do not apply "+w.blocksOut+" as it is, because import blocks cannot restore all of these instances. Add the instances "+
			"to the state instead:", withState))
		return false, nil
	case !summary.HasMatches() && !w.out.Complete() && !slices.ContainsFunc(w.out.Instances, isKept):
		return w.afterNothingFound(), nil
	}
	return true, nil
}

func isKept(i report.Instance) bool { return i.Outcome == problem.Kept }

func hasOpenQuestion(result *report.Result) bool {
	return slices.ContainsFunc(result.Instances, verdict.IsOpenQuestion)
}
