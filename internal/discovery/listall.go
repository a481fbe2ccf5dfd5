package discovery

import (
	"cmp"
	"context"
	"fmt"
	"strings"
	"sync/atomic"

	"github.com/aws/aws-sdk-go-v2/aws"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awstypes"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/imports"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tagging"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/lib/bounded"
	"github.com/tofu-estate/terraform-provider-estate/internal/lib/memo"
)

// Item is a resource as its service lists it. It has an import ID, an ARN or both.
type Item struct {
	ImportID, ARN string
	// Attributes are named and spelled as a read through hashicorp/aws returns them. "" means that one is unset.
	Attributes map[string]string
	// Lists are the attributes that are lists or sets of strings.
	Lists map[string][]string
	// Tags is nil if the listing does not show them.
	Tags      map[string]string
	IsDefault bool
	// Omitted stands for a resource that is no candidate, although it may be the right one, such as an early revision of a task
	// definition. It makes the listing incomplete.
	Omitted bool
	// Denied is set if the resource is omitted because the caller may not read it.
	Denied bool
	// OnlyByName is set if the item matters only to a search for the configured name, so that Similar leaves it out.
	OnlyByName bool
	// IsDeleted is set if the resource is scheduled for deletion, and keeps its name until then. Only Similar shows it, as an obstacle.
	IsDeleted bool
}

// addTo appends values to an attribute that is a list or a set.
func (item *Item) addTo(name string, values ...string) {
	if item.Lists == nil {
		item.Lists = map[string][]string{}
	}
	item.Lists[name] = append(item.Lists[name], values...)
}

// DefaultVPC is the vpc_id in the scope of a security group that sets none.
const DefaultVPC = "(default VPC)"

// lister lists all resources of a type through the service's own API. Unlike a list resource of hashicorp/aws, it costs no
// call for each resource, and never skips one silently.
type lister struct {
	run func(context.Context, *listing) error
	// scope has the arguments that narrow the listing if they are known, and needs those without which there is none. Both
	// are separated by spaces.
	scope, needs string
	// place is set for a type whose identity is only its references, so that no resource is similar to another. The listing then
	// serves only to find obstacles, for which these arguments must be known.
	place string
	// inDefaultVPC is set if a resource without vpc_id is in the default VPC.
	inDefaultVPC bool
	// widens is set if the scope is one attribute of the items, and a configuration can have thousands of values for it.
	widens bool
	// pages is the limit on the listing, if that is below the usual one.
	pages int
}

func (l lister) scopeOf(config tfvalue.Object) (map[string]string, error) {
	for name := range strings.FieldsSeq(l.place) {
		if _, known := config.IDPart(name); !known {
			return nil, fmt.Errorf("%w: %s", ErrUnknownArgument, name)
		}
	}
	scope := map[string]string{}
	for name := range strings.FieldsSeq(l.scope + " " + l.needs) {
		switch value, known := config.IDPart(name); {
		case !known && strings.Contains(" "+l.needs+" ", " "+name+" "):
			return nil, fmt.Errorf("%w: %s", ErrUnknownArgument, name)
		case !known:
		case value != "":
			scope[name] = value
		case name == "vpc_id" && l.inDefaultVPC:
			scope[name] = DefaultVPC
		}
	}
	return scope, nil
}

// listing is one run of a lister.
type listing struct {
	account *Account
	session *awsclient.Session
	scope   map[string]string
	items   []Item
}

// attributes are those of an Item, as the SDK has them.
type attributes = map[string]*string

// add appends an item, and returns it for further changes.
func (l *listing) add(importID *string, values attributes) *Item {
	item := Item{ImportID: aws.ToString(importID), ARN: aws.ToString(values["arn"]), Attributes: map[string]string{}}
	for name, value := range values {
		if name != "arn" {
			item.Attributes[name] = aws.ToString(value)
		}
	}
	l.items = append(l.items, item)
	return &l.items[len(l.items)-1]
}

// text formats a number or a flag for attributes.
func text[T any](value *T) *string {
	if value == nil {
		return nil
	}
	return new(fmt.Sprint(*value))
}

// listWithin runs a listing under the usual limit or, unless that is 0, a number of pages.
func listWithin(ctx context.Context, typeName string, pages int, list func(context.Context) error) error {
	limit := bounded.Pages()
	limit.Count = cmp.Or(pages, limit.Count)
	_, err := bounded.Run(ctx, typeName, limit, func(ctx context.Context) (struct{}, error) { return struct{}{}, list(ctx) })
	return err
}

// narrowListings is how many parents are listed one by one, before one listing of the region serves all others.
const narrowListings = 20

// ListAll implements Source.
func (a *Account) ListAll(ctx context.Context, typeName, region string, scope map[string]string) ([]Item, error) {
	typeName = awstypes.Name(typeName)
	how, ok := listerOf(typeName)
	if !ok {
		return nil, fmt.Errorf("%w: %s", ErrUnsupported, typeName)
	}
	s, err := a.session(region)
	if err != nil {
		return nil, err
	}
	run := func(scope map[string]string) ([]Item, error) {
		l := &listing{account: a, session: s, scope: scope}
		err := listWithin(ctx, typeName, how.pages, func(ctx context.Context) error { return how.run(ctx, l) })
		if err != nil && (how.needs == "" || !notFound(err)) { // a missing parent has no children
			return nil, fmt.Errorf("listing %s: %w", typeName, err)
		}
		return l.items, nil
	}
	count := memo.Value(&a.results, s.Region+" listings of "+typeName, func() *atomic.Int32 { return new(atomic.Int32) })
	if parent := scope[how.scope]; !how.widens || parent == "" || parent == DefaultVPC || count.Add(1) <= narrowListings {
		return run(scope)
	}
	byParent, err := once(ctx, a, s.Region, "all of "+typeName, func() (map[string][]Item, error) {
		all, err := run(nil)
		out := map[string][]Item{}
		for _, item := range all {
			out[item.Attributes[how.scope]] = append(out[item.Attributes[how.scope]], item)
		}
		return out, err
	})
	return byParent[scope[how.scope]], err
}

// ListTagged implements Source.
func (a *Account) ListTagged(ctx context.Context, typeName, region string, tags map[string]string) (map[string]map[string]string, error) {
	s, err := a.taggingSession(typeName, region)
	if err != nil {
		return nil, err
	}
	filter := taggingFilter(typeName)
	return once(ctx, a, s.Region, fmt.Sprintf("tagged %s %q", filter, tags), func() (tagsByName, error) {
		return bounded.Run(ctx, typeName, bounded.Pages(), func(ctx context.Context) (tagsByName, error) {
			return tagging.Matching(ctx, s, filter, tags)
		})
	})
}

// taggingFilter returns what selects a type in the tagging API, or "" if its ARNs are not known.
func taggingFilter(typeName string) string {
	row := awstypes.Of(typeName)
	formats := awstypes.Of(cmp.Or(row.SameARNAs, row.Name)).ARNs
	if len(formats) == 0 {
		return ""
	}
	service, kind := formats[0].Service(), imports.Kind(formats[0].Resource())
	if kind == "" || strings.Contains(kind, "{") || service == "apigateway" || service == "wafv2" { // their ARNs begin otherwise
		return service
	}
	return service + ":" + kind
}
