package command

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/inventory"
	"github.com/tofu-estate/terraform-provider-estate/internal/inventory/retag"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/diagnostics"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/location"
)

// This file has what setup and mark share to keep two states from using one estate.

const estateInUseSummary = "Estate used by another state"

// listEstate lists the resources of an estate. problems is the message to show if the listing has any.
func (in *invocation) listEstate(
	ctx context.Context, session *awsclient.Session, name string, regions []string, state []inventory.StateResource,
) (live inventory.Listing, problems string) {
	for i, region := range regions {
		regions[i] = cmp.Or(region, session.Region)
	}
	step, end := in.progress("Listing the estate "+name, -1)
	defer end()
	live = inventory.List(ctx, session, inventory.Scope{Regions: regions, Estate: name, Known: state, Only: []string{name}}, step)
	return live, "Another state may use the estate " + name + " already:\n" + diagnostics.Bullets(live.Problems)
}

func describeElsewhere(name string, found []inventory.Elsewhere, here location.Location) string {
	var items []string
	for _, e := range found {
		items = append(items, strings.TrimSpace(e.Address+" "+e.ARN))
	}
	return diagnostics.Listed(fmt.Sprintf("The estate %q has resources that belong to %s. This directory uses %s.",
		name, diagnostics.Location(found[0].Location), diagnostics.Location(here.ID)), abridged(items))
}

// checkCollisions stops before mark writes an address that a resource of another state has in the estate. preview is the
// result of a dry run.
func (in *invocation) checkCollisions(ctx context.Context, session *awsclient.Session, r retagging, preview []retag.Result) error {
	var changed []inventory.StateResource
	for i, result := range preview {
		if result.Result == retag.Changed {
			changed = append(changed, r.resources[i])
		}
	}
	name := r.order.Estate
	live, problems := in.listEstate(ctx, session, name, inventory.Regions(r.resources), r.resources)
	if ctx.Err() != nil {
		return fmt.Errorf("%w; run the same command again to finish", errInterrupted)
	}
	if len(live.Problems) > 0 {
		in.warn(incompleteListingSummary, problems)
	}
	addresses := inventory.AddressesOf(changed)
	found := slices.DeleteFunc(inventory.BoundElsewhere(r.order.Owner, session, live, r.resources), func(e inventory.Elsewhere) bool {
		return !e.Collides || !e.IsAt(addresses)
	})
	if len(found) == 0 {
		return nil
	}
	return stop(estateInUseSummary, describeElsewhere(name, found, r.order.Location),
		"This state has other resources at the same addresses. No tags were changed.",
		diagnostics.Advice("If this is a separate deployment, give it an estate of its own, in the provider blocks too if they set one",
			in.defaultLines(r.variables...).mark("-estate "+name+"-2 -write")),
		"If the other state no longer exists, remove the tofu-estate tag from the resources above, and run this command again.")
}
