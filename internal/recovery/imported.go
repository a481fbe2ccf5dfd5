package recovery

import (
	"context"

	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/graph"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/match"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/problem"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/report"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/source"
)

// This file puts what the import blocks of the configuration name into the rebuilt state. Users delete those blocks once the
// state is pushed, and the next apply would then create such an instance again.

// takeImported gives an entry to the instances that only an import block has a value for. That waits until the run has settled,
// because the ID in a block may depend on a placeholder.
func (r *run) takeImported(ctx context.Context, b *report.Builder) error {
	if r.forImportBlocks {
		return nil
	}
	var readable []*graph.Instance
	for _, i := range r.graph.Planned {
		if warning := r.values.ImportBlockWarning(i); warning != "" {
			b.WarnAs("Import block has another value", "%s", warning)
		}
		switch {
		case i.IsKept(), !i.IsLeftToImportBlock():
		case i.Request == nil:
			if r.values.TakeImported(i); len(i.Private) > 0 && !i.Replace {
				i.Fields().Set("private", i.Private)
			}
		case i.IsNamed() && i.Request.Prior != nil && !i.Problem().Has(problem.Unconfirmed):
			readable = append(readable, i)
		// These causes say nothing about who owns a resource. An import has taken the resources of import blocks already.
		case r.fetcher.Policy.Command == match.Recover && i.Request.Prior != nil &&
			i.Problem().Has("", problem.NotFound, problem.NoIdentity, problem.Ambiguous, problem.Dependency, problem.Unreadable):
			readable = append(readable, i)
		}
	}
	return r.each(ctx, "Reading imported resources", readable, r.takeImportedResource)
}

// takeImportedResource leaves a resource with ownership tags to its import block, because the providers check and rewrite those
// tags when they import it.
func (r *run) takeImportedResource(ctx context.Context, i *graph.Instance) error {
	f, err := source.Of(i).Imported(ctx, i)
	if err != nil || f.Tags[markers.EstateKey]+f.Tags[markers.AddressKeys[0]] != "" {
		return err
	}
	f.Match.Method = match.ByImport
	r.ledger.found(i, f)
	return r.restoreEntry(ctx, i)
}
