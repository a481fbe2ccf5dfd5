package recovery

import (
	"context"
	"maps"
	"slices"
	"sync"

	"github.com/zclconf/go-cty/cty"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tagrules"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream"
	"github.com/tofu-estate/terraform-provider-estate/internal/discovery"
	"github.com/tofu-estate/terraform-provider-estate/internal/lib/memo"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
	"github.com/tofu-estate/terraform-provider-estate/internal/wrapper"
)

// awsSession is a configured hashicorp/aws.
type awsSession struct {
	*awsServer
	finder
	config           tfvalue.Object
	cliVersion       string
	connect          func() (*awsclient.Session, error)
	excluded         tagrules.Exclusions
	ignoresOwnership bool

	data    memo.Cache
	creates memo.Cache
	// reads has resources by their type, region and name.
	reads, unaddressed memo.Cache
	// pools has one for each listing of candidates.
	pools memo.Cache
}

func (a *awsServer) newSession(ctx context.Context, config tfvalue.Object, cliVersion string) (session, error) {
	s := &awsSession{awsServer: a, finder: finder{run: a.run}, config: config, cliVersion: cliVersion}
	all, err := a.first.Schemas.Load()
	if err != nil {
		return nil, err
	}
	s.excluded, err = tagrules.ParseExclusions(tfvalue.AsStrings(config[ownership.ExcludeTypesArgument]),
		tfvalue.AsStrings(config[ownership.ExcludeAddressesArgument]))
	if err != nil {
		return nil, err
	}
	config, s.ignoresOwnership = revealOwnership(only(config, all.Provider.GetBlock()))
	blockType, err := upstream.ImpliedType(all.Provider.GetBlock())
	if err != nil {
		return nil, err
	}
	s.connect = a.connector(config, blockType, cliVersion)
	s.Estates, s.SharesReads = a.run.estatesOf(s.config), true
	s.Source, s.Provider = a.run.aws.Source(s.connect, s.Estates), a.first
	if a.firstTaken.Swap(true) {
		s.Provider = a.startUpstream()
		s.Provider.Schemas = a.first.Schemas
	}
	return s, s.Provider.Configure(ctx, config, cliVersion)
}

// connector returns a function that connects to AWS with the settings of a provider block, once.
func (s *server) connector(config tfvalue.Object, blockType cty.Type, cliVersion string) func() (*awsclient.Session, error) {
	return sync.OnceValues(func() (*awsclient.Session, error) {
		block, err := config.Decode(blockType)
		if err != nil {
			return nil, err
		}
		return s.run.aws.Open(s.lifetime, block, cliVersion)
	})
}

func (s *awsSession) providerConfig() tfvalue.Object { return s.config }

func (s *awsSession) open() (*awsclient.Session, error) { return s.connect() }

func (s *awsSession) close() {
	if s.Provider != s.first {
		s.Provider.Close()
	}
}

// plannedCreate is kept encoded, which takes a fraction of the memory.
type plannedCreate struct{ value, private []byte }

// planCreate returns a query with a configuration and its plan. After an error, the query lacks the plan.
func (s *awsSession) planCreate(ctx context.Context, typeName string, config tfvalue.Object) (discovery.Query, error) {
	q := discovery.Query{Type: typeName, Config: s.forUpstream(typeName, config)}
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
func (s *awsSession) query(ctx context.Context, i *instance, config tfvalue.Object) discovery.Query {
	q := discovery.Query{Type: i.Address.Type}
	if i.resource != nil {
		q, _ = s.planCreate(ctx, q.Type, config)
		q.IgnoreChanges, q.IgnoreAll = i.resource.IgnoreChanges, slices.Contains(i.resource.Ignored, "all")
	}
	q.Address, q.Region, q.Name = i.taggedAddress(), s.RegionOf(config), i.namePattern
	return q
}

func (s *awsSession) restore(ctx context.Context, i *instance) (*restored, error) {
	typeName := i.Address.Type
	all, err := s.Provider.Schemas.Load()
	if err != nil {
		return nil, err
	}
	live, e := *i.found.Resource, &restored{schemaVersion: all.ResourceSchemas[typeName].GetVersion()}
	if i.resource != nil {
		if e.failure = s.compare(ctx, i, &live, e); isFatal(e.failure) {
			return nil, e.failure
		}
	}
	switch e.value, e.private = live.State, live.Private; {
	case s.wrapped && s.Provider.Schemas.Taggable(typeName):
		e.value, e.private = wrapper.StateEntry(typeName, &live, i.trusted, i.found.address)
	case s.wrapped:
		e.private = ownership.WrappedState{Under: i.found.parentTags[markers.BindingKey]}.Join(live.Private)
	case s.ignoresOwnership:
		e.value = maps.Clone(live.State)
		e.value.StripTags(i.trusted)
	}
	return e, nil
}

// compare completes an imported resource with the configured values that AWS does not return, and notes the differences.
func (s *awsSession) compare(ctx context.Context, i *instance, live *discovery.Resource, e *restored) error {
	m, err := s.Compare(ctx, s.query(ctx, i, i.trusted), i.found.Resource)
	if err != nil {
		return err
	}
	state, err := s.AdoptedState(i.Address.Type, m)
	if err == nil {
		live.State, live.Private = state, m.Live.Private
		e.changes, e.replaces, e.unknown = m.Changes, m.Replaces, m.Unknown
		i.checkPublicKey(live, e)
	}
	return err
}
