package source

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/discovery"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/graph"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/match"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/problem"
)

// Answer fetches the fact for a need of an instance. The answer has any failure as its problem. The error is set too if the
// failure ends the run: failed credentials do, and so does a failed listing in a recovery, because it could hide many resources.
func (s *Fetcher) Answer(ctx context.Context, i *graph.Instance, need match.Need) (*match.Answer, error) {
	answer := &match.Answer{}
	err := s.fill(ctx, i, need, answer)
	if err == nil {
		return answer, nil
	}
	answer.Problem = ProblemOf(i, err)
	hidesMany := IsFatal(err) && need.Kind == match.AskLookup && s.Policy.Command == match.Recover
	if problem.In(err) == nil && (hidesMany || discovery.CredentialsFailed(err.Error())) {
		return answer, err
	}
	return answer, nil
}

func (s *Fetcher) fill(ctx context.Context, i *graph.Instance, need match.Need, answer *match.Answer) (err error) {
	var f *graph.Found
	switch source := Of(i); need.Kind {
	case match.AskImported, match.AskChosen, match.AskLookup:
		if f, err = s.lookUp(ctx, i, need.Kind); err == nil {
			answer.Match, i.Evidence = new(f.Match), []tfvalue.Object{f.State}
			answer.Match.Resource = s.Fact(i.Address.Type, f)
		}
		return err
	case match.AskOccupant:
		f, err = findOccupant(ctx, i)
	case match.AskOtherRegions:
		return s.inOtherRegions(ctx, i)
	case match.AskListing, match.AskSimilar:
		list := source.list
		if need.Kind == match.AskSimilar {
			list = source.listSimilar
		}
		if answer.Listing, err = list(ctx, i); err != nil {
			answer.Listing = &match.Listing{
				IsUnsupported: errors.Is(err, discovery.ErrUnsupported), NeedsArgument: errors.Is(err, discovery.ErrUnknownArgument),
			}
		}
	case match.AskRead:
		f, err = source.readListed(ctx, i, need.Listed)
	case match.AskReferenced:
		value := match.AttributeValue{Attribute: need.Name, Text: need.Value}
		if f, err = findReferenced(ctx, i, value); f == nil && err == nil && s.Policy.Command == match.Import {
			f, err = findReferencedChild(ctx, i, value)
		}
	case match.AskComparison:
		answer.Comparison, err = compare(ctx, i, handleOf(need.About))
	case match.AskAttachment:
		f, answer.Comparison, err = findAttachment(ctx, i, need.Supposed)
	case match.AskReplacement:
		answer.Replaces = forcesReplacement(ctx, i, handleOf(need.About), need.Name)
	default:
		return fmt.Errorf("a source cannot answer the question %q", need.Kind)
	}
	if err == nil {
		answer.Resource = s.Fact(i.Address.Type, f)
	}
	return err
}

func (s *Fetcher) lookUp(ctx context.Context, i *graph.Instance, kind match.Kind) (f *graph.Found, err error) {
	switch names := graph.UnknownSettings(i.Request.Provider.Config()); {
	case len(names) > 0:
		return nil, unknownProvider(names)
	case kind == match.AskImported:
		if f, err = Of(i).Imported(ctx, i); f != nil {
			f.Match = match.Match{Method: match.ByImport, Evidence: "An import block names it.", IsShareable: true}
		}
	case kind == match.AskChosen:
		f, err = findChosen(ctx, i)
	case s.Policy.Command == match.Import:
		f, err = Of(i).Find(ctx, i, TagsOrArguments)
	default:
		f, err = Of(i).Find(ctx, i, Tags)
	}
	if errors.Is(err, errOpen) {
		return nil, problem.Open(i.Address.Type, i.Known.UnknownAttributes())
	}
	return f, err
}

func compare(ctx context.Context, i *graph.Instance, f *graph.Found) (*match.Comparison, error) {
	e, err := Of(i).Restore(ctx, i, f)
	if err != nil {
		return nil, err
	} else if e.Failure != nil {
		return nil, e.Failure
	}
	return &match.Comparison{Changes: e.Changes, Replaces: e.Replaces, Unknown: e.Unknown, Handle: e}, nil
}

// read returns a listed resource, or nil if it has been deleted.
func read(ctx context.Context, i *graph.Instance, l *match.Listed) (*graph.Found, error) {
	if l.Resource != nil {
		return new(*handleOf(l.Resource)), nil
	}
	return Of(i).readListed(ctx, i, l)
}

// findReferenced returns the resource of an instance's type that a value identifies, or nil.
func findReferenced(ctx context.Context, i *graph.Instance, value match.AttributeValue) (*graph.Found, error) {
	if slices.Contains(match.OwnNames(i.Address.Type), value.Attribute) {
		switch f, err := Of(i).readReferenced(ctx, i, value.Text); {
		case problem.In(err) != nil || discovery.HidesResource(err):
			return nil, err
		case f != nil && value.Identifies(f.State):
			return f, nil
		case err == nil && (value.Attribute == "id" || value.Attribute == "arn"):
			return nil, nil
		}
	}
	listing, err := Of(i).list(ctx, i)
	if err != nil {
		return nil, nil //nolint:nilerr // The search for a fit reports the failure.
	}
	traits := i.ForMatcher().Traits()
	possible := slices.DeleteFunc(slices.Clone(listing.All), func(l *match.Listed) bool {
		if listed := l.Scalars()[value.Attribute]; listed != "" {
			return !match.SameEndpoint(listed, value.Text)
		}
		return len(match.ContrastOf(traits, l.Scalars()).Other) > 0
	})
	for _, l := range possible[:min(len(possible), match.MaxReads)] {
		if f, err := read(ctx, i, l); discovery.HidesResource(err) || f != nil && value.Identifies(f.State) {
			return f, err
		}
	}
	return nil, nil
}

// findReferencedChild looks for an untaggable resource among the children of the instance's parent. Others refer to the integration
// of an API by the end of its import ID, which is not enough to read it.
func findReferencedChild(ctx context.Context, i *graph.Instance, value match.AttributeValue) (*graph.Found, error) {
	if i.Known[graph.AllTags] != nil || value.Attribute != "id" {
		return nil, nil
	}
	listing, err := Of(i).listSimilar(ctx, i)
	if err != nil || listing.IsConfidential {
		return nil, nil //nolint:nilerr // The ranking reports the failure.
	}
	for _, l := range listing.All {
		if strings.HasSuffix(l.Name, "/"+value.Text) {
			return read(ctx, i, l)
		}
	}
	return nil, nil
}

// supposing returns a copy of an instance that has other values for some arguments.
func supposing(i *graph.Instance, values map[string]string) *graph.Instance {
	other, config := *i, maps.Clone(i.Known)
	for name, text := range values {
		config[name] = tfvalue.EncodeString(text)
	}
	other.Trust(config)
	return &other
}

// findAttachment looks an untaggable instance up with values for its unknown arguments.
func findAttachment(ctx context.Context, i *graph.Instance, values map[string]string) (*graph.Found, *match.Comparison, error) {
	supposed := supposing(i, values)
	f, err := Of(i).Find(ctx, supposed, TagsOrArguments)
	if problem.In(err) == nil && discovery.HidesResource(err) {
		return nil, nil, err
	} else if err != nil {
		return nil, nil, nil //nolint:nilerr // Many imports report an attachment that does not exist as an error.
	}
	c, err := compare(ctx, supposed, f)
	return f, c, err
}

// forcesReplacement asks the provider whether another value of a string argument would replace a resource.
func forcesReplacement(ctx context.Context, i *graph.Instance, f *graph.Found, argument string) bool {
	live := f.State.GetString(argument)
	if live == "" {
		return false
	}
	e, err := Of(i).Restore(ctx, supposing(i, map[string]string{argument: live + "0"}), f)
	return err == nil && slices.Contains(e.Replaces, argument)
}
