package tagrules

import (
	"strings"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
)

func TestOf(t *testing.T) {
	for name, want := range map[string]Rules{
		"aws_vpc_peering_connection_accepter": {Shared: true},
		"aws_ssm_activation":                  {Replaces: true},
		"aws_cloudformation_stack":            {CreateOnly: true},
		"aws_autoscaling_group":               {DirectOnly: true},
		"aws_s3_object":                       {PlainUpdate: true, Overwritten: true},
		"aws_codebuild_project":               {},
	} {
		if got := Of(name); got != want {
			t.Errorf("%s: got %+v, want %+v", name, got, want)
		}
	}
}

func TestRefusal(t *testing.T) {
	const service = "arn:aws:ecs:eu-west-1:111122223333:service/"
	type values = map[string]string
	for _, c := range []struct {
		typ, address, want string
		tags               int
		attributes         values
	}{
		{typ: "aws_vpc", tags: 47, address: "ü ."},
		{typ: "aws_vpc", tags: 48, want: "limit of 50"},
		{typ: "aws_s3_object", tags: 7},
		{typ: "aws_s3_object", tags: 8, want: "limit of 10"},
		{typ: "aws_route53_zone", tags: 8, want: "limit of 10"},
		{typ: "estate_route53_zone", tags: 8},
		{typ: "aws_s3_object", attributes: values{"bucket": "b--euw1-az1--x-s3"}, want: "directory bucket"},
		{typ: "aws_ecs_service"},
		{typ: "aws_ecs_service", attributes: values{"id": service + "main/web"}},
		{typ: "aws_ecs_service", attributes: values{"id": service + "web"}, want: "short ARN"},
		{typ: "aws_appautoscaling_target"},
		{typ: "aws_appautoscaling_target", attributes: values{"id": "table/t"}, want: "without an ARN"},
		{typ: "aws_vpc_peering_connection_accepter", want: "shares its tags"},
		{typ: "aws_ssm_activation", want: "replacement"},
		{typ: "aws_cloudformation_stack"},
		{typ: "aws_datasync_task", address: "zürich", want: "'ü'"},
		{typ: "aws_route53recoverycontrolconfig_cluster", address: "a b", want: "' '"},
		{typ: "aws_codebuild_project", address: strings.Repeat("ü", 255)},
		{typ: "aws_codebuild_project", address: strings.Repeat("a", 256), want: "255 characters"},
	} {
		ownership := values{markers.EstateKey: "shop", markers.BindingKey: "b@here", markers.AddressKeys[0]: c.address}
		got := Refusal(c.typ, c.tags, ownership, func(name string) string { return c.attributes[name] })
		if !strings.Contains(got, c.want) || (got == "") != (c.want == "") {
			t.Errorf("%+v: got %q", c, got)
		}
	}
}

func TestExclusions(t *testing.T) {
	e, err := ParseExclusions([]string{"aws_alb"}, []string{"module.old", "aws_vpc.a", `aws_vpc.b["x"]`})
	if err != nil {
		t.Fatal(err)
	}
	for text, want := range map[string]bool{
		"aws_lb.a": true, "module.old[1].module.m.aws_eip.a": true, "aws_vpc.a[2]": true, `aws_vpc.b["x"]`: true,
		"aws_lb_listener.a": false, "module.older.aws_vpc.a": false, `aws_vpc.b["y"]`: false,
	} {
		a, err := markers.Parse(text)
		if err != nil || e.Covers(a.Type, a) != want || (Exclusions{}).Covers(a.Type, a) {
			t.Errorf("%s: want covered = %t (%v)", text, want, err)
		}
	}
	if !e.Covers("aws_alb", markers.Address{}) || e.Covers("aws_vpc", markers.Address{}) {
		t.Error("without an address, only the type should count")
	}
	for _, bad := range []string{"", "vpc", "aws_*", "data.aws_vpc.a"} {
		if _, err := ParseExclusions([]string{bad}, nil); err == nil {
			t.Errorf("the type %q was accepted", bad)
		}
		if _, err := ParseExclusions(nil, []string{bad}); err == nil {
			t.Errorf("the address %q was accepted", bad)
		}
	}
}
