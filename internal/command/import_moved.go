package command

import (
	"context"
	"errors"

	"github.com/tofu-estate/terraform-provider-estate/internal/lib/console"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/advice"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/backend"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/report"
)

// This file has what import does about renamed blocks, whose moved blocks are among the warnings of its result.

// withRenames returns a search that tells the backend which blocks were renamed. If those may explain why the stored state seems to be
// another configuration's, it searches with that state first.
func (find search) withRenames(ctx context.Context, o recovery.Options, out *rebuilt) (*report.Result, error) {
	if o.Matching == nil {
		return find(ctx, o, out)
	}
	first := o
	first.Matching = new(*o.Matching)
	first.Matching.KeepsPrior = out.Backend.NoteRenames
	if out.Backend.OnTrial() == nil {
		return find(ctx, first, out)
	}
	first.Prior = out.Backend.OnTrial()
	result, err := find(ctx, first, out)
	if !out.Backend.Has(backend.Unrelated) || ctx.Err() != nil || errors.Is(err, console.ErrInterrupted) {
		return result, err
	}
	return find(ctx, o, out) // another configuration's state can also fail the plans
}

// stepForMoves returns the step that takes the place of any push, plan or apply while a moved block is missing, or none.
func (n recoverySteps) stepForMoves(out *rebuilt) []advice.Step {
	if out.Result == nil || len(out.Moves) == 0 {
		return nil
	}
	again := n.lines.Again(n.typed)
	if out.File != "" {
		again = "rm -f " + advice.Quote(n.file) + " && " + again
	}
	return []advice.Step{advice.Do("Do not apply yet. Add the moved blocks of the warning to the root module, and run the command again:", again)}
}
