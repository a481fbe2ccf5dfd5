package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os/exec"
	"path/filepath"
	"slices"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awstypes"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/respondent"
)

// pushedFile is the state that import -write has left in the backend, in the directory of the logs.
const pushedFile = "pushed.tfstate"

// withChosenBackend runs a stage of route write with the backend that the options ask for. It leaves a held directory as it
// was, with the original files and without a state.
func (r *importRoute) withChosenBackend(measure stage) stage {
	return func(ctx context.Context) error {
		r.addsBackend = r.tools.s3Backend
		err := measure(ctx)
		if r.addsBackend = false; r.tools.resume != "" {
			err = errors.Join(err, r.startOver(ctx))
		}
		return err
	}
}

// writeLostState declines any diff, because the code is right, and expects the plan from before the loss.
func (r *importRoute) writeLostState(ctx context.Context) error {
	lost, err := readInstances(filepath.Join(r.home, lostFile))
	if err != nil {
		return err
	}
	user := respondent.User{Knows: map[string]respondent.Resource{}}
	for address, instance := range lost {
		known := respondent.Resource{IDs: instance.liveResource().ids}
		if r.lost[address].aws { // Nobody can look up a lost random value.
			known.ImportID = instance.importID()
		}
		user.Knows[address] = known
	}
	if err := r.importAndWrite(ctx, user); err != nil {
		return err
	}
	pushed, err := r.pull(ctx, pushedFile)
	if err != nil {
		return err
	}
	r.scoreLostState(r.lost, pushed)
	if err := errors.Join(r.checkLostValues(lost), r.importAgain(ctx)); err != nil {
		return err
	}
	planned := r.planAsUser(ctx)
	if err := r.checkLastPlan(r.before, planned); err != nil || planned.err != nil {
		return err
	}
	r.checkStatus(planned.plan)
	exists := func(address string) bool {
		_, existed := lost[address]
		return existed && r.before.plan[address].Action != "create"
	}
	return r.applyAndCompare(ctx, planned, exists, lost)
}

// writeAccount accepts the whole diff, and expects a plan that duplicates nothing.
func (r *importRoute) writeAccount(ctx context.Context, written writtenTruth) error {
	user := respondent.User{Knows: map[string]respondent.Resource{}, AcceptsDiff: true}
	truth := written.groundTruth()
	for address, live := range truth {
		if user.Knows[address] = (respondent.Resource{IsNew: true}); live != nil {
			user.Knows[address] = respondent.Resource{IDs: live.ids, ImportID: live.ids[0]}
		}
	}
	if err := r.importAndWrite(ctx, user); err != nil {
		return err
	}
	if _, err := r.pull(ctx, pushedFile); err != nil {
		return err
	}
	pushed, err := readInstances(filepath.Join(r.logs, pushedFile))
	if err != nil {
		return err
	}
	r.scoreAccount(truth, pushed)
	if err := r.importAgain(ctx); err != nil {
		return err
	}
	planned := r.planAsUser(ctx)
	if planned.err != nil {
		return planned.err
	}
	r.checkAccountPlan(truth, planned.plan)
	r.checkStatus(planned.plan)
	return r.applyAndCompare(ctx, planned, func(address string) bool { return truth[address] != nil }, nil)
}

// importAndWrite runs import -write once, in a terminal. Its log is the transcript.
func (r *importRoute) importAndWrite(ctx context.Context, user respondent.User) error {
	inTerminal := func(command *exec.Cmd) (err error) {
		ctx, cancel := context.WithTimeout(ctx, r.tools.timeout)
		defer cancel()
		log := command.Stdout
		command.Stdout, command.Stderr = nil, nil
		r.written.Run, err = user.Answer(ctx, command)
		_, logErr := io.WriteString(log, r.written.Log())
		if status := r.written.Status; status != 0 && status != 1 {
			err = errors.Join(err, fmt.Errorf("exit status %d", status))
		}
		return errors.Join(err, logErr)
	}
	cli, err := newRecordingCLI(filepath.Join(r.logs, fmt.Sprintf("%02d-cli", r.steps+1)), r.tools.cli)
	if err != nil {
		return err
	}
	var s step
	r.written.ofImport = r.timed(func() {
		s = r.runWith(ctx, inTerminal, r.tools.label("import write"), r.tools.provider, "import", "-write", "-cli", string(cli))
	})
	r.written.scratchPlans, err = cli.scratchPlans()
	r.notes = append(r.notes, "transcript: "+s.log)
	for _, a := range r.written.Answers {
		r.notes = append(r.notes, fmt.Sprintf("asked after %.1f s: %s: %s", a.Waited.Seconds(), a.Address, a.Kind))
	}
	s.calls = slices.DeleteFunc(s.calls, r.backend.serves)
	r.checkReadOnly(s)
	return cmp.Or(s.err, err)
}

// checkLostValues checks that a status 1 has a reason in the lost state.
func (r *importRoute) checkLostValues(lost map[string]storedInstance) error {
	pushed, pushedErr := readInstances(filepath.Join(r.logs, pushedFile))
	used, usedErr := readUsedBlocks(filepath.Join(r.home, lostFile))
	if err := errors.Join(pushedErr, usedErr); err != nil {
		return err
	}
	r.checkNeedlessRefusal(r.before.plan, goneValues(lost, pushed, used))
	return nil
}

// importID returns the ID that a user would enter for the resource of a state's instance.
func (i storedInstance) importID() string {
	return cmp.Or(awstypes.Fill(awstypes.Of(i.resourceType).ImportID, i.attribute), awstypes.Fill("{id}", i.attribute))
}
