package source

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awstypes"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tagrules"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/discovery"
	"github.com/tofu-estate/terraform-provider-estate/internal/lib/memo"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/graph"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/match"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/problem"
)

// This file finds the resource that ownership tags prove, and decides whether it may enter the state.

// Find implements Source.
func (s *AWS) Find(ctx context.Context, i *graph.Instance, by Proof) (f *graph.Found, err error) {
	q := s.query(ctx, i, i.Known)
	switch isTaggable := s.Provider.Schemas.Taggable(q.Type); {
	case by == TagsOrArguments && tfvalue.IsUnknown(q.Config["region"]):
		return nil, problem.UnknownArguments(i.Address.Type, []string{"region"})
	case !isTaggable && by == TagsOrArguments:
		return s.findDetermined(ctx, i, q)
	case !isTaggable:
		return s.findUntaggable(ctx, i, q, by)
	}
	if f, err = s.findTaggable(ctx, i, q, by); f != nil {
		s.remember(q, f)
	}
	return f, err
}

// findTaggable looks for ownership tags first, whatever else is accepted as proof.
func (s *AWS) findTaggable(ctx context.Context, i *graph.Instance, q discovery.Query, by Proof) (*graph.Found, error) {
	tagged, result := q, discovery.Result{}
	if by == Tags || len(s.Estates) > 0 && !s.fetcher.Policy.IgnoresTags {
		tagged, result = s.resolveTagged(ctx, i, q)
	}
	switch {
	case discovery.HidesResource(result.Unreadable): // it may be the right one, even if another was read
		return nil, result.Unreadable
	case len(result.Matches) > 0:
		return s.chooseTagged(i, tagged, result.Matches)
	case by == Tags:
		return s.findWithoutAddressTag(ctx, i, tagged, result)
	case IsFatal(result.Doubt) || isOfListing(result.Doubt): // the listing may hide a resource with its tags
		return nil, result.Doubt
	}
	return s.findByArguments(ctx, i, q, result.Lookup)
}

// findWithoutAddressTag is for the resources of the estate that cannot have an address tag, or whose tags AWS does not list.
func (s *AWS) findWithoutAddressTag(ctx context.Context, i *graph.Instance, q discovery.Query, result discovery.Result) (*graph.Found, error) {
	switch {
	case errors.Is(result.Reason, discovery.ErrNameTaken) && i.Resource != nil:
		return s.takeByName(ctx, i, q, result.Occupant)
	case IsFatal(result.Reason), result.Unreadable != nil, i.Resource == nil:
		return nil, result.Reason
	}
	if _, err := s.Source.List(ctx, q.Type, q.Region); discovery.HidesResource(err) { // a search misses a resource that has drifted
		return nil, listingError{err}
	}
	if f, err := s.findUnaddressed(ctx, i, q, result.Lookup); f != nil || err != nil {
		return f, err
	}
	if errors.Is(result.Reason, discovery.ErrNotListed) {
		if tagged := s.findUnlisted(ctx, i, q); len(tagged) > 0 {
			return s.chooseTagged(i, q, tagged)
		}
	}
	return nil, s.explain(i, q, result)
}

// remember keeps a resource, so that its children need not read it again.
func (s *AWS) remember(q discovery.Query, f *graph.Found) {
	for _, name := range discovery.NamesOf(q.Type, f.State) {
		_, _ = memo.Get(&s.reads, readKey(q.Type, q.Region, name), func() (*discovery.Resource, error) { return f.Resource, nil })
	}
}

// isDetermined reports whether the arguments of an untaggable instance lead to one resource, and not to candidates.
func isDetermined(row awstypes.Type, q discovery.Query) bool {
	return discovery.KeyOf(row, q.Arguments()) != "" || row.StateID != "" || row.ByIdentity ||
		row.DataSource != nil && !row.DataSource.IsSearch()
}

func readKey(typeName, region, name string) string {
	return strings.Join([]string{awstypes.Name(typeName), region, name}, " ")
}

// takeByName decides on a resource that has the instance's name and not its address.
func (s *AWS) takeByName(ctx context.Context, i *graph.Instance, q discovery.Query, f *discovery.Resource) (*graph.Found, error) {
	out, rules := foundBy(match.ByArguments, f), tagrules.Of(q.Type)
	if rules.Shared { // the tags are those of another resource
		return out, nil
	}
	if err := s.fetcher.checkOwner(i, f.ID(), f.Tags); err != nil {
		return nil, err
	}
	live := markers.Observe(f.Tags, false)
	wanted, _ := markers.Marker{Estate: "e", Address: q.Address, Binding: markers.NewBinding(s.fetcher.Location.ID)}.Tags()
	switch {
	case live.Value != "" && live.Address.Type == q.Type:
		return nil, taggedOtherwise(live.Address.String(), s.importIDs(q, f)...)
	case live.Estate != "":
		return out, nil
	case s.Describe(q.Type).S3Object:
		return out, s.checkParent(ctx, i, q, awstypes.Type{Parent: "aws_s3_bucket", ParentID: "{bucket}"}, out)
	case rules.CreateOnly, s.excluded.Covers(q.Type, i.Address),
		tagrules.Refusal(q.Type, f.State.TagCount(), wanted, f.State.GetString) != "":
		return out, nil
	}
	return nil, untagged(s.importIDs(q, f)...)
}

func (s *AWS) findUntaggable(ctx context.Context, i *graph.Instance, q discovery.Query, by Proof) (*graph.Found, error) {
	row, err := s.Derive(ctx, q.Type)
	if err != nil {
		return nil, err
	}
	identified := isDetermined(row, q)
	if !identified {
		q.Managed = s.isClaimed(q.Type)
	}
	result := s.Resolve(ctx, q)
	if result.Resource != nil {
		f := foundBy(match.ByArguments, result.Resource)
		f.Match.IsShareable = identified
		return f, s.checkParent(ctx, i, q, row, f)
	}
	if errors.Is(result.Reason, discovery.ErrUnknownArgument) && len(i.Masked) > 0 && by == Tags {
		if err := s.collectSiblings(ctx, i, q); IsFatal(err) {
			return nil, err
		}
	}
	return nil, s.explain(i, q, result)
}

// collectSiblings takes all children of the parent as evidence for a random value that is part of the instance's name.
func (s *AWS) collectSiblings(ctx context.Context, i *graph.Instance, q discovery.Query) error {
	arguments := q.Arguments()
	ids, err := s.Source.Search(ctx, q.Type, q.Region, func(name string) (string, bool) {
		if slices.Contains(i.Masked, name) && s.Provider.Schemas.Attribute(q.Type, name).GetComputed() {
			return discovery.AnyName, true
		}
		return arguments.IDPart(name)
	})
	for _, id := range ids {
		f, readErr := memo.Get(&s.reads, readKey(q.Type, q.Region, id), func() (*discovery.Resource, error) {
			return s.ReadFirst(ctx, q, id)
		})
		if err = errors.Join(err, readErr); f != nil {
			i.Evidence = append(i.Evidence, f.State)
		}
	}
	return err
}

// checkParent reads a resource's parent for judgeByParent.
func (s *AWS) checkParent(ctx context.Context, i *graph.Instance, q discovery.Query, row awstypes.Type, f *graph.Found) error {
	id := discovery.ParentID(row, q.Arguments())
	if id == "" {
		id = discovery.ParentID(row, f.State)
	}
	if row.Parent == "" || id == "" || !s.MayReadParent(id, f.State) {
		return nil
	}
	parent, err := memo.Get(&s.reads, readKey(row.Parent, q.Region, id), func() (*discovery.Resource, error) {
		return s.ImportParent(ctx, row.Parent, id, q.Region)
	})
	if err != nil {
		return fmt.Errorf("it exists, but the tags of its parent, which show its owner, cannot be read: %w", err)
	} else if parent == nil {
		return nil
	}
	return s.judgeByParent(i, f, id, parent.Tags)
}

// explain returns why a lookup identified no resource.
func (s *AWS) explain(i *graph.Instance, q discovery.Query, result discovery.Result) error {
	is := func(target error) bool { return errors.Is(result.Reason, target) }
	switch row := s.Describe(q.Type); {
	case IsFatal(result.Reason):
		return result.Reason
	case is(discovery.ErrUnknownArgument):
		return problem.UnknownArguments(i.Address.Type, q.Config.UnknownAttributes())
	case is(discovery.ErrNoIdentity) && row.Idempotent():
		return problem.Repeatable(i.Address.Type)
	case is(discovery.ErrNoIdentity):
		return problem.LeftOut(problem.NoIdentity, problem.Sentence(result.Reason), problem.CreatedAgain(i.Address.Type), problem.ImportChoice())
	case len(result.Matches) > 0:
		return problem.Undecidable(i.Address.Type, problem.Sentence(result.Reason), s.importIDs(q, result.Matches...)...)
	case is(discovery.ErrAbsent), is(discovery.ErrAmbiguous):
		return problem.NoResource(i.Address.Type, problem.Sentence(discovery.ErrAbsent), s.importIDs(q, result.Untagged...)...)
	case is(discovery.ErrNotListed):
		p := problem.NoResource(i.Address.Type, problem.Sentence(result.Reason))
		p.IsUnlisted = true
		return p
	}
	return result.Reason
}

// findUnlisted looks for the instance's tags among all resources that it may be, because the tagging API lags and omits
// types. It only adds to that API, so its failures do not count.
func (s *AWS) findUnlisted(ctx context.Context, i *graph.Instance, q discovery.Query) []*discovery.Resource {
	listing, err := s.list(ctx, i)
	if err != nil {
		return nil
	}
	var tagged []*discovery.Resource
	traits := slices.DeleteFunc(literalTraits(i), match.Trait.IsLabel)
	possible := slices.DeleteFunc(slices.Clone(listing.Narrow(traits)), func(l *match.Listed) bool {
		values := l.Scalars()
		return len(match.ContrastOf(traits, values).Other) > 0 || values.HasTags() && !s.HasAddress(values.Tags(), q.Address)
	})
	for _, l := range possible[:min(len(possible), match.MaxReads)] {
		if f, _ := read(ctx, i, l); f != nil && s.HasAddress(f.Tags, q.Address) && !q.Managed(f.Resource) {
			tagged = append(tagged, f.Resource)
		}
	}
	return tagged
}
