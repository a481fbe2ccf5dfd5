package command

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

func (s *setupRun) inspect(platform string) error {
	machine, err := install.ThisMachine(platform)
	if err != nil {
		return err
	}
	_, end := s.in.progress("Verifying hashicorp/aws", -1)
	defer end()
	s.installation, err = machine.Inspect(s.in.dir, s.tool)
	return err
}

// initialize makes the directory fit to read the state. It returns false if that takes -write.
func (s *setupRun) initialize(ctx context.Context) (bool, error) {
	version, _ := s.executable.Version(ctx) // a CLI that does not run fails in a later step, with its own error
	platform := version.Platform
	if err := s.inspect(platform); err != nil {
		return false, err
	}
	i, pending := s.installation, filepath.Join(tfcli.DataDir(s.in.dir), initPending)
	_, err := os.Stat(pending)
	needsInit := err == nil || !i.Available() || !i.Usable && !i.Wrapped
	var steps []setupStep
	if i.Available() && !i.Usable { // the cache spares init the download
		steps = append(steps, s.cachedStep())
	}
	if needsInit {
		steps = append(steps, setupStep{
			changes: []string{fmt.Sprintf(`Run "%s init"`, s.executable.Name())},
			apply:   func() error { return s.runInit(ctx, pending) },
		})
	}
	if len(steps) == 0 {
		return true, nil
	}
	if needsInit && s.write {
		//nolint:gosec // G301: the mode that init gives it.
		if err := errors.Join(os.MkdirAll(filepath.Dir(pending), 0o755), os.WriteFile(pending, nil, 0o600)); err != nil {
			return false, err
		}
	}
	if err := s.perform(ctx, steps...); err != nil {
		return false, err
	}
	if !s.write {
		s.in.print("\nNothing was changed. The other changes are known only after these. To make them all, add -write.")
		return false, nil
	}
	if err = s.inspect(platform); err == nil && !s.installation.Available() {
		err = errors.New("init did not install hashicorp/aws, so there is nothing to wrap; add it to required_providers")
	}
	return err == nil, err
}

func (s *setupRun) runInit(ctx context.Context, pending string) error {
	if !s.installation.Available() {
		if err := s.installation.RemoveLauncher(); err != nil {
			return err
		}
	}
	_, end := s.in.progress("Running "+s.executable.Name()+" init", 0)
	defer end()
	if err := s.executable.Init(ctx); err != nil {
		return fmt.Errorf("%w\n\nRun \"%s init\" with the options that it needs, and then setup again", err, s.executable.Name())
	}
	return os.Remove(pending)
}

// cachedStep installs what the lock file selects from the cache. It comes before the checks, so it leaves the lock file as it is.
func (s *setupRun) cachedStep() setupStep {
	i := s.installation
	if s.installOnly || !s.undo && len(i.LockChanges(true)) == 0 {
		return s.installStep()
	}
	if len(i.LockChanges(true)) == 0 {
		return setupStep{[]string{"Install the wrapper around hashicorp/aws " + i.Lock.Version + ", to read the state"}, i.Install}
	}
	return setupStep{[]string{"Install hashicorp/aws " + i.Lock.Version + " from the cache (checksum verified)"}, i.Restore}
}

// installStep installs or removes the wrapper, with its checksum.
func (s *setupRun) installStep() setupStep {
	i := s.installation
	step, lockChange := setupStep{apply: i.Install}, "Add the wrapper's checksum to "
	if s.undo {
		step.apply, lockChange = i.Uninstall, "Remove the wrapper's checksum from "
	}
	apply := step.apply
	step.apply = func() error {
		_, end := s.in.progress("Updating the installed provider", 0)
		defer end()
		return apply()
	}
	switch provider := "hashicorp/aws " + i.Lock.Version; {
	case s.undo && (i.Wrapped || !i.Usable):
		step.changes = []string{"Restore " + provider + " without the wrapper"}
	case !s.undo && !i.Current:
		step.changes = []string{"Install the wrapper around " + provider + " (checksum verified)"}
	}
	for _, file := range i.LockChanges(!s.undo) {
		step.changes = append(step.changes, lockChange+file)
	}
	return step
}

func (s *setupRun) warnAboutCLIConfiguration() {
	if file, line := install.DevOverride(s.tool); file != "" && !s.undo {
		s.in.warn("Provider development override", fmt.Sprintf("The provider_installation block in %s makes %s bypass "+
			"the wrapper. Remove this line from dev_overrides:\n  %s", file, s.executable.Name(), line))
	}
	if s.undo && s.installation.FromMirror() {
		s.in.warn("Wrapper still installed by a mirror", "hashicorp/aws came from a mirror that contains the wrapper, which "+
			"does nothing without an estate. To remove it, take the mirror out of the provider_installation block of the CLI "+
			"configuration, delete .terraform/providers and run init.")
	}
}
