package match

func answerScenarios() []scenario {
	const twins = "aws_vpc vpc-1 cidr_block=a; aws_vpc vpc-2 cidr_block=a"
	with := func(rule, blocks, resources, want string) scenario {
		return scenario{rule: rule, policy: importing, blocks: blocks, resources: resources, want: want}
	}
	const subnet = "aws_subnet.s cidr_block=b vpc_id=${aws_vpc.a}; aws_vpc.a cidr_block=a"
	inside := func(blocks, resources, want string) scenario {
		s := with("inside-absent", blocks, resources, want)
		s.isSilent = true
		return s
	}
	return []scenario{
		with("chosen-by-user", "aws_vpc.a cidr_block=a !chosen=vpc-2", twins, "identified vpc-2"),
		with("chosen-by-user", "aws_vpc.a cidr_block=a !chosen=vpc-2", twins+" !stack=web", "identified vpc-2"),
		with("chosen-by-user", "aws_vpc.a cidr_block=a !chosen=vpc-9", twins, "absent … No resource has that ID."),
		with("unique-arguments", "aws_subnet.s cidr_block=b vpc_id=${aws_vpc.a}; aws_vpc.a cidr_block=a !chosen=vpc-2",
			twins+"; aws_subnet subnet-1 vpc_id=vpc-1 cidr_block=b; aws_subnet subnet-2 vpc_id=vpc-2 cidr_block=b", "identified subnet-2"),
		with("choice-is-anothers", "aws_vpc.a !chosen=vpc-2; aws_vpc.old !stored=vpc-2", twins, "absent … is the resource of aws_vpc.old"),
		with("choice-is-anothers", "aws_vpc.a !chosen=vpc-2; aws_vpc.b !import=vpc-2", twins, "absent … is the resource of aws_vpc.b"),
		with("choice-is-anothers", "aws_s3_bucket.a bucket=data !chosen=logs; "+bucket, "aws_s3_bucket logs bucket=logs",
			"absent … is the resource of aws_s3_bucket.b"),
		with("choice-is-anothers", "aws_vpc.a !chosen=vpc-2", twins+" !state=Elsewhere.", "absent … Elsewhere."),
		with("chosen-by-user", "aws_vpc.a !chosen=vpc-2", twins+" !workspace=staging", "identified vpc-2 … Another workspace has it."),
		with("said-to-be-new", "aws_vpc.a cidr_block=a !new", twins, "absent … You said that it is new."),
		inside(subnet+" !new", twins, "unknown [] inside aws_vpc.a"),
		inside("aws_route.r destination=d route_table_id=${aws_route_table.t}; aws_route_table.t vpc_id=${aws_vpc.a}; aws_vpc.a",
			"aws_s3_bucket logs bucket=logs", "unknown [] inside aws_route_table.t"),
		with("no-proof", subnet, "aws_vpc vpc-1 cidr_block=a !state=Elsewhere.", "unknown [] It depends"),
		with("ownership-tags", "aws_vpc.a cidr_block=a !new", twins+" !tagged=aws_vpc.a", "identified vpc-2"),
		with("unique-arguments", bucket+" !new", "aws_s3_bucket logs bucket=logs", "identified logs"),
	}
}
