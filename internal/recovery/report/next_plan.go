package report

import (
	"bytes"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/graph"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/source"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/addrs"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfplan"
)

// This file reads the plan against the finished state. Unlike the earlier plans, that one has the providers validate
// each configuration and plan each update, so that it shows what the user's next plan does.

// nextPlan is the result of that plan.
type nextPlan struct {
	// steps has each instance that the plan has reached, by address.
	steps    map[string]step
	failures []failure
	// evaluated has the blocks of those instances, and the data sources that were read.
	evaluated map[string]bool
	// summary is nil if the plan could not be run.
	summary *NextPlan
	// entries has what the plan does, and configs the encoded configuration of each instance with a request, by address.
	entries []tfplan.Entry
	configs map[string][]byte
}

// step is what the next plan does to an instance.
type step struct {
	action Action
	// changes are the arguments that it changes, and replaces those among them that cannot change in place.
	changes, replaces []string
	// config, before and after are the encoded values of an instance with a request that it updates or replaces.
	config, before, after []byte
}

// SetNextPlan takes in the plan against the finished state. isWrapped is set if the user's plans run hashicorp/aws inside the
// wrapper. p is nil if the plan could not be run.
func (b *Builder) SetNextPlan(p *graph.Plan, isWrapped bool) {
	if b.next = (nextPlan{steps: map[string]step{}, evaluated: map[string]bool{}, configs: map[string][]byte{}}); p == nil {
		return
	}
	summary := &NextPlan{Actions: map[Action]int{}}
	b.next.summary, b.next.failures = summary, b.locate(p.Errors)
	shown := map[string]bool{}
	for _, f := range b.next.failures {
		summary.Errors = append(summary.Errors, b.redactFailure(f.text))
		if key := fmt.Sprint(f.at, f.headline()); !shown[key] {
			shown[key], summary.Distinct = true, append(summary.Distinct, b.redactFailure(f.text))
		}
	}
	for _, c := range p.Instances {
		name, s := c.Address.String(), stepOf(c)
		if len(s.changes) > 0 && c.Request != nil {
			s.config, s.before, s.after = c.Request.EncodedConfig, c.Before, c.After
		}
		b.next.steps[name], b.next.evaluated[instanceKey.ReplaceAllString(name, "")] = s, true
		if c.Request != nil {
			b.next.configs[name] = c.Request.EncodedConfig
		}
		if s.action != "" {
			summary.Actions[s.action]++
			b.next.entries = append(b.next.entries, entryOf(c, s.action))
		}
		if s.action == Create && c.Request != nil && isWrapped {
			_, isAWS := c.Request.Provider.(*source.AWS)
			summary.MayStop = summary.MayStop || isAWS
		}
	}
	if p.Prior == nil {
		return
	}
	for _, o := range p.Prior.Objects {
		if o.Mode == addrs.Data {
			b.next.evaluated[instanceKey.ReplaceAllString(o.String(), "")] = true
		}
	}
}

// ActionOf returns what a plan does to an instance.
func ActionOf(p graph.Planned) Action { return stepOf(p).action }

func stepOf(p graph.Planned) step {
	switch {
	case p.Removed && p.Forgotten:
		return step{action: Forget}
	case p.Removed:
		return step{action: Destroy}
	case p.Replace:
		changes := tfvalue.Distinct(slices.Sorted(slices.Values(slices.Concat(p.Replacing, changesOf(p)))))
		return step{action: Replace, changes: changes, replaces: p.Replacing}
	case p.Create:
		return step{action: Create}
	case !p.Unchanged:
		return step{action: Update, changes: changesOf(p)}
	case p.Imported:
		return step{action: ImportAction}
	}
	return step{}
}

// changesOf returns the arguments that an update or a replacement changes, without the attributes that follow from them.
func changesOf(p graph.Planned) (out []string) {
	before, after := tfvalue.AsObject(p.Before), tfvalue.AsObject(p.After)
	var config tfvalue.Object
	if p.Request != nil {
		config = tfvalue.AsObject(p.Request.EncodedConfig)
	}
	for _, name := range slices.Sorted(maps.Keys(after)) {
		was, is := tfvalue.LeavesOf(before[name]), tfvalue.LeavesOf(after[name])
		isSet := len(tfvalue.LeavesOf(config[name])) > 0
		isComputed := !isSet && (p.Replace || len(is.Containing(tfvalue.UnknownLeaf)) > 0)
		if p.Replace && p.Request != nil && !p.Request.IsInAWS() {
			isComputed = isComputed || differsOnlyWhereComputed(was, is, tfvalue.LeavesOf(config[name]))
		}
		if !bytes.Equal(before[name], after[name]) && len(was)+len(is) > 0 && !isComputed {
			out = append(out, strings.Replace(name, graph.AllTags, "tags", 1))
		}
	}
	return tfvalue.Distinct(out)
}

// stepOf returns what the next plan does to an instance, and whether that is known.
func (b *Builder) stepOf(i *graph.Instance) (step, bool) {
	s, reached := b.next.steps[i.Name]
	if !reached && b.next.failureOf(i) != nil {
		return step{action: Fail}, true
	}
	return s, reached
}

// failureOf returns an error that the next plan reports in the block of an instance that it has not planned.
func (n nextPlan) failureOf(i *graph.Instance) *failure {
	_, reached := n.steps[i.Name]
	if at := slices.IndexFunc(n.failures, func(f failure) bool { return slices.Contains(f.at, i.Block) }); at >= 0 && !reached {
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
