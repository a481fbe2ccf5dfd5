package source

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"strings"

	"github.com/zclconf/go-cty/cty"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream/tfplugin5"
	"github.com/tofu-estate/terraform-provider-estate/internal/discovery"
	"github.com/tofu-estate/terraform-provider-estate/internal/inventory"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/mirror"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfcli"
)

// Environment connects a recovery to hashicorp/aws and to AWS.
type Environment interface {
	// Provider returns a function that starts an instance of hashicorp/aws, and whether the CLI normally runs that
	// inside the wrapper.
	Provider(ctx context.Context) (start func() *upstream.Provider, wrapped bool, err error)
	// Others returns a function that describes each of the other installed providers, by source address.
	Others() map[string]func(context.Context) (*upstream.Other, error)
	// Open connects to AWS with the settings of a provider block.
	Open(ctx context.Context, block cty.Value, cliVersion string) (*awsclient.Session, error)
	// Source returns the lookups of one provider configuration.
	Source(open func() (*awsclient.Session, error), estates []string) discovery.Source
	// List returns the resources of all types, for the search for orphans.
	List(ctx context.Context, s *awsclient.Session, scope inventory.Scope) inventory.Listing
	// Stack asks CloudFormation about the stack with an ARN.
	Stack(ctx context.Context, s *awsclient.Session, id string) (discovery.Stack, error)
	// StacksOf returns the live stacks of some resources of a type, as discovery.StacksOf does.
	StacksOf(ctx context.Context, s *awsclient.Session, typeName string, physicalIDs []string) (map[string]discovery.StackName, error)
	// DefaultRegions returns the regions that the environment and a profile name. The profile may be "".
	DefaultRegions(ctx context.Context, profile string) []string
}

// Installed is the Environment with the provider that init has installed, and the real AWS.
type Installed struct {
	// CLI is in the root module, and Tree is its configuration.
	CLI  tfcli.CLI
	Tree *configuration.Tree
	// Version is that of this program. Guard is upstream.Options.Guard.
	Version string
	Guard   bool
}

// Provider implements Environment.
func (e Installed) Provider(ctx context.Context) (func() *upstream.Provider, bool, error) {
	selected, path, err := mirror.ForDirectory(e.CLI.Dir)
	if errors.Is(err, mirror.ErrNotCached) {
		return nil, false, err
	} else if err != nil {
		return nil, false, fmt.Errorf("%w; run `%s init` first", err, e.CLI.Name())
	}
	wrapped, err := e.isWrapper(ctx, selected, path)
	return func() *upstream.Provider {
		env := append(withoutIgnoredTagVariables(), "TF_LOG_PROVIDER_AWS=off", "TF_LOG_SDK=off")
		// We cannot pace its calls. In the standard mode, each throttled call backs off while the rate limit goes unused.
		env = append(env, "AWS_RETRY_MODE="+cmp.Or(os.Getenv("AWS_RETRY_MODE"), "adaptive"))
		return upstream.OpenRestarting(path, upstream.Options{Env: env, Guard: e.Guard})
	}, wrapped, err
}

// Others implements Environment. The CLI reports a lock file that cannot be read.
func (e Installed) Others() map[string]func(context.Context) (*upstream.Other, error) {
	paths, _ := mirror.Others(e.CLI.Dir)
	out := map[string]func(context.Context) (*upstream.Other, error){}
	for address, path := range paths {
		out[address] = func(ctx context.Context) (*upstream.Other, error) {
			return upstream.OpenOther(ctx, path, upstream.Options{Env: []string{"TF_LOG_SDK=off"}, Guard: e.Guard, Dir: e.CLI.Dir})
		}
	}
	return out
}

// isWrapper reports whether the program that the CLI selects is our wrapper. bare is the path of hashicorp/aws itself.
func (e Installed) isWrapper(ctx context.Context, selected, bare string) (bool, error) {
	declared := false
	e.Tree.Root.Walk(func(m *configuration.Module) {
		for reference, block := range m.Configurations {
			name, _, _ := strings.Cut(reference, ".")
			declared = declared || name == "aws" && block.Args[ownership.EstateArgument] != nil
		}
	})
	switch {
	case declared, selected == "", mirror.Unwrap(selected) != "":
		return true, nil
	case selected == bare:
		return false, nil
	}
	p, schema := upstream.Open(selected, upstream.Options{Guard: e.Guard}), &tfplugin5.GetProviderSchema_Response{}
	defer p.Close()
	err := p.Transport.Call(ctx, "GetSchema", &tfplugin5.GetProviderSchema_Request{}, schema)
	return upstream.EmptyConfig(schema.GetProvider().GetBlock())[ownership.EstateArgument] != nil, err
}

// Open implements Environment.
func (e Installed) Open(ctx context.Context, block cty.Value, cliVersion string) (*awsclient.Session, error) {
	return awsclient.OpenBlock(ctx, block, e.Version, cliVersion)
}

// Source implements Environment.
func (Installed) Source(open func() (*awsclient.Session, error), estates []string) discovery.Source {
	return discovery.New(open, estates)
}

// List implements Environment.
func (Installed) List(ctx context.Context, s *awsclient.Session, scope inventory.Scope) inventory.Listing {
	return inventory.List(ctx, s, scope, func(int) {})
}

// Stack implements Environment.
func (Installed) Stack(ctx context.Context, s *awsclient.Session, id string) (discovery.Stack, error) {
	return discovery.ReadStack(ctx, s, id)
}

// StacksOf implements Environment.
func (Installed) StacksOf(ctx context.Context, s *awsclient.Session, typeName string, ids []string) (map[string]discovery.StackName, error) {
	return discovery.StacksOf(ctx, s, typeName, ids)
}

// DefaultRegions implements Environment.
func (Installed) DefaultRegions(ctx context.Context, profile string) []string {
	return awsclient.DefaultRegions(ctx, profile)
}
