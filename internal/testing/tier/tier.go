// Package tier decides which tests run. A test that needs more than its own process starts with a line such as
//
//	tier.Needs(t, tier.CI)
//
// and is then skipped by the make targets of the lower tiers.
package tier

import (
	"flag"
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"
)

// Variable is the environment variable in which make names the tier.
const Variable = "ESTATE_TIER"

// Tier is a set of tests, which includes the tiers before it.
type Tier string

// The tiers, in their order.
const (
	// Unit has the tests that start no process.
	Unit Tier = "unit"
	// Test adds the tests with a short-lived process, the native acceptance tests and the main journeys.
	Test Tier = "test"
	// CI adds the other tests of ownership, denial and recovery.
	CI Tier = "ci"
	// All adds other combinations of rules that a lower tier checks, and the tests of many types.
	All Tier = "all"
)

var order = [...]Tier{Unit, Test, CI, All}

// Parse returns the tier with a name.
func Parse(name string) (Tier, error) {
	name = strings.ToLower(name)
	if !slices.Contains(order[:], Tier(name)) {
		return "", fmt.Errorf("%q is not one of the tiers %v", name, order)
	}
	return Tier(name), nil
}

// Includes reports whether t runs the tests of another tier.
func (t Tier) Includes(other Tier) bool {
	return slices.Index(order[:], t) >= slices.Index(order[:], other)
}

// Command returns the command that runs a tier.
func (t Tier) Command() string {
	return map[Tier]string{Unit: "make unit", Test: "make test", CI: "make test " + Variable + "=ci", All: "make test-all"}[t]
}

// Current returns the tier of this run. Without the Variable, go test runs any test that -run names, and otherwise the tier Test.
// In TestMain, call flag.Parse first.
func Current() Tier {
	name := os.Getenv(Variable)
	if run := flag.Lookup("test.run"); name == "" && run != nil && run.Value.String() != "" {
		return All
	} else if name == "" {
		return Test
	}
	current, err := Parse(name)
	if err != nil {
		panic(fmt.Errorf("%s: %w", Variable, err)) // no test may pass because of a typing error
	}
	return current
}

// Needs skips a test unless this run includes a tier.
func Needs(t *testing.T, needed Tier) {
	t.Helper()
	if !Current().Includes(needed) {
		t.Skip("runs with " + needed.Command())
	}
}
