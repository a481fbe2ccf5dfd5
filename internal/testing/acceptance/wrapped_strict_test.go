package acceptance

import (
	"bytes"
	"encoding/json"
	"fmt"
	"net/http"
	"slices"
	"testing"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/service/ec2"
	"github.com/aws/aws-sdk-go-v2/service/s3"

	"github.com/tofu-estate/terraform-provider-estate/internal/testing/faultproxy"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/tier"
)

// TestWrappedStrictAWS supplies what AWS does and the emulator does not: copied tags, stale listings and refusals.
func TestWrappedStrictAWS(t *testing.T) {
	tier.Needs(t, tier.CI)
	runCases(t, "strict", map[string]wrappedCase{
		"restored-copy":      {steps: sparesRestoredCopy},
		"tagged-backups":     {steps: ignoresBackups},
		"deleted-service":    {steps: ignoresDeletedService},
		"denied-regions":     {steps: worksWithDeniedRegions},
		"short-service-arn":  {steps: toleratesRefusedTags},
		"old-scaling-target": {steps: toleratesDroppedTags},
		"rewritten-object":   {steps: toleratesRewrittenObject},
		"tag-policy":         {steps: respectsTagPolicy},
		"composite-ids":      {steps: recoversAndReplacesTarget},
	})
}

const dataVolume = "aws_ebs_volume.data"

func sparesRestoredCopy(s *scenario) {
	s.run("apply")
	original, state := s.id(dataVolume), s.read(stateFile)
	restored, err := s.AWS.EC2.CreateVolume(s.t.Context(), &ec2.CreateVolumeInput{AvailabilityZone: aws.String(Region + "a"), Size: aws.Int32(1)})
	must(s.t, err)
	s.copyTags(original, *restored.VolumeId)
	s.loseState()
	s.refuses("apply")
	s.said(original, *restored.VolumeId)

	s.write(stateFile, state)
	s.run("apply", "-replace="+dataVolume)
	s.called(1, "ec2:CreateVolume", "ec2:DeleteVolume")
	s.require(len(s.calls(faultproxy.And(faultproxy.Writes(), Mentioning(*restored.VolumeId)))) == 0, "the copy was changed")
}

func ignoresBackups(s *scenario) {
	s.run("apply")
	volume, instance := s.id(dataVolume), s.id("aws_instance.web")
	snapshot, err := s.AWS.EC2.CreateSnapshot(s.t.Context(), &ec2.CreateSnapshotInput{VolumeId: &volume})
	must(s.t, err)
	image, err := s.AWS.EC2.CreateImage(s.t.Context(), &ec2.CreateImageInput{InstanceId: &instance, Name: aws.String("backup")})
	must(s.t, err)
	s.copyTags(volume, *snapshot.SnapshotId)
	s.copyTags(instance, *image.ImageId)
	// The emulator reports an id of another type as not found.
	s.Proxy.On(faultproxy.And(faultproxy.Action("ec2:DescribeVolumes"), Mentioning(*snapshot.SnapshotId)),
		faultproxy.Answer(http.StatusBadRequest, "InvalidVolumeID.Malformed", "not a volume id"))
	s.Proxy.On(faultproxy.And(faultproxy.Action("ec2:DescribeInstances"), Mentioning(*image.ImageId)),
		faultproxy.Answer(http.StatusBadRequest, "InvalidInstanceID.Malformed", "not an instance id"))
	s.recoverState()
	s.runOurs("audit")
	s.run("apply", "-replace="+dataVolume)
	s.called(1, "ec2:CreateVolume", "ec2:DeleteVolume")
}

func ignoresDeletedService(s *scenario) {
	const address = "aws_ecs_service.web"
	s.run("apply")
	arn := s.id(address)
	active := s.post("ecs", "AmazonEC2ContainerServiceV20141113.DescribeServices",
		`{"cluster": "apps", "services": ["web"], "include": ["TAGS"]}`)
	s.keepListing(arn, map[string]string{TagEstate: "shop", TagAddress: address, TagBinding: s.attribute(address, "tofu_binding")})
	s.run("destroy", "-target="+address)
	deleted := func(faultproxy.Call) bool { return s.Proxy.Count(faultproxy.Action("ecs:CreateService")) == 1 }
	s.Proxy.On(faultproxy.And(faultproxy.Action("ecs:DescribeServices"), deleted),
		faultproxy.Edit(func([]byte) []byte { return bytes.ReplaceAll(active, []byte(`"ACTIVE"`), []byte(`"INACTIVE"`)) }))
	s.runOurs("audit")
	s.run("apply")
	s.called(1, "ecs:CreateService")
}

// keepListing has the tagging API list a resource whether it exists or not.
func (s *scenario) keepListing(arn string, tags map[string]string) {
	var pairs []map[string]string
	for key, value := range tags {
		pairs = append(pairs, map[string]string{"Key": key, "Value": value})
	}
	asksForIt := func(c faultproxy.Call) bool {
		return c.Region == Region && (!c.Params.Has("ResourceARNList.0") || Mentioning(arn)(c))
	}
	s.Proxy.On(faultproxy.And(faultproxy.Action("tagging:GetResources"), asksForIt), faultproxy.Edit(func(body []byte) []byte {
		var page struct{ ResourceTagMappingList []any }
		if bytes.Contains(body, []byte(arn)) || json.Unmarshal(body, &page) != nil {
			return body
		}
		page.ResourceTagMappingList = append(page.ResourceTagMappingList, map[string]any{"ResourceARN": arn, "Tags": pairs})
		edited, err := json.Marshal(page)
		if err != nil {
			s.t.Error(err)
		}
		return edited
	}))
}

func worksWithDeniedRegions(s *scenario) {
	const reason = "not authorized to perform this operation with an explicit deny in a service control policy"
	denied := func(c faultproxy.Call) bool {
		return c.Region != Region && !slices.Contains([]string{"iam", "sts", "route53", "cloudfront", "acm"}, c.Service)
	}
	s.Proxy.On(faultproxy.And(denied, faultproxy.Action("ec2:*")), faultproxy.Answer(http.StatusForbidden, "UnauthorizedOperation", reason))
	s.Proxy.On(denied, faultproxy.Answer(http.StatusBadRequest, "AccessDeniedException", reason))
	recovers(s)
	s.runOurs("audit")
	s.write("certificate.tf", AWSBlock(`alias = "edge"`, `region = "us-east-1"`)+`
resource "aws_acm_certificate" "edge" {
  provider          = aws.edge
  domain_name       = "shop.example.com"
  validation_method = "DNS"
}`)
	s.run("apply")
	s.called(1, "acm:RequestCertificate")
}

// replaceInResponse edits the body of each response.
func replaceInResponse(from, to string) faultproxy.Fault {
	return faultproxy.Edit(func(body []byte) []byte { return bytes.ReplaceAll(body, []byte(from), []byte(to)) })
}

func toleratesRefusedTags(s *scenario) {
	short := fmt.Sprintf("arn:aws:ecs:%s:%s:service/web", Region, s.Account)
	s.Proxy.On(faultproxy.And(TagWrites(), Mentioning(short)),
		faultproxy.Answer(http.StatusBadRequest, "InvalidParameterException", "Long arn format must be used for tagging operations"))
	s.Proxy.On(faultproxy.Action("ecs:*"), replaceInResponse(":service/apps/web", ":service/web"))
	s.livesUntagged("aws_ecs_service.web", "ecs:DeleteService")
}

func toleratesDroppedTags(s *scenario) {
	s.Proxy.On(faultproxy.Action("application-autoscaling:*"), replaceInResponse(`"ScalableTargetARN"`, `"Omitted"`))
	s.livesUntagged("aws_appautoscaling_target.reads", "application-autoscaling:DeregisterScalableTarget")
}

// livesUntagged requires that an existing resource that takes no tags is reported, settles and can be destroyed.
func (s *scenario) livesUntagged(address, deleteAction string) {
	s.applyBare()
	s.run("apply")
	s.wroteOnlyTags()
	s.warned(leftUntagged, address)
	s.planIsEmpty()
	s.run("destroy")
	s.called(1, deleteAction)
}

func toleratesRewrittenObject(s *scenario) {
	s.run("apply")
	_, err := s.AWS.S3.DeleteObjectTagging(s.t.Context(),
		&s3.DeleteObjectTaggingInput{Bucket: aws.String(s.bucket("site")), Key: aws.String("status.txt")})
	must(s.t, err)
	s.run("destroy")
	s.called(1, "s3:DeleteBucket")
}

func respectsTagPolicy(s *scenario) {
	s.applyBare()
	s.Proxy.On(faultproxy.Action("tagging:ListRequiredTags"),
		faultproxy.RespondJSON(`{"RequiredTags": [{"ResourceType": "logs:log-group", "ReportingTagKeys": ["Owner"]}]}`))
	s.setenv("TF_AWS_TAG_POLICY_COMPLIANCE=error")
	s.run("apply")
	s.called(1, "logs:TagResource")
	s.planIsEmpty()

	s.write("new.tf", `resource "aws_cloudwatch_log_group" "new" { name = "new" }`)
	s.refuses("apply")
	s.said("Owner")
}

func recoversAndReplacesTarget(s *scenario) {
	recovers(s)
	s.run("apply", "-replace=aws_appautoscaling_target.reads")
	s.called(1, "application-autoscaling:DeregisterScalableTarget", "application-autoscaling:RegisterScalableTarget")
}
