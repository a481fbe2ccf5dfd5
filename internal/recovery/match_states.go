package recovery

import (
	"cmp"
	"encoding/json"
	"fmt"
	"strings"

	"github.com/aws/aws-sdk-go-v2/aws/arn"
	"github.com/vmihailenco/msgpack/v5"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awstypes"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/imports"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream"
	"github.com/tofu-estate/terraform-provider-estate/internal/discovery"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/addrs"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfstate"
)

// This file recognizes live resources in the states of other configurations. Any version of hashicorp/aws may have written such a
// state. Older ones lack tags_all, region and often arn, and the id of some types has changed.

// otherStates has the resources of the other states, by each of their keys.
type otherStates map[resourceKey][]storedResource

// storedResource is a resource in another state.
type storedResource struct {
	// text says which state has the resource.
	text string
	identifiers
}

// identifiers are what tells a resource from others. Each is empty if the resource's attributes do not show it.
type identifiers struct {
	// kind is the same for the types that can manage one resource, such as aws_vpc and aws_default_vpc.
	kind string
	// name is the import ID that the arguments give. Unlike ids, it is unique: the id of an API's stage is only "$default".
	arn, name       string
	ids             []string
	account, region string
	// rule is the ID of a security group's rule, which types with different IDs store.
	rule string
}

func identifiersOf(typeName string, value upstream.Object) identifiers {
	row := awstypes.Of(strings.Replace(awstypes.Name(typeName), "aws_default_", "aws_", 1))
	a, _ := arn.Parse(value.GetString("arn"))
	out := identifiers{
		kind: cmp.Or(row.SameARNAs, row.Name), ids: discovery.Identifiers(row.Name, value), rule: value.GetString("security_group_rule_id"),
		name:    imports.Named(row.Name, arn.ARN{Partition: "aws", Region: "-", AccountID: "-"}, value.GetString),
		account: a.AccountID, region: cmp.Or(a.Region, value.GetString("region")),
	}
	if value[allTags] != nil || value["tags"] != nil || len(row.ARNs) > 0 { // the arn of an untaggable resource may be another's
		out.arn = value.GetString("arn")
	}
	if row.S3Object {
		out.kind = "aws_s3_object"
	}
	return out
}

func (i identifiers) keys() (keys []resourceKey) {
	for _, global := range upstream.Distinct([]string{i.arn, i.rule}) {
		keys = append(keys, resourceKey{id: global})
	}
	for _, id := range upstream.Distinct(append([]string{i.name}, i.ids...)) {
		keys = append(keys, resourceKey{typeName: i.kind, id: id})
	}
	return keys
}

// isSame decides on two resources that share a key, by the strongest identifier that both have.
func (i identifiers) isSame(other identifiers) bool {
	differ := func(a, b string) bool { return a != "" && b != "" && a != b }
	switch {
	case i.arn != "" && i.arn == other.arn:
		return true
	case differ(i.account, other.account), differ(i.region, other.region):
		return false
	case i.name != "" && other.name != "": // the ARNs of some types have changed their form
		return i.name == other.name
	}
	return !differ(i.arn, other.arn)
}

func newOtherStates(all []OtherState) otherStates {
	out := otherStates{}
	for _, other := range all {
		for _, object := range other.State.Objects {
			if object.Mode != addrs.Managed {
				continue
			}
			stored := storedResource{
				fmt.Sprintf("The state %s has it as %s.", other.Name, object), identifiersOf(object.Address.Type, storedValue(object)),
			}
			for _, key := range stored.keys() {
				out[key] = append(out[key], stored)
			}
		}
	}
	return out
}

// holderOf returns a sentence that names the state which has a live resource, or "".
func (s otherStates) holderOf(typeName string, value upstream.Object) string {
	live := identifiersOf(typeName, value)
	for _, key := range live.keys() {
		for _, stored := range s[key] {
			if live.isSame(stored.identifiers) {
				return stored.text
			}
		}
	}
	return ""
}

// storedValue returns the attributes of a stored object, without its schema.
func storedValue(o tfstate.Object) upstream.Object {
	var attributes map[string]any
	_ = json.Unmarshal(o.Attributes, &attributes) // an object that Terraform 0.11 wrote last has flat attributes instead
	out := upstream.Object{}
	for name, value := range attributes {
		out[name], _ = msgpack.Marshal(value) // every JSON value can be encoded
	}
	for name, text := range o.FlatAttributes {
		out[strings.TrimSuffix(name, ".%")] = upstream.EncodeString(text)
	}
	return out
}
