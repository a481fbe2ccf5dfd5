package graph

import (
	"cmp"
	"crypto/sha256"
	"encoding/base64"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/vmihailenco/msgpack/v5"
	"github.com/zclconf/go-cty/cty"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/discovery"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/match"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfplan"
)

// AllTags is the attribute that includes the provider's default tags.
const AllTags = "tags_all"

// Instance is a managed resource instance.
type Instance struct {
	// Change is from the last plan that reached the instance.
	tfplan.Change
	// Name is the address, and Block the same without instance keys.
	Name, Block string
	// Resource is nil if no block declares the instance.
	Resource *configuration.Resource

	// The rest is only for the instances that can be looked up, which have a Request.

	Request *Request
	// Sources has what may flow into each argument.
	Sources *Sources
	// Known is the configuration, with unknown values where placeholders and lost values have flowed in. Use Trust and Distrust to
	// change it.
	Known tfvalue.Object
	match.Placeholders
	// MaskedNamePaths are the paths in a named instance's name, such as metadata.name, into which a placeholder may have flowed.
	MaskedNamePaths []string
	// PlainNames are the parts of a named instance's name that a plan has shown while their paths were not masked.
	PlainNames []string
	// NamePattern has the known parts of a masked name, for a secret or an object.
	NamePattern discovery.NamePattern
	// Lost has, by argument, the lost attribute that it uses.
	Lost map[string]string
	// BoundTo is the index in the address tag of the resource that its slot binds to the instance, or nil. IsBound is set once
	// that has been decided.
	BoundTo *uint64
	IsBound bool
	// Answer is what the user has said about the instance, or nil.
	Answer *Answer
	// Refreshed is what an import has read of the resource of a kept instance in AWS, or nil. No rebuilt state has it.
	Refreshed *Entry
	// Evidence are the live values that the instance has, or may have.
	Evidence []tfvalue.Object

	state
	// digest is that of Known, or "".
	digest string
}

// Answer names the resource that the user has chosen, by at least one of its fields. It is zero if the user has called the instance new.
type Answer struct {
	// ImportID and Identity are those of an import block. ID is the resource's own, or its ARN.
	ImportID, ID string
	Identity     map[string]string
}

// IsNew reports whether the user has said that the instance has no resource. a may be nil.
func (a *Answer) IsNew() bool { return a != nil && a.ImportID+a.ID == "" && len(a.Identity) == 0 }

// New returns an instance that has not been looked up.
func New(a markers.Address) *Instance {
	return &Instance{Change: tfplan.Change{Address: a}, Name: a.String(), Block: configuration.BlockOf(a)}
}

// Request is what the CLI sent to a provider to plan an instance.
type Request struct {
	Provider Provider
	// Config has ignore_changes applied if there is a prior value.
	Config, Prior tfvalue.Object
	// Private is the private state of Prior.
	Private []byte
	// EncodedConfig and EncodedPrior take a fraction of the memory. They stand in for Config and Prior until Decode is called.
	EncodedConfig, EncodedPrior []byte
}

// Decode sets Config and Prior, unless they are set. r may be nil.
func (r *Request) Decode() *Request {
	if r != nil && r.EncodedConfig != nil {
		r.Config, r.Prior = tfvalue.AsObject(r.EncodedConfig), tfvalue.AsObject(r.EncodedPrior)
		r.EncodedConfig, r.EncodedPrior = nil, nil
	}
	return r
}

// Provider is one configuration of a provider. Each is a Source of package source.
type Provider interface {
	// ID differs from that of all other providers of the run.
	ID() string
	// Config returns the provider block.
	Config() tfvalue.Object
	// Open connects to AWS as the provider does.
	Open() (*awsclient.Session, error)
	// RegionOf returns the region that the configuration of a resource sets, or "" for the provider's own.
	RegionOf(config tfvalue.Object) string
	// IgnoresSomeTags reports whether ignore_tags or its environment variables are set.
	IgnoresSomeTags() bool
}

// NamedProvider is a provider apart from hashicorp/aws and the native one. Its resources have names, and no ownership tags.
type NamedProvider interface {
	Provider
	// Content returns an argument of a configuration or a state, in a form in which the two can be compared.
	Content(typeName string, value tfvalue.Object, argument string) []byte
	// NamePaths returns the configured attributes that make up the name of a type's resources, such as metadata.name.
	NamePaths(typeName string) []string
}

// IsInAWS reports whether a request, which may be nil, went to hashicorp/aws or the native provider.
func (r *Request) IsInAWS() bool {
	if r == nil {
		return false
	}
	_, isNamed := r.Provider.(NamedProvider)
	return !isNamed
}

// IsInAWS reports whether the instance belongs to hashicorp/aws or the native provider.
func (i *Instance) IsInAWS() bool { return i.Request.IsInAWS() }

// IsNamed reports whether the instance belongs to another provider, and can be looked up by its name.
func (i *Instance) IsNamed() bool { return i.Request != nil && !i.IsInAWS() }

// contentOf returns an argument of a value of the instance's type.
func (i *Instance) contentOf(value tfvalue.Object, argument string) msgpack.RawMessage {
	if p, isNamed := i.Request.Provider.(NamedProvider); isNamed {
		return p.Content(i.Address.Type, value, argument)
	}
	return value[argument]
}

// UnknownSettings returns the unknown arguments of a provider block that could select another account or estate.
func UnknownSettings(config tfvalue.Object) []string {
	return slices.DeleteFunc(config.UnknownAttributes(), func(name string) bool { return name == "default_tags" })
}

// HasKnownProvider reports whether the instance can be looked up, and its provider block is known.
func (i *Instance) HasKnownProvider() bool {
	return i.Request != nil && len(UnknownSettings(i.Request.Provider.Config())) == 0
}

// Trust sets Known to a configuration.
func (i *Instance) Trust(config tfvalue.Object) { i.Known, i.digest = config, "" }

// Distrust makes an argument unknown in Known, which may be shared with the request.
func (i *Instance) Distrust(argument string) {
	i.Trust(maps.Clone(i.Known))
	i.Known[argument] = tfvalue.Unknown
}

// Scope is the same for instances of one block that lead to the same lookups and comparisons. It is not safe for concurrent use.
func (i *Instance) Scope() string {
	if i.digest == "" {
		text := slices.Concat([]byte(i.Block), i.Known.Encode())
		if i.IsNamed() && len(i.Masked)+len(i.MaskedNamePaths) > 0 { // the name may be a part of a masked argument
			text = fmt.Append(slices.Concat(text, i.Request.Config.Encode()), i.MaskedNamePaths)
		}
		sum := sha256.Sum256(text)
		i.digest = base64.RawURLEncoding.EncodeToString(sum[:16])
	}
	if pattern := i.NamePattern.Expression; pattern != nil {
		return fmt.Sprintf("%s %s %x", i.Request.Provider.ID(), i.digest, sha256.Sum256([]byte(pattern.String())))
	}
	return i.Request.Provider.ID() + " " + i.digest
}

// Argument returns a configured value. For AllTags it returns the provider's default tags.
func (i *Instance) Argument(name string) msgpack.RawMessage {
	if name == AllTags {
		for _, block := range tfvalue.AsList(i.Request.Provider.Config()["default_tags"]) {
			return tfvalue.AsObject(block)["tags"]
		}
	}
	return i.contentOf(i.Request.Config, name)
}

// Ignores reports whether ignore_changes covers an argument.
func (i *Instance) Ignores(argument string) bool {
	return i.Resource != nil && (slices.Contains(i.Resource.Ignored, argument) || slices.Contains(i.Resource.Ignored, "all"))
}

// DiffersIn reports whether the next plan would change an argument.
func (i *Instance) DiffersIn(argument string) bool {
	if u := (Use{i, argument}); i.IsKept() {
		return len(u.Live()) > 0 && len(u.Planned().Without(u.Live())) > 0
	}
	argument = strings.Replace(argument, AllTags, "tags", 1)
	return i.restored != nil && slices.Contains(slices.Concat(i.restored.Changes, i.restored.Replaces), argument)
}

// WaitsFor returns the arguments that depend on instances without a resource.
func (i *Instance) WaitsFor() []string {
	return slices.Concat(i.Request.Config.UnknownAttributes(), i.Opaque)
}

// HasProvisioner reports whether a create runs a provisioner.
func (i *Instance) HasProvisioner() bool {
	return i.Resource != nil && i.Resource.HasCreateProvisioner()
}

// TaggedAddress returns the address that the instance's tags should have: the one that its block sets, or its own.
func (i *Instance) TaggedAddress() markers.Address {
	a, err := markers.Parse(i.Known.GetString(configuration.AddressArgument))
	if key := i.Known.GetString(configuration.KeyArgument); key != "" && err == nil {
		a, err = a.WithKey(key)
	}
	if err != nil || i.BoundTo != nil {
		return i.BoundAddress()
	}
	return a
}

// BoundAddress returns the address under which the instance is looked for, if its block does not set another.
func (i *Instance) BoundAddress() markers.Address {
	a := i.Address
	if i.BoundTo != nil {
		a.Index.Number = *i.BoundTo
	}
	return a
}

// Searched returns where the resource of an instance is looked for. account is "" if that is not known.
func (i *Instance) Searched() (account, region string) {
	if i.Request == nil {
		return "", ""
	}
	s, err := i.Request.Provider.Open()
	if err != nil {
		return "", ""
	}
	return s.Account, cmp.Or(i.Request.Provider.RegionOf(i.Known), s.Region)
}

// ForMatcher returns the configuration of an instance as package match takes it, without Scope, Stored and Earlier.
func (i *Instance) ForMatcher() *match.Instance {
	out := &match.Instance{Address: i.Name, Block: i.Block, Type: i.Address.Type}
	if i.Request == nil {
		return out
	}
	p := i.Request.Provider
	out.Provider, out.Config, out.Known, out.Placeholders = p.ID(), i.Request.Config, i.Known, i.Placeholders
	out.DefaultTags, out.IgnoresSomeTags, out.IsNamed = i.Argument(AllTags), p.IgnoresSomeTags(), i.IsNamed()
	out.Imported, out.HasImport = i.Imported, i.Imported && i.Request.Prior != nil
	out.IsNew, out.IsAnswered = i.Answer.IsNew(), i.Answer != nil && !i.Answer.IsNew()
	if i.Sources != nil {
		out.Sources = i.Sources.blocks
	}
	for _, path := range i.Sensitive {
		out.Sensitive = append(out.Sensitive, pathText(path))
	}
	if i.Resource != nil {
		out.Ignored = i.Resource.Ignored
		for _, path := range i.Resource.IgnoredPaths {
			if key, isTag := strings.CutPrefix(pathText(path), "tags."); isTag && len(path) == 2 {
				out.IgnoredTags = append(out.IgnoredTags, key)
			}
		}
	}
	return out
}

// pathText joins the names and keys of a path with dots. The attribute tags_all counts as tags.
func pathText(path cty.Path) string {
	var parts []string
	for n, step := range path {
		if attribute, ok := step.(cty.GetAttrStep); ok && n == 0 && attribute.Name == AllTags {
			parts = append(parts, "tags")
		} else if ok {
			parts = append(parts, attribute.Name)
		} else if index, ok := step.(cty.IndexStep); ok && index.Key.Type() == cty.String {
			parts = append(parts, index.Key.AsString())
		}
	}
	return strings.Join(parts, ".")
}
