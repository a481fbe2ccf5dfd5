package discovery

import (
	"strings"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/testing/canned"
)

func TestReadStack(t *testing.T) {
	const (
		id    = "arn:aws:cloudformation:eu-west-1:" + canned.Account + ":stack/web/1"
		other = "<StackResourceSummaries><member><LogicalResourceId>Other</LogicalResourceId></member></StackResourceSummaries>"
	)
	status := func(s string) []string {
		return []string{"<Stacks><member><StackStatus>" + s + "</StackStatus></member></Stacks>"}
	}
	for name, test := range map[string]struct {
		id                         string
		described, listed          []string
		isDeleted, dropped, failed bool
	}{
		"deleted":               {id: id, described: status("DELETE_COMPLETE"), isDeleted: true},
		"forgotten":             {id: id, described: []string{"!ValidationError Stack with id " + id + " does not exist"}, isDeleted: true},
		"another invalid call":  {id: id, described: []string{"!ValidationError 1 validation error detected"}, failed: true},
		"denied":                {id: id, described: []string{"!403 AccessDenied"}, failed: true},
		"its deletion failed":   {id: id, described: status("DELETE_FAILED")},
		"cleaning up":           {id: id, described: status("UPDATE_COMPLETE_CLEANUP_IN_PROGRESS")},
		"has the resource":      {id: id, described: status("CREATE_COMPLETE"), listed: []string{strings.Replace(other, "Other", "Net", 1)}},
		"dropped the resource":  {id: id, described: status("UPDATE_COMPLETE"), listed: []string{other}, dropped: true},
		"the listing is denied": {id: id, described: status("UPDATE_COMPLETE"), listed: []string{"!403 AccessDenied"}},
		"of another account":    {id: strings.Replace(id, canned.Account, "999999999999", 1), failed: true},
		"without an ID":         {failed: true},
	} {
		t.Run(name, func(t *testing.T) {
			s, _ := canned.New(t, canned.Answers{"DescribeStacks": test.described, "ListStackResources": test.listed})
			got, err := ReadStack(t.Context(), s, test.id)
			if got.IsDeleted != test.isDeleted || got.HasDropped("Net") != test.dropped || (err != nil) != test.failed {
				t.Errorf("got %+v and %v", got, err)
			}
		})
	}
}
