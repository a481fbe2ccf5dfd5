package acceptance

import (
	"encoding/json"
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/service/ec2"
	"github.com/aws/aws-sdk-go-v2/service/ec2/types"

	"github.com/tofu-estate/terraform-provider-estate/internal/testing/faultproxy"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/tier"
)

// notLookedFor are types of testdata/untagged.tf whose objects nothing finds. The emulator has no such call for named queries.
var notLookedFor = []string{
	"aws_athena_named_query", "aws_iam_access_key",
}

// TestWrappedWithoutTags loses the state of as many types without tags as the emulator can make: what does not come back the plan has named.
// It is a long run: TestWrappedLife has some of them.
func TestWrappedWithoutTags(t *testing.T) {
	tier.Needs(t, tier.CI)
	withCLI(t, func(t *testing.T, w *Workspace) {
		ctx := t.Context()
		main, err := os.ReadFile("testdata/untagged.tf")
		must(t, err)
		if os.Getenv("ESTATE_AWS") == os.Getenv("ESTATE_AWS5") { // the emulator lacks version 6's CloudWatch protocol
			must(t, w.Write("dashboard.tf", `resource "aws_cloudwatch_dashboard" "a" {
  dashboard_name = "untagged"
  dashboard_body = jsonencode({ widgets = [] })
}`))
		}
		startAWS(t, w, wrapped, AWSBlock(`estate = "shop"`, "max_retries = 2"), fmt.Sprintf(string(main), bucketName("untagged")))
		if said := w.Apply(ctx).Must(t).Warnings(); slices.ContainsFunc(said, func(d Diagnostic) bool { return d.Summary != "Exclusive attachment" }) {
			t.Errorf("of new objects an apply says %v", said)
		}
		before := w.MustState(t)
		showAsAWS(t, w, before)
		must(t, w.ForgetState())

		var named []string
		for _, d := range w.Plan(ctx).Diagnostics {
			if kind, _, _ := strings.Cut(d.Detail, "."); d.Summary == recoveryStopped {
				t.Log(d.Detail)
				named = append(named, kind)
			}
		}
		if slices.Sort(named); !slices.Equal(named, notLookedFor) {
			t.Errorf("the plan names %v, want %v", named, notLookedFor)
		}
		w.Env = append(w.Env, "TOFU_ALLOW_CREATE="+strings.Join(notLookedFor, ","))
		w.Apply(ctx).Must(t)
		after := w.MustState(t)
		for address, i := range before {
			// hashicorp/aws makes up the ids of attachments, and the URL of an imported queue.
			if after[address].ID() != i.ID() && !slices.Contains(notLookedFor, i.Type) && !strings.HasSuffix(i.Type, "_attachment") && i.Type != "aws_sqs_queue" {
				t.Errorf("%s was %s and is %s", address, i.ID(), after[address].ID())
			}
		}
	})
}

// showAsAWS has the emulator show two things that it leaves out: objects of many types in the tagging API, and what an interface is for.
func showAsAWS(t *testing.T, w *Workspace, all map[string]Instance) {
	t.Helper()
	type tag struct{ Key, Value string }
	type resource struct {
		ResourceARN string
		Tags        []tag
	}
	var listed []resource
	for address, i := range all {
		if arn := i.Text("arn"); i.Text("tofu_binding") != "" && arn != "" && !strings.HasPrefix(arn, "arn:aws:iam:") {
			listed = append(listed, resource{arn, []tag{{TagEstate, "shop"}, {TagAddress, address}, {TagBinding, i.Text("tofu_binding")}}})
		}
	}
	answer, err := json.Marshal(map[string]any{"ResourceTagMappingList": listed})
	must(t, err)
	w.Proxy.On(faultproxy.Action("tagging:GetResources"), faultproxy.Edit(func([]byte) []byte { return answer }))

	target := all["aws_efs_mount_target.a"]
	_, err = w.AWS.EC2.ModifyNetworkInterfaceAttribute(t.Context(), &ec2.ModifyNetworkInterfaceAttributeInput{
		NetworkInterfaceId: aws.String(target.Text("network_interface_id")),
		Description:        &types.AttributeValue{Value: aws.String(fmt.Sprintf("EFS mount target for %s (%s)", target.Text("file_system_id"), target.ID()))},
	})
	must(t, err)
}
