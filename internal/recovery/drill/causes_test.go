package drill

import (
	"strings"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/problem"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/report"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/addrs"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfstate"
)

func TestOnlyAFailingDependencyIsBlamed(t *testing.T) {
	for source, follows := range map[string]bool{"aws_vpc.stripped": true, "aws_vpc.private": false} {
		r, _ := compareEntries(t)
		_, a, _ := addrs.ParseInstance("helm_release.child")
		child := Instance{Instance: missing(problem.NotFound), address: a}
		child.Address, child.Sources = a.String(), []string{source}
		r.Instances = append(r.Instances, child)
		Advisor{}.Advise(r)
		fix, text := r.Instances[len(r.Instances)-1].Fixes[0].Text, r.Summary()
		if strings.Contains(fix, "Start with "+source) != follows || strings.Contains(text, "follows from this: "+child.Address) != follows {
			t.Errorf("with the source %s, the fix is %q:\n%s", source, fix, text)
		}
		if !strings.HasPrefix(text, "Drill failed: ") {
			t.Errorf("the count does not come first:\n%s", text)
		}
	}
}

func TestSolvedSecretIsCompared(t *testing.T) {
	const address = "aws_iam_access_key.k"
	mode, a, _ := addrs.ParseInstance(address)
	for actual, want := range map[string]problem.Outcome{"id=A secret=one": problem.Recovered, "id=A secret=two": Wrong, "id=A": problem.Recovered} {
		i := comparison{
			actual:  map[string]attributes{address: parseAttributes(actual)},
			rebuilt: map[string]attributes{address: parseAttributes("id=A secret=one")},
			results: map[string]report.Instance{address: {Outcome: problem.Recovered, Solved: []string{"secret"}}},
		}.judge(tfstate.Object{Mode: mode, Address: a})
		if i.Outcome != want {
			t.Errorf("%s is %s", actual, i.Outcome)
		}
	}
}
