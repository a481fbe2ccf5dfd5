package wrapper

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/fakeaws"
)

// loseState applies the configuration, and then drops the state.
func (d *workdir) loseState() {
	d.t.Helper()
	d.apply().succeeds()
	d.state, d.serial = nil, 0
}

// requireRecovery requires an apply that adopts everything with tag writes alone.
func (d *workdir) requireRecovery() *cliResult {
	d.t.Helper()
	r := d.apply().writesOnly()
	d.plan().isEmpty()
	return r
}

func TestRecoveryWritesOnlyTags(t *testing.T) {
	for name, config := range map[string]string{
		"mixed":         mixedConfig,
		"own region":    `resource "aws_vpc" "far" { region = "eu-west-1" }; resource "aws_sns_topic" "far" {; name = "t"; region = "eu-west-1"; }`,
		"nameless":      `resource "aws_iam_role" "r" {}; resource "aws_sns_topic" "t" {}`,
		"no id and arn": `resource "aws_s3vectors_vector_bucket" "v" {; count = 2; vector_bucket_name = "v${count.index}"; }`,
		"no import":     `resource "aws_ami_copy" "a" { source_ami_id = "ami-0" }`,
		"child without import": `resource "aws_route_table" "t" { vpc_id = "vpc-0" }
			resource "aws_vpn_gateway_route_propagation" "p" {; vpn_gateway_id = "vgw-0"; route_table_id = aws_route_table.t.id; }`,
		"generated children": `resource "aws_iam_role" "r" {}
			resource "aws_iam_role_policy" "p" {; count = 3; role = aws_iam_role.r.id; policy = count.index % 2; }`,
		"unlisted": bucketBlock + `resource "aws_s3_object" "o" {; bucket = aws_s3_bucket.data.id; key = "k"; content = "text"; }`,
		"same but for the parent": `resource "aws_vpc" "v" {; count = 2; cidr_block = count.index; }
			resource "aws_route_table" "t" {; count = 2; vpc_id = aws_vpc.v[count.index].id; }`,
		"written address": `resource "aws_instance" "i" {; count = 2; tofu_address = "aws_instance.i"; tofu_key = count.index; }`,
		"data source": vpcBlock + `data "aws_vpc" "v" { id = aws_vpc.main.id }
			resource "aws_subnet" "a" {; vpc_id = aws_vpc.main.id; cidr_block = data.aws_vpc.v.cidr_block; }
			resource "aws_route_table" "t" { vpc_id = aws_vpc.main.id }
			resource "aws_route" "r" {; route_table_id = aws_route_table.t.id; destination_cidr_block = data.aws_vpc.v.cidr_block; }`,
	} {
		t.Run(name, func(t *testing.T) {
			inBothModes(t, config, func(_ *testing.T, d *workdir) {
				d.loseState()
				d.requireRecovery().warns("will be adopted")
				d.requireTagged("shop")
				d.destroy().succeeds().require(len(d.aws.Resources) == 0, "everything destroyed")
			})
		})
	}
}

func TestRecoveryHonoursIgnoreChanges(t *testing.T) {
	for _, ignored := range []string{`[size, tags]`, `[size, tags["team"]]`, `all`} {
		t.Run(ignored, func(t *testing.T) {
			config := `resource "aws_future_widget" "w" {; size = 0; tags = { team = "a" }; lifecycle { ignore_changes = ` + ignored + ` }; }
				resource "aws_ssm_parameter" "p" {; name = "/app/key"; value = "CHANGEME"; lifecycle { ignore_changes = [value] }; }
				resource "aws_instance" "i" {; ami = "old"; instance_type = aws_future_widget.w.size; lifecycle { ignore_changes = [ami] }; }`
			inBothModes(t, config, func(_ *testing.T, d *workdir) {
				d.apply().succeeds()
				w := d.live("aws_future_widget.w")
				w.Attributes["size"], w.Tags["team"], d.live("aws_ssm_parameter.p").Attributes["value"] = "7", "b", "secret"
				d.edit("old", "new")
				d.loseState()
				d.requireRecovery()
			})
		})
	}
}

func TestRecoveryKeepsWriteOnlyValues(t *testing.T) {
	config := `resource "aws_ssm_parameter" "p" {; name = "/app/key"; value_wo = "hunter2"; value_wo_version = 1; }`
	inBothModes(t, config, func(_ *testing.T, d *workdir) {
		d.loseState()
		d.edit("hunter2", "hunter3") // as an ephemeral value does in every run
		r := d.requireRecovery().warns("assumed to match")
		r.require(!strings.Contains(r.String()+string(d.state[0].Attributes), "hunter"), "no secret in messages or in the state")
	})
}

func TestAdoptionNamesItsChanges(t *testing.T) {
	inBothModes(t, mixedConfig, func(_ *testing.T, d *workdir) {
		d.loseState()
		d.edit(`= "https"`, `= "tls"`)
		d.edit("private", "hunter2")
		plan := d.plan().warns("The apply changes: description.", "The apply changes: policy.")
		plan.require(!strings.Contains(plan.String(), "hunter2"), "no values in messages")
		d.apply().writesOnly("update aws_s3_bucket_policy.data policy", "update aws_vpc_security_group_ingress_rule.https description")
		d.plan().isEmpty()
	})
}

func TestAdoptionMakesNoUnplannedChange(t *testing.T) {
	inBothModes(t, topicBlock, func(_ *testing.T, d *workdir) {
		d.loseState()
		plan := d.plan()
		d.live("aws_sns_topic.events").Attributes["display_name"] = "changed since"
		d.applyPlan(plan, d.saved).stops("display_name", "the plan did not show")
	})
}

func TestFailedAdoptionCanBeRepeated(t *testing.T) {
	d := newWorkdir(t, vpcBlock)
	d.loseState()
	d.aws.RefusesTags = true
	d.apply().stops("Adoption not finished")
	d.aws.RefusesTags = false
	d.requireRecovery()
}

func TestRecoveryByNameWithoutListing(t *testing.T) {
	for name, aws := range map[string]*fakeaws.Account{"lagging": {Lagging: true}, "denied": {ListError: fakeaws.ErrDenied}} {
		t.Run(name, func(t *testing.T) {
			d := newWorkdir(t, bucketBlock+policyBlock+topicBlock)
			d.aws = aws
			d.loseState()
			d.requireRecovery()
		})
	}
}

// A first apply and a recovery are each killed before and after every one of their writes.
func TestCrashAtEveryWrite(t *testing.T) {
	const config = vpcBlock + bucketBlock + policyBlock + `resource "aws_iam_role" "r" {}
		resource "aws_iam_role_policy" "p" {; role = aws_iam_role.r.id; policy = "read"; }`
	for point := 1; point <= 10; point++ {
		t.Run(fmt.Sprint(point), func(t *testing.T) {
			d := newWorkdir(t, config)
			d.aws.CrashIn = point
			first := d.apply()
			first.require(first.failed(), "a crash")
			r := d.apply().succeeds()
			r.require(len(first.effects())+len(r.effects()) == 5, "each resource written once, after %q", first.effects())
			d.state, d.aws.CrashIn = nil, point
			r = d.apply()
			r.require(len(r.effects()) == 0, "only tag writes")
			d.requireRecovery()
		})
	}
}

func TestCreateWhoseResponseIsLost(t *testing.T) {
	for _, config := range []string{vpcBlock, bucketBlock} {
		d := newWorkdir(t, config)
		d.aws.LosesResponse = true
		d.apply().succeeds().require(len(d.aws.Journal) == 1, "one write")
		d.plan().isEmpty()
	}
}

func TestFormat2State(t *testing.T) {
	const binding = "01hzy3v0000000000000000000@s3/default/aaaaaaaa"
	d := newWorkdir(t, bucketBlock+policyBlock)
	d.applyBare()
	tags := map[string]string{"tofu-estate": "shop", "tofu-address": "aws_s3_bucket.data", "tofu-binding": binding}
	d.live("aws_s3_bucket.data").Tags = tags
	for i, stored := range []map[string]any{
		{"seen": tags, "estate": "shop", "address": "aws_s3_bucket.data", "binding": binding, "adopt": "data", "unplaced": true},
		{"under": binding, "adopt": "data"},
	} {
		d.state[i].Private = must(json.Marshal(map[string]any{"schema_version": "1", "estate": must(json.Marshal(stored))}))
	}
	d.state[0].Attributes = fmt.Appendf(nil, `{"tofu_address":"aws_s3_bucket.data","tofu_binding":%q,%s`, binding, d.state[0].Attributes[1:])
	old := d.checkout()
	d.apply().isEmpty()
	if private, n, _ := ownership.SplitPrivate(d.state[0].Private); string(private) != fakeaws.Private || n.Binding != binding {
		t.Errorf("the private state became %s and %+v", private, n)
	}
	d.state = nil
	d.requireRecovery()
	old.destroy().writesNothing().warns("NOT destroyed")
}
