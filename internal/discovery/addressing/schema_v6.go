package addressing

import (
	"encoding/json"
	"errors"

	"github.com/hashicorp/terraform-plugin-go/tfprotov6"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream/tfplugin5"
)

// SchemasOfV6 converts the schemas of a provider that speaks protocol 6, as far as a Locator needs them.
func SchemasOfV6(load func() (*tfprotov6.GetProviderSchemaResponse, error)) *upstream.Schemas {
	return upstream.NewSchemas(func() (*tfplugin5.GetProviderSchema_Response, error) {
		in, err := load()
		if err != nil {
			return nil, err
		}
		var c converter
		out := &tfplugin5.GetProviderSchema_Response{
			Provider:        &tfplugin5.Schema{Block: c.block(in.Provider.Block)},
			ResourceSchemas: c.schemas(in.ResourceSchemas), DataSourceSchemas: c.schemas(in.DataSourceSchemas),
		}
		return out, c.err
	})
}

// converter collects the errors of a conversion.
type converter struct{ err error }

func (c *converter) schemas(all map[string]*tfprotov6.Schema) map[string]*tfplugin5.Schema {
	out := map[string]*tfplugin5.Schema{}
	for name, s := range all {
		out[name] = &tfplugin5.Schema{Block: c.block(s.Block)}
	}
	return out
}

func (c *converter) block(b *tfprotov6.SchemaBlock) *tfplugin5.Schema_Block {
	out := &tfplugin5.Schema_Block{}
	for _, a := range b.Attributes {
		t, err := json.Marshal(a.ValueType())
		c.err = errors.Join(c.err, err)
		out.Attributes = append(out.Attributes, &tfplugin5.Schema_Attribute{
			Name: a.Name, Type: t, Required: a.Required, Optional: a.Optional, Computed: a.Computed, Sensitive: a.Sensitive,
		})
	}
	for _, n := range b.BlockTypes {
		out.BlockTypes = append(out.BlockTypes, &tfplugin5.Schema_NestedBlock{
			TypeName: n.TypeName, Block: c.block(n.Block), Nesting: tfplugin5.Schema_NestedBlock_NestingMode(n.Nesting), // the numbers agree
		})
	}
	return out
}
