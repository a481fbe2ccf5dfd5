package main

import (
	"cmp"
	"fmt"
	"slices"
)

// The outcomes of one instance, as drill and recover print them.
const (
	instanceRecovered = "recovered"
	instancePartial   = "partial"
	instanceHarmless  = "harmless"
	instanceMissing   = "missing"
	instanceWrong     = "wrong"
)

// report holds what drill or recover printed, by address.
type report map[string]reportEntry

type reportEntry struct{ Address, Outcome, Cause, Reason string }

func newReport(entries []reportEntry) report {
	r := report{}
	for _, entry := range entries {
		r[entry.Address] = entry
	}
	return r
}

// listed describes the instances that need the user's attention.
func (r report) listed() []string {
	var out []string
	for _, address := range sortedKeys(r) {
		if e := r[address]; e.Outcome != instanceRecovered && e.Outcome != instanceHarmless {
			out = append(out, fmt.Sprintf("%s: %s (%s): %s", address, e.Outcome, e.Cause, e.Reason))
		}
	}
	return out
}

// checkRebuilt compares a rebuilt state with the lost one and with the report of recover. It returns the outcome of
// each lost instance. The states decide it; the report can only add that an instance is partial or its loss harmless.
func (r *result) checkRebuilt(lost, rebuilt state, reported report) map[string]string {
	outcomes, awsCounts := map[string]string{}, map[string]int{}
	var wrong, misreported []string
	for _, address := range sortedKeys(lost, rebuilt) {
		was, existed := lost[address]
		is, exists := rebuilt[address]
		outcome, claimed := instanceRecovered, reported[address].Outcome
		switch {
		case !exists && !was.aws && claimed == instanceHarmless:
			outcome = instanceHarmless
		case !exists:
			outcome = instanceMissing
		case !existed || was.id != is.id:
			outcome = instanceWrong
			wrong = append(wrong, fmt.Sprintf("%s was %q and is %q", address, was.id, is.id))
		case claimed == instancePartial:
			outcome = instancePartial
		}
		if outcome != claimed && outcome != instanceWrong {
			misreported = append(misreported, mismatch(address, outcome, claimed))
		}
		if existed {
			outcomes[address] = outcome
		}
		if was.aws || is.aws {
			awsCounts[outcome]++
		}
	}
	r.recovered = awsCounts[instanceRecovered] + awsCounts[instancePartial]
	r.wrong, r.missing, r.listed = awsCounts[instanceWrong], awsCounts[instanceMissing], reported.listed()
	r.fail("recover: wrong resources", wrong)
	r.fail("recover: the report differs from the rebuilt state", misreported)
	return outcomes
}

// checkPrediction compares the report of drill with the outcomes of the real recovery.
func (r *result) checkPrediction(outcomes map[string]string, predicted report) {
	var differences []string
	for _, address := range sortedKeys(outcomes) {
		if claimed := predicted[address].Outcome; claimed != outcomes[address] {
			differences = append(differences, mismatch(address, outcomes[address], claimed))
		}
	}
	r.drilled, r.predicted = len(outcomes), len(outcomes)-len(differences)
	r.fail("drill: wrong predictions", differences)
}

func mismatch(address, outcome, claimed string) string {
	return fmt.Sprintf("%s is %s, and is reported as %s", address, outcome, cmp.Or(claimed, "nothing"))
}

// checkSamePlan compares the plans before the loss and after the recovery. They may differ only if recover has listed
// an instance.
func (r *result) checkSamePlan(before, after step) {
	r.checkReadOnly(after)
	differences := append(comparePlans(before.plan, after.plan), unsettled(after.plan)...)
	for _, name := range after.changedOutputs {
		if !slices.Contains(before.changedOutputs, name) {
			differences = append(differences, "output."+name+" changes")
		}
	}
	r.planDifferences = len(differences)
	if len(r.listed) == 0 {
		r.fail(after.name+": differs from the plan before the loss", differences)
		return
	}
	for _, difference := range differences {
		r.notes = append(r.notes, after.name+": "+difference)
	}
}

// checkLastPlan is checkSamePlan for a plan that may fail. That is an error unless recover has listed an instance.
func (r *result) checkLastPlan(before, after step) error {
	if after.err == nil {
		r.checkSamePlan(before, after)
		if r.lastPlan = "same"; r.planDifferences > 0 {
			r.lastPlan = "differs"
		}
		return nil
	}
	if r.lastPlan = "fails"; len(r.listed) == 0 {
		return after.err
	}
	r.checkReadOnly(after)
	r.notes = append(r.notes, after.err.Error())
	return nil
}
