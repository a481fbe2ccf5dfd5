package discovery

import (
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awstypes"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
)

func TestIdentityID(t *testing.T) {
	listed, config := regional("future", "widget/team/w1"), tfvalue.Object{"name": tfvalue.EncodeString("team/w1")}
	for want, attributes := range map[string]map[string]bool{
		listed:    {"widget_arn": true},
		"w1":      {"widget_id": true, "region": false, "account_id": false},
		"team/w1": {"name": true},
		"":        {"team": true, "name": true},
	} {
		if got := identityID(awstypes.Schema{Identity: attributes}, listed, config); got != want {
			t.Errorf("%v: got %q, want %q", attributes, got, want)
		}
	}
}

func TestEncodedIdentityIsNotShown(t *testing.T) {
	for _, c := range []struct{ id, display, command string }{
		{"identity=name", "identity=name", "identity=name"},
		{identity{"name": "n"}.encode(), "name=n", "n"},
		{identity{"type": "t", "name": "n"}.encode(), "name=n, type=t", ""},
	} {
		if f := (&Resource{ImportID: c.id}); f.ID() != c.display || f.CommandID() != c.command {
			t.Errorf("%s: shown as %q, imported as %q", c.id, f.ID(), f.CommandID())
		}
	}
}

func TestDataSourceSelectsMembership(t *testing.T) {
	membership := func(id, user string) map[string]any {
		return map[string]any{"membership_id": id, "member_id": map[string]any{"user_id": user}}
	}
	result := encodeBlock("", nil, map[string]any{
		"identity_store_id": "d-1", "group_memberships": []any{membership("m1", "u1"), membership("m2", "u2")},
	})
	source := awstypes.Of("aws_identitystore_group_membership").DataSource
	got := selectResults(source, result, tfvalue.Object{"member_id": tfvalue.EncodeString("u2")})
	if len(got) != 1 || fillID(source.ImportID, got[0]) != "d-1/m2" {
		t.Errorf("got %q", got)
	}
}
