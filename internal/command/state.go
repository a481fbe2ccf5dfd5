package command

import (
	"bufio"
	"bytes"
	"context"
	"os"

	"github.com/tofu-estate/terraform-provider-estate/internal/inventory"
	"github.com/tofu-estate/terraform-provider-estate/internal/lib/console"
	"github.com/tofu-estate/terraform-provider-estate/internal/lib/input"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/diagnostics"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfcli"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfstate"
)

// stdinPath is the value of -state that stands for stdin.
const stdinPath = "-"

const stateHelp = "Read the state from `FILE`, or from stdin if it is \"-\". Defaults to a piped state, or else that of " +
	"the backend."

// stdin is buffered so that orPipe can peek at it.
var stdin = bufio.NewReader(os.Stdin)

// orPipe returns stdinPath if no path is given and a state is piped in. CI systems often attach an empty pipe.
func orPipe(ctx context.Context, path string) string {
	info, err := os.Stdin.Stat()
	if path == "" && err == nil && info.Mode().IsRegular() && isStateFile(os.Stdin) {
		return stdinPath
	}
	if path != "" || err != nil || info.Mode()&os.ModeNamedPipe == 0 {
		return path
	}
	if _, err := console.Interruptible(ctx, func() ([]byte, error) { return stdin.Peek(1) }); err != nil {
		return ""
	}
	return stdinPath
}

// isStateFile looks at the start of a file without consuming it, because a shell loop may be reading its own input from it.
func isStateFile(f *os.File) bool {
	start := make([]byte, 512)
	n, _ := f.ReadAt(start, 0) // a short file ends with an error
	return bytes.Contains(input.ToUTF8(start[:n]), []byte(`"lineage"`))
}

// readState reads a state from a file or stdin. With no path, it reads the local backend of the loaded configuration.
func (in *invocation) readState(ctx context.Context, path string) (*tfstate.State, error) {
	switch path {
	case "":
		return console.Interruptible(ctx, in.tree.LocalState)
	case stdinPath:
		return console.Interruptible(ctx, func() (*tfstate.State, error) { return tfstate.OrEmpty(tfstate.Read(stdin)) })
	}
	return console.Interruptible(ctx, func() (*tfstate.State, error) { return tfstate.OrEmpty(tfstate.ReadFile(path)) })
}

// readResources returns the AWS resources of the state that -state or a pipe gives, or else of the backend's. It is an error
// if there are none.
func (in *invocation) readResources(ctx context.Context, path string, variables ...tfcli.Option) ([]inventory.StateResource, error) {
	if path = orPipe(ctx, path); path == "" {
		return in.currentResources(ctx, path, variables...)
	}
	_, end := in.progress("Reading the state", 0)
	defer end()
	state, err := in.readState(ctx, path)
	if err != nil {
		return nil, err
	}
	return in.resourcesOf(ctx, state)
}

func (in *invocation) resourcesOf(ctx context.Context, state *tfstate.State) ([]inventory.StateResource, error) {
	resources, err := console.Interruptible(ctx, func() ([]inventory.StateResource, error) { return inventory.FromState(state), nil })
	if err != nil {
		return nil, err
	}
	if len(resources) == 0 {
		return nil, diagnostics.Error("State has no AWS resources", "Check the backend and the selected workspace, or give another state "+
			"with -state.", diagnostics.Advice("If the state is lost, see", program+" recover -help"))
	}
	return resources, nil
}
