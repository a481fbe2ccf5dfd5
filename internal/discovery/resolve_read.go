package discovery

import (
	"context"
	"errors"
	"fmt"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream/tfplugin5"
)

// A read through the provider has three results: the resource, nil if it does not exist, and an error if that cannot
// be told.

// Refresh reads a resource from an earlier state of it.
func (r *Resolver) Refresh(ctx context.Context, typeName string, from *Resource) (*Resource, error) {
	in := &tfplugin5.ReadResource_Request{
		TypeName: typeName, CurrentState: upstream.DynamicValue(from.State), Private: from.Private, CurrentIdentity: from.Identity,
	}
	out := &tfplugin5.ReadResource_Response{}
	if err := r.Provider.Do(ctx, "ReadResource", in, out); err != nil {
		return nil, err
	}
	state := upstream.ObjectOf(out.NewState)
	if state == nil {
		return nil, nil
	}
	state.HideVolumeTags()
	stale := false
	if r.Correct != nil {
		state, stale = r.Correct(typeName, state)
	}
	return &Resource{
		ImportID: from.ImportID, ARN: state.GetString("arn"), Seeded: from.Seeded, Stale: stale,
		State: state, Private: out.Private, Identity: out.NewIdentity, Tags: state.OwnershipTags(),
	}, nil
}

// Import imports and refreshes a resource.
func (r *Resolver) Import(ctx context.Context, typeName, id, region string) (*Resource, error) {
	q := Query{Type: typeName, Region: region}
	f, err := r.importVerified(ctx, q, id)
	if f == nil && err == nil {
		if hidden := r.confirmAbsent(ctx, q, id); errors.Is(hidden, errHiddenFailure) {
			return nil, hidden
		}
	}
	return f, err
}

func (r *Resolver) importVerified(ctx context.Context, q Query, id string) (*Resource, error) {
	return r.verified(ctx, q, id, func(ctx context.Context) (*Resource, error) { return r.importOnce(ctx, q, id) })
}

func (r *Resolver) importOnce(ctx context.Context, q Query, id string) (*Resource, error) {
	in, err := r.importRequest(ctx, q.Type, id, q.Region)
	if err != nil {
		return nil, err
	}
	out := &tfplugin5.ImportResourceState_Response{}
	if err := r.Provider.Do(ctx, "ImportResourceState", in, out); err != nil {
		return nil, unlessNotFound(err, append(stringsOf(q.Config), id)...)
	}
	for _, imported := range out.ImportedResources {
		if imported.TypeName == q.Type {
			stub := upstream.ObjectOf(imported.State)
			markWriteOnly(stub, q.Config)
			f, err := r.Refresh(ctx, q.Type, &Resource{
				ImportID: id, State: stub, Private: imported.Private, Identity: imported.Identity,
			})
			if f != nil {
				for name, v := range stub {
					if !tfvalue.IsNull(v) {
						f.preset = append(f.preset, name)
					}
				}
			}
			return f, err
		}
	}
	return nil, errors.New("the import returned no resource of the type")
}

// markWriteOnly records in an imported state which write-only arguments the configuration sets. The provider then reads
// the resource as a refresh does, which for some types avoids asking for the secret.
func markWriteOnly(state, config tfvalue.Object) {
	for name, v := range config {
		if strings.HasSuffix(name, "_wo") && !tfvalue.IsNull(v) && state["has_"+name] != nil {
			state["has_"+name] = tfvalue.True
		}
	}
}

// stringsOf returns the known string attributes of a value.
func stringsOf(o tfvalue.Object) (out []string) {
	for name := range o {
		if s := o.GetString(name); s != "" {
			out = append(out, s)
		}
	}
	return out
}

// ReadSeeded reads a resource that cannot be imported, from its planned values and its id.
func (r *Resolver) ReadSeeded(ctx context.Context, q Query, id string) (*Resource, error) {
	seed, err := r.Provider.Schemas.Combine(q.Type, q.Planned, upstream.EmptyConfig(r.Provider.Schemas.Block(q.Type)),
		upstream.ResolveUnknowns)
	if err != nil {
		return nil, err
	}
	if _, ok := seed["id"]; ok {
		seed["id"] = tfvalue.EncodeString(id)
	}
	return r.verified(ctx, q, id, func(ctx context.Context) (*Resource, error) {
		return r.Refresh(ctx, q.Type, &Resource{ImportID: id, Seeded: true, State: seed})
	})
}

// ReadFirst returns the resource of the first import ID that leads to one. It returns nil only if no read failed.
func (r *Resolver) ReadFirst(ctx context.Context, q Query, ids ...string) (*Resource, error) {
	f, _, err := r.readEach(ctx, q, ids)
	return f, err
}

// readEach is ReadFirst that also returns the IDs with which the provider found nothing.
func (r *Resolver) readEach(ctx context.Context, q Query, ids []string) (f *Resource, empty []string, failure error) {
	for _, id := range tfvalue.Distinct(ids) {
		var err error
		if r.Describe(q.Type).NoImport && q.Planned != nil {
			f, err = r.ReadSeeded(ctx, q, id)
		} else {
			f, err = r.importVerified(ctx, q, id)
		}
		switch {
		case f != nil:
			return f, nil, nil
		case err == nil:
			empty = append(empty, id)
		case CredentialsFailed(err.Error()):
			return nil, nil, fmt.Errorf("reading %s: %w", id, err)
		case failure == nil, !HidesResource(failure) && HidesResource(err):
			failure = fmt.Errorf("reading %s: %w", id, err)
		}
	}
	return nil, empty, failure
}

// readDataSource returns the result of a data source, and nil if it matches nothing.
func (r *Resolver) readDataSource(ctx context.Context, q Query, source string, config tfvalue.Object) (tfvalue.Object, error) {
	result, err := timed(ctx, q, func(ctx context.Context) (tfvalue.Object, error) {
		return r.Provider.ReadDataSource(ctx, source, config)
	})
	return result, unlessNotFound(err, append(stringsOf(config), stringsOf(q.Config)...)...)
}
