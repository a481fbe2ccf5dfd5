package wrapper

import (
	"slices"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/discovery"
	"github.com/tofu-estate/terraform-provider-estate/internal/lib/memo"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration"
)

// recordManaged notes a resource that the CLI presented as part of the state. That covers import blocks, and stands in
// for a state that cannot be read.
func (w *wrapper) recordManaged(typeName string, o tfvalue.Object, binding string) {
	if w.Estate == "" {
		return
	}
	for _, id := range discovery.Identifiers(typeName, o) {
		w.facts.set(factManaged, typeName, id, o.GetString("region"), o.GetString("arn"))
	}
	if binding != "" {
		w.facts.set(factManaged, binding)
	}
}

// manages reports whether this state contains a resource.
func (w *wrapper) manages(typeName string, o tfvalue.Object) bool {
	return len(w.state().InstancesOf(typeName, o)) > 0 ||
		slices.ContainsFunc(discovery.Identifiers(typeName, o), func(id string) bool {
			return w.facts.has(factManaged, typeName, id, o.GetString("region"), o.GetString("arn"))
		})
}

// willImport reports whether an import block names a resource by its ID, although the plan may not have reached that block yet.
func (w *wrapper) willImport(typeName string, o tfvalue.Object) bool {
	return slices.ContainsFunc(w.locator.ImportTargets(), func(target configuration.ImportTarget) bool {
		return target.Address.Type == typeName && slices.Contains(target.IDs, o.ID()) && !w.state().Has(target.Address)
	})
}

// ownsBinding reports whether a binding is in this state, or was written by this command. A resource tagged with it is
// either managed already, or a copy that AWS made of one that is.
func (w *wrapper) ownsBinding(binding string) bool {
	if binding == "" {
		return false
	}
	if w.state().Bindings[binding] || w.facts.has(factManaged, binding) || ownership.IsFromThisTest(w.location, binding) {
		return true
	}
	// Another provider process may have just written it. That one recorded it first, so one fetch is enough.
	return memo.Value(&w.lookups, "binding "+binding, func() bool {
		w.syncFacts()
		return w.facts.has(factManaged, binding)
	})
}

// newBinding returns a binding for this state. previous is the one that it replaces, if any.
func (w *wrapper) newBinding(previous string) string {
	binding := markers.NewBinding(w.location.ID)
	if previous != "" && !w.location.Test { // a test restores the previous one
		binding = markers.NewTakeover(w.location.ID)
	}
	w.facts.set(factManaged, binding)
	return binding
}
