package fakeaws

import (
	"strings"

	"google.golang.org/protobuf/proto"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awstypes"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream/tfplugin5"
)

func fakeIdentitySchemas() map[string]*tfplugin5.ResourceIdentitySchema {
	all := map[string]*tfplugin5.ResourceIdentitySchema{}
	for typeName, t := range Types {
		schema := &tfplugin5.ResourceIdentitySchema{}
		for name := range strings.FieldsSeq(t.identity) {
			schema.IdentityAttributes = append(schema.IdentityAttributes, &tfplugin5.ResourceIdentitySchema_IdentityAttribute{
				Name: name, Type: []byte(`"string"`), RequiredForImport: name != "region",
			})
			all[typeName] = schema
		}
	}
	return all
}

func (r *Resource) identity() *tfplugin5.ResourceIdentityData {
	values := tfvalue.Object{}
	for name := range strings.FieldsSeq(Types[r.TypeName].identity) {
		values[name] = tfvalue.EncodeString(r.Attributes[name])
	}
	return &tfplugin5.ResourceIdentityData{IdentityData: upstream.DynamicValue(values)}
}

// fakeImportID returns the ID of an import request, which may give an identity instead.
func fakeImportID(in *tfplugin5.ImportResourceState_Request) string {
	data := &tfplugin5.ResourceIdentityData{}
	if in.Id != "" || proto.Unmarshal(in.Identity, data) != nil {
		return in.Id
	}
	format, values := Types[in.TypeName].id, upstream.ObjectOf(data.IdentityData)
	if values["id"] != nil {
		format = "{id}"
	} else if values["arn"] != nil {
		format = "{arn}"
	}
	return awstypes.Fill(format+"[@{region}]", values.IDPart)
}
