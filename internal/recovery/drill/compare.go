package drill

import (
	"bytes"
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"slices"

	"github.com/tofu-estate/terraform-provider-estate/internal/inventory"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/match"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/problem"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/report"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/verdict"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/addrs"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfstate"
)

// Compare checks a recovery against the real state, to which pending moved blocks must have been applied.
func Compare(state *tfstate.State, recovered *report.Result) (*Report, error) {
	rebuilt, err := tfstate.OrEmpty(tfstate.Parse(recovered.State))
	if err != nil {
		return nil, fmt.Errorf("reading the recovered state: %w", err)
	}
	c := comparison{results: map[string]report.Instance{}}
	if c.actual, err = decodeInstances(state); err != nil {
		return nil, err
	}
	if c.rebuilt, err = decodeInstances(rebuilt); err != nil {
		return nil, err
	}
	for _, i := range recovered.Instances {
		c.results[report.Canonical(i.Address)] = i
	}
	c.alignPools(state)
	r := &Report{Instances: []Instance{}, NextPlan: recovered.NextPlan, Verdict: verdict.Predict(recovered).WithoutValues()}
	for _, o := range state.Objects {
		if isCurrent(o) {
			r.Instances = append(r.Instances, c.judge(o))
		}
	}
	for _, notice := range recovered.Notices {
		r.Warnings = append(r.Warnings, Warning(notice))
	}
	r.LiveTags = r.recoveredTags(rebuilt)
	c.addWarnings(r, state)
	r.tally()
	return r, nil
}

// comparison has both states and the recovery's own report, by address.
type comparison struct {
	actual, rebuilt map[string]attributes
	results         map[string]report.Instance
}

// alignPools moves the recovered members of each block whose instances are interchangeable to the indexes that they have in the
// real state. A recovery orders them by their slots, and any order gives the same plan.
func (c comparison) alignPools(state *tfstate.State) {
	type member struct{ block, id string }
	recoveredAt := map[member]string{}
	pooled := slices.DeleteFunc(slices.Clone(state.Objects), func(o tfstate.Object) bool {
		return !isCurrent(o) || !inventory.IsAWSType(o.Address.Type) || !c.results[o.String()].Interchangeable
	})
	for _, o := range pooled {
		recoveredAt[member{o.Address.Block().String(), c.rebuilt[o.String()].id()}] = o.String()
	}
	for _, o := range pooled {
		block, here := o.Address.Block().String(), o.String()
		there, found := recoveredAt[member{block, c.actual[here].id()}]
		if !found || c.actual[here].id() == c.rebuilt[here].id() {
			continue
		}
		displaced, hasDisplaced := c.rebuilt[here]
		c.rebuilt[here], recoveredAt[member{block, displaced.id()}] = c.rebuilt[there], there
		if c.rebuilt[there] = displaced; !hasDisplaced {
			delete(c.rebuilt, there)
		}
		c.results[here], c.results[there] = c.results[there], c.results[here]
	}
}

func isCurrent(o tfstate.Object) bool {
	return o.Mode == addrs.Managed && o.Deposed == ""
}

func decodeInstances(s *tfstate.State) (map[string]attributes, error) {
	out := map[string]attributes{}
	for _, o := range s.Objects {
		if !isCurrent(o) {
			continue
		}
		var values attributes
		decoder := json.NewDecoder(bytes.NewReader(o.Attributes))
		decoder.UseNumber()
		if decoder.Decode(&values) != nil { // the error could quote a secret
			return nil, fmt.Errorf("cannot read the attributes of %s; to upgrade the state, run apply -refresh-only", o)
		}
		out[o.String()] = values
	}
	return out, nil
}

func (c comparison) judge(o tfstate.Object) Instance {
	i := Instance{Instance: c.resultFor(o), address: o.Address}
	foundID := i.ID
	i.Detaches = nil // a report has no live values but IDs, and the state's own next plan detaches the same members
	i.Address, i.Type, i.ID = o.String(), o.Address.Type, ""
	want, inAWS := c.actual[i.Address], inventory.IsAWSType(i.Type)
	if inAWS || i.IsNamed { // the id of a random_string is its value
		i.ID = want.id()
		i.judgeProposal(foundID, want)
	}
	switch got, found := c.rebuilt[i.Address]; {
	case !found && i.Outcome != problem.Missing && i.Outcome != problem.Harmless:
		i.Outcome, i.Cause, i.Reason = problem.Missing, problem.NotFound, "It is not in the recovered state."
	case !found, i.Method == match.Recreated:
	case inAWS && !sameResource(i.Type, want, got):
		i.Outcome, i.Cause, i.Choices, i.RecoveredID = Wrong, OtherResource, nil, got.id()
		i.Reason = "The recovery finds another resource for this address."
		i.Consequence = "The next apply would update or replace that resource to match this configuration."
		if i.Match != nil {
			i.Reason = "The import command identifies another resource as this instance. " + i.Match.Evidence
		}
		if i.rotated = isOtherVersion(i.Type, want, got); i.rotated {
			i.Reason = "The secret has a newer version than the one in the state, and the recovery finds the current one."
			i.Consequence = "The state has the current value. Unless ignore_changes lists it, the next apply overwrites it."
		}
		if i.RecoveredID == i.ID {
			i.ID, i.RecoveredID = cmp.Or(want.text("arn"), i.ID), cmp.Or(got.text("arn"), i.ID)
		}
	case i.IsNamed:
		i.judgeNamed(want, got)
	case !inAWS && !sameValue(want, got), slices.ContainsFunc(i.Solved, want.contradicts(got)):
		i.Outcome, i.Cause, i.Choices = Wrong, OtherValue, nil
		i.Reason = "The value that the recovery derives from live resources differs from the one in the state."
		i.Consequence = "Outputs and other uses of the value would change."
	}
	return i
}

// resultFor returns what the recovery reported for an instance, or for a block around it that could not be expanded.
func (c comparison) resultFor(o tfstate.Object) report.Instance {
	if result, ok := c.results[o.String()]; ok {
		return result
	}
	for _, block := range enclosingBlocks(o.Address) {
		if result := c.results[block]; result.Outcome == problem.Missing {
			return result
		}
	}
	return report.Instance{
		Outcome: problem.Missing, Cause: NotDeclared,
		Reason:      "It is in the state, but the configuration does not declare it.",
		Consequence: "No apply would destroy it, so it would be left unmanaged.",
	}
}

// enclosingBlocks returns the addresses of an instance's resource block and module calls, with and without module keys.
func enclosingBlocks(a markers.Address) []string {
	var out []string
	var keyed, plain string
	for _, step := range a.Module {
		call := "module." + step.Name
		out = append(out, keyed+call, plain+call)
		keyed, plain = keyed+call+step.Index.String()+".", plain+call+"."
	}
	resource := a.Type + "." + a.Name
	return append([]string{keyed + resource, plain + resource}, out...)
}

// addWarnings reports what the comparison of current instances does not cover.
func (c comparison) addWarnings(r *Report, state *tfstate.State) {
	var deposed, tainted, updated, replaced, unapplied []string
	known := map[string]bool{}
	for _, o := range state.Objects {
		if o.Deposed != "" {
			deposed = append(deposed, o.String())
		} else if o.Tainted {
			tainted = append(tainted, o.String())
		}
	}
	for _, i := range r.Instances {
		for _, address := range append(enclosingBlocks(i.address), i.Address) {
			known[address] = true
		}
		if i.Replace && !i.lost() {
			replaced = append(replaced, i.Address)
		} else if len(i.Changes) > 0 && !i.lost() {
			updated = append(updated, i.Address)
		}
	}
	for _, address := range slices.Sorted(maps.Keys(c.results)) {
		if !known[address] {
			unapplied = append(unapplied, address)
		}
	}
	const cause = "The cause is an instance that does not come back, or a change that today's plan shows too"
	r.warnAbout(replaced, "Resources would be replaced", "These come back, but the plan after the recovery replaces them. "+cause)
	r.warnAbout(updated, "Resources would be updated", "These come back, but the plan after the recovery updates them in place. "+cause)
	r.warnAbout(deposed, "Deposed objects are not recovered", "Run apply to finish the replacement of these instances")
	r.warnAbout(tainted, "Tainted status is not recovered", "After a recovery, these instances would no longer be tainted")
	r.warnAbout(unapplied, "Configuration is not fully applied", "These instances are not in the state, and were not checked")
}
