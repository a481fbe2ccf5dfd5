package source

import (
	"bytes"
	"cmp"
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"github.com/aws/aws-sdk-go-v2/aws/arn"
	"github.com/vmihailenco/msgpack/v5"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awstypes"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/imports"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/discovery"
	"github.com/tofu-estate/terraform-provider-estate/internal/inventory"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/graph"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/match"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/named"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/addrs"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfstate"
)

// OtherState is the state of another configuration. Name identifies it in messages.
type OtherState struct {
	Name  string
	State *tfstate.State
}

// This file recognizes live resources in the states of other configurations. Any version of hashicorp/aws may have written such a
// state. Older ones lack tags_all, region and often arn, and the id of some types has changed.

// OtherStates has the resources of the other states, by each of their keys.
type OtherStates map[match.Key][]storedResource

// storedResource is a resource in another state.
type storedResource struct {
	// state is the name of the state, and address the one that the resource has there.
	state, address string
	identifiers
	// accounts are those in the ARNs of all resources with the same provider configuration.
	accounts []string
	// incarnation is named.Incarnation.
	incarnation string
}

// text says which state has the resource.
func (r storedResource) text() string {
	return fmt.Sprintf("The state %s has it as %s.", r.state, r.address)
}

// identifiers are what tells a resource from others. Each is empty if the resource's attributes do not show it.
type identifiers struct {
	// kind is the same for the types that can manage one resource, such as aws_vpc and aws_default_vpc.
	kind string
	// name is the import ID that the arguments give. Unlike ids, it is unique: the id of an API's stage is only "$default".
	arn, name       string
	ids             []string
	account, region string
	// parentKind and parentID name the parent of an untaggable resource.
	parentKind, parentID string
	// rule is the ID of a security group's rule, which types with different IDs store.
	rule string
}

func identifiersOf(typeName string, value tfvalue.Object) identifiers {
	row := awstypes.Of(strings.Replace(awstypes.Name(typeName), "aws_default_", "aws_", 1))
	a, _ := arn.Parse(value.GetString("arn"))
	out := identifiers{
		kind: cmp.Or(row.SameARNAs, row.Name), ids: discovery.Identifiers(row.Name, value), rule: value.GetString("security_group_rule_id"),
		name:    imports.Named(row.Name, arn.ARN{Partition: "aws", Region: "-", AccountID: "-"}, value.GetString),
		account: a.AccountID, region: cmp.Or(a.Region, value.GetString("region")),
		parentKind: row.Parent, parentID: discovery.ParentID(row, value),
	}
	if value[graph.AllTags] != nil || value["tags"] != nil || len(row.ARNs) > 0 { // the arn of an untaggable resource may be another's
		out.arn = value.GetString("arn")
	}
	if row.S3Object {
		out.kind = "aws_s3_object"
	}
	return out
}

func (i identifiers) keys() (keys []match.Key) {
	for _, global := range tfvalue.Distinct([]string{i.arn, i.rule}) {
		keys = append(keys, match.Key{ID: global})
	}
	for _, id := range tfvalue.Distinct(append([]string{i.name}, i.ids...)) {
		keys = append(keys, match.Key{Type: i.kind, ID: id})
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

// NewOtherStates indexes the resources of some states.
func NewOtherStates(all []OtherState) OtherStates {
	out := OtherStates{}
	for _, other := range all {
		objects := slices.DeleteFunc(slices.Clone(other.State.Objects), func(o tfstate.Object) bool { return o.Mode != addrs.Managed })
		stored, parents, accounts := make([]identifiers, len(objects)), map[[3]string]identifiers{}, map[string][]string{}
		for n, o := range objects {
			stored[n] = identifiersOf(o.Address.Type, StoredValue(o))
			accounts[o.ProviderConfig] = tfvalue.Distinct(append(accounts[o.ProviderConfig], stored[n].account))
			for _, id := range tfvalue.Distinct(append([]string{stored[n].name}, stored[n].ids...)) {
				parents[[3]string{o.ProviderConfig, stored[n].kind, id}] = stored[n]
			}
		}
		for n, o := range objects {
			if !inventory.IsAWSType(o.Address.Type) {
				value := StoredValue(o)
				key := namedKey(o.Address.Type, value)
				out[key] = append(out[key], storedResource{state: other.Name, address: o.String(), incarnation: named.Incarnation(value)})
				continue
			}
			// A resource without an ARN is where its parent is.
			one, parent := stored[n], parents[[3]string{o.ProviderConfig, stored[n].parentKind, stored[n].parentID}]
			one.account, one.region = cmp.Or(one.account, parent.account), cmp.Or(one.region, parent.region)
			for _, key := range one.keys() {
				out[key] = append(out[key], storedResource{state: other.Name, address: o.String(), identifiers: one, accounts: accounts[o.ProviderConfig]})
			}
		}
	}
	return out
}

// holderOf returns a sentence that names the state which has a live resource, or "". account is that of the credentials.
func (s OtherStates) holderOf(typeName, account string, value tfvalue.Object) string {
	if all := s.having(typeName, account, value); len(all) > 0 {
		return all[0].text()
	}
	return ""
}

// having returns the entries for a live resource.
func (s OtherStates) having(typeName, account string, value tfvalue.Object) (all []storedResource) {
	live := identifiersOf(typeName, value)
	if parent := awstypes.Of(live.parentKind); len(discovery.NamingArguments(parent.Name)) > 0 && !match.IsARN(live.parentID) {
		live.account = cmp.Or(live.account, account) // a parent that is found by its bare name is in the credentials' account
	}
	for _, key := range live.keys() {
		for _, stored := range s[key] {
			if live.isSame(stored.identifiers) {
				all = append(all, stored)
			}
		}
	}
	return all
}

func namedKey(typeName string, value tfvalue.Object) match.Key {
	o := named.ObjectOf(typeName, value)
	return match.Key{Type: o.Kind, ID: o.Name}
}

// holderOfNamed is holderOf for a resource of another provider. A state does not say which server has its resources. So a resource with
// the same name counts as the same, unless the server has given both of them IDs, and those differ.
func (s OtherStates) holderOfNamed(typeName string, value tfvalue.Object) string {
	live := named.Incarnation(value)
	for _, stored := range s[namedKey(typeName, value)] {
		if live == "" || stored.incarnation == "" || live == stored.incarnation {
			return stored.text()
		}
	}
	return ""
}

// StoredValue returns the attributes of a stored object, without its schema.
func StoredValue(o tfstate.Object) tfvalue.Object {
	var attributes map[string]any
	_ = json.Unmarshal(o.Attributes, &attributes) // an object that Terraform 0.11 wrote last has flat attributes instead
	out := tfvalue.Object{}
	for name, value := range attributes {
		var raw bytes.Buffer
		encoder := msgpack.NewEncoder(&raw)
		encoder.UseCompactFloats(true) // a provider encodes a whole number as an integer
		_ = encoder.Encode(value)      // every JSON value can be encoded
		out[name] = raw.Bytes()
	}
	for name, text := range o.FlatAttributes {
		out[strings.TrimSuffix(name, ".%")] = tfvalue.EncodeString(text)
	}
	return out
}
