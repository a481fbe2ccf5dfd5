package wrapper

import (
	"strings"
	"testing"

	"github.com/vmihailenco/msgpack/v5"
	"google.golang.org/protobuf/proto"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream/tfplugin5"
	"github.com/tofu-estate/terraform-provider-estate/internal/discovery"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/fakeaws"
)

const otherAccountID = "222222222222"

// inOtherAccount returns a copy of the directory and its state, with credentials of an empty account.
func (d *workdir) inOtherAccount() *workdir {
	other := d.checkout()
	other.aws = &fakeaws.Account{ID: otherAccountID}
	return other
}

func TestWrongAccount(t *testing.T) {
	for name, config := range map[string]string{
		"an ARN with the account": vpcBlock + namedRole, "an ARN without it": bucketBlock, "an ARN as the ID": namedTopic,
	} {
		t.Run(name, func(t *testing.T) {
			inBothModes(t, config, func(_ *testing.T, d *workdir) {
				d.apply().succeeds()
				for _, noRefresh := range []bool{false, true} {
					other := d.inOtherAccount()
					other.noRefresh = noRefresh
					r := other.apply().stops("Wrong AWS account", fakeaws.AccountID, otherAccountID)
					r.require(strings.Count(r.String(), "Wrong AWS account") == 1, "one error for the whole plan")
					other.destroy().stops("Wrong AWS account")
				}
				d.plan().isEmpty()
			})
		})
	}
}

func TestWrongAccountWithAResourceOfTheSameName(t *testing.T) {
	d := newWorkdir(t, namedRole)
	d.apply().succeeds()
	other := d.inOtherAccount()
	other.state, other.bare = nil, true
	other.apply().succeeds()
	other.live("aws_iam_role.app").Attributes["arn"] = "arn:aws:iam::" + otherAccountID + ":role/app"
	other.state, other.bare = d.state, false
	other.apply().stops("Wrong AWS account")
}

func TestSavedPlanInTheWrongAccount(t *testing.T) {
	d := newWorkdir(t, vpcBlock)
	d.inOtherAccount().applyPlan(d.plan().succeeds(), true).stops("Wrong AWS account", "was planned in")
	d.apply().succeeds()
	other := d.inOtherAccount()
	r := other.applyPlan(d.makePlan(true).succeeds(), true).stops("Wrong AWS account")
	r.require(len(other.state) == 1, "the instance in the state")
}

// A shared resource has its owner's account in its ARN.
func TestResourceSharedByAnotherAccount(t *testing.T) {
	d := newWorkdir(t, vpcBlock)
	d.aws.ID, d.bare = otherAccountID, true
	d.apply().succeeds()
	d.bare = false
	d.apply().writesOnly()
	d.aws.Remove(d.live("aws_vpc.main"))
	d.apply().writesOnly("create aws_vpc.main")
}

func TestWrongAccountInAResourceIdentity(t *testing.T) {
	w := newWorkdir(t, "").inOtherAccount().start().wrapper
	data := &tfplugin5.DynamicValue{Msgpack: must(msgpack.Marshal(map[string]string{"account_id": fakeaws.AccountID}))}
	stored := discovery.Resource{Identity: must(proto.Marshal(&tfplugin5.ResourceIdentityData{IdentityData: data}))}
	if d := w.checkAccount(t.Context(), "aws_s3_bucket", &ownership.WrappedState{}, stored); d == nil || !strings.Contains(d.Detail, fakeaws.AccountID) {
		t.Errorf("got %+v", d)
	}
}
