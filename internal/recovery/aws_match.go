package recovery

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awstypes"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/discovery"
	"github.com/tofu-estate/terraform-provider-estate/internal/lib/memo"
)

// This file makes hashicorp/aws a searcher.

func (s *awsSession) lookUp(ctx context.Context, i *instance) (*found, error) {
	q := s.query(ctx, i, i.trusted)
	if tfvalue.IsUnknown(q.Config["region"]) {
		return nil, unknownArguments(i, []string{"region"})
	}
	if !s.Provider.Schemas.Taggable(q.Type) {
		return s.lookUpUntaggable(ctx, i, q)
	}
	f, err := s.lookUpTaggable(ctx, i, q)
	if f != nil {
		s.remember(q, f)
	}
	return f, err
}

// importedAtOnce are common types whose import does not wait for a resource that is absent. A search, which expects absence,
// would read each that exists twice.
var importedAtOnce = []string{
	"aws_cloudwatch_log_group", "aws_cloudwatch_metric_alarm", "aws_iam_policy", "aws_iam_role", "aws_iam_user", "aws_lambda_function",
}

func (s *awsSession) lookUpTaggable(ctx context.Context, i *instance, q discovery.Query) (_ *found, err error) {
	var l discovery.Lookup
	hasEstate := len(s.Estates) > 0 && !s.finder.run.Matching.IgnoreTags
	if hasEstate {
		tagged, result := s.resolveTagged(ctx, i, q)
		if l = result.Lookup; discovery.HidesResource(l.Unreadable) {
			return nil, l.Unreadable
		} else if len(l.Matches) > 0 {
			return s.chooseTagged(i, tagged, l.Matches)
		} else if isFatal(l.Doubt) || isOfListing(l.Doubt) { // the listing may hide a resource with its tags
			return nil, l.Doubt
		}
	}
	named, known := s.NamedID(q)
	switch {
	case !known:
		return nil, errOpen
	case named == "":
		return s.findUnique(ctx, i, q)
	case l.Occupant != nil, l.FreeName != "":
	case slices.Contains(importedAtOnce, q.Type):
		l.Occupant, err = s.Import(ctx, q.Type, named, q.Region)
	default:
		err = s.Search(ctx, q, &l)
	}
	if err != nil {
		return nil, err
	}
	arguments := slices.DeleteFunc(discovery.NamingArguments(q.Type), func(name string) bool { return q.Config.GetString(name) == "" })
	if l.Occupant == nil {
		return nil, notFound(i, "No resource has its "+enumerate(arguments)+".")
	}
	f := &found{Resource: l.Occupant, method: ByArguments, evidence: hasUnique(arguments)}
	if s.Describe(q.Type).S3Object {
		return f, s.checkParent(ctx, i, q, awstypes.Type{Parent: "aws_s3_bucket", ParentID: "{bucket}"}, f)
	}
	return f, nil
}

func (s *awsSession) findUnique(ctx context.Context, i *instance, q discovery.Query) (*found, error) {
	if s.Describe(q.Type).KeepsRevisions {
		return s.findRevision(ctx, i)
	}
	return findUniqueOfType(ctx, i)
}

// findUniqueOfType is findUnique with the keys of the instance's type, in either provider.
func findUniqueOfType(ctx context.Context, i *instance) (*found, error) {
	keys := awstypes.Of(i.Address.Type).Unique
	switch typeName := awstypes.Name(i.Address.Type); {
	case typeName == "aws_route53_zone":
		return findZone(ctx, i)
	case typeName == "aws_security_group" && tfvalue.IsNull(i.trusted["vpc_id"]): // the pool has only the default VPC
		keys = [][]string{{"name"}}
	}
	return findUnique(ctx, i, keys, func(*found) bool { return true })
}

// findZone finds a hosted zone by its name. AWS allows several public ones, but only one can serve the domain, and a second makes
// them open. A VPC can have only one private zone with a name, but another deployment may have associated its own with that VPC.
func findZone(ctx context.Context, i *instance) (*found, error) {
	configured := tfvalue.LeavesOf(i.trusted["vpc"])
	vpcsOf := func(blocks tfvalue.Leaves) []string { return slices.Sorted(slices.Values(blocks[".vpc_id"])) }
	f, err := findUnique(ctx, i, [][]string{{"name"}}, func(f *found) bool {
		live := tfvalue.LeavesOf(f.State["vpc"])
		if len(configured) == 0 {
			return len(live) == 0
		}
		return len(live) > 0 && slices.Equal(vpcsOf(configured), vpcsOf(live)) &&
			len(contrastOf(traitsOf(i, nil), scalarsOf(f.State)).conflicts()) == 0
	})
	switch p, isProblem := errors.AsType[*problem](err); {
	case len(configured) > 0 && isProblem && p.cause == NotFound: // its VPCs may be unknown, or have changed
		return nil, errOpen
	case f != nil && len(configured) > 0:
		f.evidence = "Only one private hosted zone of its VPC can have its name."
	case f != nil:
		f.evidence = "It is the only public hosted zone with its name."
	}
	return f, err
}

// findRevision takes the newest revision that has the configured content. Another may be that of a deployment tool.
func (s *awsSession) findRevision(ctx context.Context, i *instance) (*found, error) {
	if len(i.trusted.UnknownAttributes()) > 0 {
		return nil, errOpen
	}
	var failure error
	hasNewer := false
	f, err := findUnique(ctx, i, s.Describe(i.Address.Type).Unique, func(f *found) bool {
		if hasNewer {
			return false
		}
		e, err := s.restore(ctx, i.supposing(f))
		failure, hasNewer = errors.Join(failure, err), err == nil && e.isExact()
		return hasNewer
	})
	if _, noneFits := errors.AsType[*problem](err); noneFits && failure == nil {
		return nil, errOpen
	} else if f != nil {
		f.evidence = "It is the newest revision of its family that has the configured content."
	}
	return f, errors.Join(err, failure)
}

func (s *awsSession) lookUpUntaggable(ctx context.Context, i *instance, q discovery.Query) (*found, error) {
	row, err := s.Derive(ctx, q.Type)
	if err != nil {
		return nil, err
	}
	if q.Planned != nil && (!isDetermined(row, q) || s.isOutsideSetting(i, row)) {
		return nil, errOpen
	}
	f, err := s.findUntaggable(ctx, i, q)
	if p, ok := errors.AsType[*problem](err); ok && (p.cause == Dependency || p.cause == Ambiguous || p.cause == NoIdentity) {
		return nil, errOpen
	} else if ok && p.cause == NotFound {
		return nil, notFound(i, "No resource has its identifying arguments.")
	} else if f != nil {
		f.evidence = determinedBy(i)
	}
	return f, err
}

// isOutsideSetting reports whether an instance is a setting of the account, or of a resource that the configuration does not
// declare. Every deployment finds the same one.
func (s *awsSession) isOutsideSetting(i *instance, row awstypes.Type) bool {
	if slices.Contains([]string{"account_setting", "default_vpc", "default_subnet"}, row.Search) {
		return true
	}
	return row.IsSetting() && !slices.ContainsFunc(row.LookupArguments(), func(name string) bool {
		return i.request.config[name] != nil && len(s.finder.run.sourcesOf(use{i, name})) > 0
	})
}

//nolint:unparam // It implements searcher.
func (s *awsSession) declared(_ context.Context, i *instance) (*found, error) {
	state := s.forUpstream(i.Address.Type, i.request.prior)
	f := &discovery.Resource{ARN: state.GetString("arn"), State: state, Private: i.request.private, Tags: state.OwnershipTags()}
	return &found{Resource: f}, nil
}

func (s *awsSession) pool(ctx context.Context, i *instance) (*pool, error) {
	q := s.query(ctx, i, i.trusted)
	row, err := s.Derive(ctx, q.Type)
	if err != nil {
		return nil, err
	}
	if !s.Provider.Schemas.Taggable(q.Type) && row.HasLookup() {
		if p, err := s.poolOfLookup(ctx, i, q, row); !errors.Is(err, discovery.ErrNoIdentity) {
			return p, err
		}
	}
	listed, err := s.Candidates(ctx, q)
	if err != nil {
		return nil, err
	}
	return memo.Value(&s.pools, fmt.Sprintf("%s %p", q.Type, listed), func() *pool {
		p := &pool{isComplete: listed.Complete, denied: listed.Denied, isSetting: s.isOutsideSetting(i, row)}
		for _, c := range listed.All {
			read := func(ctx context.Context, i *instance) (*found, error) {
				return foundOf(s.ReadCandidate(ctx, s.query(ctx, i, i.trusted), c))
			}
			p.options = append(p.options, &option{name: c.Name, isDefault: c.IsDefault, listed: lazyScalars(c.Listed), read: read})
		}
		return p
	}), nil
}

// poolOfLookup returns the resources that the arguments of an untaggable type lead to.
func (s *awsSession) poolOfLookup(ctx context.Context, i *instance, q discovery.Query, row awstypes.Type) (*pool, error) {
	if q.Planned == nil {
		return nil, s.Resolve(ctx, q).Reason
	}
	l := s.LookUpUntaggable(ctx, q)
	p := &pool{isComplete: true, isSetting: s.isOutsideSetting(i, row)}
	for _, resource := range l.Matches {
		f := &found{Resource: resource}
		if err := s.checkParent(ctx, i, q, row, f); err != nil {
			return nil, err
		}
		p.options = append(p.options, optionOf(f))
	}
	return p, l.Doubt
}

func foundOf(resource *discovery.Resource, err error) (*found, error) {
	if resource == nil {
		return nil, err
	}
	return &found{Resource: resource}, err
}

func (s *awsSession) readReferenced(ctx context.Context, i *instance, value string) (*found, error) {
	q := s.query(ctx, i, i.trusted)
	f, err := foundOf(s.ReadReferenced(ctx, q, value))
	if f != nil && !s.Provider.Schemas.Taggable(q.Type) {
		err = s.checkParent(ctx, i, q, s.Describe(q.Type), f)
	}
	return f, err
}

func (s *awsSession) allTags(ctx context.Context, i *instance, all []*discovery.Resource) ([]map[string]string, error) {
	if !s.Provider.Schemas.Taggable(i.Address.Type) {
		return make([]map[string]string, len(all)), nil
	}
	return s.AllTags(ctx, i.Address.Type, s.RegionOf(i.trusted), all)
}

func (s *awsSession) isManagedByAWS(ctx context.Context, i *instance, f *found) (bool, error) {
	return s.IsManagedByAWS(ctx, s.query(ctx, i, i.trusted), f.Resource)
}

// findUnlisted looks for the instance's tags among all resources that it may be, because the tagging API lags and omits
// types. It only adds to that API, so its failures do not count.
func (s *awsSession) findUnlisted(ctx context.Context, i *instance, q discovery.Query) []*discovery.Resource {
	p, err := s.pool(ctx, i)
	if err != nil {
		return nil
	}
	var tagged []*discovery.Resource
	traits := slices.DeleteFunc(traitsOf(i, nil), func(t trait) bool { return t.kind == label })
	options := slices.DeleteFunc(slices.Clone(p.narrow(traits)), func(o *option) bool {
		listed := o.listed()
		return len(contrastOf(traits, listed).other) > 0 || listed[tagPrefix] != "" && !s.HasAddress(listed.tags(), q.Address)
	})
	for _, o := range options[:min(len(options), maxCompared)] {
		if f, _ := o.read(ctx, i); f != nil && s.HasAddress(f.Tags, q.Address) && !q.Managed(f.Resource) {
			tagged = append(tagged, f.Resource)
		}
	}
	return tagged
}
