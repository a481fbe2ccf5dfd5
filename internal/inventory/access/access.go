// Package access gives the commands the AWS sessions that a plan would use: one for each provider block.
//
// The environment's credentials stand in for a block's wherever they are of the same account, so that a block whose role
// only a pipeline may assume, or whose variables are not set, keeps nobody from working with credentials of their own.
package access

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"slices"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/inventory"
	"github.com/tofu-estate/terraform-provider-estate/internal/inventory/providerconfig"
	"github.com/tofu-estate/terraform-provider-estate/internal/lib/console"
	"github.com/tofu-estate/terraform-provider-estate/internal/lib/memo"
)

// Options are the inputs of New.
type Options struct {
	// Settings may be zero. Every resource then gets the environment's credentials.
	Settings providerconfig.Settings
	// Regions, if set, are searched instead of those of the resources and the blocks.
	Regions []string
	// Open connects to AWS. It is awsclient.Open, except in tests.
	Open func(context.Context, awsclient.Config) (*awsclient.Session, error)
	// Evaluate has the CLI evaluate a block whose arguments need a data source or the state. It may be nil.
	Evaluate func(context.Context, providerconfig.Block) (providerconfig.Block, error)
	UI       console.UI
}

// Accounts opens sessions on demand, and each only once. It is not safe for concurrent use.
type Accounts struct {
	Options
	// AllOrNothing makes it an error of Assign if any provider block fails.
	AllOrNothing bool
	// RelyOnVariables is set by a command that writes an estate which it has from variables. A block that leads to another account
	// than that of its resources shows that they are another deployment's, and so is an error of Assign.
	RelyOnVariables bool
	misdirected     error
	// sessions are by their credentials. The sessions that they contain call environment, from any goroutine.
	sessions memo.Cache
	// assigned has the last access of each block, by its address.
	assigned map[string]inventory.Access
	warned   map[string]bool
}

// New returns the accounts of a configuration. It makes no calls.
func New(o Options) *Accounts {
	return &Accounts{Options: o, assigned: map[string]inventory.Access{}, warned: map[string]bool{}}
}

// warn shows a warning once.
func (a *Accounts) warn(summary, detail string) {
	if !a.warned[detail] {
		a.UI.Warn(summary, detail)
	}
	a.warned[detail] = true
}

// Assign sets the access of the resources of one state or configuration, to which the settings have been applied. It returns
// the main session. If only some provider blocks fail, it warns, and their resources have the error.
func (a *Accounts) Assign(ctx context.Context, all []inventory.StateResource) (main *awsclient.Session, err error) {
	_, end := a.UI.Progress("Connecting to AWS", 0)
	defer end()
	var failed []*Error
	for _, group := range groups(all) {
		if main != nil && !slices.ContainsFunc(group.resources, isTaggable) {
			continue // no call concerns them
		}
		access := a.choose(ctx, group.block, group.resources)
		a.assigned[group.block] = access
		for _, i := range group.indexes {
			all[i].Access = access
		}
		if e, ok := errors.AsType[*Error](access.Err); ok {
			failed = append(failed, e)
		}
		main = cmp.Or(main, access.Session)
	}
	switch {
	case ctx.Err() != nil:
		return nil, console.ErrInterrupted
	case a.RelyOnVariables && a.misdirected != nil:
		return nil, a.misdirected
	case len(all) == 0:
		return a.mainSession(ctx)
	case main == nil, a.AllOrNothing && len(failed) > 0:
		return nil, failed[0].Diagnostic()
	}
	for _, e := range failed {
		a.warn(e.Summary, e.Diagnostic().Detail)
	}
	return main, nil
}

// mainSession returns the session of the first block that manages resources and can connect, or else the environment's.
func (a *Accounts) mainSession(ctx context.Context) (*awsclient.Session, error) {
	blocks := slices.Sorted(maps.Keys(a.Settings.ManagedRegions()))
	if len(blocks) == 0 {
		blocks = []string{""}
	}
	for _, block := range blocks {
		if access := a.Of(ctx, block); access.Err == nil {
			return access.Session, nil
		}
	}
	return nil, cmp.Or(ctx.Err(), asDiagnostic(a.Of(ctx, blocks[0]).Err))
}

// Of returns the access of the provider block with an address. "" is the environment.
func (a *Accounts) Of(ctx context.Context, block string) inventory.Access {
	if _, done := a.assigned[block]; !done {
		a.assigned[block] = a.choose(ctx, block, nil)
	}
	return a.assigned[block]
}

// Assigned is Of for a block that Assign or DeclaredAreas has seen. It makes no call, and does not use the UI.
func (a *Accounts) Assigned(block string) inventory.Access {
	if access, ok := a.assigned[block]; ok {
		return access
	}
	return inventory.Access{Err: errors.New("only a plan can determine its provider block; use -state-out")}
}

func isTaggable(res inventory.StateResource) bool { return res.Taggable }

// group has the resources of one provider configuration.
type group struct {
	block     string
	resources []inventory.StateResource
	indexes   []int
}

// groups returns those with taggable resources first, and then the largest.
func groups(all []inventory.StateResource) (out []*group) {
	byProvider := map[[2]string]*group{}
	for i, res := range all {
		key := [2]string{res.Provider.Block, res.ProviderConfig}
		if byProvider[key] == nil {
			byProvider[key] = &group{block: res.Provider.Block}
			out = append(out, byProvider[key])
		}
		g := byProvider[key]
		g.resources, g.indexes = append(g.resources, res), append(g.indexes, i)
	}
	size := func(g *group) int {
		if !slices.ContainsFunc(g.resources, isTaggable) {
			return 0
		}
		return len(g.resources)
	}
	slices.SortStableFunc(out, func(a, b *group) int { return size(b) - size(a) })
	return out
}
