package wrapper

import (
	"errors"
	"strings"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream"
	"github.com/tofu-estate/terraform-provider-estate/internal/discovery"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/fakeaws"
)

// TestResolve tests the resolver as commands use it, with this package's fake provider.
func TestResolve(t *testing.T) {
	d := newWorkdir(t, mixedConfig+settingBlock)
	d.loseState()
	role := d.live("aws_iam_role.app").ID()
	resolver := d.start().wrapper.resolver
	for _, c := range []struct {
		address, arguments string
		status             discovery.Status
		reason             error
	}{
		{"aws_vpc.main", "", discovery.Found, nil},
		{"aws_db_instance.db", "identifier=db password=secret", discovery.Found, nil},
		{"aws_vpc.other", "", discovery.Absent, discovery.ErrAbsent},
		{"aws_future_widget.other", "", discovery.Unknown, discovery.ErrNotListed},
		{"aws_s3_bucket.other", "bucket=data", discovery.Unknown, discovery.ErrNameTaken},
		{"aws_s3_bucket_policy.data", "bucket=data policy=private", discovery.Found, nil},
		{"aws_s3_bucket_policy.other", "bucket=other policy=private", discovery.Absent, discovery.ErrAbsent},
		{"aws_iam_role_policy.app", "policy=read role=" + role, discovery.Found, nil},
		{"aws_iam_role_policy.other", "policy=write role=" + role, discovery.Unknown, discovery.ErrNoMatchingChild},
		{"aws_future_setting.s", "target=account", discovery.Unknown, discovery.ErrNoIdentity},
	} {
		a := must(markers.Parse(c.address))
		q := discovery.Query{Type: a.Type, Address: a, Config: upstream.EmptyConfig(fakeaws.Schemas.Block(a.Type))}
		for argument := range strings.FieldsSeq(c.arguments) {
			name, value, _ := strings.Cut(argument, "=")
			q.Config[name] = tfvalue.EncodeString(value)
		}
		got := resolver.Resolve(t.Context(), q)
		if got.Status != c.status || !errors.Is(got.Reason, c.reason) {
			t.Errorf("%s: %s (%v), want %s (%v)", a, got.Status, got.Reason, c.status, c.reason)
		} else if got.Status == discovery.Found {
			state := must(resolver.AdoptedState(a.Type, must(resolver.Compare(t.Context(), q, got.Resource))))
			if state.ID() != d.live(c.address).ID() || state.GetString("password") != q.Config.GetString("password") {
				t.Errorf("%s has the state %q", a, state)
			}
		}
	}
}
