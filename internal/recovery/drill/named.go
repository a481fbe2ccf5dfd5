package drill

import (
	"encoding/json"
	"slices"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/advice"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/named"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/problem"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/report"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/source"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfstate"
)

// This file is about the instances of other providers whose resources are found by their names. They have no ownership tags.

// judgeNamed compares the entry of an instance in the state with the recovered one.
func (i *Instance) judgeNamed(want, got attributes) {
	stored, found := want.encoded(), got.encoded()
	conflict := func(a, b string) bool { return a != "" && b != "" && a != b }
	// The next plan shows any change to an argument in Changes, and so loses none.
	swallowed := slices.DeleteFunc(slices.Clone(i.Secrets), func(name string) bool {
		return slices.Contains(i.Changes, name) || report.IsSame(want[name], got[name])
	})
	switch {
	case conflict(named.ObjectOf(i.Type, stored).Name, named.ObjectOf(i.Type, found).Name):
		i.Outcome, i.Cause, i.Choices = Wrong, OtherResource, nil
		i.ID, i.RecoveredID = named.ObjectOf(i.Type, stored).Name, named.ObjectOf(i.Type, found).Name
		i.Reason = "The configuration names another resource than the state has, and that resource exists."
		i.Consequence = "The next apply would update or replace that resource to match this configuration."
	case conflict(named.Incarnation(stored), named.Incarnation(found)):
		i.Outcome, i.Cause, i.Choices = Wrong, OtherResource, nil
		i.Reason = "The resource with its name is not the one in the state. Either the provider connects to another server, or the " +
			"resource was deleted and created again."
		i.Consequence = "The next apply would update or replace that resource to match this configuration."
	case len(swallowed) > 0 && i.Outcome == problem.Recovered:
		i.Outcome, i.Cause, i.Choices = Wrong, OtherValue, nil
		i.Reason = "The recovered state differs from the present one in " + problem.Enumerate(swallowed) + "."
		i.Consequence = "No plan would show that difference, even if the resource still has the earlier value."
	}
}

func (a attributes) encoded() tfvalue.Object {
	text, _ := json.Marshal(a) // it was JSON
	return source.StoredValue(tfstate.Object{Attributes: text})
}

// namedFixes returns nil if the instance has the fixes of any other with its cause.
func (a Advisor) namedFixes(i Instance) Fixes {
	if !i.IsNamed {
		return nil
	}
	var fix advice.Step
	switch i.Cause {
	case problem.NotFound, OtherResource:
		fix = advice.Do("Check that the provider connects to the same server as in the last apply. Then review and apply any changes:", a.Plan)
	case problem.Unreadable:
		fix.Text = "Check that the provider can reach its server, and may read the resource. Then run the drill again."
	case problem.OtherOwner:
		fix.Text = "If that owner is to manage the resource, remove the instance from the configuration and the state. Otherwise keep an " +
			"import block for it in the configuration."
	default:
		return nil
	}
	return Fixes{fix, advice.Do(a.acceptance(i))}
}
