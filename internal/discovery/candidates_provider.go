package discovery

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/aws/aws-sdk-go-v2/aws/arn"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awstypes"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/lib/bounded"
)

// This file lists candidates through the data sources and list resources of hashicorp/aws.

// fromUniqueKey asks the type's own data source for the one resource that can have the values of a unique key.
func (r *Resolver) fromUniqueKey(ctx context.Context, q Query) (*Candidates, error) {
	row := r.Describe(q.Type)
	all, _ := r.Provider.Schemas.Load() // Candidates has loaded them
	block, reason := all.DataSourceSchemas[row.Name].GetBlock(), ErrUnsupported
	accepted := argumentsOf(block)
	for _, key := range row.Unique {
		config, usable := encodeBlock(q.Region, block, nil), len(key) > 0
		for name, required := range accepted {
			usable = usable && (!required || slices.Contains(key, name))
		}
		for _, name := range key {
			value, known := q.Config.IDPart(name)
			_, isArgument := accepted[name]
			if usable = usable && isArgument && (value != "" || !known); usable {
				config[name] = q.Config[name]
			}
		}
		if !usable {
			continue
		} else if unknown := config.UnknownAttributes(); len(unknown) > 0 {
			reason = fmt.Errorf("%w: %s", ErrUnknownArgument, unknown[0])
			continue
		}
		return remember(ctx, r, q, "unique "+string(config.Encode()), func() (*Candidates, error) {
			result, err := r.readDataSource(ctx, q, row.Name, config)
			if err != nil {
				return nil, fmt.Errorf("reading the data source %s: %w", row.Name, err)
			} else if result == nil {
				return &Candidates{Complete: true}, nil
			}
			item := Item{ARN: result.GetString("arn"), Attributes: map[string]string{}}
			if item.ARN == "" {
				item.ImportID = result.ID()
			}
			for _, name := range key {
				if value, _ := result.IDPart(name); value != "" {
					item.Attributes[name] = value
				}
			}
			return r.candidatesOf(q, []Item{item}, true), nil
		})
	}
	return nil, reason
}

// fromTable runs the first of the row's queries whose arguments are set.
func (r *Resolver) fromTable(ctx context.Context, q Query) (*Candidates, error) {
	all, _ := r.Provider.Schemas.Load() // Candidates has loaded them
	for _, source := range r.Describe(q.Type).Candidates {
		block := all.DataSourceSchemas[source.Name].GetBlock()
		if block == nil {
			continue
		}
		text, missing := awstypes.Expand(source.Arguments, func(name string) (string, bool) {
			value, known := q.Config.IDPart(name)
			quoted, _ := json.Marshal(value) // a string can always be encoded
			return string(quoted[1 : len(quoted)-1]), known
		})
		if _, known := q.Config.IDPart(missing); !known {
			return nil, fmt.Errorf("%w: %s", ErrUnknownArgument, missing)
		} else if missing != "" {
			continue
		}
		return remember(ctx, r, q, "table "+source.Name+text, func() (*Candidates, error) {
			var given map[string]any
			if err := json.Unmarshal([]byte(text), &given); err != nil {
				return nil, fmt.Errorf("the arguments for the data source %s: %w", source.Name, err)
			}
			// A data source returns all its results at once, so only its time can be limited.
			limit := bounded.Limit{Time: bounded.Pages().Time}
			result, err := bounded.Run(ctx, q.Type, limit, func(ctx context.Context) (tfvalue.Object, error) {
				return r.readDataSource(ctx, q, source.Name, encodeBlock(q.Region, block, given))
			})
			switch {
			case source.Partial && source.ForEach == "" && err != nil && !HidesResource(err):
				return nil, ErrUnsupported // it fails if several have the name, which another partial listing can show
			case err != nil:
				return nil, fmt.Errorf("reading the data source %s: %w", source.Name, err)
			case result == nil:
				return &Candidates{Complete: !source.Partial}, nil
			}
			return r.candidatesOf(q, itemsOfResult(source, result), !source.Partial), nil
		})
	}
	return nil, ErrUnsupported
}

func itemsOfResult(source *awstypes.Listing, result tfvalue.Object) (items []Item) {
	for _, one := range selectResults(&awstypes.DataSource{ForEach: source.ForEach}, result, nil) {
		item := Item{ARN: fillID(source.ARN, one), ImportID: fillID(source.ImportID, one), Attributes: map[string]string{}}
		for name, format := range source.Attributes {
			if value := fillID(format, one); value != "" {
				item.Attributes[name] = value
			}
		}
		if strings.Contains(item.ImportID, "://") { // the URL of a queue
			item.Attributes["name"] = lastPart(item.ImportID)
		}
		items = append(items, item)
	}
	return items
}

// fromArguments reads the resource whose listed_id consists of arguments. That ID is only tried, so the result is
// never complete.
func (r *Resolver) fromArguments(ctx context.Context, q Query) (*Candidates, error) {
	row := r.Describe(q.Type)
	if len(row.Unique) == 0 || row.ArgumentsInListedID() == nil {
		return nil, ErrUnsupported
	}
	values := r.values(row, q.Region, q.Config)
	format := row.ListedID
	if row.Version5ARN != "" && r.isVersion5() {
		format = row.Version5ARN
	}
	id, missing := awstypes.Expand(format, values)
	if _, known := values(missing); !known {
		return nil, fmt.Errorf("%w: %s", ErrUnknownArgument, missing)
	} else if missing != "" {
		return nil, ErrUnsupported
	}
	return remember(ctx, r, q, "arguments "+id, func() (*Candidates, error) {
		f, err := r.readOnce(ctx, q, id)
		if err != nil {
			return nil, err
		} else if f == nil {
			return &Candidates{}, nil
		}
		return &Candidates{All: []*Candidate{{Name: id, importID: id}}}, nil
	})
}

// fromCompleteList is fromListResource for the types whose list resource is known to be cheap and complete.
func (r *Resolver) fromCompleteList(ctx context.Context, q Query) (*Candidates, error) {
	if r.Describe(q.Type).ListResource != awstypes.Complete {
		return nil, ErrUnsupported
	}
	return r.fromListResource(ctx, q)
}

// fromListResource asks the type's list resource for identities, if its row allows that. Many list resources read each
// resource that they find, secrets included, and skip it without a diagnostic if that fails. Others skip default resources. So
// the result is complete only if the row says so.
func (r *Resolver) fromListResource(ctx context.Context, q Query) (*Candidates, error) {
	row := r.Describe(q.Type)
	s, err := r.Schema(ctx, row.Name)
	if err != nil {
		return nil, err
	} else if s.List == nil || s.Identity == nil || row.ListResource == "" {
		return nil, ErrUnsupported
	}
	all, _ := r.Provider.Schemas.Load() // Schema has loaded them
	config := encodeBlock(q.Region, all.ListResourceSchemas[row.Name].GetBlock(), nil)
	for _, name := range slices.Sorted(maps.Keys(s.List)) {
		switch value, known := q.Config.IDPart(name); {
		case !s.List[name]:
		case !known:
			return nil, fmt.Errorf("%w: %s", ErrUnknownArgument, name)
		case value == "":
			return nil, ErrUnsupported
		default:
			config[name] = q.Config[name]
		}
	}
	return remember(ctx, r, q, "list "+string(config.Encode()), func() (*Candidates, error) {
		identities, err := r.askListResource(ctx, row, config)
		if err != nil {
			return nil, err
		}
		items := make([]Item, len(identities))
		for i, listed := range identities {
			if items[i], err = itemOfIdentity(s, listed); err != nil {
				return nil, err
			}
			if len(items[i].Attributes) > 1 { // unlike an identity, an ID works in the import blocks of every CLI
				named, _ := r.NamedID(Query{Type: q.Type, Region: q.Region, Config: listed})
				items[i].ImportID = cmp.Or(named, items[i].ImportID)
			}
		}
		return r.candidatesOf(q, items, row.ListResource == awstypes.Complete), nil
	})
}

func itemOfIdentity(s awstypes.Schema, listed tfvalue.Object) (item Item, err error) {
	item.Attributes = map[string]string{}
	for name, required := range s.Identity {
		if value, _ := listed.IDPart(name); value != "" && !awstypes.IsScope(name, required) {
			item.Attributes[name], item.ImportID = value, value
		}
	}
	switch {
	case len(item.Attributes) != 1: // only an identity of one attribute is also an import ID
		item.ImportID, err = identityFrom(s, listed.IDPart)
	case arn.IsARN(item.ImportID) && !strings.Contains(item.ImportID, ","):
		item.ARN = item.ImportID
	}
	return item, err
}
