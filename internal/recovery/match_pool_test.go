package recovery

import (
	"context"
	"errors"
	"fmt"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/discovery"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/fakeaws"
)

// namelessListing is a searcher whose listing shows no names. The resources are named by their numbers, and the first cannot
// be read if there is a failure.
type namelessListing struct {
	searcher
	size, reads int
	failure     error
}

func (s *namelessListing) pool(context.Context, *instance) (*pool, error) {
	p := &pool{isComplete: true}
	for n := range s.size {
		p.options = append(p.options, &option{listed: lazyScalars(nil), read: func(context.Context, *instance) (*found, error) {
			if s.reads++; n == 0 && s.failure != nil {
				return nil, s.failure
			}
			return &found{Resource: &discovery.Resource{State: tfvalue.Object{"name": tfvalue.EncodeString(fmt.Sprint(n))}}}, nil
		}})
	}
	return p, nil
}

func TestUniqueNameIsSoughtInAListingWithoutNames(t *testing.T) {
	for _, tt := range []struct {
		name    string
		listing namelessListing
		want    error
	}{
		{"1", namelessListing{size: 3, failure: fakeaws.ErrDenied}, nil},
		{"0", namelessListing{size: 3, failure: fakeaws.ErrDenied}, fakeaws.ErrDenied},
		{fmt.Sprint(maxCompared), namelessListing{size: maxCompared + 1}, errOpen},
	} {
		i := &instance{}
		i.request, i.trusted = &request{session: &tt.listing}, tfvalue.Object{"name": tfvalue.EncodeString(tt.name)}
		f, err := findUnique(t.Context(), i, [][]string{{"name"}}, func(*found) bool { return true })
		if !errors.Is(err, tt.want) || (f != nil) != (err == nil) || tt.listing.reads > maxCompared {
			t.Errorf("%s: got %v, %v after %d reads, want the error %v", tt.name, f, err, tt.listing.reads, tt.want)
		}
	}
}
