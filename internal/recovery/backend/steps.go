package backend

import (
	"slices"

	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/advice"
)

const (
	saveText  = "Copy what the backend holds, and keep the copy. It may contain secrets."
	clearText = "Empty the stored state, because the CLI does not push over one that it cannot read, even with -force. This " +
		"fails without the copy, or if the state has been written since."
)

// Repair returns the steps after which the backend accepts a push. The names of the copies start with prefix.
func (s *Stored) Repair(lines advice.Commands, prefix string) []advice.Step {
	if len(s.Findings) == 0 {
		return nil
	}
	steps := slices.Concat(s.save(lines, prefix), s.Checks())
	if s.Has(Unparsable, DigestMismatch) {
		steps = append(steps, s.store.backups())
	}
	clears := s.Has(Unparsable, Undecryptable)
	if clears {
		steps = append(steps, s.store.clear(s.contents, prefix+stateSuffix))
	}
	if bucket, ok := s.store.(*s3Store); ok && s.contents.digest != "" && (clears || s.Has(DigestMismatch)) {
		steps = append(steps, bucket.removeDigest(s.contents))
	}
	return append(steps, s.unlock(lines)...)
}

func (s *Stored) save(lines advice.Commands, prefix string) []advice.Step {
	file := prefix + stateSuffix
	pull := []string{ifNew(file, lines.State("pull")+" > "+advice.Quote(file))}
	switch {
	case s.Has(Unreadable):
		return []advice.Step{advice.Do("Resolve the error, and copy what the backend holds. If the copy has resources, run "+
			advice.ThisCommand+" again without -state.", pull...)}
	case s.contents.known:
		return s.store.save(s.contents, prefix)
	case s.Has(Unparsable, Undecryptable):
		return otherStore{}.save(s.contents, prefix)
	}
	return []advice.Step{advice.Do(saveText, pull...)}
}

// Checks returns what the user must find out before the backend is changed.
func (s *Stored) Checks() (steps []advice.Step) {
	for _, check := range []struct {
		kinds []Kind
		text  string
	}{
		{[]Kind{Unrelated}, "Check the backend's settings and the workspace. If they are mistyped, this may be the only state of " +
			"another configuration: stop, correct them, and run init with -reconfigure. If they are right, ask the state's " +
			"owner whether they have it elsewhere. If it is this configuration's after all, run " + advice.ThisCommand + " again with the " +
			"copy as -state, or with the output of `state pull` if it is encrypted. That keeps its instances."},
		{[]Kind{Undeclared}, "Check that those resources are this configuration's, because the next apply destroys them. If they " +
			"are not, stop, and check the backend's settings and the workspace."},
		{[]Kind{OtherLocation}, "Check that the state was moved here. If it is a copy of another environment's, an apply would " +
			"change that environment's resources: stop, and run " + advice.ThisCommand + " again with an empty file as -state."},
		{[]Kind{Disregarded}, "Check that you want to replace a sound state. Values that only it has will exist only in the copy. " +
			"To keep its instances, run " + advice.ThisCommand + " again without -state."},
		{[]Kind{Undecryptable}, "Check that the key is lost, because a wrong passphrase gives the same error. Try TF_ENCRYPTION, " +
			"the variables and the names of key providers as the last apply had them. If any key decrypts the state, stop: you " +
			"need no recovery. Otherwise the push encrypts with the key that is configured now, so store that one first."},
		{[]Kind{Unparsable, Undecryptable, DigestMismatch}, "Check that " + s.Location + " is meant for this configuration and " +
			"workspace, and that no run is writing it. Keep other runs from starting until you have pushed."},
		{[]Kind{Locked}, "Check that the run that took the lock has ended: ask its owner, or look at the pipeline. If it is still " +
			"running, stop, let it finish, and run " + advice.ThisCommand + " again if you still need to."},
	} {
		if s.Has(check.kinds...) {
			steps = append(steps, advice.Do(check.text))
		}
	}
	return steps
}

// unlock removes only the locks that were seen, and never one that a run has taken since.
func (s *Stored) unlock(lines advice.Commands) []advice.Step {
	locks := s.contents.locks
	bucket, ok := s.store.(*s3Store)
	if len(locks) == 0 || !ok { // a local lock ends with its process, and the push replaces the file that describes it
		return nil
	}
	step := advice.Do("Remove the lock.")
	// force-unlock needs the workspace to exist, and one ID in each place that the backend locks.
	inAllPlaces := len(locks) == 2 || bucket.table == "" || !bucket.flag("use_lockfile")
	if id := locks[0].ID; id != "" && id == locks[len(locks)-1].ID && inAllPlaces && !s.contents.missingWorkspace {
		step.Commands = []string{lines.Backend("force-unlock -force") + " " + id}
		return []advice.Step{step}
	}
	for _, l := range locks {
		step.Commands = append(step.Commands, l.remove)
	}
	return []advice.Step{step}
}

// Push returns the step that pushes a file, after those of Repair with the same prefix.
func (s *Stored) Push(lines advice.Commands, prefix, file string) advice.Step {
	step := advice.Do("Push the rebuilt state.", lines.State("push")+" "+advice.Quote(file))
	if s.Has(Unrelated, Disregarded) && !s.Has(Unparsable) {
		step.Text = "Push the rebuilt state over the stored one. That takes -force, because the lineage differs or the serial " +
			"is higher. This fails without the copy."
		step.Commands[0] = s.store.unchanged(s.contents, prefix+stateSuffix) + " && " + lines.State("push -force") + " " +
			advice.Quote(file)
	}
	if !s.contents.known || len(s.Unchecked) > 0 {
		step.Text += " If the CLI reports a lock, check that its run has ended before you use force-unlock with its ID."
	}
	return step
}
