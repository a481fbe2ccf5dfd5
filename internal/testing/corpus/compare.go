package main

import (
	"cmp"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/testing/faultproxy"
)

// plan holds planned changes by address.
type plan map[string]change

type change struct {
	Action     string
	Attributes []string // What an update changes.
}

// describe returns the change without the wrapper's attributes, or "" if nothing else changes.
func (c change) describe() string {
	others := slices.DeleteFunc(slices.Clone(c.Attributes), func(name string) bool { return strings.HasPrefix(name, "tofu_") })
	switch {
	case len(c.Attributes) == 0:
		return c.Action
	case len(others) == 0:
		return ""
	}
	return c.Action + " of " + strings.Join(others, ", ")
}

// comparePlans lists the addresses at which a plan differs from the expected one.
func comparePlans(want, got plan) []string {
	var out []string
	for _, address := range sortedKeys(want, got) {
		if w, g := want[address].describe(), got[address].describe(); w != g {
			out = append(out, fmt.Sprintf("%s: %s (expected: %s)", address, cmp.Or(g, "no change"), cmp.Or(w, "no change")))
		}
	}
	return out
}

// unsettled lists the updates of the wrapper's attributes alone, which no plan should have once protection is on.
func unsettled(p plan) []string {
	var out []string
	for _, address := range sortedKeys(p) {
		if c := p[address]; c.describe() == "" {
			out = append(out, fmt.Sprintf("%s: still updates %s", address, strings.Join(c.Attributes, ", ")))
		}
	}
	return out
}

// compareIDs returns the number of instances that kept their id, and lists the others.
func compareIDs(before, after ids) (same int, differences []string) {
	for _, address := range sortedKeys(before, after) {
		was, existed := before[address]
		is, exists := after[address]
		switch {
		case !exists:
			differences = append(differences, address+" is missing")
		case !existed:
			differences = append(differences, address+" is new")
		case was != is:
			differences = append(differences, fmt.Sprintf("%s was %q and is %q", address, was, is))
		default:
			same++
		}
	}
	return same, differences
}

// writes counts write calls by operation.
type writes map[string]int

func (w writes) list() []string {
	var out []string
	for _, name := range sortedKeys(w) {
		out = append(out, fmt.Sprintf("%s (%d)", name, w[name]))
	}
	return out
}

func (w writes) total() int {
	total := 0
	for _, n := range w {
		total += n
	}
	return total
}

var (
	readOperation = regexp.MustCompile(`^(Validate|Admin(Get|List))`) // Reads that the proxy takes for writes.
	tagOperation  = regexp.MustCompile(`^((Tag|Untag)[A-Z]\w*|\w+Tags((To|From|For)\w+)?|\w+Tagging)$`)
	tagPath       = regexp.MustCompile(`^[A-Z]+ (/[^/]*\d[^/]*)?/(tags|tagging|resource-tags)(/|$)`)
	generatedID   = regexp.MustCompile(`[^/]*([0-9a-f]{8}|[0-9A-Z]{12})[^/]*`)
)

// countWrites separates tag writes from other writes. A write that the emulator rejected counts, as AWS might accept it.
func countWrites(calls []faultproxy.Call) (tags, others writes) {
	tags, others = writes{}, writes{}
	for _, c := range faultproxy.Select(calls, faultproxy.Writes()) {
		name := generatedID.ReplaceAllString(c.Name(), "*") // REST calls are named by path, and ids differ between routes.
		switch {
		case readOperation.MatchString(c.Action):
		case tagOperation.MatchString(c.Action) || tagPath.MatchString(c.Action):
			tags[name]++
		default:
			others[name]++
		}
	}
	return tags, others
}

// compareWrites splits writes into those that the bare provider makes too, at least as often, and the rest.
func compareWrites(allowed, got writes) (shared, extra writes) {
	shared, extra = writes{}, writes{}
	for name, n := range got {
		if allowed[name] > 0 {
			shared[name] = min(n, allowed[name])
		}
		if n > allowed[name] {
			extra[name] = n - allowed[name]
		}
	}
	return shared, extra
}

func sortedKeys[M ~map[string]V, V any](all ...M) []string {
	union := M{}
	for _, m := range all {
		maps.Copy(union, m)
	}
	return slices.Sorted(maps.Keys(union))
}
