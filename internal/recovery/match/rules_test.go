package match

import (
	"fmt"
	"slices"
	"strings"
	"testing"
)

// scenario is a world, with what becomes of its first block.
type scenario struct {
	// rule is the row of the table that the scenario is about. The decision must name it, unless isSilent is set.
	rule     string
	isSilent bool
	policy   Policy
	// blocks and resources have one on each line, or between semicolons.
	blocks, resources string
	estates           []string
	// want is the start of the outcome, and after "…" a later part of it.
	want string
}

var (
	importing  = Policy{Command: Import}
	accepting  = Policy{Command: Import, AcceptsProposals: true}
	recovering = Policy{Command: Recover}
)

const (
	bucket  = "aws_s3_bucket.b bucket=logs"
	aliased = "aws_kms_key.k description=prod; aws_kms_alias.k name=alias/prod target_key_id=${aws_kms_key.k}"
	tagged  = "aws_kms_key.k tags.Name=prod; aws_kms_alias.k name=alias/prod target_key_id=${aws_kms_key.k}"
	alias   = "; aws_kms_alias alias-1 name=alias/prod target_key_id=key-1"
	// inVPC ends a block that is in the stored VPC, which is vpc-1.
	inVPC = " vpc_id=${aws_vpc.main}; aws_vpc.main !stored=vpc-1"
	vpc   = "aws_vpc vpc-1; "
	// role is referred to by a parameter, and has a policy.
	role = "aws_iam_role.r; aws_ssm_parameter.p name=/role value=${aws_iam_role.r}; aws_s3_bucket.b bucket=logs; " +
		"aws_iam_role_policy.p role=${aws_iam_role.r} name=p policy=${aws_s3_bucket.b}/*"
	roles = "aws_iam_role role-1; aws_iam_role role-2; aws_ssm_parameter /role name=/role value=role-1; aws_s3_bucket logs bucket=logs"
)

func scenarios() []scenario {
	owned := func(rule, property, want string) scenario {
		return scenario{rule: rule, policy: importing, blocks: bucket, resources: "aws_s3_bucket logs bucket=logs " + property, want: want}
	}
	return slices.Concat([]scenario{
		owned("unique-arguments", "", "identified logs"),
		owned("other-estate", "!estate", "absent … another estate"),
		owned("other-state", "!state=Elsewhere.", "absent … logs, is excluded. Elsewhere."),
		owned("other-workspace", "!workspace=staging", "absent … logs, is excluded. Another workspace has it."),
		owned("other-tool", "!tool=CloudFormation", "absent … managed by CloudFormation"),
		owned("has-other-owner", "!tool=CloudFormation", "absent"),
		owned("managed-by-aws", "!aws", "absent … AWS manages it"),
		owned("unreadable-tags", "!unreadable", "unknown … cannot be read"),
		owned("other-address", "!tagged=aws_s3_bucket.old", "absent … tagged as aws_s3_bucket.old"),
	}, lookupScenarios(), referenceScenarios(), verificationScenarios(), fitScenarios(), proposalScenarios(), recoveryScenarios(),
		followingScenarios(), rankingScenarios(), releaseScenarios(), answerScenarios())
}

func lookupScenarios() []scenario {
	return []scenario{
		{rule: "import-block", policy: importing, blocks: "aws_vpc.a !import=vpc-2", resources: vpc + "aws_vpc vpc-2 !tool=Pulumi",
			want: "identified vpc-2 … managed by Pulumi"},
		{rule: "ownership-tags", policy: importing, blocks: "aws_vpc.a", resources: vpc + "aws_vpc vpc-2 !tagged=aws_vpc.a", want: "identified vpc-2"},
		{rule: "unique-arguments", policy: Policy{Command: Import, IgnoresTags: true}, blocks: bucket,
			resources: "aws_s3_bucket logs bucket=logs !tagged=aws_s3_bucket.old", want: "identified logs"},
		{rule: "no-proof", policy: importing, blocks: bucket, resources: "aws_s3_bucket data bucket=data", want: "absent"},
		{rule: "already-taken", policy: importing, blocks: bucket + "; aws_s3_bucket.old !stored=logs", resources: "aws_s3_bucket logs bucket=logs",
			want: "absent … Another instance of this configuration has it"},
		{rule: "already-taken", policy: importing, blocks: bucket + "; aws_s3_bucket.a !import=logs", resources: "aws_s3_bucket logs bucket=logs",
			want: "absent"},
		{rule: "found-twice", policy: importing, blocks: bucket + "; aws_s3_bucket.c bucket=logs", resources: "aws_s3_bucket logs bucket=logs",
			want: "ambiguous … The same resource also fits aws_s3_bucket."},
		{rule: "unique-arguments", policy: importing, blocks: "aws_subnet.s cidr_block=a" + inVPC,
			resources: vpc + "aws_subnet subnet-1 vpc_id=vpc-1 cidr_block=a", want: "identified subnet-1"},
		{rule: "place-in-shared-parent", isSilent: true, policy: importing, blocks: "aws_subnet.s cidr_block=a vpc_id=vpc-1",
			resources: vpc + "aws_subnet subnet-1 vpc_id=vpc-1 cidr_block=a", want: "proposed [subnet-1]"},
		{rule: "child-in-shared-parent", policy: importing, blocks: "aws_route.r route_table_id=shared destination=a gateway_id=ours",
			resources: "aws_route route-1 route_table_id=shared destination=a gateway_id=theirs", want: "ambiguous … differs from the configuration in gateway_id"},
		{rule: "other-environment-tag", policy: importing, blocks: bucket + " tags.Env=prod", resources: "aws_s3_bucket logs bucket=logs tags.Env=test",
			want: `ambiguous … tags.Env = "test"`},
		{rule: "other-environment-tag", policy: importing, blocks: bucket + " tags.Build=2", resources: "aws_s3_bucket logs bucket=logs tags.Build=1",
			want: `identified logs … tags.Build = "1"`},
		{rule: "part-of-rejected", policy: importing, blocks: "aws_s3_bucket_policy.p bucket=${aws_s3_bucket.b:bucket}; " + bucket,
			resources: "aws_s3_bucket logs bucket=logs !aws; aws_s3_bucket_policy policy-1 bucket=logs", want: "absent … part of the resource"},
	}
}

func referenceScenarios() []scenario {
	return []scenario{
		{rule: "reference", policy: importing, blocks: aliased, resources: "aws_kms_key key-1 description=prod; aws_kms_key key-2 description=prod" + alias,
			want: "identified key-1 … The target_key_id of aws_kms_alias.k refers to it"},
		{rule: "nothing-distinctive", policy: importing, resources: "aws_kms_key key-1" + alias,
			blocks: "aws_kms_key.k; aws_kms_alias.k name=alias/prod target_key_id=${aws_kms_key.k} !ignores=target_key_id", want: "ambiguous [key-1]"},
		{rule: "other-name-or-label", policy: importing, blocks: aliased, resources: "aws_kms_key key-1 description=test" + alias,
			want: "ambiguous [key-1] Another resource refers to key-1 in its place. … in description"},
		{rule: "would-be-replaced", policy: importing, blocks: "aws_ebs_volume.v kms_key_id=a; aws_ssm_parameter.p name=/p value=${aws_ebs_volume.v}",
			resources: "aws_ebs_volume vol-1 kms_key_id=b; aws_ssm_parameter /p name=/p value=vol-1", want: "ambiguous [vol-1] Another resource refers"},
		{rule: "another-fits-better", policy: importing, blocks: tagged, resources: "aws_kms_key key-1; aws_kms_key key-2 tags.Name=prod" + alias,
			want: "ambiguous [key-2 key-1]"},
		{rule: "disputed", isSilent: true, policy: accepting, blocks: tagged, resources: "aws_kms_key key-1; aws_kms_key key-2 tags.Name=prod" + alias,
			want: "ambiguous … do not single out one that fits"},
	}
}

func verificationScenarios() []scenario {
	return []scenario{
		{rule: "differs-from-configuration", policy: importing,
			blocks: `aws_route_table.t vpc_id=${aws_vpc.main}; aws_vpc.main; aws_ssm_parameter.p name=/p value=${aws_route_table.t}
				aws_lb_target_group.g name=prod vpc_id=${aws_vpc.main}`,
			resources: vpc + `aws_route_table rtb-1 vpc_id=vpc-9; aws_ssm_parameter /p name=/p value=rtb-1
				aws_lb_target_group group-1 name=prod vpc_id=vpc-1`,
			want: "ambiguous [rtb-1] … that differs from the configuration in vpc_id"},
		{rule: "refers-elsewhere", policy: importing,
			blocks:    "aws_instance.i user_data=${aws_s3_bucket.b}/*; aws_ssm_parameter.p name=/p value=${aws_instance.i}; " + bucket,
			resources: "aws_instance i-1 user_data=logs-test/*; aws_ssm_parameter /p name=/p value=i-1; aws_s3_bucket logs bucket=logs",
			want:      "ambiguous [i-1] … its user_data does not refer to aws_s3_bucket.b"},
		{rule: "referrer-names-another", policy: importing,
			blocks: aliased + "; aws_kms_alias.later name=alias/${aws_s3_bucket.b} target_key_id=${aws_kms_key.k}; " + bucket,
			resources: `aws_kms_key key-1 description=prod; aws_kms_key key-2 description=prod; aws_s3_bucket logs bucket=logs
				aws_kms_alias alias-2 name=alias/logs target_key_id=key-2` + alias,
			want: "ambiguous [key-1 key-2] … of aws_kms_alias.later refers to another"},
		{rule: "replaces-referrer", policy: importing, blocks: aliased + "; aws_ebs_volume.v kms_key_id=${aws_kms_key.k}",
			resources: "aws_kms_key key-1 description=prod; aws_ebs_volume vol-1 kms_key_id=gone !tagged=aws_ebs_volume.v" + alias,
			want:      "ambiguous [key-1] … would replace aws_ebs_volume.v"},
		{rule: "reference", policy: importing, blocks: role, resources: roles + "; aws_iam_role_policy p-1 role=role-1 name=p policy=logs/*",
			want: "identified role-1"},
		{rule: "lacks-part", policy: importing, blocks: role, resources: roles, want: "ambiguous [role-1 role-2] … that lacks aws_iam_role_policy.p"},
		{rule: "part-refers-elsewhere", policy: importing, blocks: role, resources: roles + "; aws_iam_role_policy p-1 role=role-1 name=p policy=data/*",
			want: "ambiguous [role-1 role-2] … does not refer to aws_s3_bucket.b"},
	}
}

func fitScenarios() []scenario {
	const table, web = "aws_route_table.t tags.Tier=web" + inVPC, "aws_route_table rtb-1 vpc_id=vpc-1 tags.Tier=web"
	return []scenario{
		{rule: "only-anchored-fit", policy: importing, blocks: table, resources: vpc + web, want: "identified rtb-1"},
		{rule: "only-fit", policy: importing, blocks: table, resources: vpc + web + " !default", want: "absent [] No resource of its type fits"},
		{rule: "only-fit", policy: importing, blocks: table, resources: vpc + web + " tags.Added=x", want: "ambiguous [rtb-1] No resource fits it exactly"},
		{rule: "only-fit", policy: importing, blocks: table + "; aws_route_table.u vpc_id=${aws_vpc.main} tags.Tier=web", resources: vpc + web,
			want: "ambiguous [rtb-1] … that of another instance"},
		{rule: "only-fit", policy: importing, blocks: table + "; aws_route_table.u vpc_id=${aws_vpc.main} tags.Tier=web tags.Name=u", resources: vpc + web,
			want: "ambiguous [rtb-1] … that of another instance"},
		{rule: "incomplete-listing", isSilent: true, policy: importing, blocks: table, resources: vpc + web + "; aws_route_table !incomplete",
			want: "proposed [rtb-1] … may lack others"},
		{rule: "sets-only-a-parent", isSilent: true, policy: importing, blocks: "aws_route_table.t" + inVPC,
			resources: vpc + "aws_route_table rtb-1 vpc_id=vpc-1", want: "proposed [rtb-1]"},
		{rule: "only-fit-so-far", policy: importing, blocks: "aws_instance.i tags.Name=web ami=${aws_ami.a}" + inVPC + "; aws_ami.a",
			resources: vpc + "aws_instance i-1 vpc_id=vpc-1 tags.Name=web ami=ami-1; aws_ami !incomplete", want: "proposed [i-1]"},
		{rule: "reference-from-open", policy: importing, blocks: "aws_eip.e; aws_nat_gateway.n allocation_id=${aws_eip.e}" + inVPC,
			resources: vpc + "aws_eip eip-1; aws_eip eip-2; aws_nat_gateway nat-1 vpc_id=vpc-1 allocation_id=eip-2", want: "identified eip-2"},
		{rule: "reference-from-open", policy: importing,
			blocks: "aws_route_table.t" + inVPC + "; aws_subnet.s !stored=subnet-1\n" +
				"aws_route_table_association.a subnet_id=${aws_subnet.s} route_table_id=${aws_route_table.t}",
			resources: vpc + `aws_subnet subnet-1; aws_route_table rtb-1 vpc_id=vpc-1; aws_route_table rtb-2 vpc_id=vpc-1
				aws_route_table_association a-1 subnet_id=subnet-1 route_table_id=rtb-2; aws_route_table_association !incomplete`,
			want: "identified rtb-2"},
		{rule: "account-setting", policy: importing, blocks: setting + ".o value=on; " + bucket,
			resources: setting + " options value=on; aws_s3_bucket logs bucket=logs", want: "identified options"},
		{rule: "only-fit", policy: importing, blocks: setting + ".o value=on; " + bucket, resources: setting + " options value=on",
			want: "proposed [options] … every deployment in the account"},
	}
}

func proposalScenarios() []scenario {
	const (
		network  = "aws_subnet.s vpc_id=${aws_vpc.main} cidr_block=a; aws_vpc.main tags.Name=prod"
		route    = "aws_route.r route_table_id=rtb-1 destination=all nat_gateway_id=${aws_nat_gateway.n}"
		routed   = "aws_route route-1 route_table_id=rtb-1 destination=all nat_gateway_id=nat-1; aws_nat_gateway nat-1"
		deployed = "aws_vpc vpc-1 tags.Name=prod; aws_vpc vpc-2 tags.Name=test; aws_subnet subnet-1 vpc_id=vpc-1 cidr_block=a"
	)
	return []scenario{
		{rule: "only-fit", policy: importing, blocks: "aws_vpc.main tags.Name=prod", resources: deployed, want: "proposed [vpc-1 vpc-2] … by its tags.Name. Similar resources differ from the configuration in tags.Name."},
		{rule: "order-questions", policy: importing, blocks: network, resources: deployed, want: "unknown [] It waits for the answer about aws_vpc.main"},
		{rule: "occupant", policy: importing, blocks: "aws_s3_bucket_policy.p bucket=uploads policy=${aws_iam_role.r}; aws_iam_role.r name=new",
			resources: "aws_s3_bucket_policy policy-1 bucket=uploads policy=other", want: "identified policy-1"},
		// The route may be another deployment's, so it is not taken, and shows nothing about the gateway.
		{rule: "occupant", isSilent: true, policy: importing, blocks: route + "; aws_nat_gateway.n",
			resources: routed + "; aws_nat_gateway nat-2", want: "unknown"},
		{rule: "occupant", isSilent: true, policy: importing, blocks: "aws_nat_gateway.n; " + route, resources: routed + "; aws_nat_gateway nat-2",
			want: "ambiguous [nat-1 nat-2]"},
		// With the gateway, it can be compared.
		{rule: "child-in-shared-parent", policy: accepting, blocks: route + "; aws_nat_gateway.n tags.Name=web",
			resources: routed + "; aws_nat_gateway nat-2 tags.Name=web", want: "ambiguous … differs from the configuration in nat_gateway_id"},
		// Its bucket is another's.
		{rule: "occupant", isSilent: true, policy: importing,
			blocks:    "aws_s3_bucket_policy.p bucket=${aws_s3_bucket.b:bucket} policy=${aws_iam_role.r}; aws_iam_role.r name=new; " + bucket,
			resources: "aws_s3_bucket_policy policy-1 bucket=logs policy=other; aws_s3_bucket logs bucket=logs !tool=Karpenter", want: "unknown"},
		{rule: "occupant", policy: importing, blocks: "aws_s3_bucket_policy.p bucket=uploads policy=ours !new",
			resources: "aws_s3_bucket_policy policy-1 bucket=uploads policy=other", want: "identified policy-1"},
		// Its create fails, and so harms nothing.
		{rule: "said-to-be-new", policy: importing, blocks: route + " !new; aws_nat_gateway.n", resources: routed, want: "absent"},
		{rule: "accept-proposal", policy: accepting, blocks: "aws_vpc.main tags.Name=prod", resources: deployed, want: "proposed vpc-1"},
		{rule: "end-round", isSilent: true, policy: accepting, blocks: network, resources: deployed, want: "proposed subnet-1 follows=aws_vpc.main"},
		{rule: "no-proof", policy: accepting, blocks: network, resources: "aws_vpc vpc-2 tags.Name=test; aws_subnet subnet-2 vpc_id=vpc-2 cidr_block=a",
			want: "unknown"},
		{rule: "others-denied", policy: accepting, blocks: "aws_vpc.main tags.Name=prod", resources: deployed + "; aws_vpc !denied",
			want: "ambiguous … may not read 1 more"},
		{rule: "nothing-distinctive", policy: accepting, blocks: "aws_eip.e", resources: "aws_eip eip-1", want: "ambiguous [eip-1]"},
		{rule: "nothing-else-deployed", policy: accepting, blocks: aliased, resources: "aws_kms_key key-1 description=prod",
			want: "ambiguous [key-1] … aws_kms_alias.k is absent"},
	}
}

func recoveryScenarios() []scenario {
	const (
		volume = "aws_ebs_volume vol-1 !tagged=aws_ebs_volume.v "
		policy = "aws_s3_bucket_policy.p bucket=logs"
		live   = "aws_s3_bucket_policy policy-1 bucket=logs"
	)
	with := func(d Deployment) Policy { return Policy{Command: Recover, Deployment: &d} }
	return []scenario{
		{rule: "reference", policy: recovering, blocks: "aws_kms_key.k; aws_ebs_volume.v kms_key_id=${aws_kms_key.k}",
			resources: volume + "kms_key_id=key-1; aws_kms_key key-1 !unlisted !tagged=aws_kms_key.k", want: "identified key-1"},
		{rule: "no-address-tag", isSilent: true, policy: recovering, blocks: "aws_kms_key.k; aws_ebs_volume.v kms_key_id=${aws_kms_key.k}",
			resources: volume + "kms_key_id=key-1; aws_kms_key key-1 !unlisted", want: "absent"},
		{rule: "reference", policy: recovering, blocks: "aws_future_part.p; aws_ebs_volume.v kms_key_id=${aws_future_part.p}",
			resources: volume + "kms_key_id=part-1; aws_future_part part-1", want: "identified part-1"},
		{rule: "reference-may-have-changed", isSilent: true, policy: recovering, blocks: "aws_future_part.p; aws_ebs_volume.v note=${aws_future_part.p}",
			resources: volume + "note=part-1; aws_future_part part-1", want: "unknown"},
		{rule: "tagged-ones-are-anothers", policy: recovering, blocks: policy + "; aws_ebs_volume.v", resources: volume + "!estate; " + live,
			want: "absent … the tagged resources are not this state's"},
		{rule: "forgotten-variables", policy: with(Deployment{Confirmed: true, Forgotten: []string{"env"}}), blocks: policy, resources: live,
			want: "unknown … a plan that set env"},
		{rule: "unconfirmed-deployment", policy: with(Deployment{HasImplicitVariables: true}), blocks: policy, resources: live,
			want: "unknown … no resource has this state's ownership tags"},
		{rule: "unconfirmed-deployment", policy: with(Deployment{Confirmed: true}), blocks: policy, resources: live, estates: []string{"test"},
			want: "unknown … tagged with the estate test"},
		{rule: "unique-arguments", policy: with(Deployment{HasImplicitVariables: true}), blocks: policy + "; aws_ebs_volume.v",
			resources: volume + "; " + live, want: "identified policy-1"},
	}
}

func lines(text string) []string {
	return slices.DeleteFunc(strings.FieldsFunc(text, func(r rune) bool { return r == ';' || r == '\n' }),
		func(line string) bool { return strings.TrimSpace(line) == "" })
}

// run returns the outcome for the first block, and whether it is the wanted one.
func (s scenario) run(rows []row) (outcome string, rules []string, isWanted bool) {
	w := newWorld(s.policy, lines(s.blocks), lines(s.resources))
	if w.rows, w.estates = rows, s.estates; !w.run() {
		return "the stages do not settle", nil, false
	}
	outcome, rules = w.outcome(strings.Fields(lines(s.blocks)[0])[0])
	start, rest, _ := strings.Cut(s.want, " … ")
	return outcome, rules, strings.HasPrefix(outcome, start) && strings.Contains(outcome, rest)
}

func TestScenarios(t *testing.T) {
	t.Parallel()
	for _, s := range scenarios() {
		t.Run(s.rule, func(t *testing.T) {
			if outcome, rules, isWanted := s.run(table()); !isWanted || !s.isSilent && !slices.Contains(rules, s.rule) {
				t.Errorf("got %q by %q, want %q", outcome, rules, s.want)
			}
		})
	}
}

// Only outcomes count here. The names in a decision would show any removal.
func TestEveryRuleAndVetoIsNeeded(t *testing.T) {
	t.Parallel()
	names := map[string]bool{}
	for n, r := range table() {
		rest := slices.Delete(table(), n, n+1)
		if !slices.ContainsFunc(scenarios(), func(s scenario) bool { _, _, isWanted := s.run(rest); return !isWanted }) {
			t.Errorf("no scenario fails without %s", r.name)
		}
		if names[r.name] {
			t.Errorf("two rows have the name %s", r.name)
		}
		names[r.name] = true
	}
}

func TestCandidatesShowNoSensitiveValue(t *testing.T) {
	t.Parallel()
	w := newWorld(importing, lines("aws_eip.e tags.Name=web !sensitive=tags.Token; aws_eip.other !sensitive=description !stored=eip-9"),
		lines("aws_eip eip-1 tags.Token=earlier tags.Name=web description=private; aws_eip eip-9"))
	w.run()
	want := []string{"tags.Token = (sensitive value)", `tags.Name = "web"`, "description = (sensitive value)"}
	if got := w.decisions["aws_eip.e"].Shown[0].ShownValues; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

// A listing can have thousands of resources, and reading one is a call.
func TestFewOfManyIdenticalResourcesAreRead(t *testing.T) {
	t.Parallel()
	var addresses []string
	for n := range MaxReads {
		addresses = append(addresses, fmt.Sprintf("aws_eip eip-%d", n))
	}
	w, reads := newWorld(importing, []string{"aws_eip.e"}, addresses), 0
	w.run()
	for q := range w.facts {
		if q.Kind == AskRead {
			reads++
		}
	}
	if d := w.decisions["aws_eip.e"]; reads != maxShown+1 || len(d.Shown)+d.NotShown != MaxReads {
		t.Errorf("%d were read, %d are shown and %d counted", reads, len(d.Shown), d.NotShown)
	}
}

func TestExampleInTheDesignPage(t *testing.T) {
	t.Parallel()
	deployment := func(id, group string) string {
		return strings.NewReplacer("ID", id, "GROUP", group).Replace(`aws_vpc vpc-ID; aws_lb_target_group group-ID name=GROUP vpc_id=vpc-ID
			aws_subnet subnet-ID vpc_id=vpc-ID cidr_block=a; aws_route_table rtb-ID vpc_id=vpc-ID tags.Name=private;`)
	}
	w := newWorld(importing, lines(`aws_vpc.main; aws_lb_target_group.g name=shop vpc_id=${aws_vpc.main}
		aws_subnet.s vpc_id=${aws_vpc.main} cidr_block=a; aws_route_table.t vpc_id=${aws_vpc.main} tags.Name=private`),
		lines(deployment("00000002", "other")+deployment("00000001", "shop")))
	w.run()
	for address, rule := range map[string]string{
		"aws_lb_target_group.g": "unique-arguments", "aws_vpc.main": "reference", "aws_subnet.s": "unique-arguments",
		"aws_route_table.t": "only-anchored-fit",
	} {
		outcome, rules := w.outcome(address)
		if !strings.HasPrefix(outcome, "identified") || !strings.Contains(outcome, "-00000001") || !slices.Equal(rules, []string{rule}) {
			t.Errorf("%s: got %q by %q, want ours by %s", address, outcome, rules, rule)
		}
	}
}
