package setup

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"

	"github.com/tofu-estate/terraform-provider-estate/internal/install"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfcli"
)

// initPending exists in the data directory until an init that setup needs has succeeded.
const initPending = "estate-init-pending"

func (s *run) inspect(platform string) error {
	machine, err := s.Machine(platform)
	if err != nil {
		return err
	}
	_, end := s.UI.Progress("Verifying hashicorp/aws", -1)
	defer end()
	s.installation, err = machine.Inspect(s.dir, s.CLI.Tool)
	return err
}

// initialize makes the directory fit to read the state. It returns false if that takes -write.
func (s *run) initialize(ctx context.Context) (bool, error) {
	version, _ := s.CLI.Version(ctx) // a CLI that does not run fails in a later step, with its own error
	platform := version.Platform
	if err := s.inspect(platform); err != nil {
		return false, err
	}
	i, pending := s.installation, filepath.Join(tfcli.DataDir(s.dir), initPending)
	_, err := os.Stat(pending)
	needsInit := err == nil || !i.Available() || !i.Usable && !i.Wrapped
	var steps []step
	if i.Available() && !i.Usable { // the cache spares init the download
		steps = append(steps, s.cachedStep())
	}
	if needsInit {
		steps = append(steps, step{
			changes: []string{fmt.Sprintf(`Run "%s init"`, s.CLI.Name())},
			apply:   func() error { return s.runInit(ctx, pending) },
		})
	}
	if len(steps) == 0 {
		return true, nil
	}
	if needsInit && s.Write {
		//nolint:gosec // G301: the mode that init gives it.
		if err := errors.Join(os.MkdirAll(filepath.Dir(pending), 0o755), os.WriteFile(pending, nil, 0o600)); err != nil {
			return false, err
		}
	}
	if err := s.perform(ctx, steps...); err != nil {
		return false, err
	}
	if !s.Write {
		s.UI.Print("\nNothing was changed. The other changes are known only after these. To make them all, add -write.")
		return false, nil
	}
	if err = s.inspect(platform); err == nil && !s.installation.Available() {
		err = errors.New("init did not install hashicorp/aws, so there is nothing to wrap; add it to required_providers")
	}
	return err == nil, err
}

func (s *run) runInit(ctx context.Context, pending string) error {
	if !s.installation.Available() {
		if err := s.installation.RemoveLauncher(); err != nil {
			return err
		}
	}
	_, end := s.UI.Progress("Running "+s.CLI.Name()+" init", 0)
	defer end()
	if err := s.CLI.Init(ctx); err != nil {
		return fmt.Errorf("%w\n\nRun \"%s init\" with the options that it needs, and then setup again", err, s.CLI.Name())
	}
	return os.Remove(pending)
}

// cachedStep installs what the lock file selects from the cache. It comes before the checks, so it leaves the lock file as it is.
func (s *run) cachedStep() step {
	i := s.installation
	if s.InstallOnly || !s.Undo && !s.TagsOnly && len(i.LockChanges(true)) == 0 {
		return s.installStep()
	}
	if len(i.LockChanges(true)) == 0 {
		return step{changes: []string{"Install the wrapper around hashicorp/aws " + i.Lock.Version + ", to read the state"}, apply: i.Install}
	}
	return step{changes: []string{"Install hashicorp/aws " + i.Lock.Version + " from the cache (checksum verified)"}, apply: i.Restore}
}

// installStep installs or removes the wrapper, with its checksum.
func (s *run) installStep() step {
	i := s.installation
	if s.TagsOnly && !s.Undo {
		return step{}
	}
	work, lockChange := step{apply: i.Install}, "Add the wrapper's checksum to "
	if s.Undo {
		work.apply, lockChange = i.Uninstall, "Remove the wrapper's checksum from "
	}
	apply := work.apply
	work.apply = func() error {
		_, end := s.UI.Progress("Updating the installed provider", 0)
		defer end()
		return apply()
	}
	switch provider := "hashicorp/aws " + i.Lock.Version; {
	case s.Undo && (i.Wrapped || !i.Usable):
		work.changes = []string{"Restore " + provider + " without the wrapper"}
	case !s.Undo && !i.Current:
		work.changes = []string{"Install the wrapper around " + provider + " (checksum verified)"}
	}
	for _, file := range i.LockChanges(!s.Undo) {
		work.changes = append(work.changes, lockChange+file)
	}
	return work
}

func (s *run) warnAboutCLIConfiguration() {
	if file, line := install.DevOverride(s.CLI.Tool); file != "" && !s.Undo {
		s.UI.Warn("Provider development override", fmt.Sprintf("The provider_installation block in %s makes %s bypass "+
			"the wrapper. Remove this line from dev_overrides:\n  %s", file, s.CLI.Name(), line))
	}
	if s.Undo && s.installation.FromMirror() {
		s.UI.Warn("Wrapper still installed by a mirror", "hashicorp/aws came from a mirror that contains the wrapper, which "+
			"does nothing without an estate. To remove it, take the mirror out of the provider_installation block of the CLI "+
			"configuration, delete .terraform/providers and run init.")
	}
}
