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

// StateResource is an AWS resource instance in a state.
type StateResource struct {
	Address markers.Address
	// ID is the provider's identifier, and ARN that of AWS. Each is zero if the state does not record it.
	ID  string
	ARN arn.ARN
	// Region is "" for a global resource, and if the state does not record it.
	Region string
	// Binding is the one that the state expects on the resource. It is "" if hashicorp/aws is used without the wrapper.
	Binding string
	// Taggable is set if the type supports tags, and Tagged if the resource had any when the state was written.
	Taggable, Tagged bool
	// Provider is what the resource's provider block sets, if the caller has read it.
	Provider Settings
	// ProviderConfig is the provider configuration that the state records, or "".
	ProviderConfig string
	// Access is set by package access.
	Access Access

	// Attribute returns a string attribute from the state. It is nil for a resource that is not from a state.
	Attribute func(name string) string
	// replicas are the regions to which the state replicates it.
	replicas []string
	record   record
}

// TagAttribute precedes the key of a tag, to name it for StateResource.Attribute.
const TagAttribute = "tags."

// Settings are the wrapper's provider arguments, as they apply to one resource.
type Settings struct {
	// Estate is "" if it is unset or unknown.
	Estate          string
	PreviousEstates []string
	Excluded        bool
	// Block is the address of the provider block whose credentials reach the resource, or "" if that is not known.
	Block string
}

// Access is the session of one resource, or the reason why it has none. If it is zero, the command's main session applies.
type Access struct {
	Session *awsclient.Session
	Err     error
}

// IsAWSType reports whether a resource type is one of hashicorp/aws or of this provider.
func IsAWSType(typ string) bool {
	return strings.HasPrefix(typ, "aws_") || strings.HasPrefix(typ, "estate_")
}

// FromState returns the managed AWS resource instances of a state, without deposed objects.
func FromState(s *tfstate.State) []StateResource {
	var out []StateResource
	for _, o := range s.Objects {
		var a map[string]any
		if o.Mode != addrs.Managed || o.Deposed != "" || !IsAWSType(o.Address.Type) || json.Unmarshal(o.Attributes, &a) != nil {
			continue
		}
		texts := map[string]string{} // res keeps these, and the other attributes can be freed
		for name, value := range a {
			if text, _ := value.(string); text != "" {
				texts[name] = text
			}
		}
		res := identify(o.Address.Type, func(name string) string { return texts[name] })
		_, hasTags := a["tags"]
		tags, _ := a["tags_all"].(map[string]any)
		for key, value := range tags {
			texts[TagAttribute+key], _ = value.(string)
		}
		res.Address, res.ProviderConfig = o.Address, o.ProviderConfig
		res.record = res.readRecord(o.Private, tags)
		res.Binding = res.stateBinding()
		res.Taggable, res.Tagged = hasTags || awstypes.Of(o.Address.Type).TagBlocks, len(tags) > 0
		res.replicas = replicaRegions(a)
		out = append(out, res)
	}
	return out
}

// Find returns the resource with an ARN, or false if there is none. Of an accepter and its resource, it returns the latter.
func Find(all []StateResource, name arn.ARN) (found StateResource, ok bool) {
	name.Resource = strings.TrimSuffix(name.Resource, ":*") // as the console shows a log group
	for _, res := range all {
		sameRegion := res.Region == "" || name.Region == "" || res.Region == name.Region
		a := res.ARN
		a.Partition = name.Partition
		if res.Taggable && a.Service == name.Service && Key(a) == Key(name) && sameRegion && (!ok || !tagrules.Of(res.Address.Type).Shared) {
			found, ok = res, true
		}
	}
	return found, ok
}

// Regions returns the regions of resources, the most frequent first. It returns only "" if none is known.
func Regions(all []StateResource) []string {
	count := map[string]int{}
	for _, res := range all {
		if res.Region != "" {
			count[res.Region]++
		}
	}
	if len(count) == 0 {
		return []string{""}
	}
	return slices.SortedFunc(maps.Keys(count), func(a, b string) int { return cmp.Or(count[b]-count[a], strings.Compare(a, b)) })
}

// Session returns the session for the resource's tag calls, and its complete ARN. s is the main session.
func (res StateResource) Session(s *awsclient.Session) (*awsclient.Session, arn.ARN) {
	s = cmp.Or(res.Access.Session, s)
	a := res.ARN
	a.Partition = cmp.Or(a.Partition, s.Partition)
	if a.Service == "ec2" {
		a.Region, a.AccountID = cmp.Or(a.Region, res.Region, s.Region), cmp.Or(a.AccountID, s.Account)
	}
	if a.Region == "" && a.Service != "s3" {
		return s.In(cmp.Or(tagging.HomeRegion(s.Partition, a.Service), res.Region)), a
	}
	return s.In(res.Region), a
}

// NeverTagged returns why a resource gets no ownership tags even when it is created, or "".
func (res StateResource) NeverTagged() string {
	if res.Provider.Excluded {
		return "the provider block excludes it"
	}
	return res.Refusal(0, nil)
}

// Refusal returns why the resource cannot take these ownership tags besides userTags others, or "".
func (res StateResource) Refusal(userTags int, ownership map[string]string) string {
	attribute := res.Attribute
	if attribute == nil {
		attribute = func(string) string { return "" }
	}
	return tagrules.Refusal(res.Address.Type, userTags, ownership, attribute)
}

// IsNative reports whether the resource is of one of this provider's own types.
func (res StateResource) IsNative() bool { return strings.HasPrefix(res.Address.Type, "estate_") }

// Classify compares the resource's tags with an estate and an address. The provider block's previous estates count too.
func (res StateResource) Classify(estate string, a markers.Address, tags map[string]string) markers.Classification {
	estates := append([]string{estate}, res.Provider.PreviousEstates...)
	return markers.Classify(tags, markers.Query{Estates: estates, Address: a, Type: a.Type, FoldCase: res.FoldsCase()})
}

// FoldsCase reports whether the resource's service compares tag keys without regard to case.
func (res StateResource) FoldsCase() bool { return res.ARN.Service == "iam" }

// BindingID returns the ULID of a binding, without the state location.
func BindingID(binding string) string {
	id, _, _ := strings.Cut(binding, "@")
	return id
}

// Key is the same for all ARNs of one resource: hashicorp/aws and EC2 spell some differently.
func Key(a arn.ARN) string {
	if a.Service == "ec2" {
		return tagging.LastPart(a)
	}
	return a.String()
}

// ListingLags reports whether a recovery finds the resource through the tagging API, which lists new tags late.
func (res StateResource) ListingLags() bool {
	row := awstypes.Of(awstypes.Name(res.Address.Type))
	return res.Taggable && res.ARN.Service != "ec2" && !row.S3Object && row.Listing == ""
}

// Addresses is a set of resource addresses.
type Addresses map[string]bool

// AddressesOf returns the addresses of resources.
func AddressesOf(all []StateResource) Addresses {
	out := Addresses{}
	for _, res := range all {
		out[audit.Key(res.Address)] = true
	}
	return out
}
