package acceptance

// Cases in which the wrapper must stop or warn before it duplicates a resource or loses track of it.

const recoveryStopped = "Recovery stopped"

func stopsAtAccessKey(s *scenario) {
	s.run("apply")
	s.loseState()
	s.refuses("apply")
	s.said(recoveryStopped, "aws_iam_access_key.robot", "TOFU_ALLOW_CREATE=")
	s.setenv("TOFU_ALLOW_CREATE=aws_iam_access_key.robot")
	s.run("apply")
	s.called(1, "iam:CreateAccessKey")
	s.called(0, "iam:CreateUser", "iam:Delete*")
}

func stopsAtRandomName(s *scenario) {
	s.run("apply")
	random := s.id("random_id.s")
	before := s.loseState()
	s.refuses("apply")
	s.said(recoveryStopped, "aws_dynamodb_table.d", "import")
	s.run("import", "random_id.s", random)
	s.run("apply")
	s.adopted(before)
}

func stopsAtIdenticalResources(s *scenario) {
	const inner, outer = "aws_route_table.inner", "aws_route_table.outer"
	s.run("apply")
	before := s.loseState()
	s.refuses("apply")
	s.said(recoveryStopped, "import", inner, outer, before[inner], before[outer])
	s.run("import", inner, before[inner])
	s.run("import", outer, before[outer])
	s.run("apply")
	s.adopted(before)
}

func stopsWithTarget(s *scenario) {
	s.run("apply")
	before := s.loseState()
	s.refuses("apply", "-target=aws_eip.nat")
	s.said(recoveryStopped, "import", before["aws_eip.nat[0]"], before["aws_eip.nat[1]"])
}

func refusesInvalidEstate(s *scenario) {
	s.setenv("TOFU_ESTATE=Prod")
	s.refuses("apply")
	s.said("TOFU_ESTATE", "Prod")
}

func warnsWithoutEstate(s *scenario) {
	const removal = "Ownership tags will be removed"
	s.run("apply")
	s.setenv("TOFU_ESTATE=")
	s.plan().MustOnly(s.t, Update, "aws_vpc.main")
	s.warned(removal)

	s.setenv("TOFU_ESTATE=shop")
	s.outdateState()
	s.setenv("TOFU_ESTATE=")
	s.try("destroy")
	if len(s.warnings(removal)) == 0 {
		s.wroteNothing()
		s.said("aws_vpc.main")
	}
}
