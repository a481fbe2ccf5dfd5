package discovery

import (
	"regexp"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
)

func TestReferenceIsFollowedOnlyToAPossibleName(t *testing.T) {
	const regional = ":us-east-1:111111111111:"
	for _, tt := range []struct{ typeName, pattern, ours, theirs string }{
		{"aws_ssm_parameter", `^/shop/\w+$`, "arn:aws:ssm" + regional + "parameter/shop/a", "arn:aws:ssm" + regional + "parameter/pay/shop/a"},
		{"aws_ssm_parameter", `^shop-\w+$`, "arn:aws:ssm" + regional + "parameter/shop-a", "pay"},
		{"aws_secretsmanager_secret", `^db-\d$`, "arn:aws:secretsmanager" + regional + "secret:db-1-AbCdEf", "arn:aws:secretsmanager" + regional + "secret:db-x-AbCdEf"},
		{"aws_s3_object", `^shop/\d$`, "arn:aws:s3:::b/shop/1", "arn:aws:s3:::shop/1"},
		{"aws_s3_object", `^shop/\d$`, "b/shop/1", "b/pay/1"},
	} {
		q := Query{Type: tt.typeName, Config: tfvalue.Object{"name": unknownValue, "key": unknownValue, "bucket": tfvalue.EncodeString("b")}}
		if !q.mayFollow(tt.theirs) {
			t.Errorf("%s is not followed, although no part of the name is known", tt.theirs)
		}
		if q.Name.Expression = regexp.MustCompile(tt.pattern); !q.mayFollow(tt.ours) || q.mayFollow(tt.theirs) {
			t.Errorf("%s does not tell %s from %s", tt.pattern, tt.ours, tt.theirs)
		}
	}
}
