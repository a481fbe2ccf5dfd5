package drill

import (
	"strings"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/inventory"
	"github.com/tofu-estate/terraform-provider-estate/internal/inventory/retag"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
)

func TestRejectedUpdateFailsTheDrill(t *testing.T) {
	const everything = "module.m\naws_iam_access_key\nrandom_password wrong\nrandom_string wrong\naws_vpc wrong"
	for name, c := range map[string]struct {
		address        string
		verdict        markers.Verdict
		here, replaced bool
		want           string
	}{
		"adopted here":       {"aws_vpc.private", markers.Rebound, true, true, "rm 'aws_vpc.private' && apply"},
		"adopted elsewhere":  {"aws_vpc.elsewhere", markers.Rebound, false, true, "rm 'aws_vpc.elsewhere' && TOFU_ON_EXISTING=adopt apply"},
		"no apply finds it":  {"aws_vpc.stripped", markers.Rebound, true, true, "rm 'aws_vpc.stripped'"},
		"state moved away":   {"aws_vpc.private", markers.Rebound, false, false, "-estate shop -anywhere -readdress -write"},
		"moved from another": {"aws_vpc.private", markers.OfOtherEstate, false, false, "-estate shop -anywhere -write"},
	} {
		t.Run(name, func(t *testing.T) {
			r, state := compareEntries(t)
			r.Accept(must(ParseExceptions(everything)))
			r.Reject([]retag.Rejection{{
				Resource: inventory.StateResource{Address: must(markers.Parse(c.address))},
				Check:    ownership.Check{Verdict: c.verdict, Estate: "shop"}, Here: c.here, Replaced: c.replaced,
			}}, nil)
			if r.Passed || r.Counts[string(Locked)] != 1 || !strings.Contains(r.Summary(), "this state cannot update 1.") {
				t.Fatalf("%v\n%s", r.Counts, r.Summary())
			}
			Advisor{
				Resources: inventory.FromState(state), StateRm: "rm", Apply: "apply", Mark: func(options string) string { return options },
				Preview: func(_ retag.Request, all []inventory.StateResource) []retag.Result {
					return make([]retag.Result, len(all))
				},
			}.Advise(r)
			if text := r.Summary() + "\n"; !strings.Contains(text, "    "+c.want+"\n") {
				t.Errorf("want the command %q:\n%s", c.want, text)
			}
		})
	}
}
