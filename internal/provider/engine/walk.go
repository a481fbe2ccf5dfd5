package engine

import (
	"sync"
	"sync/atomic"

	"github.com/hashicorp/terraform-plugin-framework/diag"
	"github.com/hashicorp/terraform-plugin-framework/types"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/discovery/addressing"
	"github.com/tofu-estate/terraform-provider-estate/internal/lib/memo"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/diagnostics"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/location"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/runstate"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfplan"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfstate"
)

// Configuration is what the provider's Configure passes to the resources.
type Configuration struct {
	// Session is nil during a plan in which arguments for AWS access are unknown.
	Session *awsclient.Session
	// Unknown names the provider arguments whose values are not known yet, for messages.
	Unknown []string
	// Estate is the estate's name. It may be unknown during a plan.
	Estate types.String
	// PreviousEstates are earlier names of the estate.
	PreviousEstates []string
	// OnExisting is the provider's on_existing or TOFU_ON_EXISTING, or "" if neither is set.
	OnExisting ownership.OnExisting
	// DefaultTags may be null or unknown, or contain unknown values.
	DefaultTags types.Map
	// Location is the backend and workspace of this run's state.
	Location location.Location
	// Declared returns how the configuration files declare an address. Optional.
	Declared func(markers.Address) runstate.Declaration
	// Instances estimates how many instances of a type the configuration has. It affects only speed. Optional.
	Instances func(typeName string) int
	// ReadOnly promises that nothing is applied with this walk, which may plan one instance several times. An import and the
	// check of a parent then use the walk's earlier reads.
	ReadOnly bool
	// Run reads the state and the saved plan of this command. Optional.
	Run Run
	// Ignoring returns the blocks with ignore_changes that may declare a resource. The arguments identify it: they have
	// the same names for all resources of a type, and are "" if not set. Optional.
	Ignoring func(typeName string, arguments map[string]string) []*configuration.Resource
	// Locator finds the instances that a request may be for. Without it, every block must set tofu_address.
	Locator *addressing.Locator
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

// declaration returns how the configuration declares an address, or the zero value if it cannot be read.
func (w *Walk) declaration(a markers.Address) runstate.Declaration {
	if w.Declared == nil || a.IsZero() {
		return runstate.Declaration{}
	}
	return w.Declared(a)
}

// Walk has everything that the operations of one graph walk share. The CLI configures the provider once for each walk:
// validate, plan and apply. It is safe for concurrent use.
type Walk struct {
	Configuration

	// initialTags are the default tags that ignore_tags matches. Only a create writes them, and they are not in DefaultTags.
	initialTags map[string]string

	// declared has the addresses that ValidateConfig saw. claims has the addresses, or the IDs of untaggable resources,
	// that a Create has claimed, with their region. reserved has the resources and generated keys that a Create has
	// chosen, with its address.
	declared syncMap[string, bool]
	claims   syncMap[string, string]
	reserved syncMap[resourceID, string]
	// reported are the groups of errors that reportOnce has seen.
	reported syncMap[diagnostics.Group, bool]
	// inState has the resources that are in the state, and observed what Read saw of them.
	inState  syncMap[resourceID, bool]
	observed syncMap[resourceID, observation]
	// adopted and givenUp have the resources that an instance adopts or gives up, with its address: see planned. kept
	// has the untaggable resources that a planned instance keeps.
	adopted, givenUp, kept syncMap[resourceID, string]
	// written has the resources that this walk created, adopted or updated. deleted has those that it deleted or
	// released, with the last values of an untaggable one, and nil for others.
	written syncMap[resourceID, bool]
	deleted syncMap[resourceID, *live]
	// writes has the ownership tags that this command has replaced, and destroyed the bindings of the resources that this walk deleted.
	writes    *ownership.Writes
	destroyed syncMap[resourceID, string]
	// writtenIDs has the bare IDs that were ever in written, and createdIDs those of the resources that a create call returned.
	writtenIDs, createdIDs syncMap[string, bool]
	// deletedUnder has the untaggable resources that were ever in deleted, by the first part of their key.
	deletedUnder syncMap[string, *syncMap[resourceID, *live]]
	// wanted has the resources whose name a planned create needs, and holders whether the plan of their instance keeps it.
	wanted  syncMap[resourceID, diagnostics.Subject]
	holders syncMap[resourceID, func() bool]
	// members has the instances of pools that a create has taken, and spares the spare members, with the address of their taker.
	members syncMap[memberClaim, bool]
	spares  syncMap[resourceID, string]
	// twins caches twinsOf, and pools what is worked out once for each pool.
	twins syncMap[string, []markers.Address]
	pools memo.Cache
	// absent has the resources that a plan read by name and did not find.
	absent syncMap[resourceID, bool]
	// locks serialize the operations on each untaggable resource.
	locks syncMap[resourceID, *sync.Mutex]
	// mutated is set by Create, Update and Delete, and shows an apply walk. read is set by Read, and shows a plan walk.
	mutated, read atomic.Bool
	// refreshing is set before the first Read calls AWS; read only after one has found its resource.
	refreshing atomic.Bool

	// notes has the notes that this process has shared, and savedPlan the decisions of a saved plan by resource type.
	notes     syncMap[string, string]
	savedPlan memo.Cache
	// candidates has the listings of Candidates.
	candidates memo.Cache
	// bindings caches readBindings.
	bindings func() map[string][]stateBinding
	// managedKeys caches readManaged.
	managedKeys func() map[string]bool
	// These cache readInstances, readImports, readSavedReplacements and readInfers.
	stored            func() *storedInstances
	imports           func() map[string][]configuration.ImportTarget
	savedReplacements func() map[string]bool
	infers            func() bool
	// ignoring caches ignoresAddresses.
	ignoring syncMap[string, bool]

	// pace scales the pauses between polls. 0 means 1.
	pace float64

	indexes syncMap[indexKey, *index]
	blocks  syncMap[string, *slotBlock]
}

// resourceID identifies a resource within the account.
type resourceID struct{ kind, region, id string }

// observation is what Read saw of a resource.
type observation struct {
	tags map[string]string
	// recreated is set if another resource now has the instance's name.
	recreated bool
}

// NewWalk returns the Walk for one call of Configure.
func NewWalk(c Configuration) *Walk {
	w := &Walk{Configuration: c, writes: ownership.NewWrites(c.Location.Memory)}
	w.bindings = sync.OnceValue(w.readBindings)
	w.managedKeys = sync.OnceValue(w.readManaged)
	w.stored, w.imports = sync.OnceValue(w.readInstances), sync.OnceValue(w.readImports)
	w.savedReplacements, w.infers = sync.OnceValue(w.readSavedReplacements), sync.OnceValue(w.readInfers)
	w.separateIgnoredDefaults()
	return w
}

// ignoresAddresses reports whether a block of a type has tofu_address or tofu_key in ignore_changes.
func (w *Walk) ignoresAddresses(typeName string) bool {
	return w.Locator != nil && !w.ReadOnly && !w.Location.Test &&
		w.ignoring.orPut(typeName, func() bool { return w.Locator.IgnoresAddresses(typeName) })
}

// estates returns the estate's current name, followed by its previous ones.
func (w *Walk) estates() []string {
	return append([]string{w.Estate.ValueString()}, w.PreviousEstates...)
}

// SeenInState records that a resource is in the state, which no Read reveals with -refresh=false. typeName has the
// prefix, as in estate_vpc.
func (w *Walk) SeenInState(typeName, id, region string) {
	w.inState.put(resourceID{typeName, region, id}, true)
	if region == "" && w.Session != nil { // a global type, or an instance that was moved without its region
		w.inState.put(resourceID{typeName, w.Session.Region, id}, true)
	}
}

// planned returns the address of the instance that adopts, gives up or keeps a resource in this plan. Each instance
// records its own intent first, so that the later of two always sees the other. It finds nothing in an apply walk,
// where a deposed instance is planned after its replacement was created, which is no conflict. Nor does it in a read-only
// walk, where an instance would meet its own earlier plan.
func (w *Walk) planned(what *syncMap[resourceID, string], id resourceID) (address string, ok bool) {
	if w.mutated.Load() || w.ReadOnly {
		return "", false
	}
	return what.get(id)
}

// wrote records that this walk created, adopted or updated a resource.
func (w *Walk) wrote(id resourceID) {
	w.written.put(id, true)
	w.writtenIDs.put(id.id, true)
	w.deleted.drop(id)
	w.Session.Forget() // cached responses are stale now
}

// removed records that this walk deleted or released a resource, which a stale listing may still show. was has the last
// values of an untaggable one.
func (w *Walk) removed(id resourceID, was *live) {
	if was != nil {
		w.deletedChildren(was.Key[0]).put(id, was)
	}
	w.deleted.put(id, was)
	w.written.drop(id)
	w.Session.Forget()
}

func (w *Walk) deletedChildren(parent string) *syncMap[resourceID, *live] {
	return w.deletedUnder.orPut(parent, func() *syncMap[resourceID, *live] { return &syncMap[resourceID, *live]{} })
}

// lock serializes this walk's operations on an untaggable resource, and returns the function that unlocks it. Only the
// walk's own records show its owner. Without the lock, a create could adopt it while its previous instance deletes it.
func (w *Walk) lock(id resourceID) (end func()) {
	lock := w.locks.orPut(id, func() *sync.Mutex { return &sync.Mutex{} })
	lock.Lock()
	return lock.Unlock
}
