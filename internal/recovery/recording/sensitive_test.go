package recording

import (
	"strings"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/match"
)

func TestRecordingHasNoValuesOfARelease(t *testing.T) {
	config := tfvalue.Object{"name": tfvalue.EncodeString("public"), "values": tfvalue.EncodeList(tfvalue.EncodeString("a: Zq3v"))}
	s, g := newSensitive(), match.Graph{Instances: []*match.Instance{{Address: "helm_release.a", Type: "helm_release", Config: config}}}
	text, err := encode(Recording{Steps: []Step{{Graph: g}}}, &s)
	if err != nil || strings.Contains(string(text), "Zq3v") || !strings.Contains(string(text), "public") {
		t.Errorf("got %s, %v", text, err)
	}
}
