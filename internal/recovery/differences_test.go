package recovery

import (
	"encoding/json"
	"strings"
	"testing"
)

func TestImportHasTheValuesOfDifferences(t *testing.T) {
	p := untaggedProject(t).declare("aws_kms_key.missing")
	p.declare("aws_db_instance.db", `identifier = "db"`, `instance_class = "small"`, `password = "Zq3vK8mW1xTb"`)
	p.declare("aws_s3_bucket.b", `bucket = "b"`, `force_destroy = "true"`)
	p.declare("aws_iam_role.r", `name = "r"`, "description = aws_kms_key.missing.id")
	p.add("aws_db_instance", nil, "identifier=db", "instance_class=large")
	p.add("aws_s3_bucket", nil, "bucket=b")
	p.add("aws_iam_role", nil, "name=r", "description=live")
	p.declare("aws_security_group.web", `name = "web"`, `vpc_id = "vpc-0"`)
	p.add("aws_security_group", nil, "name=web", "vpc_id=vpc-0", "description=wizard")
	r := p.forImportBlocks()
	for address, want := range map[string]string{
		"aws_db_instance.db": `[{"argument":"instance_class","kind":"other_value","configured":"small","live":"large"},` +
			`{"argument":"password","kind":"not_returned","configured":"(not shown)","live":null,"masked":true}]`,
		"aws_s3_bucket.b": `[{"argument":"force_destroy","kind":"not_returned","configured":"true","live":null}]`,
		"aws_iam_role.r": `[{"argument":"description","kind":"not_known","configured":"(known after apply)","live":"live","masked":true,` +
			`"depends_on":["aws_kms_key.missing"]}]`,
		"aws_security_group.web": `[{"argument":"description","kind":"other_value","forces_replacement":true,"configured":null,"live":"wizard"}]`,
	} {
		if got, _ := json.Marshal(r.instance(address).Values); string(got) != want {
			t.Errorf("%s: got %s, want %s", address, got, want)
		}
	}
	if advice := strings.Join(r.instance("aws_security_group.web").Choices, " "); strings.Contains(advice, "last apply") ||
		!strings.Contains(advice, "give description the live value") {
		t.Errorf("the advice is %q", advice)
	}
}

func TestImportHasTheValuesThatReplaceAKeptInstance(t *testing.T) {
	p := untaggedProject(t).declare("aws_security_group.web", `name = "web"`, `vpc_id = "vpc-0"`)
	p.add("aws_security_group", nil, "name=web", "vpc_id=vpc-0", "description=wizard")
	p.Prior = p.rebuildState().result.State
	kept := p.rebuildState().instance("aws_security_group.web")
	if v := kept.Values; kept.Match != nil || len(v) != 1 || !v[0].Replaces || v[0].Live != "wizard" || v[0].Shape == nil {
		t.Errorf("got %+v", kept)
	}
}

func TestImportHasAllDifferencesOfAnInstanceThatWasNeverApplied(t *testing.T) {
	p := untaggedProject(t).declare("aws_iam_role.r", `name = "r"`, `description = "mine"`)
	p.add("aws_iam_role", nil, "name=r", "description=wizard")
	p.Prior = p.rebuildState().result.State
	if v := p.rebuildState().instance("aws_iam_role.r").Values; len(v) != 0 {
		t.Errorf("got %+v for a change that the user may intend", v)
	}
	p.Matching.Unapplied = map[string]bool{"aws_iam_role.r": true}
	if v := p.rebuildState().instance("aws_iam_role.r").Values; len(v) != 1 || v[0].Live != "wizard" {
		t.Errorf("got %+v", v)
	}
}
