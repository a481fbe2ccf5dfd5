package recovery

import (
	"bytes"
	"strings"
	"testing"

	"google.golang.org/protobuf/proto"

	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/report"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/fakeaws"
)

// crashesAt has the provider crash in each request of a method that contains a text.
func (p *project) crashesAt(method, text string) {
	p.aws.Panics = func(called string, request proto.Message) bool {
		encoded, err := proto.Marshal(request)
		return err == nil && called == method && bytes.Contains(encoded, []byte(text))
	}
}

// namesOnly requires that the warnings have the panic and an instance, and that no other instance is blamed.
func (r *recovered) namesOnly(address string) {
	r.t.Helper()
	r.warns("hashicorp/aws crashed at " + address + ", while")
	r.warns(fakeaws.Panic)
	for _, i := range r.result.Instances {
		if i.Address != address && (strings.Contains(i.Reason, "crashed") || strings.Contains(strings.Join(r.warnings, " "), i.Address)) {
			r.t.Errorf("%s is blamed: %q, %q", i.Address, i.Reason, r.warnings)
		}
	}
}

func TestCrashCostsOneInstance(t *testing.T) {
	t.Parallel()
	for name, test := range map[string]struct {
		method   string
		matching *Matching
	}{
		"an import in import": {"ImportResourceState", &Matching{}},
		"a read in import":    {"ReadResource", &Matching{}},
		"a read in recover":   {"ReadResource", nil},
	} {
		t.Run(name, func(t *testing.T) {
			p := newProject(t, "")
			p.Matching = test.matching
			for _, name := range []string{"a", "cursed", "z"} {
				if address := "aws_iam_role." + name; p.declare(address, `name = "`+name+`"`).Matching == nil {
					p.own(address, "name="+name)
				} else {
					p.add("aws_iam_role", nil, "name="+name)
				}
			}
			p.crashesAt(test.method, "cursed")
			r := p.rebuildState().has("aws_iam_role.a", "a", "aws_iam_role.z", "z").explains("aws_iam_role.cursed", fakeaws.Panic)
			r.namesOnly("aws_iam_role.cursed")
			if r.warns("another version"); r.instance("aws_iam_role.cursed").Standing() != report.NotChecked {
				t.Errorf("got %+v", r.instance("aws_iam_role.cursed"))
			}
		})
	}
}

func TestCrashedSearchIsAvoidedByAnID(t *testing.T) {
	p := untaggedProject(t).declare("aws_workmail_group.g", `name = "g"`, `organization_id = "m"`).declare("aws_s3_bucket.b", `bucket = "logs"`)
	group := p.add("aws_workmail_group", nil, "name=g", "organization_id=m")
	p.add("aws_s3_bucket", nil, "bucket=logs")
	p.crashesAt("ListResource", "")
	r := p.rebuildState().has("aws_s3_bucket.b", "logs")
	r.namesOnly("aws_workmail_group.g")
	if r.warns("give its ID"); r.instance("aws_workmail_group.g").Standing() != report.NotChecked {
		t.Errorf("got %+v", r.instance("aws_workmail_group.g"))
	}
	p.cli.Imports = map[string]string{"aws_workmail_group.g": `{"id": "` + group + `", "name": "g", "organization_id": "m", "region": "us-east-1"}`}
	p.rebuildState().has("aws_s3_bucket.b", "logs", "aws_workmail_group.g", group).warnsOfNothing()
}

func TestCrashedPlanHidesNoOtherInstance(t *testing.T) {
	p := untaggedProject(t).declare("aws_iam_role.r", `name = "r"`, `description = "cursed"`)
	p.declare("aws_iam_role_policy.p", `name = "p"`, "role = aws_iam_role.r.id", `policy = "{}"`)
	p.add("aws_iam_role", nil, "name=r", "description=cursed")
	p.add("aws_iam_role_policy", nil, "name=p", "role=r", "policy={}")
	p.crashesAt("PlanResourceChange", "cursed")
	r := p.rebuildState().has("aws_iam_role.r", "r", "aws_iam_role_policy.p", "r:p").explains("aws_iam_role.r", fakeaws.Panic)
	r.namesOnly("aws_iam_role.r")
	r.warns("Select a version of hashicorp/aws that does not crash")
}
