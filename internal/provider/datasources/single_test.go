package datasources

import (
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/discovery"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
)

func TestResolveAnAddress(t *testing.T) {
	address, err := markers.Parse("estate_vpc.a")
	if err != nil {
		t.Fatal(err)
	}
	match, other := seen("estate_vpc", "vpc-1", "aws_vpc.a"), seen("estate_vpc", "vpc-2", "aws_vpc.b")
	deleted := seen("estate_vpc", "vpc-3", "aws_vpc.a", func(s *listedResource) { s.gone = stale })
	for name, test := range map[string]struct {
		seen    []*listedResource
		failed  bool
		want    discovery.Status
		matches int
	}{
		"one":            {[]*listedResource{match, other, deleted}, false, discovery.Found, 1},
		"none":           {[]*listedResource{other, deleted}, false, discovery.Absent, 0},
		"two":            {[]*listedResource{match, seen("estate_vpc", "vpc-4", "estate_vpc.a")}, false, discovery.Unknown, 2},
		"listing failed": {nil, true, discovery.Unknown, 0},
		"no address tag": {[]*listedResource{withoutAddressTag()}, false, discovery.Unknown, 0},
	} {
		if got, found := resolve(address, []string{"prod"}, test.seen, test.failed); got.Status != test.want || len(found) != test.matches {
			t.Errorf("%s: got %s (%v) with %v", name, got.Status, got.Reason, found)
		}
	}
}

func withoutAddressTag() *listedResource {
	s := seen("estate_vpc", "vpc-9", "")
	s.Tags = map[string]string{markers.EstateKey: "prod", markers.BindingKey: markers.NewBinding("s3/default/1")}
	s.Marker = markers.Observe(s.Tags, false)
	return s
}

// Configurations use the addresses of marked resources as map keys, where null is an error.
func TestMarkedImpliesAnAddress(t *testing.T) {
	if o := withoutAddressTag().model(home); o.Status != "malformed" || o.Problem.IsNull() {
		t.Errorf("got %+v", o)
	}
}
