// Package functions has the provider-defined functions, which expose the format of ownership tags to configurations of
// any provider. A function depends only on its arguments. The CLIs call functions in an unconfigured process, and in
// several walks that must agree, so the estate is an argument and nothing is read from AWS or the environment.
//
// Package markers defines the format, and this package only converts values. Data sources, not functions, find
// resources. Two functions generate policies from services.yaml, which lists the tag conditions that each service
// supports.
package functions

import (
	"context"
	"fmt"
	"reflect"

	"github.com/hashicorp/terraform-plugin-framework/function"
)

// All returns the constructors of all functions, in the order of the documentation.
func All() []func() function.Function {
	all := []*pure{markerTags, parseMarker, buildAddress, parseAddress, addressCovers, escapeAddress, unescapeAddress,
		grantPolicy, protectPolicy}
	out := make([]func() function.Function, len(all))
	for i, f := range all {
		out[i] = func() function.Function { return f }
	}
	return out
}

// pure is a provider-defined function.
type pure struct {
	name       string
	definition function.Definition
	// run receives the arguments as the framework decodes them, and returns the result and a *function.FuncError.
	run any
}

var _ function.Function = (*pure)(nil)

// Metadata implements function.Function.
func (p *pure) Metadata(_ context.Context, _ function.MetadataRequest, resp *function.MetadataResponse) {
	resp.Name = p.name
}

// Definition implements function.Function.
func (p *pure) Definition(_ context.Context, _ function.DefinitionRequest, resp *function.DefinitionResponse) {
	resp.Definition = p.definition
}

// Run implements function.Function.
func (p *pure) Run(ctx context.Context, req function.RunRequest, resp *function.RunResponse) {
	run := reflect.ValueOf(p.run)
	arguments, targets := make([]reflect.Value, run.Type().NumIn()), make([]any, run.Type().NumIn())
	for i := range arguments {
		target := reflect.New(run.Type().In(i))
		arguments[i], targets[i] = target.Elem(), target.Interface()
	}
	if resp.Error = req.Arguments.Get(ctx, targets...); resp.Error != nil {
		return
	}
	out := run.Call(arguments)
	if resp.Error, _ = out[1].Interface().(*function.FuncError); resp.Error == nil {
		resp.Error = resp.Result.Set(ctx, out[0].Interface())
	}
}

// argumentError returns an error that the CLI shows at an argument, counted from 0.
func argumentError(argument int64, err error) *function.FuncError {
	return function.NewArgumentFuncError(argument, err.Error())
}

// stringList converts a list argument, and rejects null elements.
func stringList(argument int64, given []*string) ([]string, *function.FuncError) {
	out := make([]string, len(given))
	for i, element := range given {
		if element == nil {
			return nil, argumentError(argument, fmt.Errorf("the element %d of the list, counted from 0, is null", i))
		}
		out[i] = *element
	}
	return out, nil
}

func text(name, description string) function.Parameter {
	return function.StringParameter{Name: name, MarkdownDescription: description}
}
