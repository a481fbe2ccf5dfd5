package drill

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/inventory"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/problem"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/report"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/addrs"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfstate"
)

func TestNamedInstanceIsComparedWithTheState(t *testing.T) {
	const stored = `{"id":"shop/db","metadata":[{"namespace":"shop","name":"db","uid":"1","generation":1}],"data":{"a":"hush1"}}`
	mode, a, _ := addrs.ParseInstance("kubernetes_secret_v1.db")
	decode := func(text string) (out attributes) {
		if err := json.Unmarshal([]byte(text), &out); err != nil {
			t.Fatal(err)
		}
		return out
	}
	for name, c := range map[string]struct {
		old, now string
		changes  []string
		want     string
	}{
		"the same":          {`"generation":1`, `"generation":2`, nil, "recovered/"},
		"another namespace": {"shop", "test", nil, "wrong/other_resource"},
		"another cluster":   {`"uid":"1"`, `"uid":"2"`, nil, "wrong/other_resource"},
		"another secret":    {"hush1", "hush2", nil, "wrong/other_value"},
		"a planned change":  {"hush1", "hush2", []string{"data"}, "recovered/"},
	} {
		result := report.Instance{Outcome: problem.Recovered, IsNamed: true, Secrets: []string{"data"}, Changes: c.changes}
		i := comparison{
			actual: map[string]attributes{a.String(): decode(stored)}, results: map[string]report.Instance{a.String(): result},
			rebuilt: map[string]attributes{a.String(): decode(strings.ReplaceAll(stored, c.old, c.now))},
		}.judge(tfstate.Object{Mode: mode, Address: a})
		text := string(must(json.Marshal(i)))
		if fmt.Sprintf("%s/%s", i.Outcome, i.Cause) != c.want || i.ID != "shop/db" || strings.Contains(text, "hush") {
			t.Errorf("%s: got %s", name, text)
		}
	}
}

func TestNamedInstanceGetsAFixThatApplies(t *testing.T) {
	for cause, want := range map[problem.Cause]string{
		problem.NotFound: "same server", OtherResource: "same server", problem.Unreadable: "reach its server", problem.OtherOwner: "that owner",
	} {
		i := Instance{Instance: report.Instance{Outcome: problem.Missing, Cause: cause, IsNamed: true, ReadFailed: true}}
		if fixes := (Advisor{}).otherFixes(i, inventory.StateResource{}, false); !strings.Contains(fixes[0].Text, want) {
			t.Errorf("%s: got %+v", cause, fixes)
		}
	}
}
