package engine

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/hashicorp/terraform-plugin-go/tfprotov6"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/lib/memo"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/diagnostics"
)

// CandidatesRequest describes the instance whose candidates are wanted.
type CandidatesRequest struct {
	// Region is "" for the provider's.
	Region string
	// Argument returns a configured string argument of the instance, or "" if it is not set or not known. Optional.
	Argument func(name string) string
}

// Candidate is a resource that an instance may be.
type Candidate struct {
	// ID is what Restore takes after "id=". It has no region.
	ID string
	// State has what the listing shows. Other attributes are null.
	State *tfprotov6.DynamicValue
	// IsDefault is set if AWS made the resource by itself.
	IsDefault bool
}

// candidateListing is a listing with the canonical name of each resource, which is "" if the type has no names.
type candidateListing struct {
	all    []Candidate
	names  []string
	byName map[string][]Candidate
}

// Candidates implements Type.
func (k *kind) Candidates(ctx context.Context, w *Walk, req CandidatesRequest) ([]Candidate, error) {
	r := &managedResource{kind: k, walk: w}
	about := diagnostics.Subject{Type: r.fullName()}
	if !r.Tagged() {
		return nil, fmt.Errorf("%s is identified by its arguments, and has no candidates", r.fullName())
	}
	if d := r.needSession(about); d != nil {
		return nil, &importError{diagnostic: d}
	}
	argument := func(name string) string {
		if req.Argument == nil || r.Attrs[name] == nil {
			return ""
		}
		return req.Argument(name)
	}
	s, vpc := r.session(req.Region), argument("vpc_id")
	if _, canMove := r.updateOf("vpc_id"); canMove || r.Search == nil {
		vpc = ""
	}
	key := strings.Join([]string{r.fullName(), r.regionOf(s), vpc}, " ")
	listing, err := memo.GetContext(ctx, &w.candidates, key, func() (*candidateListing, error) {
		return r.listCandidates(logContext(ctx, about), s, vpc)
	})
	if err != nil {
		return nil, &importError{callFailed(about, "listing", err), ErrListing}
	}
	name, prefix := argument(r.nameAttribute()), strings.ToLower(argument(r.nameAttribute()+"_prefix"))
	switch {
	case name != "":
		return listing.byName[canonicalName(name)], nil
	case prefix == "":
		return listing.all, nil
	}
	return memo.Value(&w.candidates, key+" "+prefix, func() (out []Candidate) {
		for i, name := range listing.names {
			if strings.HasPrefix(name, prefix) {
				out = append(out, listing.all[i])
			}
		}
		return out
	}), nil
}

func (k *kind) nameAttribute() string {
	if k.keyIsConfigured() {
		return k.Identity[0].Attr
	}
	return "name"
}

// canonicalName ignores the case and the final dot, as IAM, EC2 and Route 53 do. Elsewhere that only adds candidates.
func canonicalName(name string) string { return strings.ToLower(strings.TrimSuffix(name, ".")) }

func (r *managedResource) listCandidates(ctx context.Context, s *awsclient.Session, vpc string) (*candidateListing, error) {
	var found []live
	var err error
	if vpc == "" {
		found, err = awsclient.All(r.List(ctx, s, markers.Filter{}))
	} else {
		found, err = awsclient.All(r.Search(ctx, s, []Filter{{Name: "vpc-id", Values: []string{vpc}}}))
	}
	if err != nil {
		return nil, err
	}
	out, t, empty := &candidateListing{byName: map[string][]Candidate{}}, r.schema.Type().TerraformType(ctx), r.decodeAttributes(nil)
	for _, l := range slices.DeleteFunc(found, func(l live) bool { return l.State == Gone || foreign(&l, s) }) {
		state := r.refreshed(ctx, empty, s, &l, false)
		if r.keyIsConfigured() {
			state[r.nameAttribute()] = str(l.Key[0]) // a partial model may lack it
		}
		if l.Tags == nil {
			state[attrTags], state[attrTagsAll] = empty[attrTags], empty[attrTagsAll]
		}
		encoded, err := tfprotov6.NewDynamicValue(t, state.value(t))
		if err != nil {
			return nil, fmt.Errorf("encoding %s: %w", r.idOf(l.Key), err)
		}
		c, name := Candidate{ID: r.idOf(l.Key), State: &encoded, IsDefault: l.CreatedByAWS}, canonicalName(text(state[r.nameAttribute()]))
		out.all, out.names, out.byName[name] = append(out.all, c), append(out.names, name), append(out.byName[name], c)
	}
	return out, nil
}
