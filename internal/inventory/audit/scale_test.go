package audit

import (
	"fmt"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
)

// Allocations stand in for work, which must not grow with the product of orphans and declared addresses.
func TestClassifyGrowsLinearly(t *testing.T) {
	work := func(n int) float64 {
		e := Estate{Names: []string{"shop"}}
		var resources []Resource
		for i := range n {
			e.Declared = append(e.Declared, markers.Address{Module: []markers.Step{{Name: fmt.Sprint("m", i)}}, Type: "aws_vpc", Name: "a"})
			for kind, address := range map[string]string{"vpc": fmt.Sprintf("module.old%d.aws_vpc.a", i), "subnet": ""} {
				tags := map[string]string{markers.EstateKey: "shop", markers.BindingKey: "b", markers.AddressKeys[0]: address}
				name := fmt.Sprintf("arn:aws:ec2:eu-west-1:1:%s/%[1]s-%d", kind, i)
				resources = append(resources, Resource{ARN: name, Tags: tags, Marker: markers.Observe(tags, false)})
			}
		}
		return testing.AllocsPerRun(1, func() { e.Classify(resources) })
	}
	if small, large := work(10), work(100); large > 15*small {
		t.Errorf("%.0f allocations for 10 addresses, and %.0f for 100", small, large)
	}
}
