package mark

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/inventory"
	"github.com/tofu-estate/terraform-provider-estate/internal/inventory/retag"
	"github.com/tofu-estate/terraform-provider-estate/internal/lib/console"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/diagnostics"
)

// The summaries that several commands use.
const (
	EstateInUseSummary       = "Estate used by another state"
	IncompleteListingSummary = "Listing is not complete"
)

// Search looks for other states that use an estate.
type Search struct {
	// Owner is the estate, with the location of this state.
	Owner ownership.Owner
	// Areas are the accounts to search, with the resources of this state.
	Areas []inventory.Area
	// IfUnlisted, if set, makes it an error that a type cannot be listed, and ends its message. Otherwise that is a warning.
	IfUnlisted string
}

// Run returns the resources of the estate that are bound to other state locations.
func (s Search) Run(ctx context.Context, ui console.UI) (found []inventory.Elsewhere, err error) {
	name := s.Owner.Estate
	step, end := ui.Progress("Listing the estate "+name, -1)
	live := inventory.ListAreas(ctx, s.Areas, name, []string{name}, step)
	end()
	problems := "Another state may use the estate " + name + " already:\n" + diagnostics.Bullets(inventory.Problems(live))
	switch {
	case ctx.Err() != nil:
		return nil, console.ErrUnfinished
	case len(inventory.UnlistedTypes(live)) > 0 && s.IfUnlisted != "":
		return nil, diagnostics.Error(IncompleteListingSummary, problems, s.IfUnlisted)
	case len(inventory.Problems(live)) > 0:
		ui.Warn(IncompleteListingSummary, problems)
	}
	for _, l := range live {
		found = append(found, inventory.BoundElsewhere(s.Owner, l.Session, l.Listing, l.Known)...)
	}
	return found, nil
}

// DescribeElsewhere returns the paragraph that lists what a Search has found.
func DescribeElsewhere(o ownership.Owner, found []inventory.Elsewhere) string {
	var items []string
	for _, e := range found {
		items = append(items, strings.TrimSpace(e.Address+" "+e.ARN))
	}
	return diagnostics.Listed(fmt.Sprintf("The estate %q has resources that belong to %s. This directory uses %s.",
		o.Estate, diagnostics.Location(found[0].Location), diagnostics.Location(o.Location.ID)), diagnostics.Abridged(items))
}

// checkCollisions stops before a change writes an address that a resource of another state has in the estate.
func (c Change) checkCollisions(ctx context.Context, ui console.UI, areas []inventory.Area, preview []retag.Result) error {
	var changed []inventory.StateResource
	for i, result := range preview {
		if result.Result == retag.Changed {
			changed = append(changed, c.Resources[i])
		}
	}
	search := Search{Owner: c.Request.Owner, Areas: areas}
	found, err := search.Run(ctx, ui)
	addresses := inventory.AddressesOf(changed)
	found = slices.DeleteFunc(found, func(e inventory.Elsewhere) bool { return !e.Collides || !e.IsAt(addresses) })
	if len(found) == 0 {
		return err
	}
	return diagnostics.Error(EstateInUseSummary, DescribeElsewhere(search.Owner, found),
		"This state has other resources at the same addresses. No tags were changed.",
		diagnostics.Advice("If this is a separate deployment, give it an estate of its own, in the provider blocks too if they set one",
			c.Commands.Mark("-estate "+search.Owner.Estate+"-2 -write")),
		"If the other state no longer exists, remove the tofu-estate tag from the resources above, and run this command again.")
}
