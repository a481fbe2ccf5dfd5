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
	for _, o := range classifyListing(live, declared) {
		// Both ends of a cross-region peering have one ID. The requester's tags count.
		if first := byKey[o.key]; first.Estate == "" || tagrules.Of(first.Type).Shared {
			byKey[o.key] = o
		}
		if a := o.finding.Declared; !a.IsZero() && byAddress[audit.Key(a)].ARN == "" {
			byAddress[audit.Key(a)] = o
		}
	}
	var out []Entry
	matched, ours := map[string]bool{}, map[string]bool{estate: true}
	for _, h := range known {
		o, listed := byAddress[audit.Key(h.Address)]
		if _, name := h.Session(s); !listed {
			o, listed = byKey[Key(name)]
		}
		switch {
		case !h.Taggable:
			o = Entry{Class: Untagged, Region: h.Region}
		case !listed:
			o = Entry{Class: Unseen, Region: h.Region, Why: live.whyUnlisted(h)}
			if estate != "" && o.Why == "" {
				o.Class = Missing
			}
		case o.finding.Class == audit.Copied:
			matched[o.key], o.Class = true, InState
		default:
			matched[o.key], ours[o.Estate] = true, true
			o.Class, o.Why = o.compareWithState(h)
		}
		o.Address, o.Type, o.ID, o.address = h.Address.String(), h.Address.Type, cmp.Or(h.ID, o.ID), h.Address
		out = append(out, o)
	}
	for _, o := range byKey {
		if !matched[o.key] && !isServiceRole(o.ARN) {
			o.Class, o.Why = o.classifyUnmatched(ours[o.Estate] || slices.Contains(declared.Names, o.Estate))
			out = append(out, o)
		}
	}
	for i, o := range out {
		out[i].Aliases = live.Aliases[o.ARN]
		if others := o.finding.Duplicates; len(others) > 0 && o.Class != Claimed {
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
	for _, h := range known {
		e.Declared = append(e.Declared, h.Address)
		e.Untagged[audit.Key(h.Address)] = !h.Taggable || h.NeverTagged() != ""
		for _, previous := range h.Provider.PreviousEstates {
			if cmp.Or(h.Provider.Estate, name) == name && !slices.Contains(e.Names, previous) {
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
	o := Entry{ARN: r.ARN, ID: tagging.LastPart(a), Region: a.Region, Estate: r.Marker.Estate, Tags: r.Tags, key: Key(a), finding: f}
	if m := r.Marker; m.Decoded && m.Estate != "" {
		o.address, o.Address, o.Type = m.Address, m.Address.String(), m.Address.Type
	} else if types := awstypes.WithARN(a); len(types) > 0 {
		o.Type = types[0]
	}
	return o
}

// whyUnlisted returns why a resource could exist without being listed, or "".
func (l *Listing) whyUnlisted(h StateResource) string {
	if awstypes.Of(h.Address.Type).S3Object {
		return "AWS does not list S3 objects by their tags"
	}
	return cmp.Or(l.Unlisted[h.Address.Type], h.NeverTagged())
}

// compareWithState compares a resource's tags with its entry in the state.
func (o Entry) compareWithState(h StateResource) (class, why string) {
	c := h.Classify(o.Estate, h.Address, o.Tags)
	switch {
	case c.Kind == markers.Untagged, tagrules.Of(h.Address.Type).Shared, tagrules.Of(o.address.Type).Shared:
		return InState, ""
	case h.Binding != "" && BindingID(c.Observed.Binding) != BindingID(h.Binding):
		return Claimed, "another state has adopted it"
	case h.Binding != "" && c.Observed.Binding != h.Binding:
		return InState, "its binding was moved to the state at " + markers.BindingLocation(c.Observed.Binding)
	case h.Binding != "" && c.Kind == markers.OtherAddress && !h.IsNative():
		return InState, "its address tag is out of date; run mark"
	case c.Kind != markers.Ours && c.Observed.Value != "": // identical instances may have no address tag
		return Claimed, fmt.Sprintf("it is tagged as %s of the estate %s", c.Observed.Value, o.Estate)
	}
	return InState, ""
}

// classifyUnmatched classifies a resource that is not in the states or the configuration.
func (o Entry) classifyUnmatched(ours bool) (class, why string) {
	switch stack, group := o.Tags["aws:cloudformation:stack-name"], o.Tags["aws:autoscaling:groupName"]; {
	case o.Estate == "" && group != "":
		return Nobody, "created by the Auto Scaling group " + group
	case o.Estate == "" && stack != "":
		return Nobody, "created by the CloudFormation stack " + stack
	case o.Estate == "":
		return Nobody, ""
	case o.finding.Class == audit.Copied:
		return Copied, ""
	case !ours:
		return Others, ""
	case o.finding.Class == audit.Malformed:
		return Orphan, o.finding.Reason
	}
	return Orphan, ""
}

// isServiceRole reports whether an ARN is that of a role that AWS manages.
func isServiceRole(name string) bool {
	return strings.Contains(name, ":role/aws-service-role/") || strings.Contains(name, ":role/aws-reserved/")
}
