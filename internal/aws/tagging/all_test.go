package tagging

import (
	"strings"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/testing/canned"
)

func TestAllListsOnlyTheGivenEstate(t *testing.T) {
	tag := func(key, value string) string {
		return "<item><resourceId>vpc-1</resourceId><resourceType>vpc</resourceType><key>" + key + "</key><value>" + value + "</value></item>"
	}
	estate, released := tag("tofu-estate", "prod"), canned.ARN("ec2", "vpc/vpc-released")
	s, api := canned.New(t, canned.Answers{
		"GetResources": {canned.TaggedResources(released, "aws_vpc.a")},
		"DescribeTags": {"<tagSet>" + estate + "</tagSet>", "<tagSet>" + estate + tag("tofu-address", "aws_vpc.a") + "</tagSet>"},
	})
	counted := 0
	got, err := All(WithProgress(t.Context(), func(n int) { counted += n }), s, "prod")
	if err != nil || len(got[released]) != 0 || len(got[canned.ARN("ec2", "vpc/vpc-1")]) != 2 || counted != 1 {
		t.Errorf("got %v and %v, and counted %d", got, err, counted)
	}
	for _, call := range api.Calls() {
		if !strings.Contains(call, "prod") && !strings.Contains(call, "vpc-1") {
			t.Errorf("not filtered: %s", call)
		}
	}
}
