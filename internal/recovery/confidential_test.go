package recovery

import (
	"fmt"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/lib/bounded"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/match"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/fakeaws"
)

// decoy adds a resource that no block can be. The test fails if the resource is read.
func (p *project) decoy(typeName string, arguments ...string) *fakeaws.Resource {
	r := p.aws.Find(typeName, p.add(typeName, nil, arguments...), "")
	p.t.Cleanup(func() {
		if r.Reads > 0 {
			p.t.Errorf("%s was read %d times", r.ID(), r.Reads)
		}
	})
	return r
}

func TestOnlyObjectsWithTheKnownPartsOfTheKeyAreRead(t *testing.T) {
	p := untaggedProject(t).declare("random_id.r", "byte_length = 2").declare("aws_s3_bucket.b", `bucket = "shared"`)
	p.declare("aws_s3_object.o", "bucket = aws_s3_bucket.b.id", `key = "shop/${random_id.r.hex}.txt"`)
	p.add("aws_s3_bucket", nil, "bucket=shared")
	for _, key := range []string{"payroll/0a1b.txt", "shop/0a1b.csv", "shop/notes.txt"} {
		p.decoy("aws_s3_object", "bucket=shared", "key="+key)
	}
	id := p.add("aws_s3_object", nil, "bucket=shared", "key=shop/0a1b.txt")
	p.rebuildState().has("aws_s3_bucket.b", "shared", "aws_s3_object.o", id, "random_id.r", "Chs")
}

func TestOnlyParametersWithTheKnownPartsOfTheNameAreRead(t *testing.T) {
	for name, want := range map[string]match.Status{
		"${random_id.r.hex}":               match.StatusProposed,
		"${substr(random_id.r.hex, 0, 3)}": match.StatusUnknown,
		"${aws_eip.twin.id}":               match.StatusUnknown,
	} {
		t.Run(name, func(t *testing.T) {
			p := untaggedProject(t).declare("random_id.r", "byte_length = 2").declare("aws_eip.twin")
			p.declare("aws_ssm_parameter.p", `name = "/shop/`+name+`"`, `value = "on"`)
			p.add("aws_eip", nil)
			p.add("aws_eip", nil)
			p.add("aws_ssm_parameter", nil, "name=/shop/0a1b", "value=on")
			p.decoy("aws_ssm_parameter", "name=/payroll/password", "value=on")
			if got := p.rebuildState().instance("aws_ssm_parameter.p").Match; got.Status != want {
				t.Errorf("got %+v, want %s", got, want)
			}
		})
	}
}

func TestReferenceIsNotFollowedToAParameterWithAnotherName(t *testing.T) {
	p := untaggedProject(t).declare("random_id.r", "byte_length = 2")
	p.declare("aws_ssm_parameter.p", "count = 2", `name = "/shop/${count.index}/${random_id.r.hex}"`, `value = "on"`)
	p.declare("aws_iam_role.r", "count = 2", `name = "app${count.index}"`, "description = aws_ssm_parameter.p[count.index].arn")
	ours := p.aws.Find("aws_ssm_parameter", p.add("aws_ssm_parameter", nil, "name=/shop/0/0a1b", "value=on"), "")
	for n, r := range []*fakeaws.Resource{ours, p.decoy("aws_ssm_parameter", "name=/payroll/password", "value=on")} {
		p.add("aws_iam_role", nil, fmt.Sprint("name=app", n), "description="+r.Attributes["arn"])
	}
	p.rebuildState().is("aws_ssm_parameter.p[0]", match.StatusIdentified).is("aws_ssm_parameter.p[1]", match.StatusAbsent)
}

func TestIncompleteListingIsNotAbsence(t *testing.T) {
	p := untaggedProject(t).declare("random_id.r", "byte_length = 2")
	p.declare("aws_ssm_parameter.p", `name = "/shop/${random_id.r.hex}"`, `value = "on"`)
	p.aws.ListError = bounded.ErrIncomplete
	p.rebuildState().is("aws_ssm_parameter.p", match.StatusUnknown).explains("aws_ssm_parameter.p", "listing is incomplete")
}

func TestParameterIsReadOnlyIfTheRandomValueCanGiveItsName(t *testing.T) {
	lower := []string{"length = 6", "upper = false", "special = false"}
	for name, test := range map[string]struct {
		typeName         string
		arguments        []string
		expression, ours string
		decoys           []string
	}{
		"alphabet":   {"random_string", lower, "random_string.r.result", "k3x9qa", []string{"PAYROL", "a-b_cd"}},
		"upper case": {"random_id", []string{"byte_length = 4"}, "upper(random_id.r.hex)", "0A1B2C3D", []string{"deadbeef"}},
		"integer":    {"random_integer", []string{"min = 100", "max = 999"}, "random_integer.r.id", "229", []string{"password", "229/key"}},
	} {
		t.Run(name, func(t *testing.T) {
			p := untaggedProject(t).declare(test.typeName+".r", test.arguments...)
			p.declare("aws_ssm_parameter.p", `name = "/shop/${`+test.expression+`}"`, `value = "on"`)
			ours := p.add("aws_ssm_parameter", nil, "name=/shop/"+test.ours, "value=on")
			for _, decoy := range test.decoys {
				p.decoy("aws_ssm_parameter", "name=/shop/"+decoy, "value=on")
			}
			if m := p.rebuildState().instance("aws_ssm_parameter.p").Match; len(m.Candidates) != 1 || m.Candidates[0].ID != ours {
				t.Errorf("got %+v, want the candidate %s", m, ours)
			}
		})
	}
}
