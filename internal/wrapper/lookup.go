package wrapper

import (
	"context"
	"maps"
	"slices"

	"github.com/zclconf/go-cty/cty"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/discovery"
	"github.com/tofu-estate/terraform-provider-estate/internal/discovery/addressing"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration"
)

// query describes the request to the resolver.
func (c *createRequest) query() discovery.Query {
	return discovery.Query{
		Type: c.typeName, Address: c.address, Region: c.region,
		Config: c.config, Planned: c.planned, PlannedPrivate: c.plan.GetPlannedPrivate(), ProviderMeta: c.meta,
		Managed: func(f *discovery.Resource) bool {
			return c.manages(c.typeName, f.State) || c.wasWritten(c.typeName, f.State) || c.willImport(c.typeName, f.State)
		},
		Superseded: c.isSuperseded,
	}
}

// lookUp finds the live resources outside the state that the instance may be.
func (c *createRequest) lookUp(ctx context.Context) discovery.Result {
	q := c.query()
	note := c.freeNameNote()
	if named, _ := c.resolver.NamedID(q); named == c.location.Memory.Planned(note) {
		q.FreeName = named
	}
	// An empty state may have lost a resource of another name, which only a listing finds.
	q.SearchFirst = !c.address.IsZero() && (!c.state().IsEmpty() || q.FreeName != "")
	q.AlwaysSearch = c.onExisting() == ownership.ExistingCreate
	q.ProbablyNew = func() bool { return !c.recovering() }
	q.FindUntagged = c.stateWasLost
	if c.taggable && !c.address.IsZero() {
		q.MovedFrom = c.declaration(c.address).MovedFrom
	}
	find := c.resolver.LookUpUntaggable
	if c.taggable {
		find = c.resolver.LookUpTagged
	}
	result := c.resolver.Conclude(q, find(ctx, q))
	c.logLookup(result)
	listingFailed := result.Listed == nil && !q.SearchFirst
	if result.Status == discovery.Absent && !listingFailed && result.FreeName != q.FreeName {
		c.location.Memory.Note(note, result.FreeName)
	}
	return result
}

// freeNameNote returns the key under which a plan tells the apply of the same command that it found no resource for the
// instance's name or address. That apply need not look again if AWS rejects a name that has been taken since. The key is
// "" for any other create. A saved plan carries no notes: an earlier apply of it may have created the resource.
func (c *createRequest) freeNameNote() string {
	if c.address.IsZero() || !c.isUnique() || c.location.MayBeTest() || c.onExisting() != "" {
		return ""
	}
	return "free name " + c.region + " " + c.address.String()
}

// compare plans the update from a live resource to the configuration.
func (c *createRequest) compare(ctx context.Context, live *discovery.Resource) (*discovery.Comparison, error) {
	q, blocks := c.query(), c.blocks()
	q.IgnoreAll = slices.ContainsFunc(blocks, func(b *configuration.Resource) bool {
		return slices.Contains(b.Ignored, "all")
	})
	q.IgnoreChanges = func(prior, config cty.Value) cty.Value {
		for _, block := range blocks {
			config = block.IgnoreChanges(prior, config)
		}
		return config
	}
	if c.typeName == "aws_security_group" && tfvalue.IsNull(q.Config["egress"]) &&
		c.interrupted() != "" && c.interrupted() == live.Binding() {
		q.Config = maps.Clone(q.Config)
		q.Config["egress"] = tfvalue.EncodeList() // the create revokes AWS's default rule in a later call
	}
	return c.resolver.Compare(ctx, q, live)
}

// isSuperseded reports whether tags with the instance's address are explained by the state: they are those of the
// resource that is being replaced, of a copy of it, or of an earlier one. Only what an interrupted run created since is
// not.
func (c *createRequest) isSuperseded(tags map[string]string) bool {
	binding := tags[markers.BindingKey]
	return c.ownsBinding(binding) || slices.ContainsFunc(c.state().ByAddress[c.address.Escaped()],
		func(i *addressing.StateInstance) bool {
			boundAt, _ := markers.BindingTime(binding)
			managedSince, _ := markers.BindingTime(i.Binding)
			return !ownership.MayAdopt(c.location, binding) || boundAt.Before(managedSince)
		})
}

func (w *wrapper) question(typeName string, a markers.Address) markers.Query {
	return markers.Query{Estates: w.Estates(), Address: a, Type: typeName}
}
