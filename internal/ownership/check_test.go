package ownership

import (
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
)

func TestVerify(t *testing.T) {
	binding := markers.NewBinding("s3/default/1")
	tags := map[string]string{"tofu-estate": "shop", "tofu-address": "aws_vpc.a", "tofu-binding": binding}
	type result struct {
		onDelete                        markers.Action
		renamed, imported, sameLocation bool
	}
	for name, test := range map[string]struct {
		estate, binding string
		want            result
	}{
		"owner":          {"shop", binding, result{onDelete: markers.Proceed, sameLocation: true}},
		"older state":    {"shop", markers.NewBinding("s3/default/1"), result{onDelete: markers.Forget, sameLocation: true}},
		"other state":    {"shop", markers.NewBinding("s3/prod/2"), result{onDelete: markers.Forget}},
		"only imported":  {"shop", "", result{onDelete: markers.Reject, imported: true}},
		"estate renamed": {"store", binding, result{onDelete: markers.Reject, renamed: true, sameLocation: true}},
		"other estate":   {"store", "", result{onDelete: markers.Reject}},
	} {
		c := Verify(ExpectFromAttributes("shop", "aws_vpc.a", test.binding), markers.Query{Estates: []string{test.estate}}, tags)
		if got := (result{c.OnDelete(), c.EstateRenamed(), c.ImportNotApplied(), c.SameLocation()}); got != test.want {
			t.Errorf("%s: got %+v, want %+v", name, got, test.want)
		}
	}
}
