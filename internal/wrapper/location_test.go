package wrapper

import (
	"maps"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/location"
)

const unknownRunError = "Unknown subcommand or state location"

func withUnknownCommand(p *location.Location) {
	p.ID, p.Earlier, p.Unknown, p.UnknownCommand = "unknown/default/cccccccc", []string{p.ID}, "no subcommand", true
}

func TestUnknownCommandTakesNoUntaggedResource(t *testing.T) {
	for name, config := range map[string]string{
		"a create that returns the existing resource": namedTopic,
		"a create that overwrites":                    `resource "aws_s3_bucket_policy" "data" {; bucket = "data"; policy = "private"; };`,
	} {
		t.Run(name, func(t *testing.T) {
			d := newWorkdir(t, bucketBlock+policyBlock+namedTopic)
			d.bare = true
			d.apply().succeeds()
			d.bare, d.state, d.config, d.editLocation = false, nil, config, withUnknownCommand
			d.apply().stops(unknownRunError)
		})
	}
}

func TestUnknownCommandKeepsTheLocationInTheTags(t *testing.T) {
	d := newWorkdir(t, mixedConfig)
	d.apply().succeeds()
	d.editLocation = withUnknownCommand
	d.plan().isEmpty()
	d.destroy().succeeds()
	if len(d.aws.Resources) > 0 {
		t.Errorf("%d resources were not destroyed", len(d.aws.Resources))
	}
}

func TestLocationOfAnEarlierRelease(t *testing.T) {
	d := newWorkdir(t, mixedConfig)
	d.apply().succeeds()
	d.editLocation = func(p *location.Location) { p.ID, p.Earlier = "s3/default/dddddddd", []string{p.ID} }
	d.plan().isEmpty()
	d.state = nil
	d.apply().writesOnly()
}

// Terraform's -minimal-refresh also plans from the stored state first.
func TestRepairedConflictWithoutARefresh(t *testing.T) {
	d := newWorkdir(t, vpcBlock)
	d.apply().succeeds()
	vpc := d.live("aws_vpc.main")
	ours := maps.Clone(vpc.Tags)
	vpc.Tags[markers.EstateKey] = "bank"
	d.state, d.noRefresh = d.plan().stops(`"bank"`).plan.state, true // as after apply -refresh-only
	d.plan().stops(`"bank"`)
	vpc.Tags = ours
	d.plan().isEmpty()
	d.destroy().writesOnly("delete aws_vpc.main")
}
