package report

import (
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/problem"
)

func TestInstanceWhoseResourceMayExistIsNotAbsent(t *testing.T) {
	all := []Instance{
		{Cause: problem.NotFound}, {Cause: problem.NotFound, HasUntagged: true}, {Cause: problem.OtherOwner},
		{Cause: problem.NotFound, IsUnlisted: true}, {Cause: problem.Unreadable}, {Cause: problem.Dependency},
	}
	for n := range all {
		all[n].Outcome = problem.Missing
	}
	if got := Tally(all).String(); got != "0 found, 2 need a decision, 1 absent, 3 not checked" {
		t.Error(got)
	}
}
