package command

import (
	"context"
	"errors"
	"fmt"

	"github.com/tofu-estate/terraform-provider-estate/internal/inventory"
	"github.com/tofu-estate/terraform-provider-estate/internal/inventory/mark"
	"github.com/tofu-estate/terraform-provider-estate/internal/lib/console"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/location"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfcli"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfstate"
)

// storedState returns the state that the backend has now. It runs the CLI only for a remote or encrypted state.
func (in *invocation) storedState(ctx context.Context, variables []tfcli.Option) (*tfstate.State, error) {
	tree, diags := (&configOptions{variables: variables}).loadTree(in.dir)
	if tree.Root == nil {
		return nil, diags
	}
	if backend, err := location.ReadBackend(tfcli.DataDir(in.dir)); err == nil && !backend.StateStore {
		if state, err := console.Interruptible(ctx, tree.LocalState); err == nil || ctx.Err() != nil {
			return state, err
		}
	}
	cli, err := (&cliOptions{cli: in.option("cli")}).findCLI(in, variables)
	if err != nil {
		return nil, errors.New("cannot pull the state, because the CLI that initialized the directory is not on the PATH")
	}
	text, err := in.pullState(ctx, cli)
	if err != nil {
		return nil, err
	}
	return tfstate.OrEmpty(tfstate.Parse(text))
}

// currentState returns the state that -state or a pipe gives, or else the backend's. It rejects a copy that the backend
// has superseded, because tags that were written since would be set back.
func (in *invocation) currentState(ctx context.Context, path string, variables []tfcli.Option) (*tfstate.State, error) {
	if path = orPipe(ctx, path); path == "" {
		if err := in.checkUnit(); err != nil {
			return nil, err
		}
		state, err := in.storedState(ctx, variables)
		if err != nil && ctx.Err() == nil {
			err = fmt.Errorf("reading the state: %w\n\nPipe it in with \"state pull\", or use -state FILE", err)
		}
		return state, err
	}
	_, end := in.progress("Reading the state", 0)
	given, err := in.readState(ctx, path)
	if end(); err != nil {
		return nil, err
	}
	stored, err := in.storedState(ctx, variables)
	switch {
	case ctx.Err() != nil:
		return nil, console.ErrInterrupted
	case err != nil:
		in.warn("State not compared with the backend", fmt.Sprintf("The backend's state could not be read, so only the tags "+
			"show whether the given state is an old copy: %s", err))
		return given, nil
	}
	return given, mark.CheckCurrent(given, stored)
}

// currentResources returns the AWS resources of currentState. It is an error if there are none.
func (in *invocation) currentResources(ctx context.Context, path string, variables ...tfcli.Option) ([]inventory.StateResource, error) {
	state, err := in.currentState(ctx, path, variables)
	if err != nil {
		return nil, err
	}
	return in.resourcesOf(ctx, state)
}
