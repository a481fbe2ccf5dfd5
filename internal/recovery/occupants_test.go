package recovery

import (
	"slices"
	"strings"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/match"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/report"
)

func TestSettingIsFoundAlthoughItsTargetIsNew(t *testing.T) {
	t.Parallel()
	const notification = "aws_s3_bucket_notification.n"
	for name, bucket := range map[string]string{"a literal": `"uploads"`, "a declared bucket": "aws_s3_bucket.b.id"} {
		t.Run(name, func(t *testing.T) {
			p := untaggedProject(t).declare("aws_sns_topic.t", `name = "csv"`).declare(notification, "bucket = "+bucket, "topic = aws_sns_topic.t.arn")
			var found []string
			if p.add("aws_s3_bucket", nil, "bucket=uploads"); name != "a literal" {
				p.declare("aws_s3_bucket.b", `bucket = "uploads"`)
				found = []string{"aws_s3_bucket.b", "uploads"}
			}
			live := p.aws.Add("aws_s3_bucket_notification", map[string]string{"bucket": "uploads"}, nil)
			if i := p.rebuildState().has(found...).instance(notification); i.Standing() != report.Absent {
				t.Errorf("an empty configuration gives %+v and %+v", i, i.Match)
			}

			live.Attributes["topic"] = "thumbnails"
			r := p.rebuildState().has(append(found, notification, "uploads")...)
			if i := r.instance(notification); i.Action != report.Update || !slices.Contains(i.Changes, "topic") || r.attribute(notification, "topic") != "thumbnails" {
				t.Errorf("got %+v", i)
			}
		})
	}
}

func TestEmptySettingOfAnotherResourceNeedsNoQuestion(t *testing.T) {
	p := untaggedProject(t).declare("aws_s3_bucket_notification.n", `bucket = "uploads"`, `topic = "csv"`)
	p.add("aws_s3_bucket", nil, "bucket=uploads")
	live := p.aws.Add("aws_s3_bucket_notification", map[string]string{"bucket": "uploads"}, nil)
	p.rebuildState().has().is("aws_s3_bucket_notification.n", match.StatusAbsent)
	live.Attributes["topic"] = "thumbnails"
	p.rebuildState().has().is("aws_s3_bucket_notification.n", match.StatusProposed, "uploads")
}

func TestDefaultResourceIsNoCollision(t *testing.T) {
	p := untaggedProject(t).declare("aws_default_security_group.g", `vpc_id = "vpc-1"`)
	p.aws.Add("aws_default_security_group", map[string]string{"vpc_id": "vpc-2"}, nil).IsDefault = true
	group := p.aws.Add("aws_default_security_group", map[string]string{"vpc_id": "vpc-1", "ingress": "5432"}, nil)
	group.IsDefault = true
	p.rebuildState().has("aws_default_security_group.g", group.ID())

	p.declare("aws_default_subnet.s", `availability_zone = "a"`, `size = "large"`)
	subnet := p.aws.Add("aws_default_subnet", map[string]string{"availability_zone": "a", "size": "small"}, map[string]string{"Env": "test"})
	subnet.IsDefault = true
	r := p.rebuildState().has("aws_default_security_group.g", group.ID(), "aws_default_subnet.s", subnet.ID())
	if evidence := r.instance("aws_default_subnet.s").Match.Evidence; strings.Contains(evidence, match.PlaceIsTaken) {
		t.Errorf("got %q", evidence)
	}
}

func TestDefaultOfTheAccountIsNotAbsent(t *testing.T) {
	p := untaggedProject(t).declare("aws_default_subnet.s", `availability_zone = "a"`, `tags = { Env = "prod" }`)
	subnet := p.aws.Add("aws_default_subnet", map[string]string{"availability_zone": "a"}, map[string]string{"Env": "test"})
	subnet.IsDefault = true
	p.rebuildState().has().is("aws_default_subnet.s", match.StatusAmbiguous, subnet.ID()).explains("aws_default_subnet.s", "would take over")
}
