package backend

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"reflect"
	"slices"
	"strings"
	"time"

	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/addrs"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfcli"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfstate"
)

// This file has the only write to a backend. Under its lock, the CLI rejects a push over a state that an apply has written
// since, by the serial and the lineage. But it overwrites a state that has become empty, an older version that someone has
// restored, and a state without a lineage. So the stored state is also compared just before the push.

// AcceptsPush reports whether Store may be called. Otherwise the user must check or repair something, by the steps of Repair.
func (s *Stored) AcceptsPush() bool {
	isObstacle := func(f Finding) bool { return f.Kind != Locked }
	return !s.NeedsRepair && !slices.ContainsFunc(s.Findings, isObstacle) && s.contents.heldLock() == nil
}

// verifyTimeout limits the read after a push, which an interrupt does not end.
const verifyTimeout = time.Minute

// Store saves a copy of the inspected state, pushes a new one through the CLI, and checks the result. It pushes nothing if the
// stored state has changed since Inspect. backup is the path of the copy, also with an error, or "" if there is none.
//
// An interrupt does not stop a push that has begun. So a nil error means that the state is stored, even if ctx has ended.
func (s *Stored) Store(ctx context.Context, cli tfcli.CLI, state []byte) (backup string, err error) {
	if !s.AcceptsPush() {
		return "", errors.New("no state was pushed, because the backend must be checked or repaired first")
	}
	if cli.Variables, err = tfcli.WithPlanVariables(cli.Dir, cli.Variables); err != nil {
		return "", err
	}
	if state, err = s.successor(state); err != nil {
		return "", fmt.Errorf("reading the state to push: %w", err)
	}
	saved, err := s.backupText(ctx, cli)
	if err != nil {
		return "", cmp.Or(context.Cause(ctx), s.notSaved(err))
	}
	if err := s.checkUnchanged(ctx, cli); err != nil || ctx.Err() != nil {
		return "", cmp.Or(context.Cause(ctx), err)
	}
	if len(saved) > 0 {
		if backup, err = saveBackup(cli.Dir, saved, time.Now()); err != nil {
			return "", s.notSaved(err)
		}
	}
	return backup, s.push(ctx, cli, state, backup)
}

// successor gives a state the serial after the inspected one. With a higher serial, such as that of a state given as -state,
// the CLI would overwrite the result of a concurrent apply.
func (s *Stored) successor(state []byte) ([]byte, error) {
	if _, err := tfstate.Parse(state); err != nil {
		return nil, err
	}
	file, err := tfstate.ParseFile(state)
	stored, unreadable := tfstate.ParseFile(s.pulled)
	if err = cmp.Or(err, unreadable); err != nil || file.Lineage != stored.Lineage || file.Serial <= stored.Serial+1 {
		return state, err
	}
	file.Serial = stored.Serial + 1
	return file.Encode()
}

// checkUnchanged returns an error unless the CLI would push over the very state that was inspected.
func (s *Stored) checkUnchanged(ctx context.Context, cli tfcli.CLI) error {
	if now, err := readSelection(cli.Dir); err != nil {
		return err
	} else if !reflect.DeepEqual(now, s.selection) {
		return s.reselected()
	}
	now := s.store.read(ctx)
	if l := now.heldLock(); l != nil {
		return s.locked(l.describe(), "")
	}
	if now.digestDiffers() {
		return s.changed()
	}
	if s.contents.known && now.known && bytes.Equal(now.state, s.contents.state) {
		return nil
	}
	text, err := cli.PullExistingState(ctx)
	if err != nil {
		return s.notCompared(err)
	}
	if !s.isInspected(text) {
		return s.changed()
	}
	return nil
}

// isInspected reports whether a pulled state is the one that Inspect has read. Where there was none, any command of the CLI may
// have stored an empty one since.
func (s *Stored) isInspected(text []byte) bool {
	before, err := tfstate.ParseFile(s.pulled)
	now, unreadable := tfstate.ParseFile(text)
	if err != nil || unreadable != nil {
		return false
	}
	if before.Lineage == "" && isEmpty(s.pulled) {
		return isEmpty(text)
	}
	return reflect.DeepEqual(before, now)
}

func isEmpty(state []byte) bool {
	file, err := tfstate.ParseFile(state)
	return err == nil && len(file.Objects)+len(file.Outputs) == 0
}

// push runs the CLI, and then finds out what the backend holds, because the CLI can fail after its write.
func (s *Stored) push(ctx context.Context, cli tfcli.CLI, state []byte, backup string) error {
	failure := cli.PushState(ctx, state)
	if ctx.Err() != nil && errors.Is(failure, context.Cause(ctx)) { // the CLI has not started
		return context.Cause(ctx)
	}
	if held, ok := errors.AsType[*tfcli.LockError](failure); ok {
		return s.lockedForCLI(cli, held)
	}
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), verifyTimeout)
	defer cancel()
	text, err := cli.PullExistingState(ctx)
	isStored := err == nil && hasInstances(text, state)
	switch {
	case failure == nil && isStored:
		return nil
	case failure != nil && err == nil && s.isInspected(text):
		return s.notPushed(failure)
	case failure != nil && err == nil && !isStored:
		return s.changed()
	}
	return s.unconfirmed(cli, cmp.Or(failure, err), isStored, backup)
}

// hasInstances reports whether a stored state has each managed resource of the pushed one, with the same attributes. The serial
// and the lineage prove nothing, because the CLI replaces both in a backend that had no state.
func hasInstances(stored, pushed []byte) bool {
	have, want := AttributesOf(stored), AttributesOf(pushed)
	for name, attributes := range want {
		if found, ok := have[name]; !ok || !reflect.DeepEqual(found, attributes) {
			return false
		}
	}
	return have != nil
}

// AttributesOf returns the attributes of each managed object, which a push and a pull leave as they are. It returns nil for a text
// that is no state.
func AttributesOf(text []byte) map[string]any {
	state, err := tfstate.Parse(text)
	if err != nil {
		return nil
	}
	all := map[string]any{}
	for _, o := range state.Objects {
		if o.Mode == addrs.Managed {
			var attributes any
			_ = json.Unmarshal(o.Attributes, &attributes) // an object in the format of Terraform 0.11 has none
			all[strings.TrimSpace(o.String()+" "+o.Deposed)] = attributes
		}
	}
	return all
}
