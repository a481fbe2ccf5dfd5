package match

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"
)

// followingScenarios are about resources that differ from the configuration, and follow from a settled one all the same.
func followingScenarios() []scenario {
	const (
		subnet    = "aws_subnet.s cidr_block=a tags.Name=public"
		relabeled = vpc + "aws_subnet subnet-1 vpc_id=vpc-1 cidr_block=a tags.Name=shop-public1"
		table     = "aws_route_table.t tags.Name=private" + inVPC + "; aws_subnet.s !stored=subnet-1\n" +
			"aws_route_table_association.a subnet_id=${aws_subnet.s} route_table_id=${aws_route_table.t}"
		tables = vpc + `aws_subnet subnet-1; aws_route_table rtb-1 vpc_id=vpc-1 tags.Name=shop-a; aws_route_table rtb-2 vpc_id=vpc-1 tags.Name=shop-b
			aws_route_table_association a-1 subnet_id=subnet-1 route_table_id=rtb-2; aws_route_table_association !incomplete`
		server   = "aws_instance.i instance_type=small tags.Name=web tags.Team=shop" + inVPC
		inline   = "aws_iam_role_policy.p name=publish role=${aws_iam_role.r} policy=" + `{"Statement":{"Effect":"Allow","Action":"sns:*","Resource":"*"}}`
		ofRole   = "; aws_iam_role.r !stored=role-1"
		handMade = "aws_iam_role role-1; aws_iam_role_policy p-1 role=role-1 name=Access policy=" +
			`{"Statement":[{"Sid":"VisualEditor0","Effect":"Allow","Action":["sns:*"],"Resource":"*"}]}`
	)
	with := func(rule, blocks, resources, want string) scenario {
		return scenario{rule: rule, policy: importing, blocks: blocks, resources: resources, want: want}
	}
	silent := func(s scenario) scenario { s.isSilent = true; return s }
	accepted := func(s scenario) scenario { s.policy = accepting; return s }
	return []scenario{
		with("unique-arguments", subnet+inVPC, relabeled, "identified subnet-1"),
		with("rank", subnet+" tags.Env=prod"+inVPC, relabeled+" tags.Env=blue", "ambiguous [subnet-1]"),
		with("rank", subnet+" tags.Tier=web"+inVPC, relabeled+" tags.Tier=data", "ambiguous [subnet-1]"),
		with("rank", subnet+inVPC, relabeled+" tags.Team=data", "ambiguous [subnet-1]"),
		with("unique-arguments", subnet+inVPC, "aws_vpc vpc-1 tags.Team=shop; "+relabeled[len(vpc):]+" tags.Team=shop", "identified subnet-1"),
		with("other-environment-tag", bucket+" tags.Env=prod", "aws_s3_bucket logs bucket=logs tags.environment=Staging", `ambiguous … "Staging"`),
		with("described-otherwise", "aws_kms_key.k; aws_ssm_parameter.p name=/p key_id=${aws_kms_key.k}",
			"aws_kms_key key-1 description=company; aws_ssm_parameter /p name=/p key_id=key-1", "ambiguous [key-1]"),
		silent(with("sets-only-a-parent", "aws_iam_access_key.k user=${aws_iam_user.u}; aws_iam_user.u !stored=user-1",
			"aws_iam_user user-1; aws_iam_access_key key-1 user=user-1", "proposed [key-1]")),
		with("rank", subnet+" availability_zone=a"+inVPC, relabeled+" availability_zone=b", "ambiguous [subnet-1]"),
		// The VPC is only a proposal here, so it may be another deployment's.
		accepted(with("rank", subnet+" vpc_id=${aws_vpc.main}; aws_vpc.main cidr_block=b", "aws_vpc vpc-1 cidr_block=b; "+relabeled[len(vpc):], "ambiguous [subnet-1]")),
		accepted(with("other-environment-tag", "aws_security_group.g name=web tags.Name=prod vpc_id=${aws_vpc.main}; aws_vpc.main cidr_block=b",
			"aws_vpc vpc-1 cidr_block=b; aws_security_group sg-1 vpc_id=vpc-1 name=web tags.Name=blue", "ambiguous")),
		with("other-environment-tag", bucket+" tags.Token=new", "aws_s3_bucket logs bucket=logs tags.Token=old",
			"identified logs … another value in tags.Token than"),
		with("reference-from-open", table, tables, "identified rtb-2"),
		with("reference", "aws_eip.e tags.Name=nat; aws_nat_gateway.n allocation_id=${aws_eip.e} !import=nat-1",
			"aws_eip eip-1 tags.Name=shop-eip; aws_nat_gateway nat-1 allocation_id=eip-1", "identified eip-1"),
		with("other-name-or-label", "aws_eip.e tags.Name=nat; aws_ssm_parameter.p name=/p value=${aws_eip.e}",
			"aws_eip eip-1 tags.Name=shop-eip; aws_ssm_parameter /p name=/p value=eip-1", "ambiguous [eip-1]"),
		with("reference-from-open", "aws_future_part.p uri=a api_id=${aws_vpc.main}; aws_vpc.main !stored=vpc-1\n"+
			"aws_route.r route_key=/orders api_id=${aws_vpc.main} target=${aws_future_part.p}",
			vpc+"aws_future_part part-1 api_id=vpc-1 uri=b; aws_route route-1 api_id=vpc-1 route_key=/orders target=part-1", "identified part-1"),
		// A VPC holds any number of servers, so being in it is no place of one's own.
		with("rank", server, vpc+"aws_instance i-1 vpc_id=vpc-1 instance_type=small tags.Name=mail tags.Team=shop", "ambiguous [i-1]"),

		with("only-anchored-near-fit", server, vpc+"aws_instance i-1 vpc_id=vpc-1 instance_type=small tags.Name=web", "identified i-1"),
		silent(with("has-drifted", server, vpc+"aws_instance i-1 vpc_id=vpc-1 instance_type=large tags.Name=web", "proposed [i-1]")),
		silent(with("tags-may-tell-apart", server, vpc+"aws_instance i-1 vpc_id=vpc-1 instance_type=small", "ambiguous [i-1]")),
		with("rank", server, vpc+"aws_instance i-1 vpc_id=vpc-1 instance_type=small tags.Name=web tags.Env=test", "ambiguous [i-1]"),
		with("rank", server+"; aws_instance.j vpc_id=${aws_vpc.main} instance_type=large", vpc+"aws_instance i-1 vpc_id=vpc-1 instance_type=small tags.Name=web",
			"ambiguous [i-1]"),
		accepted(with("accept-proposal", "aws_vpc.v cidr_block=a tags.Name=shop tags.Team=shop", "aws_vpc vpc-1 cidr_block=a tags.Name=shop", "proposed vpc-1")),
		accepted(with("near-fit-unnamed", "aws_vpc.v cidr_block=a tags.Name=shop", "aws_vpc vpc-1 cidr_block=a", "ambiguous [vpc-1]")),

		with("renamed-child", inline+ofRole, handMade, "identified p-1 … in aws_iam_role.r that has the configured content"),
		with("rank", inline+ofRole, handMade+strings.NewReplacer("p-1", "p-2", "Access", "Copy").Replace(handMade[len("aws_iam_role role-1"):]),
			"ambiguous [p-1 p-2]"),
		with("no-proof", inline+ofRole, strings.Replace(handMade, "sns:*", "s3:*", 1), "absent"),
		// Something may call the key by the name of an alias, so two aliases of one key are two resources.
		silent(with("renamed-child", "aws_kms_alias.a name=alias/new target_key_id=${aws_kms_key.k}; aws_kms_key.k !stored=key-1",
			"aws_kms_key key-1; aws_kms_alias alias-1 name=alias/old target_key_id=key-1", "ambiguous [alias-1]")),
	}
}

// rankingScenarios are about what no rule settles.
func rankingScenarios() []scenario {
	const (
		role     = "aws_iam_role.r name=orders-worker"
		function = role + "; aws_ssm_parameter.p name=/p value="
		roles    = "aws_iam_role role-1 name=billing; aws_iam_role role-2 name=x7k2; aws_iam_role role-3 name=audit; "
		network  = "aws_vpc.v tags.Name=shop; aws_subnet.a vpc_id=${aws_vpc.v} cidr_block=a; aws_subnet.b vpc_id=${aws_vpc.v} cidr_block=b"
		networks = `aws_vpc vpc-1 tags.Name=one; aws_vpc vpc-2 tags.Name=two; aws_vpc vpc-3 tags.Name=three; aws_subnet subnet-1 vpc_id=vpc-1 cidr_block=c
			aws_subnet subnet-2 vpc_id=vpc-2 cidr_block=a; aws_subnet subnet-3 vpc_id=vpc-3 cidr_block=a; aws_subnet subnet-4 vpc_id=vpc-3 cidr_block=b`
	)
	ranked := func(blocks, resources, want string) scenario {
		return scenario{rule: "rank", policy: accepting, blocks: blocks, resources: resources, want: want}
	}
	absent := func(blocks, resources string) scenario {
		return scenario{rule: "no-proof", policy: accepting, blocks: blocks, resources: resources, want: "absent"}
	}
	return []scenario{
		ranked(role, roles+"aws_iam_role role-4 name=OrdersWorker-role-p04hd8zt", "ambiguous [role-4]"),
		absent(role, roles),
		absent("aws_iam_role.r name=worker-prod", "aws_iam_role role-1 name=worker-staging"),
		absent(role+"; aws_iam_role.other name=orders-worker-2", "aws_iam_role role-1 name=orders-worker-2"),
		ranked(function+"${aws_iam_role.r}", roles+"aws_ssm_parameter /p name=/p value=role-2", "ambiguous [role-2]"),
		ranked(function+"${aws_iam_role.r:name}", roles+"aws_ssm_parameter /p name=/p value=role-2", "ambiguous [role-2]"),
		ranked(network, networks, "ambiguous [vpc-3]"),
		// Both servers are most like i-1, which can be only one of them.
		ranked("aws_instance.b tags.Name=web-app; aws_instance.a tags.Name=web-app-main",
			"aws_instance i-1 tags.Name=WebAppMain; aws_instance i-2 tags.Name=web-app-old-copy", "ambiguous [i-2 i-1]"),
		ranked("aws_instance.i tags.Name=ledger subnet_id=a", "aws_instance i-1 tags.Name=ledger subnet_id=b", "ambiguous [i-1]"),
		ranked("aws_route_table.t tags.Name=public"+inVPC, vpc+"aws_route_table rtb-1 vpc_id=vpc-1 tags.Name=public !default", "ambiguous [rtb-1]"),
		ranked("aws_route_table_association.a subnet_id=s route_table_id=ours",
			"aws_route_table_association a-1 subnet_id=s route_table_id=theirs !obstacle=Taken.", "ambiguous [a-1] … Its place is taken. Taken. So either a-1 is"),
		ranked(setting+".o value=on", setting+" options value=off", "ambiguous [options]"),
		ranked("aws_s3_bucket_policy.p bucket=logs name=daily", "aws_s3_bucket logs bucket=logs", "unknown … One with another name may exist"),
		ranked(role, roles+"aws_iam_role !incomplete", "unknown … One with another name may exist"),
		ranked(role, roles+"aws_iam_role role-4 name=hidden !denied", "unknown … has failed. It is denied."),
		ranked(role, roles+"aws_iam_role !denied", "unknown … may not read 1 more"),
		ranked(role, roles+"aws_iam_role !elsewhere", "ambiguous … Another region"),
		ranked(role, "aws_iam_role role-1 name=orders-worker-2 !state=Elsewhere.", "absent [role-1] … is excluded. Elsewhere."),
		absent("aws_s3_bucket_policy.p bucket=${aws_s3_bucket.b:bucket}; "+bucket, "aws_s3_bucket data bucket=data"),
		{rule: "part-of-rejected", policy: importing, blocks: "aws_s3_bucket_policy.p bucket=${aws_s3_bucket.b:bucket}; " + bucket + " tags.Env=prod",
			resources: "aws_s3_bucket logs bucket=logs tags.Env=live; aws_s3_bucket_policy policy-1 bucket=logs", want: "unknown [] It waits for the answer"},
		{rule: "order-questions", policy: importing, blocks: "aws_s3_bucket_policy.p bucket=${aws_s3_bucket.b:bucket}; " + bucket,
			resources: "aws_s3_bucket Logs-1 bucket=Logs-1", want: "unknown [] It waits for the answer about aws_s3_bucket.b"},
	}
}

func TestTheQuestionThatSettlesMostIsFirst(t *testing.T) {
	t.Parallel()
	w := newWorld(importing, lines(`aws_eip.e tags.Name=nat; aws_iam_role.r name=worker; aws_iam_role.s name=worker-2; aws_vpc.v cidr_block=a tags.Name=shop
		aws_subnet.s vpc_id=${aws_vpc.v} cidr_block=b; aws_nat_gateway.n subnet_id=${aws_subnet.s} allocation_id=${aws_eip.e}`),
		lines(`aws_eip eip-1 tags.Name=nat-eip; aws_iam_role role-1 name=Worker; aws_vpc vpc-1 cidr_block=a tags.Name=shop-vpc
		aws_subnet subnet-1 vpc_id=vpc-1 cidr_block=b; aws_nat_gateway nat-1 subnet_id=subnet-1 allocation_id=eip-1`))
	w.run()
	got := map[string]Turn{}
	for address, d := range w.decisions {
		got[address] = d.Turn
	}
	want := map[string]Turn{
		"aws_vpc.v": {Number: 1, Settles: 3}, "aws_subnet.s": {WaitsFor: "aws_vpc.v"}, "aws_nat_gateway.n": {WaitsFor: "aws_vpc.v"},
		"aws_eip.e": {Number: 3, WaitsFor: "aws_vpc.v"}, "aws_iam_role.r": {Number: 2, Settles: 1}, "aws_iam_role.s": {Number: 4, WaitsFor: "aws_iam_role.r"},
	}
	if !maps.Equal(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
}

func TestConfidentialResourceWithAnotherNameIsOfferedUnread(t *testing.T) {
	t.Parallel()
	w := newWorld(importing, lines("aws_ssm_parameter.p name=/shop/db"), lines("aws_ssm_parameter /Shop/DB name=/Shop/DB; aws_ssm_parameter !confidential"))
	w.run()
	if outcome, _ := w.outcome("aws_ssm_parameter.p"); !strings.HasPrefix(outcome, "ambiguous [/Shop/DB]") {
		t.Errorf("got %s", outcome)
	}
	for q := range w.facts {
		if q.Kind == AskRead {
			t.Errorf("%s was read", q.Name)
		}
	}
}

func TestRankingReadsFewOfManyResources(t *testing.T) {
	t.Parallel()
	roles := []string{"aws_iam_role right name=orders-worker-role"}
	for n := range 2000 {
		roles = append(roles, fmt.Sprintf("aws_iam_role role-%d name=team-%[1]d-worker", n))
	}
	slices.Reverse(roles)
	w, reads := newWorld(importing, []string{"aws_iam_role.r name=orders-worker"}, roles), 0
	w.run()
	for q := range w.facts {
		if q.Kind == AskRead {
			reads++
		}
	}
	if outcome, _ := w.outcome("aws_iam_role.r"); reads > maxShown || !strings.HasPrefix(outcome, "ambiguous [right]") {
		t.Errorf("%d were read for %s", reads, outcome)
	}
}

// A person has made each deployment, with other Name tags and without the default tag, and answers from the first three candidates.
func TestAnswersSettleRandomHandMadeGraphs(t *testing.T) {
	t.Parallel()
	existing, found, answers := 0, 0, 0
	for seed := range uint64(20) {
		d := newDesign(seed)
		d.addService(true)
		others, _ := d.deploy("staging", 0, 0)
		resources, ours := d.deploy("prod", 0.05, 0)
		resources = append(others, resources...)
		for n, line := range resources {
			if typeName := strings.Fields(line)[0]; !slices.Contains(untaggable, typeName) {
				resources[n] += " tags.Name=made-by-hand-" + typeName[len("aws_"):]
			}
		}
		blocks := lines(strings.ReplaceAll(strings.Join(d.blocks, ";"), "ENV", "prod"))
		for n, line := range blocks {
			if typeName, _, _ := strings.Cut(line, "."); !slices.Contains(untaggable, typeName) {
				blocks[n] += " tags.Team=shop tags.Name=" + typeName[len("aws_"):]
			}
		}
		for hasAnswered := true; hasAnswered; {
			w := newWorld(importing, blocks, resources)
			w.run()
			hasAnswered = false
			settled := 0
			for n, line := range blocks {
				address := strings.Fields(line)[0]
				decision := w.decisions[address]
				status, _ := decision.Status(w.instances[address].Config)
				isOffered := slices.ContainsFunc(decision.Shown[:min(len(decision.Shown), 3)], func(c Candidate) bool { return c.ID() == ours[address] })
				switch {
				case decision.Match != nil && decision.Match.Resource.ID != ours[address], status == StatusAbsent && ours[address] != "":
					outcome, rules := w.outcome(address)
					t.Errorf("seed %d: %s is wrongly %s, by %q", seed, address, outcome, rules)
				case decision.Match != nil:
					settled++
				case isOffered && decision.Turn.WaitsFor == "":
					blocks[n], hasAnswered, answers = line+" !import="+ours[address], true, answers+1
				}
			}
			if !hasAnswered {
				existing, found = existing+len(ours), found+settled
			}
		}
	}
	if t.Logf("found %d of %d with %d answers", found, existing, answers); found*100 < existing*95 || answers*10 > existing*6 {
		t.Error("want 95%, with answers for at most 60%")
	}
}

func TestRevisionsWithOneIDAreSeparateCandidates(t *testing.T) {
	t.Parallel()
	w := newWorld(importing, lines("aws_ecs_task_definition.t family=web cpu=1"),
		lines("aws_ecs_task_definition first family=web arn=arn:1; aws_ecs_task_definition second family=web arn=arn:2"))
	w.byName["first"].fact.ID, w.byName["second"].fact.ID = "web", "web"
	w.run()
	if outcome, _ := w.outcome("aws_ecs_task_definition.t"); !strings.HasPrefix(outcome, "ambiguous [web web]") {
		t.Errorf("got %s", outcome)
	}
}

func TestNothingSimilarIsListedInsideAProposal(t *testing.T) {
	t.Parallel()
	w := newWorld(importing, lines("aws_vpc.v tags.Name=shop; aws_subnet.s vpc_id=${aws_vpc.v} cidr_block=a"), lines("aws_vpc vpc-1 tags.Name=shop"))
	w.run()
	for q := range w.facts {
		if q.Kind == AskSimilar {
			t.Errorf("similar resources were listed for %s", q.Scope)
		}
	}
}

func TestChildrenOfTwoParentsCanHaveOneID(t *testing.T) {
	t.Parallel()
	key := func(function string) Key {
		return KeyOf("aws_lambda_permission", encode("aws_future_part", map[string]string{"id": "s", "statement_id": "s", "function_name": function}))
	}
	if a, b, byARN := key("a"), key("b"), key("arn:aws:lambda:eu-west-1:111111111111:function:a:live"); a == b || a != byARN {
		t.Errorf("got %v, %v and %v", a, b, byARN)
	}
}
