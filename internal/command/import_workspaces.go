package command

import (
	"context"

	"github.com/zclconf/go-cty/cty"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/backend"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/source"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfcli"
)

// This file gives import, and a drill that rehearses it, the states of the backend's other workspaces.

// backendOptions returns what is needed to read the backend.
func backendOptions(cli tfcli.CLI, tree *configuration.Tree) (o backend.Options, err error) {
	o = backend.Options{CLI: cli, Tree: tree, Pause: digestDelay}
	o.Open = func(ctx context.Context, block cty.Value) (*awsclient.Session, error) {
		return awsclient.OpenBlock(ctx, block, Version, "")
	}
	o.CLI.Variables, err = tfcli.WithPlanVariables(cli.Dir, cli.Variables)
	return o, err
}

// otherWorkspaces returns the states that read finds, and warns of those that it could not read.
func (in *invocation) otherWorkspaces(
	ctx context.Context, cli tfcli.CLI, tree *configuration.Tree, read func(context.Context, backend.Options) (*backend.Workspaces, error),
) (all []source.OtherState, err error) {
	o, err := backendOptions(cli, tree)
	if err != nil {
		return nil, err
	}
	_, end := in.progress("Reading the other workspaces", 0)
	workspaces, err := read(ctx, o)
	if end(); err != nil {
		return nil, err
	}
	if workspaces.Unread != "" {
		in.warn("Other workspaces not read", workspaces.Unread)
	}
	for _, name := range workspaces.Names {
		if state := workspaces.States[name]; state != nil {
			all = append(all, source.OtherState{Name: name, State: state})
		}
	}
	return all, nil
}
