package wrapper

import (
	"context"
	"slices"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awstypes"
	"github.com/tofu-estate/terraform-provider-estate/internal/discovery"
)

// decideDerived decides the create of an untaggable type for which the type table does not tell what a second create
// does. Finding such a resource may mean nothing, because AWS returns many settings that nobody has created. So it is
// looked for only in a recovery, where the alternative is to stop.
func (c *createRequest) decideDerived(ctx context.Context) outcome {
	if !c.recovering() || c.needsNewResource() {
		return outcome{}
	}
	row, err := c.resolver.Derive(ctx, c.typeName)
	if err != nil {
		return c.unverified(err)
	}
	l := c.lookUp(ctx)
	switch {
	case l.Doubt != nil:
		return c.unverified(l.Doubt)
	case len(l.Matches) == 0:
		return c.checkGeneratedID(append(row.LookupArguments(), "name"))
	}
	p, err := c.parentOf(ctx, row, l.Matches[0].State)
	switch {
	case err != nil:
		return c.unverified(err)
	case l.Searched && !p.ours && discovery.KeyOf(row, c.query().Arguments()) == "":
		return c.stop("its arguments are not unique, and no tags show who owns those that exist", c.importCommands(l.Matches)...)
	case l.Searched:
		return c.chooseUniqueChild(ctx, row, l.Matches, p)
	}
	m, err := c.compare(ctx, l.Matches[0])
	if err != nil {
		return c.unverified(err)
	}
	unread := slices.DeleteFunc(slices.Clone(m.Assumed), func(name string) bool {
		return name == "region" || slices.Contains(row.LookupArguments(), name)
	})
	if row.IsSetting() && len(unread) > 0 {
		reason := "it may never have been applied: AWS does not return its " + strings.Join(unread, ", ")
		return c.stop(reason, c.importCommand(m.Live))
	}
	return c.decideExisting(row, m, p, true)
}

// chooseUniqueChild is chooseChild for children whose IDs may be in use elsewhere, so that equal ones are not
// interchangeable.
func (c *createRequest) chooseUniqueChild(ctx context.Context, row awstypes.Type, live []*discovery.Resource, p parent) outcome {
	if len(live) > 1 {
		result := c.resolver.Resolve(ctx, c.query())
		if result.Status != discovery.Found {
			return c.stop(result.Reason.Error(), c.importCommands(live)...)
		}
		live = []*discovery.Resource{result.Resource}
	}
	return c.chooseChild(ctx, row, live, p, true)
}

// derivedRow returns a type's row with what its schemas imply, or the plain row if they cannot be read.
func (w *wrapper) derivedRow(typeName string) awstypes.Type {
	row, _ := w.resolver.Derive(context.Background(), typeName)
	return row
}
