package source

import (
	"context"
	"errors"
	"slices"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awstypes"
	"github.com/tofu-estate/terraform-provider-estate/internal/discovery"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/graph"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/match"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/problem"
)

// This file finds the resource that the arguments of an instance prove, with hashicorp/aws.

// findByArguments goes on from a lookup by tags, which may have read the name already.
func (s *AWS) findByArguments(ctx context.Context, i *graph.Instance, q discovery.Query, l discovery.Lookup) (_ *graph.Found, err error) {
	named, known := s.NamedID(q)
	switch {
	case !known:
		return nil, errOpen
	case named == "" && s.Describe(q.Type).KeepsRevisions:
		return s.findRevision(ctx, i)
	case named == "":
		return findUniqueOfType(ctx, i)
	case l.Occupant != nil, l.FreeName != "":
	case s.Describe(q.Type).QuickImport:
		l.Occupant, err = s.Import(ctx, q.Type, named, q.Region)
	default:
		err = s.Search(ctx, q, &l)
	}
	if err != nil {
		return nil, err
	}
	arguments := slices.DeleteFunc(discovery.NamingArguments(q.Type), func(name string) bool { return q.Config.GetString(name) == "" })
	if l.Occupant == nil {
		return nil, problem.NoResource(i.Address.Type, "No resource has the configured "+problem.Enumerate(arguments)+".")
	}
	f := foundBy(match.ByArguments, l.Occupant)
	if f.Match.Evidence = hasUnique(arguments); s.Describe(q.Type).S3Object {
		return f, s.checkParent(ctx, i, q, awstypes.Type{Parent: "aws_s3_bucket", ParentID: "{bucket}"}, f)
	}
	return f, nil
}

// findRevision takes the newest revision that has the configured content. Another may be that of a deployment tool.
func (s *AWS) findRevision(ctx context.Context, i *graph.Instance) (*graph.Found, error) {
	if len(i.Known.UnknownAttributes()) > 0 {
		return nil, errOpen
	}
	var failure error
	hasNewer := false
	f, err := findUnique(ctx, i, s.Describe(i.Address.Type).Unique, func(f *graph.Found) bool {
		if hasNewer {
			return false
		}
		e, err := s.Restore(ctx, i, f)
		failure, hasNewer = errors.Join(failure, err), err == nil && e.IsExact()
		return hasNewer
	})
	if problem.In(err) != nil && failure == nil {
		return nil, errOpen
	} else if f != nil {
		f.Match.Evidence = "It is the newest revision of its family that has the configured content."
	}
	return f, errors.Join(err, failure)
}

// findDetermined finds an untaggable resource only if its arguments lead to a single one.
func (s *AWS) findDetermined(ctx context.Context, i *graph.Instance, q discovery.Query) (*graph.Found, error) {
	row, err := s.Derive(ctx, q.Type)
	if err != nil {
		return nil, err
	}
	if q.Planned != nil && (!isDetermined(row, q) || s.isOutsideSetting(i, row)) {
		return nil, errOpen
	}
	f, err := s.findUntaggable(ctx, i, q, TagsOrArguments)
	if err == nil && len(q.Config.UnknownAttributes()) > 0 && s.isUnset(q, row, f) { // an update to an unknown value would look like a loss
		return nil, problem.NoResource(i.Address.Type, match.PlaceIsFree)
	}
	if p := problem.In(err); p.Has(problem.Dependency, problem.Ambiguous, problem.NoIdentity) {
		return nil, errOpen
	} else if p.Has(problem.NotFound) {
		return nil, problem.NoResource(i.Address.Type, "No resource has its identifying arguments.")
	} else if f != nil {
		f.Match.Evidence = determinedBy(i)
	}
	return f, err
}

// isOutsideSetting reports whether an instance is a setting of the account, or of a resource that the configuration does not
// declare. Every deployment finds the same one.
func (s *AWS) isOutsideSetting(i *graph.Instance, row awstypes.Type) bool {
	if slices.Contains([]string{"account_setting", "default_vpc", "default_subnet"}, row.Search) {
		return true
	}
	return row.IsSetting() && !slices.ContainsFunc(row.LookupArguments(), func(name string) bool {
		return len((graph.Use{Instance: i, Argument: name}).Sources()) > 0
	})
}
