package tagrules

import (
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/aws/aws-sdk-go-v2/aws/arn"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/imports"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
)

var (
	rdsResourceID = regexp.MustCompile(`(?i)^(?:cluster:cluster|db:db)-[a-z0-9]{26}$`)
	// generatedSuffix is what hashicorp/aws appends to a name prefix. It is as long as a resource ID.
	generatedSuffix = regexp.MustCompile(`-[0-9a-f]{26}$`)
)

// ByResourceID reports whether an ARN names a cluster or instance of RDS, DocumentDB or Neptune by the resource ID that
// AWS assigned, instead of by its identifier. The tagging API lists a cluster under both.
func ByResourceID(name string) bool {
	a, _ := arn.Parse(name)
	return a.Service == "rds" && rdsResourceID.MatchString(a.Resource) && !generatedSuffix.MatchString(a.Resource)
}

// SameOwner reports whether two sets of tags may have been written for one resource instance. One of them may be out of
// date: an adoption changes only the binding, and a move only the address.
func SameOwner(a, b map[string]string) bool {
	return sameWrite(a, b) || sameAddress(a, b)
}

// sameWrite compares the bindings without their state locations or, if there is none, all tags.
func sameWrite(a, b map[string]string) bool {
	first, _, _ := strings.Cut(a[markers.BindingKey], "@")
	second, _, _ := strings.Cut(b[markers.BindingKey], "@")
	return first != "" && first == second || maps.Equal(a, b)
}

func sameAddress(a, b map[string]string) bool {
	if a[markers.AddressKeys[0]] == "" || a[markers.AddressKeys[0]] != b[markers.AddressKeys[0]] {
		return false
	}
	first, second := markers.Observe(a, false), markers.Observe(b, false)
	return first.Estate == second.Estate && first.Value == second.Value
}

// SecondARNs takes tags by ARN. It maps each second ARN of a resource to the usual one, if that is listed too.
func SecondARNs(listing map[string]map[string]string) map[string]string {
	out := map[string]string{}
	ids, named := map[string][]string{}, map[string][]string{} // by account, region and kind
	for _, name := range slices.Sorted(maps.Keys(listing)) {
		a, _ := arn.Parse(name)
		kind := imports.Kind(a.Resource)
		scope := strings.TrimSuffix(name, a.Resource) + kind
		usual := ""
		switch {
		case ByResourceID(name):
			ids[scope] = append(ids[scope], name)
		case a.Service == "rds":
			named[scope] = append(named[scope], name)
		case a.Service == "logs" && strings.HasSuffix(name, ":*"):
			usual = strings.TrimSuffix(name, ":*")
		}
		if _, listed := listing[usual]; listed {
			out[name] = usual
		}
	}
	for scope := range ids {
		pairResourceIDs(listing, ids[scope], named[scope], out)
	}
	return out
}

// pairResourceIDs gives each identifier one resource ID with the same tags. Nothing else in a listing links them. A
// further ID with those tags is a restored cluster whose identifier is not listed yet.
func pairResourceIDs(listing map[string]map[string]string, ids, named []string, out map[string]string) {
	paired := map[string]bool{}
	for _, id := range ids {
		same := func(name string) bool { return sameWrite(listing[id], listing[name]) }
		n := slices.IndexFunc(named, func(name string) bool { return !paired[name] && same(name) })
		if n >= 0 {
			paired[named[n]] = true
		} else if !slices.ContainsFunc(named, same) { // it still shows the binding from before an adoption or replacement
			n = slices.IndexFunc(named, func(name string) bool { return sameAddress(listing[id], listing[name]) })
		}
		if n >= 0 {
			out[id] = named[n]
		}
	}
}
