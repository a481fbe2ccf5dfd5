package engine

import (
	"sync"
	"sync/atomic"

	"github.com/hashicorp/terraform-plugin-framework/diag"
	"github.com/hashicorp/terraform-plugin-framework/types"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/diagnostics"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/location"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/runstate"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfplan"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfstate"
)

// Configuration is what Configure hands to the resources.
type Configuration struct {
	// Session is AWS access; nil while settings that it needs are unknown at plan.
	Session *awsclient.Session
	// Unknown names the provider arguments whose values are not known yet, for messages.
	Unknown []string
	// Estate is the estate's name; unknown at plan when the argument is.
	Estate types.String
	// PreviousEstates are names that count as ours.
	PreviousEstates []string
	// OnExisting is the provider's on_existing or TOFU_ON_EXISTING, "" when neither was given.
	OnExisting ownership.OnExisting
	// DefaultTags may be null, unknown, or hold unknown values.
	DefaultTags types.Map
	// Place is where the state of this run lives.
	Place location.Location
	// Declared is what the files of the whole configuration say of an address. Optional.
	Declared func(markers.Address) runstate.Declaration
	// Instances estimates how many instances of a type the configuration has. It affects only speed. Optional.
	Instances func(typeName string) int
	// Run reads the state and the saved plan of this command. Optional.
	Run Run
	// Ignoring returns the blocks with ignore_changes that may declare a resource. The arguments identify it: they have
	// the same names for all resources of a type, and are "" if not set. Optional.
	Ignoring func(typeName string, arguments map[string]string) []*configuration.Resource
	// IgnoreKeys and IgnorePrefixes are ignore_tags: tags that are neither shown nor removed.
	IgnoreKeys, IgnorePrefixes []string
}

// SetOwnership validates and sets the ownership settings. Estate is null if nothing sets it.
func (c *Configuration) SetOwnership(arguments ownership.Arguments, getenv func(string) string) (diags diag.Diagnostics) {
	s, errs := ownership.ReadSettings(arguments, getenv)
	for _, err := range errs {
		diags.Append(Report(diagnostics.InvalidSetting(err)))
	}
	c.Estate, c.PreviousEstates, c.OnExisting = types.StringValue(s.Estate), s.PreviousEstates, s.OnExisting
	if s.EstateUnknown {
		c.Estate = types.StringUnknown()
	} else if s.Estate == "" && arguments.Estate == nil {
		c.Estate = types.StringNull()
	}
	return diags
}

// Run is the part of runstate.Run that the engine uses.
type Run interface {
	State() (*tfstate.State, error)
	Changes() ([]tfplan.Change, error)
}

// declaration is what the configuration says of an address, nothing where it cannot be read.
func (w *Walk) declaration(a markers.Address) runstate.Declaration {
	if w.Declared == nil || a.IsZero() {
		return runstate.Declaration{}
	}
	return w.Declared(a)
}

// Walk is one Configure: core makes one provider configuration for each of its walks (validate, plan, apply), so
// that what one walk knows of itself lives here and nowhere else. It is safe for concurrent use.
type Walk struct {
	Configuration

	// declared are the addresses that ValidateConfig saw, claims those, and the ids of objects without tags, that Create has taken, with
	// their region. reserved are the objects and the derived keys that one has taken, with its address.
	declared register[string, bool]
	claims   register[string, string]
	reserved register[objectID, string]
	// reported are the groups of errors that reportOnce has seen.
	reported register[diagnostics.Group, bool]
	// inState are the objects that state entries of this walk hold, observed is what Read saw of them.
	inState  register[objectID, bool]
	observed register[objectID, observation]
	// taken and givenUp are hand-overs, with the address that takes or gives: see planned. kept are the objects without tags that
	// a planned entry keeps.
	taken, givenUp, kept register[objectID, string]
	// written are the objects that this walk created, adopted or changed. deleted are those that it deleted or released, and what
	// one without tags was; nil for any other.
	written register[objectID, bool]
	deleted register[objectID, *live]
	// writes has the ownership tags that this command has replaced, and destroyed the bindings of the resources that this walk deleted.
	writes    *ownership.Writes
	destroyed register[objectID, string]
	// writtenIDs has the bare IDs that were ever in written, and createdIDs those of the resources that a create call returned.
	writtenIDs, createdIDs register[string, bool]
	// deletedUnder has the untaggable resources that were ever in deleted, by the first part of their key.
	deletedUnder register[string, *register[objectID, *live]]
	// absent has the resources that a plan read by name and did not find.
	absent register[objectID, bool]
	// turns are the locks of objects without tags, of which one operation at a time may act.
	turns register[objectID, *sync.Mutex]
	// mutated says that Create, Update or Delete was called: it is an apply walk. read says that Read was: it is a plan walk.
	mutated, read atomic.Bool
	// refreshing is set before the first Read calls AWS; read only after one has found its resource.
	refreshing atomic.Bool

	// notes are those that this process has shared, saved the decisions of a saved plan by resource type.
	notes register[string, string]
	saved register[string, func() map[string]string]
	// bindings caches readBindings.
	bindings func() map[string][]stateBinding
	// managed caches readManaged.
	managed func() map[string]bool

	// pace scales the pauses of waiting; 0 means 1.
	pace float64

	indexes register[indexKey, *index]
	blocks  register[string, *slotBlock]
}

// objectID names one object within the account.
type objectID struct{ kind, region, id string }

// observation is what Read saw on an object.
type observation struct {
	tags map[string]string
	// recreated says that it is another object under the entry's name.
	recreated bool
}

// NewWalk starts the registers of one Configure.
func NewWalk(c Configuration) *Walk {
	w := &Walk{Configuration: c, writes: ownership.NewWrites(c.Place.Memory)}
	w.bindings = sync.OnceValue(w.readBindings)
	w.managed = sync.OnceValue(w.readManaged)
	return w
}

// estates are the names that count as ours, the present one first.
func (w *Walk) estates() []string {
	return append([]string{w.Estate.ValueString()}, w.PreviousEstates...)
}

// SeenInState records that a state entry holds an object: with -refresh=false no Read says so. typeName is the full
// one, such as estate_vpc.
func (w *Walk) SeenInState(typeName, id, region string) {
	w.inState.put(objectID{typeName, region, id}, true)
	if region == "" && w.Session != nil { // of a global type, or of an entry that was moved in without its region
		w.inState.put(objectID{typeName, w.Session.Region, id}, true)
	}
}

// planned returns the address for which this plan takes an object, gives it up or keeps it. Whoever plans one of these notes it first,
// so that of two the later one sees the other. In an apply walk the deposed half of a replacement is planned after its own create, which
// is no conflict.
func (w *Walk) planned(what *register[objectID, string], id objectID) (address string, ok bool) {
	if w.mutated.Load() {
		return "", false
	}
	return what.get(id)
}

// wrote records that this walk created, adopted or changed an object.
func (w *Walk) wrote(id objectID) {
	w.written.put(id, true)
	w.writtenIDs.put(id.id, true)
	w.deleted.drop(id)
	w.Session.Forget() // answers that are shared
}

// removed records that this walk deleted or released an object: a stale listing may still show it. was is what one without tags was.
func (w *Walk) removed(id objectID, was *live) {
	if was != nil {
		w.deletedChildren(was.Key[0]).put(id, was)
	}
	w.deleted.put(id, was)
	w.written.drop(id)
	w.Session.Forget()
}

func (w *Walk) deletedChildren(parent string) *register[objectID, *live] {
	return w.deletedUnder.orPut(parent, func() *register[objectID, *live] { return &register[objectID, *live]{} })
}

// turn waits until no other operation of this walk acts on an object without tags, and returns how to end one's own. Nothing
// but what this walk did tells whose such an object is, so that a create that takes it over and the delete of the entry that
// held it before must not run at once: one sees it while the other takes it away.
func (w *Walk) turn(id objectID) (end func()) {
	lock := w.turns.orPut(id, func() *sync.Mutex { return &sync.Mutex{} })
	lock.Lock()
	return lock.Unlock
}

// register is a map for concurrent use. Its zero value is empty.
type register[K comparable, V any] struct{ m sync.Map }

func (r *register[K, V]) get(key K) (V, bool) {
	v, ok := r.m.Load(key)
	is, _ := v.(V)
	return is, ok
}

func (r *register[K, V]) has(key K) bool {
	_, ok := r.m.Load(key)
	return ok
}

// first sets a value, and tells whether there was none.
func (r *register[K, V]) first(key K, v V) bool {
	_, had := r.put(key, v)
	return !had
}

// put sets a value, and returns the one before.
func (r *register[K, V]) put(key K, v V) (V, bool) {
	old, had := r.m.Swap(key, v)
	was, _ := old.(V)
	return was, had
}

// orPut returns the value of a key, which is made at the first time.
func (r *register[K, V]) orPut(key K, first func() V) V {
	v, ok := r.m.Load(key)
	if !ok {
		v, _ = r.m.LoadOrStore(key, first())
	}
	is, _ := v.(V)
	return is
}

func (r *register[K, V]) drop(key K) { r.m.Delete(key) }

// find returns one that fits.
func (r *register[K, V]) find(fits func(K, V) bool) (found V, ok bool) {
	r.m.Range(func(k, v any) bool {
		key, _ := k.(K)
		if found, _ = v.(V); fits(key, found) {
			ok = true
		}
		return !ok
	})
	return found, ok
}
