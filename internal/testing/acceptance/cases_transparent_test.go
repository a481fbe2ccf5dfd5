package acceptance

import (
	"strings"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/service/cloudwatchlogs"
	"github.com/aws/aws-sdk-go-v2/service/s3"
)

// Cases in which the wrapper must do what the bare provider does, plus tags.

const (
	tagsNotWritten = "Ownership tags not written"
	leftUntagged   = "Resource left untagged"
)

// markAsAdvised requires a single warning about untagged resources that names this one, and follows it.
func (s *scenario) markAsAdvised(address string) {
	s.t.Helper()
	s.warned(tagsNotWritten, address, "mark", "-write")
	s.require(len(s.warnings(tagsNotWritten)) == 1, "want the warning %q once", tagsNotWritten)
	s.runOurs("mark", "-estate", "shop", "-write")
	s.wroteOnlyTags()
	s.hasAddressTag(address, address)
}

func enablingReplacesNothing(s *scenario) {
	s.applyBare()
	p := s.plan()
	p.MustOnly(s.t, Update, p.With(Update)...)
	for _, address := range []string{"aws_vpc.v", "data.aws_vpc.v", "aws_cloudformation_stack.s"} {
		s.require(p.Change(address).Action == "", "the plan would %s %s", p.Change(address).Action, address)
	}
	s.markAsAdvised("aws_vpc.v")
	for _, call := range s.calls(Mentioning(s.id("aws_cloudformation_stack.s"))) {
		s.require(!call.Write, "%s retags the stack", call.Name())
	}
	s.planIsEmpty()
}

func reportsIgnoredResources(s *scenario) {
	s.applyBare()
	s.plan()
	s.markAsAdvised("aws_vpc.frozen")
	s.planIsEmpty()
	s.require(len(s.warnings(tagsNotWritten)) == 0, "the warning remains after mark -write")
	s.recoverState()
}

func recoversAfterEnabling(s *scenario) {
	s.applyBare()
	s.run("apply")
	s.wroteOnlyTags()
	s.recoverState()
}

func generatesConfiguration(s *scenario) {
	_, err := s.AWS.Logs.CreateLogGroup(s.t.Context(), &cloudwatchlogs.CreateLogGroupInput{LogGroupName: aws.String("hand")})
	must(s.t, err)
	s.write("groups.tfquery.hcl", `list "aws_cloudwatch_log_group" "all" {
  provider         = aws
  include_resource = true
}`)
	for _, verb := range []string{"plan", "query"} {
		s.run(verb, "-generate-config-out="+verb+".tf")
		s.wroteNothing()
		text := s.read(verb + ".tf")
		s.require(strings.Contains(text, `resource "aws_cloudwatch_log_group"`) && strings.Contains(text, `= "hand"`) &&
			!strings.Contains(text, "tofu_binding"), "%s generated:\n%s", verb, text)
	}
}

func keepsNamePrefix(s *scenario) {
	s.run("apply")
	id := s.attribute("aws_lambda_permission.events", "statement_id")
	s.require(strings.HasPrefix(id, "events-"), "the statement id %q lacks its prefix", id)
	s.planIsEmpty()
}

func leavesObjectUntagged(s *scenario) {
	s.run("apply")
	s.warned(leftUntagged, "aws_s3_object.o")
	out, err := s.AWS.S3.GetObjectTagging(s.t.Context(), &s3.GetObjectTaggingInput{
		Bucket: aws.String(s.bucket("site")), Key: aws.String("index.html"),
	})
	must(s.t, err)
	s.require(len(out.TagSet) == 8, "the object has %d tags, want its own 8", len(out.TagSet))
	s.planIsEmpty()
	s.run("destroy")
	s.AWS.MustHold(s.t, "shop", "estate_s3_bucket", 0)
}

func destroysWithSharedTags(s *scenario) {
	s.run("apply")
	s.hasAddressTag("aws_vpc_peering_connection.p", "aws_vpc_peering_connection.p")
	s.planIsEmpty()
	s.run("destroy")
	s.called(1, "ec2:DeleteVpcPeeringConnection", "ec2:DeleteVolume", "ec2:TerminateInstances")
	s.AWS.MustHold(s.t, "shop", "estate_vpc", 0)
}

func keepsVolumeTags(s *scenario) {
	s.run("apply")
	s.planIsEmpty()
	s.recoverState()
	s.hasAddressTag("aws_ebs_volume.d", "aws_ebs_volume.d")
}
