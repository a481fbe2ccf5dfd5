package inventory

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/aws/aws-sdk-go-v2/aws/arn"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awstypes"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tagging"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tagrules"
	"github.com/tofu-estate/terraform-provider-estate/internal/inventory/audit"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
)

// The classes of the audit and list commands. They are coarser than those of package audit, and add what a state shows.
const (
	InState   = "held"
	Claimed   = "claimed"
	Unseen    = "unseen"
	Missing   = "missing"
	Orphan    = "orphan"
	Collision = "collision"
	Copied    = "copied"
	Others    = "other"
	Nobody    = "nobody"
	Untagged  = "untagged"
)

// Class describes a class.
type Class struct {
	Name, Description string
	// NeedsAttention is set if its resources need attention, and Known if they are in a state or the configuration.
	NeedsAttention, Known bool
}

// Classes lists the classes in the order of a report.
var Classes = []Class{
	{Claimed, "in the state, but tagged with another owner", true, true},
	{Collision, "tagged with the same address as another resource", true, true},
	{Orphan, "tagged with this estate, but not in the state or configuration", true, false},
	{Missing, "declared, but not created yet or not tagged", true, true},
	{Unseen, "not listed by AWS: never tagged, or deleted; a plan shows which", false, true},
	{Nobody, "without ownership tags, and not in a given state", false, false},
	{Copied, "backups, tasks and others whose tags AWS copied from another resource", false, false},
	{Others, "tagged with another estate", false, false},
	{InState, "in the state or configuration, and in AWS", false, true},
	{Untagged, "of types that cannot be tagged", false, true},
}

// Entry is one line of an audit.
type Entry struct {
	Class   string            `json:"class"`
	Address string            `json:"address,omitempty"`
	Type    string            `json:"type,omitempty"`
	ID      string            `json:"id"`
	ARN     string            `json:"arn,omitempty"`
	Region  string            `json:"region,omitempty"`
	Estate  string            `json:"estate,omitempty"`
	Why     string            `json:"why,omitempty"`
	Tags    map[string]string `json:"tags,omitempty"`
	// Aliases are the resource's second ARNs and those of its replicas.
	Aliases []string `json:"aliases,omitempty"`

	address markers.Address
	// key is the same for all ARNs of the resource.
	key     string
	finding audit.Finding
}

// Audit compares a listing with the resources of states or, if estate is set, of that estate's configuration.
func Audit(s *awsclient.Session, known []StateResource, estate string, live Listing) []Entry {
	declared := declaredEstate(estate, known)
	byKey, byAddress := map[string]Entry{}, map[string]Entry{}
	for _, entry := range classifyListing(live, declared) {
		// Both ends of a cross-region peering have one ID. The requester's tags count.
		if first := byKey[entry.key]; first.Estate == "" || tagrules.Of(first.Type).Shared {
			byKey[entry.key] = entry
		}
		if a := entry.finding.Declared; !a.IsZero() && byAddress[audit.Key(a)].ARN == "" {
			byAddress[audit.Key(a)] = entry
		}
	}
	var out []Entry
	matched, ours := map[string]bool{}, map[string]bool{estate: true}
	for _, res := range known {
		entry, listed := byAddress[audit.Key(res.Address)]
		if _, name := res.Session(s); !listed {
			entry, listed = byKey[Key(name)]
		}
		switch {
		case !res.Taggable:
			entry = Entry{Class: Untagged, Region: res.Region}
		case !listed:
			entry = Entry{Class: Unseen, Region: res.Region, Why: live.whyUnlisted(res)}
			if estate != "" && entry.Why == "" {
				entry.Class = Missing
			}
		case entry.finding.Class == audit.Copied:
			matched[entry.key], entry.Class = true, InState
		default:
			matched[entry.key], ours[entry.Estate] = true, true
			entry.Class, entry.Why = entry.compareWithState(res)
		}
		entry.Address, entry.Type, entry.ID, entry.address = res.Address.String(), res.Address.Type, cmp.Or(res.ID, entry.ID), res.Address
		out = append(out, entry)
	}
	for _, entry := range byKey {
		if !matched[entry.key] && !isServiceRole(entry.ARN) {
			entry.Class, entry.Why = entry.classifyUnmatched(ours[entry.Estate] || slices.Contains(declared.Names, entry.Estate))
			out = append(out, entry)
		}
	}
	for i, entry := range out {
		out[i].Aliases = live.Aliases[entry.ARN]
		if others := entry.finding.Duplicates; len(others) > 0 && entry.Class != Claimed {
			out[i].Class, out[i].Why = Collision, "same address as "+strings.Join(others, " and ")
		}
	}
	slices.SortFunc(out, func(a, b Entry) int {
		return cmp.Or(strings.Compare(a.Address, b.Address), strings.Compare(a.ARN, b.ARN), strings.Compare(a.ID, b.ID))
	})
	return out
}

// declaredEstate is zero if name is "": the resources of a state are matched by ARN, not by address.
func declaredEstate(name string, known []StateResource) audit.Estate {
	if name == "" {
		return audit.Estate{}
	}
	e := audit.Estate{Names: []string{name}, Untagged: map[string]bool{}}
	for _, res := range known {
		e.Declared = append(e.Declared, res.Address)
		e.Untagged[audit.Key(res.Address)] = !res.Taggable || res.NeverTagged() != ""
		for _, previous := range res.Provider.PreviousEstates {
			if cmp.Or(res.Provider.Estate, name) == name && !slices.Contains(e.Names, previous) {
				e.Names = append(e.Names, previous)
			}
		}
	}
	return e
}

// classifyListing classifies each resource within its own estate, so that copies and collisions are found in all of
// them. The result is sorted by ARN.
func classifyListing(live Listing, declared audit.Estate) []Entry {
	copies, byEstate := tagrules.Copies(live.Tags), map[string][]audit.Resource{}
	for _, name := range slices.Sorted(maps.Keys(live.Tags)) {
		a, _ := arn.Parse(name) // listings contain only ARNs
		r := audit.Resource{Name: name, ARN: name, Region: a.Region, Tags: live.Tags[name], Inherited: copies[name]}
		r.Marker = markers.Observe(r.Tags, a.Service == "iam")
		estate := r.Marker.Estate
		if slices.Contains(declared.Names, estate) {
			estate = declared.Names[0]
		}
		byEstate[estate] = append(byEstate[estate], r)
	}
	var out []Entry
	for name, resources := range byEstate {
		estate := declared
		if !slices.Contains(declared.Names, name) {
			estate = audit.Estate{Names: []string{name}}
		}
		findings, _ := estate.Classify(resources)
		for i, r := range resources {
			out = append(out, newEntry(r, findings[i]))
		}
	}
	slices.SortFunc(out, func(a, b Entry) int { return strings.Compare(a.ARN, b.ARN) })
	return out
}

func newEntry(r audit.Resource, f audit.Finding) Entry {
	a, _ := arn.Parse(r.ARN)
	entry := Entry{ARN: r.ARN, ID: tagging.LastPart(a), Region: a.Region, Estate: r.Marker.Estate, Tags: r.Tags, key: Key(a), finding: f}
	if m := r.Marker; m.Decoded && m.Estate != "" {
		entry.address, entry.Address, entry.Type = m.Address, m.Address.String(), m.Address.Type
	} else if types := awstypes.WithARN(a); len(types) > 0 {
		entry.Type = types[0]
	}
	return entry
}

// whyUnlisted returns why a resource could exist without being listed, or "".
func (l *Listing) whyUnlisted(res StateResource) string {
	if awstypes.Of(res.Address.Type).S3Object {
		return "AWS does not list S3 objects by their tags"
	}
	return cmp.Or(l.Unlisted[res.Address.Type], res.NeverTagged())
}

// compareWithState compares a resource's tags with its entry in the state.
func (entry Entry) compareWithState(res StateResource) (class, why string) {
	c := res.Classify(entry.Estate, res.Address, entry.Tags)
	switch {
	case c.Kind == markers.Untagged, tagrules.Of(res.Address.Type).Shared, tagrules.Of(entry.address.Type).Shared:
		return InState, ""
	case res.Binding != "" && BindingID(c.Observed.Binding) != BindingID(res.Binding):
		return Claimed, "another state has adopted it"
	case res.Binding != "" && c.Observed.Binding != res.Binding:
		return InState, "its binding was moved to the state at " + markers.BindingLocation(c.Observed.Binding)
	case res.Binding != "" && c.Kind == markers.OtherAddress && !res.IsNative():
		return InState, "its address tag is out of date; run mark"
	case c.Kind != markers.Ours && c.Observed.Value != "": // identical instances may have no address tag
		return Claimed, fmt.Sprintf("it is tagged as %s of the estate %s", c.Observed.Value, entry.Estate)
	}
	return InState, ""
}

// classifyUnmatched classifies a resource that is not in the states or the configuration.
func (entry Entry) classifyUnmatched(ours bool) (class, why string) {
	switch stack, group := entry.Tags["aws:cloudformation:stack-name"], entry.Tags["aws:autoscaling:groupName"]; {
	case entry.Estate == "" && group != "":
		return Nobody, "created by the Auto Scaling group " + group
	case entry.Estate == "" && stack != "":
		return Nobody, "created by the CloudFormation stack " + stack
	case entry.Estate == "":
		return Nobody, ""
	case entry.finding.Class == audit.Copied:
		return Copied, ""
	case !ours:
		return Others, ""
	case entry.finding.Class == audit.Malformed:
		return Orphan, entry.finding.Reason
	}
	return Orphan, ""
}

// isServiceRole reports whether an ARN is that of a role that AWS manages.
func isServiceRole(name string) bool {
	return strings.Contains(name, ":role/aws-service-role/") || strings.Contains(name, ":role/aws-reserved/")
}
