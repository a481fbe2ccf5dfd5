package audit

import (
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
)

// The tests of the audit command and the estate_audit data source cover each class. These cover the matching of addresses.
func TestClassifyMatchesAddresses(t *testing.T) {
	for name, c := range map[string]struct {
		declared, tag string
		untagged      bool
		want          Class
	}{
		"other prefix":               {declared: "estate_vpc.a", tag: "aws_vpc.a", want: Bound},
		"oldest escaping":            {declared: `aws_vpc.a["10.0.0.0/16"]`, tag: "aws_vpc.a:10.0.0.0/16", want: Bound},
		"oldest escaping, other key": {declared: `aws_vpc.a["10.1.0.0/16"]`, tag: "aws_vpc.a:10.0.0.0/16", want: Malformed},
		"other index":                {declared: "aws_vpc.a[1]", tag: "aws_vpc.a:10", want: Orphan},
		"no address":                 {declared: "aws_vpc.a", want: Bound},
		"no address, other type":     {declared: "aws_subnet.a", want: Orphan},
		"no address, excluded":       {declared: "aws_vpc.a", untagged: true, want: Orphan},
	} {
		a, err := markers.Parse(c.declared)
		if err != nil {
			t.Fatal(err)
		}
		tags := map[string]string{markers.EstateKey: "shop", markers.BindingKey: "u@here", markers.AddressKeys[0]: c.tag}
		vpc := Resource{ARN: "arn:aws:ec2:eu-west-1:1:vpc/vpc-1", Tags: tags, Marker: markers.Observe(tags, false)}
		e := Estate{Names: []string{"shop"}, Declared: []markers.Address{a, a}, Untagged: map[string]bool{Key(a): c.untagged}}
		findings, missing := e.Classify([]Resource{vpc})
		if findings[0].Class != c.want || (len(missing) == 0) != (c.want == Bound) || len(missing) > 1 {
			t.Errorf("%s: %+v, missing %v", name, findings[0], missing)
		}
	}
}
