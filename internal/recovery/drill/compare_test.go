package drill

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/inventory"
	"github.com/tofu-estate/terraform-provider-estate/internal/inventory/retag"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/match"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/problem"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/report"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/addrs"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfstate"
)

// entry is an instance with its attributes in both states. It is absent from a state if they are "".
type entry struct {
	address, actual, rebuilt string
	reported                 report.Instance
	want                     string
}

func missing(cause problem.Cause) report.Instance {
	return report.Instance{Outcome: problem.Missing, Cause: cause, Reason: "It is <private>."}
}

func recovered(method match.Method) report.Instance {
	return report.Instance{Outcome: problem.Recovered, Method: method}
}

var entries = []entry{
	{"aws_vpc.private", "tags= id=vpc-1", "tags= id=vpc-1", recovered(match.ByTag), "recovered/"},
	{"aws_vpc.swapped", "tags= id=vpc-2", "tags= id=vpc-3", recovered(match.ByTag), "wrong/other_resource"},
	{"aws_vpc.stripped", "tags= id=vpc-4", "", missing(problem.NotFound), "missing/not_found"},
	{"aws_eip.stripped", "tags= id=e", "tags= id=e", recovered(match.ByArguments), "recovered/"},
	{"aws_eip.excluded", "tags= id=f", "tags= id=f", recovered(match.ByArguments), "recovered/"},
	{"aws_vpc.elsewhere", "tags= id=vpc-5", "", missing(problem.OtherLocation), "missing/other_location"},
	{"aws_vpc.dropped", "tags= id=vpc-6", "", recovered(match.ByTag), "missing/not_found"},
	{"aws_vpc.removed", "tags= id=vpc-7", "", report.Instance{}, "missing/not_declared"},
	{"aws_vpc.unapplied", "", "", missing(problem.NotFound), ""},
	{"module.m.aws_route.r", "", "", missing(problem.Dependency), ""},
	{`module.m[0].aws_route.r["50% #1"]`, "id=r", "", report.Instance{}, "missing/dependency"},
	{"random_password.a", "id=none result=hush1", "id=none result=hush1", recovered(match.Solved), "recovered/"},
	{"random_password.b", "id=none result=hush2", "id=none result=hush3", recovered(match.Solved), "wrong/other_value"},
	{"random_string.c", "id=hush4 result=hush4", "id=hush5 result=hush5", recovered(match.Solved), "wrong/other_value"},
	{"terraform_data.d", "id=1", "id=2", recovered(match.Recreated), "recovered/"},
	{"local_file.f", "id=1", "", report.Instance{Outcome: problem.Harmless}, "harmless/"},
	{"aws_iam_access_key.k", "id=A secret=hush6", "id=A", report.Instance{Outcome: problem.Partial}, "partial/"},
}

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

func compareEntries(t *testing.T) (*Report, *tfstate.State) {
	t.Helper()
	state, recovery := &tfstate.State{}, &report.Result{}
	var resources []string
	for _, e := range entries {
		mode, a, err := addrs.ParseInstance(e.address)
		if err != nil {
			t.Fatal(err)
		}
		if e.actual != "" {
			values := must(json.Marshal(parseAttributes(e.actual)))
			state.Objects = append(state.Objects, tfstate.Object{Mode: mode, Address: a, Attributes: values})
		}
		if e.rebuilt != "" {
			resources = append(resources, fmt.Sprintf(`{"mode":"managed","type":%q,"name":%q,"instances":[{"attributes":%s}]}`,
				a.Type, a.Name, must(json.Marshal(parseAttributes(e.rebuilt)))))
		}
		if e.reported.Address = e.address; e.reported.Outcome != "" {
			recovery.Instances = append(recovery.Instances, e.reported)
		}
	}
	recovery.State = []byte(`{"version":4,"resources":[` + strings.Join(resources, ",") + `]}`)
	return must(Compare(state, recovery)), state
}

func TestCompare(t *testing.T) {
	r, _ := compareEntries(t)
	got := map[string]string{}
	for _, i := range r.Instances {
		got[i.Address] = fmt.Sprintf("%s/%s", i.Outcome, i.Cause)
	}
	for _, e := range entries {
		if got[e.address] != e.want {
			t.Errorf("%s is %q, want %q", e.address, got[e.address], e.want)
		}
	}
	if r.Passed || len(r.Warnings) != 1 || !strings.HasSuffix(r.Warnings[0].Detail, ": aws_vpc.unapplied.") {
		t.Errorf("passed: %t, warnings: %v", r.Passed, r.Warnings)
	}
}

func TestReportsKeepSecrets(t *testing.T) {
	r, _ := compareEntries(t)
	r.Estates = []string{"private"}
	path := filepath.Join(t.TempDir(), "drill.html")
	if err := r.Page().WriteFile(path); err != nil {
		t.Fatal(err)
	}
	page := string(must(os.ReadFile(path)))
	for _, text := range []string{r.Summary(), string(must(json.Marshal(r))), page} {
		if strings.Contains(text, "hush") || !strings.Contains(text, "random_string.c") || !strings.Contains(text, "vpc-3") {
			t.Errorf("a secret is shown, or a result is not:\n%s", text)
		}
	}
	if strings.Count(page, "<li ") != len(r.Instances) || strings.Contains(page, "<private>") {
		t.Errorf("want one escaped row for each instance:\n%s", page)
	}
	public := r.ByType(nil)
	if regexp.MustCompile("hush|private|vpc-|swapped").MatchString(public) ||
		!strings.Contains(public, "| aws_vpc | wrong | tag | other_resource | 1 |") {
		t.Errorf("report by type:\n%s", public)
	}
}

func TestExceptions(t *testing.T) {
	const rest = "module.m\r\naws_iam_access_key.k # rotated\n\n# values\nrandom_password wrong\nrandom_string.c wrong\n"
	for text, want := range map[string]struct {
		accepted, unused int
		passed           bool
	}{
		"aws_vpc.stripped\naws_vpc.private\naws_vpc.strip": {1, 1, false},
		`module.m[0].aws_route.r["50% #1"] # a comment`:    {1, 0, false},
		rest + "aws_vpc":       {8, 0, false},
		rest + "aws_vpc wrong": {9, 0, true},
	} {
		r, _ := compareEntries(t)
		r.Warnings = nil
		r.Accept(must(ParseExceptions(text)))
		if r.Counts[accepted] != want.accepted || len(r.Warnings) != want.unused || r.Passed != want.passed {
			t.Errorf("%q: %v, passed %t, %v", text, r.Counts, r.Passed, r.Warnings)
		}
	}
	for _, line := range []string{"*", "wrong", "aws_vpc.a aws_vpc.b", `aws_vpc.a["x`, "aws_vpc."} {
		if _, err := ParseExceptions("\n" + line); err == nil || !strings.HasPrefix(err.Error(), "line 2:") {
			t.Errorf("%q: %v", line, err)
		}
	}
}

func TestAdviseOverridesAsLittleAsPossible(t *testing.T) {
	r, state := compareEntries(t)
	Advisor{
		Owner: ownership.Owner{Estate: "shop"}, Resources: inventory.FromState(state), Plan: "plan",
		Mark: func(options string) string { return options },
		Preview: func(o retag.Request, resources []inventory.StateResource) (out []retag.Result) {
			for _, h := range resources {
				result := retag.Left
				if o.Anywhere || h.Address.Name == "stripped" || h.Address.Name == "swapped" && o.Readdress {
					result = retag.Changed
				}
				out = append(out, retag.Result{Result: result})
			}
			return out
		},
	}.Advise(r)
	if last := r.Warnings[len(r.Warnings)-1]; !strings.Contains(last.Detail, ": aws_eip.stripped. To write") {
		t.Errorf("warnings: %v", r.Warnings)
	}
	want := map[string]string{
		"stripped": "-estate shop -write", "swapped": "-estate shop -readdress -write",
		"elsewhere": "-estate shop -anywhere -write", "removed": "plan", "b": "plan", "c": "plan",
	}
	for _, i := range r.Instances {
		var commands string
		for _, fix := range i.Fixes {
			commands += fix.Command()
		}
		if commands != want[i.address.Name] || (i.fails() || commands != "") != (len(i.Fixes) > 0) {
			t.Errorf("%s: %+v", i.Address, i.Fixes)
		}
	}
}

func TestRotatedSecretGetsAFixThatApplies(t *testing.T) {
	const address = "aws_secretsmanager_secret_version.v"
	mode, a, _ := addrs.ParseInstance(address)
	for rebuilt, rotated := range map[string]bool{"secret_id=s id=s|2": true, "secret_id=t id=t|1": false} {
		i := comparison{
			actual:  map[string]attributes{address: parseAttributes("secret_id=s id=s|1")},
			rebuilt: map[string]attributes{address: parseAttributes(rebuilt)},
		}.judge(tfstate.Object{Mode: mode, Address: a})
		fixes := Advisor{}.otherFixes(i, inventory.StateResource{}, false)
		if i.Outcome != Wrong || strings.Contains(fixes[0].Text, "ignore_changes") != rotated {
			t.Errorf("%s: %s, %+v", rebuilt, i.Outcome, fixes)
		}
	}
}

func TestChildOfAnotherEstatesParentGetsAFixThatApplies(t *testing.T) {
	fixes := Advisor{}.otherFixes(Instance{Instance: report.Instance{Cause: problem.OtherOwner}}, inventory.StateResource{}, false)
	if !strings.Contains(fixes[0].Text, "import block") {
		t.Errorf("got %+v", fixes)
	}
}
