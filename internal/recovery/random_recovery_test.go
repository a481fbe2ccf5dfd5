package recovery

import (
	"bytes"
	"encoding/json"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/problem"
)

const pet = `resource "random_pet" "p" {};resource "aws_iam_role" "app" { name = "app-${random_pet.p.id}" };`

func TestRandomValueIsSolvedFromItsUse(t *testing.T) {
	t.Parallel()
	p := newProject(t, pet+`resource "aws_iam_role_policy" "app" {; role = aws_iam_role.app.name; name = random_pet.p.id; policy = "{}"; }`)
	id := p.own("aws_iam_role.app", "name=app-calm-otter")
	child := p.add("aws_iam_role_policy", nil, "role="+id, "name=calm-otter", "policy={}")
	p.rebuildState().has("random_pet.p", "calm-otter", "aws_iam_role.app", id, "aws_iam_role_policy.app", child)
}

func TestContradictedRandomValueIsLeftOut(t *testing.T) {
	t.Parallel()
	p := newProject(t, pet+`resource "aws_s3_bucket" "b" { bucket = "b-${random_pet.p.id}" }`)
	id, bucket := p.own("aws_iam_role.app", "name=app-calm-otter"), p.own("aws_s3_bucket.b", "bucket=b-wild-heron")
	p.rebuildState().has("aws_iam_role.app", id, "aws_s3_bucket.b", bucket).reports("random_pet.p", problem.Missing, problem.Unsolved)
}

func TestPlaceholderNeverReachesTheState(t *testing.T) {
	t.Parallel()
	p := newProject(t, `resource "random_password" "p" { length = 12 };
		resource "aws_db_instance" "main" {; identifier = "db"; password = random_password.p.result; }`)
	p.own("aws_db_instance.main", "identifier=db")
	r := p.rebuildState().has("aws_db_instance.main", "db").reports("random_password.p", problem.Missing, problem.Secret)
	if got := r.attribute("aws_db_instance.main", "password"); got != "" {
		t.Errorf("the password is %q", got)
	}
}

// A resource without an address tag only suggests a value. It may be another instance's.
func TestUnconfirmedRandomValueIsLeftOut(t *testing.T) {
	t.Parallel()
	p := newProject(t, `resource "random_pet" "p" {};
		resource "aws_vpc" "main" {; cidr_block = "10.0.0.0/16"; instance_tenancy = "a-${random_pet.p.id}"; }`)
	p.add("aws_vpc", tagged("shop", "", here), "cidr_block=10.9.0.0/16", "instance_tenancy=a-calm-otter")
	p.rebuildState().has().reports("random_pet.p", problem.Missing, problem.Unsolved)
}

func TestSolvedPasswordIsNotInTheReport(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ typeName, attribute, secret string }{
		{"random_password", "result", "Zq3vK8mW1xTb"},
		{"random_bytes", "base64", "Zq3vK8mW1xTbQ2x9"},
	} {
		p := newProject(t, `resource "`+c.typeName+`" "p" { length = 12 };
			resource "aws_iam_role" "app" { name = "app-${`+c.typeName+`.p.`+c.attribute+`}" }`)
		p.own("aws_iam_role.app", "name=app-"+c.secret)
		r := p.rebuildState()
		if report, _ := json.Marshal(r.result); r.attribute(c.typeName+".p", c.attribute) != c.secret || bytes.Contains(report, []byte(c.secret)) {
			t.Errorf("the report for %s is %s", c.typeName, report)
		}
	}
}
