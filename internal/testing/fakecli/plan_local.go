package fakecli

import (
	"encoding/json"

	"github.com/zclconf/go-cty/cty"
	ctyjson "github.com/zclconf/go-cty/cty/json"
)

// localType is a resource type whose provider the fake CLI stands for.
type localType struct {
	// defaults has the arguments, and computed the names of the strings that a create generates.
	defaults map[string]cty.Value
	computed []string
}

var (
	noNumber, noString = cty.NullVal(cty.Number), cty.NullVal(cty.String)

	randomString = localType{
		map[string]cty.Value{"length": noNumber, "special": cty.True, "upper": cty.True}, []string{"id", "result"},
	}
	localTypes = map[string]localType{
		"random_bytes":    {map[string]cty.Value{"length": noNumber}, []string{"hex", "base64"}},
		"random_id":       {map[string]cty.Value{"byte_length": noNumber, "prefix": noString}, []string{"id", "hex", "dec"}},
		"random_pet":      {map[string]cty.Value{"length": cty.NumberIntVal(2), "separator": cty.StringVal("-")}, []string{"id"}},
		"random_integer":  {map[string]cty.Value{"min": noNumber, "max": noNumber}, []string{"id"}},
		"time_static":     {nil, []string{"id", "rfc3339"}},
		"random_string":   randomString,
		"random_password": randomString,
		"null_resource":   {map[string]cty.Value{"triggers": cty.NullVal(cty.Map(cty.String))}, []string{"id"}},
		"tls_private_key": {map[string]cty.Value{"algorithm": noString}, []string{"id", "private_key_pem"}},
	}
)

func (l localType) objectType() cty.Type {
	types := map[string]cty.Type{}
	for name, value := range l.defaults {
		types[name] = value.Type()
	}
	for _, name := range l.computed {
		types[name] = cty.String
	}
	return cty.Object(types)
}

// plan keeps an instance that is in the state, whatever its arguments are.
func (l localType) plan(config cty.Value, stored json.RawMessage) (cty.Value, error) {
	if stored != nil {
		return ctyjson.Unmarshal(stored, l.objectType())
	}
	values := config.AsValueMap()
	for name, value := range l.defaults {
		if values[name].IsNull() {
			values[name] = value
		}
	}
	for _, name := range l.computed {
		values[name] = cty.UnknownVal(cty.String)
	}
	return cty.ObjectVal(values), nil
}
