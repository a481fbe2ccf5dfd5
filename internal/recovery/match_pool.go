package recovery

import (
	"context"
	"errors"
	"regexp"
	"slices"
	"sync"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awstypes"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/discovery"
	"github.com/tofu-estate/terraform-provider-estate/internal/lib/memo"
)

// This file has what the matcher asks of a provider.

// searcher is a session that can also find resources without ownership tags.
type searcher interface {
	session
	// lookUp finds a resource by its ownership tags, or by arguments that only one resource can have. It returns errOpen if
	// the instance has no such arguments, or if they are not known.
	lookUp(ctx context.Context, i *instance) (*found, error)
	// declared returns the resource that an import block has read for an instance.
	declared(ctx context.Context, i *instance) (*found, error)
	// pool lists the resources that an instance may be. Instances with the same listing get the same pool.
	pool(ctx context.Context, i *instance) (*pool, error)
	// readReferenced returns the resource of the instance's type that has an ID, an ARN or a name, or nil.
	readReferenced(ctx context.Context, i *instance, value string) (*found, error)
	// allTags returns the tags of resources of the instance's type and region, also those that the provider hides.
	allTags(ctx context.Context, i *instance, all []*discovery.Resource) ([]map[string]string, error)
	// isManagedByAWS reports whether a resource is one that users cannot manage as the instance's type.
	isManagedByAWS(ctx context.Context, i *instance, f *found) (bool, error)
	// target returns what an import block names a resource by.
	target(i *instance, f *found) Target
}

func (i *instance) searcher() searcher {
	s, _ := i.request.session.(searcher) // only import blocks from tags have another session, and they use no matcher
	return s
}

var errOpen = errors.New("only a search can find its resource")

// pool is the result of a listing.
type pool struct {
	options []*option
	// isComplete is set if a resource that it lacks does not exist.
	isComplete bool
	// denied counts the resources that it lacks because the caller may not read them. Any of them may fit.
	denied int
	// isSetting is set if its only resource is a setting of the account or of a resource outside the configuration.
	isSetting bool
	indexes   memo.Cache
}

// option is a listed resource.
type option struct {
	name      string
	isDefault bool
	// listed returns the values that are known without a read.
	listed func() scalars
	// read returns nil if the resource has been deleted.
	read func(context.Context, *instance) (*found, error)
}

func lazyScalars(o tfvalue.Object) func() scalars {
	return sync.OnceValue(func() scalars { return scalarsOf(o) })
}

// optionOf returns the option of a resource that has been read.
func optionOf(f *found) *option {
	return &option{name: f.ID(), listed: lazyScalars(f.State), read: func(context.Context, *instance) (*found, error) {
		return new(*f), nil
	}}
}

// with returns the options that have a value, and those of which the listing does not show that attribute.
func (p *pool) with(attribute, value string) []*option {
	index := memo.Value(&p.indexes, attribute, func() map[string][]*option {
		out := map[string][]*option{}
		for _, o := range p.options {
			key := canonicalName(o.listed()[attribute])
			out[key] = append(out[key], o)
		}
		return out
	})
	if len(index[""]) == 0 {
		return index[canonicalName(value)]
	}
	return slices.Concat(index[canonicalName(value)], index[""])
}

// narrow leaves out options by the most selective trait, so that instances need not each look at all of them.
func (p *pool) narrow(traits []trait) []*option {
	options := p.options
	for _, t := range traits {
		if t.pattern == nil && (t.kind == placement || t.name == "name" || t.name == "cidr_block") {
			if fewer := p.with(t.name, t.text); len(fewer) < len(options) {
				options = fewer
			}
		}
	}
	return options
}

// keyName matches the arguments of a unique key that are names. The others, such as a range or a port, give a place.
var keyName = regexp.MustCompile(`name|identifier|email|family|token`)

// findUnique looks for the resource that has the configured values of arguments that AWS keeps unique. It returns errOpen
// if that decides nothing.
func findUnique(ctx context.Context, i *instance, keys [][]string, accept func(*found) bool) (*found, error) {
	values := scalarsOf(i.trusted)
	at := slices.IndexFunc(keys, func(key []string) bool {
		return !slices.ContainsFunc(key, func(name string) bool {
			// Several teams number the rules of one listener, and each may have taken the number that another configures.
			return values[name] == "" || name == "priority" || i.ignores(name) && !keyName.MatchString(name)
		})
	})
	if at < 0 {
		return nil, errOpen
	}
	p, err := i.searcher().pool(ctx, i)
	if errors.Is(err, discovery.ErrUnsupported) || errors.Is(err, discovery.ErrUnknownArgument) {
		return nil, errOpen
	} else if err != nil {
		return nil, err
	}
	key, options := keys[at], p.options
	for _, name := range key {
		if fewer := p.with(name, values[name]); len(fewer) < len(options) && (name == "name" || !namesAnother(values[name])) {
			options = fewer
		}
	}
	var all []*found
	// A resource that is listed without its key may be anyone's. Only so many are read, and a failed read of one matters
	// only if no other has the key.
	var failure error
	unkeyed := 0
	for _, o := range options {
		if hasOtherKey(key, values, o.listed(), false) {
			continue
		}
		showsKey := slices.ContainsFunc(key, func(name string) bool { return o.listed()[name] != "" })
		if !showsKey {
			if unkeyed++; unkeyed > maxCompared {
				continue
			}
		}
		switch f, err := o.read(ctx, i); {
		case err != nil && (showsKey || isFatal(err)):
			return nil, err
		case err != nil:
			failure = err
		case f != nil && !hasOtherKey(key, values, scalarsOf(f.State), true) && accept(f):
			all = append(all, f)
		}
	}
	switch {
	case len(all) == 0 && failure != nil:
		return nil, failure
	case len(all) == 1:
		all[0].method, all[0].evidence = ByArguments, hasUnique(key)
		all[0].isByPlace = !slices.ContainsFunc(key, keyName.MatchString)
		return all[0], nil
	case len(all) == 0 && p.isComplete && unkeyed <= maxCompared && !slices.ContainsFunc(key, i.ignores):
		return nil, notFound(i, "No resource has its "+enumerate(key)+".")
	}
	return nil, errOpen
}

// namesAnother reports whether a value may be one of several spellings of another resource.
func namesAnother(value string) bool { return !anyEC2ID.MatchString(value) && isARN(value) }

// hasOtherKey reports whether live values differ in a key. If they are whole, a missing one differs too.
func hasOtherKey(key []string, configured, live scalars, areWhole bool) bool {
	return slices.ContainsFunc(key, func(name string) bool {
		return (areWhole || live[name] != "") && !sameResource(configured[name], live[name])
	})
}

// determinedBy is the evidence for an untaggable resource, whose ID has its arguments.
func determinedBy(i *instance) string {
	arguments := slices.DeleteFunc(awstypes.Of(i.Address.Type).LookupArguments(), func(name string) bool {
		return len(tfvalue.LeavesOf(i.trusted[name])) == 0
	})
	if len(arguments) == 0 {
		return "Only one resource can have its arguments."
	}
	return hasUnique(arguments)
}

func hasUnique(arguments []string) string {
	return "Only one resource can have its " + enumerate(arguments) + "."
}
