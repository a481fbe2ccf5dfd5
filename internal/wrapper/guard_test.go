package wrapper

import (
	"strings"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/fakeaws"
)

// supersede applies, and returns another directory that has since adopted everything from an empty state.
func (d *workdir) supersede() *workdir {
	d.t.Helper()
	d.apply().succeeds()
	owner := d.checkout()
	owner.state = nil
	owner.apply().writesOnly()
	return owner
}

func TestOldStateDestroysNothing(t *testing.T) {
	for name, prepare := range map[string]func(*workdir){
		"plain":          func(*workdir) {},
		"no refresh":     func(d *workdir) { d.noRefresh = true },
		"without estate": func(d *workdir) { d.provider = "" },
		"child alone":    func(d *workdir) { d.targets = []string{"aws_s3_bucket_policy.data"} },
		"parent removed": func(d *workdir) { d.state = d.state[1:] },
	} {
		t.Run(name, func(t *testing.T) {
			inBothModes(t, bucketBlock+policyBlock+vpcBlock, func(_ *testing.T, d *workdir) {
				owner := d.supersede()
				prepare(d)
				d.destroy().succeeds().writesNothing().warns("NOT destroyed")
				owner.plan().isEmpty()
			})
		})
	}
}

func TestOldStateChangesNothing(t *testing.T) {
	for name, edit := range map[string][2]string{
		"update":        {"first", "second"},
		"replace":       {"/16", "/17"},
		"update child":  {"private", "public"},
		"replace child": {"0.0.0.0/0", "10.0.0.0/8"},
		"new child":     {policyBlock, policyBlock + `resource "aws_future_setting" "s" { target = aws_vpc.main.id };`},
	} {
		t.Run(name, func(t *testing.T) {
			d := newWorkdir(t, mixedConfig)
			owner := d.supersede()
			d.edit(edit[0], edit[1])
			d.checkout().apply().stops()
			owner.plan().isEmpty()
		})
	}
}

func TestFenceCoversChildrenOfUnknownTypes(t *testing.T) {
	d := newWorkdir(t, vpcBlock+`resource "aws_future_setting" "s" { target = aws_vpc.main.id }`)
	d.apply().succeeds()
	d.mark("aws_vpc.main") // another state's binding
	d.destroy().writesNothing().warns("NOT destroyed")
}

func TestFenceIsCheckedAgainByTheApply(t *testing.T) {
	inBothModes(t, topicBlock+bucketBlock+policyBlock, func(_ *testing.T, d *workdir) {
		d.apply().succeeds()
		owner := d.checkout()
		d.edit("first", "second")
		d.edit("private", "public")
		update, destroy := d.plan().succeeds(), d.makePlan(true).succeeds()
		owner.state = nil
		owner.requireRecovery()
		d.applyPlan(update, d.saved).stops()
		d.applyPlan(destroy, d.saved).writesNothing()
	})
}

func TestFenceHoldsIfTagsCannotBeRead(t *testing.T) {
	d := newWorkdir(t, bucketBlock+policyBlock)
	d.apply().succeeds()
	plan := d.makePlan(true)
	d.aws.ReadErrors = map[string]error{"aws_s3_bucket": fakeaws.ErrOutage}
	d.applyPlan(plan, true).stops("Unable to verify ownership")
}

func TestResourceOfAnotherEstateIsNotDestroyed(t *testing.T) {
	d := newWorkdir(t, vpcBlock+subnetBlock)
	d.apply().succeeds()
	d.live("aws_vpc.main").Tags[markers.EstateKey] = "bank"
	d.destroy().stops("bank")
}

func TestCreateOverwritesNothingOfAnotherOwner(t *testing.T) {
	const objectBlock = `resource "aws_s3_object" "o" {; bucket = "data"; key = "k"; };`
	for owner, prepare := range map[string]func(*workdir){
		"workspace": func(*workdir) {},
		"estate":    func(d *workdir) { d.provider = `estate = "bank"; on_existing = "adopt"` },
		"excluded":  func(d *workdir) { d.provider += `; exclude_types = ["aws_sns_topic", "aws_s3_object"]` },
		"create":    func(d *workdir) { d.provider = `estate = "bank"; on_existing = "create"` },
		"allowed": func(d *workdir) {
			d.env[ownership.AllowCreateVariable] = "aws_sns_topic,aws_s3_object,aws_s3_bucket_policy"
		},
		"test": func(d *workdir) { d.test, d.location = true, "test/default/cccccccc" },
	} {
		for name, config := range map[string]string{
			"same address":  topicBlock,
			"other address": `resource "aws_sns_topic" "mine" { name = "events" }`,
			"late name":     randomBlock + `resource "aws_sns_topic" "mine" { name = random_string.r.id == "" ? "" : "events" }`,
			"object":        objectBlock,
			"child":         `resource "aws_s3_bucket_policy" "mine" {; bucket = "data"; policy = "public"; }`,
		} {
			t.Run(owner+"/"+name, func(t *testing.T) {
				d := newWorkdir(t, topicBlock+bucketBlock+policyBlock+objectBlock)
				d.apply().succeeds()
				other := d.workspace()
				other.config = config
				prepare(other)
				other.apply().stops()
				other.destroy().writesNothing()
			})
		}
	}
}

func TestNewChildOfASharedParent(t *testing.T) {
	d := newWorkdir(t, `resource "aws_iam_role" "r" { name = "shared" }; resource "aws_iam_role_policy" "p" {; role = "shared"; policy = "read"; }`)
	d.apply().succeeds()
	other := d.workspace()
	other.provider, other.config = `estate = "bank"`, vpcBlock+`resource "aws_iam_role_policy" "mine" {; role = "shared"; policy = "read"; }`
	other.apply().writesOnly("create aws_vpc.main", "create aws_iam_role_policy.mine")
	other.destroy().writesOnly("delete aws_iam_role_policy.mine", "delete aws_vpc.main")
}

func TestChildThatStaysBehindInASplit(t *testing.T) {
	const role, policy = `resource "aws_iam_role" "r" { name = "app" };`,
		`resource "aws_iam_role_policy" "p" {; role = "app"; policy = "read"; depends_on = [aws_iam_role.r]; };`
	alone := strings.Replace(policy, "depends_on = [aws_iam_role.r];", "", 1)
	split := func(t *testing.T, config string) *workdir {
		d := newWorkdir(t, role+policy)
		d.apply().succeeds()
		d.live("aws_iam_role.r").Tags[markers.EstateKey] = "bank"
		d.state, d.config = d.state[1:], config
		return d
	}
	t.Run("it is updated and destroyed", func(t *testing.T) {
		d := split(t, strings.Replace(alone, "read", "write", 1))
		d.apply().writesOnly("update aws_iam_role_policy.p policy")
		d.config = ""
		d.apply().writesOnly("delete aws_iam_role_policy.p")
	})
	t.Run("its block has left too", func(t *testing.T) { split(t, "").apply().writesNothing() })
	t.Run("the configuration is from before the split", func(t *testing.T) { split(t, role+policy).destroy().writesNothing() })
}

func TestTestCommandSparesExistingResources(t *testing.T) {
	d := newWorkdir(t, topicBlock)
	d.applyBare()
	run := d.workspace()
	run.test, run.location = true, "test/default/cccccccc"
	run.plan().succeeds()
	run.apply().stops("before this test")
	run.importResource("aws_sns_topic.events", d.live("aws_sns_topic.events").ID()).succeeds()
	run.config += vpcBlock
	run.apply().writesOnly("create aws_vpc.main")
	run.destroy().writesOnly("delete aws_vpc.main")
	d.requireUntagged("aws_sns_topic.events")
}

func TestTestCommandRestoresTags(t *testing.T) {
	d := newWorkdir(t, vpcBlock)
	d.apply().succeeds()
	run := d.workspace()
	run.test, run.location = true, "test/default/cccccccc"
	run.importResource("aws_vpc.main", d.live("aws_vpc.main").ID()).succeeds()
	run.apply().writesOnly()
	run.destroy().writesOnly()
	d.requireTagged("shop")
	d.plan().isEmpty()
}

func TestMigratedStateFencesTheOldOne(t *testing.T) {
	inBothModes(t, bucketBlock+policyBlock, func(_ *testing.T, d *workdir) {
		d.apply().succeeds()
		moved := d.workspace()
		moved.state = d.state
		moved.makePlan(true).succeeds().warns("State location changed", "copy")
		moved.apply().writesOnly().warns("State location changed")
		moved.requireTagged("shop")
		d.destroy().writesNothing()
		d.apply().stops()
		moved.destroy().writesOnly("delete aws_s3_bucket_policy.data", "delete aws_s3_bucket.data")
	})
}

func TestAdoptionYieldsToANewOwner(t *testing.T) {
	inBothModes(t, vpcBlock, func(_ *testing.T, d *workdir) {
		d.loseState()
		plan, other := d.plan(), d.workspace()
		other.env[ownership.OnExistingVariable] = "adopt"
		other.requireRecovery()
		d.applyPlan(plan, d.saved).stops()
	})
}

func TestImportFromAnotherEstate(t *testing.T) {
	d := newWorkdir(t, vpcBlock)
	d.apply().succeeds()
	other := d.workspace()
	other.provider = `estate = "bank"`
	other.importResource("aws_vpc.main", d.live("aws_vpc.main").ID())
	other.apply().stops("Resource owned by another estate")
	other.destroy().stops()
}

func TestExclusiveAttachmentWarns(t *testing.T) {
	d := newWorkdir(t, `resource "aws_iam_role" "r" {}; resource "aws_iam_role_policies_exclusive" "r" { role_name = aws_iam_role.r.id }`)
	d.apply().succeeds().warns("Exclusive attachment")
	d.plan().isEmpty()
}

func TestOnDestroy(t *testing.T) {
	d := newWorkdir(t, `resource "aws_launch_template" "t" { tofu_on_destroy = "refuse" };`+settingBlock)
	d.apply().succeeds()
	d.destroy().stops("Destroy refused")
	d.edit("refuse", "keep")
	d.apply().succeeds().writesNothing()
	d.destroy().writesOnly("delete aws_future_setting.s")
	d.apply().writesOnly("create aws_future_setting.s") // a kept resource is no evidence of a lost state
	d.edit("keep", "release")
	d.apply().succeeds().writesNothing()
	d.destroy().writesOnly("delete aws_future_setting.s")
	d.requireUntagged("aws_launch_template.t")
}
