package wrapper

import (
	"cmp"
	"maps"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
)

// AWS copies tags from one resource to another, as from a launch template to an instance.
func TestInheritedTags(t *testing.T) {
	const config = `resource "aws_launch_template" "web" {}; resource "aws_instance" "other" { ami = "ami-2" }
		resource "aws_instance" "web" { instance_type = "small" }`
	for name, c := range map[string]struct {
		from, binding string
		accepted      bool
	}{
		"from another type in this state": {"aws_launch_template.web", "", true},
		"from another state":              {"aws_launch_template.web", markers.NewBinding("s3/second/bbbbbbbb"), false},
		"from the same type":              {"aws_instance.other", "", false},
	} {
		t.Run(name, func(t *testing.T) {
			d := newWorkdir(t, config)
			d.apply().succeeds()
			instance := d.live("aws_instance.web")
			instance.Tags = maps.Clone(d.live(c.from).Tags)
			instance.Tags[markers.BindingKey] = cmp.Or(c.binding, instance.Binding())
			d.edit("small", "large")
			if !c.accepted {
				d.apply().stops("aws_instance.web")
				return
			}
			r := d.apply().writesOnly("update aws_instance.web instance_type")
			r.require(len(r.writes) == 1, "no tag write")
			d.plan().isEmpty()
			d.destroy().succeeds().require(len(d.aws.Resources) == 0, "everything destroyed")
		})
	}
}
