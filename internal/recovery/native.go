package recovery

import (
	"context"
	"encoding/json"
	"errors"
	"maps"
	"slices"
	"strings"

	"github.com/hashicorp/terraform-plugin-go/tfprotov6"
	"github.com/hashicorp/terraform-plugin-go/tftypes"
	ctyjson "github.com/zclconf/go-cty/cty/json"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awstypes"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/discovery"
	"github.com/tofu-estate/terraform-provider-estate/internal/lib/memo"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
	"github.com/tofu-estate/terraform-provider-estate/internal/provider"
	"github.com/tofu-estate/terraform-provider-estate/internal/provider/engine"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration"
)

// nativeSession is a configured native provider, in this process.
type nativeSession struct {
	parent   *nativeServer
	provider *provider.ProtocolServer
	schemas  map[string]*tfprotov6.Schema
	config   tfvalue.Object
	connect  func() (*awsclient.Session, error)
	// reads and pools serve the matcher.
	reads, pools memo.Cache
}

func (n *nativeServer) newSession(ctx context.Context, in *tfprotov6.ConfigureProviderRequest) (session, error) {
	s := &nativeSession{parent: n, provider: provider.NewReadOnlyServer(n.run.Version), config: nativeObject(in.Config)}
	all, err := s.provider.GetProviderSchema(ctx, &tfprotov6.GetProviderSchemaRequest{})
	if err != nil {
		return nil, err
	}
	typeText, err := json.Marshal(all.Provider.ValueType())
	if err != nil {
		return nil, err
	}
	blockType, err := ctyjson.UnmarshalType(typeText)
	if err != nil {
		return nil, err
	}
	s.schemas, s.connect = all.ResourceSchemas, n.connector(s.config, blockType, in.TerraformVersion)
	config := maps.Clone(s.config)
	if n.run.Estate != "" && tfvalue.IsNull(config[ownership.EstateArgument]) {
		config[ownership.EstateArgument] = tfvalue.EncodeString(n.run.Estate)
	}
	out, err := s.provider.ConfigureProvider(ctx, &tfprotov6.ConfigureProviderRequest{
		TerraformVersion: in.TerraformVersion, Config: nativeValue(config),
	})
	if err != nil {
		return nil, err
	}
	return s, nativeError(out.Diagnostics)
}

func (s *nativeSession) providerConfig() tfvalue.Object { return s.config }

func (s *nativeSession) open() (*awsclient.Session, error) { return s.connect() }

func (*nativeSession) close() {}

func (s *nativeSession) find(ctx context.Context, i *instance) (*found, error) {
	if i.resource != nil && i.trusted[configuration.AddressArgument] == nil {
		return s.findUntaggable(ctx, i)
	}
	for _, name := range []string{"region", configuration.AddressArgument, configuration.KeyArgument} {
		if tfvalue.IsUnknown(i.trusted[name]) {
			return nil, unknownArguments(i, []string{name})
		}
	}
	address := i.taggedAddress()
	f, tags, err := s.importResource(ctx, i, address.String())
	for _, earlier := range s.parent.run.earlierAddresses(i) {
		if !errors.Is(err, engine.ErrNotFound) {
			break
		}
		// The provider takes aws_T for estate_T in tags, but not in an import ID.
		if address = earlier; awstypes.Name(earlier.Type) == awstypes.Name(i.Address.Type) {
			address.Type = i.Address.Type
			f, tags, err = s.importResource(ctx, i, address.String())
		}
	}
	switch {
	case errors.Is(err, engine.ErrNotFound):
		return nil, s.explainAbsence(ctx, i, err)
	case errors.Is(err, engine.ErrAmbiguous):
		return nil, ambiguous(i, "Several resources are tagged with its address.")
	case errors.Is(err, engine.ErrListing) && discovery.HidesResource(err):
		return nil, listingError{err}
	case err != nil:
		return nil, err
	case s.parent.run.claimed[keyOf(i.Address.Type, f.State)]:
		return nil, notFound(i, "The resource with its address tag is in the state under another address.")
	}
	return &found{Resource: f, method: ByTag, address: address}, s.parent.run.checkOwner(i, f.ID(), tags)
}

func (s *nativeSession) listTags(ctx context.Context, i *instance) []map[string]string {
	all, _ := s.provider.OwnershipTags(ctx, i.Address.Type, i.trusted.GetString("region"))
	return all
}

// explainAbsence names another estate that has the instance's name, or else a resource whose tags are malformed.
func (s *nativeSession) explainAbsence(ctx context.Context, i *instance, absence error) *problem {
	if name := i.trusted.GetString(idArgument(i)); name != "" {
		_, _, err := s.importResource(ctx, i, "id="+name)
		if other, ok := errors.AsType[engine.OtherEstateError](err); ok {
			return otherEstate(i, name, other.Estate)
		}
	}
	if malformed, ok := errors.AsType[engine.MalformedError](absence); ok {
		return malformedTags(i, malformed.ID, malformed.Why)
	}
	return notFound(i, "No live resource has its address tag.")
}

// idArgument returns the argument that is also the ID of a native resource, or "".
func idArgument(i *instance) string {
	if names := discovery.NamingArguments(i.Address.Type); len(names) == 1 {
		return names[0]
	}
	return ""
}

// findUntaggable takes the ID from the plan of an adoption, which also derives generated names.
func (s *nativeSession) findUntaggable(ctx context.Context, i *instance) (*found, error) {
	config := maps.Clone(i.trusted)
	config[ownership.OnExistingArgument] = tfvalue.EncodeString(string(ownership.ExistingAdopt))
	planned, err := planNative(ctx, s.provider, i.Address.Type, config)
	switch id, unknowns := planned.GetString("id"), config.UnknownAttributes(); {
	case err != nil:
		return nil, err
	case id == "" && len(unknowns) > 0:
		return nil, unknownArguments(i, unknowns)
	case id == "":
		return nil, notFound(i, "No live resource has its identifying arguments.")
	}
	f, tags, err := s.importResource(ctx, i, "id="+planned.GetString("id"))
	if err != nil {
		return nil, err
	}
	return &found{Resource: f, method: ByArguments, parentTags: tags}, s.parent.run.checkOwner(i, "Its parent", tags)
}

// importResource returns a resource, and the tags that show its owner.
func (s *nativeSession) importResource(
	ctx context.Context, i *instance, id string,
) (*discovery.Resource, map[string]string, error) {
	if region := i.trusted.GetString("region"); region != "" {
		id += "@" + region
	}
	imported, err := s.provider.Restore(ctx, i.Address.Type, engine.RestoreRequest{ID: id, Argument: i.trusted.GetString})
	if err != nil {
		return nil, nil, err
	}
	value, err := s.refresh(ctx, i, nativeObject(imported.State), imported.Private)
	f := &discovery.Resource{
		ImportID: value.ID(), ARN: value.GetString("arn"), State: value, Private: imported.Private, Tags: imported.Tags,
	}
	return f, imported.OwnerTags, err
}

func (s *nativeSession) refresh(
	ctx context.Context, i *instance, value tfvalue.Object, private []byte,
) (tfvalue.Object, error) {
	out, err := s.provider.ReadResource(ctx, &tfprotov6.ReadResourceRequest{
		TypeName: i.Address.Type, CurrentState: nativeValue(value), Private: private,
	})
	if err != nil {
		return nil, err
	}
	if value, err = nativeObject(out.NewState), nativeError(out.Diagnostics); value == nil && err == nil {
		return nil, notFound(i, "It was deleted while it was being read.")
	}
	return value, err
}

// restore lays the configuration over the import and refreshes that. The provider keeps what AWS does not return, and
// the configured spelling of what it does.
func (s *nativeSession) restore(ctx context.Context, i *instance) (*restored, error) {
	typeName, imported := i.Address.Type, i.found.State
	e := &restored{value: imported, private: i.found.Private, schemaVersion: s.schemas[typeName].Version}
	if i.resource == nil {
		return e, nil
	}
	config := maps.Clone(i.trusted)
	for _, name := range config.UnknownAttributes() {
		config[name], e.unknown = imported[name], append(e.unknown, name)
	}
	wanted, err := planNative(ctx, s.parent.ProviderServer, typeName, config)
	if err != nil {
		return nil, err
	}
	for _, name := range wanted.UnknownAttributes() {
		wanted[name] = imported[name]
	}
	// With another name, the refresh would read another resource, which may be that of a sibling.
	if name := idArgument(i); imported.GetString(name) != imported.ID() || strings.EqualFold(wanted.GetString(name), imported.ID()) {
		value, err := s.refresh(ctx, i, wanted, e.private)
		if _, gone := errors.AsType[*problem](err); err != nil && !gone {
			return nil, err
		}
		if value.ID() == imported.ID() { // otherwise the configuration names another resource
			e.value = value
		}
	}
	for _, name := range slices.Sorted(maps.Keys(wanted)) {
		if name != allTags && !i.ignores(name) && !tfvalue.LeavesOf(wanted[name]).Equal(tfvalue.LeavesOf(e.value[name])) {
			e.changes = append(e.changes, name)
		}
	}
	if len(e.changes) > 0 {
		e.replaces, e.failure = s.replacing(ctx, typeName, e, config, wanted)
	}
	return e, nil
}

// replacing returns the arguments that cannot change in place.
func (s *nativeSession) replacing(
	ctx context.Context, typeName string, e *restored, config, wanted tfvalue.Object,
) ([]string, error) {
	out, err := s.provider.PlanResourceChange(ctx, &tfprotov6.PlanResourceChangeRequest{
		TypeName: typeName, PriorState: nativeValue(e.value), PriorPrivate: e.private,
		Config: nativeValue(config), ProposedNewState: nativeValue(wanted),
	})
	if err != nil {
		return nil, err
	}
	var names []string
	for _, path := range out.RequiresReplace {
		if name, ok := path.NextStep().(tftypes.AttributeName); ok && slices.Contains(e.changes, string(name)) {
			names = append(names, string(name))
		}
	}
	return names, nativeError(out.Diagnostics)
}

// isString returns a test for the string attributes of a type.
func (s *nativeSession) isString(typeName string) func(string) bool {
	return func(name string) bool {
		return slices.ContainsFunc(s.schemas[typeName].Block.Attributes, func(a *tfprotov6.SchemaAttribute) bool {
			return a.Name == name && a.Type != nil && a.Type.Is(tftypes.String)
		})
	}
}
