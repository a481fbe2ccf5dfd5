package wrapper

import (
	"cmp"
	"encoding/json"
	"slices"
	"strings"
	"sync"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/lib/memo"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/handoff"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfplan"
)

// A CLI starts one provider process for each provider configuration, for the plan and again for the apply. This file
// carries what they must agree on: through handoff.Memory within a command, and through the plan file between commands.

// A fact is something that any process of the command has observed about the subject that follows it.
type fact string

const (
	factManaged       fact = "managed"  // a resource or a binding is in the state
	factRecovery      fact = "recovery" // a resource of a lost or interrupted run is adopted
	factNew           fact = "new"      // a block has an instance that is planned as new
	factAdopted       fact = "adopted"  // a block has an instance that is adopted
	factEstateUnknown fact = "unknown"  // the plan did not know the estate, and looked for nothing
	factCreated       fact = "created"  // a block has an instance that was created
	factFenced        fact = "fenced"   // a refresh found that another state has replaced a binding
)

type facts struct {
	memory *handoff.Memory
	local  sync.Map
}

func (f *facts) set(kind fact, subject ...string) {
	key := string(kind) + " " + strings.Join(subject, " ")
	if _, known := f.local.LoadOrStore(key, true); !known {
		f.memory.Note(key, "true")
	}
}

func (f *facts) has(kind fact, subject ...string) bool {
	key := string(kind) + " " + strings.Join(subject, " ")
	_, known := f.local.Load(key)
	return known || f.memory.Planned(key) != ""
}

// syncFacts fetches what the processes of other provider configurations have recorded since the last call.
func (w *wrapper) syncFacts() { w.locator.Sync() }

// once reports whether this is the command's first call with the key.
func (f *facts) once(key string) bool {
	_, known := f.local.LoadOrStore("once "+key, true)
	return !known && f.memory.Once(key)
}

// plannedCreate is what the plan decided for an instance without a prior state.
type plannedCreate struct {
	// Value is the planned value, where the apply has to repeat it.
	Value  []byte
	Intent ownership.Intent
}

// plannedVariables returns the lookup of environment variables, in which those of a saved plan take precedence.
func (w *wrapper) plannedVariables() func(string) string {
	var planned map[string]string
	for _, change := range w.saved() {
		if saved := savedIntent(change); saved.Variables != nil {
			planned = saved.Variables
			break
		}
	}
	return func(name string) string { return cmp.Or(planned[name], w.env.getenv(name)) }
}

// record hands a decision to the apply. An ambiguous request is recorded for every instance that it may be.
func (c *createRequest) record(planned plannedCreate) {
	raw, err := json.Marshal(planned)
	if err != nil || c.location.Test { // the runs of a test are one command, with many plans
		return
	}
	prefix := "ambiguous "
	if c.isLocated() {
		prefix = "create "
	}
	if c.matches().First(string(raw)) {
		for _, address := range c.addresses() {
			c.location.Memory.Note(prefix+address.String(), string(raw))
		}
	}
	if !c.isLocated() && !c.address.IsZero() {
		c.location.Memory.Note("create "+c.address.String(), string(raw))
	}
}

// recorded returns what the plan decided for this request, and false during the plan itself.
func (c *createRequest) recorded() (plannedCreate, bool) {
	addresses := c.addresses()
	if len(addresses) == 0 && !c.address.IsZero() {
		addresses = []markers.Address{c.address}
	}
	if len(addresses) == 1 {
		return c.recordedAt(addresses[0].String())
	}
	merged := memo.Value(&c.matches().Memo, "recorded", func() *ownership.Intent { return c.mergedIntent(addresses) })
	if merged == nil {
		return plannedCreate{}, false
	}
	return plannedCreate{Intent: *merged}, true
}

// mergedIntent combines the decisions for all instances that a request may be for. It is nil if there are none.
func (w *wrapper) mergedIntent(addresses []markers.Address) (merged *ownership.Intent) {
	for _, address := range addresses {
		planned, ok := w.recordedAt(address.String())
		if !ok {
			continue
		}
		merged = cmp.Or(merged, &ownership.Intent{})
		merged.Changes = slices.Clip(tfvalue.Distinct(append(merged.Changes, planned.Intent.Changes...)))
		merged.PlannedIn = cmp.Or(merged.PlannedIn, planned.Intent.PlannedIn)
		merged.InState = merged.InState || planned.Intent.InState
		merged.Allowed = merged.Allowed || planned.Intent.Allowed
		merged.Deferred = merged.Deferred || planned.Intent.Deferred || planned.Intent.Adopt != ""
	}
	return merged
}

func (w *wrapper) recordedAt(address string) (plannedCreate, bool) {
	if change, ok := w.saved()[address]; ok {
		n := savedIntent(change)
		return plannedCreate{Value: change.After, Intent: n}, true
	}
	var planned plannedCreate
	raw := cmp.Or(w.location.Memory.Planned("create "+address), w.location.Memory.Planned("ambiguous "+address))
	err := json.Unmarshal([]byte(raw), &planned)
	return planned, err == nil
}

func savedIntent(change tfplan.Change) ownership.Intent {
	_, private, _ := ownership.SplitPrivate(change.Private) // a plan is applied by the provider version that wrote it
	return private.Intent
}
