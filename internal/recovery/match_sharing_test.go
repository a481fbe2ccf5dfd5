package recovery

import (
	"strings"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/match"
)

// These tests have another deployment that uses our resources, or the same shared ones.

func TestRuleOfAConsumerIdentifiesNothing(t *testing.T) {
	const app, rule = "aws_security_group.app", "aws_vpc_security_group_ingress_rule.db"
	p := untaggedProject(t).declare("aws_security_group.db", `name = "prod"`, `vpc_id = "vpc-shared"`).
		declare(app, `name_prefix = "app-"`, `vpc_id = "vpc-shared"`).
		declare(rule, "security_group_id = aws_security_group.db.id", "referenced_security_group_id = aws_security_group.app.id")
	db := p.add("aws_security_group", nil, "name=prod", "vpc_id=vpc-shared")
	ours := p.add("aws_security_group", nil, "name=app-1", "name_prefix=app-", "vpc_id=vpc-shared")
	theirs := p.add("aws_security_group", nil, "name=app-2", "name_prefix=app-", "vpc_id=vpc-shared")
	p.add("aws_vpc_security_group_ingress_rule", nil, "security_group_id="+db, "referenced_security_group_id="+theirs)
	r := p.rebuildState().has("aws_security_group.db", db)
	if i := r.instance(app); i.Match.Status != match.StatusProposed || i.Match.Decision != rule {
		t.Errorf("got %+v, want a decision between %s and %s", i.Match, ours, theirs)
	}
}

func TestPolicyThatNamesOurResourceIdentifiesNothing(t *testing.T) {
	const document, live = "policy = jsonencode({ Resource = aws_s3_bucket.b.id })", `policy={"Resource":"prod"}`
	p := untaggedProject(t).declare("aws_s3_bucket.b", `bucket = "prod"`).
		declare("aws_sns_topic.t", `name_prefix = "feed-"`, document).
		declare("aws_iam_role.r", `name_prefix = "feed-"`).
		declare("aws_iam_role_policy.p", "role = aws_iam_role.r.id", `name = "read"`, document)
	p.add("aws_s3_bucket", nil, "bucket=prod")
	topic := p.add("aws_sns_topic", nil, "name=feed-1", "name_prefix=feed-", live)
	role := p.add("aws_iam_role", nil, "name=feed-1", "name_prefix=feed-")
	p.add("aws_iam_role_policy", nil, "role="+role, "name=read", live)
	p.rebuildState().has("aws_s3_bucket.b", "prod").is("aws_sns_topic.t", match.StatusProposed, topic).is("aws_iam_role.r", match.StatusProposed, role)
}

func TestPlaceInASharedParent(t *testing.T) {
	t.Parallel()
	const ours = "aws_internet_gateway.gw.id"
	for name, c := range map[string]struct {
		isOurTable, isOurGateway, hasOurGateway bool
		gateway                                 string
		want                                    match.Status
	}{
		"as configured":                  {gateway: `"igw-other"`, want: match.StatusIdentified},
		"with another value":             {gateway: `"igw-shared"`, want: match.StatusAmbiguous},
		"to our gateway":                 {gateway: ours, isOurGateway: true, hasOurGateway: true, want: match.StatusIdentified},
		"to another gateway than ours":   {gateway: ours, isOurGateway: true, want: match.StatusAmbiguous},
		"to a gateway that is not known": {gateway: ours, want: match.StatusUnknown},
		"in our table, with drift":       {gateway: ours, isOurGateway: true, isOurTable: true, want: match.StatusIdentified},
	} {
		t.Run(name, func(t *testing.T) {
			p := untaggedProject(t).declare("aws_internet_gateway.gw")
			table, gateway, target := p.add("aws_route_table", nil, "vpc_id=vpc-1"), p.add("aws_internet_gateway", nil), "igw-other"
			var kept []string
			reference := `"` + table + `"`
			if c.isOurTable {
				p.declare("aws_route_table.rt", `vpc_id = "vpc-1"`)
				kept, reference = append(kept, "aws_route_table.rt", table), "aws_route_table.rt.id"
			}
			if c.isOurGateway {
				kept = append(kept, "aws_internet_gateway.gw", gateway)
			}
			if c.hasOurGateway || !c.isOurGateway && c.gateway == ours {
				target = gateway
			}
			p.declare("aws_route.r", "route_table_id = "+reference, `destination_cidr_block = "10.0.0.0/8"`, "gateway_id = "+c.gateway)
			p.add("aws_route", nil, "route_table_id="+table, "destination_cidr_block=10.0.0.0/8", "gateway_id="+target)
			p.remains(kept...)
			r := p.rebuildState()
			if m := r.instance("aws_route.r").Match; m.Status != c.want || r.ids["aws_internet_gateway.gw"] != "" {
				t.Errorf("got %+v and %v, want %s", m, r.ids, c.want)
			}
		})
	}
}

func TestReferencedResourceWhosePartRefersElsewhereMayBeAnothers(t *testing.T) {
	p := untaggedProject(t).declare("aws_iam_role.r", `name_prefix = "app-"`).declare("aws_s3_bucket.b", `bucket = "prod"`).
		declare("aws_iam_role_policy.p", "role = aws_iam_role.r.id", `name = "read"`, `policy = "read ${aws_s3_bucket.b.id}"`).
		declare("aws_ssm_parameter.role", `name = "/role"`, "value = aws_iam_role.r.id")
	p.add("aws_s3_bucket", nil, "bucket=prod")
	for _, env := range []string{"prod", "staging"} {
		p.add("aws_iam_role_policy", nil, "role="+p.add("aws_iam_role", nil, "name_prefix=app-", "name=app-"+env[:1]), "name=read", "policy=read "+env)
	}
	parameter := p.aws.Add("aws_ssm_parameter", map[string]string{"name": "/role", "value": "app-p"}, nil)
	p.rebuildState().is("aws_iam_role.r", match.StatusIdentified)
	parameter.Attributes["value"] = "app-s"
	r := p.rebuildState().has("aws_ssm_parameter.role", "/role", "aws_s3_bucket.b", "prod").is("aws_iam_role.r", match.StatusAmbiguous, "app-p", "app-s")
	if m := r.instance("aws_iam_role.r").Match; !strings.Contains(m.Evidence, "does not refer to aws_s3_bucket.b") {
		t.Errorf("got %+v", m)
	}
}
