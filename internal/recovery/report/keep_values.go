package report

import (
	"slices"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/lib/memo"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/graph"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/problem"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/values"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/addrs"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration"
)

// This file has the advice that keeps a lost value's replacement away from existing resources.

// listAll is problem.List without a limit. A long list names blocks instead of their instances.
func listAll(names []string) string {
	if names = tfvalue.Distinct(names); len(names) > problem.MaxListed {
		for n, name := range names {
			names[n] = instanceKey.ReplaceAllString(name, "")
		}
	}
	return strings.Join(slices.Compact(slices.Sorted(slices.Values(names))), ", ")
}

// keepLiveValues advises to ignore the changes of some arguments. uses are all those that the lost value reaches, and lost names that
// value. An ignored argument has the value in the state, so one that no read returns is null for all that refers to it.
func (b *Builder) keepLiveValues(arguments []string, uses []graph.Use, lost string) problem.Choice {
	var unread, referrers []string
	for _, u := range uses {
		if !u.Instance.IsIdentified() || !values.IsUnread(u) {
			continue
		}
		block := u.Instance.Block
		all := memo.Value(&b.derived, "referrers "+block+" "+u.Argument, func() []string { return b.Graph.References.Referrers(block, u.Argument) })
		if len(all) > 0 {
			unread, referrers = append(unread, u.String()), append(referrers, all...)
		}
	}
	if len(unread) > 0 {
		return problem.Say("Do not use ignore_changes yet: the state lacks " + listAll(unread) + ", so " + listAll(referrers) +
			" would get null. First make those references use " + lost + " directly. Then " + problem.Again)
	}
	return problem.Say("To keep the live values, add these arguments to ignore_changes: " + listAll(arguments) + ". Then " + problem.Again)
}

// replacedBeside returns the instances that the next plan may replace because of a lost value, although none of its uses forces that.
// ignore_changes on those uses does not prevent it: the cause is a replace_triggered_by, or a data source that waits for the new value.
func (b *Builder) replacedBeside(block string, uses []graph.Use) (names []string) {
	waits := func(from configuration.Source) bool {
		return from.Resource.Mode == addrs.Data && b.Graph.Prerequisites(from.Block)[block]
	}
	for _, i := range b.Graph.Planned {
		s := b.next.steps[i.Name]
		if s.action != Replace || !i.IsIdentified() || !b.Graph.Prerequisites(i.Block)[block] {
			continue
		}
		unknown := tfvalue.AsObject(s.config).UnknownAttributes()
		if i.Replace || slices.ContainsFunc(s.replaces, func(argument string) bool {
			return slices.Contains(unknown, argument) && !slices.Contains(uses, graph.Use{Instance: i, Argument: argument}) &&
				slices.ContainsFunc(b.Graph.References.Sources(i.Address, argument), waits)
		}) {
			names = append(names, i.Name)
		}
	}
	return names
}

// replacesOnceKnown reports whether a new value of an argument replaces the resource, although hashicorp/aws 6 plans an update while
// that value is unknown. A version of a secret cannot change.
func replacesOnceKnown(u graph.Use) bool {
	return u.Instance.Address.Type == "aws_secretsmanager_secret_version" && (u.Argument == "secret_string" || u.Argument == "secret_binary")
}
