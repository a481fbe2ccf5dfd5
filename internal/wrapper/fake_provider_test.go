package wrapper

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

// fakeProvider implements upstream. It imitates hashicorp/aws 6 over a fakeAWS.
type fakeProvider struct {
	*fakeAWS
	schemas *upstream.Schemas
}

// fakePrivate is the provider's own private state.
const fakePrivate = `{"schema_version":"1"}`

// errFakeHidden is a failed read that the provider reports as absence.
var errFakeHidden = errors.New("a hidden denial")

func errorDiagnostics(err error) []*tfplugin5.Diagnostic {
	if err == nil {
		return nil
	}
	return []*tfplugin5.Diagnostic{{Severity: tfplugin5.Diagnostic_ERROR, Summary: "AWS error", Detail: err.Error()}}
}

func (p fakeProvider) Call(ctx context.Context, method string, in, out proto.Message) error {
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
		out.(*tfplugin5.PrepareProviderConfig_Response).PreparedConfig = toWire(fromWire(in.(*tfplugin5.PrepareProviderConfig_Request).Config, all.Provider.Block))
	case "Configure":
		fromWire(in.(*tfplugin5.Configure_Request).Config, all.Provider.Block)
	case "ValidateResourceTypeConfig":
		fromWire(in.(*tfplugin5.ValidateResourceTypeConfig_Request).Config, b)
	case "UpgradeResourceState":
		var stored map[string]json.RawMessage
		if err := json.Unmarshal(in.(*tfplugin5.UpgradeResourceState_Request).RawState.Json, &stored); err != nil {
			return err
		}
		values := nullAttributes(b)
		for name, v := range values {
			if stored[name] != nil && string(stored[name]) != "null" {
				values[name] = must(ctyjson.Unmarshal(stored[name], v.Type()))
			}
		}
		out.(*tfplugin5.UpgradeResourceState_Response).UpgradedState = toWire(cty.ObjectVal(values))
	case "GetResourceIdentitySchemas":
		out.(*tfplugin5.GetResourceIdentitySchemas_Response).IdentitySchemas = fakeIdentitySchemas()
	case "ImportResourceState":
		proto.Merge(out, p.importState(in.(*tfplugin5.ImportResourceState_Request), b))
	case "ReadResource":
		proto.Merge(out, p.read(in.(*tfplugin5.ReadResource_Request), b))
	case "PlanResourceChange":
		proto.Merge(out, p.plan(in.(*tfplugin5.PlanResourceChange_Request), b))
	case "ApplyResourceChange":
		proto.Merge(out, p.apply(in.(*tfplugin5.ApplyResourceChange_Request), b))
	case "ReadDataSource":
		q := in.(*tfplugin5.ReadDataSource_Request)
		config := fromWire(q.Config, all.DataSourceSchemas[q.TypeName].Block)
		if r := p.lookUp(q.TypeName, config); r != nil {
			out.(*tfplugin5.ReadDataSource_Response).State = toWire(r.readInto(config))
		} else {
			out.(*tfplugin5.ReadDataSource_Response).Diagnostics = errorDiagnostics(errors.New("no matching resource found"))
		}
	case "GenerateResourceConfig":
		out.(*tfplugin5.GenerateResourceConfig_Response).Config = toWire(fromWire(in.(*tfplugin5.GenerateResourceConfig_Request).State, b))
	default:
		return fmt.Errorf("the fake provider has no method %s", method)
	}
	return nil
}

// Forward serves ListResource, and echoes the request of any other method.
func (p fakeProvider) Forward(method string, stream grpc.ServerStream) error {
	in, q := &upstream.Frame{}, &tfplugin5.ListResource_Request{}
	if err := stream.RecvMsg(in); err != nil {
		return err
	}
	if method != upstream.MethodPrefix+"ListResource" {
		return stream.SendMsg(in)
	}
	err := proto.Unmarshal(in.Data, q)
	for _, r := range p.resources {
		if r.typeName == q.TypeName {
			value := r.readInto(cty.ObjectVal(nullAttributes(p.schemas.Block(q.TypeName))))
			err = errors.Join(err, stream.SendMsg(&upstream.Frame{Data: must(proto.Marshal(&tfplugin5.ListResource_Event{Identity: r.identity(), ResourceObject: toWire(value)}))}))
		}
	}
	return err
}

func idAttribute(typeName string) string { return cmp.Or(fakeTypes[typeName].arnName, "id") }

func (f *fakeAWS) lookUp(typeName string, state cty.Value) *fakeResource {
	return f.find(typeName, stringOf(state, idAttribute(typeName)), stringOf(state, "region"))
}

// readInto overwrites what AWS returns of a resource, and keeps the rest of a state.
func (r *fakeResource) readInto(state cty.Value) cty.Value {
	values := state.AsValueMap()
	for name, v := range values {
		switch {
		case name == "tags" && v.IsNull() && len(r.tags) == 0:
		case name == "tags", name == "tags_all":
			values[name] = tagsValue(r.tags)
		case hasFlag(r.typeName, name, "unreadable") && v.IsKnown():
		case r.attributes[name] == "", name == "value" && values["has_value_wo"] == cty.True:
			values[name] = cty.NullVal(v.Type())
		default:
			values[name] = cty.StringVal(r.attributes[name])
		}
	}
	return cty.ObjectVal(values)
}

func (p fakeProvider) importState(in *tfplugin5.ImportResourceState_Request, b *tfplugin5.Schema_Block) *tfplugin5.ImportResourceState_Response {
	if fakeTypes[in.TypeName].noImport || b == nil {
		return &tfplugin5.ImportResourceState_Response{Diagnostics: errorDiagnostics(fmt.Errorf("resource %s doesn't support import", in.TypeName))}
	}
	values, id := nullAttributes(b), fakeImportID(in)
	if err := p.readErrors["import "+in.TypeName]; err != nil {
		return &tfplugin5.ImportResourceState_Response{Diagnostics: errorDiagnostics(err)}
	} else if !strings.Contains(id, fakeTypes[in.TypeName].idSeparator) {
		return &tfplugin5.ImportResourceState_Response{Diagnostics: errorDiagnostics(fmt.Errorf("unexpected format for ID (%q)", id))}
	}
	if before, region, ok := strings.Cut(id, "@"); ok && !fakeTypes[in.TypeName].global {
		id, values["region"] = before, cty.StringVal(region)
	}
	values[idAttribute(in.TypeName)] = cty.StringVal(id)
	return &tfplugin5.ImportResourceState_Response{ImportedResources: []*tfplugin5.ImportResourceState_ImportedResource{
		{TypeName: in.TypeName, State: toWire(cty.ObjectVal(values)), Private: []byte(fakePrivate)},
	}}
}

func (p fakeProvider) read(in *tfplugin5.ReadResource_Request, b *tfplugin5.Schema_Block) *tfplugin5.ReadResource_Response {
	err := p.readErrors[in.TypeName]
	if err != nil && !errors.Is(err, errFakeHidden) {
		return &tfplugin5.ReadResource_Response{Diagnostics: errorDiagnostics(err)}
	}
	state := fromWire(in.CurrentState, b)
	if r := p.shown(in.TypeName, state); r != nil && err == nil {
		return &tfplugin5.ReadResource_Response{NewState: toWire(r.readInto(state)), Private: in.Private}
	}
	return &tfplugin5.ReadResource_Response{NewState: toWire(cty.NullVal(state.Type()))}
}

func (p fakeProvider) plan(in *tfplugin5.PlanResourceChange_Request, b *tfplugin5.Schema_Block) *tfplugin5.PlanResourceChange_Response {
	t, prior, proposed := fakeTypes[in.TypeName], fromWire(in.PriorState, b), fromWire(in.ProposedNewState, b)
	if proposed.IsNull() {
		return &tfplugin5.PlanResourceChange_Response{PlannedState: in.ProposedNewState, PlannedPrivate: in.PriorPrivate}
	}
	out := &tfplugin5.PlanResourceChange_Response{PlannedPrivate: []byte(fakePrivate), LegacyTypeSystem: !t.framework}
	config, values := fromWire(in.Config, b), proposed.AsValueMap()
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
			v = cty.StringVal(fakeRegion)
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
	out.PlannedState = toWire(cty.ObjectVal(values))
	return out
}

func (p fakeProvider) apply(in *tfplugin5.ApplyResourceChange_Request, b *tfplugin5.Schema_Block) *tfplugin5.ApplyResourceChange_Response {
	prior, planned, config := fromWire(in.PriorState, b), fromWire(in.PlannedState, b), fromWire(in.Config, b)
	r, err := p.lookUp(in.TypeName, prior), p.checkTags(in.TypeName, tagsOf(planned, "tags_all"))
	switch {
	case planned.IsNull():
		if r != nil {
			p.write(fakeWrite{action: "delete", resource: r}, func() { p.remove(r) })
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
		return &tfplugin5.ApplyResourceChange_Response{NewState: toWire(prior), Private: in.PlannedPrivate, Diagnostics: errorDiagnostics(err)}
	}
	return &tfplugin5.ApplyResourceChange_Response{NewState: toWire(p.applied(r).readInto(planned)), Private: in.PlannedPrivate, LegacyTypeSystem: !fakeTypes[in.TypeName].framework}
}

// newResource fills in what AWS and the provider choose.
func (p fakeProvider) newResource(typeName string, planned, config cty.Value) *fakeResource {
	p.serial++
	t, values := fakeTypes[typeName], map[string]string{"n": fmt.Sprintf("%08d", p.serial)}
	for name := range fakeFlags()[typeName] {
		values[name] = cmp.Or(stringOf(planned, name), stringOf(config, name+"_wo"))
		if values[name] == "" && name != "arn" && !planned.GetAttr(name).IsKnown() {
			values[name] = cmp.Or(stringOf(planned, name+"_prefix"), "terraform-") + values["n"]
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
	return &fakeResource{typeName: typeName, attributes: values, tags: tagsOf(planned, "tags_all"), creator: p.caller}
}

func (p fakeProvider) create(typeName string, planned, config cty.Value) (*fakeResource, error) {
	t, r := fakeTypes[typeName], p.newResource(typeName, planned, config)
	if t.parent != "" {
		at := slices.IndexFunc(p.resources, func(other *fakeResource) bool { return other.id() == r.attributes[t.parent] })
		if at < 0 {
			return nil, errors.New("StatusCode: 404, NoSuchEntity")
		}
		if r.parent = p.resources[at]; t.sharesTags {
			maps.Copy(r.parent.tags, r.tags)
			r.tags = r.parent.tags
		}
	}
	switch old := p.find(typeName, r.id(), r.attributes["region"]); {
	case old == nil:
		p.write(fakeWrite{action: "create", resource: r}, func() { p.resources = append(p.resources, r) })
	case t.overwrites:
		if p.keepsTags {
			r.tags = old.tags
		}
		p.write(fakeWrite{action: "overwrite", resource: old}, func() { old.attributes, old.tags = r.attributes, r.tags })
	default:
		return nil, errors.New("StatusCode: 409, AlreadyExists")
	}
	if p.losesResponse {
		p.losesResponse = false
		return nil, errFakeOutage
	}
	return r, nil
}

// update sends what differs between the prior and the planned state, whatever the live values are.
func (p fakeProvider) update(r *fakeResource, prior, planned, config cty.Value) {
	sent := map[string]string{}
	for name := range fakeFlags()[r.typeName] {
		if planned.GetAttr(name).IsKnown() && stringOf(prior, name) != stringOf(planned, name) {
			sent[name] = stringOf(planned, name)
		}
	}
	if sent["value_wo_version"] != "" {
		sent["value"] = stringOf(config, "value_wo")
	}
	w := fakeWrite{action: "update", resource: r, changed: slices.Sorted(maps.Keys(sent))}
	before, after := tagsOf(prior, "tags_all"), tagsOf(planned, "tags_all")
	if !maps.Equal(userTags(before), userTags(after)) {
		w.changed = append(w.changed, "tags")
	}
	if fakeTypes[r.typeName].restarts {
		w.action = "restart"
	} else if len(w.changed) == 0 && !maps.Equal(before, after) {
		w.action = "tag"
	}
	p.write(w, func() {
		maps.Copy(r.attributes, sent)
		maps.DeleteFunc(r.tags, func(key, _ string) bool { return before[key] != "" && after[key] == "" })
		maps.DeleteFunc(after, func(key, value string) bool { return before[key] == value })
		maps.Copy(r.tags, after)
	})
}
