package ownership

import "github.com/tofu-estate/terraform-provider-estate/internal/markers"

// Check is the result of comparing a resource's live tags with what its state expects. The verdict's OnRead, OnUpdate,
// OnDelete and OnImport return what each operation does.
type Check struct {
	markers.Verdict
	Class    markers.Classification
	Expected markers.Expectation
	// Estate is the one that the provider block sets.
	Estate string
}

// Verify compares live tags with what the state expects. The address in q, the planned one, is accepted too.
func Verify(expected markers.Expectation, q markers.Query, tags map[string]string) Check {
	verdict, class := markers.Evaluate(expected, q, tags)
	c := Check{Verdict: verdict, Class: class, Expected: expected}
	if len(q.Estates) > 0 {
		c.Estate = q.Estates[0]
	}
	return c
}

// VerifyMoved is Verify for a planned address that may replace earlier ones. A state records the address from before a
// move, but an import records none, so the earlier addresses count for it.
func VerifyMoved(expected markers.Expectation, q markers.Query, tags map[string]string, earlier func() []markers.Address) Check {
	check := Verify(expected, q, tags)
	if q.Address.IsZero() || !check.ImportNotApplied() || expected.Binding != "" {
		return check
	}
	for _, q.Address = range earlier() {
		if moved := Verify(expected, q, tags); moved.Class.Kind == markers.Ours {
			return moved
		}
	}
	return check
}

// VerdictByBinding judges a resource of this estate that has no address tag.
func VerdictByBinding(live, expected string) markers.Verdict {
	switch {
	case live == "":
		return markers.OursUnbound
	case live == expected:
		return markers.OursBound
	case expected == "":
		return markers.OursUnexpected
	}
	return markers.Rebound
}

// EstateRenamed reports whether state and tags agree on an estate that the provider block does not name.
func (c Check) EstateRenamed() bool {
	return c.Verdict == markers.OfOtherEstate && c.Class.Observed.Estate == c.Expected.Estate && c.Expected.Binding != ""
}

// ImportNotApplied reports whether the resource is tagged with an address, and no apply has confirmed its import.
func (c Check) ImportNotApplied() bool {
	return c.Verdict == markers.OtherInstance && c.Expected.Address == ""
}

// SameLocation reports whether the live and the expected binding name the same backend and workspace.
func (c Check) SameLocation() bool {
	return markers.BindingLocation(c.Class.Observed.Binding) == markers.BindingLocation(c.Expected.Binding)
}

// ExpectFromAttributes returns what a state expects if it has no private state, as in the destroy of a tainted
// resource. Without a binding the address is dropped: after an import, a refresh has merely copied it from the tags.
func ExpectFromAttributes(estate, address, binding string) markers.Expectation {
	if binding == "" {
		address = ""
	}
	return markers.Expectation{Estate: estate, Address: address, Binding: binding}
}
