package match

import "testing"

func releaseScenarios() []scenario {
	const (
		answered = bucket + "; aws_vpc.main !import=vpc-1"
		logs     = "aws_s3_bucket logs bucket=logs !stack=web"
		stack    = logs + "; aws_vpc vpc-1 !stack=web"
	)
	with := func(rule, blocks, resources, want string) scenario {
		return scenario{rule: rule, policy: importing, blocks: blocks, resources: resources, want: want}
	}
	silent := func(s scenario) scenario {
		s.isSilent = true
		return s
	}
	return []scenario{
		with("not-released", bucket, stack, "ambiguous … managed by the stack web"),
		with("release", answered, stack, "identified logs … released, because aws_vpc.main has"),
		with("release", bucket+"; aws_vpc.main !stored=vpc-1", stack, "identified logs … managed by the stack web"),
		with("release", "aws_route_table.t tags.Tier=web"+inVPC, stack+"; aws_route_table rtb-1 vpc_id=vpc-1 tags.Tier=web !stack=web",
			"identified rtb-1 … released"),
		with("not-released", answered, logs+"; aws_vpc vpc-1 !stack=other", "ambiguous"),
		with("not-released", answered, stack+" !state=Elsewhere.", "ambiguous"),
		with("not-released", bucket+"; aws_route.r !import=route-1", logs+"; aws_route route-1 !stack=web", "ambiguous"),
		with("other-state", answered, logs+" !state=Elsewhere.; aws_vpc vpc-1 !stack=web", "absent … Elsewhere."),
		with("not-released", answered, stack+" !workspace=staging", "ambiguous"),
		with("other-workspace", answered, logs+" !workspace=staging; aws_vpc vpc-1 !stack=web", "absent … Another workspace"),
		with("other-tool", answered, logs+" !tool=Karpenter; aws_vpc vpc-1 !stack=web", "absent … Karpenter"),
		with("part-of-rejected", "aws_s3_bucket_policy.p bucket=${aws_s3_bucket.b:bucket}; "+bucket,
			logs+"; aws_s3_bucket_policy policy-1 bucket=logs", "ambiguous … part of the resource"),
		silent(with("reopen-released", bucket+"; aws_iam_role.r name=r; aws_vpc.main note=${aws_iam_role.r} !import=vpc-1 !late",
			stack+"; aws_iam_role r name=r", "identified logs")),
		silent(with("rank", "aws_vpc.main tags.Name=prod", "aws_vpc vpc-1 tags.Name=prod !stack=web", "ambiguous [vpc-1] … the stack web")),
		silent(with("rank", "aws_vpc.main tags.Name=prod", "aws_vpc vpc-1 tags.Name=prod !stack=web !state=Elsewhere.", "absent")),
	}
}

func TestEachHolderHasOneFirstQuestion(t *testing.T) {
	t.Parallel()
	w := newWorld(importing, lines(`aws_s3_bucket.a bucket=a; aws_s3_bucket.b bucket=b; aws_s3_bucket.c bucket=c
		aws_iam_role_policy.p role=${aws_iam_role.r:name} name=p; aws_iam_role.r name=r`),
		lines(`aws_s3_bucket a bucket=a !stack=web; aws_s3_bucket b bucket=b !stack=web; aws_s3_bucket c bucket=c !stack=other
		aws_iam_role r name=r !stack=web; aws_iam_role_policy p role=r name=p`))
	w.run()
	for address, want := range map[string]string{
		"aws_iam_role.r": "", "aws_iam_role_policy.p": "aws_iam_role.r", "aws_s3_bucket.a": "aws_iam_role.r",
		"aws_s3_bucket.b": "aws_iam_role.r", "aws_s3_bucket.c": "",
	} {
		if got := w.decisions[address].Turn; got.WaitsFor != want || got.Number == 0 {
			t.Errorf("%s has the turn %+v, want a question that waits for %q", address, got, want)
		}
	}
	if got := w.decisions["aws_iam_role.r"].Turn.Settles; got != 3 {
		t.Errorf("the first question settles %d instances, want 3", got)
	}
}
