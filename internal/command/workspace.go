package command

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"os"
	"slices"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/lib/console"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/advice"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/diagnostics"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/problem"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/hcp"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/location"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfcli"
)

// This file gives a search the variables of a workspace in HCP Terraform. With the values on this machine alone, which are often the
// defaults, it would find the resources of another deployment.

// remoteWorkspace is a workspace whose plans do not run on this machine.
type remoteWorkspace struct {
	*hcp.Workspace
	hcp.Resolution
	// options load the stored values from a file, if there are any, and remove deletes that file.
	options []tfcli.Option
	remove  func() error
}

// useWorkspace adds the values of a workspace with remote execution to the variables of the command. It fails if one is missing.
func (o *configOptions) useWorkspace(ctx context.Context, in *invocation) error {
	cli, _ := tfcli.Find(in.dir, in.option("cli")) // only its kind is needed
	w := in.readWorkspace(ctx, cli.Tool)
	if ctx.Err() != nil {
		return console.ErrInterrupted
	}
	return o.useValues(in, cli, w)
}

// useConfiguredWorkspace is useWorkspace for a command that also works in a directory where init has recorded no backend.
func (o *configOptions) useConfiguredWorkspace(ctx context.Context, in *invocation) error {
	// A run in HCP Terraform records none, and has its values.
	if backend, _ := location.ReadBackend(tfcli.DataDir(in.dir)); backend.Type != "local" || os.Getenv("TFC_WORKSPACE_SLUG") != "" {
		return o.useWorkspace(ctx, in)
	}
	cli, _ := tfcli.Find(in.dir, in.option("cli"))
	if tree, _ := configuration.Load(in.dir, cli.Tool); tree.Root != nil {
		return o.useValues(in, cli, hcp.Uninitialized(tree.Root.Backend))
	}
	return nil
}

// useValues does nothing without a workspace.
func (o *configOptions) useValues(in *invocation, cli tfcli.CLI, w *hcp.Workspace) error {
	if w == nil {
		return nil
	}
	options, err := tfcli.WithPlanVariables(in.dir, in.variables())
	if err = errors.Join(err, in.checkVariableFiles()); err != nil {
		return err
	}
	tree, _ := configuration.LoadWith(in.dir, configuration.LoadOptions{Tool: cli.Tool, Variables: options})
	if tree.Root == nil { // the search reports that
		return nil
	}
	remote := &remoteWorkspace{Workspace: w, Resolution: w.Resolve(tree, options)}
	if len(remote.Missing) > 0 {
		return remote.missingValues(cli)
	}
	if len(remote.Stored) > 0 {
		remote.options = make([]tfcli.Option, 1)
		if remote.options[0], remote.remove, err = tfcli.WriteWorkspaceValues(remote.Stored.File()); err != nil {
			return fmt.Errorf("saving the variables of the workspace: %w", err)
		}
	}
	in.workspace, o.variables = remote, slices.Concat(o.variables, remote.options)
	return remote.adopt(in)
}

// readWorkspace returns nil if the plans of the directory run on this machine.
func (in *invocation) readWorkspace(ctx context.Context, tool tfcli.Tool) *hcp.Workspace {
	data := tfcli.DataDir(in.dir)
	backend, _ := location.ReadBackend(data) // the search reports a damaged data directory
	selected, _ := tfcli.Workspace(data)
	if _, ok := backend.Remote(selected); !ok {
		return nil
	}
	_, end := in.progress("Reading the workspace", 0)
	defer end()
	return hcp.Read(ctx, tool, backend, selected)
}

// adopt takes over the workspace's region, and tells the user what the search has from the workspace.
func (w *remoteWorkspace) adopt(in *invocation) (err error) {
	var taken []string
	for _, name := range slices.Sorted(maps.Keys(w.Stored)) {
		if !w.Stored[name].IsNull() {
			taken = append(taken, "var."+name)
		}
	}
	if region := w.Region(); region != "" {
		taken, err = append(taken, "the region "+region), errors.Join(os.Setenv("AWS_REGION", region), os.Setenv("AWS_DEFAULT_REGION", region))
	}
	if len(taken) > 0 {
		in.tell(console.Printable(fmt.Sprintf("From the workspace %s: %s.\n", w.Remote, problem.List(taken))))
	}
	if len(w.Overridden) > 0 {
		in.warn("Workspace overrides your variables", diagnostics.Listed(fmt.Sprintf("The runs of the workspace %s do not get your values "+
			"of these variables, so this command does not use them either:", w.Remote), w.Overridden)+
			"\n\nTo use other values, change them in the workspace or in its variable sets.")
	}
	return err
}

func (w *remoteWorkspace) missingValues(cli tfcli.CLI) error {
	var options []string
	for _, name := range w.Missing {
		options = append(options, "-var "+advice.Quote(name+"=VALUE"))
	}
	const harm = "Nothing was searched, because other values could lead to the resources of another deployment."
	give := diagnostics.Advice("Add the values that the workspace's runs have, or set them as TF_VAR_NAME", strings.Join(options, " "))
	if w.Unread != nil {
		return diagnostics.Error("Workspace variables cannot be read",
			fmt.Sprintf("The workspace at %s may set variables for its runs, and could not be read: %s. %s", w.Host, w.Unread, harm),
			fmt.Sprintf("Check that `%[1]s init` works, and that the token from `%[1]s login %[2]s` may read the workspace's variables. "+
				"Otherwise, give each value yourself.", cli.Name(), w.Host), give)
	}
	return diagnostics.Error("Workspace variables have no readable value",
		diagnostics.Listed(fmt.Sprintf("In the workspace %s, each of these variables is sensitive, is not valid HCL, or has several values "+
			"of the same precedence:", w.Remote), w.Missing), harm, give)
}

// close deletes the file with the values. The workspace may be nil.
func (w *remoteWorkspace) close() {
	if w != nil && w.remove != nil {
		_ = w.remove() // the file is private, and in the temporary directory
	}
}
