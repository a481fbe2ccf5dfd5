package engine

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/hashicorp/terraform-plugin-framework/datasource"
	"github.com/hashicorp/terraform-plugin-framework/provider"
	"github.com/hashicorp/terraform-plugin-framework/provider/schema"
	"github.com/hashicorp/terraform-plugin-framework/providerserver"
	"github.com/hashicorp/terraform-plugin-framework/resource"
	"github.com/hashicorp/terraform-plugin-framework/types"
	"github.com/hashicorp/terraform-plugin-go/tfprotov6"
	"github.com/hashicorp/terraform-plugin-go/tftypes"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
)

// core imitates Terraform core. It has a configuration and a state, plans and applies through the protocol server, and
// makes core's checks. A violation of those fails the test. The provider's own errors are in the plan and run values.
//
//	w := newWorld(t)
//	c := newCore(t, w)
//	c.set("estate_widget.a", conf{"size": 1})
//	c.mustApply()                       // plan and apply
//	c.plan().want("estate_widget.a", noop)
//
// tofu_address and tofu_key follow the address unless the configuration sets them.
type core struct {
	t     testing.TB
	world *world
	types []Type
	// provider is the configuration of every walk from now on.
	provider Configuration
	// config has the instances by address, and entries the state.
	config  map[string]conf
	entries map[string]*entry
	// cbd are the instances with create_before_destroy, force those that -replace names, and imports the import IDs by
	// address.
	cbd, force map[string]bool
	imports    map[string]string

	// order is the order of instances in every walk. Others follow, sorted by address. backwards reverses the order,
	// and readsFirst does all reads of a plan walk before its plans.
	order                 []string
	backwards, readsFirst bool
	// refresh is false for -refresh=false.
	refresh bool
	// parallel walks the instances of plans and applies at once.
	parallel bool
	// killed are the instances whose apply never responds, as if the provider was killed.
	killed map[string]bool
	// pace scales the pauses between polls. 0 makes them so short that no limit leaves room for a retry.
	pace float64
	// last is the newest walk, session the newest session.
	last    *Walk
	session *session

	mu sync.Mutex
	// Schemas are the same for every server, so they are requested once.
	levels     map[string]coreLevel
	valueTypes map[string]tftypes.Type
	identities map[string]tftypes.Type
	dataLevels map[string]coreLevel
	dataTypes  map[string]tftypes.Type
}

// entry is the state of one instance.
type entry struct {
	current *stored
	deposed []*stored
}

// stored is one current or deposed instance in a state.
type stored struct {
	value    tftypes.Value
	private  []byte
	identity *tfprotov6.ResourceIdentityData
	tainted  bool
}

func newCore(t testing.TB, w *world, kinds ...Type) *core {
	if len(kinds) == 0 {
		kinds = []Type{
			Of(widgetType(w)), Of(gadgetType(w)), Of(jointType(w)), Of(groupType(w)), Of(lotType(w)),
		}
	}
	return &core{
		t: t, world: w, types: kinds, refresh: true,
		provider: Configuration{
			Session: awsclient.New(aws.Config{}, testAccount, testRegion), Estate: types.StringValue(testEstate),
			DefaultTags: types.MapNull(types.StringType),
		},
		config: map[string]conf{}, entries: map[string]*entry{}, cbd: map[string]bool{}, force: map[string]bool{},
		imports: map[string]string{}, killed: map[string]bool{},
	}
}

// set declares an instance, or changes its arguments.
func (c *core) set(address string, arguments conf) { c.config[address] = arguments }

// remove takes an instance out of the configuration.
func (c *core) remove(address string) { delete(c.config, address) }

// region makes the provider work in another region.
func (c *core) region(name string) {
	c.provider.Session = awsclient.New(aws.Config{}, testAccount, name)
}

// account makes the provider work in another account.
func (c *core) account(id string) {
	c.provider.Session = awsclient.New(aws.Config{}, id, c.provider.Session.Region)
}

// fakeProvider serves the types. Each Configure starts a walk.
type fakeProvider struct {
	c    *core
	walk *Walk
}

func (*fakeProvider) Metadata(_ context.Context, _ provider.MetadataRequest, resp *provider.MetadataResponse) {
	resp.TypeName = "estate"
}

func (*fakeProvider) Schema(_ context.Context, _ provider.SchemaRequest, resp *provider.SchemaResponse) {
	resp.Schema = schema.Schema{}
}

func (p *fakeProvider) Configure(_ context.Context, _ provider.ConfigureRequest, resp *provider.ConfigureResponse) {
	p.walk = NewWalk(p.c.provider)
	p.walk.pace = cmp.Or(p.c.pace, 1e-6)
	resp.ResourceData, resp.DataSourceData, resp.ListResourceData = p.walk, p.walk, p.walk
}

func (p *fakeProvider) Resources(context.Context) []func() resource.Resource {
	var out []func() resource.Resource
	for _, t := range p.c.types {
		out = append(out, t.Resource)
	}
	return out
}

func (p *fakeProvider) DataSources(context.Context) []func() datasource.DataSource {
	var out []func() datasource.DataSource
	for _, t := range p.c.types {
		out = append(out, t.DataSource)
	}
	return out
}

// session is one walk of core, with its own provider process.
type session struct {
	c      *core
	server tfprotov6.ProviderServer
	walk   *Walk // nil in an unconfigured walk
	levels map[string]coreLevel
	// remains has the private states of resources that a refresh found deleted, which core passes on to the plan.
	remains map[string][]byte
}

// start starts a provider server, and configures it unless this is a validate walk.
func (c *core) start(configure bool) *session {
	c.t.Helper()
	ctx := c.t.Context()
	p := &fakeProvider{c: c}
	s := &session{c: c, server: providerserver.NewProtocol6(p)(), remains: map[string][]byte{}}
	c.session = s
	if c.levels == nil {
		c.learn(s.server)
	}
	s.levels = c.levels
	if configure {
		empty := tftypes.NewValue(tftypes.Object{}, map[string]tftypes.Value{})
		c.must("ConfigureProvider", sure(s.server.ConfigureProvider(ctx, &tfprotov6.ConfigureProviderRequest{Config: c.dynamic(empty)})).Diagnostics)
		s.walk, c.last = p.walk, p.walk
	}
	return s
}

// learn asks for the schemas.
func (c *core) learn(server tfprotov6.ProviderServer) {
	c.t.Helper()
	schemas := sure(server.GetProviderSchema(c.t.Context(), &tfprotov6.GetProviderSchemaRequest{}))
	c.must("GetProviderSchema", schemas.Diagnostics)
	ids := sure(server.GetResourceIdentitySchemas(c.t.Context(), &tfprotov6.GetResourceIdentitySchemasRequest{}))
	c.levels, c.valueTypes, c.identities = map[string]coreLevel{}, map[string]tftypes.Type{}, map[string]tftypes.Type{}
	for name, sc := range schemas.ResourceSchemas {
		c.levels[name], c.valueTypes[name] = levelOf(sc.Block), sc.ValueType()
		c.identities[name] = ids.IdentitySchemas[name].ValueType()
	}
	c.dataLevels, c.dataTypes = map[string]coreLevel{}, map[string]tftypes.Type{}
	for name, sc := range schemas.DataSourceSchemas {
		c.dataLevels[name], c.dataTypes[name] = levelOf(sc.Block), sc.ValueType()
	}
}

func (c *core) must(what string, diags []*tfprotov6.Diagnostic) {
	c.t.Helper()
	for _, d := range diags {
		if d.Severity == tfprotov6.DiagnosticSeverityError {
			c.t.Fatalf("%s: %s: %s", what, d.Summary, d.Detail)
		}
	}
}

// sure returns the result of a call that must not fail.
func sure[T any](answer T, err error) T {
	if err != nil {
		panic(err)
	}
	return answer
}

func (c *core) dynamic(v tftypes.Value) *tfprotov6.DynamicValue {
	c.t.Helper()
	d := sure(tfprotov6.NewDynamicValue(v.Type(), v))
	return &d
}

// typeOf is the type of the instance at an address.
func (c *core) typeOf(address string) string {
	c.t.Helper()
	return sure(markers.Parse(address)).Type
}

// valueType is the type of a resource's values.
func (s *session) valueType(kind string) tftypes.Type {
	s.c.t.Helper()
	typ, ok := s.c.valueTypes[kind]
	if !ok {
		s.c.t.Fatalf("there is no type %s", kind)
	}
	return typ
}

func (s *session) decode(kind string, d *tfprotov6.DynamicValue) tftypes.Value {
	s.c.t.Helper()
	if d == nil {
		return tftypes.NewValue(s.valueType(kind), nil)
	}
	return sure(d.Unmarshal(s.valueType(kind)))
}

func (s *session) null(kind string) tftypes.Value { return tftypes.NewValue(s.valueType(kind), nil) }

// configOf returns the configuration of an instance as a protocol value, or null if it has none.
func (s *session) configOf(address string) tftypes.Value {
	kind := s.c.typeOf(address)
	arguments, ok := s.c.config[address]
	if !ok {
		return s.null(kind)
	}
	arguments = maps.Clone(arguments)
	if _, tagged := s.levels[kind][attrAddress]; tagged {
		a := sure(markers.Parse(address))
		if _, said := arguments[attrAddress]; !said {
			arguments[attrAddress] = a.Block().String()
			if _, said := arguments[attrKey]; !said && a.Index.Kind != markers.NoIndex {
				arguments[attrKey] = a.Index.Text()
			}
		}
	}
	return configured(s.c.t, s.levels[kind], s.valueType(kind), arguments)
}

// addresses are all instances of configuration and state, in the order of walks.
func (c *core) addresses() []string {
	all := map[string]bool{}
	for a := range c.config {
		all[a] = true
	}
	for a := range c.entries {
		all[a] = true
	}
	var out []string
	for _, a := range c.order {
		if all[a] {
			out = append(out, a)
			delete(all, a)
		}
	}
	out = append(out, sortedKeys(all)...)
	if c.backwards {
		slices.Reverse(out)
	}
	return out
}

// each runs do for every address, at once where the core is parallel.
func (c *core) each(addresses []string, do func(address string)) {
	if !c.parallel {
		for _, a := range addresses {
			do(a)
		}
		return
	}
	var wg sync.WaitGroup
	for _, a := range addresses {
		wg.Go(func() { do(a) })
	}
	wg.Wait()
}

// messages collects diagnostics.
type messages struct {
	mu   sync.Mutex
	list []message
}

type message struct {
	address         string
	err             bool
	summary, detail string
}

func (m message) String() string {
	return fmt.Sprintf("%s: error=%t: %s\n%s", m.address, m.err, m.summary, m.detail)
}

// take collects diagnostics, and reports whether one is an error.
func (m *messages) take(address string, diags []*tfprotov6.Diagnostic) (failed bool) {
	m.mu.Lock()
	defer m.mu.Unlock()
	for _, d := range diags {
		isErr := d.Severity == tfprotov6.DiagnosticSeverityError
		failed = failed || isErr
		m.list = append(m.list, message{address, isErr, d.Summary, d.Detail})
	}
	return failed
}

func (m *messages) errors() []message   { return m.of(true) }
func (m *messages) warnings() []message { return m.of(false) }

func (m *messages) of(isErr bool) []message {
	m.mu.Lock()
	defer m.mu.Unlock()
	var out []message
	for _, one := range m.list {
		if one.err == isErr {
			out = append(out, one)
		}
	}
	return out
}

// has reports whether a message contains all words in its summary, detail or address.
func has(list []message, words ...string) bool {
	return slices.ContainsFunc(list, func(m message) bool {
		return !slices.ContainsFunc(words, func(w string) bool { return !strings.Contains(m.String(), w) })
	})
}

// wantError fails the test unless an error contains the words.
func (m *messages) wantError(t testing.TB, words ...string) {
	t.Helper()
	if !has(m.errors(), words...) {
		t.Fatalf("no error with %q in %v", words, m.list)
	}
}

// wantWarning fails the test unless a warning contains the words.
func (m *messages) wantWarning(t testing.TB, words ...string) {
	t.Helper()
	if !has(m.warnings(), words...) {
		t.Fatalf("no warning with %q in %v", words, m.list)
	}
}

// wantNone fails the test if there is an error.
func (m *messages) wantNone(t testing.TB) {
	t.Helper()
	if errs := m.errors(); len(errs) > 0 {
		t.Fatalf("errors: %v", errs)
	}
}

// upgrade passes an instance to UpgradeResourceState as every walk does, and informs the walk like the real server.
func (s *session) upgrade(kind string, st *stored) tftypes.Value {
	s.c.t.Helper()
	raw := sure(json.Marshal(jsonOf(s.c.t, st.value)))
	var seen struct{ ID, Region string }
	if json.Unmarshal(raw, &seen) == nil && seen.ID != "" && s.walk != nil {
		s.walk.SeenInState(kind, seen.ID, seen.Region)
	}
	resp := sure(s.server.UpgradeResourceState(s.c.t.Context(), &tfprotov6.UpgradeResourceStateRequest{
		TypeName: kind, RawState: &tfprotov6.RawState{JSON: raw},
	}))
	s.c.must("UpgradeResourceState", resp.Diagnostics)
	return s.decode(kind, resp.UpgradedState)
}

// fault reports what core itself would call a bug of the provider.
func (c *core) fault(address, what string, faults []string) {
	c.t.Helper()
	if len(faults) > 0 {
		c.t.Errorf("%s: %s:\n  %s", address, what, strings.Join(faults, "\n  "))
	}
}

// wantIdentity fails the test where an operation returns no identity, or one without the key.
func (s *session) wantIdentity(address string, id *tfprotov6.ResourceIdentityData) {
	s.c.t.Helper()
	if id == nil || id.IdentityData == nil {
		s.c.t.Errorf("%s: no identity was returned", address)
		return
	}
	if parts := s.identityParts(address, id); !slices.ContainsFunc(sortedKeys(parts), func(name string) bool {
		return name != attrAccountID && name != attrRegion && text(parts[name]) != ""
	}) {
		s.c.t.Errorf("%s: the identity %v holds no key", address, parts)
	}
}

func (s *session) identityParts(address string, id *tfprotov6.ResourceIdentityData) attrMap {
	s.c.t.Helper()
	typ := s.identityType(s.c.typeOf(address))
	return attrsOf(sure(id.IdentityData.Unmarshal(typ)))
}

func (s *session) identityType(kind string) tftypes.Type { return s.c.identities[kind] }
