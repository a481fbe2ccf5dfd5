package source

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/discovery"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/graph"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/match"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/fakeaws"
)

func TestAssumedArgumentOfANestedBlockHasItsPath(t *testing.T) {
	t.Parallel()
	users := []any{map[string]any{"name": "a", "password": "secret", "admin": true, "tags": map[string]any{"key": "value"}, "note": ""}}
	if got := strings.Join(textPaths("user", users, true), " "); got != "user.name user.password user.tags" {
		t.Errorf("got %q", got)
	}
}

func TestOnlyChildrenOfTheSameParentAreCompared(t *testing.T) {
	inGroup := func(id string) tfvalue.Object { return tfvalue.Object{"group": tfvalue.EncodeString(id)} }
	var all []*discovery.Resource
	for n := range 100 {
		all = append(all, &discovery.Resource{State: inGroup(fmt.Sprintf("sg-%08x", n/2))})
	}
	for _, c := range []struct {
		group, ignored string
		want           []*discovery.Resource
	}{{"sg-00000003", "", all[6:8]}, {"sg-00000003", "group", all}, {"its-name", "", all}} {
		i := &graph.Instance{Known: inGroup(c.group), Resource: &configuration.Resource{Ignored: []string{c.ignored}}}
		if got := newUnaddressed(all).possibleFor(i); !slices.Equal(got, c.want) {
			t.Errorf("%s, ignoring %q: got %d candidates, want %d", c.group, c.ignored, len(got), len(c.want))
		}
	}
}

// namelessListing is a source whose listing shows no names. The resources are named by their numbers, and the first cannot be
// read if there is a failure.
type namelessListing struct {
	Source
	size, reads int
	failure     error
}

func (s *namelessListing) list(context.Context, *graph.Instance) (*match.Listing, error) {
	listing := &match.Listing{IsComplete: true}
	for n := range s.size {
		listing.All = append(listing.All, &match.Listed{Name: fmt.Sprint(n)})
	}
	return listing, nil
}

func (s *namelessListing) readListed(_ context.Context, _ *graph.Instance, l *match.Listed) (*graph.Found, error) {
	if s.reads++; l.Name == "0" && s.failure != nil {
		return nil, s.failure
	}
	return &graph.Found{Resource: &discovery.Resource{State: tfvalue.Object{"name": tfvalue.EncodeString(l.Name)}}}, nil
}

func TestUniqueNameIsSoughtInAListingWithoutNames(t *testing.T) {
	for _, tt := range []struct {
		name    string
		listing namelessListing
		want    error
	}{
		{"1", namelessListing{size: 3, failure: fakeaws.ErrDenied}, nil},
		{"0", namelessListing{size: 3, failure: fakeaws.ErrDenied}, fakeaws.ErrDenied},
		{fmt.Sprint(match.MaxReads), namelessListing{size: match.MaxReads + 1}, errOpen},
	} {
		i := &graph.Instance{Request: &graph.Request{Provider: &tt.listing}, Known: tfvalue.Object{"name": tfvalue.EncodeString(tt.name)}}
		f, err := findUnique(t.Context(), i, [][]string{{"name"}}, func(*graph.Found) bool { return true })
		if !errors.Is(err, tt.want) || (f != nil) != (err == nil) || tt.listing.reads > match.MaxReads {
			t.Errorf("%s: got %v, %v after %d reads, want the error %v", tt.name, f, err, tt.listing.reads, tt.want)
		}
	}
}

func TestOnlyAListingThatWasNotDeniedIsFatal(t *testing.T) {
	const denied = "StatusCode: 403, RequestID: r, api error AccessDenied: not authorized"
	for err, want := range map[error]bool{
		errors.New("StatusCode: 503, RequestID: r, api error Unavailable: later"): true,
		&awsclient.ConfigError{Summary: "Role cannot be assumed", Cause: denied}:  true,
		errors.New(denied): false,
	} {
		if IsFatal(listingError{err}) != want || IsFatal(err) {
			t.Errorf("%v: want only its listing to be fatal: %t", err, want)
		}
	}
}
