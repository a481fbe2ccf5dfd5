package tier

import (
	"slices"
	"testing"
)

func TestNeeds(t *testing.T) {
	for current, want := range map[string][]Tier{"unit": {Unit}, "ci": {Unit, Test, CI}, "all": {Unit, Test, CI, All}} {
		t.Setenv(Variable, current)
		var ran []Tier
		for _, needed := range order {
			var skipped func() bool
			t.Run(current, func(t *testing.T) {
				skipped = t.Skipped
				Needs(t, needed)
			})
			if !skipped() {
				ran = append(ran, needed)
			}
		}
		if !slices.Equal(ran, want) {
			t.Errorf("the tier %s ran the tests of %v, want %v", current, ran, want)
		}
	}
}

func TestParseRejectsOtherNames(t *testing.T) {
	if got, err := Parse("safety"); err == nil {
		t.Errorf("got the tier %q", got)
	}
}
