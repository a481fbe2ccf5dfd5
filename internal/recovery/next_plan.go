package recovery

import (
	"bytes"
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/addrs"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfstate"
)

// This file plans once more, against the finished state. Unlike the earlier plans, this one has the providers validate
// each configuration and plan each update, so that it shows what the user's next plan does.

// nextPlan is the result of that plan.
type nextPlan struct {
	// steps has each instance that the plan has reached, by address.
	steps    map[string]step
	failures []failure
	// evaluated has the blocks of those instances, and the data sources that were read.
	evaluated map[string]bool
	// overlooked has, by address, the arguments whose change the provider would notice only during the apply, which then fails.
	overlooked map[string]overlooked
	// assumed has, by address, the arguments that the plan takes as unchanged although AWS does not return them.
	assumed map[string][]string
	// summary is nil if the plan could not be run.
	summary *NextPlan
}

// step is what the next plan does to an instance.
type step struct {
	action Action
	// changes are the arguments that it changes, and replaces those among them that cannot change in place.
	changes, replaces []string
}

// checkNextPlan sets r.next, and returns the planned instances. A plan that cannot be run costs only this check.
func (r *run) checkNextPlan(ctx context.Context, s *tfstate.File) []planned {
	r.plans++
	r.next = nextPlan{steps: map[string]step{}, evaluated: map[string]bool{}}
	r.server.beginCheck(s)
	p, err := r.planAgainst(ctx, s)
	if p == nil {
		r.warnAs("Next plan not checked", "The state is not affected, but review its first plan with care: %s", err)
		return nil
	}
	summary := &NextPlan{Actions: map[Action]int{}}
	r.next.summary, r.next.failures = summary, r.locate(p.errors)
	shown := map[string]bool{}
	for _, f := range r.next.failures {
		summary.Errors = append(summary.Errors, r.redact(f.text))
		if key := fmt.Sprint(f.at, f.headline()); !shown[key] {
			shown[key], summary.Distinct = true, append(summary.Distinct, r.redact(f.text))
		}
	}
	for _, c := range p.instances {
		name, s := c.Address.String(), c.step()
		r.next.steps[name], r.next.evaluated[instanceKey.ReplaceAllString(name, "")] = s, true
		if s.action != "" {
			summary.Actions[s.action]++
		}
		summary.MayStop = summary.MayStop || s.action == Create && c.request != nil && r.server.wraps(c.request.session)
	}
	if p.prior == nil {
		return p.instances
	}
	for _, o := range p.prior.Objects {
		if o.Mode == addrs.Data {
			r.next.evaluated[instanceKey.ReplaceAllString(o.String(), "")] = true
		}
	}
	return p.instances
}

func (p planned) step() step {
	switch {
	case p.Removed && p.Forgotten:
		return step{action: Forget}
	case p.Removed:
		return step{action: Destroy}
	case p.Replace:
		return step{Replace, tfvalue.Distinct(slices.Sorted(slices.Values(slices.Concat(p.Replacing, p.changes())))), p.Replacing}
	case p.Create:
		return step{action: Create}
	case !p.Unchanged:
		return step{action: Update, changes: p.changes()}
	case p.Imported:
		return step{action: ImportAction}
	}
	return step{}
}

// changes returns the arguments that an update or a replacement changes, without the attributes that follow from them.
func (p planned) changes() (out []string) {
	before, after := tfvalue.AsObject(p.Before), tfvalue.AsObject(p.After)
	var config tfvalue.Object
	if p.request != nil {
		config = tfvalue.AsObject(p.request.encoded)
	}
	for _, name := range slices.Sorted(maps.Keys(after)) {
		was, is := tfvalue.LeavesOf(before[name]), tfvalue.LeavesOf(after[name])
		isSet := len(tfvalue.LeavesOf(config[name])) > 0
		isComputed := !isSet && (p.Replace || len(is.Containing(tfvalue.UnknownLeaf)) > 0)
		if !bytes.Equal(before[name], after[name]) && len(was)+len(is) > 0 && !isComputed {
			out = append(out, strings.Replace(name, allTags, "tags", 1))
		}
	}
	return tfvalue.Distinct(out)
}

// stepOf returns what the next plan does to an instance, and whether that is known.
func (r *run) stepOf(i *instance) (step, bool) {
	s, reached := r.next.steps[i.name]
	if !reached && r.next.failureOf(i) != nil {
		return step{action: Fail}, true
	}
	return s, reached
}

// failureOf returns an error that the next plan reports in the block of an instance that it has not planned.
func (n nextPlan) failureOf(i *instance) *failure {
	_, reached := n.steps[i.name]
	if at := slices.IndexFunc(n.failures, func(f failure) bool { return slices.Contains(f.at, i.block) }); at >= 0 && !reached {
		return &n.failures[at]
	}
	return nil
}

// consequence describes a step for an instance that is in the state.
func (s step) consequence() string {
	switch s.action {
	case Fail:
		return "The next plan fails at it."
	case Replace:
		return "The next apply replaces it."
	case Update:
		return "The next apply updates it in place."
	default:
		return "The next plan does not change it."
	}
}
