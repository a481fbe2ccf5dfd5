package discovery

import (
	"strings"
	"testing"

	"github.com/aws/aws-sdk-go-v2/aws/arn"
	"github.com/zclconf/go-cty/cty"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
)

func TestResolveWithoutProvider(t *testing.T) {
	const ec2 = "arn:aws:ec2:us-east-1:123456789012:"
	owned := func(estate, address string) map[string]string {
		return map[string]string{"tofu-estate": estate, "tofu-address": markers.Escape(address), "tofu-binding": "b"}
	}
	long := `aws_vpc.each["` + strings.Repeat("k", 300) + `"]`
	split := owned("shop", long)
	split["tofu-address"], split["tofu-address-2"] = split["tofu-address"][:256], split["tofu-address"][256:]
	r := Resolver{Estates: []string{"shop"}, Source: NewSnapshot(arn.ARN{Partition: "aws", AccountID: "123456789012"}, tagsByName{
		ec2 + "vpc/vpc-1":       owned("shop", "aws_vpc.main"),
		ec2 + "snapshot/snap-1": owned("shop", "aws_vpc.main"),
		ec2 + "vpc/vpc-2":       owned("bank", "aws_vpc.foreign"),
		ec2 + "vpc/vpc-3":       owned("shop", "aws_vpc.twice"),
		ec2 + "vpc/vpc-4":       owned("shop", "aws_vpc.twice"),
		ec2 + "vpc/vpc-5":       owned("shop", `aws_vpc.each["a.b"]`),
		ec2 + "vpc/vpc-6":       split,
		ec2 + "vpc/vpc-7":       owned("bank", ""),
		ec2 + "subnet/subnet-1": owned("shop", ""),
		ec2 + "key-pair/key-1":  owned("shop", "aws_key_pair.k"),
		"arn:aws:cloudfront::123456789012:function/tagged": owned("shop", "aws_cloudfront_function.f"),
		"arn:aws:budgets::123456789012:budget/monthly":     owned("shop", "aws_budgets_budget.b"),
		"arn:aws:iam::123456789012:role/app":               {"Tofu-Estate": "shop", "Tofu-Address": "aws_iam_role.app"},
	}, map[string]string{"aws_instance": "access denied"})}
	type arguments = map[string]cty.Value
	for _, c := range []struct {
		address   string
		arguments arguments
		status    Status
		want      string
	}{
		{"aws_vpc.main", nil, Found, "vpc-1"},
		{"estate_vpc.main", nil, Found, "vpc-1"},
		{`aws_vpc.each["a.b"]`, nil, Found, "vpc-5"},
		{long, nil, Found, "vpc-6"},
		{"aws_iam_role.app", nil, Found, "app"},
		{"aws_cloudfront_function.f", arguments{"name": cty.StringVal("named")}, Found, "tagged"},
		{"aws_cloudfront_function.g", arguments{"name": cty.StringVal("named")}, Found, "named"},
		{"aws_vpc.foreign", nil, Absent, ErrAbsent.Error()},
		{"aws_vpc.twice", nil, Unknown, "vpc-3 or " + ec2 + "vpc/vpc-4"},
		{"aws_subnet.a", nil, Unknown, "without an address tag"},
		{"aws_instance.web", nil, Unknown, "access denied"},
		{"aws_sqs_queue.jobs", nil, Unknown, ErrNotListed.Error()},
		{"aws_key_pair.k", arguments{"key_name": cty.StringVal("deploy").Mark("sensitive")}, Found, "deploy"},
		{"aws_key_pair.k", nil, Unknown, "aws_key_pair"},
		{"aws_network_acl_rule.r", arguments{
			"network_acl_id": cty.StringVal("acl-1"), "rule_number": cty.NumberIntVal(100), "protocol": cty.StringVal("tcp"),
		}, Found, "acl-1:100:tcp:false"},
		{"aws_s3_bucket_policy.p", arguments{"bucket": cty.DynamicVal}, Unknown, ErrUnknownArgument.Error()},
		{"aws_route53_record.apex", arguments{
			"zone_id": cty.StringVal("Z1"), "name": cty.StringVal(""), "type": cty.StringVal("A"),
		}, Found, "Z1__A"},
		{"aws_budgets_budget.b", arguments{"name": cty.StringVal("monthly")}, Found, "123456789012:monthly"},
		{"aws_budgets_budget.b", arguments{"name": cty.StringVal("renamed")}, Unknown, "is tagged with its address, but"},
		{"aws_iam_access_key.ci", nil, Unknown, ErrNoIdentity.Error()},
	} {
		address, err := markers.Parse(c.address)
		config, configErr := tfvalue.FromArguments(c.arguments)
		if err != nil || configErr != nil {
			t.Fatal(err, configErr)
		}
		switch got := r.Resolve(t.Context(), Query{Type: address.Type, Address: address, Config: config}); {
		case got.Status != c.status, got.Status != Found && !strings.Contains(got.Reason.Error(), c.want):
			t.Errorf("%s: %s (%v), want %s (%s)", c.address, got.Status, got.Reason, c.status, c.want)
		case got.Status == Found && got.Resource.ImportID != c.want:
			t.Errorf("%s: import ID %q, want %q", c.address, got.Resource.ImportID, c.want)
		}
	}
}
