package drill

import (
	"fmt"
	"slices"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/inventory"
	"github.com/tofu-estate/terraform-provider-estate/internal/inventory/retag"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/advice"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/diagnostics"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/match"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/problem"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfstate"
)

// Locked is the outcome of an instance whose resource this state cannot update, if nothing else fails the drill for it.
const Locked problem.Outcome = "locked"

// UpdateRejected is the cause of Locked.
const UpdateRejected problem.Cause = "update_rejected"

// recoveredTags returns the ownership tags that the recovery has read from the resources of the real state, by address.
func (r *Report) recoveredTags(rebuilt *tfstate.State) map[string]map[string]string {
	seen := map[string]map[string]string{}
	for _, resource := range inventory.FromState(rebuilt) {
		seen[resource.Address.String()] = resource.SeenTags()
	}
	out := map[string]map[string]string{}
	for _, i := range r.Instances {
		tags := seen[i.address.String()]
		if len(tags) == 0 { // only the wrapper stores them
			tags = i.LiveTags
		}
		if len(tags) > 0 && i.Outcome != Wrong {
			out[i.address.String()] = tags
		}
	}
	return out
}

// Reject fails the instances that the state cannot update. No exception accepts that, so it must follow Accept.
func (r *Report) Reject(rejected []retag.Rejection, unread []string) {
	byAddress := map[string]*retag.Rejection{}
	for _, one := range rejected {
		byAddress[one.Resource.Address.String()] = &one
	}
	for n := range r.Instances {
		i := &r.Instances[n]
		if i.rejection = byAddress[i.address.String()]; i.rejection == nil {
			continue
		}
		i.UpdateRejected, i.comesBack = true, !i.lost()
		i.adoptable = i.comesBack && i.Method == match.ByTag || i.Cause == problem.OtherLocation
		if !i.fails() {
			i.Outcome, i.Cause, i.Accepted, i.Consequence, i.Choices = Locked, UpdateRejected, false, "", nil
			i.Reason = ""
		}
		i.Reason = strings.TrimSpace("This state cannot update it: " + rejectionReason(i.rejection) + ". " + i.Reason)
	}
	r.warnAbout(unread, "Updates not checked", "The tags of these resources cannot be read, so the state may be unable to update them")
	r.tally()
}

// rejectionReason has no binding in it, so that resources with the same problem are listed together.
func rejectionReason(r *retag.Rejection) string {
	switch {
	case r.Verdict != markers.Rebound:
		return r.Class.Why
	case r.Here:
		return "its tofu-binding tag was replaced, by the adopt command or by a later version of this state"
	}
	return diagnostics.Location(markers.BindingLocation(r.Class.Observed.Binding)) + " manages it now"
}

// adviseRejected sets the fixes of instances that another estate or state has. The others need their tags repaired.
func (a Advisor) adviseRejected(r *Report) {
	adoptable := map[bool][]*Instance{}
	for n := range r.Instances {
		i := &r.Instances[n]
		if i.rejection == nil {
			continue
		}
		c, live := i.rejection, i.rejection.Class.Observed
		leave := advice.Do("To leave it to the other state, remove its block and run:", a.stateRm(i))
		switch {
		case c.Verdict == markers.OfOtherEstate && !c.Replaced:
			i.Fixes = Fixes{advice.Do(
				fmt.Sprintf("If you moved it here from that estate's state, or renamed that estate, add previous_estates = [%q] "+
					"to the provider block. Then run this, and remove that line again, as in %s.%s",
					live.Estate, diagnostics.TransferGuide, a.MarkNote),
				a.Mark("-estate "+c.Estate+" -anywhere -write"),
			), leave}
		case c.Verdict == markers.OfOtherEstate:
			i.Fixes = Fixes{leave, advice.Do("To move it back, follow " + diagnostics.TransferGuide + " from that estate's state.")}
		case c.Verdict != markers.Rebound && !c.Replaced:
		case !c.Replaced:
			i.Fixes = Fixes{advice.Do("If the state was moved there, use that one: this is the copy that stayed behind."), advice.Do(
				"Only if this state is the current one, record its location."+a.MarkNote,
				a.Mark("-estate "+c.Estate+" -anywhere -readdress -write"),
			)}
		case i.adoptable:
			if adoptable[c.Here] = append(adoptable[c.Here], i); !c.Here {
				i.Fixes = Fixes{leave}
			}
		default: // an apply might not find it, and create another
			i.Fixes = Fixes{advice.Do(
				"If no other state should manage it, keep a backup of this one, run the command, and import the resource again.",
				a.stateRm(i),
			)}
		}
	}
	for here, instances := range adoptable {
		a.adviseAdoption(instances, here)
	}
}

// adviseAdoption adds the fix by which the state takes new bindings. here is set if the live ones name its location.
func (a Advisor) adviseAdoption(instances []*Instance, here bool) {
	text, apply := "If no newer state exists, adopt it again. The plan must say that it adopts the resource.", a.Apply
	if !here {
		text = "Only if no other state should manage it, adopt it again. The plan must say that it adopts the resource."
		apply = "TOFU_ON_EXISTING=adopt " + apply
	}
	for some := range slices.Chunk(instances, maxListed) {
		for _, i := range some {
			i.Fixes = append(i.Fixes, advice.Do(text, a.stateRm(some...), apply))
		}
	}
}

func (a Advisor) stateRm(instances ...*Instance) string {
	command := a.StateRm
	for _, i := range instances {
		command += " " + advice.ShellQuote(i.Address)
	}
	return command
}
