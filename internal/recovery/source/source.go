package source

import (
	"context"
	"errors"
	"os"
	"strconv"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/discovery"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/graph"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/match"
)

// Source is one configuration of a provider. It is safe for concurrent use.
type Source interface {
	graph.Provider
	// Find returns the resource that some proof identifies. A *problem.Problem among its errors concerns only that instance. It
	// adds resources that the instance may be to i.Evidence.
	Find(ctx context.Context, i *graph.Instance, by Proof) (*graph.Found, error)
	// ListTags returns the tags of the listed resources of an instance's type. It returns none after an error, which Find reports.
	ListTags(ctx context.Context, i *graph.Instance) []map[string]string
	// Restore rebuilds the state entry of a resource. For an instance without a block, it is the entry that an import gives.
	Restore(ctx context.Context, i *graph.Instance, f *graph.Found) (*graph.Entry, error)
	// Imported returns the resource that an import block has read for an instance.
	Imported(ctx context.Context, i *graph.Instance) (*graph.Found, error)
	// Target returns what an import block names a resource by.
	Target(i *graph.Instance, f *graph.Found) Target
	// Close ends the provider.
	Close()

	// list returns the resources that an instance may be. Instances with the same listing get the same value.
	list(ctx context.Context, i *graph.Instance) (*match.Listing, error)
	// listSimilar returns the resources of an instance's type in its parent or its region, whatever their names. Instances with the
	// same listing get the same value, unless a resource is an obstacle to one of them.
	listSimilar(ctx context.Context, i *graph.Instance) (*match.Listing, error)
	// readListed returns nil if a listed resource has been deleted.
	readListed(ctx context.Context, i *graph.Instance, l *match.Listed) (*graph.Found, error)
	// readReferenced returns the resource of the instance's type that has an ID, an ARN or a name, or nil.
	readReferenced(ctx context.Context, i *graph.Instance, value string) (*graph.Found, error)
	// readImportID returns the resource that an import with an ID would give an instance, or nil.
	readImportID(ctx context.Context, i *graph.Instance, id string) (*graph.Found, error)
	// allTags returns the tags of resources of the instance's type and region, also those that the provider hides.
	allTags(ctx context.Context, i *graph.Instance, all []*discovery.Resource) ([]map[string]string, error)
	// isManagedByAWS reports whether a resource is one that users cannot manage as the instance's type.
	isManagedByAWS(ctx context.Context, i *graph.Instance, f *graph.Found) (bool, error)
}

// Of returns the source of an instance that has a request.
func Of(i *graph.Instance) Source {
	s, _ := i.Request.Provider.(Source) // every provider is one
	return s
}

// Proof is what Find accepts as a resource's identity.
type Proof int

const (
	// Tags accepts a taggable resource only if its ownership tags name the instance, or if it cannot have such tags.
	Tags Proof = iota
	// TagsOrArguments also accepts arguments that only one resource can have. Find returns an open problem if the instance has no
	// such arguments, or if they are not known.
	TagsOrArguments
)

// errOpen means that only the matcher can find the resource.
var errOpen = errors.New("only a search can find its resource")

// Target is what an import block needs to name a resource. At most one field is set, and none if the type has no import.
type Target struct {
	ImportID string            `json:"import_id,omitempty"`
	Identity map[string]string `json:"identity,omitempty"`
}

// IsZero reports whether no import block can name the resource.
func (t Target) IsZero() bool { return t.ImportID == "" && len(t.Identity) == 0 }

// block is what every source knows about its provider block.
type block struct {
	fetcher *Fetcher
	id      string
	config  tfvalue.Object
	connect func() (*awsclient.Session, error)
	// ignoresSomeTags is set if the block or the environment has ignore_tags.
	ignoresSomeTags bool
}

func (s *Fetcher) newBlock(config tfvalue.Object, connect func() (*awsclient.Session, error)) block {
	b := block{fetcher: s, id: strconv.FormatInt(s.blocks.Add(1), 10), config: config, connect: connect}
	b.ignoresSomeTags = len(tfvalue.LeavesOf(config["ignore_tags"])) > 0
	for _, variable := range ignoreTagVariables {
		b.ignoresSomeTags = b.ignoresSomeTags || os.Getenv(variable) != ""
	}
	return b
}

// ID implements graph.Provider.
func (b *block) ID() string { return b.id }

// Config implements graph.Provider.
func (b *block) Config() tfvalue.Object { return b.config }

// Open implements graph.Provider.
func (b *block) Open() (*awsclient.Session, error) { return b.connect() }

// IgnoresSomeTags implements graph.Provider.
func (b *block) IgnoresSomeTags() bool { return b.ignoresSomeTags }

func foundBy(method match.Method, resource *discovery.Resource) *graph.Found {
	return &graph.Found{Resource: resource, Match: match.Match{Method: method}}
}

func foundByTag(i *graph.Instance, resource *discovery.Resource, address markers.Address) *graph.Found {
	f := foundBy(match.ByTag, resource)
	f.Address, f.Match.HasOwnAddress = address, address.Escaped() == i.Address.Escaped()
	return f
}

func foundOf(resource *discovery.Resource, err error) (*graph.Found, error) {
	if resource == nil {
		return nil, err
	}
	return &graph.Found{Resource: resource}, err
}

// handleOf returns the resource behind a fact.
func handleOf(r *match.Resource) *graph.Found {
	f, _ := r.Handle.(*graph.Found) // Fetcher.Fact has set it
	return f
}

// FoundOf returns the resource of a match that the matcher has made from the answers of this package.
func FoundOf(i *graph.Instance, m *match.Match) *graph.Found {
	f := *handleOf(m.Resource)
	if f.Match = *m; m.Method == match.ByTag && f.Address.IsZero() { // a reference has led to tags that AWS does not list
		f.Address = i.TaggedAddress()
	}
	f.Match.Comparison = nil
	return &f
}

// EntryOf returns a copy of the entry behind a comparison that this package has made.
func EntryOf(c *match.Comparison) *graph.Entry {
	e, _ := c.Handle.(*graph.Entry) // Answer has set it
	return new(*e)
}
