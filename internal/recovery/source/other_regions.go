package source

import (
	"context"
	"fmt"
	"maps"
	"slices"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awstypes"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/discovery"
	"github.com/tofu-estate/terraform-provider-estate/internal/lib/memo"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/graph"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/problem"
)

// This file looks for an instance's name in the regions where a person may have created its resource by mistake.

// consoleRegion is where the console starts.
const consoleRegion = "us-east-1"

// declared has the regions that the configuration uses. Each has the results of nameOf for its instances.
type declared map[string]map[string]bool

// inOtherRegions returns a problem if another region has a resource with the type and the name of an instance, and otherwise nil.
// A failure is no evidence, because organizations commonly deny all calls in the regions that they do not use.
func (s *Fetcher) inOtherRegions(ctx context.Context, i *graph.Instance) error {
	name := nameOf(i.Address.Type, i.Known)
	session, err := i.Request.Provider.Open()
	if err != nil || name == "" || i.Known["region"] == nil { // global types have no such argument
		return nil //nolint:nilerr // The lookup in the instance's own region has reported the failure.
	}
	_, home := i.Searched()
	used := memo.Value(&s.regions, fmt.Sprint("declared ", s.claims), s.declared)
	profile := i.Request.Provider.Config().GetString("profile")
	usual := memo.Value(&s.regions, "profile "+profile, func() []string { return s.Environment.DefaultRegions(ctx, profile) })
	for _, region := range tfvalue.Distinct(slices.Concat(slices.Sorted(maps.Keys(used)), usual, []string{session.Region, consoleRegion})) {
		there := supposing(i, map[string]string{"region": region})
		// Before version 6, hashicorp/aws reads only in the region of its provider block.
		if _, searched := there.Searched(); region == home || searched != region || used[region][name] ||
			awsclient.PartitionOf(region) != session.Partition {
			continue
		}
		if id := s.findByName(ctx, there); id != "" {
			return otherRegion(id, region, home)
		}
	}
	return nil
}

func (s *Fetcher) declared() declared {
	out := declared{}
	for _, i := range s.Planned() {
		if _, region := i.Searched(); region != "" && i.HasKnownProvider() {
			if out[region] == nil {
				out[region] = map[string]bool{}
			}
			out[region][nameOf(i.Address.Type, i.Known)] = true
		}
	}
	return out
}

// nameOf returns the type and the names of a configuration, or "" if no name finds its resource in another region. The IDs of
// a VPC and other parents are regional, and the names of buckets are not.
func nameOf(typeName string, config tfvalue.Object) string {
	row, names := awstypes.Of(typeName), ""
	if row.Parent != "" || config.GetString("bucket") != "" || config.GetString("vpc_id") != "" && row.Name == "aws_security_group" {
		return ""
	}
	for _, argument := range slices.Sorted(maps.Keys(config)) {
		isName := awstypes.HasRole(typeName, argument, awstypes.RoleUniqueName) || slices.Contains(discovery.NamingArguments(typeName), argument)
		if text := config.GetString(argument); isName && text != "" && argument != "region" {
			names += " " + text
		}
	}
	if names == "" {
		return ""
	}
	return awstypes.Name(typeName) + names
}

// findByName returns the ID of the resource with an instance's name, or "". It disregards one that is known to be another state's.
func (s *Fetcher) findByName(ctx context.Context, i *graph.Instance) string {
	if argument := awstypes.Of(i.Address.Type).Confidential; argument != "" { // a read would return its value
		listing, err := Of(i).list(ctx, i)
		if err != nil {
			return ""
		}
		for _, l := range listing.All {
			if l.Scalars()[argument] == i.Known.GetString(argument) && s.checkOwner(i, "It", l.Scalars().Tags()) == nil {
				return l.Name
			}
		}
		return ""
	}
	f, err := Of(i).Find(ctx, i, TagsOrArguments)
	if err != nil || f == nil || s.IsClaimed(i.Address.Type, f.State) || s.checkOwner(i, "It", f.Tags) != nil || s.stateWith(i, f) != "" ||
		s.Workspaces.holderOf(i.Address.Type, "", f.State) != "" {
		return ""
	}
	return f.ID()
}

// otherRegion has its advice in the reason too, because an import block alone would not find the resource.
func otherRegion(id, region, home string) *problem.Problem {
	move := "If that is its resource, give its block the region " + region + ", or a provider block for that region"
	p := problem.LeftOut(problem.Ambiguous, fmt.Sprintf("No resource has the configured name in %s, but %s has it in %s. %s.", home, id, region, move),
		problem.MayDuplicate, problem.Say(move+", and "+problem.Again),
		problem.Say("If that resource is another deployment's, let the next apply create this one."))
	p.HasOwnAdvice = true
	return p
}
