package recovery

import (
	"maps"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/match"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/problem"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/report"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/source"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfstate"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/fakeaws"
)

// untaggedProject has no estate and no wrapper, and is matched. Its configuration is added with declare.
func untaggedProject(t *testing.T) *project {
	t.Parallel()
	p := newProject(t, "")
	p.provider, p.Estate, p.bare, p.Matching = "", "", true, &Matching{}
	return p
}

// declare adds a block. Its arguments are lines of HCL.
func (p *project) declare(address string, arguments ...string) *project {
	typeName, name, _ := strings.Cut(address, ".")
	p.config += `resource "` + typeName + `" "` + name + `" {;` + strings.Join(arguments, ";") + ";};"
	return p
}

func nameTag(name string) map[string]string { return map[string]string{"Name": name} }

// is requires a status, and exactly these candidates.
func (r *recovered) is(address string, status match.Status, candidates ...string) *recovered {
	r.t.Helper()
	m := r.instance(address).Match
	var got []string
	for _, c := range m.Candidates {
		got = append(got, c.ID)
	}
	if m.Status != status || !slices.Equal(slices.Sorted(slices.Values(got)), slices.Sorted(slices.Values(candidates))) {
		r.t.Errorf("%s: got %+v, want %s with the candidates %q", address, m, status, candidates)
	}
	return r
}

// network declares what the resources of deployNetwork are created from, for the environment prod.
func (p *project) network() *project {
	return p.declare("aws_vpc.main", `cidr_block = "10.0.0.0/16"`, `tags = { Name = "prod" }`).
		declare("aws_internet_gateway.gw", "vpc_id = aws_vpc.main.id").
		declare("aws_subnet.s", "count = 2", "vpc_id = aws_vpc.main.id", `cidr_block = "10.0.${count.index}.0/24"`).
		declare("aws_route_table.rt", "count = 2", "vpc_id = aws_vpc.main.id").
		declare("aws_route_table_association.a", "count = 2", "subnet_id = aws_subnet.s[count.index].id",
			"route_table_id = aws_route_table.rt[count.index].id").
		declare("aws_eip.nat", `domain = "vpc"`).
		declare("aws_nat_gateway.nat", "allocation_id = aws_eip.nat.id", "subnet_id = aws_subnet.s[0].id")
}

// deployNetwork returns the ID of each instance. The route tables are created in reverse, so that order is no evidence.
func (p *project) deployNetwork(env string) map[string]string {
	vpc := p.add("aws_vpc", nameTag(env), "cidr_block=10.0.0.0/16")
	ids := map[string]string{"aws_vpc.main": vpc, "aws_internet_gateway.gw": p.add("aws_internet_gateway", nil, "vpc_id="+vpc)}
	for _, n := range []string{"1", "0"} {
		subnet, table := p.add("aws_subnet", nil, "vpc_id="+vpc, "cidr_block=10.0."+n+".0/24"), p.add("aws_route_table", nil, "vpc_id="+vpc)
		ids["aws_subnet.s["+n+"]"], ids["aws_route_table.rt["+n+"]"] = subnet, table
		ids["aws_route_table_association.a["+n+"]"] = p.add("aws_route_table_association", nil, "subnet_id="+subnet, "route_table_id="+table)
	}
	ids["aws_eip.nat"] = p.add("aws_eip", nil, "domain=vpc")
	ids["aws_nat_gateway.nat"] = p.add("aws_nat_gateway", nil, "allocation_id="+ids["aws_eip.nat"], "subnet_id="+ids["aws_subnet.s[0]"])
	return ids
}

func pairs(ids map[string]string) (out []string) {
	for address, id := range ids {
		out = append(out, address, id)
	}
	return out
}

func TestOneDecisionSettlesANetwork(t *testing.T) {
	p := untaggedProject(t).network()
	other, ours := p.deployNetwork("staging"), p.deployNetwork("prod")
	r := p.rebuildState().has().is("aws_vpc.main", match.StatusProposed, ours["aws_vpc.main"], other["aws_vpc.main"])
	for address, id := range ours {
		if i := r.instance(address); i.Match.Status != match.StatusProposed || i.Match.Decision != "aws_vpc.main" || i.ID != id || i.Match.Accepted {
			t.Errorf("%s: got %s and %+v, want %s to follow from the VPC", address, i.ID, i.Match, id)
		}
	}
	if r.result.Matched() {
		t.Error("a proposal counts as identified")
	}
	p.Matching.AcceptProposals = true
	if r = p.rebuildState().has(pairs(ours)...); !r.result.Matched() {
		t.Errorf("got %+v", r.result.Instances)
	}
}

func TestNothingOfAnotherDeploymentIsTaken(t *testing.T) {
	p := untaggedProject(t).network().declare("aws_kms_key.k").declare("aws_ebs_volume.v", `availability_zone = "a"`)
	p.declare("aws_kms_alias.k", `name = "alias/prod"`, "target_key_id = aws_kms_key.k.id")
	other, key, volume := p.deployNetwork("staging"), p.add("aws_kms_key", nil), p.add("aws_ebs_volume", nil, "availability_zone=a")
	p.add("aws_kms_alias", nil, "name=alias/staging", "target_key_id="+key)
	p.Matching.AcceptProposals = true
	r := p.rebuildState().has().is("aws_vpc.main", match.StatusAbsent, other["aws_vpc.main"]).is("aws_kms_alias.k", match.StatusUnknown)
	r.is("aws_kms_key.k", match.StatusAmbiguous, key).is("aws_ebs_volume.v", match.StatusAmbiguous, volume).is("aws_subnet.s[0]", match.StatusUnknown)
	if from := r.instance("aws_subnet.s[0]").FollowsFrom; from != "aws_vpc.main" {
		t.Errorf("the subnet follows from %q", from)
	}
}

func TestANameIdentifiesWhatItRefersToAndWhatIsInside(t *testing.T) {
	p := untaggedProject(t).network().declare("aws_lb_target_group.web", `name = "prod"`, "vpc_id = aws_vpc.main.id")
	p.deployNetwork("prod") // an abandoned copy
	ours := p.deployNetwork("prod")
	ours["aws_lb_target_group.web"] = p.add("aws_lb_target_group", nil, "name=prod", "vpc_id="+ours["aws_vpc.main"])
	r := p.rebuildState().has(pairs(ours)...)
	for address, evidence := range map[string]string{
		"aws_vpc.main":          "The vpc_id of aws_lb_target_group.web refers to it.",
		"aws_route_table.rt[1]": "The route_table_id of aws_route_table_association.a[1] refers to it.",
		"aws_eip.nat":           "The allocation_id of aws_nat_gateway.nat refers to it.",
	} {
		if m := r.instance(address).Match; m.Status != match.StatusIdentified || !strings.Contains(m.Evidence, evidence) {
			t.Errorf("%s: got %+v, want %q", address, m, evidence)
		}
	}
}

// aliased declares a key with an alias, and points the alias at a new key.
func (p *project) aliased(tags map[string]string, arguments ...string) (key string) {
	p.declare("aws_kms_key.k", `description = "prod"`, `tags = { Env = "prod" }`)
	p.declare("aws_kms_alias.k", `name = "alias/prod"`, "target_key_id = aws_kms_key.k.id")
	key = p.add("aws_kms_key", tags, arguments...)
	p.add("aws_kms_alias", nil, "name=alias/prod", "target_key_id="+key)
	return key
}

func TestDriftIsReportedAndUndoesNoIdentification(t *testing.T) {
	p := untaggedProject(t)
	key := p.aliased(map[string]string{"Added": "by hand"}, "description=prod")
	i := p.rebuildState().has("aws_kms_key.k", key, "aws_kms_alias.k", "alias/prod").instance("aws_kms_key.k")
	if !slices.Equal(i.Changes, []string{"tags"}) || i.Outcome != problem.Recovered {
		t.Errorf("got %+v", i)
	}
}

func TestReferenceToWhatLooksLikeAnothersIsNoEvidence(t *testing.T) {
	t.Parallel()
	ours := map[string]string{"Env": "prod"}
	for name, prepare := range map[string]func(*project) (candidates []string){
		"another tag": func(p *project) []string {
			return []string{p.aliased(map[string]string{"Env": "staging"}, "description=prod")}
		},
		"another description": func(p *project) []string { return []string{p.aliased(ours, "description=staging")} },
		"another fits better": func(p *project) []string {
			return []string{p.aliased(nil), p.add("aws_kms_key", ours, "description=prod")}
		},
		"another tool": func(p *project) []string {
			return []string{p.aliased(map[string]string{"Env": "prod", "aws:cloudformation:stack-name": "web"}, "description=prod")}
		},
		"two disagree": func(p *project) []string {
			second := p.add("aws_kms_key", ours, "description=prod")
			p.declare("aws_kms_alias.l", `name = "alias/second"`, "target_key_id = aws_kms_key.k.id")
			p.add("aws_kms_alias", nil, "name=alias/second", "target_key_id="+second)
			return []string{p.aliased(ours, "description=prod"), second}
		},
	} {
		t.Run(name, func(t *testing.T) {
			p := untaggedProject(t)
			p.Matching.AcceptProposals = true
			candidates := prepare(p)
			p.rebuildState().is("aws_kms_key.k", match.StatusAmbiguous, candidates...)
		})
	}
}

func TestIgnoredArgumentIsNoEvidence(t *testing.T) {
	p := untaggedProject(t).declare("aws_kms_key.k")
	p.declare("aws_kms_alias.k", `name = "alias/prod"`, "target_key_id = aws_kms_key.k.id", "lifecycle { ignore_changes = [target_key_id] }")
	p.add("aws_kms_alias", nil, "name=alias/prod", "target_key_id="+p.add("aws_kms_key", nil))
	p.rebuildState().has("aws_kms_alias.k", "alias/prod")
}

// inKnownVPC has the prior state manage a VPC, as aws_vpc.main.
func (p *project) inKnownVPC() (argument string) {
	vpc := p.add("aws_vpc", nil)
	p.declare("aws_vpc.main").remains("aws_vpc.main", vpc)
	return "vpc_id=" + vpc
}

func TestOnlyFitInAParent(t *testing.T) {
	t.Parallel()
	const table, inVPC = "aws_route_table.a", `vpc_id = aws_vpc.main.id; tags = { Tier = "web" }`
	web := map[string]string{"Tier": "web"}
	for name, c := range map[string]struct {
		prepare func(p *project, vpc string)
		want    match.Status
	}{
		"it is alone":            {func(*project, string) {}, match.StatusIdentified},
		"a second one fits":      {func(p *project, vpc string) { p.add("aws_route_table", web, vpc) }, match.StatusAmbiguous},
		"it fits a second block": {func(p *project, _ string) { p.declare("aws_route_table.b", inVPC) }, match.StatusAmbiguous},
		"it may be one that has lost a tag": {
			func(p *project, _ string) {
				p.declare("aws_route_table.b", strings.Replace(inVPC, "{", `{ Name = "b",`, 1))
			},
			match.StatusAmbiguous,
		},
		"it has drifted": {func(p *project, _ string) { p.aws.Resources[1].Tags["Added"] = "x" }, match.StatusAmbiguous},
		"a second one is CloudFormation's": {func(p *project, vpc string) {
			p.add("aws_route_table", map[string]string{"Tier": "web", "aws:cloudformation:stack-name": "web"}, vpc)
		}, match.StatusIdentified},
		"it is the main one": {func(p *project, _ string) { p.aws.Resources[1].IsDefault = true }, match.StatusAbsent},
		"the listing fails":  {func(p *project, _ string) { p.aws.ListError = fakeaws.ErrDenied }, match.StatusUnknown},
	} {
		t.Run(name, func(t *testing.T) {
			p := untaggedProject(t)
			vpc := p.inKnownVPC()
			id := p.declare(table, inVPC).add("aws_route_table", web, vpc)
			c.prepare(p, vpc)
			r := p.rebuildState()
			p.check(r.err)
			if m := r.instance(table).Match; m.Status != c.want || (r.ids[table] == id) != (c.want == match.StatusIdentified) {
				t.Errorf("got %+v and %v, want %s", m, r.ids, c.want)
			}
		})
	}
}

func TestBlockWithNothingButAParentIsOnlyProposed(t *testing.T) {
	p := untaggedProject(t)
	vpc := p.inKnownVPC()
	table := p.declare("aws_route_table.a", "vpc_id = aws_vpc.main.id").add("aws_route_table", nil, vpc)
	p.rebuildState().has().is("aws_route_table.a", match.StatusProposed, table)
}

func TestReferencedResourceWithoutItsPartsMayBeAnothers(t *testing.T) {
	p := untaggedProject(t).declare("aws_iam_role.r", `name_prefix = "app-"`)
	p.declare("aws_iam_role_policy.p", "role = aws_iam_role.r.id", `name = "prod"`, `policy = "{}"`)
	p.declare("aws_ssm_parameter.role", `name = "/prod"`, "value = aws_iam_role.r.id")
	ours, other := p.add("aws_iam_role", nil, "name_prefix=app-", "name=app-1"), p.add("aws_iam_role", nil, "name_prefix=app-", "name=app-2")
	policy := p.add("aws_iam_role_policy", nil, "role="+ours, "name=prod", "policy={}")
	parameter := p.aws.Add("aws_ssm_parameter", map[string]string{"name": "/prod", "value": ours}, nil)
	p.rebuildState().has("aws_ssm_parameter.role", "/prod", "aws_iam_role.r", ours, "aws_iam_role_policy.p", policy)
	parameter.Attributes["value"] = other
	p.rebuildState().has("aws_ssm_parameter.role", "/prod").is("aws_iam_role.r", match.StatusAmbiguous, ours, other)
}

func TestNameWithOtherTags(t *testing.T) {
	p := untaggedProject(t).declare("aws_s3_bucket.b", `bucket = "logs"`, `tags = { Env = "prod", Version = "2" }`)
	bucket := p.aws.Add("aws_s3_bucket", map[string]string{"bucket": "logs"}, map[string]string{"Env": "prod", "Version": "1"})
	if m := p.rebuildState().has("aws_s3_bucket.b", "logs").instance("aws_s3_bucket.b").Match; !strings.Contains(m.Evidence, `Version = "1"`) {
		t.Errorf("got %+v", m)
	}
	bucket.Tags["Env"] = "staging"
	p.rebuildState().has().is("aws_s3_bucket.b", match.StatusAmbiguous, "logs").explains("aws_s3_bucket.b", `tags.Env = "staging"`)
}

func TestResourceInItsPlaceMayBeAnotherTeams(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		isShared bool
		tags     map[string]string
		want     match.Status
	}{
		"without its tag":                   {want: match.StatusIdentified},
		"with another tag":                  {tags: nameTag("theirs"), want: match.StatusIdentified},
		"with another tag, in a shared VPC": {isShared: true, tags: nameTag("theirs"), want: match.StatusAmbiguous},
		"in a shared VPC":                   {isShared: true, tags: nameTag("ours"), want: match.StatusProposed},
	} {
		t.Run(name, func(t *testing.T) {
			p := untaggedProject(t)
			vpc, reference := p.inKnownVPC(), "vpc_id = aws_vpc.main.id"
			if c.isShared {
				reference = strings.Replace(vpc, "=", ` = "`, 1) + `"`
			}
			p.declare("aws_subnet.s", reference, `cidr_block = "10.0.0.0/24"`, `tags = { Name = "ours" }`)
			p.add("aws_subnet", c.tags, vpc, "cidr_block=10.0.0.0/24")
			if m := p.rebuildState().instance("aws_subnet.s").Match; m.Status != c.want {
				t.Errorf("got %+v, want %s", m, c.want)
			}
		})
	}
}

func TestParentMayBeNamedThroughAnotherResource(t *testing.T) {
	p := untaggedProject(t)
	vpc := p.inKnownVPC()
	p.declare("aws_subnet.s", "vpc_id = aws_vpc.main.id", `cidr_block = "10.0.0.0/24"`)
	p.declare("aws_route_table.rt", "vpc_id = aws_subnet.s.vpc_id", `tags = { Name = "ours" }`)
	subnet := p.add("aws_subnet", nil, vpc, "cidr_block=10.0.0.0/24")
	table := p.add("aws_route_table", nameTag("ours"), vpc)
	p.rebuildState().has("aws_subnet.s", subnet, "aws_route_table.rt", table)
}

func TestASharedKeyIsNoParent(t *testing.T) {
	p := untaggedProject(t).declare("aws_ebs_volume.v", `availability_zone = "a"`, "kms_key_id = aws_kms_key.k.id", `tags = { Name = "data" }`)
	key := p.aliased(map[string]string{"Env": "prod"}, "description=prod")
	volume := p.add("aws_ebs_volume", nameTag("data"), "availability_zone=a", "kms_key_id="+key)
	p.rebuildState().is("aws_ebs_volume.v", match.StatusProposed, volume)
}

func TestLabeledResourceThatRefersToAnIdentifiedOneIsIdentified(t *testing.T) {
	p := untaggedProject(t).declare("aws_ssm_parameter.image", `name = "/prod"`, `value = "x"`)
	p.declare("aws_instance.labeled", "ami = aws_ssm_parameter.image.id", `tags = { Name = "web" }`)
	p.declare("aws_instance.plain", "ami = aws_ssm_parameter.image.id")
	p.add("aws_ssm_parameter", nil, "name=/prod", "value=x")
	other := p.add("aws_instance", nameTag("web"), "ami=/staging")
	labeled, plain := p.add("aws_instance", nameTag("web"), "ami=/prod"), p.add("aws_instance", nil, "ami=/prod")
	p.rebuildState().has("aws_ssm_parameter.image", "/prod", "aws_instance.labeled", labeled).
		is("aws_instance.plain", match.StatusProposed, plain, other)
}

func TestAKeyDoesNotHideAnotherReference(t *testing.T) {
	p := untaggedProject(t).declare("aws_ssm_parameter.image", `name = "/prod"`, `value = "x"`)
	p.declare("aws_instance.web", "ami = aws_ssm_parameter.image.id", "instance_type = aws_kms_key.k.id", `tags = { Name = "web" }`)
	key := p.aliased(map[string]string{"Env": "prod"}, "description=prod")
	p.add("aws_ssm_parameter", nil, "name=/prod", "value=x")
	web := p.add("aws_instance", nameTag("web"), "ami=/prod", "instance_type="+key)
	p.rebuildState().is("aws_instance.web", match.StatusIdentified).has(
		"aws_ssm_parameter.image", "/prod", "aws_kms_key.k", key, "aws_kms_alias.k", "alias/prod", "aws_instance.web", web)
}

func TestRuleOfASharedListener(t *testing.T) {
	t.Parallel()
	const theirs = `{"host_header":{"values":["theirs"]},"http_header":{"values":["secret"]}}`
	for name, c := range map[string]struct {
		forwards  bool
		condition string
		want      match.Status
	}{
		"to our target group":    {forwards: true, condition: "ours", want: match.StatusIdentified},
		"with a fixed response":  {condition: "ours", want: match.StatusProposed},
		"with another condition": {forwards: true, condition: theirs, want: match.StatusAmbiguous},
	} {
		t.Run(name, func(t *testing.T) {
			p := untaggedProject(t).declare("aws_lb_target_group.web", `name = "prod"`)
			configured, action := "aws_lb_target_group.web.arn", p.add("aws_lb_target_group", nil, "name=prod")
			if !c.forwards {
				configured, action = `"gone"`, "gone"
			}
			p.declare("aws_lb_listener_rule.r", `listener_arn = "shared"`, "priority = 7", `condition = "ours"`, "action = "+configured)
			p.add("aws_lb_listener_rule", nil, "listener_arn=shared", "priority=7", "condition="+c.condition, "action="+action)
			if m := p.rebuildState().instance("aws_lb_listener_rule.r").Match; m.Status != c.want {
				t.Errorf("got %+v, want %s", m, c.want)
			} else if c.want == match.StatusAmbiguous && !slices.Equal(m.Candidates[0].Traits, []string{`priority = "7"`, `condition has "theirs"`}) {
				t.Errorf("got %q, want the host and no header", m.Candidates[0].Traits)
			}
		})
	}
}

func TestPrivateZone(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		vpcs, comment string
		isIdentified  bool
	}{
		"in its VPC":           {vpcs: `{"vpc_id":"vpc-ours"}`, comment: "prod", isIdentified: true},
		"in another VPC":       {vpcs: `{"vpc_id":"vpc-other"}`, comment: "prod"},
		"also in another VPC":  {vpcs: `[{"vpc_id":"vpc-ours"},{"vpc_id":"vpc-other"}]`, comment: "prod"},
		"with another comment": {vpcs: `{"vpc_id":"vpc-ours"}`, comment: "staging"},
	} {
		t.Run(name, func(t *testing.T) {
			p := untaggedProject(t).declare("aws_route53_zone.z", `name = "internal"`, `comment = "prod"`,
				`vpc = jsonencode({ vpc_id = "vpc-ours" })`, "lifecycle { ignore_changes = [vpc] }")
			p.add("aws_route53_zone", nil, "name=internal", "comment=public")
			zone := p.add("aws_route53_zone", nil, "name=internal", "comment="+c.comment, "vpc="+c.vpcs)
			i := p.rebuildState().instance("aws_route53_zone.z")
			if isIdentified := i.Match.Status == match.StatusIdentified; isIdentified != c.isIdentified || isIdentified && i.ID != zone {
				t.Errorf("got %s and %+v", i.ID, i.Match)
			}
			showsOther := func(c report.Candidate) bool { return slices.Contains(c.Traits, `vpc has "vpc-other"`) }
			if strings.Contains(c.vpcs, "other") && !slices.ContainsFunc(i.Match.Candidates, showsOther) {
				t.Errorf("the other VPC is not shown: %+v", i.Match)
			}
		})
	}
}

func TestReferencedResourceThatRefersElsewhereMayBeAnothers(t *testing.T) {
	t.Parallel()
	for description, want := range map[string]match.Status{
		"changed by hand for shop/*": match.StatusIdentified, "for shop-staging/*": match.StatusAmbiguous, "for other/*": match.StatusAmbiguous,
	} {
		t.Run(description, func(t *testing.T) {
			p := untaggedProject(t).declare("aws_s3_bucket.b", `bucket = "shop"`)
			p.declare("aws_instance.i", `instance_type = "for ${aws_s3_bucket.b.id}/*"`)
			p.declare("aws_ssm_parameter.id", `name = "/prod"`, "value = aws_instance.i.id")
			p.add("aws_s3_bucket", nil, "bucket=shop")
			p.add("aws_ssm_parameter", nil, "name=/prod", "value="+p.add("aws_instance", nil, "instance_type="+description))
			if m := p.rebuildState().instance("aws_instance.i").Match; m.Status != want {
				t.Errorf("got %+v, want %s", m, want)
			}
		})
	}
}

func TestFitWithoutItsPartIsNotProposedIfNothingIsIdentified(t *testing.T) {
	p := untaggedProject(t).declare("aws_kms_key.k", `description = "data"`)
	p.declare("aws_kms_alias.k", `name = "alias/prod"`, "target_key_id = aws_kms_key.k.id")
	key := p.add("aws_kms_key", nil, "description=data")
	p.rebuildState().is("aws_kms_key.k", match.StatusAmbiguous, key)
	p.declare("aws_s3_bucket.b", `bucket = "prod"`).add("aws_s3_bucket", nil, "bucket=prod")
	p.rebuildState().is("aws_kms_key.k", match.StatusProposed, key)
}

func TestReferenceThatAWSDoesNotReturnIdentifiesNothing(t *testing.T) {
	p := untaggedProject(t).declare("aws_ssm_parameter.image", `name = "/prod"`, `value = "x"`)
	p.declare("aws_instance.c", "user_data = aws_ssm_parameter.image.id", `tags = { Name = "web" }`)
	p.add("aws_ssm_parameter", nil, "name=/prod", "value=x")
	p.add("aws_instance", nameTag("web"), "user_data=/staging")
	p.rebuildState().has("aws_ssm_parameter.image", "/prod")
}

func TestLaterEvidenceWithdrawsAMatch(t *testing.T) {
	p := untaggedProject(t).declare("aws_vpc.main").declare("aws_security_group.g", "vpc_id = aws_vpc.main.id")
	p.declare("aws_ssm_parameter.group", `name = "/group"`, "value = aws_security_group.g.id")
	p.declare("aws_lb_target_group.web", `name = "prod"`, "vpc_id = aws_vpc.main.id")
	ours, other := p.add("aws_vpc", nil), p.add("aws_vpc", nil)
	group := p.add("aws_security_group", nil, "vpc_id="+other)
	p.add("aws_ssm_parameter", nil, "name=/group", "value="+group)
	p.add("aws_lb_target_group", nil, "name=prod", "vpc_id="+ours)
	if r := p.rebuildState().is("aws_security_group.g", match.StatusAmbiguous, group); r.ids["aws_vpc.main"] != ours {
		t.Errorf("got %v", r.ids)
	}
}

func TestResourcesOfOthersAreExcludedWithTheirParts(t *testing.T) {
	t.Parallel()
	for owner, prepare := range map[string]func(*project, map[string]string){
		"Crossplane": func(_ *project, tags map[string]string) { tags["crossplane-name"] = "web" },
		"other.tfstate": func(p *project, _ map[string]string) {
			p.remains("aws_s3_bucket.theirs", "logs")
			state, err := tfstate.Parse(p.Prior)
			p.check(err)
			p.Prior, p.Matching.OtherStates = nil, []source.OtherState{{Name: "other.tfstate", State: state}}
		},
	} {
		t.Run(owner, func(t *testing.T) {
			p := untaggedProject(t).declare("aws_s3_bucket.b", `bucket = "logs"`)
			p.declare("aws_s3_bucket_policy.b", "bucket = aws_s3_bucket.b.bucket", `policy = "{}"`)
			p.add("aws_s3_bucket", nil, "bucket=logs")
			p.add("aws_s3_bucket_policy", nil, "bucket=logs", "policy={}")
			p.rebuildState().has("aws_s3_bucket.b", "logs", "aws_s3_bucket_policy.b", "logs")
			prepare(p, p.aws.Resources[0].Tags)
			p.rebuildState().has().is("aws_s3_bucket.b", match.StatusAbsent, "logs").explains("aws_s3_bucket.b", owner)
		})
	}
}

func TestOwnershipTagsIdentifyUnlessTheyAreIgnored(t *testing.T) {
	p := untaggedProject(t).declare("aws_kms_key.k").declare("aws_sns_topic.t", `name = "t"`)
	p.Estate = "shop"
	key, topic := p.own("aws_kms_key.k"), p.own("aws_sns_topic.old", "name=t")
	p.rebuildState().has("aws_kms_key.k", key).explains("aws_sns_topic.t", "tagged as aws_sns_topic.old")
	p.Matching.IgnoreTags = true
	p.rebuildState().has("aws_sns_topic.t", topic)
}

func TestAccountSettingNeedsOtherEvidence(t *testing.T) {
	p := untaggedProject(t).declare("aws_future_options.o", `value = "on"`).declare("aws_s3_bucket.b", `bucket = "prod"`)
	p.add("aws_future_options", nil, "value=on")
	p.rebuildState().has().is("aws_future_options.o", match.StatusProposed, "options")
	p.add("aws_s3_bucket", nil, "bucket=prod")
	p.rebuildState().has("aws_future_options.o", "options", "aws_s3_bucket.b", "prod")
}

// randomBuckets declares two buckets with one random suffix, and creates them.
func (p *project) randomBuckets() {
	p.declare("random_pet.p", "length = 2", `separator = "-"`)
	for _, name := range []string{"a", "b"} {
		p.declare("aws_s3_bucket."+name, `bucket = "prod-`+name+`-${random_pet.p.id}"`)
		p.add("aws_s3_bucket", nil, "bucket=staging-"+name+"-old-dog")
		p.add("aws_s3_bucket", nil, "bucket=prod-"+name+"-new-cat")
	}
}

func TestRandomNameIsOnlyProposed(t *testing.T) {
	p := untaggedProject(t)
	p.randomBuckets()
	r := p.rebuildState().has()
	if a, b := r.instance("aws_s3_bucket.a").Match, r.instance("aws_s3_bucket.b").Match; a.Status != match.StatusProposed || a.Decision != b.Decision {
		t.Errorf("got %+v and %+v, want one decision", a, b)
	}
	r.reports("random_pet.p", problem.Missing, problem.Proposed)
	p.Matching.AcceptProposals = true
	p.rebuildState().has("aws_s3_bucket.a", "prod-a-new-cat", "aws_s3_bucket.b", "prod-b-new-cat", "random_pet.p", "new-cat")
}

func TestResourceIsNotAbsentIfARandomValueIsHidden(t *testing.T) {
	p := untaggedProject(t).declare("random_pet.p", "length = 2", `separator = "-"`)
	p.declare("aws_vpc.v", `tags = { Name = substr(random_pet.p.id, 0, 3) }`)
	p.rebuildState().is("aws_vpc.v", match.StatusUnknown)
	id := p.add("aws_vpc", nameTag("new"))
	p.rebuildState().is("aws_vpc.v", match.StatusAmbiguous, id)
}

func TestChildIsNotAbsentIfItsParentHasAnUnsolvedRandomName(t *testing.T) {
	p := untaggedProject(t).declare("random_pet.p", "length = 2", `separator = "-"`).
		declare("aws_iam_role.r", `name = "app-${random_pet.p.id}"`).
		declare("aws_iam_role_policy.p", "role = aws_iam_role.r.name", `name_prefix = "logs"`, `policy = "{}"`).
		declare("aws_s3_bucket.gone", `bucket = "app-${random_pet.p.id}"`)
	for _, role := range []string{"app-old-dog", "app-new-cat"} {
		p.add("aws_iam_role", nil, "name="+role)
		p.add("aws_iam_role_policy", nil, "role="+role, "name=logs1", "policy={}")
	}
	p.rebuildState().is("aws_iam_role.r", match.StatusAmbiguous, "app-old-dog", "app-new-cat").
		is("aws_iam_role_policy.p", match.StatusUnknown).is("aws_s3_bucket.gone", match.StatusAbsent)
}

// forImportBlocks accepts the proposals, and writes no state.
func (p *project) forImportBlocks() *recovered {
	p.t.Helper()
	out := p.newRecovered()
	p.Matching = &Matching{AcceptProposals: true, ForImportBlocks: true}
	p.CLI, p.Environment = p.cli.In(p.write()), fakeaws.Environment{Account: p.aws, Bare: true}
	out.result, out.err = Run(p.t.Context(), p.Options)
	p.check(out.err)
	return out
}

func TestImportBlockHasAnIdentityOnlyIfTheCLIAcceptsOne(t *testing.T) {
	identity := source.Target{Identity: map[string]string{"widget_id": "w1", "name": "a"}}
	for _, c := range []struct {
		version, typeName string
		want              source.Target
	}{
		{"1.12.0-beta1", "aws_future_widget_part", identity},
		{"1.15.5", "aws_future_widget_link", identity},
		{"1.11.5", "aws_future_widget_part", source.Target{ImportID: "w1+a"}},
		{"1.9.1", "aws_future_widget_link", source.Target{}},
	} {
		t.Run(c.version, func(t *testing.T) {
			p := untaggedProject(t).declare(c.typeName+".x", `widget_id = "w1"`, `name = "a"`)
			p.cli.Version = c.version
			p.add("aws_future_widget", nil)
			p.add(c.typeName, nil, "widget_id=w1", "name=a")
			got := p.forImportBlocks().instance(c.typeName + ".x")
			if !reflect.DeepEqual(got.Match.Target, c.want) || got.IsOpen() != c.want.IsZero() {
				t.Errorf("got %+v, want %+v", got.Match, c.want)
			}
		})
	}
}

func TestNoImportBlockLeadsToAnOverwrittenSecret(t *testing.T) {
	p := untaggedProject(t).declare("aws_ssm_parameter.p", `name = "/password"`, `value_wo = "new"`, `value_wo_version = "1"`)
	p.add("aws_ssm_parameter", nil, "name=/password", "value=old")
	r := p.forImportBlocks()
	if i := r.instance("aws_ssm_parameter.p"); !strings.Contains(i.Match.NoBlock, "value_wo_version. Only writing the state") || !i.IsOpen() {
		t.Errorf("got %+v and %+v", i, i.Match)
	}
	if got := r.result.NextPlan.Actions; !maps.Equal(got, map[report.Action]int{report.Create: 1}) {
		t.Errorf("the next plan is %v, but has no import block", got)
	}
	p.Matching.ForImportBlocks = false
	if i := p.rebuildState().has("aws_ssm_parameter.p", "/password").instance("aws_ssm_parameter.p"); len(i.Changes) > 0 {
		t.Errorf("with a state, the next plan changes %q", i.Changes)
	}
}

func TestSearchedPlacesAreReported(t *testing.T) {
	p := untaggedProject(t).declare("aws_vpc.a").declare("aws_vpc.b").declare("aws_vpc.far", `region = "eu-west-1"`)
	want := []report.Place{{Account: fakeaws.AccountID, Region: "eu-west-1"}, {Account: fakeaws.AccountID, Region: fakeaws.Region}}
	if got := p.rebuildState().result.Searched; !slices.Equal(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
}

func TestNoImportBlockLeadsToAReplacementForALostValue(t *testing.T) {
	p := untaggedProject(t)
	p.randomBuckets()
	result := p.forImportBlocks().result
	if got := result.NextPlan.Actions; !maps.Equal(got, map[report.Action]int{report.Create: 3}) {
		t.Errorf("the next plan is %v, but has no import block", got)
	}
	for _, i := range result.Instances {
		if i.Match == nil || !strings.Contains(i.Match.NoBlock, "writing the state") || !i.IsOpen() {
			t.Errorf("%s: got %+v", i.Address, i.Match)
		}
	}
}

func TestRecoveryFindsTagsThatAWSDoesNotList(t *testing.T) {
	t.Parallel()
	p := newProject(t, "").declare("aws_kms_key.k").declare("aws_kms_key.untagged")
	p.add("aws_kms_key", nil)
	key := p.own("aws_kms_key.k")
	p.aws.Lagging = true
	p.rebuildState().has("aws_kms_key.k", key)
}
