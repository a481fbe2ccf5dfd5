package acceptance

import (
	"fmt"
	"strings"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/service/s3"
)

// Cases in which a second state reaches for resources that it does not own.

const (
	heldByAnother   = "Resource managed by another state"
	locationChanged = "State location changed"
)

func sparesChildren(s *scenario) {
	s.run("apply")
	current := s.outdateState()
	s.run("destroy")
	s.wroteNothing()
	s.write(stateFile, current)
	s.planIsEmpty()
}

func refusesOverwrite(s *scenario) {
	s.createBucket("site")
	s.run("apply")
	blog := s.secondDirectory(s.read("main.tf"))
	blog.edit(`"shop"`, `"blog"`)
	blog.refuses("apply")
	blog.said("Resource has another owner", "aws_s3_object.page", "aws_ssm_parameter.p", "shop")
}

func refusesTest(s *scenario) {
	s.createBucket("site")
	s.run("apply")
	s.write("smoke.tftest.hcl", `run "smoke" {}`)
	s.refuses("test", "-no-color")
	s.said(heldByAnother)
}

func refusesSharedBackendKey(s *scenario) {
	// The plan file names the backend, so the binding does too if the apply's directory has none.
	s.plan()
	must(s.t, s.Remove(".terraform/terraform.tfstate"))
	s.run("apply", planFile)
	s.run("init")
	s.planIsEmpty()

	header, _, _ := strings.Cut(s.read("main.tf"), `resource "`)
	other := s.secondDirectory(header + `resource "aws_vpc" "main" { cidr_block = "10.0.0.0/16" }`)
	other.edit(`"a"`, `"b"`)
	other.refuses("apply")
	other.said("aws_iam_role.r", `"a"`)
}

func explainsSharedEstate(s *scenario) {
	s.run("apply", "-var=name=a")
	other := s.secondDirectory(s.read("main.tf"))
	other.refuses("apply", "-var=name=b")
	other.said(heldByAnother, "aws_cloudwatch_log_group.this", "estate")
}

func explainsForeignImport(s *scenario) {
	withoutImport, _, _ := strings.Cut(s.read("main.tf"), "import {")
	shop := s.secondDirectory(withoutImport)
	shop.edit(`"iam"`, `"shop"`)
	shop.run("apply")
	s.refuses("apply")
	s.said("previous_estates")
	s.edit(`"iam"`, "\"iam\"\n  previous_estates = [\"shop\"]")
	s.run("apply")
	s.wroteOnlyTags()
	s.AWS.MustHold(s.t, "iam", "estate_iam_role", 1)
}

func warnsOfExclusiveAttachment(s *scenario) {
	s.run("apply")
	s.warned("Exclusive attachment", "aws_iam_policy_attachment")
	s.called(1, "iam:AttachRolePolicy")
}

func warnsInCopiedDirectory(s *scenario) {
	s.run("apply")
	copied := s.secondDirectory(s.read("main.tf"))
	copied.write(stateFile, s.read(stateFile))
	copied.run("apply")
	copied.wroteNothing()
	copied.plan("-destroy")
	copied.warned(locationChanged)
}

func rebindsMigratedState(s *scenario) {
	backend := fmt.Sprintf(`terraform {
  backend "s3" {
    bucket         = %q
    key            = "shop"
    use_path_style = true
  }
}`, s.bucket("state"))
	s.run("apply")
	local := s.MustState(s.t)
	s.createBucket("state")
	s.write("backend.tf", backend)
	s.run("init", "-migrate-state", "-force-copy")
	s.run("apply")
	s.warned(locationChanged)
	s.wroteOnlyTags()
	for address, i := range local {
		binding := s.liveTags(i.ID())[TagBinding]
		s.require(binding != "" && binding != i.Text("tofu_binding"), "%s was not rebound: %q", address, binding)
	}

	// The state in S3 is lost. The identical Elastic IPs must not be duplicated.
	_, err := s.AWS.S3.DeleteObject(s.t.Context(), &s3.DeleteObjectInput{Bucket: aws.String(s.bucket("state")), Key: aws.String("shop")})
	must(s.t, err)
	s.setenv("TOFU_ON_EXISTING=adopt")
	s.refuses("apply")
	s.said(recoveryStopped, "aws_eip.nat")
	s.setenv("TOFU_ON_EXISTING=")

	// An old branch has no backend block.
	must(s.t, s.Remove("backend.tf"))
	must(s.t, s.Remove(".terraform/terraform.tfstate"))
	must(s.t, s.ForgetState())
	s.refuses("apply")
	s.said(heldByAnother, "aws_vpc.main")
}
