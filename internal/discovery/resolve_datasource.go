package discovery

import (
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/vmihailenco/msgpack/v5"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awstypes"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream/tfplugin5"
)

// dataSourceIDs asks a data source for the import IDs that AWS assigned.
func (r *Resolver) dataSourceIDs(ctx context.Context, q Query, source *awstypes.DataSource) ([]string, error) {
	all, err := r.Provider.Schemas.Load()
	if err != nil {
		return nil, err
	}
	if all.DataSourceSchemas[source.Name] == nil && source.Earlier != nil {
		source = source.Earlier
	}
	block, arguments := all.DataSourceSchemas[source.Name].GetBlock(), q.Arguments()
	if block == nil {
		return nil, fmt.Errorf("the installed provider has no data source %s", source.Name)
	}
	text, missing := awstypes.Expand(source.Arguments, func(name string) (string, bool) {
		value, known := arguments.IDPart(name)
		quoted, _ := json.Marshal(value) // a string can always be encoded
		return string(quoted[1 : len(quoted)-1]), known
	})
	if missing != "" {
		return nil, fmt.Errorf("its arguments do not identify it without %s", missing)
	}
	var given map[string]any
	if err := json.Unmarshal([]byte(text), &given); err != nil {
		return nil, fmt.Errorf("the arguments for the data source %s: %w", source.Name, err)
	}
	result, err := shared(ctx, r, q, source.Name+text, func() (tfvalue.Object, error) {
		return r.readDataSource(ctx, q, source.Name, encodeBlock(q.Region, block, given))
	})
	if result == nil {
		return nil, err
	}
	candidates := selectResults(source, result, arguments)
	if source.Names != "" {
		if candidates, err = selectByName(q, candidates, tfvalue.AsStrings(result[source.Names])); err != nil {
			return nil, err
		}
	}
	var ids []string
	for _, candidate := range candidates {
		id := fillID(source.ImportID, candidate)
		// EFS puts the id of a mount target in parentheses, at the end of its network interface's description.
		ids = append(ids, strings.TrimSuffix(id[strings.LastIndexByte(id, '(')+1:], ")"))
	}
	return tfvalue.Distinct(ids), nil
}

// selectResults returns a data source's result once for each element that its row selects.
func selectResults(source *awstypes.DataSource, result, arguments tfvalue.Object) []tfvalue.Object {
	if source.ForEach == "" {
		return []tfvalue.Object{result}
	}
	var out []tfvalue.Object
	for _, element := range tfvalue.AsList(result[source.ForEach]) {
		candidate, selected := maps.Clone(result), true
		candidate[source.ForEach] = element
		for name, argument := range source.Where {
			value, _ := candidate.IDPart(name)
			selected = selected && value == arguments.GetString(argument)
		}
		for name, wanted := range source.Having {
			list := tfvalue.AsObject(element)[name]
			selected = selected && slices.Contains(tfvalue.AsStrings(list), wanted)
		}
		if selected {
			out = append(out, candidate)
		}
	}
	return out
}

// encodeBlock returns the configuration of a block that sets only the given arguments and nested blocks.
func encodeBlock(region string, b *tfplugin5.Schema_Block, given map[string]any) tfvalue.Object {
	config := upstream.EmptyConfig(b)
	if _, ok := config["region"]; ok {
		config["region"] = tfvalue.EncodeString(region)
	}
	for name, v := range given {
		config[name], _ = msgpack.Marshal(v) // every JSON value can be encoded
	}
	for _, nested := range b.GetBlockTypes() {
		if blocks, ok := given[nested.TypeName].([]any); ok {
			var encoded [][]byte
			for _, block := range blocks {
				arguments, _ := block.(map[string]any)
				encoded = append(encoded, encodeBlock("", nested.Block, arguments).Encode())
			}
			config[nested.TypeName] = tfvalue.EncodeList(encoded...)
		}
	}
	return config
}
