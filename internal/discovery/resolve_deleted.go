package discovery

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/aws/aws-sdk-go-v2/aws/arn"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/imports"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
)

// This file reads listed resources. AWS lists deleted resources for hours, so a read that finds nothing usually means
// deletion. But it also finds nothing if the import ID is wrong, or if the provider hides a failure.

var (
	// ErrMayBeDeleted means that a listed resource was not found by a read that does not prove its deletion.
	ErrMayBeDeleted = errors.New("a read found nothing, so it is either deleted or unreadable")
	// ErrImportID means that no import ID that was tried for a listed resource is known to be the right one.
	ErrImportID = errors.New("the import ID of its type is not known")

	errHiddenFailure = errors.New("it exists, but hashicorp/aws cannot read it and gives no reason, as after a denial")
)

// ReadListed reads a resource by the ARN or EC2 id under which it is listed. It returns nil only for a deleted resource.
func (r *Resolver) ReadListed(ctx context.Context, q Query, name string) (*Resource, error) {
	q.ProbablyNew = nil
	ids, certain := r.listedIDs(ctx, q, name)
	if c := imports.Listed(q.Type, name, q.Config.IDPart); c.ID != "" && slices.Contains(ids, c.ID) && (c.FromARN || c.Evident) {
		ids = append([]string{c.ID}, ids...)
	} else if f, err := r.readByListedID(ctx, q, name, c); f != nil || err != nil {
		return f, err
	}
	f, empty, err := r.readEach(ctx, q, ids)
	if f != nil {
		return f, nil
	}
	wrongGuesses := len(empty) > 0 && !HidesResource(err)
	if wrongGuesses && slices.Contains(empty, certain) {
		return nil, r.confirmDeleted(ctx, q, name, certain)
	}
	if (err != nil || certain == "") && q.Planned != nil {
		seeded, _ := r.ReadSeeded(ctx, q, name[strings.LastIndexAny(name, "/:")+1:])
		if seeded != nil && seeded.Binding() != "" {
			return seeded, nil
		}
	}
	switch {
	case certain != "", HidesResource(err):
		return nil, err
	case wrongGuesses:
		return nil, fmt.Errorf("%s is listed, but %w: %w", name, ErrImportID, ErrMayBeDeleted)
	}
	return nil, fmt.Errorf("%w: %w", ErrImportID, err)
}

// readByListedID returns the listed resource if the type table's ID leads to it. The arguments in that ID may have changed
// since the resource was created, so it means nothing if the read finds none, or another.
func (r *Resolver) readByListedID(ctx context.Context, q Query, name string, c imports.Candidate) (*Resource, error) {
	f, err := r.ReadFirst(ctx, q, c.ID)
	switch {
	case f != nil && (c.FromARN || strings.EqualFold(f.ARN, name)):
		return f, nil
	case HidesResource(err):
		return nil, err
	}
	return nil, nil
}

// listedIDs returns the import IDs to try for a listed resource. certain is the one that is known to have the right
// form, or "".
func (r *Resolver) listedIDs(ctx context.Context, q Query, name string) (ids []string, certain string) {
	ids = importIDs(q.Type, name, q.Config)
	certain, err := imports.Of(q.Type, name)
	if err != nil { // the import ID may need arguments
		certain, _ = r.NamedID(q)
		ids = append(ids, certain)
	}
	if !imports.Known(q.Type) {
		s, _ := r.Schema(ctx, q.Type) // without it, the usual forms of an ID are tried
		id := identityID(s, name, q.Config)
		if ids = append([]string{id}, ids...); id == name {
			certain = id
		}
	}
	if certain == "" && !arn.IsARN(name) {
		certain = name
	}
	return ids, certain
}

// confirmDeleted returns nil if an empty read by the right import ID proves that a listed resource is deleted. An ID from
// the configuration may have changed since the resource was created, so it counts only if the listed name repeats it.
func (r *Resolver) confirmDeleted(ctx context.Context, q Query, name, id string) error {
	if _, err := imports.Of(q.Type, name); err != nil && !imports.Repeats(name, id) {
		return fmt.Errorf("%s is listed, and may have another name than the configured ID %q: %w", name, id, ErrMayBeDeleted)
	}
	row := r.Describe(q.Type)
	if !row.HidesDenial {
		return nil
	}
	err := r.confirmAbsent(ctx, q, id)
	if err == nil && row.Search != "" || errors.Is(err, errHiddenFailure) {
		return err
	}
	return fmt.Errorf("%s is listed, but hashicorp/aws reports a denied read of its type as absence: %w", name, ErrMayBeDeleted)
}

// isDead reports whether a resource that hashicorp/aws has read has failed for good, or is being deleted. With such a resource in the
// state, no plan would create a working one.
func (r *Resolver) isDead(ctx context.Context, q Query, f *Resource) (bool, error) {
	row := r.Describe(q.Type)
	for attribute, values := range row.DeadIf {
		if slices.ContainsFunc(values, func(value string) bool { return strings.EqualFold(value, f.State.GetString(attribute)) }) {
			return true, nil
		}
	}
	if !row.HidesDeath {
		return false, nil
	}
	return r.Source.IsDead(ctx, q.Type, q.Region, f.ID())
}

// ConfirmGone returns an error if a resource that a refresh did not find exists all the same. If the service cannot be
// asked, the provider's result stands, so that a role without that permission can still plan a deleted resource again.
func (r *Resolver) ConfirmGone(ctx context.Context, typeName string, stored tfvalue.Object) error {
	if !r.Describe(typeName).HidesDenial {
		return nil
	}
	if err := r.confirmAbsent(ctx, Query{Type: typeName, Region: r.RegionOf(stored)}, stored.ID()); errors.Is(err, errHiddenFailure) {
		return err
	}
	return nil
}

// confirmAbsent asks the service for a name that the provider did not find, if the provider may have hidden a denial.
func (r *Resolver) confirmAbsent(ctx context.Context, q Query, id string) error {
	if !r.Describe(q.Type).HidesDenial || q.ProbablyNew != nil && q.ProbablyNew() {
		return nil
	}
	ids, err := r.Source.Search(ctx, q.Type, q.Region, func(argument string) (string, bool) {
		if slices.Contains(NamingArguments(q.Type), argument) {
			return id, true
		}
		return "", true
	})
	switch {
	case slices.Contains(ids, id):
		return fmt.Errorf("reading %s: %w", id, errHiddenFailure)
	case errors.Is(err, ErrUnsupported):
		return nil
	}
	return err
}
