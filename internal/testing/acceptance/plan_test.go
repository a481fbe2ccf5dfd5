package acceptance

import (
	"context"
	"encoding/json"
	"slices"
	"strings"
	"testing"
)

// planFile is the saved plan of a workspace.
const planFile = "saved.tfplan"

// Actions that a plan takes on an instance.
const (
	Create  = "create"
	Update  = "update"
	Delete  = "delete"
	Replace = "replace"
	Read    = "read"
	Import  = "import" // and nothing else
)

// Plan is a saved plan.
type Plan struct {
	// Result is what the plan command did.
	Result
	// Changes are what it does to instances.
	Changes []Change

	// outputs are those that change.
	outputs []string
	// workspace shows the plan.
	workspace *Workspace
}

// Change is what a plan does to one instance.
type Change struct {
	// Address is the instance's address.
	Address string
	// Action is one of the constants of this package.
	Action string
	// Importing says that the instance is imported first.
	Importing bool
}

// Values are an instance's before and after a change; a value that the plan does not know is left out of After.
type Values struct{ Before, After map[string]any }

// Plan plans and saves the plan. A plan that fails has no changes.
func (w *Workspace) Plan(ctx context.Context, args ...string) Plan {
	p := Plan{Result: w.Run(ctx, append([]string{"plan", "-json", "-out=" + planFile}, args...)...), workspace: w}
	for _, m := range messagesOf(p.Stdout) {
		// OpenTofu lists each ephemeral resource with the action "open", even in a plan without changes.
		if m.Type == "planned_change" && m.Change.Action != "move" && m.Change.Action != "open" {
			p.Changes = append(p.Changes, Change{m.Change.Resource.Address, m.Change.Action, m.Change.Importing != nil})
		}
		for name, o := range m.Outputs {
			if o.Action != "noop" {
				p.outputs = append(p.outputs, name)
			}
		}
	}
	return p
}

// ApplyPlan applies the saved plan.
func (w *Workspace) ApplyPlan(ctx context.Context) Result {
	return w.Run(ctx, "apply", "-json", planFile)
}

// Values returns those of all instances by address, for which the CLI has to show the plan.
func (p Plan) Values(t *testing.T) map[string]Values {
	t.Helper()
	var plan struct {
		Changes []struct {
			Address string
			Change  Values
		} `json:"resource_changes"`
	}
	must(t, json.Unmarshal([]byte(p.workspace.Run(t.Context(), "show", "-json", planFile).Must(t).Stdout), &plan))
	out := map[string]Values{}
	for _, c := range plan.Changes {
		out[c.Address] = c.Change
	}
	return out
}

// words show the plan to people.
func (p Plan) words() string {
	return p.workspace.Run(context.Background(), "show", "-no-color", planFile).Stdout
}

// With returns the addresses that the plan takes this action on, sorted.
func (p Plan) With(action string) []string {
	var out []string
	for _, c := range p.Changes {
		if c.Action == action {
			out = append(out, c.Address)
		}
	}
	slices.Sort(out)
	return out
}

// Change returns what the plan does to an address; the zero Change where it does not name it.
func (p Plan) Change(address string) Change {
	for _, c := range p.Changes {
		if c.Address == address {
			return c
		}
	}
	return Change{}
}

// Summary lists what the plan would do, one entry an instance or output, "" for nothing.
func (p Plan) Summary() string {
	var out []string
	for _, c := range p.Changes {
		if c.Action != Read {
			out = append(out, c.Action+" "+c.Address)
		}
	}
	for _, o := range p.outputs {
		out = append(out, "output "+o)
	}
	return strings.Join(out, ", ")
}

// MustBeEmpty fails t unless the plan was made and does nothing.
func (p Plan) MustBeEmpty(t testing.TB) Plan {
	t.Helper()
	if p.Must(t); p.Summary() != "" {
		t.Fatalf("the plan should be empty: %s\n%s%s", p.Summary(), p.words(), p.explain())
	}
	return p
}

// MustOnly fails t unless the plan takes exactly this one action, on exactly these addresses.
func (p Plan) MustOnly(t testing.TB, action string, addresses ...string) Plan {
	t.Helper()
	p.Must(t)
	slices.Sort(addresses)
	others := slices.ContainsFunc(p.Changes, func(c Change) bool { return c.Action != action && c.Action != Read && c.Action != Import })
	if got := p.With(action); others || !slices.Equal(got, addresses) {
		t.Fatalf("the plan should %s %q alone, and does: %s\n%s%s", action, addresses, p.Summary(), p.words(), p.explain())
	}
	return p
}
