package wrapper

import (
	"errors"
	"strings"
	"testing"
	"testing/synctest"

	"github.com/tofu-estate/terraform-provider-estate/internal/discovery"
)

// wantCalls checks how often some calls were made since the last check.
func (d *workdir) wantCalls(want map[string]int) {
	d.t.Helper()
	for call, n := range want {
		if d.aws.Calls[call] != n {
			d.t.Errorf("%s: %d calls, want %d", call, d.aws.Calls[call], n)
		}
	}
	clear(d.aws.Calls)
}

const (
	namedRole  = `resource "aws_iam_role" "app" { name = "app" };`
	namedTopic = `resource "aws_sns_topic" "news" { name = "news" };`
	oneSubnet  = `resource "aws_vpc" "main" { cidr_block = "10.0.0.0/16" };` +
		`resource "aws_subnet" "a" {; vpc_id = aws_vpc.main.id; cidr_block = "10.0.0.0/24"; };`
)

func TestFirstApplyLeavesToAWSWhatItRejects(t *testing.T) {
	d := newWorkdir(t, namedRole+oneSubnet+`resource "aws_subnet" "from_pool" { vpc_id = aws_vpc.main.id }`)
	d.apply().succeeds()
	d.wantCalls(map[string]int{"ReadResource": 1, "List aws_iam_role": 1, "Bound": 2})
}

func TestNameTakenBetweenPlanAndApply(t *testing.T) {
	for _, config := range []string{namedRole, namedTopic} { // the create of a topic would overwrite it
		inBothModes(t, config, func(_ *testing.T, d *workdir) {
			plan, other := d.plan(), d.workspace()
			other.provider = `estate = "other"`
			other.apply().succeeds()
			r := d.applyPlan(plan, d.saved).stops()
			r.require(strings.Contains(r.String(), `the estate "other"`), "the owner")
		})
	}
}

func TestSavedPlanAdoptsWhatItsFirstApplyCreated(t *testing.T) {
	d := newWorkdir(t, namedRole)
	plan := d.plan()
	d.checkout().applyPlan(plan, true).succeeds()
	d.applyPlan(plan, true).writesOnly()
}

func TestRecoveryReadsAgainOnlyForUnreadValues(t *testing.T) {
	for config, reads := range map[string]int{
		namedRole + oneSubnet: 3,
		`resource "aws_db_instance" "db" {; identifier = "db"; password = "secret"; }`: 2,
	} {
		d := newWorkdir(t, config)
		d.loseState()
		clear(d.aws.Calls)
		d.plan().succeeds()
		d.wantCalls(map[string]int{"ReadResource": reads})
	}
}

func TestGeneratedNamesAreNotReadForEachInstance(t *testing.T) {
	for _, c := range []struct {
		before, after string
		reads         int
	}{{"3", "6", 3}, {"20", "23", 0}} {
		d := newWorkdir(t, `resource "aws_iam_role" "r" {; count = `+c.before+`; description = "r${count.index}"; }`)
		d.apply().succeeds()
		d.edit(c.before, c.after)
		clear(d.aws.Calls)
		d.plan().succeeds()
		d.wantCalls(map[string]int{"ImportResourceState": c.reads})
	}
}

func TestThrottledReads(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		d := newWorkdir(t, namedRole)
		d.aws.Throttled = map[string]int{"ReadResource": 1}
		d.plan().succeeds()
		d.wantCalls(map[string]int{"ReadResource": 1}) // nothing suggests that it exists

		d.loseState()
		d.aws.Throttled["ReadResource"] = 4
		d.apply().writesOnly()

		d.aws.Throttled["ReadResource"] = 5
		_, err := d.start().wrapper.resolver.ReadFirst(t.Context(), discovery.Query{Type: "aws_iam_role"}, "app", "wrong-guess")
		if !errors.Is(err, discovery.ErrTimeout) {
			t.Errorf("a timeout and a wrong guess gave the error %v", err)
		}
	})
}
