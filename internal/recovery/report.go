package recovery

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/lib/memo"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/addrs"
)

// This file describes each instance of a finished recovery.

// report describes the instances of the plans and of the prior state, and those others that no plan has shown.
func (r *run) report(others []*instance) []Instance {
	out, listed := []Instance{}, map[string]bool{}
	for _, i := range slices.AppendSeq(slices.Clone(others), maps.Values(r.instances)) {
		if !i.kept || i.problem != nil {
			described := r.describe(i)
			r.addMembers(i, &described)
			if r.Matching != nil {
				described.Match = r.matcher.matchOf(i, described)
			}
			listed[i.name], out = true, append(out, described)
		}
	}
	for _, o := range r.prior.Objects {
		if name, s := o.String(), r.next.steps[o.String()]; o.Mode == addrs.Managed && !listed[name] {
			listed[name] = true
			out = append(out, Instance{Address: name, Type: o.Address.Type, Outcome: Kept, Action: s.action, Changes: s.changes})
		}
	}
	slices.SortStableFunc(out, func(a, b Instance) int { return strings.Compare(a.Address, b.Address) })
	return out
}

// problemOf returns why an instance does not come back whole, or nil.
func (r *run) problemOf(i *instance) *problem {
	p := i.problem
	if r.Matching != nil && i.request != nil && i.entry == nil && p != nil && !i.Imported {
		return r.matcher.explain(i)
	}
	if i.isLeftToImportBlock() {
		return importedByPlan()
	}
	if p == nil && i.restored != nil {
		return r.shortcoming(i)
	}
	if p != nil && p.outcome == Harmless && !i.Imported && i.hasProvisioner() {
		return provisionerWouldRun()
	}
	return p
}

// isLeftToImportBlock reports whether an import block of the configuration solves the problem of an instance without an entry.
func (i *instance) isLeftToImportBlock() bool {
	p := i.problem
	return i.entry == nil && i.Imported && p.cause != OtherLocation && (p.cause != OtherOwner || p.ofSharedParent) && !p.outlastsImport
}

func (r *run) describe(i *instance) Instance {
	s, checked := r.stepOf(i)
	out := Instance{Address: i.name, Type: i.Address.Type, Outcome: Recovered, Action: s.action, Sources: r.sourceBlocks(i)}
	out.Interchangeable = i.Address.Slotted() && r.references.Interchangeable(i.Address)
	if i.entry != nil {
		out.Method, out.Solved = i.method, slices.Sorted(maps.Keys(i.secretValues()))
	}
	if i.entry != nil && i.found != nil && i.found.method == ByTag {
		out.LiveTags = i.found.Tags
	}
	if e := i.restored; e != nil {
		out.ID, out.Replace = r.redact(e.value.ID()), len(e.replaces) > 0 || i.Replace
		out.Changes, out.Assumed = tfvalue.Distinct(slices.Concat(e.replaces, e.changes, e.unknown)), r.next.assumed[i.name]
	}
	if i.entry != nil && checked && s.action != Fail {
		out.Changes, out.Replace = s.changes, s.action == Replace
	}
	p := r.problemOf(i)
	if p == nil {
		return out
	}
	explained := *p // instances can share a problem
	out.FollowsFrom = r.traceCause(i, &explained)
	out.Effect = r.addEffects(i, &explained)
	if len(r.next.overlooked[i.name].lacking) > 0 {
		out.Effect = Fail
	}
	p = &explained
	r.adviseWithoutImport(i, p)
	out.Outcome, out.Cause, out.Reason, out.Consequence = p.outcome, p.cause, r.redact(p.reason), p.consequence
	out.ReadFailed, out.PlanRemedy, out.Overwrites = p.readFailed, p.planRemedy, p.overwrites
	if p.outcome == Missing && p.cause != Provisioner && i.hasProvisioner() {
		out.Consequence += " Its provisioner runs again."
	}
	if p.cause == NotFound {
		if out.Account, out.Region = i.searched(); out.Account != "" {
			out.Reason += " The search covered " + place(out.Account, out.Region) + "."
		}
	}
	for _, choice := range p.choices {
		if choice = r.reword(choice); r.hasNothingToPush() || r.isForImportBlocks() {
			choice = withoutPush.Replace(choice)
		}
		text, command, _ := strings.Cut(choice, commandMark)
		out.Choices = append(out.Choices, strings.Replace(choice, commandMark, ": "+r.CLI.Name()+" ", 1))
		out.Steps = append(out.Steps, Step{text, command})
	}
	return out
}

// reword removes the secrets from some advice, and has it name the command that is running.
func (r *run) reword(advice string) string {
	if r.Matching != nil {
		advice = asImport.Replace(advice)
	}
	return r.redact(advice)
}

// withoutPush adapts choices to a recovery that has no result.
var withoutPush = strings.NewReplacer("push the state and ", "", "push the state, ", "", "Push the state and import", "Import",
	"Push the state, resolve", "Resolve")

func (r *run) hasNothingToPush() bool {
	return memo.Value(&r.derived, "nothing to push", func() bool {
		isResult := func(i *instance) bool { return i.kept || i.entry != nil && i.method != Recreated }
		return !r.Orphans && !slices.ContainsFunc(r.planned, isResult)
	})
}

// commandMark separates the text of a choice from its command.
const commandMark = ": tofu "

// searched returns where the resource of an instance was looked for. account is "" if that is not known.
func (i *instance) searched() (account, region string) {
	if i.request == nil {
		return "", ""
	}
	s, err := i.request.session.open()
	if err != nil {
		return "", ""
	}
	region = i.trusted.GetString("region")
	if aws, ok := i.request.session.(*awsSession); ok {
		region = aws.RegionOf(i.trusted)
	}
	return s.Account, cmp.Or(region, s.Region)
}

func place(account, region string) string { return "the account " + account + " in " + region }

func (r *run) warnIfNothingFound() {
	var places []string
	for _, i := range r.planned {
		if i.isIdentified() {
			return
		} else if i.problem != nil && i.problem.cause == NotFound {
			account, region := i.searched()
			places = append(places, place(cmp.Or(account, "of the provider"), region))
		}
	}
	if len(places) > 0 && r.Matching != nil {
		r.warnAs("No resource found", "No declared resource was found in %s. If the resources exist, check the variables, the "+
			"credentials and the region.", list(places))
	} else if len(places) > 0 {
		r.warnAs("No resource found", "No declared resource was found with the tags of the estate %q in %s. If the tags "+
			"were written, check the estate's name, the credentials and the region. If they never were, the import command finds "+
			"resources without tags.", r.Estate, list(places))
	}
}

// warn adds a warning about resources that the state does not get.
func (r *run) warn(format string, args ...any) {
	r.warnAs("Resources left out of the state", format, args...)
}

func (r *run) warnAs(summary, format string, args ...any) {
	detail := r.reword(fmt.Sprintf(format, args...))
	r.warnings, r.notices = append(r.warnings, detail), append(r.notices, Notice{summary, detail})
}
