package bounded

import (
	"context"
	"errors"
	"strings"
	"testing"
	"testing/synctest"
	"time"
)

// countTo returns a listing of n units.
func countTo(n int) func(context.Context) (int, error) {
	return func(ctx context.Context) (done int, _ error) {
		for count := Counter(ctx); done < n; done++ {
			if err := count(); err != nil {
				return done, err
			}
		}
		return done, nil
	}
}

func TestCountIsLimitedAndReported(t *testing.T) {
	var seen []string
	ctx := Watch(t.Context(), func(subject, unit string) (advance, end func()) {
		seen = append(seen, subject, unit)
		return func() { seen = append(seen, "+") }, func() { seen = append(seen, "end") }
	})
	limit := Limit{Count: 2, Unit: "pages", Time: time.Hour}
	if n, err := Run(ctx, "keys", limit, countTo(2)); n != 2 || err != nil || strings.Join(seen, " ") != "keys pages + + end" {
		t.Errorf("at the limit: %d, %v, with the progress %q", n, err, seen)
	}
	if _, err := Run(ctx, "keys", limit, countTo(3)); !errors.Is(err, ErrIncomplete) || !strings.Contains(err.Error(), "2 pages") {
		t.Errorf("beyond the limit: %v", err)
	}
	if _, err := countTo(Pages().Count + 1)(ctx); err != nil {
		t.Errorf("outside a listing: %v", err)
	}
}

func TestListingThatIsCutOffIsIncomplete(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		n, err := Run(t.Context(), "keys", Pages(), func(ctx context.Context) (int, error) {
			<-ctx.Done()
			return 1, nil
		})
		if n != 0 || !errors.Is(err, ErrIncomplete) || !strings.Contains(err.Error(), "15 minutes") {
			t.Errorf("got %d, %v", n, err)
		}
	})
}
