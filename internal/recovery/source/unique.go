package source

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awstypes"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/discovery"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/graph"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/match"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/problem"
)

// This file finds the resource that has the configured values of arguments that AWS keeps unique, with either provider.

// literalTraits returns the traits of an instance, without those that have the placeholder of a random value.
func literalTraits(i *graph.Instance) []match.Trait {
	described := i.ForMatcher()
	described.Patterns = nil
	return described.Traits()
}

// findUniqueOfType is findUnique with the keys of the instance's type, in either provider.
func findUniqueOfType(ctx context.Context, i *graph.Instance) (*graph.Found, error) {
	keys := discovery.UniqueKeys(i.Address.Type, i.Known)
	switch typeName := awstypes.Name(i.Address.Type); {
	case typeName == "aws_route53_zone":
		return findZone(ctx, i)
	case typeName == "aws_cloudfront_distribution":
		return findDistribution(ctx, i)
	case typeName == "aws_security_group" && tfvalue.IsNull(i.Known["vpc_id"]): // the listing has only the default VPC
		keys = [][]string{{"name"}}
	}
	return findUnique(ctx, i, keys, func(*graph.Found) bool { return true })
}

// findZone finds a hosted zone by its name. AWS allows several public ones, but only one can serve the domain, and a second makes
// them open. A VPC can have only one private zone with a name, but another deployment may have associated its own with that VPC.
func findZone(ctx context.Context, i *graph.Instance) (*graph.Found, error) {
	configured := tfvalue.LeavesOf(i.Known["vpc"])
	vpcsOf := func(blocks tfvalue.Leaves) []string { return slices.Sorted(slices.Values(blocks[".vpc_id"])) }
	f, err := findUnique(ctx, i, [][]string{{"name"}}, func(f *graph.Found) bool {
		live := tfvalue.LeavesOf(f.State["vpc"])
		if len(configured) == 0 {
			return len(live) == 0
		}
		return len(live) > 0 && slices.Equal(vpcsOf(configured), vpcsOf(live)) &&
			len(match.ContrastOf(literalTraits(i), match.ScalarsOf(f.State)).Conflicts()) == 0
	})
	switch {
	case len(configured) > 0 && problem.In(err).Has(problem.NotFound): // its VPCs may be unknown, or have changed
		return nil, errOpen
	case f != nil && len(configured) > 0:
		f.Match.Evidence = "Only one private hosted zone of its VPC can have its name."
	case f != nil:
		f.Match.Evidence = "It is the only public hosted zone with its name."
	}
	return f, err
}

// findDistribution finds the distribution that has exactly the configured aliases, each of which CloudFront allows only once. One
// with other aliases may be an earlier version or the distribution of another site, so that is left open.
func findDistribution(ctx context.Context, i *graph.Instance) (*graph.Found, error) {
	aliasesOf := func(value tfvalue.Object) []string {
		return slices.Sorted(strings.FieldsSeq(strings.ToLower(strings.Join(tfvalue.AsStrings(value["aliases"]), " "))))
	}
	configured := aliasesOf(i.Known)
	if len(configured) == 0 || slices.Contains(i.Known.UnknownAttributes(), "aliases") || i.Ignores("aliases") {
		return nil, errOpen
	}
	listing, err := Of(i).list(ctx, i)
	if err != nil {
		return nil, err
	}
	at := slices.IndexFunc(listing.All, func(l *match.Listed) bool { return slices.Equal(aliasesOf(l.Values), configured) })
	if at < 0 {
		return nil, errOpen
	}
	f, err := read(ctx, i, listing.All[at])
	if f == nil || err != nil {
		return nil, cmp.Or(err, errOpen)
	}
	f.Match = match.Match{Method: match.ByArguments, Evidence: hasUnique([]string{"aliases"})}
	return f, nil
}

// findUnique looks for the resource that has the configured values of arguments that AWS keeps unique. It returns errOpen
// if that decides nothing.
func findUnique(ctx context.Context, i *graph.Instance, keys [][]string, accept func(*graph.Found) bool) (*graph.Found, error) {
	values, row := match.ScalarsOf(i.Known), awstypes.Of(i.Address.Type)
	isName := func(name string) bool { return awstypes.HasRole(i.Address.Type, name, awstypes.RoleUniqueName) }
	at := slices.IndexFunc(keys, func(key []string) bool {
		return !slices.ContainsFunc(key, func(name string) bool {
			return values[name] == "" || awstypes.HasRole(i.Address.Type, name, awstypes.RoleContested) || i.Ignores(name) && !isName(name)
		})
	})
	if at < 0 {
		return nil, errOpen
	}
	listing, err := Of(i).list(ctx, i)
	if errors.Is(err, discovery.ErrUnsupported) || errors.Is(err, discovery.ErrUnknownArgument) {
		return nil, errOpen
	} else if err != nil {
		return nil, err
	}
	key := keys[at]
	possible := listing.Narrowest(func(yield func(string, string) bool) {
		for _, name := range key { // an ARN is one of several spellings of another resource
			if (name == "name" || !match.IsARN(values[name])) && !yield(name, values[name]) {
				return
			}
		}
	})
	var all []*graph.Found
	// A resource that is listed without its key may be anyone's. Only so many are read, and a failed read of one matters
	// only if no other has the key.
	var failure error
	unkeyed := 0
	for _, l := range possible {
		if hasOtherKey(key, values, l.Scalars(), false) {
			continue
		}
		showsKey := slices.ContainsFunc(key, func(name string) bool { return l.Scalars()[name] != "" })
		if !showsKey {
			if unkeyed++; unkeyed > match.MaxReads {
				continue
			}
		}
		switch f, err := read(ctx, i, l); {
		case err != nil && (showsKey || IsFatal(err)):
			return nil, err
		case err != nil:
			failure = err
		case f != nil && !hasOtherKey(key, values, match.ScalarsOf(f.State), true) && accept(f):
			all = append(all, f)
		}
	}
	switch {
	case len(all) == 0 && failure != nil:
		return nil, failure
	case len(all) == 1:
		// No other team can have put its own resource in the place of a default one.
		isOnlyAPlace := !slices.ContainsFunc(key, isName) && (!row.TakesDefault || row.SharedByAll)
		all[0].Match = match.Match{Method: match.ByArguments, Evidence: hasUnique(key), IsUniqueWithoutName: isOnlyAPlace}
		return all[0], nil
	case len(all) == 0 && listing.IsComplete && unkeyed <= match.MaxReads && !slices.ContainsFunc(key, i.Ignores):
		return nil, problem.NoResource(i.Address.Type, "No resource has the configured "+problem.Enumerate(key)+".")
	}
	return nil, errOpen
}

// hasOtherKey reports whether live values differ in a key. If they are whole, a missing one differs too.
func hasOtherKey(key []string, configured, live match.Scalars, areWhole bool) bool {
	return slices.ContainsFunc(key, func(name string) bool {
		return (areWhole || live[name] != "") && !match.SameResource(configured[name], live[name])
	})
}

// determinedBy is the evidence for an untaggable resource, whose ID has its arguments.
func determinedBy(i *graph.Instance) string {
	arguments := slices.DeleteFunc(awstypes.Of(i.Address.Type).LookupArguments(), func(name string) bool {
		return len(tfvalue.LeavesOf(i.Known[name])) == 0
	})
	if len(arguments) == 0 {
		return "Only one resource can have its arguments."
	}
	return hasUnique(arguments)
}

func hasUnique(arguments []string) string {
	return "Only one resource can have its " + problem.Enumerate(arguments) + "."
}
