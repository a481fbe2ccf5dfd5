package inventory

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/aws/aws-sdk-go-v2/aws/arn"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awstypes"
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
	{Unseen, "not listed by AWS: never tagged, deleted or out of reach; a plan shows which", false, true},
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
	// unrelated is set for a resource that is neither known nor of a known resource's estate.
	unrelated bool
}

// NeedsAttention reports whether the entry is a finding that involves the given states or estate.
func (entry Entry) NeedsAttention() bool {
	return !entry.unrelated && slices.ContainsFunc(Classes, func(c Class) bool { return c.Name == entry.Class && c.NeedsAttention })
}

// Audit compares listings with the resources of states or, if estate is set, of that estate's configuration. An address may
// be used once in each account.
func Audit(estate string, all ...Listed) []Entry {
	var known []StateResource
	for _, l := range all {
		known = append(known, l.Known...)
	}
	a := auditor{declared: declaredEstate(estate, known), ours: map[string]bool{}}
	for _, name := range a.declared.Names {
		a.ours[name] = true
	}
	var out, unmatched []Entry
	for _, l := range all {
		matched, rest := a.match(l)
		out, unmatched = append(out, matched...), append(unmatched, rest...)
	}
	for _, entry := range unmatched {
		entry.Class, entry.Why = entry.classifyUnmatched(a.ours[entry.Estate])
		entry.unrelated = !a.ours[entry.Estate]
		out = append(out, entry)
	}
	for i, entry := range out {
		if others := entry.finding.Duplicates; len(others) > 0 && entry.Class != Claimed {
			out[i].Class, out[i].Why = Collision, "same address as "+strings.Join(others, " and ")
		}
	}
	slices.SortFunc(out, func(a, b Entry) int {
		return cmp.Or(strings.Compare(a.Address, b.Address), strings.Compare(a.ARN, b.ARN), strings.Compare(a.ID, b.ID))
	})
	return out
}

// auditor has what the accounts of an audit share.
type auditor struct {
	declared audit.Estate
	// ours are the estates of the known resources.
	ours map[string]bool
}

// match returns an entry for each known resource of an account, and the listed resources that are not among them.
func (a auditor) match(l Listed) (known, unmatched []Entry) {
	byKey, byAddress := map[string]Entry{}, map[string]Entry{}
	for _, entry := range classifyListing(l.Listing, a.declared) {
		entry.Aliases = l.Aliases[entry.ARN]
		// Both ends of a cross-region peering have one ID. The requester's tags count.
		if first := byKey[entry.key]; first.Estate == "" || tagrules.Of(first.Type).Shared {
			byKey[entry.key] = entry
		}
		if address := entry.finding.Declared; !address.IsZero() && byAddress[audit.Key(address)].ARN == "" {
			byAddress[audit.Key(address)] = entry
		}
	}
	matched := map[string]bool{}
	for _, res := range l.Known {
		entry, listed := byAddress[audit.Key(res.Address)]
		if _, name := res.Session(l.Session); !listed {
			entry, listed = byKey[Key(name)]
		}
		switch {
		case !res.Taggable:
			entry = Entry{Class: Untagged, Region: res.Region}
		case res.Access.Err != nil:
			entry = Entry{Class: Unseen, Region: res.Region, Why: res.Access.Err.Error()}
		case !listed:
			entry = Entry{Class: Unseen, Region: res.Region, Why: l.whyUnlisted(res)}
			if len(a.declared.Names) > 0 && entry.Why == "" {
				entry.Class = Missing
			}
			entry.Why = cmp.Or(entry.Why, "searched "+l.Area.String())
		case entry.finding.Class == audit.Copied:
			matched[entry.key], entry.Class = true, InState
		default:
			matched[entry.key] = true
			entry.Class, entry.Why = entry.compareWithState(res)
			a.ours[entry.Estate] = a.ours[entry.Estate] || entry.showsEstateOf(res)
		}
		entry.Address, entry.Type, entry.ID, entry.address = res.Address.String(), res.Address.Type, cmp.Or(res.ID, entry.ID), res.Address
		known = append(known, entry)
	}
	for _, entry := range byKey {
		if !matched[entry.key] && !isServiceRole(entry.ARN) {
			unmatched = append(unmatched, entry)
		}
	}
	return known, unmatched
}

// showsEstateOf reports whether the estate in a resource's tags is that of its state. The tags of an accepter may be the
// requester's, and an estate that has taken a resource over has resources of its own.
func (entry Entry) showsEstateOf(res StateResource) bool {
	if recorded := cmp.Or(res.Provider.Estate, res.RecordedEstate()); recorded != "" && entry.Estate == recorded {
		return true
	}
	return entry.Estate != "" && entry.Class != Claimed && tagrules.Of(res.Address.Type).Shared == tagrules.Of(entry.address.Type).Shared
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
	entry := Entry{ARN: r.ARN, ID: awstypes.ShortID(a), Region: a.Region, Estate: r.Marker.Estate, Tags: r.Tags, key: Key(a), finding: f}
	if m := r.Marker; m.Decoded && m.Estate != "" {
		entry.address, entry.Address, entry.Type = m.Address, m.Address.String(), m.Address.Type
	} else if types := slices.DeleteFunc(awstypes.WithARN(a), managesExisting); len(types) == 1 {
		entry.Type = types[0]
	}
	return entry
}

// managesExisting reports whether a type takes over a resource of another type, instead of creating one.
func managesExisting(typeName string) bool {
	return strings.HasPrefix(typeName, "aws_default_") || strings.HasSuffix(typeName, "_accepter")
}

// Kind returns the type. If the ARN fits several or none, it returns the ARN's service and resource type, such as rds:cluster.
func (entry Entry) Kind() string {
	if entry.Type != "" {
		return entry.Type
	}
	a, _ := arn.Parse(entry.ARN)
	resource := strings.TrimPrefix(a.Resource, "/")
	if end := strings.IndexAny(resource, "/:"); end > 0 {
		return a.Service + ":" + resource[:end]
	}
	return cmp.Or(a.Service, "?")
}

// whyUnlisted returns why a resource could exist without being listed, or "".
func (l Listed) whyUnlisted(res StateResource) string {
	if res.InOtherAccount(l.Session) {
		return fmt.Sprintf("it is in the account %s, and the credentials are of %s", res.ARN.AccountID, l.Session.Account)
	}
	if awstypes.Of(res.Address.Type).S3Object {
		return "AWS does not list S3 objects by their tags"
	}
	return cmp.Or(l.Unlisted[res.Address.Type], res.NeverTagged())
}

// compareWithState compares a resource's tags with its entry in the state.
func (entry Entry) compareWithState(res StateResource) (class, why string) {
	c := res.Classify(entry.Estate, res.TagAddress(), entry.Tags)
	switch {
	case c.Kind == markers.Untagged, tagrules.Of(res.Address.Type).Shared, tagrules.Of(entry.address.Type).Shared:
		return InState, ""
	case res.Provider.Estate != "" && entry.Estate != res.Provider.Estate && !slices.Contains(res.Provider.PreviousEstates, entry.Estate):
		return Claimed, fmt.Sprintf("it is tagged with the estate %s, and its provider block sets %s", entry.Estate, res.Provider.Estate)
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
