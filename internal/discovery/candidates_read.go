package discovery

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/aws/aws-sdk-go-v2/aws/arn"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awstypes"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/imports"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream"
)

// ReadCandidate reads a result of Candidates, once. It returns nil if the resource is deleted. Callers share the result
// and must not modify it.
func (r *Resolver) ReadCandidate(ctx context.Context, q Query, c *Candidate) (*Resource, error) {
	if c.importID == "" {
		return r.readARN(ctx, q, c.Name)
	}
	f, err := r.readOnce(ctx, q, c.importID)
	if f == nil && err == nil && r.Describe(q.Type).HidesDenial {
		err = fmt.Errorf("%s is listed, but hashicorp/aws reports a denied read of its type as absence: %w", c.Name, ErrMayBeDeleted)
	}
	return f, err
}

// readOnce reads a resource by an import ID that is known to be right.
func (r *Resolver) readOnce(ctx context.Context, q Query, id string) (*Resource, error) {
	q.ProbablyNew = nil
	return remember(ctx, r, q, "read "+id+r.readVariant(q), func() (*Resource, error) {
		if !r.Describe(q.Type).LacksImport() {
			return r.ReadFirst(ctx, q, id)
		}
		if q.Planned == nil {
			q.Planned = upstream.EmptyConfig(r.Provider.Schemas.Block(q.Type))
		}
		f, err := r.ReadSeeded(ctx, q, id)
		if err != nil {
			return nil, fmt.Errorf("reading %s: %w", id, err)
		} else if f == nil || q.Type != "aws_default_route_table" {
			return f, nil
		}
		// Its import takes the ID of the VPC, and finds the table that is the main one now.
		imported, err := r.Import(ctx, q.Type, f.State.GetString("vpc_id"), q.Region)
		if f.IsSame(imported) {
			return imported, nil
		} else if HidesResource(err) {
			return nil, err
		}
		return f, nil
	})
}

// readVariant returns what the result of a read depends on, besides the resource.
func (r *Resolver) readVariant(q Query) string {
	if r.Describe(q.Type).LacksImport() {
		return "\x00" + string(q.Planned.Encode())
	}
	var writeOnly []string
	for name, v := range q.Config {
		if strings.HasSuffix(name, "_wo") && !tfvalue.IsNull(v) {
			writeOnly = append(writeOnly, name)
		}
	}
	slices.Sort(writeOnly)
	return "\x00" + strings.Join(writeOnly, " ")
}

// readARN reads the resource that has an ARN. If its import ID has to be guessed or needs arguments, the read may find
// another resource, which is an error.
func (r *Resolver) readARN(ctx context.Context, q Query, name string) (*Resource, error) {
	id, err := ImportID(q.Type, name, "", nil)
	if row := r.Describe(q.Type); row.LacksImport() && imports.OfEC2(q.Type) {
		id, err = lastPart(name), nil
	} else if row.RejectsImport {
		return r.readARNWithoutImport(ctx, q, name)
	}
	if err == nil {
		return r.ReadCandidate(ctx, q, &Candidate{Name: name, importID: id})
	}
	named, _ := r.NamedID(q)
	completed := completedID(q, name)
	key := strings.Join([]string{"ARN", name, named, completed, imports.Listed(q.Type, name, q.Config.IDPart).ID}, "\x00")
	return remember(ctx, r, q, key+r.readVariant(q), func() (f *Resource, err error) {
		if completed != "" {
			f, err = r.readOnce(ctx, q, completed)
		}
		if f == nil && err == nil {
			f, err = r.ReadListed(ctx, q, name)
		}
		if f != nil && f.ARN != "" && !strings.EqualFold(f.ARN, name) {
			return nil, fmt.Errorf("reading %s found %s instead: %w", name, f.ARN, ErrImportID)
		}
		return f, err
	})
}

// readARNWithoutImport is readARN for a type that rejects import. Its id is the end of the ARN, or else its name.
func (r *Resolver) readARNWithoutImport(ctx context.Context, q Query, name string) (*Resource, error) {
	for _, id := range tfvalue.Distinct([]string{lastPart(name), q.Config.GetString("name")}) {
		f, err := r.readOnce(ctx, q, id)
		if HidesResource(err) {
			return nil, err
		} else if f != nil && strings.EqualFold(f.ARN, name) {
			return f, nil
		}
	}
	return nil, fmt.Errorf("%s is listed, but %w: %w", name, ErrImportID, ErrMayBeDeleted)
}

// completedID fills an import ID that needs both a part of the ARN and arguments. It returns "" if it cannot.
func completedID(q Query, name string) string {
	a, _ := arn.Parse(name) // a zero ARN has no format
	for _, format := range awstypes.Of(q.Type).ARNs {
		if parts := format.Match(a); parts != nil {
			return awstypes.Fill(format.ImportID, awstypes.WithParts(a, func(name string) (string, bool) {
				if parts[name] != "" {
					return parts[name], true
				}
				return q.Config.IDPart(name)
			}))
		}
	}
	return ""
}
