package fakeaws

import (
	"cmp"
	"context"

	"github.com/zclconf/go-cty/cty"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream"
	"github.com/tofu-estate/terraform-provider-estate/internal/discovery"
	"github.com/tofu-estate/terraform-provider-estate/internal/inventory"
)

// Environment is a source.Environment with an account.
type Environment struct {
	Account *Account
	// Bare is set if the CLI runs hashicorp/aws without the wrapper.
	Bare bool
	// OtherProviders are by source address.
	OtherProviders map[string]*upstream.Other
	// Declared are the known resources of OpenAndList.
	Declared []inventory.StateResource
}

// Provider implements source.Environment.
func (e Environment) Provider(context.Context) (func() *upstream.Provider, bool, error) {
	start := func() upstream.Child { return &process{Provider: e.Account.Provider(Schemas)} }
	return func() *upstream.Provider { return upstream.New(upstream.Restarting(start), Schemas) }, !e.Bare, nil
}

// Others implements source.Environment.
func (e Environment) Others() map[string]func(context.Context) (*upstream.Other, error) {
	out := map[string]func(context.Context) (*upstream.Other, error){}
	for address, other := range e.OtherProviders {
		out[address] = func(context.Context) (*upstream.Other, error) { return other, nil }
	}
	return out
}

// Open implements source.Environment.
func (e Environment) Open(context.Context, cty.Value, string) (*awsclient.Session, error) {
	return e.Account.Session(), nil
}

// Source implements source.Environment.
func (e Environment) Source(_ func() (*awsclient.Session, error), estates []string) discovery.Source {
	return e.Account.Source(estates)
}

// List implements source.Environment.
func (e Environment) List(_ context.Context, _ *awsclient.Session, scope inventory.Scope) inventory.Listing {
	return e.Account.Inventory(scope)
}

// Stack implements source.Environment.
func (e Environment) Stack(ctx context.Context, _ *awsclient.Session, id string) (discovery.Stack, error) {
	return e.Account.Stacks[id], cmp.Or(e.Account.count(ctx, "Stack"), e.Account.ReadErrors["stack"])
}

// StacksOf implements source.Environment.
func (e Environment) StacksOf(context.Context, *awsclient.Session, string, []string) (map[string]discovery.StackName, error) {
	return e.Account.StackMembers, e.Account.ReadErrors["stack members"]
}

// DefaultRegions implements source.Environment.
func (e Environment) DefaultRegions(context.Context, string) []string {
	return e.Account.DefaultRegions
}

// OpenAndList serves as recovery.ImportOptions.List.
func (e Environment) OpenAndList(_ context.Context, estates []string) ([]inventory.Listed, error) {
	area := inventory.Area{Session: e.Account.Session(), Regions: []string{Region}, Known: e.Declared}
	scope := inventory.Scope{Regions: area.Regions, Known: area.Known, Only: estates}
	return []inventory.Listed{{Area: area, Listing: e.Account.Inventory(scope)}}, nil
}
