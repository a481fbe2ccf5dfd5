package wrapper

import (
	"fmt"
	"maps"
	"strings"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/fakeaws"
)

const (
	vpcBlock    = `resource "aws_vpc" "main" { cidr_block = "10.0.0.0/16" };`
	subnetBlock = `resource "aws_subnet" "a" {; count = 2; vpc_id = aws_vpc.main.id; cidr_block = "10.0.${count.index}.0/24"; };`
	bucketBlock = `resource "aws_s3_bucket" "data" {; bucket = "data"; force_destroy = true; };`
	policyBlock = `resource "aws_s3_bucket_policy" "data" {; bucket = aws_s3_bucket.data.id; policy = "private"; };`
	topicBlock  = `resource "aws_sns_topic" "events" {; name = "events"; display_name = "first"; };`
	widgetBlock = `resource "aws_future_widget" "w" { size = "small" };`
	// settingBlock is untaggable, and nothing identifies it.
	settingBlock = `resource "aws_future_setting" "s" {; target = "account"; value = "on"; };`
	// mixedConfig has a resource of each kind that can be recovered.
	mixedConfig = vpcBlock + subnetBlock + bucketBlock + policyBlock + topicBlock + widgetBlock + `
		resource "aws_launch_template" "web" { image_id = "ami-1" }
		resource "aws_vpc_security_group_ingress_rule" "https" { description = "https" }
		resource "aws_route_table" "main" { vpc_id = aws_vpc.main.id }
		resource "aws_route" "out" {; route_table_id = aws_route_table.main.id; destination_cidr_block = "0.0.0.0/0"; }
		resource "aws_iam_role" "app" { name_prefix = "app-" }
		resource "aws_iam_role_policy" "app" {; role = aws_iam_role.app.id; policy = "read"; }
		resource "aws_db_instance" "db" {; identifier = "db"; password = "secret"; snapshot_identifier = "seed"; };`
)

func (d *workdir) applyBare() {
	d.t.Helper()
	d.bare = true
	d.apply().succeeds()
	d.bare = false
}

// requireTagged checks the ownership tags of every taggable resource.
func (d *workdir) requireTagged(estate string) {
	d.t.Helper()
	for _, r := range d.aws.Resources {
		if !fakeaws.Types[r.TypeName].Untaggable && (r.Tags[markers.EstateKey] != estate ||
			r.Tags["tofu-address"] != markers.Escape(r.Creator.Address) || markers.BindingLocation(r.Binding()) != d.location) {
			d.t.Fatalf("%s has the tags %v", r.Creator.Address, r.Tags)
		}
	}
}

func (d *workdir) requireUntagged(address string) {
	d.t.Helper()
	if tags := d.live(address).Tags; !maps.Equal(tags, fakeaws.UserTags(tags)) {
		d.t.Fatalf("%s has the tags %v", address, tags)
	}
}

// mark writes the tags that `mark -write` would.
func (d *workdir) mark(address string) {
	m := markers.Marker{Estate: "shop", Address: must(markers.Parse(address)), Binding: markers.NewBinding(d.location)}
	maps.Copy(d.live(address).Tags, must(m.Tags()))
}

func TestWrappedRunsWriteWhatBareRunsWrite(t *testing.T) {
	inBothModes(t, mixedConfig+settingBlock, func(t *testing.T, d *workdir) {
		bare := newWorkdir(t, d.config)
		bare.bare = true
		for _, edit := range [][2]string{{"first", "first"}, {"first", "second"}, {"/16", "/17"}, {`"app-"`, `"api-"`}, {"seed", "other"}} {
			d.edit(edit[0], edit[1])
			bare.config = d.config
			r := d.apply().writesOnly(bare.apply().succeeds().effects()...)
			r.require(len(r.writes) == len(r.effects()) && len(r.diagnostics) == 0, "no separate tag write and no warning")
			d.requireTagged("shop")
			d.plan().isEmpty()
		}
		for _, o := range d.state {
			if strings.Contains(string(o.Attributes), "tofu-") {
				t.Errorf("the state shows ownership tags: %s", o.Attributes)
			}
		}
		d.destroy().writesOnly(bare.destroy().effects()...)
		d.apply().writesOnly(bare.apply().effects()...) // the deleted resources are still listed
	})
}

func TestProtectionChangesOnlyTags(t *testing.T) {
	inBothModes(t, mixedConfig, func(_ *testing.T, d *workdir) {
		d.applyBare()
		d.provider = ""
		d.plan().isEmpty()

		d.provider = shopEstate
		d.apply().writesOnly()
		d.requireTagged("shop")
		d.plan().isEmpty()

		d.provider = `estate = "store"`
		d.apply().stops(`previous_estates = ["shop"]`)
		d.provider += `; previous_estates = ["shop"]`
		d.apply().writesOnly()
		d.provider = `estate = "store"`
		d.plan().isEmpty()

		d.edit(`"web"`, `"site"`)
		d.config += `moved {; from = aws_launch_template.web; to = aws_launch_template.site; }`
		d.live("aws_launch_template.web").Creator.Address = "aws_launch_template.site"
		d.apply().writesOnly()
		d.requireTagged("store")

		d.provider = ""
		d.apply().writesOnly().warns("Ownership tags will be removed")
		for _, r := range d.aws.Resources {
			d.requireUntagged(r.Creator.Address)
		}
		d.plan().isEmpty()
	})
}

func TestTagUpdateNeverCascades(t *testing.T) {
	for name, config := range map[string]string{
		"data source": vpcBlock + `data "aws_vpc" "v" { id = aws_vpc.main.id }
			resource "aws_subnet" "a" {; vpc_id = "vpc-0"; cidr_block = data.aws_vpc.v.cidr_block; tags = data.aws_vpc.v.tags; }`,
		"trigger":    vpcBlock + `resource "aws_instance" "web" {; lifecycle { replace_triggered_by = [aws_vpc.main] }; }`,
		"ignore all": `resource "aws_vpc" "main" {; lifecycle { ignore_changes = all }; }`,
	} {
		t.Run(name, func(t *testing.T) {
			d := newWorkdir(t, config)
			d.applyBare()
			r := d.apply().writesOnly().warns("aws_vpc.main", "mark -estate shop -write")
			r.require(len(r.diagnostics) == 1, "one warning")
			d.requireUntagged("aws_vpc.main")
			lost := d.checkout()
			if lost.state = nil; len(d.state) > 1 {
				lost.apply().stops("aws_vpc.main", "may lack ownership tags")
			}
			d.mark("aws_vpc.main")
			d.apply().isEmpty()
			d.provider = ""
			d.apply().writesOnly().warns("-remove")
		})
	}
}

func TestPlanAfterMarkIsEmpty(t *testing.T) {
	d := newWorkdir(t, vpcBlock+subnetBlock+widgetBlock)
	d.applyBare()
	for _, r := range d.aws.Resources {
		d.mark(r.Creator.Address)
	}
	d.apply().isEmpty()
	d.plan().isEmpty()
	d.provider = ""
	for _, r := range d.aws.Resources {
		clear(r.Tags) // mark -remove
	}
	d.plan().isEmpty()
}

func TestProtectionWithUnusualTags(t *testing.T) {
	for name, body := range map[string]string{
		"empty":       `tags = {}`,
		"ignored":     `tags = { a = "b" }; lifecycle { ignore_changes = [tags, tags_all] }`,
		"key ignored": `tags = { a = "b" }; lifecycle { ignore_changes = [tags["a"]] }`,
		"unknown":     `tags = { vpc = aws_vpc.main.id }`,
		"unknown map": `tags = { (aws_vpc.main.id) = "vpc" }`,
	} {
		t.Run(name, func(t *testing.T) {
			config := vpcBlock + fmt.Sprintf(`resource "aws_instance" "i" {; %[1]s; }; resource "aws_future_widget" "w" {; %[1]s; }`, body)
			inBothModes(t, config, func(_ *testing.T, d *workdir) {
				d.applyBare()
				d.edit("/16", "/17")
				for range 2 { // first as an update, then as a create
					d.apply().succeeds()
					d.requireTagged("shop")
					d.plan().isEmpty()
					d.state = nil
					d.apply().writesOnly()
					d.plan().isEmpty()
					d.destroy().succeeds()
				}
			})
		})
	}
}

func manyTags(count int) string {
	out := "tags = {;"
	for n := range count {
		out += fmt.Sprintf("key%d = true;", n)
	}
	return out + "};"
}

func TestResourcesThatCannotTakeTags(t *testing.T) {
	for address, config := range map[string]string{
		"aws_vpc.full":                      `resource "aws_vpc" "full" {;` + manyTags(48) + `}`,
		"aws_s3_object.full":                bucketBlock + `resource "aws_s3_object" "full" {; bucket = "data"; key = "k";` + manyTags(8) + `}`,
		"aws_fis_experiment_template.x":     `resource "aws_fis_experiment_template" "x" {}`,
		`aws_appsync_graphql_api.x["café"]`: `resource "aws_appsync_graphql_api" "x" {; for_each = { "café" = 1 }; name = "api"; }`,
	} {
		t.Run(address, func(t *testing.T) {
			d := newWorkdir(t, config)
			d.apply().succeeds().warns("Resource left untagged", address)
			d.requireUntagged(address)
			d.plan().isEmpty()
			d.destroy().succeeds().require(len(d.aws.Resources) == 0, "everything destroyed")
			d.applyBare()
			d.apply().writesOnly().warns("Resource left untagged", address)
			d.requireUntagged(address)
			d.plan().isEmpty()
		})
	}
}

func TestOwnershipTagsMakeRoomForUserTags(t *testing.T) {
	d := newWorkdir(t, `resource "aws_vpc" "main" {;`+manyTags(47)+`}`)
	d.apply().succeeds()
	d.requireTagged("shop")
	d.edit(manyTags(47), manyTags(50))
	d.apply().writesOnly("update aws_vpc.main tags").warns("Resource left untagged")
	d.destroy().writesOnly("delete aws_vpc.main")
}

func TestStackIsTaggedOnlyByItsCreate(t *testing.T) {
	d := newWorkdir(t, `resource "aws_cloudformation_stack" "s" { name = "s" }`)
	d.applyBare()
	d.apply().succeeds().writesNothing().warns("redeploy")
	d.destroy().succeeds()
	d.apply().succeeds()
	d.requireTagged("shop")
	d.state = nil
	d.apply().succeeds().writesNothing()
	d.plan().isEmpty()
	d.provider = `estate = "store"; previous_estates = ["shop"]`
	d.apply().succeeds().writesNothing()
	d.destroy().writesOnly("delete aws_cloudformation_stack.s")
}

func TestPeeringAccepterSharesTags(t *testing.T) {
	inBothModes(t, `resource "aws_vpc_peering_connection" "p" {}
		resource "aws_vpc_peering_connection_accepter" "p" { vpc_peering_connection_id = aws_vpc_peering_connection.p.id }`,
		func(_ *testing.T, d *workdir) {
			d.apply().succeeds()
			d.plan().isEmpty()
			d.state = nil
			d.apply().writesOnly()
			d.plan().isEmpty()
			d.destroy().writesOnly("delete aws_vpc_peering_connection_accepter.p", "delete aws_vpc_peering_connection.p")
		})
}

func TestTagsThatAWSDoesNotKeep(t *testing.T) {
	for _, name := range []string{"refused create", "refused update", "dropped create", "dropped update"} {
		t.Run(name, func(t *testing.T) {
			d := newWorkdir(t, topicBlock+widgetBlock)
			d.aws.RefusesTags, d.aws.DropsTags = strings.HasPrefix(name, "refused"), strings.HasPrefix(name, "dropped")
			if strings.HasSuffix(name, "update") {
				d.applyBare()
			}
			r := d.apply().succeeds()
			if name == "dropped create" { // at first that looks like a lagging read
				r = d.apply().writesOnly()
			}
			r.warns("Resource left untagged")
			d.plan().isEmpty()
			d.edit("small", "large")
			d.apply().writesOnly("update aws_future_widget.w size")
			d.destroy().writesOnly("delete aws_future_widget.w", "delete aws_sns_topic.events")
		})
	}
}

func TestCopiedTagsCauseNoError(t *testing.T) {
	inBothModes(t, widgetBlock, func(_ *testing.T, d *workdir) {
		d.apply().succeeds()
		copier := d.workspace()
		copier.edit(`"w"`, `"copy"`)
		copier.applyBare()
		maps.Copy(d.live("aws_future_widget.copy").Tags, d.live("aws_future_widget.w").Tags)
		d.plan().isEmpty()
		d.config += settingBlock + `resource "aws_future_widget" "next" { size = "large" }`
		d.apply().writesOnly("create aws_future_setting.s", "create aws_future_widget.next")
		d.state = nil
		d.apply().stops("Multiple resources with one address")
	})
}

func TestRenameWithoutMovedBlock(t *testing.T) {
	inBothModes(t, mixedConfig, func(t *testing.T, d *workdir) {
		bare := newWorkdir(t, d.config)
		bare.bare = true
		d.apply().writesOnly(bare.apply().effects()...)
		d.config = strings.NewReplacer(`"main"`, `"new"`, ".main.", ".new.", `"data" {`, `"new" {`, ".data.", ".new.").Replace(d.config)
		bare.config = d.config
		d.apply().writesOnly(bare.apply().succeeds().effects()...)
		d.plan().isEmpty()
	})
}
