package datasources

import (
	"cmp"
	"slices"
	"time"
	"unicode"
	"unicode/utf8"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tagging"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tagrules"
	"github.com/tofu-estate/terraform-provider-estate/internal/inventory/audit"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
)

// classes describes each class for the documentation.
var classes = map[string]struct{ means, next string }{
	"bound":        {"declared, and exactly one resource is tagged with the address", "nothing"},
	"orphan":       {"tagged with the estate, not declared, and older than the grace period", "declare it again, or import it with `import_id`"},
	"young":        {"like `orphan`, but within the grace period: an apply may be running", "check again later"},
	"missing":      {"declared, but no resource is tagged with the address", "run a plan: it creates the resource or restores its tags"},
	"collision":    {"one of several resources with the same address", "remove the ownership tags from those that are not in the state"},
	"superseded":   {"the older resource of a replacement", "finish the apply; if no state has it, remove its ownership tags"},
	"malformed":    {"tagged with the estate and an invalid address", "correct its tags; an apply does so if it is in the state"},
	"in_the_way":   {"owned by another estate or account", "nothing, unless this estate needs its name"},
	"copied":       {"has tags that were copied from another resource, as snapshots do", "nothing"},
	"service_made": {"created by AWS, such as a default VPC or a service-linked role", "nothing"},
	"released":     {"released by an estate", "nothing; import it to manage it again"},
	"dead":         {"still listed, but deleted or being deleted", "nothing"},
	"unscanned":    {"declared, but no listing could have shown it", "see `reason`, and grant any permission that it names"},
}

// auditor turns the result of a survey into findings.
type auditor struct {
	estates   []string
	addresses []markers.Address
	grace     time.Duration
	now       time.Time
	home      string
	native    nativeTypes
	resources []*listedResource
	listings  []coverage
	// partition and regions are those of the query, without the home regions of global services.
	partition string
	regions   []string
}

// run returns a finding for each resource that has a class, and for each declared address without a resource.
func (a *auditor) run() []finding {
	taggable := slices.DeleteFunc(slices.Clone(a.resources), func(s *listedResource) bool { return s.parent != nil || s.Tags == nil })
	resources := make([]audit.Resource, len(taggable))
	for i, s := range taggable {
		resources[i] = s.resource()
	}
	findings, missing := audit.Estate{Names: a.estates, Declared: a.addresses, Grace: a.grace, Now: a.now}.Classify(resources)
	var out []finding
	for i, f := range findings {
		if f.Class != audit.Unowned {
			out = append(out, a.finding(taggable[i], string(f.Class), f.Reason))
		}
	}
	for _, address := range missing {
		out = append(out, a.absent(address))
	}
	slices.SortFunc(out, func(x, y finding) int {
		return cmp.Or(cmp.Compare(x.Class, y.Class), cmp.Compare(x.Type.ValueString(), y.Type.ValueString()),
			cmp.Compare(x.Address.ValueString(), y.Address.ValueString()),
			cmp.Compare(x.Region.ValueString(), y.Region.ValueString()), cmp.Compare(x.ID.ValueString(), y.ID.ValueString()),
			cmp.Compare(x.ARN.ValueString(), y.ARN.ValueString()))
	})
	return out
}

func (s *listedResource) resource() audit.Resource {
	return audit.Resource{
		Name: s.String(), ARN: s.ARN, Type: s.Type, Region: s.Region, Account: s.Account, Tags: s.Tags, Marker: s.Marker,
		Created: s.Created, OtherAccount: s.Foreign, ServiceMade: s.CreatedByAWS, Inherited: s.inherited, Deleted: s.gone,
	}
}

// copied reports whether the ownership tags were written for another resource.
func (s *listedResource) copied() bool { return s.resource().IsCopy() }

// absent classifies a declared address that no existing resource is tagged with.
func (a *auditor) absent(address markers.Address) finding {
	f := finding{identity: identity{Verified: new(bool)}, Class: "missing", Address: stringOrNull(address.String()), Type: stringOrNull(address.Type), Reason: "No resource is tagged with this address."}
	if why := a.whyUnscanned(address); why != "" {
		f.Class, f.Reason = "unscanned", sentence(why)
	}
	return f
}

// whyUnscanned returns why the listings could not have shown a resource with the address, or "" if they would have.
func (a *auditor) whyUnscanned(address markers.Address) string {
	own := slices.ContainsFunc(a.listings, func(c coverage) bool { return c.isOfType(address.Type) })
	home := tagging.HomeRegionOfType(a.partition, address.Type)
	inTagging := func(c coverage) bool { // a tagging API listing that would show the resource
		region := c.Region.ValueString()
		return c.Type.IsNull() && (region == home || home == "" && slices.Contains(a.regions, region))
	}
	for _, c := range a.listings {
		if !c.Complete && (c.isOfType(address.Type) || inTagging(c) && !own) {
			return "its listing failed: " + c.Problem.ValueString()
		}
	}
	switch t, rules := a.native.nativeType(address.Type), tagrules.Of(address.Type); {
	case rules.Shared || rules.Replaces:
		return "resources of its type get no ownership tags"
	case !own && home != "" && !slices.ContainsFunc(a.listings, inTagging):
		return "tag:GetResources is denied in its home region, " + home
	case own && t != nil && !t.Tagged():
		return "objects of its type carry no tags"
	case own || inTaggingAPI(address.Type):
		return ""
	}
	return notShown
}

// finding returns the finding for a resource.
func (a *auditor) finding(s *listedResource, class, why string) finding {
	o := s.model(a.home)
	return finding{identity: o.identity, Class: class, Address: o.Address, Type: o.Type, Created: o.Created, Reason: sentence(why)}
}

// sentence makes a sentence of a clause.
func sentence(why string) string { return capitalize(why) + "." }

// capitalize upper-cases the first character, which may be any rune: texts quote AWS and configurations.
func capitalize(text string) string {
	first, size := utf8.DecodeRuneInString(text)
	if size == 0 || first == utf8.RuneError {
		return text
	}
	return string(unicode.ToUpper(first)) + text[size:]
}
