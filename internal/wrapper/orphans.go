package wrapper

import (
	"context"
	"fmt"
	"maps"
	"slices"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/imports"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/discovery"
	"github.com/tofu-estate/terraform-provider-estate/internal/discovery/addressing"
	"github.com/tofu-estate/terraform-provider-estate/internal/lib/memo"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/diagnostics"
)

// This file finds orphans: live resources that are tagged for this state's location and are not in the state.

// isOrphan reports whether tags bind a resource to this state's location although the state does not know the binding.
func (w *wrapper) isOrphan(tags map[string]string) bool {
	binding := tags[markers.BindingKey]
	return slices.Contains(w.Estates(), tags[markers.EstateKey]) && !w.ownsBinding(binding) &&
		(ownership.MayAdopt(w.location, binding) || w.OnExisting == ownership.ExistingAdopt)
}

// hasLostResources reports whether a region has a live orphan that the configuration still wants.
func (w *wrapper) hasLostResources(region string) bool {
	return memo.Value(&w.lookups, "lost "+region, func() bool {
		state := w.state()
		if state.Err != nil {
			return false
		}
		return slices.ContainsFunc(w.locator.MissingTypes(state), func(typeName string) bool {
			return w.hasLostResourcesOf(typeName, region)
		})
	})
}

// factNoOrphans says that a scan of the whole account found no orphan of a type. Orphans are left by earlier commands,
// so one scan serves all processes of this one.
const factNoOrphans fact = "no orphans"

func (w *wrapper) hasLostResourcesOf(typeName, region string) bool {
	home, _ := w.account.Home("") // without an account nothing is shared
	scope := append([]string{typeName, home.Partition, home.AccountID, string(w.OnExisting)}, w.Estates()...)
	if w.facts.has(factNoOrphans, scope...) {
		return false
	}
	listing, err := w.account.List(context.Background(), typeName, region) // a failed listing is no evidence
	probe := &createRequest{wrapper: w, typeName: typeName, region: region, config: tfvalue.Object{}}
	orphans := probe.orphansIn(discovery.Lookup{Listed: listing.Tags})
	if len(orphans) == 0 && err == nil && discovery.SlowListing(typeName) && home.AccountID != "" && !w.location.Test {
		w.facts.set(factNoOrphans, scope...)
	}
	for _, o := range orphans {
		wanted := o.address.IsZero() || w.state().IsEmpty() || w.locator.IsDeclared(o.address)
		if !wanted || addressing.IsDefaultResource(typeName) || w.locator.OutlivesDestroy(o.address) {
			continue
		}
		if f, err := probe.readOrphan(context.Background(), o.name); f != nil || w.isUnreadOrphan(o, err) {
			w.facts.set(factRecovery)
			return true
		}
	}
	return false
}

// listedOrphan is a listed resource, with the address in its tags if it has one.
type listedOrphan struct {
	name    string
	address markers.Address
}

// orphansIn returns the listed orphans of the request's type whose addresses the state lacks, sorted by name. A shared
// listing is scanned once, so a resource may have turned out to be managed since.
func (c *createRequest) orphansIn(l discovery.Lookup) []listedOrphan {
	scan := func() (out []listedOrphan) {
		for _, name := range slices.Sorted(maps.Keys(l.Listed)) {
			if !c.isOrphan(l.Listed[name]) {
				continue
			}
			if a := c.afterMoves(markers.Observe(l.Listed[name], false).Address); a.IsZero() || a.Type == c.typeName && !c.state().Has(a) {
				out = append(out, listedOrphan{name, a})
			}
		}
		return out
	}
	if l.Extended || len(l.Listed) == 0 {
		return scan()
	}
	return memo.Value(&c.lookups, "orphans "+c.typeName+" "+c.region, scan)
}

// afterMoves returns the address to which a moved block gives an orphan, or else the one in its tags.
func (w *wrapper) afterMoves(tagged markers.Address) markers.Address {
	if to := w.declaration(tagged).MovedTo; !to.IsZero() && !w.state().Has(to) {
		return to
	}
	return tagged
}

type readResult struct {
	live *discovery.Resource
	err  error
}

// readOrphan reads a listed orphan. It returns nil if the resource is deleted or in the state after all.
func (c *createRequest) readOrphan(ctx context.Context, name string) (*discovery.Resource, error) {
	result := memo.Value(&c.lookups, fmt.Sprint("orphan ", c.typeName, " ", name, " ", c.planned != nil), func() readResult {
		live, err := c.resolver.ReadListed(ctx, c.query(), name)
		return readResult{live, err}
	})
	if f := result.live; f != nil && c.isOrphan(f.Tags) && !c.manages(c.typeName, f.State) {
		return f, nil
	}
	return nil, result.err
}

// checkOrphans stops a create if an orphan may be its resource although no address says so: the request is ambiguous,
// the orphan has no address tag, or its block has been renamed.
func (c *createRequest) checkOrphans(ctx context.Context, l discovery.Lookup) outcome {
	var commands []string
	addressed := true
	for _, o := range c.orphansIn(l) {
		name, tagged := o.name, o.address
		at := c.instanceAt(tagged)
		ambiguous := c.address.IsZero() && (at >= 0 || tagged.IsZero() || len(c.instances()) == 0)
		if !ambiguous && c.locator.IsDeclared(tagged) || !c.isOrphan(l.Listed[name]) {
			continue
		}
		f, err := c.readOrphan(ctx, name)
		ofType := !tagged.IsZero() || imports.Known(c.typeName) // the listing of an unknown type includes other types
		if c.mayExist(err, true) && (ambiguous && !tagged.IsZero() || ofType && c.state().IsEmpty()) {
			return c.stop(err.Error())
		}
		if f == nil || at < 0 && !c.resembles(ctx, f, ambiguous) {
			continue
		}
		about := c.subject("")
		if at >= 0 {
			about.Address = tagged.String()
			if !c.instances()[at].IsPlaceholder() { // a tag does not tell the key "0" from the index 0
				about.Address = c.instances()[at].Address.String()
			}
		}
		addressed = addressed && at >= 0
		commands = append(commands, diagnostics.ImportCommand(about,
			c.resolver.RegionalID(c.typeName, f.ImportID, c.region)))
	}
	if len(commands) == 0 {
		return outcome{}
	}
	c.facts.set(factRecovery)
	isRequested := func(a markers.Address) bool { return c.instanceAt(a) >= 0 }
	if addressed && len(c.config.UnknownAttributes()) > 0 && !slices.ContainsFunc(c.locator.Identical(), isRequested) {
		return c.unverified(discovery.ErrUnknownArgument)
	}
	slices.Sort(commands)
	reason := "this state location created resources of its type that are not in the state, and their tags do " +
		"not tell whether one is this instance"
	if len(c.instances()) > 1 {
		reason = "resources of its type exist outside the state, and the provider cannot tell these " +
			"instances apart: " + diagnostics.JoinAddresses(c.addresses())
	}
	return c.stop(reason, slices.Compact(commands)...)
}

// instanceAt returns the index of the first of the request's instances that covers an address, or -1.
func (c *createRequest) instanceAt(a markers.Address) int {
	find := func() int {
		return slices.IndexFunc(c.instances(), func(i *addressing.Instance) bool { return i.Covers(a) })
	}
	const worthSharing = 16
	if len(c.instances()) < worthSharing {
		return find()
	}
	return memo.Value(&c.matches().Memo, "covers "+a.String(), find)
}

// resembles reports whether an orphan without a usable address could be this instance.
func (c *createRequest) resembles(ctx context.Context, f *discovery.Resource, ambiguous bool) bool {
	if c.needsNewResource() {
		return false
	}
	if ambiguous && c.state().IsEmpty() {
		return true
	}
	m, err := c.compare(ctx, f)
	return err != nil || len(m.Replaces) == 0 && (m.Matches() || ambiguous || c.state().IsEmpty())
}
