package offline

import (
	"context"
	"errors"
	"maps"

	"github.com/hashicorp/terraform-plugin-go/tfprotov6"
	"github.com/hashicorp/terraform-plugin-go/tftypes"
	"github.com/zclconf/go-cty/cty"
	"github.com/zclconf/go-cty/cty/function"
	ctyjson "github.com/zclconf/go-cty/cty/json"
	"github.com/zclconf/go-cty/cty/msgpack"

	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/declarations"
	"github.com/tofu-estate/terraform-provider-estate/internal/provider"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration"
)

// Functions returns the provider's functions, under each local name that a module gives the provider.
func Functions(t *configuration.Tree) map[string]function.Function {
	table := providerFunctions("estate")
	t.Root.Walk(func(m *configuration.Module) {
		if name, ok := declarations.LocalName(m); ok && name != "estate" {
			maps.Copy(table, providerFunctions(name))
		}
	})
	return table
}

// providerFunctions returns the functions under one local name, such as provider::estate::address. The provider's server
// runs them in this process, and needs no configuration for that.
func providerFunctions(localName string) map[string]function.Function {
	out := map[string]function.Function{}
	server := provider.Server("")()
	resp, err := server.GetFunctions(context.Background(), &tfprotov6.GetFunctionsRequest{})
	if err != nil {
		return out
	}
	for name, signature := range resp.Functions {
		out["provider::"+localName+"::"+name] = remote(server, name, signature)
	}
	return out
}

func remote(server tfprotov6.ProviderServer, name string, signature *tfprotov6.Function) function.Function {
	result := typeOf(signature.Return.Type)
	spec := &function.Spec{Type: function.StaticReturnType(result)}
	for _, p := range signature.Parameters {
		spec.Params = append(spec.Params, parameter(p))
	}
	if signature.VariadicParameter != nil {
		p := parameter(signature.VariadicParameter)
		spec.VarParam = &p
	}
	spec.Impl = func(args []cty.Value, _ cty.Type) (cty.Value, error) {
		req := &tfprotov6.CallFunctionRequest{Name: name}
		for i, arg := range args {
			if !arg.IsWhollyKnown() { // a nested unknown value also makes the result unknown
				return cty.UnknownVal(result), nil
			}
			p := spec.VarParam
			if i < len(spec.Params) {
				p = &spec.Params[i]
			}
			packed, err := msgpack.Marshal(arg, p.Type)
			if err != nil {
				return cty.NilVal, function.NewArgError(i, err)
			}
			req.Arguments = append(req.Arguments, &tfprotov6.DynamicValue{MsgPack: packed})
		}
		resp, err := server.CallFunction(context.Background(), req)
		switch {
		case err != nil:
			return cty.NilVal, err
		case resp.Error != nil && resp.Error.FunctionArgument != nil:
			return cty.NilVal, function.NewArgErrorf(int(*resp.Error.FunctionArgument), "%s", resp.Error.Text)
		case resp.Error != nil:
			return cty.NilVal, errors.New(resp.Error.Text)
		}
		return msgpack.Unmarshal(resp.Result.MsgPack, result)
	}
	return function.New(spec)
}

func parameter(declared *tfprotov6.FunctionParameter) function.Parameter {
	return function.Parameter{
		Name: declared.Name, Type: typeOf(declared.Type), AllowNull: declared.AllowNullValue,
		AllowDynamicType: declared.AllowNullValue, // the provider ignores the type of a null
	}
}

// typeOf converts a type from tftypes to cty, through the JSON encoding that they share.
func typeOf(t tftypes.Type) cty.Type {
	packed, err := t.MarshalJSON() //nolint:staticcheck // the method is for exchange with other code, which is what this is
	if err != nil {
		return cty.DynamicPseudoType
	}
	out, err := ctyjson.UnmarshalType(packed)
	if err != nil {
		return cty.DynamicPseudoType
	}
	return out
}
