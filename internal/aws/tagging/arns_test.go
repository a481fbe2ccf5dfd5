package tagging

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/tofu-estate/terraform-provider-estate/internal/testing/canned"
)

// The tagging API lags: it shows the marker of what was released a moment ago, and does not know what is new. EC2 does.
func TestAllBelievesEC2(t *testing.T) {
	const of, queue = "arn:aws:ec2:eu-west-1:" + canned.Account + ":vpc/", "arn:aws:sqs:eu-west-1:" + canned.Account + ":jobs"
	indexed := func(name string) string {
		return `{"ResourceARN":"` + name + `","Tags":[{"Key":"tofu-estate","Value":"prod"},{"Key":"Name","Value":"old"}]}`
	}
	tag := func(id, key, value string) string {
		return "<item><resourceId>" + id + "</resourceId><resourceType>vpc</resourceType><key>" + key + "</key><value>" + value + "</value></item>"
	}
	s, _ := canned.New(t, canned.Answers{
		"GetResources": {`{"ResourceTagMappingList":[` + indexed(of+"vpc-released") + "," + indexed(of+"vpc-bare") + "," + indexed(queue) + "]}"},
		"DescribeTags": {"<tagSet>" + tag("vpc-released", "Name", "new") + tag("vpc-new", "tofu-estate", "prod") + "</tagSet>"},
	})
	got, err := All(t.Context(), s)
	want := map[string]map[string]string{
		of + "vpc-released": {"Name": "new"}, of + "vpc-bare": {}, of + "vpc-new": {"tofu-estate": "prod"}, queue: {"tofu-estate": "prod", "Name": "old"},
	}
	if diff := cmp.Diff(want, got); diff != "" || err != nil {
		t.Errorf("%v, want - got +\n%s", err, diff)
	}
}
