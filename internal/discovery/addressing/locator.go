package addressing

import (
	"maps"
	"slices"
	"strconv"
	"sync"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/addrs"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/handoff"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/runstate"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfplan"
)

// Run is what a Locator knows of the running command.
type Run struct {
	Source  runstate.ConfigurationSource
	Schemas *upstream.Schemas
	// ProviderConfig identifies the provider block that this process serves.
	ProviderConfig tfvalue.Object
	// RecordValues enables the Record methods. Memory shares their values with the command's other processes.
	RecordValues bool
	Memory       *handoff.Memory
	// SavedChanges and State are set in the apply of a saved plan, and replace the values that its plan recorded.
	SavedChanges func() map[string]tfplan.Change
	State        func() *State
}

// Locator evaluates the configuration with the values that the run has seen so far. It is safe for concurrent use.
type Locator struct {
	run Run

	mu   sync.Mutex
	once sync.Once
	// tree is nil if the configuration cannot be loaded, and err is why.
	tree         *configuration.Tree
	err          error
	options      configuration.Options
	blockSchemas map[string]*blockSchema
	// current has the recorded values. final adds placeholders for what an apply will compute, and soFar also for unread
	// data sources.
	current, final, soFar *view
	// others are the provider blocks of other processes; nil if they must be compared again.
	others map[string]bool
	// recorded has encoded values by address.
	recorded map[string]string
	// unattributed has the types of the data sources that were read and could not be recorded.
	unattributed map[string]bool
	// identical and declared cache Identical and declarations.
	identical *[]markers.Address
	declared  *declarations
}

// New returns a Locator that loads the configuration at its first use.
func New(run Run) *Locator {
	l := &Locator{
		run: run, blockSchemas: map[string]*blockSchema{}, recorded: map[string]string{}, unattributed: map[string]bool{},
	}
	l.current, l.final, l.soFar = l.newView(l.recordedValue), l.newView(l.withPlaceholders), l.newView(l.handledSoFar)
	return l
}

// Err returns why the configuration cannot be read.
func (l *Locator) Err() error {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.once.Do(l.load)
	return l.err
}

// load reads the configuration.
func (l *Locator) load() {
	tree, options, err := l.run.Source.Configuration()
	if l.err = err; err != nil {
		return
	}
	options.Assumptions.Outputs = true
	l.tree, l.options = tree, options
}

// refresh applies the values that were recorded since the last call to the current view.
func (l *Locator) refresh() {
	if restarted := l.current.refresh(); restarted || l.others == nil {
		l.current.evaluation.Watch(func() { l.others = l.otherProviders() }, func() { l.others = nil })
		for _, instances := range l.current.indexes {
			clear(instances.shared)
		}
	}
}

// schemaOf returns the schema of a resource type or data source, or nil.
func (l *Locator) schemaOf(mode addrs.Mode, typeName string) *blockSchema {
	name := string(mode) + " " + typeName
	if k, ok := l.blockSchemas[name]; ok {
		return k
	}
	var k *blockSchema
	if all, err := l.run.Schemas.Load(); err == nil {
		types := all.ResourceSchemas
		if mode == addrs.Data {
			types = all.DataSourceSchemas
		}
		if s := types[typeName]; s != nil {
			if k, _ = newBlockSchema(s.Block); k != nil { // the CLI has rejected an invalid schema by now
				k.mode, k.name = mode, typeName
			}
		}
	}
	l.blockSchemas[name] = k
	return k
}

// otherProviders returns the provider blocks that do not match this process's configuration.
func (l *Locator) otherProviders() map[string]bool {
	out := map[string]bool{}
	all, err := l.run.Schemas.Load()
	if err != nil {
		return out
	}
	k, _ := newBlockSchema(all.Provider.GetBlock())
	q, ok := newRequest(k, l.run.ProviderConfig, false)
	if !ok {
		return out
	}
	for name, r := range l.current.evaluation.ProviderInstances() {
		out[name] = !q.matches(&Instance{ResourceInstance: r})
	}
	if !slices.Contains(slices.Collect(maps.Values(out)), false) { // none matches, so the evaluation cannot be trusted
		return map[string]bool{}
	}
	return out
}

// Match returns the instances that a request may be for. A block whose instance keys are unknown counts as one. If the
// resource exists, the arguments in ignore_changes are not compared.
func (l *Locator) Match(mode addrs.Mode, typeName string, config tfvalue.Object, exists bool) []*Instance {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.match(mode, typeName, config, exists).Instances
}

func (l *Locator) match(mode addrs.Mode, typeName string, config tfvalue.Object, exists bool) *Matches {
	q, ok := newRequest(l.schemaOf(mode, typeName), config, exists)
	if l.once.Do(l.load); l.tree == nil || !ok {
		return newMatches(nil)
	}
	instances := l.indexFor(q)
	return instances.share(strconv.FormatBool(exists)+string(config.Encode()), func() []*Instance {
		return slices.Collect(instances.matching(q, l.isServed))
	})
}

// indexFor returns the current instances of a request's type. New values are applied only if the request needs them,
// because one value can invalidate all instances of a block.
func (l *Locator) indexFor(q request) *index {
	if l.current.evaluation == nil ||
		len(l.current.changed) > 0 && Only(firstTwo(l.current.index(q.blockSchema).matching(q, l.isServed))).IsZero() {
		l.refresh()
	}
	return l.current.index(q.blockSchema)
}

// isServed reports whether an instance may belong to this process's provider block.
func (l *Locator) isServed(c *Instance) bool { return !l.others[c.provider] }

// Only returns the address of the only match, and otherwise the zero address.
func Only(matches []*Instance) markers.Address {
	if len(matches) == 1 && !matches[0].IsPlaceholder() {
		return matches[0].Address
	}
	return markers.Address{}
}

// AfterMoves infers the address of an existing resource from its previous one. That stays while the request may be for
// it. Otherwise the block has moved, and the result is the only match or the zero address.
func (l *Locator) AfterMoves(typeName string, config tfvalue.Object, was markers.Address) markers.Address {
	matches := l.Match(addrs.Managed, typeName, config, true)
	name := was.String()
	stays := func(r *Instance) bool {
		return r.IsPlaceholder() || r.name == name
	}
	switch {
	case len(matches) == 0 || slices.ContainsFunc(matches, stays):
		return was
	case len(matches) == 1:
		return matches[0].Address
	}
	return markers.Address{}
}
