package recovery

import (
	"context"
	"encoding/json"
	"maps"
	"slices"

	"github.com/zclconf/go-cty/cty"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/graph"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/match"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/report"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/source"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/addrs"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfstate"
)

// This file prepares the plan that shows what the user's next plan does.

// checkNextPlan gives the report the plan against a finished state. It completes the state where the apply of that plan would
// fail, as source.MissingValues describes. Import blocks cannot be completed, so for them it only notes the arguments. A plan
// that cannot be run costs only this check.
func (r *run) checkNextPlan(ctx context.Context, s *tfstate.File, b *report.Builder) {
	done := map[[2]string]bool{}
	for again := true; again; {
		next, err := r.planner.Check(ctx, r.refreshed(s))
		again, b.Overlooked = false, map[string]report.Overlooked{}
		if b.SetNextPlan(next, r.planner.IsWrapped()); next == nil {
			b.WarnAs("Next plan not checked", "The state is not affected, but review its first plan with care: %s", err)
			return
		}
		for _, p := range next.Instances {
			name := p.Address.String()
			if i := r.graph.ByName[name]; i == nil || i.Restored() == nil || report.ActionOf(p) != report.Update {
				continue
			}
			missing, lacking := source.MissingValues(ctx, p)
			b.Overlooked[name] = report.Overlooked{Completed: slices.Sorted(maps.Keys(missing)), Lacking: lacking}
			for argument, value := range tfvalue.DecodeObject(missing) {
				if key := [2]string{name, argument}; !done[key] && !r.forImportBlocks {
					setAttribute(s, name, argument, value)
					done[key], again = true, true // the update may now make the arguments of other instances unknown
				}
			}
		}
	}
}

// setAttribute changes one attribute of a current instance in a state.
func setAttribute(s *tfstate.File, address, name string, value any) {
	for n, o := range s.Objects {
		var attributes tfstate.Fields
		if o.Deposed == "" && o.String() == address && json.Unmarshal(o.Fields["attributes"], &attributes) == nil {
			attributes.Set(name, value)
			s.Objects[n].Fields = maps.Clone(o.Fields)
			s.Objects[n].Fields.Set("attributes", attributes)
		}
	}
}

// findAssumptions returns the arguments of each instance that its entry has only from the configuration. Import blocks put no
// configured value into a state, and so assume nothing.
func (r *run) findAssumptions(ctx context.Context) (map[string][]string, error) {
	all := r.graph.Where(func(i *graph.Instance) bool {
		return !r.forImportBlocks && i.Restored() != nil && i.Restored().Failure == nil
	})
	names := make([][]string, len(all))
	err := inQueues(ctx, all, func(ctx context.Context, n int) error {
		if s, isAWS := all[n].Request.Provider.(*source.AWS); isAWS { // AWS returns every argument of a native type
			names[n] = s.AssumedArguments(ctx, all[n])
		}
		return nil
	})
	out := map[string][]string{}
	for n, i := range all {
		out[i.Name] = names[n]
	}
	return out, err
}

// importedState returns the state that import blocks would give, from the one that was rebuilt.
func (r *run) importedState(ctx context.Context, rebuilt *tfstate.File) (*tfstate.File, error) {
	s := &tfstate.File{Header: rebuilt.Header}
	for _, o := range rebuilt.Objects {
		i := r.graph.ByName[o.String()]
		switch {
		case o.Mode != addrs.Managed || o.Deposed != "" || i == nil || i.IsKept():
		case r.graph.IgnoresImportBlock(i.Name):
			continue
		case i.Found() != nil && (i.Method() == match.ByImport && i.Answer == nil || !source.Of(i).Target(i, i.Found()).IsZero()):
			withoutBlock := *i
			withoutBlock.Resource = nil
			e, err := source.Of(i).Restore(ctx, &withoutBlock, i.Found())
			if err != nil {
				return nil, err
			}
			o.Fields = maps.Clone(o.Fields)
			maps.Copy(o.Fields, fieldsOf(e, nil))
			// Only the schema makes a value sensitive after an import. The next apply marks the others, as an update.
			bySchema := slices.DeleteFunc(slices.Clone(i.Sensitive), func(path cty.Path) bool { return !source.IsSensitive(i, path) })
			o.Fields.Set("sensitive_attributes", tfstate.EncodePaths(bySchema))
		case r.values.ImportID(i) == "":
			continue
		}
		s.Objects = append(s.Objects, o)
	}
	return s, nil
}
