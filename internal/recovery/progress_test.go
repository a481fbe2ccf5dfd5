package recovery

import (
	"context"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"github.com/tofu-estate/terraform-provider-estate/internal/lib/bounded"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/graph"
)

func TestOnlyASlowListingTakesThePlaceOfItsStep(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var got []Progress
		r := &run{}
		r.Progress = func(p Progress) { got = append(got, p) }
		list := func(ctx context.Context, subject string, pages int) error {
			_, err := bounded.Run(ctx, subject, bounded.Pages(), func(ctx context.Context) (_ bool, err error) {
				for count := bounded.Counter(ctx); pages > 0 && err == nil; pages-- {
					err = count()
					time.Sleep(slowListing - time.Second)
				}
				return true, err
			})
			return err
		}
		err := r.each(t.Context(), "Comparing", []*graph.Instance{{}}, func(ctx context.Context, _ *graph.Instance) error {
			if err := list(ctx, "aws_vpc", 1); err != nil {
				return err
			}
			return list(ctx, "aws_s3_object", 3)
		})
		const slow = "Listing aws_s3_object (pages)"
		want := []Progress{{"Comparing", 0, 1}, {slow, 2, -1}, {slow, 3, -1}, {"Comparing", 0, 1}, {"Comparing", 1, 1}}
		if err != nil || !slices.Equal(slices.Compact(got), want) {
			t.Errorf("got %v, %v", got, err)
		}
	})
}
