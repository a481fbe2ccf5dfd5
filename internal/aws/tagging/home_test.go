package tagging

import (
	"testing"

	"github.com/aws/aws-sdk-go-v2/aws/arn"
)

func TestOnlyGatewaysOfDirectConnectAreGlobal(t *testing.T) {
	for _, c := range []struct{ typeName, arn, home string }{
		{"aws_dx_gateway", "arn:aws:directconnect::111122223333:dx-gateway/1", "us-east-1"},
		{"aws_dx_connection", "arn:aws:directconnect:us-east-1:111122223333:dxcon/dxcon-1", ""},
	} {
		a, _ := arn.Parse(c.arn)
		if home := HomeRegionOfType("aws", c.typeName); home != c.home || IsGlobal(a) != (c.home != "") {
			t.Errorf("%s: home region %q, global %t", c.typeName, home, IsGlobal(a))
		}
	}
}
