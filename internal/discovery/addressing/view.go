package addressing

import (
	"github.com/zclconf/go-cty/cty"

	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration"
)

// view is an evaluation with one source of resource values, and its indexes. New values take effect at the next refresh,
// which evaluates again only what depends on them.
type view struct {
	start      func() *configuration.Evaluation
	evaluation *configuration.Evaluation
	indexes    map[*blockSchema]*index
	// changed has the addresses whose values are newer than the evaluation.
	changed []string
}

func (l *Locator) newView(values func(*configuration.Resource, string) map[string]cty.Value) *view {
	return &view{start: func() *configuration.Evaluation {
		options := l.options
		options.Assumptions.Seen = values
		return configuration.Evaluate(l.tree, options)
	}}
}

// invalidate reports that an instance has a new value.
func (v *view) invalidate(address string) {
	if v.evaluation != nil {
		v.changed = append(v.changed, address)
	}
}

// reset discards everything. The view must be refreshed before its next use.
func (v *view) reset() { *v = view{start: v.start} }

// refresh applies the new values, and reports whether that took a new evaluation.
func (v *view) refresh() (restarted bool) {
	for _, address := range v.changed {
		if !v.evaluation.Forget(address) {
			v.reset()
			break
		}
	}
	v.changed = nil
	if restarted = v.evaluation == nil; restarted {
		v.evaluation, v.indexes = v.start(), map[*blockSchema]*index{}
	}
	return restarted
}

// index returns the instances of a type as of the last refresh.
func (v *view) index(k *blockSchema) *index {
	if v.indexes[k] == nil {
		v.indexes[k] = &index{schema: k}
	}
	v.indexes[k].update(v.evaluation)
	return v.indexes[k]
}
