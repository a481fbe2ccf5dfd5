package inventory

import (
	"errors"
	"strings"
	"testing"

	"github.com/aws/aws-sdk-go-v2/aws"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tagging"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/canned"
)

type values = map[string]string

func lookup(v values) func(string) string { return func(name string) string { return v[name] } }

const groupARN = "arn:aws:autoscaling:eu-west-1:" + account + ":autoScalingGroup:1f:autoScalingGroupName/web/a"

func TestWriteTags(t *testing.T) {
	const entry = "arn:aws:eks:eu-west-1:" + account + ":access-entry/c/role/1/r/2"
	for typ, c := range map[string]struct {
		attributes values
		calls      []string // each an action, followed by parts of the request
	}{
		"aws_key_pair": {values{"id": "ops", "key_pair_id": "key-1"}, []string{"DeleteTags =key-1 =old", "CreateTags =key-1 =new"}},
		"aws_spot_instance_request": {
			values{"id": "sir-1", "arn": "arn:aws:ec2:eu-west-1:1:instance/i-1"}, []string{"DeleteTags =sir-1", "CreateTags =sir-1"},
		},
		"aws_autoscaling_group": {values{"arn": groupARN}, []string{
			"DeleteTags ResourceId=web/a Key=old", "CreateOrUpdateTags ResourceId=web/a Key=new PropagateAtLaunch=false",
		}},
		"aws_route53_health_check": {values{"arn": "arn:aws:route53:::healthcheck/h1"}, []string{
			"ChangeTagsForResource /healthcheck/h1 <RemoveTagKeys><Key>old", "ChangeTagsForResource <AddTags><Tag><Key>new",
		}},
		"aws_sns_topic": {values{"id": topic("a")}, []string{"UntagResource old", "TagResource new " + topic("a")}},
		"aws_sqs_queue": {values{"arn": canned.ARN("sqs", "q")}, []string{
			"UntagQueue old", "TagQueue new https://sqs.eu-west-1.amazonaws.com/" + account + "/q",
		}},
		"aws_cloudwatch_log_group":  {values{"arn": canned.ARN("logs", "log-group:g:*")}, []string{"UntagResource old", `TagResource new :g"`}},
		"aws_cloudwatch_event_rule": {values{"arn": canned.ARN("events", "rule/r")}, []string{"UntagResource old", "TagResource new rule/r"}},
		"aws_ecs_cluster":           {values{"arn": canned.ARN("ecs", "cluster/c")}, []string{"UntagResource old", "TagResource new cluster/c"}},
		"aws_kms_key":               {values{"arn": canned.ARN("kms", "key/k")}, []string{"UntagResource old", "TagResource new key/k"}},
		"aws_lambda_function":       {values{"arn": canned.ARN("lambda", "function:f")}, []string{"UntagResource old", "TagResource new function:f"}},
		"aws_eks_access_entry":      {values{"access_entry_arn": entry}, []string{"UntagResources old", "TagResources " + entry}},
	} {
		answers := canned.Answers{}
		for _, call := range c.calls {
			action := strings.Fields(call)[0]
			answers[action] = append(answers[action], "")
		}
		s, api := canned.New(t, answers)
		err := WriteTags(t.Context(), s, typ, lookup(c.attributes), values{"new": "1"}, []string{"old"})
		if err != nil || len(api.Calls()) != len(c.calls) {
			t.Fatalf("%s: %v, calls %q", typ, err, api.Calls())
		}
		for i, got := range api.Calls() {
			for part := range strings.FieldsSeq(c.calls[i]) {
				if !strings.Contains(got, part) {
					t.Errorf("%s: %q lacks %q", typ, got, part)
				}
			}
		}
	}
}

func TestIAMTags(t *testing.T) {
	for kind, noun := range (values{
		"role": "Role RoleName", "user": "User UserName", "policy": "Policy PolicyArn", "mfa": "MFADevice SerialNumber",
		"instance-profile": "InstanceProfile InstanceProfileName", "saml-provider": "SAMLProvider SAMLProviderArn",
		"oidc-provider":      "OpenIDConnectProvider OpenIDConnectProviderArn",
		"server-certificate": "ServerCertificate ServerCertificateName",
	}) {
		noun, field, _ := strings.Cut(noun, " ")
		name := "arn:aws:iam::" + account + ":" + kind + "/path/x"
		s, api := canned.New(t, canned.Answers{
			"Tag" + noun: {""}, "Untag" + noun: {""},
			"List" + noun + "Tags": {"<Tags><member><Key>new</Key><Value>1</Value></member></Tags>"},
		})
		if err := WriteTags(t.Context(), s, "aws_iam_x", lookup(values{"arn": name}), values{"new": "1"}, []string{"old"}); err != nil {
			t.Fatal(err)
		}
		if got, err := tagging.Read(t.Context(), s, []string{name}); err != nil || got[name]["new"] != "1" {
			t.Errorf("%s: read %v, %v", kind, got, err)
		}
		if strings.HasSuffix(field, "Name") {
			name = "x"
		}
		for i, part := range []string{"TagKeys.member.1=old", "Tags.member.1.Key=new", "List"} {
			if call := api.Calls()[i]; !strings.Contains(call, field+"="+name) || !strings.Contains(call, part) {
				t.Errorf("%s: unexpected call %s", kind, call)
			}
		}
	}
}

func TestWriteTagsKeepsAnObjectsOtherTags(t *testing.T) {
	const redirect = "@X-Amz-Bucket-Region: us-east-2\n!301 PermanentRedirect use another endpoint"
	tag := func(key string) string { return "<Tag><Key>" + key + "</Key><Value>1</Value></Tag>" }
	s, api := canned.New(t, canned.Answers{
		"GetObjectTagging": {redirect, "<Tagging><TagSet>" + tag("Team") + tag("old") + "</TagSet></Tagging>", "!403 AccessDenied no"},
		"PutObjectTagging": {""},
	})
	object := lookup(values{"bucket": "files", "key": "/a//b"})
	if err := WriteTags(t.Context(), s, "aws_s3_object", object, values{"new": "1"}, []string{"old"}); err != nil {
		t.Fatal(err)
	}
	if put := api.Calls()[2]; !strings.Contains(put, "/files/a/b?") || !strings.Contains(put, tag("Team")+tag("new")+"</TagSet>") {
		t.Errorf("unexpected call %s", put)
	}
	if err := WriteTags(t.Context(), s, "aws_s3_object", object, values{"new": "1"}, nil); !awsclient.IsDenied(err) {
		t.Errorf("after a denied read: %v", err)
	}
}

func TestWriteTagsIgnoresAnotherResourcesARN(t *testing.T) {
	s, _ := canned.New(t, nil)
	attributes := lookup(values{"id": "x", "role_arn": "arn:aws:iam::1:role/r"})
	if err := WriteTags(t.Context(), s, "aws_rds_cluster_role", attributes, values{"a": "b"}, nil); !errors.Is(err, ErrNoARN) {
		t.Errorf("got %v", err)
	}
}

func TestRegionOfTagCalls(t *testing.T) {
	for _, c := range []struct{ provider, typ, id, region, want string }{
		{"eu-west-1", "aws_nat_gateway", "nat-1", "us-east-2", "us-east-2"},
		{"us-east-2", "aws_sns_topic", topic("a"), "", "eu-west-1"},
		{"eu-west-1", "aws_s3_bucket", "arn:aws:s3:::b", "us-east-2", "us-east-2"},
		{"eu-west-1", "aws_cloudfront_distribution", "arn:aws:cloudfront::1:distribution/E", "", "us-east-1"},
		{"eu-west-1", "aws_globalaccelerator_accelerator", "arn:aws:globalaccelerator::1:accelerator/a", "", "us-west-2"},
		{"cn-north-1", "aws_cloudfront_distribution", "arn:aws-cn:cloudfront::1:distribution/E", "", "cn-northwest-1"},
	} {
		h := identify(c.typ, lookup(values{"id": c.id, "region": c.region}))
		if s, _ := h.Session(awsclient.New(aws.Config{}, account, c.provider)); s.Region != c.want {
			t.Errorf("%+v: got %s", c, s.Region)
		}
	}
}
