package main

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/permissions"
)

// sidPattern is what IAM takes for a Sid.
var sidPattern = regexp.MustCompile(`^[A-Za-z0-9]+$`)

// TestPolicies: each policy holds the actions of its type, each once.
func TestPolicies(t *testing.T) {
	for typ, needs := range permissions.Types() {
		var want, got, sids []string
		for _, n := range needs {
			want = append(want, strings.Fields(n.Actions)...)
		}
		slices.Sort(want)
		for _, s := range statements(needs) {
			if !sidPattern.MatchString(s.Sid) || slices.Contains(sids, s.Sid) || len(s.Action) == 0 || s.Effect != "Allow" {
				t.Errorf("%s: statement %+v", typ, s)
			}
			sids, got = append(sids, s.Sid), append(got, s.Action...)
		}
		if slices.Sort(got); !slices.Equal(got, want) {
			t.Errorf("%s: the policy has %q, want %q", typ, got, want)
		}
	}
}
