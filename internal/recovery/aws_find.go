package recovery

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awstypes"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tagrules"
	"github.com/tofu-estate/terraform-provider-estate/internal/discovery"
	"github.com/tofu-estate/terraform-provider-estate/internal/lib/memo"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
)

// This file decides whether what the resolver finds may enter the state.

func (s *awsSession) find(ctx context.Context, i *instance) (*found, error) {
	q := s.query(ctx, i, i.trusted)
	if !s.Provider.Schemas.Taggable(q.Type) {
		return s.findUntaggable(ctx, i, q)
	}
	f, err := s.findTaggable(ctx, i, q)
	if err != nil {
		return nil, err
	}
	s.remember(q, f)
	return f, nil
}

// remember keeps a resource, so that its children need not read it again.
func (s *awsSession) remember(q discovery.Query, f *found) {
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

func (s *awsSession) findTaggable(ctx context.Context, i *instance, q discovery.Query) (*found, error) {
	q, result := s.resolveTagged(ctx, i, q)
	switch {
	case discovery.HidesResource(result.Unreadable): // it may be the right one, even if another was read
		return nil, result.Unreadable
	case len(result.Matches) > 0:
		return s.chooseTagged(i, q, result.Matches)
	case errors.Is(result.Reason, discovery.ErrNameTaken) && i.resource != nil:
		return s.takeByName(ctx, i, q, result.Occupant)
	case isFatal(result.Reason), result.Unreadable != nil, i.resource == nil:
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

// takeByName decides on a resource that has the instance's name and not its address.
func (s *awsSession) takeByName(ctx context.Context, i *instance, q discovery.Query, f *discovery.Resource) (*found, error) {
	out, rules := &found{Resource: f, method: ByArguments}, tagrules.Of(q.Type)
	if rules.Shared { // the tags are those of another resource
		return out, nil
	}
	if err := s.run.checkOwner(i, f.ID(), f.Tags); err != nil {
		return nil, err
	}
	live := markers.Observe(f.Tags, false)
	wanted, _ := markers.Marker{Estate: "e", Address: q.Address, Binding: markers.NewBinding(s.run.Location.ID)}.Tags()
	switch {
	case live.Value != "" && live.Address.Type == q.Type:
		return nil, taggedOtherwise(i, live.Address.String(), s.importIDs(q, f)...)
	case live.Estate != "":
		return out, nil
	case s.Describe(q.Type).S3Object:
		return out, s.checkParent(ctx, i, q, awstypes.Type{Parent: "aws_s3_bucket", ParentID: "{bucket}"}, out)
	case rules.CreateOnly, s.excluded.Covers(q.Type, i.Address),
		tagrules.Refusal(q.Type, f.State.TagCount(), wanted, f.State.GetString) != "":
		return out, nil
	}
	return nil, untagged(i, s.importIDs(q, f)...)
}

func (s *awsSession) findUntaggable(ctx context.Context, i *instance, q discovery.Query) (*found, error) {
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
		f := &found{Resource: result.Resource, method: ByArguments, shareable: identified}
		return f, s.checkParent(ctx, i, q, row, f)
	}
	if errors.Is(result.Reason, discovery.ErrUnknownArgument) && len(i.masked) > 0 && s.finder.run.Matching == nil {
		if err := s.collectSiblings(ctx, i, q); isFatal(err) {
			return nil, err
		}
	}
	return nil, s.explain(i, q, result)
}

// collectSiblings takes all children of the parent as evidence for a random value that is part of the instance's name.
func (s *awsSession) collectSiblings(ctx context.Context, i *instance, q discovery.Query) error {
	arguments := q.Arguments()
	ids, err := s.Source.Search(ctx, q.Type, q.Region, func(name string) (string, bool) {
		if slices.Contains(i.masked, name) && s.Provider.Schemas.Attribute(q.Type, name).GetComputed() {
			return discovery.AnyName, true
		}
		return arguments.IDPart(name)
	})
	for _, id := range ids {
		f, readErr := memo.Get(&s.reads, readKey(q.Type, q.Region, id), func() (*discovery.Resource, error) {
			return s.ReadFirst(ctx, q, id)
		})
		if err = errors.Join(err, readErr); f != nil {
			i.evidence = append(i.evidence, f.State)
		}
	}
	return err
}

// checkParent reads a resource's parent for judgeByParent.
func (s *awsSession) checkParent(ctx context.Context, i *instance, q discovery.Query, row awstypes.Type, f *found) error {
	id := discovery.ParentID(row, q.Arguments())
	if id == "" {
		id = discovery.ParentID(row, f.State)
	}
	if row.Parent == "" || id == "" || !s.MayReadParent(id, f.State) {
		return nil
	}
	parent, err := memo.Get(&s.reads, readKey(row.Parent, q.Region, id), func() (*discovery.Resource, error) {
		return s.Import(ctx, row.Parent, id, q.Region)
	})
	if err != nil {
		return fmt.Errorf("it exists, but the tags of its parent, which show its owner, cannot be read: %w", err)
	} else if parent == nil {
		return nil
	}
	return s.judgeByParent(i, f, id, parent.Tags)
}

// explain returns why a lookup identified no resource.
func (s *awsSession) explain(i *instance, q discovery.Query, result discovery.Result) error {
	is := func(target error) bool { return errors.Is(result.Reason, target) }
	switch row := s.Describe(q.Type); {
	case isFatal(result.Reason):
		return result.Reason
	case is(discovery.ErrUnknownArgument):
		return unknownArguments(i, q.Config.UnknownAttributes())
	case is(discovery.ErrNoIdentity) && row.Idempotent():
		return repeatable(i)
	case is(discovery.ErrNoIdentity):
		return noIdentity(i, sentence(result.Reason))
	case len(result.Matches) > 0:
		return ambiguous(i, sentence(result.Reason), s.importIDs(q, result.Matches...)...)
	case is(discovery.ErrAbsent), is(discovery.ErrAmbiguous):
		return notFound(i, sentence(discovery.ErrAbsent), s.importIDs(q, result.Untagged...)...)
	case is(discovery.ErrNotListed):
		p := notFound(i, sentence(result.Reason))
		p.isUnlisted = true
		return p
	}
	return result.Reason
}
