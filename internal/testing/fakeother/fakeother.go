// Package fakeother is a provider apart from our two, with its server, in process.
//
// Its type postgresql_role has a row in the table of package named, postgresql_widget has only an identity, and postgresql_grant has neither.
// postgresql_schema has a row too. Its ID is DATABASE.NAME, and it also has the argument database.
// All have the arguments name, note and secret. A read returns name, note and the computed status, which a plan sets to "ready".
// The provider can also be installed as hashicorp/helm, for the row of helm_release.
package fakeother

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"

	"google.golang.org/grpc"
	"google.golang.org/protobuf/proto"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream/tfplugin5"
)

// Address is the provider's source address.
const Address = "hashicorp/postgresql"

// Server has the resources. Its fields must not change while a provider runs.
type Server struct {
	// Notes has the note of each resource, by its type and name: "postgresql_role app".
	Notes map[string]string
	// Errors fail the import of a name. Renamed makes it return another resource.
	Errors, Renamed map[string]string
	// Statuses has the status of a name that is not ready. PlanErrors fail the plans of a name.
	Statuses, PlanErrors map[string]string

	mu      sync.Mutex
	imports []string
}

// Imports returns the host and the name of each import so far, as "db.test app".
func (s *Server) Imports() []string {
	s.mu.Lock()
	defer s.mu.Unlock()
	return slices.Sorted(slices.Values(s.imports))
}

func schemas() (*tfplugin5.GetProviderSchema_Response, error) {
	block := func(names ...string) *tfplugin5.Schema {
		b := &tfplugin5.Schema_Block{}
		for _, name := range names {
			b.Attributes = append(b.Attributes, &tfplugin5.Schema_Attribute{Name: name, Type: []byte(`"string"`), Optional: true, Computed: name == "id" || name == "database"})
		}
		return &tfplugin5.Schema{Block: b}
	}
	resource := block("id", "name", "note", "secret")
	resource.Block.Attributes = append(resource.Block.Attributes, &tfplugin5.Schema_Attribute{Name: "status", Type: []byte(`"string"`), Computed: true})
	schema := block("database")
	schema.Block.Attributes = append(schema.Block.Attributes, resource.Block.Attributes...)
	return &tfplugin5.GetProviderSchema_Response{
		Provider: block("host"),
		ResourceSchemas: map[string]*tfplugin5.Schema{
			"postgresql_role": resource, "postgresql_widget": resource, "postgresql_grant": resource,
			"helm_release": resource, "postgresql_schema": schema,
		},
	}, nil
}

// Provider returns the installed provider.
func (s *Server) Provider() *upstream.Other {
	name := &tfplugin5.ResourceIdentitySchema_IdentityAttribute{Name: "name", Type: []byte(`"string"`), RequiredForImport: true}
	return &upstream.Other{
		Protocol: 5, Declared: schemas,
		Identities: &tfplugin5.GetResourceIdentitySchemas_Response{IdentitySchemas: map[string]*tfplugin5.ResourceIdentitySchema{
			"postgresql_widget": {IdentityAttributes: []*tfplugin5.ResourceIdentitySchema_IdentityAttribute{name}},
		}},
		Start: func() *upstream.Provider { return upstream.New(&provider{Server: s}, upstream.NewSchemas(schemas)) },
	}
}

type provider struct {
	*Server
	host string
}

// Forward implements upstream.Transport.
func (*provider) Forward(_ string, stream grpc.ServerStream) error {
	return stream.SendMsg(&upstream.Frame{})
}

// Call implements upstream.Transport. It has no RPC that writes.
func (p *provider) Call(_ context.Context, method string, in, out proto.Message) error {
	switch in := in.(type) {
	case *tfplugin5.PrepareProviderConfig_Request:
	case *tfplugin5.Configure_Request:
		p.host = upstream.ObjectOf(in.Config).GetString("host")
	case *tfplugin5.ImportResourceState_Request:
		proto.Merge(out, p.importResource(in))
	case *tfplugin5.ReadResource_Request:
		state := upstream.ObjectOf(in.CurrentState)
		note, exists := p.Notes[in.TypeName+" "+state.ID()]
		state["status"] = tfvalue.EncodeString(cmp.Or(p.Statuses[state.ID()], "ready"))
		if err := readName(in.TypeName, state); err != nil {
			return err
		}
		if state["note"] = tfvalue.EncodeString(note); !exists {
			state = nil
		}
		proto.Merge(out, &tfplugin5.ReadResource_Response{NewState: upstream.DynamicValue(state)})
	case *tfplugin5.PlanResourceChange_Request:
		planned := maps.Clone(upstream.ObjectOf(in.ProposedNewState))
		if text := p.PlanErrors[planned.GetString("name")]; text != "" {
			proto.Merge(out, &tfplugin5.PlanResourceChange_Response{Diagnostics: []*tfplugin5.Diagnostic{{Severity: tfplugin5.Diagnostic_ERROR, Summary: text}}})
			break
		}
		if planned["status"] = tfvalue.EncodeString("ready"); upstream.ObjectOf(in.PriorState) == nil {
			planned["id"] = tfvalue.Unknown
		}
		proto.Merge(out, &tfplugin5.PlanResourceChange_Response{PlannedState: upstream.DynamicValue(planned)})
	default:
		return fmt.Errorf("the fake provider has no %s", method)
	}
	return nil
}

// readName sets the arguments that a state's ID has. As in the real provider, the ID of a schema is split only if the state lacks its name.
func readName(typeName string, state tfvalue.Object) error {
	switch parts := strings.Split(state.ID(), "."); {
	case typeName != "postgresql_schema":
		state["name"] = state["id"]
	case state.GetString("name") != "":
	case len(parts) == 2:
		state["database"], state["name"] = tfvalue.EncodeString(parts[0]), tfvalue.EncodeString(parts[1])
	default:
		return fmt.Errorf("%s is not DATABASE.NAME", state.ID())
	}
	return nil
}

func (p *provider) importResource(in *tfplugin5.ImportResourceState_Request) *tfplugin5.ImportResourceState_Response {
	name, identity := in.Id, &tfplugin5.ResourceIdentityData{}
	if in.Identity != nil && proto.Unmarshal(in.Identity, identity) == nil {
		name = upstream.ObjectOf(identity.IdentityData).GetString("name")
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	p.imports = append(p.imports, strings.TrimSpace(p.host+" "+name))
	if text := p.Errors[name]; text != "" {
		return &tfplugin5.ImportResourceState_Response{Diagnostics: []*tfplugin5.Diagnostic{{Severity: tfplugin5.Diagnostic_ERROR, Summary: text}}}
	} else if other := p.Renamed[name]; other != "" {
		name = other
	}
	state := tfvalue.Object{"id": tfvalue.EncodeString(name), "name": tfvalue.Null, "note": tfvalue.Null, "secret": tfvalue.Null, "status": tfvalue.Null}
	return &tfplugin5.ImportResourceState_Response{
		ImportedResources: []*tfplugin5.ImportResourceState_ImportedResource{{TypeName: in.TypeName, State: upstream.DynamicValue(state)}},
	}
}
