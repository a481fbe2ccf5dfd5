package awsclient

import (
	"fmt"
	"iter"
	"slices"
	"strings"
	"testing"

	ec2types "github.com/aws/aws-sdk-go-v2/service/ec2/types"
)

func TestEC2FilteredStaysWithinLimits(t *testing.T) {
	numbered := func(n int) (values []string) {
		for i := range n {
			values = append(values, fmt.Sprint(i))
		}
		return values
	}
	for _, c := range []struct{ first, second, calls int }{{199, 1, 1}, {200, 1, 2}, {1, 398, 2}, {200, 200, 4}} {
		calls := 0
		pairs, err := All(EC2Filtered(func(by ...ec2types.Filter) iter.Seq2[string, error] {
			if calls++; len(by[0].Values)+len(by[1].Values) > 200 {
				t.Errorf("%v: a call has %d and %d values", c, len(by[0].Values), len(by[1].Values))
			}
			return func(yield func(string, error) bool) {
				for _, a := range by[0].Values {
					for _, b := range by[1].Values {
						yield(a+" "+b, nil)
					}
				}
			}
		}, EC2Filter("a", numbered(c.first)...), EC2Filter("b", numbered(c.second)...)))
		n := len(pairs)
		slices.Sort(pairs)
		if err != nil || calls != c.calls || n != c.first*c.second || len(slices.Compact(pairs)) != n {
			t.Errorf("%v: %d calls asked for %d combinations: %v", c, calls, n, err)
		}
	}

	long := strings.Repeat("é", 255)
	got := shortenValues([]ec2types.Filter{EC2Filter("a", long, long+"x", long+"y")})[0].Values
	if want := []string{long, strings.Repeat("é", 254) + "*"}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}
