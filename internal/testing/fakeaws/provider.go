package fakeaws

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/zclconf/go-cty/cty"
	ctyjson "github.com/zclconf/go-cty/cty/json"
	"google.golang.org/grpc"
	"google.golang.org/protobuf/proto"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream/tfplugin5"
)

// Provider implements upstream.Transport. It imitates hashicorp/aws 6 over an Account.
type Provider struct {
	*Account
	schemas *upstream.Schemas
}

// Provider returns a provider with Schemas or RandomSchemas.
func (f *Account) Provider(schemas *upstream.Schemas) Provider { return Provider{f, schemas} }

// Private is the provider's own private state.
const Private = `{"schema_version":"1"}`

// ErrHidden is a failed read that the provider reports as absence.
var ErrHidden = errors.New("a hidden denial")

func errorDiagnostics(err error) []*tfplugin5.Diagnostic {
	if err == nil {
		return nil
	}
	return []*tfplugin5.Diagnostic{{Severity: tfplugin5.Diagnostic_ERROR, Summary: "AWS error", Detail: err.Error()}}
}

// Call implements upstream.Transport.
func (p Provider) Call(ctx context.Context, method string, in, out proto.Message) error {
	if err := p.count(ctx, method); err != nil {
		return err
	}
	all := must(p.schemas.Load())
	var b *tfplugin5.Schema_Block
	if typed, ok := in.(interface{ GetTypeName() string }); ok {
		b = p.schemas.Block(typed.GetTypeName())
	}
	proto.Reset(out)
	switch method {
	case "PrepareProviderConfig":
		as[*tfplugin5.PrepareProviderConfig_Response](out).PreparedConfig = ToWire(FromWire(as[*tfplugin5.PrepareProviderConfig_Request](in).Config, all.Provider.Block))
	case "Configure":
		FromWire(as[*tfplugin5.Configure_Request](in).Config, all.Provider.Block)
	case "ValidateResourceTypeConfig":
		FromWire(as[*tfplugin5.ValidateResourceTypeConfig_Request](in).Config, b)
	case "UpgradeResourceState":
		var stored map[string]json.RawMessage
		if err := json.Unmarshal(as[*tfplugin5.UpgradeResourceState_Request](in).RawState.Json, &stored); err != nil {
			return err
		}
		values := NullAttributes(b)
		for name, v := range values {
			if stored[name] != nil && string(stored[name]) != "null" {
				values[name] = must(ctyjson.Unmarshal(stored[name], v.Type()))
			}
		}
		as[*tfplugin5.UpgradeResourceState_Response](out).UpgradedState = ToWire(cty.ObjectVal(values))
	case "GetResourceIdentitySchemas":
		as[*tfplugin5.GetResourceIdentitySchemas_Response](out).IdentitySchemas = fakeIdentitySchemas()
	case "ImportResourceState":
		proto.Merge(out, p.importState(as[*tfplugin5.ImportResourceState_Request](in), b))
	case "ReadResource":
		proto.Merge(out, p.read(as[*tfplugin5.ReadResource_Request](in), b))
	case "PlanResourceChange":
		proto.Merge(out, p.plan(as[*tfplugin5.PlanResourceChange_Request](in), b))
	case "ApplyResourceChange":
		proto.Merge(out, p.apply(as[*tfplugin5.ApplyResourceChange_Request](in), b))
	case "ReadDataSource":
		q := as[*tfplugin5.ReadDataSource_Request](in)
		config := FromWire(q.Config, all.DataSourceSchemas[q.TypeName].Block)
		r := p.lookUp(q.TypeName, config)
		if name := StringOf(config, "name"); name != "" {
			r = p.named(q.TypeName, name, StringOf(config, "region"))
		}
		switch {
		case config.Type().HasAttribute("name") && p.ListError != nil:
			as[*tfplugin5.ReadDataSource_Response](out).Diagnostics = errorDiagnostics(p.ListError)
		case r != nil:
			as[*tfplugin5.ReadDataSource_Response](out).State = ToWire(r.readInto(config))
		default:
			as[*tfplugin5.ReadDataSource_Response](out).Diagnostics = errorDiagnostics(errors.New("no matching resource found"))
		}
	case "GenerateResourceConfig":
		as[*tfplugin5.GenerateResourceConfig_Response](out).Config = ToWire(FromWire(as[*tfplugin5.GenerateResourceConfig_Request](in).State, b))
	default:
		return fmt.Errorf("the fake provider has no method %s", method)
	}
	return nil
}

// Forward serves ListResource, and echoes the request of any other method.
func (p Provider) Forward(method string, stream grpc.ServerStream) error {
	in, q := &upstream.Frame{}, &tfplugin5.ListResource_Request{}
	if err := stream.RecvMsg(in); err != nil {
		return err
	}
	if method != upstream.MethodPrefix+"ListResource" {
		return stream.SendMsg(in)
	}
	err := proto.Unmarshal(in.Data, q)
	if p.ListError != nil {
		return stream.SendMsg(&upstream.Frame{Data: must(proto.Marshal(&tfplugin5.ListResource_Event{Diagnostic: errorDiagnostics(p.ListError)}))})
	}
	for _, r := range p.Resources {
		if r.TypeName == q.TypeName {
			value := r.readInto(cty.ObjectVal(NullAttributes(p.schemas.Block(q.TypeName))))
			err = errors.Join(err, stream.SendMsg(&upstream.Frame{Data: must(proto.Marshal(&tfplugin5.ListResource_Event{Identity: r.identity(), ResourceObject: ToWire(value)}))}))
		}
	}
	return err
}

func idAttribute(typeName string) string { return cmp.Or(Types[typeName].arnName, "id") }

func (f *Account) lookUp(typeName string, state cty.Value) *Resource {
	return f.Find(typeName, StringOf(state, idAttribute(typeName)), StringOf(state, "region"))
}

// readInto overwrites what AWS returns of a resource, and keeps the rest of a state.
func (r *Resource) readInto(state cty.Value) cty.Value {
	values := state.AsValueMap()
	for name, v := range values {
		switch {
		case name == "tags" && v.IsNull() && len(r.visibleTags()) == 0:
		case name == "tags", name == "tags_all":
			values[name] = tagsValue(r.visibleTags())
		case hasFlag(r.TypeName, name, "unreadable") && v.IsKnown():
		case r.Attributes[name] == "", name == "value" && values["has_value_wo"] == cty.True:
			values[name] = cty.NullVal(v.Type())
		case hasFlag(r.TypeName, name, "set"):
			var members []cty.Value
			for member := range strings.SplitSeq(r.Attributes[name], ",") {
				members = append(members, cty.StringVal(member))
			}
			values[name] = cty.SetVal(members)
		default:
			values[name] = cty.StringVal(r.Attributes[name])
		}
	}
	return cty.ObjectVal(values)
}

func (p Provider) importState(in *tfplugin5.ImportResourceState_Request, b *tfplugin5.Schema_Block) *tfplugin5.ImportResourceState_Response {
	if Types[in.TypeName].noImport || b == nil {
		return &tfplugin5.ImportResourceState_Response{Diagnostics: errorDiagnostics(fmt.Errorf("resource %s doesn't support import", in.TypeName))}
	}
	values, id := NullAttributes(b), fakeImportID(in)
	if err := p.ReadErrors["import "+in.TypeName]; err != nil {
		return &tfplugin5.ImportResourceState_Response{Diagnostics: errorDiagnostics(err)}
	} else if t := Types[in.TypeName]; !strings.Contains(id, t.idSeparator) || t.onlyByIdentity && in.Id != "" {
		return &tfplugin5.ImportResourceState_Response{Diagnostics: errorDiagnostics(fmt.Errorf("unexpected format for ID (%q)", id))}
	}
	if before, region, ok := strings.Cut(id, "@"); ok && !Types[in.TypeName].global {
		id, values["region"] = before, cty.StringVal(region)
	}
	values[idAttribute(in.TypeName)] = cty.StringVal(id)
	return &tfplugin5.ImportResourceState_Response{ImportedResources: []*tfplugin5.ImportResourceState_ImportedResource{
		{TypeName: in.TypeName, State: ToWire(cty.ObjectVal(values)), Private: []byte(Private)},
	}}
}

func (p Provider) read(in *tfplugin5.ReadResource_Request, b *tfplugin5.Schema_Block) *tfplugin5.ReadResource_Response {
	err := p.ReadErrors[in.TypeName]
	if err != nil && !errors.Is(err, ErrHidden) {
		return &tfplugin5.ReadResource_Response{Diagnostics: errorDiagnostics(err)}
	}
	state := FromWire(in.CurrentState, b)
	if r := cmp.Or(p.shown(in.TypeName, state), p.onlyOne(in.TypeName, state)); r != nil && err == nil {
		counting.Lock()
		r.Reads++
		counting.Unlock()
		return &tfplugin5.ReadResource_Response{NewState: ToWire(r.readInto(state)), Private: in.Private}
	}
	return &tfplugin5.ReadResource_Response{NewState: ToWire(cty.NullVal(state.Type()))}
}

// onlyOne returns what the read after an import falls back on, for a type that has readsOnlyOne.
func (f *Account) onlyOne(typeName string, state cty.Value) *Resource {
	if !Types[typeName].readsOnlyOne || StringOf(state, "arn") != "" {
		return nil
	}
	if all := slices.DeleteFunc(f.listed(), func(r *Resource) bool { return r.TypeName != typeName }); len(all) == 1 {
		return all[0]
	}
	return nil
}

func (p Provider) plan(in *tfplugin5.PlanResourceChange_Request, b *tfplugin5.Schema_Block) *tfplugin5.PlanResourceChange_Response {
	t, prior, proposed := Types[in.TypeName], FromWire(in.PriorState, b), FromWire(in.ProposedNewState, b)
	if proposed.IsNull() {
		return &tfplugin5.PlanResourceChange_Response{PlannedState: in.ProposedNewState, PlannedPrivate: in.PriorPrivate}
	}
	out := &tfplugin5.PlanResourceChange_Response{PlannedPrivate: []byte(Private), LegacyTypeSystem: !t.framework}
	config, values := FromWire(in.Config, b), proposed.AsValueMap()
	for _, a := range b.Attributes {
		name, v := a.Name, values[a.Name]
		switch {
		case a.WriteOnly:
			v = cty.NullVal(v.Type())
		case name == "has_value_wo":
			v = cty.NullVal(cty.Bool)
			if !config.GetAttr("value_wo").IsNull() {
				v = cty.True
			}
		case name == "region" && config.GetAttr(name).IsNull():
			v = cty.StringVal(Region)
		case name == "tags_all" && values["tags"].IsWhollyKnown():
			v = tagsValue(tagsOf(proposed, "tags"))
		case name == "tags_all", a.Computed && v.IsNull() && prior.IsNull():
			v = cty.UnknownVal(v.Type())
		case name == "tags" && !t.framework && !prior.IsNull() && v.IsNull() && len(tagsOf(prior, name)) == 0:
			v = prior.GetAttr(name) // the plugin SDK does not tell null from empty
		}
		values[name] = v
		if !prior.IsNull() && hasFlag(in.TypeName, name, "replace") && (!v.RawEquals(prior.GetAttr(name)) || t.framework && name == "region") {
			out.RequiresReplace = append(out.RequiresReplace, &tfplugin5.AttributePath{Steps: []*tfplugin5.AttributePath_Step{{Selector: &tfplugin5.AttributePath_Step_AttributeName{AttributeName: name}}}})
		}
	}
	for name, v := range proposed.AsValueMap() {
		if prior.IsNull() || !hasFlag(in.TypeName, name, "modifies") {
			continue
		}
		if !upstream.Equivalent(cty.UnknownAsNull(v), prior.GetAttr(name)) {
			values["last_modified"] = cty.UnknownVal(cty.String)
		}
	}
	out.PlannedState = ToWire(cty.ObjectVal(values))
	return out
}

func (p Provider) apply(in *tfplugin5.ApplyResourceChange_Request, b *tfplugin5.Schema_Block) *tfplugin5.ApplyResourceChange_Response {
	prior, planned, config := FromWire(in.PriorState, b), FromWire(in.PlannedState, b), FromWire(in.Config, b)
	r, err := p.lookUp(in.TypeName, prior), p.checkTags(in.TypeName, tagsOf(planned, "tags_all"))
	switch {
	case planned.IsNull():
		if r != nil {
			p.write(Write{Action: "delete", Resource: r}, func() { p.Remove(r) })
		}
		return &tfplugin5.ApplyResourceChange_Response{NewState: in.PlannedState}
	case err != nil:
	case prior.IsNull():
		r, err = p.create(in.TypeName, planned, config)
	case r == nil:
		err = errors.New("StatusCode: 404, NotFound")
	default:
		p.update(r, prior, planned, config)
	}
	if err != nil {
		return &tfplugin5.ApplyResourceChange_Response{NewState: ToWire(prior), Private: in.PlannedPrivate, Diagnostics: errorDiagnostics(err)}
	}
	return &tfplugin5.ApplyResourceChange_Response{NewState: ToWire(p.applied(r).readInto(planned)), Private: in.PlannedPrivate, LegacyTypeSystem: !Types[in.TypeName].framework}
}

// newResource fills in what AWS and the provider choose.
func (p Provider) newResource(typeName string, planned, config cty.Value) *Resource {
	p.Serial++
	t, values := Types[typeName], map[string]string{"n": fmt.Sprintf("%08d", p.Serial)}
	for name := range fakeFlags()[typeName] {
		values[name] = cmp.Or(StringOf(planned, name), StringOf(config, name+"_wo"))
		if values[name] == "" && name != "arn" && !planned.GetAttr(name).IsKnown() {
			values[name] = cmp.Or(StringOf(planned, name+"_prefix"), "terraform-") + values["n"]
		}
	}
	expand := func(template string) string {
		for name, value := range values {
			template = strings.ReplaceAll(template, "{"+name+"}", value)
		}
		return template
	}
	values["id"] = expand(t.id)
	if values[idAttribute(typeName)] = values["id"]; strings.HasPrefix(t.id, "arn:") {
		values["arn"] = values["id"]
	} else if t.arn != "" {
		values["arn"] = "arn:aws:" + expand(t.arn)
	}
	return &Resource{TypeName: typeName, Attributes: values, Tags: tagsOf(planned, "tags_all"), Creator: p.Caller}
}

func (p Provider) create(typeName string, planned, config cty.Value) (*Resource, error) {
	t, r := Types[typeName], p.newResource(typeName, planned, config)
	if t.parent != "" {
		at := slices.IndexFunc(p.Resources, func(other *Resource) bool { return other.ID() == r.Attributes[t.parent] })
		if at < 0 {
			return nil, errors.New("StatusCode: 404, NoSuchEntity")
		}
		if r.Parent = p.Resources[at]; t.sharesTags {
			maps.Copy(r.Parent.Tags, r.Tags)
			r.Tags = r.Parent.Tags
		}
	}
	switch old := p.Find(typeName, r.ID(), r.Attributes["region"]); {
	case old == nil:
		p.write(Write{Action: "create", Resource: r}, func() { p.Resources = append(p.Resources, r) })
	case t.Overwrites:
		if p.KeepsTags {
			r.Tags = old.Tags
		}
		p.write(Write{Action: "overwrite", Resource: old}, func() { old.Attributes, old.Tags = r.Attributes, r.Tags })
	default:
		return nil, errors.New("StatusCode: 409, AlreadyExists")
	}
	if p.LosesResponse {
		p.LosesResponse = false
		return nil, ErrOutage
	}
	return r, nil
}

// update sends what differs between the prior and the planned state, whatever the live values are.
func (p Provider) update(r *Resource, prior, planned, config cty.Value) {
	sent := map[string]string{}
	for name := range fakeFlags()[r.TypeName] {
		if planned.GetAttr(name).IsKnown() && StringOf(prior, name) != StringOf(planned, name) {
			sent[name] = StringOf(planned, name)
		}
	}
	if sent["value_wo_version"] != "" {
		sent["value"] = StringOf(config, "value_wo")
	}
	w := Write{Action: "update", Resource: r, Changed: slices.Sorted(maps.Keys(sent))}
	before, after := tagsOf(prior, "tags_all"), tagsOf(planned, "tags_all")
	if !maps.Equal(UserTags(before), UserTags(after)) {
		w.Changed = append(w.Changed, "tags")
	}
	if Types[r.TypeName].restarts {
		w.Action = "restart"
	} else if len(w.Changed) == 0 && !maps.Equal(before, after) {
		w.Action = "tag"
	}
	p.write(w, func() {
		maps.Copy(r.Attributes, sent)
		maps.DeleteFunc(r.Tags, func(key, _ string) bool { return before[key] != "" && after[key] == "" })
		maps.DeleteFunc(after, func(key, value string) bool { return before[key] == value })
		maps.Copy(r.Tags, after)
	})
}
