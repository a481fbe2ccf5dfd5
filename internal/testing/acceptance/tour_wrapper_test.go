package acceptance

import (
	"path/filepath"
	"testing"

	"github.com/aws/aws-sdk-go-v2/service/ec2"

	"github.com/tofu-estate/terraform-provider-estate/internal/testing/faultproxy"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/tier"
)

// TestWrapperTour takes examples/estates/aws from a lost state without tags to the wrapper, and back to hashicorp/aws alone.
func TestWrapperTour(t *testing.T) {
	tier.Needs(t, tier.CI)
	withCLI(t, func(t *testing.T, w *Workspace) { newStory(t, newMachine(t, w), "aws", "shop").wrapper() })
}

func (d *story) wrapper() {
	d.step("Apply an ordinary configuration with hashicorp/aws. It has a module and a random name.")
	must(d.T, d.CopyEstate(d.source))
	d.Init(d.Context()).Must(d.T)
	d.Apply(d.Context()).Must(d.T)
	if n := len(d.AWS.MustEstate(d.T, "shop")); n > 0 {
		d.Fatalf("%d resources have ownership tags before setup", n)
	}
	d.proves("The state has %d resource instances. Nothing in AWS shows who manages them.", len(d.MustState(d.T)))

	d.importUntagged()
	d.step("Ask what would come back if the state were lost again.")
	mark := d.Proxy.Mark()
	d.showFindings("terraform-provider-estate drill")
	d.MustNotWrite(d.T, mark)
	d.proves("The drill only reads. Without tags, a recovery needs decisions.")

	d.step("Write ownership tags, so that a recovery needs none.")
	d.setup("-estate shop -tags-only -write")
	d.step("Install the wrapper, which tags new resources and protects those of other owners.")
	d.setup("-estate shop -write")
	d.killedApply("aws_vpc.extra")
	d.recoverState()
	d.refusedDestroy()
	d.step("Go back to hashicorp/aws alone.")
	d.setup("-undo -write")
}

func (d *story) importUntagged() {
	const line = "terraform-provider-estate import -state-out imported.tfstate >> " + importsFile
	d.step("Delete the state, and find the resources again. They have no ownership tags, and nothing is installed.")
	before, mark := ids(d.T, d.Workspace), d.Proxy.Mark()
	d.show("rm terraform.tfstate*")
	d.showFindings(line)
	d.show("cat " + importsFile)

	d.step("Uncomment the proposed blocks, and run the command again.")
	d.show(`sed -i.old '/^# import {/,/^# }/s/^# //' ` + importsFile)
	d.show("rm -f imported.tfstate && " + line)
	d.show(filepath.Base(d.CLI.Path) + " state push imported.tfstate")
	d.show("rm imported.tfstate " + importsFile + "*")
	mustHaveIDs(d.T, d.Workspace, before)
	d.Plan(d.Context()).MustBeEmpty(d.T)
	d.MustNotWrite(d.T, mark)
	d.proves("All %d instances are back, and no ID was looked up by hand. Nothing was written to AWS, and the next plan is empty.",
		len(before))
}

func (d *story) setup(options string) {
	mark := d.Proxy.Mark()
	d.show("terraform-provider-estate setup " + options)
	d.MustCall(d.T, mark, "write more than tags", 0, faultproxy.And(faultproxy.Writes(), faultproxy.Not(TagWrites())))
	d.Plan(d.Context()).MustBeEmpty(d.T)
	d.proves("Only tags changed in AWS. The next plan is empty.")
}

func (d *story) recoverState() {
	d.step("Delete the state, and recover it.")
	before, mark := ids(d.T, d.Workspace), d.Proxy.Mark()
	d.show("terraform-provider-estate drill")
	d.show("rm terraform.tfstate*")
	d.show("terraform-provider-estate recover -estate shop -state-out recovered.tfstate")
	d.show(filepath.Base(d.CLI.Path) + " state push recovered.tfstate")
	mustHaveIDs(d.T, d.Workspace, before)
	d.Plan(d.Context()).MustBeEmpty(d.T)
	d.MustNotWrite(d.T, mark)
	d.proves("All %d instances are back, with the random name. Nothing was written to AWS, and the next plan is empty.",
		len(before))
}

func (d *story) refusedDestroy() {
	const address = "aws_vpc.extra"
	d.step("Another team has tagged the new VPC as theirs. Try to destroy it.")
	_, err := d.AWS.EC2.CreateTags(d.Context(), &ec2.CreateTagsInput{
		Resources: []string{d.taggedWith(address)}, Tags: ec2Tags(map[string]string{TagEstate: "billing"}),
	})
	must(d.T, err)
	mark := d.Proxy.Mark()
	d.showErrors(d.Destroy(d.Context(), "-target="+address).MustFail(d.T, "billing"))
	d.MustNotWrite(d.T, mark)
	d.AWS.MustHold(d.T, "billing", "estate_vpc", 1)
	d.StateRm(d.Context(), address).Must(d.T)
	must(d.T, d.Remove("extra.tf"))
	d.proves("The destroy failed, and the VPC still exists. `state rm` leaves it to its new owner.")
}
