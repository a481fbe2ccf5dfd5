package source

import (
	"cmp"
	"context"
	"os"
	"slices"
	"sync"
	"sync/atomic"

	"github.com/zclconf/go-cty/cty"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/discovery"
	"github.com/tofu-estate/terraform-provider-estate/internal/lib/memo"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/graph"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/match"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/named"
)

// Fetcher answers the needs of one run. It has the owner and the claims that all sources of that run consult.
type Fetcher struct {
	// Owner is the state to recover. The estates and previous estates that provider blocks set count too.
	ownership.Owner
	// Policy selects the proof that a lookup accepts, and how much is asked about a resource's managers.
	Policy match.Policy
	// Environment is nil if there are only Listed sources. Version is that of this program.
	Environment Environment
	Version     string
	// MovedFrom returns the addresses that moved blocks replace with one.
	MovedFrom func(markers.Address) []markers.Address
	// OtherStates manage resources that are never matched. Those of Workspaces are matched only if the user names them.
	OtherStates, Workspaces OtherStates
	// KeepsReads is set if the run will repeat its reads, which then come from memory.
	KeepsReads bool
	// Placeholders are the texts that stand for the values which are still being searched for, as of the last plan.
	Placeholders []string
	// Planned returns the instances of the last plan.
	Planned func() []*graph.Instance

	// claimed has the resources that are in the state. claims counts its versions.
	claimed map[match.Key]bool
	claims  int
	// blocks counts the sources, and managers has what AWS says about each resource's managers.
	blocks   atomic.Int64
	managers sync.Map
	// stacks has what CloudFormation says about each stack, and regions is for inOtherRegions.
	stacks, regions memo.Cache
	// stackFailure is the first failure of untaggedMembers.
	stackFailure atomic.Pointer[error]
	// graph and remaining are for heldByPrior, and servers for Named.serverOf.
	graph     *graph.Graph
	remaining func() map[named.Object][]remainingObject
	servers   sync.Map
}

// SetClaimed replaces the resources that are in the state, which lookups disregard. No lookup may be running.
func (s *Fetcher) SetClaimed(keys map[match.Key]bool) { s.claimed, s.claims = keys, s.claims+1 }

// IsClaimed reports whether a resource is in the state.
func (s *Fetcher) IsClaimed(typeName string, value tfvalue.Object) bool {
	return s.claimed[match.KeyOf(typeName, value)]
}

// EstatesOf returns the names that count as this estate under a provider block.
func (s *Fetcher) EstatesOf(config tfvalue.Object) []string {
	own := ownEstate(config)
	previous := tfvalue.AsStrings(config[ownership.PreviousEstatesArgument])
	return tfvalue.Distinct(append([]string{s.Estate, own}, previous...))
}

// ownEstate returns the estate that a provider block protects, or "".
func ownEstate(config tfvalue.Object) string {
	return cmp.Or(config.GetString(ownership.EstateArgument), os.Getenv(ownership.EstateVariable))
}

// checkOwner returns the problem with ownership tags that name another estate or another state. what names the tagged
// resource at the start of a sentence.
func (s *Fetcher) checkOwner(i *graph.Instance, what string, tags map[string]string) error {
	switch other := s.Owner.Check(tags, s.EstatesOf(i.Request.Provider.Config())...); {
	case other == nil, s.Policy.IgnoresTags:
		return nil
	case other.Estate != "":
		return otherEstate(i, what, other.Estate)
	default:
		return otherLocation(what, other.Location, s.Location.ID)
	}
}

// MayBelongToPreviousEstate reports whether tags have an earlier name of the estate, which another environment may
// still use, and no binding that shows that this state wrote them.
func (s *Fetcher) MayBelongToPreviousEstate(p graph.Provider, live markers.Observed) bool {
	previous := tfvalue.AsStrings(p.Config()[ownership.PreviousEstatesArgument])
	return live.Estate != s.Estate && slices.Contains(previous, live.Estate) && !s.IsHere(live.Binding)
}

// EarlierAddresses returns the addresses that the tags may still have, if the state was lost before a move was applied.
func (s *Fetcher) EarlierAddresses(i *graph.Instance) []markers.Address {
	if i.Resource == nil {
		return nil
	}
	return s.MovedFrom(i.BoundAddress())
}

// Fact returns a resource of a type as the matcher takes it. f may be nil.
func (s *Fetcher) Fact(typeName string, f *graph.Found) *match.Resource {
	if f == nil {
		return nil
	} else if f.Key != (match.Key{}) { // it has no Names, so that an equal text in AWS does not count as a reference to it
		return &match.Resource{Key: f.Key, ID: cmp.Or(f.ID(), f.Key.ID), State: f.State, Handle: f}
	}
	return &match.Resource{
		Key: match.KeyOf(typeName, f.State), ID: f.ID(), Names: discovery.NamesOf(typeName, f.State), State: f.State, Handle: f,
		HasEstateTag: f.HasEstateTag(), IsBoundHere: s.IsHere(f.Tags[markers.BindingKey]) || s.IsHere(f.ParentTags[markers.BindingKey]),
	}
}

// Stored returns the resource that the prior state has for an instance.
func (s *Fetcher) Stored(i *graph.Instance) *match.Resource {
	stored := &discovery.Resource{State: i.Request.Prior}
	if i.Refreshed != nil { // it may refer to a restored copy by now
		stored.State = i.Refreshed.Value
	}
	if other, isNamed := i.Request.Provider.(*Named); isNamed {
		return s.Fact(i.Address.Type, other.found(i, stored))
	}
	return s.Fact(i.Address.Type, &graph.Found{Resource: stored})
}

// connector returns a function that connects to AWS with the settings of a provider block, once.
func (s *Fetcher) connector(
	lifetime context.Context, config tfvalue.Object, blockType cty.Type, cliVersion string,
) func() (*awsclient.Session, error) {
	return sync.OnceValues(func() (*awsclient.Session, error) {
		block, err := config.Decode(blockType)
		if err != nil {
			return nil, err
		}
		return s.Environment.Open(lifetime, block, cliVersion)
	})
}
