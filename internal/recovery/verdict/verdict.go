// Package verdict decides whether the apply of a plan is harmless. It starts from the plan, and needs a reason for each change in it, so
// that a change which nobody has thought of counts as harmful.
//
//	A create   is harmless if the instance is absent, or the user has called it new. A value that exists only in the state must
//	           reach no existing resource, and run no provisioner. A few types act on an existing resource (known_creates.go).
//	An update  is harmless if each difference can be shown with both values, or is a tag or an argument that only the state has. It
//	           must also remove no member, set no secret, upload no code, delete no data and stop nothing.
//	An import or a move is harmless, and every other action is harmful.
//
// [Of] is a pure function of the plan and of the search's result, so a second run gives the same verdict. Only a person can accept a
// harmful change. A caller that reports a harmless verdict must print all of its changes.
package verdict

import (
	"cmp"
	"slices"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/report"
)

// Plan is what an apply would do.
type Plan struct {
	Changes []report.Change
	// Failures are the plan's errors, or the reason why it could not be run. Changes may then be incomplete.
	Failures []string
}

// Verdict accounts for each change of a plan. No field contains a secret.
type Verdict struct {
	// Harmless is set if the plan has succeeded, and a person has accepted each of its harmful changes.
	Harmless bool     `json:"harmless"`
	Failures []string `json:"failures,omitempty"`
	// Changes are sorted by harm, worst first.
	Changes []Change `json:"changes"`
}

// Change is what an apply does to one object.
type Change struct {
	Address string        `json:"address"`
	Action  report.Action `json:"action,omitempty"`
	Harmful bool          `json:"harmful"`
	// Accepted is set if a person has accepted a harmful change.
	Accepted bool `json:"accepted,omitempty"`
	// Effects has at least one element, and the worst comes first.
	Effects []Effect `json:"effects"`
}

// Effect is one thing that a change does.
type Effect struct {
	Kind     Kind   `json:"kind"`
	Argument string `json:"argument,omitempty"`
	// Text continues the words "The apply", and names the instance. It has no value of a resource.
	Text string `json:"text"`
	// Prevention is a sentence or two. A harmless effect has none.
	Prevention string `json:"prevention,omitempty"`
	// Difference has the values of Argument.
	Difference *report.Difference `json:"difference,omitempty"`
}

// Kind classifies an effect.
type Kind string

// The kinds of harmful effects, worst first.
const (
	Destroys         Kind = "destroys"
	Replaces         Kind = "replaces"
	DeletesData      Kind = "deletes_data"
	SetsSecret       Kind = "sets_secret"
	RemovesMembers   Kind = "removes_members"
	Stops            Kind = "stops"
	UploadsCode      Kind = "uploads_code"
	NotCompared      Kind = "not_compared"
	OpenQuestion     Kind = "open_question"
	MayDuplicate     Kind = "may_duplicate"
	RunsProvisioner  Kind = "runs_provisioner"
	RegeneratesValue Kind = "regenerates_value"
	OtherAction      Kind = "other_action"
)

// The kinds of harmless effects.
const (
	ChangesValue Kind = "changes_value"
	ChangesTags  Kind = "changes_tags"
	ChangesState Kind = "changes_state"
	Creates      Kind = "creates"
	Imports      Kind = "imports"
	Moves        Kind = "moves"
)

var (
	harmless = []Kind{ChangesValue, ChangesTags, ChangesState, Creates, Imports, Moves}
	byHarm   = append([]Kind{
		Destroys, Replaces, DeletesData, SetsSecret, RemovesMembers, Stops, UploadsCode, NotCompared, OpenQuestion, MayDuplicate,
		RunsProvisioner, RegeneratesValue, OtherAction,
	}, harmless...)
)

// IsHarmful reports whether an effect of the kind needs a person's consent.
func (k Kind) IsHarmful() bool { return !slices.Contains(harmless, k) }

func compareHarm(a, b Effect) int { return slices.Index(byHarm, a.Kind) - slices.Index(byHarm, b.Kind) }

// Of judges a plan. instances are what the search has found out.
func Of(plan Plan, instances []report.Instance) *Verdict {
	j := judge{instances: map[string]report.Instance{}, all: instances, newNames: namesOfNew(plan.Changes)}
	for _, i := range instances {
		j.instances[i.Address] = i
	}
	v, isCreated := &Verdict{Failures: plan.Failures, Changes: []Change{}}, map[string]bool{}
	for _, c := range plan.Changes {
		isCreated[c.Address] = isCreated[c.Address] || c.Action == report.Create
		v.add(c.Address, c.Action, append(j.effectsOf(c), unrestored(c)...))
	}
	for _, i := range instances { // an import block or a failure can keep such an instance out of the plan
		if IsOpenQuestion(i) && !isCreated[i.Address] {
			v.add(i.Address, "", []Effect{unsettled(i)})
		}
	}
	slices.SortStableFunc(v.Changes, func(a, b Change) int {
		return cmp.Or(compareHarm(a.Effects[0], b.Effects[0]), strings.Compare(a.Address, b.Address))
	})
	v.settle()
	return v
}

// Predict judges the last scratch plan of a search. That plan has no wrapper, and may lack changes that were made outside the CLI.
func Predict(result *report.Result) *Verdict {
	plan := Plan{Changes: result.Predicted, Failures: []string{"The plan could not be run."}}
	if result.NextPlan != nil {
		plan.Failures = result.NextPlan.Distinct
	}
	return Of(plan, result.Instances)
}

func (v *Verdict) add(address string, action report.Action, effects []Effect) {
	slices.SortStableFunc(effects, compareHarm)
	v.Changes = append(v.Changes, Change{Address: address, Action: action, Harmful: effects[0].Kind.IsHarmful(), Effects: effects})
}

func (v *Verdict) settle() { v.Harmless = len(v.Failures) == 0 && len(v.Harms()) == 0 }

// Harms returns the harmful changes that nobody has accepted.
func (v *Verdict) Harms() []Change {
	return slices.DeleteFunc(slices.Clone(v.Changes), func(c Change) bool { return !c.Harmful || c.Accepted })
}

// HasOpenQuestion reports whether the search has left an instance to the user.
func (v *Verdict) HasOpenQuestion() bool {
	return slices.ContainsFunc(v.Changes, func(c Change) bool { return c.Has(OpenQuestion) })
}

// Has reports whether a change has an effect of a kind.
func (c Change) Has(kind Kind) bool {
	return slices.ContainsFunc(c.Effects, func(e Effect) bool { return e.Kind == kind })
}

// Ask has a person accept the harmful changes, worst first, until one is refused. It asks nothing if consent cannot make the verdict
// harmless: a failed plan hides changes, and an open question needs its own answer.
func (v *Verdict) Ask(accepts func(Change) (bool, error)) (err error) {
	if len(v.Failures) > 0 || v.HasOpenQuestion() {
		return nil
	}
	defer v.settle()
	for n, c := range v.Changes {
		if !c.Harmful {
			continue
		}
		isAccepted, err := accepts(c)
		if err != nil || !isAccepted {
			return err
		}
		v.Changes[n].Accepted = true
	}
	return nil
}

// WithoutValues returns a copy without the differences and the preventions, for a report that has no live values.
func (v *Verdict) WithoutValues() *Verdict {
	out := *v
	out.Changes = slices.Clone(v.Changes)
	for n, c := range out.Changes {
		out.Changes[n].Effects = slices.Clone(c.Effects)
		for at := range c.Effects {
			out.Changes[n].Effects[at].Difference, out.Changes[n].Effects[at].Prevention = nil, ""
		}
	}
	return &out
}

// IsOpenQuestion reports whether the search has left an instance without a resource that may exist, or without its import block.
func IsOpenQuestion(i report.Instance) bool {
	return i.Match != nil && i.IsOpen() && i.Standing() != report.Absent
}
