package wrapper

import (
	"errors"
	"fmt"
	"slices"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
)

const countBlock = `resource "aws_instance" "n" {; count = 2; ami = "ami-${count.index}"; };`

func (d *workdir) requireSlots(block string, want ...string) {
	d.t.Helper()
	var got []string
	for index := range want {
		got = append(got, d.live(fmt.Sprintf("%s[%d]", block, index)).Tags[markers.SlotKey])
	}
	if !slices.Equal(got, want) {
		d.t.Fatalf("%s has the slots %q, want %q", block, got, want)
	}
	d.plan().isEmpty()
}

func TestSlotsFollowTheIndex(t *testing.T) {
	inBothModes(t, vpcBlock+countBlock, func(_ *testing.T, d *workdir) {
		d.apply().require(d.live("aws_vpc.main").Tags[markers.SlotKey] == "", "no slot without count")
		for _, change := range []func(){
			func() { d.edit("count = 2", "count = 3") },
			func() { d.edit("ami-", "new-") },
			func() { d.aws.Remove(d.live("aws_instance.n[1]")) },
			func() { d.state = nil },
			func() { d.destroy().succeeds() },
		} {
			change()
			d.apply().succeeds()
			d.requireSlots("aws_instance.n", "0", "1", "2")
		}
	})
}

func TestSlotIsNeverHeldTwice(t *testing.T) {
	for name, prepare := range map[string]func(*workdir){
		"state intact":     func(*workdir) {},
		"state lost":       func(d *workdir) { d.state = nil },
		"state unreadable": func(d *workdir) { d.stateErr = errors.New("state pull failed") },
	} {
		t.Run(name, func(t *testing.T) {
			inBothModes(t, countBlock, func(_ *testing.T, d *workdir) {
				d.apply().succeeds()
				d.aws.Remove(d.live("aws_instance.n[0]"))
				d.live("aws_instance.n[1]").Tags[markers.SlotKey] = "0"
				prepare(d)
				d.apply().writesOnly("create aws_instance.n[0]")
				d.requireSlots("aws_instance.n", "1", "0")
			})
		})
	}
}

func TestSlotsUnderCreateBeforeDestroy(t *testing.T) {
	inBothModes(t, countBlock, func(_ *testing.T, d *workdir) {
		d.apply().succeeds()
		d.edit(`ami = "ami-`, `lifecycle { create_before_destroy = true }; ami = "new-`)
		d.apply().succeeds()
		d.requireSlots("aws_instance.n", "2", "3")
	})
}

func TestSlotDoesNotChooseBetweenDuplicates(t *testing.T) {
	d := newWorkdir(t, countBlock)
	d.loseState()
	d.env[ownership.OnExistingVariable] = "create"
	d.loseState()
	clear(d.env)
	d.apply().stops("Multiple resources with one address")
}

func TestMissingSlotPlansNothing(t *testing.T) {
	d := newWorkdir(t, countBlock)
	d.apply().succeeds()
	for _, r := range d.aws.Resources {
		delete(r.Tags, markers.SlotKey)
	}
	d.apply().writesNothing().isEmpty()
	d.provider = `estate = "store"; previous_estates = ["shop"]`
	d.apply().writesOnly()
	d.requireSlots("aws_instance.n", "0", "1")
}

func TestSlotGivesWayToUserTags(t *testing.T) {
	inBothModes(t, bucketBlock+`resource "aws_s3_object" "o" {
			count = 1; bucket = aws_s3_bucket.data.id; key = count.index; tags = { a = 1, b = 1, c = 1, d = 1, e = 1, f = 1 }
		}`, func(_ *testing.T, d *workdir) {
		d.apply().succeeds()
		d.requireSlots("aws_s3_object.o", "0")
		d.edit("f = 1", "f = 1, g = 1")
		d.edit("count = 1", "count = 2")
		d.apply().succeeds()
		d.requireTagged("shop")
		d.requireSlots("aws_s3_object.o", "", "")
	})
}
