// Package mark has the checks and advice around a change of ownership tags, which the commands share. Package retag
// decides about each resource and writes its tags.
package mark

import (
	"context"
	"maps"
	"slices"

	"github.com/tofu-estate/terraform-provider-estate/internal/inventory"
	"github.com/tofu-estate/terraform-provider-estate/internal/inventory/access"
	"github.com/tofu-estate/terraform-provider-estate/internal/inventory/retag"
	"github.com/tofu-estate/terraform-provider-estate/internal/lib/console"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/advice"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/diagnostics"
)

// Change is a change to the ownership tags of resources.
type Change struct {
	Resources []inventory.StateResource
	Request   retag.Request
	// Exclusive is set if no address may be written that another state uses in the estate.
	Exclusive bool
	// UnknownLocation is why the location in the request may not be the state's, or nil.
	UnknownLocation error
	// CheckEstate, if set, returns why the estate in the request may be another deployment's. It is called before a change,
	// unless one of the resources is in that estate already.
	CheckEstate func() error
	Commands    advice.Commands
}

// CheckLocation returns UnknownLocation if the change would write the location into tags.
func (c Change) CheckLocation() error {
	if !c.Request.Remove && (c.Request.Anywhere || c.Request.From != "" || slices.ContainsFunc(c.Resources, isUnbound)) {
		return c.UnknownLocation
	}
	return nil
}

// isUnbound reports whether only the location in a resource's tags can show that they are this state's.
func isUnbound(r inventory.StateResource) bool { return r.Taggable && r.Binding == "" }

// Run makes the change, or previews it unless write is set. It returns one result for each resource.
func (c Change) Run(ctx context.Context, ui console.UI, accounts *access.Accounts, write bool) ([]retag.Result, error) {
	session, err := accounts.Assign(ctx, c.Resources)
	if err != nil {
		return nil, err
	}
	run := func(write bool) []retag.Result {
		step, end := Progress(ui, write, len(c.Resources))
		defer end()
		return c.Request.Run(ctx, session, c.Resources, write, step)
	}
	needsLocation := c.UnknownLocation != nil && slices.ContainsFunc(c.Resources, isUnbound)
	needsEstate := c.CheckEstate != nil && !c.Request.Remove
	if !c.Exclusive && !needsLocation && !needsEstate {
		return run(write), nil
	}
	preview := run(false)
	for i, result := range preview {
		if needsLocation && isUnbound(c.Resources[i]) && result.Result == retag.Left {
			return nil, c.UnknownLocation
		}
	}
	changes := slices.ContainsFunc(preview, func(r retag.Result) bool { return r.Result == retag.Changed })
	if needsEstate && changes && !slices.ContainsFunc(preview, func(r retag.Result) bool { return r.InEstate }) {
		if err := c.CheckEstate(); err != nil {
			return nil, err
		}
	}
	if c.Exclusive {
		if !changes {
			return preview, nil
		}
		if err := c.checkCollisions(ctx, ui, accounts.Areas(session, c.Resources), preview); err != nil {
			return nil, err
		}
	}
	if !write {
		return preview, nil
	}
	return run(true), nil
}

// Progress starts the step of a change of tags, or of its preview.
func Progress(ui console.UI, write bool, total int) (step func(int), end func()) {
	if write {
		return ui.Progress("Writing tags", total)
	}
	return ui.Progress("Checking tags", total)
}

// WarnAboutCopy names the resources that lose tags with another state location. A moved state and a copy look the same.
func (c Change) WarnAboutCopy(ui console.UI, results []retag.Result) {
	if !c.Request.Remove || c.UnknownLocation != nil {
		return
	}
	var items []string
	for i, result := range results {
		if binding := c.Resources[i].Binding; result.Result == retag.Changed && c.Request.IsElsewhere(binding) {
			items = append(items, result.Address+": "+diagnostics.Location(markers.BindingLocation(binding)))
		}
	}
	if len(items) > 0 {
		ui.Warn("State was moved or copied",
			diagnostics.Listed("The tags to remove name another state location:", diagnostics.Abridged(items))+
				"\n\nIf this state is a copy, they are the original's. To restore them after -write, run mark in the original's "+
				"directory and workspace. If the state was moved here, there is nothing to do.")
	}
}

// PrintTransfer explains how to adopt the resources in the state that are tagged for other estates, if there are any.
func PrintTransfer(ui console.UI, c advice.Commands, estate string, results []retag.Result) {
	previous := map[string]bool{}
	for _, r := range results {
		if r.MovedFrom != "" {
			previous[r.MovedFrom] = true
		}
	}
	if len(previous) > 0 {
		ui.Print("\nFirst check that %q is this state's estate, and that the variables and the workspace are a plan's.", estate)
		ui.Print("\n%s\n", diagnostics.Transfer("If you moved these resources here from the state of another estate",
			slices.Sorted(maps.Keys(previous)), c.Mark("-estate "+estate+" -anywhere -write")))
	}
}
