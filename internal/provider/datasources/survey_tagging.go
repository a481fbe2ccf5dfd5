package datasources

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"strings"

	"github.com/aws/aws-sdk-go-v2/aws/arn"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/imports"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tagging"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/provider/engine"
)

// This file finds resources of types that are not native.

// stale is the reason for a resource that the tagging API lists, and its own service does not.
const stale = "the tagging API still shows it, and its service does not"

// fromTaggingAPI returns the estates' resources that only the tagging API lists: those of other types, and those of native
// types that their own listing lacked.
func (v *survey) fromTaggingAPI(
	ctx context.Context, seen []*listedResource, covered []coverage,
) (out []*listedResource, listings []coverage) {
	known := map[string]bool{}
	for _, s := range seen {
		known[s.ARN] = true
	}
	for _, region := range v.taggingRegions() {
		session := v.walk.Session.In(region)
		hits, err := v.tags(ctx, session)
		if awsclient.IsDenied(err) && v.optional(region) {
			continue
		}
		var found []*listedResource
		for _, name := range slices.Sorted(maps.Keys(hits)) {
			s := v.fromTags(name, region, hits[name])
			mine := markers.Filter{Estates: v.estates}.Matches(hits[name], s.foldsCase())
			if known[name] || !mine || s.Region != "" && !slices.Contains(v.regions, s.Region) || !v.includes(cmp.Or(s.Type, s.Marker.Address.Type)) {
				continue
			}
			known[name] = true
			if slices.ContainsFunc(covered, func(c coverage) bool { return c.covers(s) }) {
				s.gone = stale
			}
			found = append(found, s)
		}
		err = cmp.Or(err, v.verifyInstances(ctx, session, found), v.markDeleted(ctx, session, found))
		out, listings = append(out, found...), append(listings, newCoverage("", region, len(found), err))
	}
	return out, listings
}

// taggingRegions returns the regions in which the tagging API is called: those of the query, and the home regions of its types.
func (v *survey) taggingRegions() []string {
	out, partition := slices.Clone(v.regions), v.walk.Session.Partition
	for _, region := range tagging.HomeRegions(partition) {
		homed := func(kind string) bool { return tagging.HomeRegionOfType(partition, kind) == region }
		if !slices.Contains(out, region) && (len(v.types) == 0 || slices.ContainsFunc(v.types, homed)) {
			out = append(out, region)
		}
	}
	return out
}

// optional reports whether a denied region is left out without a warning. That applies to a secondary home region that
// nothing in the query names: few accounts use its services, and no grant overrides a region-deny policy.
func (v *survey) optional(region string) bool {
	return len(v.types) == 0 && !slices.Contains(v.regions, region) &&
		region != tagging.HomeRegion(v.walk.Session.Partition, "cloudfront") &&
		region != tagging.HomeRegion(v.walk.Session.Partition, "iam")
}

const scalingGroup = "aws_autoscaling_group"

// scalingGroups lists the estates' Auto Scaling groups, which the tagging API omits.
func (v *survey) scalingGroups(ctx context.Context) (out []*listedResource, covered []coverage) {
	if !v.includes(scalingGroup) {
		return nil, nil
	}
	for _, region := range v.regions {
		session, before := v.walk.Session.In(region), len(out)
		all, err := awsclient.Memo(session, scalingGroup, func() (map[string]map[string]string, error) {
			return tagging.ScalingGroups(ctx, session)
		})
		for name, tags := range all {
			if s := v.fromTags(name, region, tags); slices.Contains(v.estates, s.Marker.Estate) {
				_, s.ID, _ = strings.Cut(name, "/")
				s.verified, out = true, append(out, s)
			}
		}
		covered = append(covered, newCoverage(scalingGroup, region, len(out)-before, err))
	}
	return out, covered
}

// markDeleted asks the services about resources that only the tagging API shows. The permissions for this are optional.
func (v *survey) markDeleted(ctx context.Context, session *awsclient.Session, found []*listedResource) error {
	var names []string
	for _, s := range found {
		if !s.verified && s.gone == "" {
			names = append(names, s.ARN)
		}
	}
	deleted, err := v.deleted(ctx, session, names)
	for _, s := range found {
		if deleted[s.ARN] {
			s.gone = stale
		}
	}
	if awsclient.IsDenied(err) || awsclient.HasCode(err, "AuthorizationError") { // the latter is SNS's denial
		return nil
	}
	return err
}

// fromTags returns a resource of which only the ARN and the tags are known.
func (v *survey) fromTags(name, region string, tags map[string]string) *listedResource {
	s := &listedResource{Entry: engine.Entry{ARN: name, Region: region, Tags: tags, Marker: markers.Observe(tags, false)}}
	if parsed, err := arn.Parse(name); err == nil {
		s.Region, s.Account = parsed.Region, parsed.AccountID
	}
	s.Type = v.typeOf(name, s.Marker.Address.Type)
	return s
}

// typeOf returns the type of the resource with an ARN. If several types fit, it prefers that of the address, and then a
// native one. It returns "" if neither decides.
func (v *survey) typeOf(name, addressed string) string {
	all := imports.Types(name)
	for _, kind := range all {
		if baseType(kind) == baseType(addressed) {
			return kind
		}
	}
	for _, kind := range all {
		if v.nativeType(kind) != nil {
			return "estate_" + baseType(kind)
		}
	}
	if len(all) == 1 {
		return all[0]
	}
	return ""
}

// isOfType reports whether a listing is that of a type.
func (c coverage) isOfType(kind string) bool {
	return !c.Type.IsNull() && baseType(c.Type.ValueString()) == baseType(kind)
}

// covers reports whether this is a complete listing of the resource's type and region.
func (c coverage) covers(s *listedResource) bool {
	return c.Complete && c.isOfType(s.Type) && (c.Region.IsNull() || c.Region.ValueString() == s.Region)
}

// verifyInstances asks EC2 about instances. One that has ended, or does not exist, is gone.
func (v *survey) verifyInstances(ctx context.Context, session *awsclient.Session, found []*listedResource) error {
	byID := map[string]*listedResource{}
	for _, s := range found {
		if id := imports.Parts("aws_instance", s.ARN)["id"]; id != "" {
			byID[id] = s
		}
	}
	if len(byID) == 0 {
		return nil
	}
	there, err := v.instances(ctx, session, slices.Sorted(maps.Keys(byID)))
	if err != nil {
		return err
	}
	for id, s := range byID {
		why, shows := there[id]
		if !shows {
			why = stale
		}
		s.verified, s.gone = true, why
	}
	return nil
}
