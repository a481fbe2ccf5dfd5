package source

import (
	"context"
	"maps"
	"slices"
	"strings"
	"sync"

	"github.com/zclconf/go-cty/cty"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awstypes"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tagrules"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream/tfplugin5"
	"github.com/tofu-estate/terraform-provider-estate/internal/discovery"
	"github.com/tofu-estate/terraform-provider-estate/internal/lib/memo"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/graph"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/match"
	"github.com/tofu-estate/terraform-provider-estate/internal/wrapper"
)

// AWS is a configured hashicorp/aws.
type AWS struct {
	finder
	// Wrapped is set if the CLI normally runs it inside the wrapper. IgnoresOwnership is set if ignore_tags hides ownership tags.
	Wrapped, IgnoresOwnership bool

	lifetime   context.Context
	cliVersion string
	excluded   tagrules.Exclusions
	// isBorrowed is set if the caller closes the provider.
	isBorrowed bool

	creates memo.Cache
	// reads has resources by their type, region and name.
	reads, unaddressed memo.Cache
	// listings is for listingFor.
	listings sync.Map
}

// AWSOptions describe a provider block of hashicorp/aws.
type AWSOptions struct {
	Config     tfvalue.Object
	CLIVersion string
	// Provider has not been configured. The source closes it, unless IsBorrowed is set.
	Provider   *upstream.Provider
	IsBorrowed bool
	Wrapped    bool
	// Lifetime is the context of the run, for connections to AWS that outlast a request.
	Lifetime context.Context
}

// NewAWS configures hashicorp/aws. It also returns a source if that fails, so that the caller can close it.
func NewAWS(ctx context.Context, fetcher *Fetcher, o AWSOptions) (*AWS, error) {
	s := &AWS{Wrapped: o.Wrapped, lifetime: o.Lifetime, cliVersion: o.CLIVersion, isBorrowed: o.IsBorrowed}
	if s.Provider = o.Provider; fetcher.KeepsReads {
		s.Provider.KeepReads()
	}
	all, err := s.Provider.Schemas.Load()
	if err != nil {
		return s, err
	}
	s.excluded, err = tagrules.ParseExclusions(tfvalue.AsStrings(o.Config[ownership.ExcludeTypesArgument]),
		tfvalue.AsStrings(o.Config[ownership.ExcludeAddressesArgument]))
	if err != nil {
		return s, err
	}
	var config tfvalue.Object
	config, s.IgnoresOwnership = revealOwnership(upstream.Only(o.Config, all.Provider.GetBlock()))
	blockType, err := upstream.ImpliedType(all.Provider.GetBlock())
	if err != nil {
		return s, err
	}
	s.block = fetcher.newBlock(o.Config, fetcher.connector(o.Lifetime, config, blockType, o.CLIVersion))
	s.Estates, s.SharesReads = fetcher.EstatesOf(o.Config), true
	s.ListsFurtherTypes = fetcher.Policy.Command == match.Import
	s.Source = fetcher.Environment.Source(s.connect, s.Estates)
	return s, s.Provider.Configure(ctx, config, o.CLIVersion)
}

// Close implements Source.
func (s *AWS) Close() {
	if !s.isBorrowed {
		s.Provider.Close()
	}
}

// ForUpstream returns a value without the wrapper's attributes.
func (s *AWS) ForUpstream(typeName string, value tfvalue.Object) tfvalue.Object {
	return upstream.Only(value, s.Provider.Schemas.Block(typeName))
}

// plannedCreate is kept encoded, which takes a fraction of the memory.
type plannedCreate struct{ value, private []byte }

// PlanCreate returns a query with a configuration and its plan. After an error, the query lacks the plan.
func (s *AWS) PlanCreate(ctx context.Context, typeName string, config tfvalue.Object) (discovery.Query, error) {
	q := discovery.Query{Type: typeName, Config: s.ForUpstream(typeName, config)}
	planned, err := memo.Get(&s.creates, typeName+string(config.Encode()), func() (plannedCreate, error) {
		value, private, err := s.Provider.PlanCreate(ctx, typeName, q.Config)
		return plannedCreate{value.Encode(), private}, err
	})
	if err == nil {
		q.Planned, q.PlannedPrivate = tfvalue.AsObject(planned.value), planned.private
	}
	return q, err
}

// query describes an instance to the resolver, which reports a failed plan if it needs one.
func (s *AWS) query(ctx context.Context, i *graph.Instance, config tfvalue.Object) discovery.Query {
	q := discovery.Query{Type: i.Address.Type}
	if i.Resource != nil {
		q, _ = s.PlanCreate(ctx, q.Type, config)
		q.IgnoreChanges, q.IgnoreAll = i.Resource.IgnoreChanges, slices.Contains(i.Resource.Ignored, "all")
	}
	q.Address, q.Region, q.Name = i.TaggedAddress(), s.RegionOf(config), i.NamePattern
	return q
}

// Restore implements Source.
func (s *AWS) Restore(ctx context.Context, i *graph.Instance, f *graph.Found) (*graph.Entry, error) {
	typeName := i.Address.Type
	all, err := s.Provider.Schemas.Load()
	if err != nil {
		return nil, err
	}
	live, e := *f.Resource, &graph.Entry{SchemaVersion: all.ResourceSchemas[typeName].GetVersion()}
	if i.Resource != nil {
		if e.Failure = s.compare(ctx, i, f, &live, e); IsFatal(e.Failure) {
			return nil, e.Failure
		}
	}
	switch e.Value, e.Private = live.State, live.Private; {
	case s.Wrapped && s.Provider.Schemas.Taggable(typeName):
		e.Value, e.Private = wrapper.StateEntry(typeName, &live, i.Known, f.Address)
	case s.Wrapped:
		e.Private = ownership.WrappedState{Under: f.ParentTags[markers.BindingKey]}.Join(live.Private)
	case s.IgnoresOwnership:
		e.Value = maps.Clone(live.State)
		e.Value.StripTags(i.Known)
	}
	e.UnreadSecrets = s.unreadSecrets(typeName, e.Value)
	return e, nil
}

// compare completes an imported resource with the configured values that AWS does not return, and notes the differences.
func (s *AWS) compare(ctx context.Context, i *graph.Instance, f *graph.Found, live *discovery.Resource, e *graph.Entry) error {
	m, err := s.Compare(ctx, s.query(ctx, i, i.Known), f.Resource)
	if err != nil {
		return err
	}
	state, err := s.AdoptedState(i.Address.Type, m)
	if err == nil {
		live.State, live.Private = state, m.Live.Private
		e.Changes, e.Replaces, e.Unknown = m.Changes, m.Replaces, m.Unknown
		checkPublicKey(i, live, e)
		keepImportedName(i, f, live, e)
	}
	return err
}

// keepImportedName undoes the assumption that a resource has the configured name. hashicorp/aws sets the name of a Lambda function
// only when it imports one, so a refresh keeps whatever name it is given. A tagged resource may be listed in another case.
func keepImportedName(i *graph.Instance, f *graph.Found, live *discovery.Resource, e *graph.Entry) {
	for _, name := range discovery.NamingArguments(i.Address.Type) {
		imported, assumed := f.State.GetString(name), live.State.GetString(name)
		isSame := strings.Trim(imported, "./") == strings.Trim(assumed, "./") || f.Match.Method == match.ByTag && strings.EqualFold(imported, assumed)
		if isSame || imported == "" || match.IsARN(imported) || match.IsARN(assumed) || !awstypes.HasRole(i.Address.Type, name, awstypes.RoleName) {
			continue
		}
		live.State = maps.Clone(live.State)
		if live.State[name] = f.State[name]; !i.Ignores(name) {
			e.Replaces = tfvalue.Distinct(append(slices.Clone(e.Replaces), name))
		}
	}
}

// unreadSecrets returns the attributes of a restored value that only its create has returned.
func (s *AWS) unreadSecrets(typeName string, value tfvalue.Object) (names []string) {
	if row := awstypes.Of(typeName); !row.Secret && !row.GeneratedSecrets {
		return nil
	}
	for _, a := range s.Provider.Schemas.Block(typeName).GetAttributes() {
		isEncrypted := strings.HasPrefix(a.Name, "encrypted_")
		if a.Computed && !a.Optional && string(a.Type) == `"string"` && (a.Sensitive || awstypes.HasRole(typeName, a.Name, awstypes.RoleSecret)) &&
			value.GetString(a.Name) == "" && isEncrypted == (value.GetString("pgp_key") != "") {
			names = append(names, a.Name)
		}
	}
	return names
}

// IsSensitive reports whether the schema of an instance's type marks a path as sensitive. No native type has such an attribute.
func IsSensitive(i *graph.Instance, path cty.Path) bool {
	p := upstreamOf(i)
	return p != nil && p.Schemas.IsSensitive(i.Address.Type, path)
}

// SensitivePaths returns the attributes that the schema of an instance's type marks as sensitive, as paths such as "auth.token".
func SensitivePaths(i *graph.Instance) []string { return sensitivePaths("", SchemaOf(i)) }

// SchemaOf returns the schema of an instance's type, or nil if it has no request or is of the native provider.
func SchemaOf(i *graph.Instance) *tfplugin5.Schema_Block {
	if p := upstreamOf(i); p != nil {
		return p.Schemas.Block(i.Address.Type)
	}
	return nil
}

func upstreamOf(i *graph.Instance) *upstream.Provider {
	if i.Request == nil {
		return nil
	}
	switch s := i.Request.Provider.(type) {
	case *AWS:
		return s.Provider
	case *Named:
		return s.Provider
	}
	return nil
}

func sensitivePaths(prefix string, b *tfplugin5.Schema_Block) (paths []string) {
	for _, a := range b.GetAttributes() {
		if a.Sensitive || a.GetWriteOnly() {
			paths = append(paths, prefix+a.Name)
		}
	}
	for _, nested := range b.GetBlockTypes() {
		paths = append(paths, sensitivePaths(prefix+nested.TypeName+".", nested.GetBlock())...)
	}
	return paths
}
