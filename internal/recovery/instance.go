package recovery

import (
	"context"
	"maps"
	"slices"
	"strings"

	"github.com/vmihailenco/msgpack/v5"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/discovery"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfplan"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfstate"
)

// allTags is the attribute that includes the provider's default tags.
const allTags = "tags_all"

// instance is a managed resource instance, and what has been found out about it.
type instance struct {
	// Change is from the last plan that reached the instance.
	tfplan.Change
	// name is the address, and block the same without instance keys.
	name, block string
	// resource is nil if no block declares the instance.
	resource *configuration.Resource
	// kept is set if the prior state has the instance.
	kept bool

	// entry is the instance in the scratch state, or nil. If isStandIn is set, the result will not have it.
	entry     tfstate.Fields
	isStandIn bool
	method    Method
	// problem is why the instance is left out.
	problem *problem
	// written is the fingerprint that the last plan saw, and rewrites the number of consecutive plans that changed it.
	written  string
	rewrites int

	random *randomValue
	// newID is the id of an instance that exists only in the state.
	newID string

	awsInstance
}

// awsInstance is the part of an instance that only AWS resources have.
type awsInstance struct {
	request *request
	// trusted is the configuration without what placeholders and lost values have flowed into. masked are the arguments
	// that use placeholders, and lost has the lost attribute that each other one uses.
	trusted tfvalue.Object
	masked  []string
	lost    map[string]string
	// opaque are the masked arguments that do not show their placeholder, as after substr.
	opaque []string
	// namePattern has the known parts of a masked name, for a secret or an object.
	namePattern discovery.NamePattern
	// usesPlaceholder also covers the provider's default tags, which are not masked.
	usesPlaceholder bool

	// boundTo is the index in the address tag of the resource that its slot binds to the instance, or nil. isBound is set once
	// that has been decided.
	boundTo *uint64
	isBound bool

	found    *found
	restored *restored
	// stored are the searches for the secrets of the resource whose ID is secretsOf.
	stored    []*randomValue
	secretsOf string
	// evidence are the live values that the instance has, or may have.
	evidence []tfvalue.Object
	// searchedWith and restoredWith are the inputs of the last lookup and the last restore.
	searchedWith, restoredWith inputs
}

type inputs struct {
	session session
	config  string
	masked  bool
}

func (i *instance) inputs() inputs {
	return inputs{i.request.session, string(i.trusted.Encode()), len(i.masked) > 0}
}

// request is what the CLI sent to one of our providers to plan an instance.
type request struct {
	session session
	// config has ignore_changes applied if there is a prior value.
	config, prior tfvalue.Object
	// private is the private state of prior.
	private []byte
	// encoded and encodedPrior stand in for config and prior, until an instance takes the request.
	encoded, encodedPrior []byte
}

// decode sets config and prior, unless they are set.
func (r *request) decode() *request {
	if r != nil && r.encoded != nil {
		r.config, r.prior = tfvalue.AsObject(r.encoded), tfvalue.AsObject(r.encodedPrior)
		r.encoded, r.encodedPrior = nil, nil
	}
	return r
}

// session is one configuration of hashicorp/aws or of the native provider. It is safe for concurrent use.
type session interface {
	// find identifies the live resource of an instance. A *problem among its errors concerns only that instance.
	find(ctx context.Context, i *instance) (*found, error)
	// listTags returns the tags of the listed resources of an instance's type. It returns none after an error, which find reports.
	listTags(ctx context.Context, i *instance) []map[string]string
	// restore rebuilds the state entry of i.found. Without a configuration, it is the entry that an import gives.
	restore(ctx context.Context, i *instance) (*restored, error)
	// providerConfig returns the provider block.
	providerConfig() tfvalue.Object
	// open connects to AWS as the provider does.
	open() (*awsclient.Session, error)
	close()
}

// found is the live resource of an instance, as an import reads it.
type found struct {
	*discovery.Resource
	method Method
	// evidence is a sentence that says why it is the resource, unless that is its tags.
	evidence string
	// isByPlace is set if it only occupies the place that the instance wants, such as a range in a VPC.
	isByPlace bool
	// address is the one in its tags, if any.
	address markers.Address
	// parentTags are the ownership tags of an untaggable resource's parent.
	parentTags map[string]string
	// shareable is set if instances with the same arguments all manage this resource, as with attachments.
	shareable bool
}

// hasOwner reports whether any tags show that the resource belongs to the estate.
func (f *found) hasOwner() bool {
	return f.Tags[markers.EstateKey]+f.parentTags[markers.EstateKey] != ""
}

// restored is a rebuilt state entry, with the arguments in which it differs from the configuration.
type restored struct {
	value                      tfvalue.Object
	private                    []byte
	schemaVersion              int64
	changes, replaces, unknown []string
	// failure is why the comparison failed. The value is then that of an import.
	failure error
}

func (i *instance) setRestored(e *restored) {
	i.restored, i.method, i.problem, i.entry = e, i.found.method, nil, tfstate.Fields{}
	i.entry.Set("schema_version", e.schemaVersion)
	i.writeAttributes()
	if len(e.private) > 0 {
		i.entry.Set("private", e.private)
	}
}

func (i *instance) leaveOut(p *problem) { i.entry, i.found, i.restored, i.problem = nil, nil, nil, p }

// withhold is leaveOut for a resource that the same lookup would find again.
func (i *instance) withhold(p *problem) {
	i.leaveOut(p)
	i.searchedWith = i.inputs()
}

// stateObject returns the entry with what the plan adds to it.
func (i *instance) stateObject() tfstate.RawObject {
	f := maps.Clone(i.entry)
	f.Set("sensitive_attributes", tfstate.EncodePaths(i.Sensitive))
	return tfstate.RawObject{Object: tfstate.Object{Address: i.Address}, Provider: i.Provider, Fields: f}
}

// argument returns a configured value. For allTags it returns the provider's default tags.
func (i *instance) argument(name string) msgpack.RawMessage {
	if name == allTags {
		for _, block := range tfvalue.AsList(i.request.session.providerConfig()["default_tags"]) {
			return tfvalue.AsObject(block)["tags"]
		}
	}
	return i.request.config[name]
}

func (i *instance) ignores(argument string) bool {
	return i.resource != nil && (slices.Contains(i.resource.Ignored, argument) || slices.Contains(i.resource.Ignored, "all"))
}

// differsIn reports whether the next plan would change an argument.
func (i *instance) differsIn(argument string) bool {
	if u := (use{i, argument}); i.kept {
		return len(u.live()) > 0 && len(u.planned().Without(u.live())) > 0
	}
	argument = strings.Replace(argument, allTags, "tags", 1)
	return i.restored != nil && slices.Contains(slices.Concat(i.restored.changes, i.restored.replaces), argument)
}

// values returns the searches for what only the state had of an instance.
func (i *instance) values() []*randomValue {
	if i.random != nil {
		return []*randomValue{i.random}
	}
	return i.stored
}

func (i *instance) isIdentified() bool { return i.kept || i.found != nil }

func (i *instance) hasProvisioner() bool {
	return i.resource != nil && i.resource.HasCreateProvisioner()
}

// taggedAddress returns the address that the instance's tags should have: the one that its block sets, or its own.
func (i *instance) taggedAddress() markers.Address {
	a, err := markers.Parse(i.trusted.GetString(configuration.AddressArgument))
	if key := i.trusted.GetString(configuration.KeyArgument); key != "" && err == nil {
		a, err = a.WithKey(key)
	}
	if err != nil || i.boundTo != nil {
		return i.boundAddress()
	}
	return a
}
