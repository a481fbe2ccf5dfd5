package runstate

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"

	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfcli"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfplan"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfstate"
)

func (r *Run) readPlan() (*tfplan.Plan, error) {
	var p *tfplan.Plan
	file, err := tfplan.ReadFile(r.path(r.here.PlanFile))
	if err == nil {
		p, err = file.Plan()
	}
	direct, unusable := errors.AsType[*tfplan.UnusableError](err)
	if unusable {
		if p, err = r.showPlan(); err != nil {
			return nil, fmt.Errorf("the saved plan %s is encrypted or in an unknown format (%w): %w", r.here.PlanFile, direct, err)
		}
	} else if err != nil {
		return nil, fmt.Errorf("reading the saved plan: %w", err)
	}
	p.Changes = slices.DeleteFunc(p.Changes, func(c tfplan.Change) bool { return c.Unchanged })
	return p, nil
}

// showPlan has the CLI decode the saved plan.
func (r *Run) showPlan() (*tfplan.Plan, error) {
	text, err := r.shared("plan", func() ([]byte, error) {
		return r.runCLI(func(cli tfcli.CLI, ctx context.Context) ([]byte, error) {
			return cli.ShowPlan(ctx, r.path(r.here.PlanFile))
		})
	})
	if err != nil {
		return nil, err
	}
	p, err := tfplan.ParseJSON(text)
	if err != nil {
		return nil, err
	}
	shown := p.PriorState
	p.PriorState = func() (*tfstate.State, error) { return r.withPrivateState(shown) }
	return p, nil
}

// withPrivateState adds what `show` omits from a prior state. It comes from the backend.
func (r *Run) withPrivateState(shown func() (*tfstate.State, error)) (*tfstate.State, error) {
	s, err := shown()
	if err != nil {
		return nil, err
	}
	stored, err := r.storedState()
	if err != nil {
		return nil, err
	}
	byKey := map[string]tfstate.Object{}
	for _, o := range stored.Objects {
		byKey[objectKey(o)] = o
	}
	for i, o := range s.Objects {
		same := byKey[objectKey(o)]
		s.Objects[i].Private, s.Objects[i].SkipDestroy = same.Private, same.SkipDestroy
	}
	return s, nil
}

// objectKey includes the id, because the running apply may already have replaced the object at an address.
func objectKey(o tfstate.Object) string {
	var attributes struct{ ID string }
	_ = json.Unmarshal(o.Attributes, &attributes) // not every type has an id
	return o.String() + " " + o.Deposed + " " + attributes.ID
}
