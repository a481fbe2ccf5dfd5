package wrapper

import (
	"errors"
	"strings"
	"testing"
	"testing/synctest"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream/tfplugin5"
	"github.com/tofu-estate/terraform-provider-estate/internal/discovery"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/fakeaws"
)

const (
	sprocketBlock = `resource "aws_future_sprocket" "x" {};`
	gizmoBlock    = `resource "aws_future_gizmo" "x" {};`
)

var errFakeSSO = errors.New("operation error EC2: DescribeVpcs, get identity: get credentials: failed to refresh cached " +
	"credentials, operation error SSO: GetRoleCredentials, https response error StatusCode: 401, RequestID: r, " +
	"UnauthorizedException: Session token not found or invalid")

func TestListedResourceWithUnknownImportIDStopsARecovery(t *testing.T) {
	for address, config := range map[string]string{"aws_future_sprocket.x": sprocketBlock, "aws_future_gizmo.x": gizmoBlock} {
		for name, others := range map[string]string{"alone": "", "with others": vpcBlock} {
			t.Run(address+" "+name, func(t *testing.T) {
				inBothModes(t, config+others, func(_ *testing.T, d *workdir) {
					d.loseState()
					r := d.apply().stops(address, "cannot be read", "the import ID of its type is not known")
					d.followAdvice(r)
					d.requireRecovery()
				})
			})
		}
	}
}

func TestUnreadableOrphanIsEvidenceOfALostState(t *testing.T) {
	d := newWorkdir(t, sprocketBlock+settingBlock)
	d.loseState()
	d.targets = []string{"aws_future_setting.s"}
	d.apply().stops("Recovery stopped", "aws_future_setting.s")
}

func TestUnreadableOrphanOfARenamedBlock(t *testing.T) {
	for _, config := range []string{sprocketBlock, gizmoBlock} {
		d := newWorkdir(t, config)
		d.loseState()
		d.edit(`"x"`, `"y"`)
		d.apply().stops("Recovery stopped", "the import ID of its type is not known")
	}
}

func TestListedDeletedResourceDoesNotBlock(t *testing.T) {
	t.Run("known import ID", func(t *testing.T) {
		d := newWorkdir(t, topicBlock+bucketBlock)
		d.apply().succeeds()
		d.destroy().succeeds()
		d.state, d.serial = nil, 0
		r := d.apply().succeeds()
		r.require(len(r.diagnostics) == 0, "no warning")
	})
	t.Run("guessed import ID", func(t *testing.T) {
		inBothModes(t, widgetBlock, func(_ *testing.T, d *workdir) {
			d.apply().succeeds()
			d.destroy().succeeds()
			d.apply().writesOnly("create aws_future_widget.w").warns("assumed to be deleted")
			d.plan().isEmpty()
		})
	})
	t.Run("guessed import ID and no state", func(t *testing.T) {
		d := newWorkdir(t, widgetBlock)
		d.loseState()
		d.aws.Remove(d.live("aws_future_widget.w"))
		d.env[ownership.AllowCreateVariable] = allowAdvice.FindStringSubmatch(d.plan().stops("deleted or unreadable").String())[1]
		d.apply().writesOnly("create aws_future_widget.w")
	})
}

func TestTimeoutIsNotAWrongGuess(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		d := newWorkdir(t, widgetBlock)
		d.aws.Throttled = map[string]int{"ReadResource": 5} // every attempt with the first ID
		_, err := d.start().wrapper.resolver.ReadListed(t.Context(), discovery.Query{Type: "aws_future_widget"}, "arn:aws:future:::widget/w1")
		if !errors.Is(err, discovery.ErrTimeout) {
			t.Errorf("a timeout and an empty read gave the error %v", err)
		}
	})
}

func TestHiddenDenialIsNotAbsence(t *testing.T) {
	for name, lagging := range map[string]bool{"listed": false, "not listed yet": true} {
		t.Run(name, func(t *testing.T) {
			d := newWorkdir(t, vpcBlock+bucketBlock)
			d.loseState()
			d.aws.Lagging, d.aws.ReadErrors = lagging, map[string]error{"aws_s3_bucket": fakeaws.ErrHidden}
			d.apply().stops("it exists, but hashicorp/aws cannot read it")
			d.aws.ReadErrors = nil
			d.requireRecovery()
		})
	}
}

func TestHiddenDenialKeepsTheResourceInTheState(t *testing.T) {
	for name, noRefresh := range map[string]bool{"refresh": false, "no refresh": true} {
		t.Run(name, func(t *testing.T) {
			d := newWorkdir(t, bucketBlock)
			d.apply().succeeds()
			d.noRefresh, d.aws.ReadErrors = noRefresh, map[string]error{"aws_s3_bucket": fakeaws.ErrHidden}
			d.destroy().stops("stays in the state", "it exists, but hashicorp/aws cannot read it")
			d.aws.ReadErrors = nil
			d.checkout().plan().isEmpty()

			d.aws.Resources = nil // a bucket that was deleted is forgotten as usual
			r := d.destroy().succeeds().writesNothing()
			r.require(len(d.state) == 0, "an empty state")
		})
	}
}

func TestResponseOfAProxyIsNotAbsence(t *testing.T) {
	d := newWorkdir(t, topicBlock)
	d.loseState()
	d.aws.TagListError, d.aws.ReadErrors = awsclient.ErrNotFromAWS, map[string]error{"aws_sns_topic": fakeaws.ErrHidden}
	d.apply().stops("not from AWS")
	d.aws.TagListError, d.aws.ReadErrors = nil, nil
	d.requireRecovery()
}

func TestEmptySearchDoesNotReplaceAFailedListing(t *testing.T) {
	d := newWorkdir(t, bucketBlock+`resource "aws_iam_role" "r" { name_prefix = "app-" }`)
	d.loseState()
	d.edit("app-", "api-")
	d.aws.TagListError = fakeaws.ErrDenied
	d.plan().stops("aws_iam_role.r", "it may exist already")
}

func TestHiddenDenialOfAParentIsNotAbsence(t *testing.T) {
	d := newWorkdir(t, vpcBlock+bucketBlock+policyBlock)
	d.loseState()
	d.config = vpcBlock + `resource "aws_s3_bucket_policy" "other" {; bucket = "data"; policy = "read"; }`
	d.aws.ReadErrors = map[string]error{"aws_s3_bucket": fakeaws.ErrHidden}
	d.apply().stops("aws_s3_bucket_policy.other", "it exists, but hashicorp/aws cannot read it")
}

func TestFailedCredentialsAreNotAbsence(t *testing.T) {
	for name, aws := range map[string]fakeaws.Account{
		"listed resource": {ReadErrors: map[string]error{"import aws_s3_bucket": errFakeSSO, "aws_s3_bucket": errFakeSSO}},
		"named resource":  {Lagging: true, ReadErrors: map[string]error{"import aws_s3_bucket": errFakeSSO}},
		"listing":         {ListError: errors.New("StatusCode: 403, RequestID: r, api error ExpiredToken: it is expired")},
	} {
		t.Run(name, func(t *testing.T) {
			config := bucketBlock
			if aws.ListError != nil {
				config = vpcBlock
			}
			d := newWorkdir(t, config)
			d.loseState()
			d.aws, aws.Resources = &aws, d.aws.Resources
			d.plan().stops()
		})
	}
}

func TestParentInAnotherAccountIsNotRead(t *testing.T) {
	const other = "999999999999"
	for parentType, config := range map[string]string{
		"aws_route53_zone": `resource "aws_route53_zone_association" "x" {; zone_id = "Z9"; vpc_id = aws_vpc.main.id; }`,
		"aws_kms_key":      `resource "aws_kms_alias" "x" {; name = "a"; target_key_id = "arn:aws:kms:us-east-1:` + other + `:key/k"; }`,
	} {
		t.Run(parentType, func(t *testing.T) {
			inBothModes(t, vpcBlock+config, func(_ *testing.T, d *workdir) {
				d.aws.ReadErrors = map[string]error{parentType: fakeaws.ErrDenied}
				d.loseState()
				for _, r := range d.aws.Resources {
					if strings.HasSuffix(r.TypeName, "_association") {
						r.Attributes["owning_account"] = other
					}
				}
				d.requireRecovery()
			})
		})
	}
}

func TestParentInOurAccountIsStillRead(t *testing.T) {
	d := newWorkdir(t, vpcBlock+`resource "aws_route53_zone_association" "x" {; zone_id = "Z9"; vpc_id = "vpc-9"; }`)
	d.loseState()
	d.live("aws_route53_zone_association.x").Attributes["owning_account"] = fakeaws.AccountID
	d.aws.ReadErrors = map[string]error{"aws_route53_zone": fakeaws.ErrDenied}
	d.plan().reports(tfplugin5.Diagnostic_ERROR, "Recovery stopped", "AccessDenied")
}
