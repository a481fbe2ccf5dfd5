// Package inventory compares what states hold with what lives in AWS, and has the tags of living objects follow. It serves commands over
// estates that exist: of hashicorp/aws alone, in our wrapper, and of our own types.
//
// Nothing here reads a configuration's files or talks to people, and a tag is written only by Run and WriteTags.
package inventory

import (
	"cmp"
	"encoding/json"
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
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/addrs"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfstate"
)

// StateResource is an object of AWS that a state holds.
type StateResource struct {
	Address markers.Address
	// ID is what the provider calls it, and ARN what AWS does; zero where the state does not tell.
	ID  string
	ARN arn.ARN
	// Region is where the object is; "" for global ones and where the state does not tell.
	Region string
	// Binding is the one that the state believes to be on the object; "" of hashicorp/aws alone.
	Binding string
	// Taggable says that objects of the type carry tags, and Tagged that this one had some when the state was written.
	Taggable, Tagged bool
	// Provider is what the resource's provider block sets, if the caller has read it.
	Provider Settings

	// Attribute returns a string attribute from the state. It is nil for a resource that is not from a state.
	Attribute func(name string) string
	// replicas are the regions to which the state replicates it.
	replicas []string
	record   record
}

// Settings are the wrapper's provider arguments, as they apply to one resource.
type Settings struct {
	// Estate is "" if it is unset or unknown.
	Estate          string
	PreviousEstates []string
	Excluded        bool
}

// IsAWSType tells whether a resource type is one of hashicorp/aws or of this provider.
func IsAWSType(typ string) bool {
	return strings.HasPrefix(typ, "aws_") || strings.HasPrefix(typ, "estate_")
}

// FromState are the objects of AWS that a state holds, without those that a replacement has left behind.
func FromState(s *tfstate.State) []StateResource {
	var out []StateResource
	for _, o := range s.Objects {
		var a map[string]any
		if o.Mode != addrs.Managed || o.Deposed != "" || !IsAWSType(o.Address.Type) || json.Unmarshal(o.Attributes, &a) != nil {
			continue
		}
		texts := map[string]string{} // h keeps these, and the other attributes can be freed
		for name, value := range a {
			if text, _ := value.(string); text != "" {
				texts[name] = text
			}
		}
		h := identify(o.Address.Type, func(name string) string { return texts[name] })
		_, hasTags := a["tags"]
		tags, _ := a["tags_all"].(map[string]any)
		h.Address = o.Address
		h.record = h.readRecord(o.Private, tags)
		h.Binding = h.stateBinding()
		h.Taggable, h.Tagged = hasTags || awstypes.Of(o.Address.Type).TagBlocks, len(tags) > 0
		h.replicas = replicaRegions(a)
		out = append(out, h)
	}
	return out
}

// Find returns the resource with an ARN, or false if there is none. Of an accepter and its resource, it returns the latter.
func Find(all []StateResource, name arn.ARN) (found StateResource, ok bool) {
	name.Resource = strings.TrimSuffix(name.Resource, ":*") // as the console shows a log group
	for _, h := range all {
		sameRegion := h.Region == "" || name.Region == "" || h.Region == name.Region
		a := h.ARN
		a.Partition = name.Partition
		if h.Taggable && a.Service == name.Service && Key(a) == Key(name) && sameRegion && (!ok || !tagrules.Of(h.Address.Type).Shared) {
			found, ok = h, true
		}
	}
	return found, ok
}

// Regions are those of objects, the one with most of them first; "" alone where none is known.
func Regions(all []StateResource) []string {
	count := map[string]int{}
	for _, h := range all {
		if h.Region != "" {
			count[h.Region]++
		}
	}
	if len(count) == 0 {
		return []string{""}
	}
	return slices.SortedFunc(maps.Keys(count), func(a, b string) int { return cmp.Or(count[b]-count[a], strings.Compare(a, b)) })
}

// Session is the session that knows the object, and the ARN in full.
func (h StateResource) Session(s *awsclient.Session) (*awsclient.Session, arn.ARN) {
	a := h.ARN
	a.Partition = cmp.Or(a.Partition, s.Partition)
	if a.Service == "ec2" {
		a.Region, a.AccountID = cmp.Or(a.Region, h.Region, s.Region), cmp.Or(a.AccountID, s.Account)
	}
	if a.Region == "" && a.Service != "s3" {
		return s.In(cmp.Or(tagging.HomeRegion(s.Partition, a.Service), h.Region)), a
	}
	return s.In(h.Region), a
}

// NeverTagged returns why a resource gets no ownership tags even when it is created, or "".
func (h StateResource) NeverTagged() string {
	if h.Provider.Excluded {
		return "the provider block excludes it"
	}
	return h.Refusal(0, nil)
}

func (h StateResource) Refusal(userTags int, ownership map[string]string) string {
	attribute := h.Attribute
	if attribute == nil {
		attribute = func(string) string { return "" }
	}
	return tagrules.Refusal(h.Address.Type, userTags, ownership, attribute)
}

// IsNative reports whether the resource is of one of this provider's own types.
func (h StateResource) IsNative() bool { return strings.HasPrefix(h.Address.Type, "estate_") }

// Classify tells what an object's tags are to who asks for an address of an estate.
func (h StateResource) Classify(estate string, a markers.Address, tags map[string]string) markers.Classification {
	estates := append([]string{estate}, h.Provider.PreviousEstates...)
	return markers.Classify(tags, markers.Query{Estates: estates, Address: a, Type: a.Type, FoldCase: h.FoldsCase()})
}

// FoldsCase tells whether the object's service compares tag keys without case.
func (h StateResource) FoldsCase() bool { return h.ARN.Service == "iam" }

// BindingID returns the ULID of a binding, without the state location.
func BindingID(binding string) string {
	id, _, _ := strings.Cut(binding, "@")
	return id
}

// Key is the same for all ARNs of one object: hashicorp/aws and EC2 write some differently.
func Key(a arn.ARN) string {
	if a.Service == "ec2" {
		return tagging.LastPart(a)
	}
	return a.String()
}

// ListingLags reports whether a recovery finds the resource through the tagging API, which lists new tags late.
func (h StateResource) ListingLags() bool {
	row := awstypes.Of(awstypes.Name(h.Address.Type))
	return h.Taggable && h.ARN.Service != "ec2" && !row.S3Object && row.Listing == ""
}

// Addresses is a set of resource addresses.
type Addresses map[string]bool

// AddressesOf returns the addresses of resources.
func AddressesOf(all []StateResource) Addresses {
	out := Addresses{}
	for _, h := range all {
		out[audit.Key(h.Address)] = true
	}
	return out
}
