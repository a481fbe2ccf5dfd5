package command

import (
	"fmt"
	"slices"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/lib/console"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/diagnostics"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/problem"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/report"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/verdict"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/addrs"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration"
)

// This file says what an apply after import or recover takes away. A user may read only the last step, so that step repeats it.

// describeHarm returns sentences that each end with a space, or "" if the next apply is known to take nothing away.
func describeHarm(result *report.Result) string {
	var replaced, destroyed, detached, uncompared, overwritten, created []string
	for _, i := range result.Instances {
		switch {
		case i.Action == report.Destroy, i.Outcome == problem.Orphan && i.Action == "":
			destroyed = append(destroyed, i.Address)
		case i.Cause == problem.Proposed:
			continue
		case i.Action == report.Replace, i.Replace && i.Action != report.Create:
			replaced = append(replaced, i.Address+replacedBecause(i, result.Instances))
		case i.Overwrites:
			overwritten = append(overwritten, i.Address)
		case i.Outcome == problem.Missing, i.Action == report.Create && i.IsOpen():
			created = append(created, i.Address)
		}
		if len(i.Detaches) > 0 {
			detached = append(detached, i.Address+" ("+abridgeNames(i.Detaches)+")")
		}
		if i.MembersNotCompared {
			uncompared = append(uncompared, i.Address)
		}
	}
	var b strings.Builder
	add := func(format string, names []string) {
		if len(names) > 0 {
			say(&b, format+" ", abridgeNames(names))
		}
	}
	add("The apply DESTROYS %s.", destroyed)
	add("The apply REPLACES %s.", replaced)
	add("The apply DETACHES members of %s.", detached)
	add("The members of %s were not compared, and an apply detaches any that the configuration does not list.", uncompared)
	add("The apply overwrites the live settings of %s, which were not compared.", overwritten)
	add("The apply creates %s anew.", created)
	updates := harmsOfUpdates(result)
	for _, text := range updates[:min(len(updates), maxListed)] {
		say(&b, "The apply %s. ", text)
	}
	if more := len(updates) - maxListed; more > 0 {
		say(&b, "It makes %d more harmful changes, which import -write lists. ", more)
	}
	const unnamed = "may replace or destroy resources that are not named here. "
	if result.NextPlan == nil {
		b.WriteString("The next plan could not be checked in full, so it " + unnamed)
	} else if len(result.NextPlan.Errors) > 0 {
		b.WriteString("The next plan FAILS with the errors above. Correct them first. The plan " + unnamed)
	}
	return console.Printable(b.String())
}

// harmsOfUpdates returns what the updates of the next plan do, apart from detaching the members that an instance names itself.
func harmsOfUpdates(result *report.Result) (texts []string) {
	namesMembers := map[string]bool{}
	for _, i := range result.Instances {
		namesMembers[i.Address] = len(i.Detaches) > 0
	}
	for _, c := range verdict.Predict(result).Harms() {
		for _, e := range c.Effects {
			if c.Action == report.Update && e.Kind.IsHarmful() && (e.Kind != verdict.RemovesMembers || !namesMembers[c.Address]) {
				texts = append(texts, e.Text)
			}
		}
	}
	return texts
}

// replacedBecause names the instances whose new values replace one, in parentheses, or returns "".
func replacedBecause(replaced report.Instance, all []report.Instance) string {
	var causes []string
	for _, i := range all {
		if i.Effect != report.Replace || i.Outcome != problem.Missing {
			continue
		}
		if _, address, err := addrs.ParseInstance(i.Address); err == nil && slices.Contains(replaced.Sources, configuration.BlockOf(address)) {
			causes = append(causes, i.Address)
		}
	}
	if len(causes) == 0 {
		return ""
	}
	return " (because it creates " + abridgeNames(causes) + " anew)"
}

// abridgeNames joins the first few of some names, and counts the rest.
func abridgeNames(names []string) string {
	if len(names) <= maxListed {
		return strings.Join(names, ", ")
	}
	return fmt.Sprintf("%s and %d more (see -json)", strings.Join(names[:maxListed], ", "), len(names)-maxListed)
}

// warnOfExclusive names the instances that detach unlisted members, for a recovery that starts no provider and so reads none.
func (in *invocation) warnOfExclusive(all []recovery.Import) {
	var names []string
	for _, i := range all {
		if _, address, err := addrs.ParseInstance(i.Address); err == nil && report.IsExclusive(address.Type) {
			names = append(names, i.Address)
		}
	}
	if len(names) > 0 {
		in.warn("Members not compared", diagnostics.Listed("An apply detaches every member that these instances do not list, and "+
			"their live members were not read:", diagnostics.Abridged(names))+"\n\nTo have those members named, run import instead.")
	}
}
