// Package audit classifies listed resources by their ownership tags and the addresses that an estate declares. The audit
// command and the estate_audit data source both use it. It does no I/O.
package audit

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tagrules"
	"github.com/tofu-estate/terraform-provider-estate/internal/discovery"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
)

// Class is what a resource is to an estate. The values are those of the estate_audit data source.
type Class string

// The classes.
const (
	// Unowned resources have no ownership tags.
	Unowned Class = ""
	// Bound is the only resource of a declared address.
	Bound Class = "bound"
	// Orphan and Young resources are the estate's, but not declared. Young ones are within the grace period.
	Orphan Class = "orphan"
	Young  Class = "young"
	// Collision and Superseded resources share an address. Superseded ones look like the old half of a replacement.
	Collision  Class = "collision"
	Superseded Class = "superseded"
	// Malformed resources are the estate's, with an invalid address.
	Malformed Class = "malformed"
	// Foreign resources belong to another estate or account.
	Foreign Class = "in_the_way"
	// Copied resources got their tags from another resource, as a snapshot does.
	Copied      Class = "copied"
	ServiceMade Class = "service_made"
	Released    Class = "released"
	Deleted     Class = "dead"
)

// Resource is a listed resource. Only Marker, Tags and one of ARN and Type are required.
type Resource struct {
	// Name identifies it in the reasons of other resources.
	Name                       string
	ARN, Type, Region, Account string
	Tags                       map[string]string
	Marker                     markers.Observed
	Created                    time.Time
	// OtherAccount is set if it is only shared with this account, and Inherited if tagrules.Copies contains it.
	OtherAccount, ServiceMade, Inherited bool
	// Deleted is why it counts as deleted although it is listed.
	Deleted string
}

// IsCopy reports whether the ownership tags were written for another resource.
func (r Resource) IsCopy() bool {
	tagged := r.Marker.Address.Type
	return r.Inherited || baseType(r.Type) != baseType(tagged) && !tagrules.Fits(tagged, r.ARN)
}

// boundAt returns the time of the binding, or zero.
func (r Resource) boundAt() time.Time {
	at, _ := markers.BindingTime(r.Marker.Binding)
	return at
}

// Finding is the class of one resource.
type Finding struct {
	Class Class
	// Reason is a clause for a message.
	Reason string
	// Declared is the declared address that the resource accounts for, or zero.
	Declared markers.Address
	// Duplicates are the names of the other resources with the same address.
	Duplicates []string
}

// Key returns the same string for the addresses that tags treat as one: aws_T and estate_T, [1] and ["1"].
func Key(a markers.Address) string {
	a.Type = baseType(a.Type)
	return a.Escaped()
}

func baseType(name string) string {
	return strings.TrimPrefix(strings.TrimPrefix(name, "aws_"), "estate_")
}

// Estate is what resources are classified against.
type Estate struct {
	// Names are the estate's name and its previous names.
	Names    []string
	Declared []markers.Address
	// Untagged has the keys of declared addresses whose resources get no ownership tags.
	Untagged map[string]bool
	// Grace is how long before Now an apply may still be running.
	Grace time.Duration
	Now   time.Time
}

// Classify returns one finding for each resource, and the declared addresses that no resource accounts for.
func (e Estate) Classify(resources []Resource) (findings []Finding, missing []markers.Address) {
	findings = make([]Finding, len(resources))
	unmatched := map[string]markers.Address{}
	for _, a := range slices.Backward(e.Declared) {
		unmatched[Key(a)] = a
	}
	byKey := map[string][]int{}
	var unaddressed []int
	for n, r := range resources {
		if f, decided := e.classifyAlone(r); decided {
			findings[n] = f
		} else if tagrules.Unaddressed(r.Tags) {
			unaddressed = append(unaddressed, n)
		} else if key, problem := e.keyOf(r, unmatched); problem != "" {
			findings[n] = Finding{Class: Malformed, Reason: problem}
		} else {
			byKey[key] = append(byKey[key], n)
		}
	}
	for key, group := range byKey {
		e.classifyGroup(resources, group, unmatched[key], findings)
		delete(unmatched, key)
	}
	for _, a := range e.Declared {
		if _, ok := unmatched[Key(a)]; ok {
			missing = append(missing, a)
			delete(unmatched, Key(a))
		}
	}
	missing = e.matchUnaddressed(resources, unaddressed, missing, findings)
	return findings, e.matchSnapshots(resources, missing, findings)
}

// matchSnapshots is matchUnaddressed for snapshots and images. They count as copies if they have no address tag, but
// one with a binding of its own may be one of several identical instances.
func (e Estate) matchSnapshots(resources []Resource, missing []markers.Address, findings []Finding) []markers.Address {
	shared := map[string]int{}
	for _, r := range resources {
		shared[r.Marker.Binding]++
	}
	var group []int
	for n, r := range resources {
		if findings[n].Class == Copied && tagrules.Unaddressed(r.Tags) && shared[r.Marker.Binding] == 1 {
			group = append(group, n)
		}
	}
	matched := make([]Finding, len(findings))
	missing = e.matchUnaddressed(resources, group, missing, matched)
	for _, n := range group {
		if matched[n].Class == Bound {
			findings[n] = matched[n]
		}
	}
	return missing
}

// matchUnaddressed lets each of several identical instances account for the first missing address of its type. It
// returns the addresses that are still missing.
func (e Estate) matchUnaddressed(resources []Resource, group []int, missing []markers.Address, findings []Finding) []markers.Address {
	byType := map[string][]int{}
	for at, a := range missing {
		if !e.Untagged[Key(a)] {
			byType[a.Type] = append(byType[a.Type], at)
		}
	}
	for _, n := range group {
		first := len(missing)
		for typeName, open := range byType {
			if len(open) > 0 && open[0] < first && tagrules.Fits(typeName, resources[n].ARN) {
				first = open[0]
			}
		}
		if first == len(missing) {
			findings[n] = e.undeclared(resources[n], "it has no address tag, and every declared instance of its type has a resource")
			continue
		}
		a := missing[first]
		findings[n] = Finding{
			Class: Bound, Declared: a,
			Reason: "it has no address tag, and a declared instance of its type has no other resource",
		}
		byType[a.Type], missing[first] = byType[a.Type][1:], markers.Address{}
	}
	return slices.DeleteFunc(missing, markers.Address.IsZero)
}

// classifyAlone decides the classes that depend neither on declarations nor on other resources.
func (e Estate) classifyAlone(r Resource) (f Finding, decided bool) {
	ours, unmarked := slices.Contains(e.Names, r.Marker.Estate), r.Marker.Status == markers.StatusUntagged
	_, released := r.Tags[markers.ReleasedKey]
	switch {
	case r.OtherAccount && !unmarked:
		f.Class, f.Reason = Foreign, "it belongs to the account "+r.Account
	case r.ServiceMade && !ours:
		f.Class, f.Reason = ServiceMade, "AWS created it"
	case unmarked && released:
		f.Class, f.Reason = Released, "it has the tag "+markers.ReleasedKey
	case r.Marker.Estate == "":
	case !ours:
		f.Class, f.Reason = Foreign, "it belongs to the estate "+r.Marker.Estate
	case r.Deleted != "":
		f.Class, f.Reason = Deleted, r.Deleted
	case r.Inherited:
		f.Class, f.Reason = Copied, "its tags were copied from another resource"
	case r.Marker.Status == markers.StatusTagged && r.Marker.Decoded && r.IsCopy():
		f.Class, f.Reason = Copied, "its address tag names another type, "+r.Marker.Address.Type
	default:
		return f, false
	}
	return f, true
}

// keyOf returns the key of a resource's address, or why it has none. A tag that is not in the current escaping
// may be an older one of a declared address. The resolver decides that, so that an audit agrees with a recovery.
func (e Estate) keyOf(r Resource, declared map[string]markers.Address) (key, problem string) {
	if r.Marker.Status == markers.StatusMalformed || !r.Marker.Decoded {
		problem = cmp.Or(r.Marker.Problem, "its address tag cannot be decoded")
	} else if key = Key(r.Marker.Address); !declared[key].IsZero() || markers.Canonical(r.Marker.Value) {
		return key, ""
	}
	resolver := discovery.Resolver{Estates: e.Names}
	for _, a := range e.Declared {
		if strings.Contains(r.Marker.Value, a.Name) && resolver.HasAddress(r.Tags, a) {
			return Key(a), ""
		}
	}
	return key, problem
}

// classifyGroup sets the findings of the resources that have one address. declared is zero if that is not declared.
func (e Estate) classifyGroup(resources []Resource, group []int, declared markers.Address, findings []Finding) {
	slices.SortStableFunc(group, func(a, b int) int { return resources[a].boundAt().Compare(resources[b].boundAt()) })
	newest, collide := group[len(group)-1], false
	for i := 1; i < len(group); i++ {
		collide = collide || !e.replaces(resources[group[i]], resources[group[i-1]])
	}
	for _, n := range group {
		f := Finding{Class: Bound, Reason: "it is declared"}
		switch {
		case collide:
			f.Class, f.Reason = Collision, fmt.Sprintf("%d resources are tagged with this address", len(group))
		case n != newest:
			f.Class, f.Reason = Superseded, resources[newest].Name+" was tagged with this address later"
		case declared.IsZero():
			f = e.undeclared(resources[n], "it is not declared")
		}
		f.Declared = declared
		for _, other := range group {
			if other != n {
				f.Duplicates = append(f.Duplicates, resources[other].Name)
			}
		}
		findings[n] = f
	}
}

// replaces reports whether a resource looks like the replacement of another: in the same region, and bound well after it.
func (e Estate) replaces(newer, older Resource) bool {
	return !older.boundAt().IsZero() && newer.boundAt().Sub(older.boundAt()) >= e.Grace &&
		newer.Region == older.Region && newer.Account == older.Account
}

func (e Estate) undeclared(r Resource, reason string) Finding {
	if e.Now.Sub(r.Created) < e.Grace || e.Now.Sub(r.boundAt()) < e.Grace {
		return Finding{Class: Young, Reason: fmt.Sprintf("%s, but it is younger than %s", reason, e.Grace)}
	}
	return Finding{Class: Orphan, Reason: reason}
}
