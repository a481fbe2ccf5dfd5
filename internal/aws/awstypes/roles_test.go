package awstypes

import (
	"slices"
	"testing"
)

func TestHasRole(t *testing.T) {
	for _, c := range []struct {
		typeName, argument string
		role               Role
		want               bool
	}{
		{"aws_subnet", "vpc_id", RoleParent, true},
		{"aws_ebs_volume", "kms_key_id", RoleParent, false},
		{"aws_future_type", "queue_name", RoleName, true},
		{"aws_future_type", "tags.team_name", RoleName, false},
		{"aws_future_type", "creation_token", RoleUniqueName, true},
		{"estate_vpc", "tofu_address", RoleIncidental, true},
		{"aws_alb_listener_rule", "priority", RoleContested, true},
		{"aws_wafv2_rule", "priority", RoleContested, false},
	} {
		if got := HasRole(c.typeName, c.argument, c.role); got != c.want {
			t.Errorf("%+v: got %t", c, got)
		}
	}
}

func TestEveryRoleInTheTableIsKnown(t *testing.T) {
	known := []Role{
		RoleParent, RoleName, RoleSelective, RoleGenerated, RoleLabel, RolePlace, RoleUniqueName, RoleChildName, RoleContested, RoleArbitraryName, RoleHolds,
		RolePolicy, RoleSecret, RoleIncidental, RoleEndpoint, RoleShown, RoleShownDocument, RoleShownInDocument, RoleMembers, RoleProviderSetting,
		RoleSecretKey, RoleMayHoldSecret, RoleNoSecret, RoleFixed,
	}
	for name, row := range rows() {
		for role := range row.Roles {
			if !slices.Contains(known, role) {
				t.Errorf("%s has the unknown role %q", name, role)
			}
		}
	}
}
