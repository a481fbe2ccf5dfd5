package command

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"

	"github.com/tofu-estate/terraform-provider-estate/internal/lib/console"
	"github.com/tofu-estate/terraform-provider-estate/internal/lib/input"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/diagnostics"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfcli"
)

// rebuildState runs recover with -state-out.
func (c *recoverCommand) rebuildState(ctx context.Context, in *invocation) (int, error) {
	owner, err := c.owner(in)
	if err = cmp.Or(err, in.checkUnit()); err != nil {
		return Failed, err
	}
	if err := checkNewFile(c.stateOut); err != nil {
		return Failed, fmt.Errorf("-state-out: %w", err)
	}
	tool, err := c.findCLI(in, c.variables)
	if err != nil {
		return Failed, err
	}
	prior, err := c.remainingState(ctx, in, tool)
	if err != nil {
		return Failed, err
	}
	report, end := in.rebuildProgress()
	result, err := recovery.Run(ctx, recovery.Options{
		CLI: tool, Prior: prior,
		Owner: owner, Orphans: c.orphans, Regions: c.regions, Version: Version, Guard: true, Progress: report,
	})
	if end(); err == nil {
		err = writeNewFile(c.stateOut, result.State)
	}
	if err != nil {
		return Failed, fmt.Errorf("no state was written: %w", err)
	}
	in.result = result
	printRebuilt(in, result)
	c.printNextSteps(in, tool, result.Complete())
	if !result.Complete() {
		return Findings, nil
	}
	return Fine, nil
}

// remainingState returns the state that -state or a pipe gives, or else the backend's.
func (c *recoverCommand) remainingState(ctx context.Context, in *invocation, tool tfcli.CLI) (text []byte, err error) {
	switch path := orPipe(ctx, c.state); path {
	case "":
		if text, err = in.pullState(ctx, tool); err != nil {
			err = fmt.Errorf("reading what remains of the state: %w\n\nIf the directory is not initialized, run `%s init`. "+
				"To disregard the stored state, give an empty file as -state", err, tool.Name())
		}
	case stdinPath:
		text, err = console.Interruptible(ctx, func() ([]byte, error) { return input.ReadAll(stdin, input.MaxState) })
	default:
		text, err = input.ReadFile(path, input.MaxState)
	}
	if err != nil {
		return nil, err
	}
	return input.ToUTF8(text), nil
}

// checkNewFile reports what would make writeNewFile fail, before the work that precedes it.
func checkNewFile(path string) error {
	if path == stdinPath {
		return errors.New("a state contains secrets and is not printed; give a file name")
	}
	if _, err := os.Lstat(path); err == nil {
		return fmt.Errorf("%s exists and is never overwritten; move it away, or choose another name", path)
	} else if !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	probe, err := os.CreateTemp(filepath.Dir(path), ".estate-")
	if err != nil {
		return fmt.Errorf("cannot create a file in %s: %w", filepath.Dir(path), errors.Unwrap(err))
	}
	return errors.Join(probe.Close(), os.Remove(probe.Name()))
}

// writeNewFile creates a file with mode 0600, whole or not at all. It fails if the file exists.
func writeNewFile(path string, content []byte) (err error) {
	file, err := os.CreateTemp(filepath.Dir(path), ".estate-")
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, os.RemoveAll(file.Name())) }()
	_, err = file.Write(content)
	if err = errors.Join(err, file.Sync(), file.Close()); err != nil {
		return err
	}
	if os.Link(file.Name(), path) == nil {
		return nil
	}
	// On a file system without hard links, the name is reserved first.
	reserved, err := os.OpenFile(path, os.O_CREATE|os.O_EXCL|os.O_WRONLY, 0o600) //nolint:gosec // G304: the user names it.
	if err != nil {
		return err
	}
	if err := errors.Join(reserved.Close(), os.Rename(file.Name(), path)); err != nil {
		return errors.Join(err, os.Remove(path))
	}
	return nil
}

func (c *recoverCommand) printNextSteps(in *invocation, tool tfcli.CLI, complete bool) {
	lines, file := diagnostics.NewCommands(tool, c.cli, c.variables), c.stateOut
	if absolute, err := filepath.Abs(file); err == nil && lines.ChangeDirectory() {
		file = absolute
	}
	in.print("\nWrote %s. It is not encrypted and may contain secrets; delete it after you have run:\n\n"+
		"  %s %s\n  %s", c.stateOut, lines.State("push"), diagnostics.Quote(file), lines.CLI("plan"))
	if !complete {
		in.print("\nDo not apply before you have dealt with the instances listed above.")
	}
}
