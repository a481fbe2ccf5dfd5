package retag

import (
	"cmp"
	"errors"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/inventory"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/location"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/canned"
)

func TestUpdateCheck(t *testing.T) {
	const accepted, takeover = markers.NoVerdict, "01j00000000000000000next00@here"
	for name, c := range map[string]struct {
		address, binding, live string
		want                   markers.Verdict
	}{
		"own":                      {"", "u@here", "shop u@here aws_vpc.a", accepted},
		"marked":                   {"", "", "shop u@here aws_vpc.a", accepted},
		"marked, then renamed":     {"", "", "shop u@here aws_vpc.old", accepted},
		"marked at a new location": {"", "u@there", "shop u@here aws_vpc.a", accepted},
		"not yet at its location":  {"", "u@there", "shop u@there aws_vpc.a", accepted},
		"previous estate":          {"", "u@here", "store u@here aws_vpc.a", accepted},
		"stripped":                 {"", "u@here", "", accepted},
		"no address":               {"", "u@here", "shop u@here", accepted},
		"inherited":                {"", "u@here", "shop s@here aws_subnet.s", accepted},
		"after adopt":              {"", "u@there", "shop v@here aws_vpc.a", markers.Rebound},
		"no address, adopted":      {"", "u@here", "shop v@here", markers.Rebound},
		"adopted before an apply":  {"", "", "shop " + takeover + " aws_vpc.a", markers.Rebound},
		"moved away":               {"", "u@here", "shop u@there aws_vpc.a", markers.Rebound},
		"other estate":             {"", "u@here", "bank u@here aws_vpc.a", markers.OfOtherEstate},
		"other instance":           {"", "", "shop u@here aws_vpc.b", markers.OtherInstance},
		"native":                   {"estate_vpc.a", "u@there", "shop u@there estate_vpc.a", accepted},
		"native, relocated":        {"estate_vpc.a", "u@there", "shop u@here estate_vpc.a", markers.Rebound},
	} {
		t.Run(name, func(t *testing.T) {
			address := cmp.Or(c.address, "aws_vpc.a")
			all := state(t, address, `"tofu_binding":"`+c.binding+`"`, "aws_vpc.b", `"id":"vpc-2"`, "aws_subnet.s", `"tofu_binding":"s@here"`)
			all[0].Provider.PreviousEstates = []string{"store"}
			rejected, unread := UpdateCheck{
				Owner: ownership.Owner{Location: location.Location{ID: "here"}}, Estates: []string{"shop"},
				Known:   map[string]map[string]string{address: canned.OwnershipTags(c.live)},
				Connect: func([]inventory.StateResource) (*awsclient.Session, error) { return nil, errors.New("no credentials") },
			}.Run(t.Context(), all)
			got := accepted
			for _, r := range rejected {
				got = r.Verdict
			}
			if got != c.want || len(unread) != 2 {
				t.Errorf("got %+v, and %v unread; want the verdict %d", rejected, unread, c.want)
			}
		})
	}
}
