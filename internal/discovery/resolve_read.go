package discovery

import (
	"context"
	"errors"
	"fmt"
	"regexp"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/imports"
	"github.com/tofu-estate/terraform-provider-estate/internal/upstream"
	"github.com/tofu-estate/terraform-provider-estate/internal/upstream/tfplugin5"
)

// A read through the provider has three results: the resource, nil if it does not exist, and an error if that cannot
// be told.

// hashicorp/aws reports absence from imports and data sources as an error, and the protocol carries only its text.
var (
	notFoundText = regexp.MustCompile(`(?i)no matching|couldn't find|could not find|cannot find|not ?found|NoSuch|NonExistent|` +
		`does ?not ?exist|empty result|no results|no \S+ (\S+ ){0,4}(found|matched)`)
	deniedText = regexp.MustCompile(`(?i)AccessDenied|UnauthorizedOperation|not authorized|AuthorizationError|StatusCode: 403`)
	failedText = regexp.MustCompile(`(?i)StatusCode: (5\d\d|429|0),|Throttl|deserialization failed`)
)

// IsDenied reports whether an error message says that access was denied.
func IsDenied(message string) bool { return deniedText.MatchString(message) }

// IsOutage reports whether an error message says that a call failed on the server or on the way.
func IsOutage(message string) bool { return failedText.MatchString(message) }

// unlessNotFound returns nil for the provider's report that nothing exists, and any other error unchanged.
func unlessNotFound(err error) error {
	if d, ok := errors.AsType[upstream.DiagnosticError](err); ok {
		if message := d.Error(); notFoundText.MatchString(message) && !IsDenied(message) && !IsOutage(message) {
			return nil
		}
	}
	return err
}

// Refresh reads a resource from an earlier state of it.
func (r *Resolver) Refresh(ctx context.Context, typeName string, from *Resource) (*Resource, error) {
	in := &tfplugin5.ReadResource_Request{
		TypeName: typeName, CurrentState: from.State.DynamicValue(), Private: from.Private, CurrentIdentity: from.Identity,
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
	return timed(ctx, Query{}, func(ctx context.Context) (*Resource, error) { return r.importOnce(ctx, typeName, id, region) })
}

func (r *Resolver) importOnce(ctx context.Context, typeName, id, region string) (*Resource, error) {
	in, err := r.importRequest(ctx, typeName, id, region)
	if err != nil {
		return nil, err
	}
	out := &tfplugin5.ImportResourceState_Response{}
	if err := r.Provider.Do(ctx, "ImportResourceState", in, out); err != nil {
		return nil, unlessNotFound(err)
	}
	for _, imported := range out.ImportedResources {
		if imported.TypeName == typeName {
			stub := upstream.ObjectOf(imported.State)
			f, err := r.Refresh(ctx, typeName, &Resource{
				ImportID: id, State: stub, Private: imported.Private, Identity: imported.Identity,
			})
			if f != nil {
				for name, v := range stub {
					if !upstream.IsNull(v) {
						f.preset = append(f.preset, name)
					}
				}
			}
			return f, err
		}
	}
	return nil, errors.New("the import returned no resource of the type")
}

// ReadSeeded reads a resource that cannot be imported, from its planned values and its id.
func (r *Resolver) ReadSeeded(ctx context.Context, q Query, id string) (*Resource, error) {
	seed, err := r.Provider.Schemas.Combine(q.Type, q.Planned, upstream.EmptyConfig(r.Provider.Schemas.Block(q.Type)),
		upstream.ResolveUnknowns)
	if err != nil {
		return nil, err
	}
	if _, ok := seed["id"]; ok {
		seed["id"] = upstream.EncodeString(id)
	}
	return timed(ctx, q, func(ctx context.Context) (*Resource, error) {
		return r.Refresh(ctx, q.Type, &Resource{ImportID: id, Seeded: true, State: seed})
	})
}

// ReadFirst returns the resource of the first import ID that leads to one.
func (r *Resolver) ReadFirst(ctx context.Context, q Query, ids ...string) (*Resource, error) {
	var failure error
	absent := false
	for _, id := range upstream.Distinct(ids) {
		var f *Resource
		var err error
		if r.Describe(q.Type).NoImport && q.Planned != nil {
			f, err = r.ReadSeeded(ctx, q, id)
		} else {
			f, err = timed(ctx, q, func(ctx context.Context) (*Resource, error) { return r.importOnce(ctx, q.Type, id, q.Region) })
		}
		switch {
		case f != nil:
			return f, nil
		case err == nil:
			absent = true
		case failure == nil, !hidesResource(failure) && hidesResource(err):
			failure = fmt.Errorf("reading %s: %w", id, err)
		}
	}
	if absent && (failure == nil || !hidesResource(failure)) {
		return nil, nil // the IDs that failed were wrong guesses
	}
	return nil, failure
}

// hidesResource reports whether a read would have failed in this way with a correct ID too.
func hidesResource(err error) bool {
	return IsDenied(err.Error()) || IsOutage(err.Error()) || errors.Is(err, ErrTimeout)
}

// ReadListed reads a resource by the ARN or EC2 id under which it is listed.
func (r *Resolver) ReadListed(ctx context.Context, q Query, name string) (*Resource, error) {
	q.ProbablyNew = nil
	ids := importIDs(q.Type, name, q.Config)
	if _, err := imports.Of(q.Type, name); err != nil { // the import ID may need arguments
		named, _ := r.NamedID(q)
		ids = append(ids, named)
	}
	if !imports.Known(q.Type) {
		s, _ := r.Schema(ctx, q.Type) // without it, the usual forms of an ID are tried
		ids = append([]string{identityID(s, name, q.Config)}, ids...)
	}
	f, err := r.ReadFirst(ctx, q, ids...)
	if err != nil && q.Planned != nil {
		seeded, _ := r.ReadSeeded(ctx, q, name[strings.LastIndexAny(name, "/:")+1:])
		if seeded != nil && seeded.Binding() != "" {
			return seeded, nil
		}
	}
	return f, err
}

// readDataSource returns the result of a data source, and nil if it matches nothing.
func (r *Resolver) readDataSource(ctx context.Context, q Query, source string, config upstream.Object) (upstream.Object, error) {
	result, err := timed(ctx, q, func(ctx context.Context) (upstream.Object, error) {
		return r.Provider.ReadDataSource(ctx, source, config)
	})
	return result, unlessNotFound(err)
}
