package recovery

import (
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/match"
)

func TestNameInAnotherRegionIsNotAbsent(t *testing.T) {
	p := untaggedProject(t).declare("aws_sns_topic.t", `name = "t"`)
	p.add("aws_sns_topic", nil, "name=t", "region=eu-west-3")
	p.rebuildState().is("aws_sns_topic.t", match.StatusAbsent) // nothing leads to that region

	p.aws.DefaultRegions = []string{"eu-west-3"}
	p.rebuildState().has().is("aws_sns_topic.t", match.StatusAmbiguous).explains("aws_sns_topic.t", "give its block the region eu-west-3")

	p.aws.DefaultRegions = nil
	p.declare("aws_sns_topic.other", `name = "other"`, `region = "eu-west-3"`)
	p.rebuildState().is("aws_sns_topic.t", match.StatusAmbiguous)

	p.config = ""
	topic := p.aws.Resources[0].ID()
	p.declare("aws_sns_topic.t", `name = "t"`, `region = "eu-west-3"`).rebuildState().has("aws_sns_topic.t", topic)
	p.declare("aws_sns_topic.twin", `name = "t"`).rebuildState().has("aws_sns_topic.t", topic).is("aws_sns_topic.twin", match.StatusAbsent)
}

func TestAnotherEstateInAnotherRegionIsNoEvidence(t *testing.T) {
	p := untaggedProject(t).declare("aws_sns_topic.t", `name = "t"`, `region = "eu-west-3"`)
	p.add("aws_sns_topic", tagged("other", "aws_sns_topic.t", elsewhere), "name=t")
	p.rebuildState().is("aws_sns_topic.t", match.StatusAbsent)
}

func TestSecretInAnotherRegionIsNotRead(t *testing.T) {
	p := untaggedProject(t).declare("aws_ssm_parameter.p", `name = "/p"`, `region = "eu-west-3"`)
	p.add("aws_ssm_parameter", nil, "name=/p", "value=secret")
	p.rebuildState().is("aws_ssm_parameter.p", match.StatusAmbiguous).explains("aws_ssm_parameter.p", "has it in us-east-1")
	if reads := p.aws.Resources[0].Reads; reads > 0 {
		t.Errorf("the parameter was read %d times", reads)
	}
}
