//go:build linux

package acceptance

import (
	"fmt"
	"strings"
	"sync"
	"testing"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/service/ec2"
	"github.com/aws/aws-sdk-go-v2/service/s3"
	"github.com/shirou/gopsutil/v4/process"

	"github.com/tofu-estate/terraform-provider-estate/internal/testing/faultproxy"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/tier"
)

// struck are objects that are made by several calls, and two without tags. NEW replaces all but the key.
const struck = `
resource "aws_kms_key" "a" {
  tofu_address = "aws_kms_key.a"
}

resource "aws_vpc" "a" {
  tofu_address         = "aws_vpc.a"
  cidr_block           = "10.NEW.0.0/16"
  enable_dns_hostnames = true
  ORDER
}

resource "aws_security_group" "a" {
  tofu_address = "aws_security_group.a"
  name         = "struck-NEW"
  ORDER
}

resource "aws_security_group_rule" "a" {
  security_group_id = aws_security_group.a.id
  type              = "ingress"
  protocol          = "tcp"
  from_port         = 443
  to_port           = 443
  cidr_blocks       = ["10.0.0.0/8"]
  ORDER
}

resource "aws_s3_bucket" "a" {
  tofu_address = "aws_s3_bucket.a"
  bucket       = "BUCKET-NEW"
  ORDER
}

resource "aws_iam_role" "a" {
  tofu_address       = "aws_iam_role.a"
  name               = "struck-NEW"
  assume_role_policy = jsonencode({ Version = "2012-10-17", Statement = [{ Effect = "Allow", Action = "sts:AssumeRole", Principal = { Service = "ec2.amazonaws.com" } }] })
  ORDER
}

resource "aws_iam_role_policy" "a" {
  name   = "struck"
  role   = aws_iam_role.a.name
  policy = jsonencode({ Version = "2012-10-17", Statement = [{ Effect = "Allow", Action = "s3:ListAllMyBuckets", Resource = "*" }] })
  ORDER
}
`

// What a strike interrupts.
const (
	making          = "create"
	replacing       = "replace"
	replacingBeside = "replace, new first"
)

// strike is a moment at which something dies: AWS has done the calls and not answered yet, or, before them, has not got them.
type strike struct {
	during string
	before bool
	calls  string
	kill   func(cli *process.Process) error
}

// strikes go through each call by which the objects are made and replaced.
var strikes = []strike{
	{making, false, "s3:CreateBucket ec2:CreateVpc ec2:CreateSecurityGroup iam:CreateRole kms:CreateKey", killBoth},
	{making, false, "s3:PutBucketTagging ec2:ModifyVpcAttribute ec2:RevokeSecurityGroupEgress iam:PutRolePolicy", killCLI},
	{making, false, "ec2:AuthorizeSecurityGroupIngress", killProviders},
	{replacing, false, "s3:DeleteBucket ec2:DeleteVpc ec2:RevokeSecurityGroupIngress iam:DeleteRolePolicy", killBoth},
	{replacing, true, "s3:CreateBucket ec2:CreateVpc ec2:DeleteSecurityGroup iam:DeleteRole", killBoth},
	{replacing, false, "s3:CreateBucket ec2:CreateVpc ec2:CreateSecurityGroup iam:CreateRole", killProviders},
	{replacing, false, "s3:PutBucketTagging ec2:ModifyVpcAttribute ec2:AuthorizeSecurityGroupIngress iam:PutRolePolicy", killBoth},
	{replacingBeside, false, "s3:CreateBucket ec2:CreateVpc ec2:CreateSecurityGroup iam:CreateRole", killBoth},
	{replacingBeside, false, "s3:PutBucketTagging ec2:ModifyVpcAttribute ec2:AuthorizeSecurityGroupIngress iam:PutRolePolicy", killProviders},
	{replacingBeside, true, "s3:DeleteBucket ec2:DeleteVpc ec2:RevokeSecurityGroupIngress iam:DeleteRolePolicy", killBoth},
	{replacingBeside, false, "s3:DeleteBucket ec2:DeleteVpc ec2:DeleteSecurityGroup iam:DeleteRole", killCLI},
}

// TestWrappedKilled kills the wrapper, the CLI, or both, in the middle of a create and of a replacement. No process is left, and the next
// apply leaves one object of each block.
func TestWrappedKilled(t *testing.T) {
	tier.Needs(t, tier.CI)
	t.Parallel()
	t.Run("hashicorp-aws", func(t *testing.T) {
		eachCLI(t, func(t *testing.T, w *Workspace) {
			w.useRealAWS()
			survives(t, w, strikes[:2])
		})
	})
	t.Run("stand-in", func(t *testing.T) {
		withCLI(t, func(t *testing.T, w *Workspace) { survives(t, w, strikes[2:]) })
	})
}

// survives applies the strikes in their order. The first must interrupt a create.
func survives(t *testing.T, w *Workspace, strikes []strike) {
	startAWS(t, w, wrapped, AWSBlock(), "")
	ctx, bucket, estate := t.Context(), bucketName("struck"), ""
	for n, s := range strikes {
		if s.during == making {
			estate = fmt.Sprintf("shop-%d", n)
			must(t, w.ForgetState())
			must(t, w.Write("provider.tf", AWSBlock(fmt.Sprintf("estate = %q", estate))))
		}
		order, name := createFirst, fmt.Sprintf("%s-%d", bucket, n)
		if s.during == replacing {
			order = ""
		}
		must(t, w.Write("main.tf", strings.NewReplacer("NEW", fmt.Sprint(n), "ORDER", order, "BUCKET", bucket).Replace(struck)))
		w.strike(t, s)
		if strings.Contains(s.calls, "kms:CreateKey") {
			late := w.Proxy.On(faultproxy.Action("tagging:GetResources"), faultproxy.Edit(func([]byte) []byte { return []byte(`{"ResourceTagMappingList": []}`) }))
			w.Plan(ctx).Result.MustSay(t, "Existing aws_kms_key will be adopted")
			late.Remove()
		}
		r := w.Apply(ctx)
		if strings.Contains(s.calls, "s3:CreateBucket") && !s.before && w.Proxy.Count(createsTaggedBucket) == 0 {
			// Version 5 tags a bucket in a later call, so that nothing says whose it is.
			r.MustFail(t, "import 'aws_s3_bucket.a' '"+name+"'")
			if s.during == replacingBeside {
				_, err := w.AWS.S3.DeleteBucket(ctx, &s3.DeleteBucketInput{Bucket: aws.String(name)})
				must(t, err)
			} else {
				w.Import(ctx, "aws_s3_bucket.a", name).Must(t)
			}
			r = w.Apply(ctx)
		}
		r.Must(t)
		for _, kind := range []string{"estate_vpc", "estate_security_group", "estate_s3_bucket", "estate_iam_role"} {
			w.AWS.MustHold(t, estate, kind, 1)
		}
		groups, err := w.AWS.EC2.DescribeSecurityGroups(ctx, &ec2.DescribeSecurityGroupsInput{GroupNames: []string{fmt.Sprintf("struck-%d", n)}})
		must(t, err)
		if open := groups.SecurityGroups[0].IpPermissionsEgress; len(open) > 0 {
			t.Errorf("%v: the rule that AWS gives a new security group is left: %v", s, open)
		}
		w.Plan(ctx).MustBeEmpty(t)
	}
}

// createsTaggedBucket matches how hashicorp/aws 6 tags a new bucket.
func createsTaggedBucket(c faultproxy.Call) bool {
	return c.Name() == "s3:CreateBucket" && c.Params.Has("CreateBucketConfiguration.Tags.Tag.Key")
}

// strike applies, and kills when all calls have come. They get no answer before all processes have ended.
func (w *Workspace) strike(t *testing.T, s strike) {
	t.Helper()
	var come sync.WaitGroup
	var family []*process.Process
	arrived, struck, over, calls := make(chan struct{}), make(chan struct{}), make(chan struct{}), strings.Fields(s.calls)
	defer close(over)
	come.Add(len(calls))
	for _, call := range calls {
		match, fault, once := faultproxy.Action(call), faultproxy.Run(func(faultproxy.Call) { come.Done(); <-over }), new(sync.Once)
		if call == "s3:PutBucketTagging" {
			match = func(c faultproxy.Call) bool { return c.Name() == call || createsTaggedBucket(c) }
		}
		if s.before {
			match, fault = faultproxy.And(match, func(faultproxy.Call) bool { once.Do(come.Done); return true }), faultproxy.HoldUntil(nil)
		}
		defer w.Proxy.On(match, fault).Times(1).Remove()
	}
	w.Started = func(cli *process.Process) {
		w.Started = nil
		go func() {
			defer close(struck)
			come.Wait()
			close(arrived)
			family = below(cli)
			if err := s.kill(cli); err != nil {
				t.Error(err)
			}
		}()
	}
	w.Apply(t.Context())
	select {
	case <-arrived: // before the kill, and so before the apply has ended
		<-struck
		mustEnd(t, s.during, family)
	default:
		t.Fatalf("%v: not all of the calls were made", s)
	}
}

// TestWrappedThrottled makes many objects in two estates at once, more than the CLI makes at a time, while AWS refuses many calls for their number.
func TestWrappedThrottled(t *testing.T) {
	tier.Needs(t, tier.CI)
	const each = 100
	groups := func(name string) string {
		return fmt.Sprintf(`
resource "aws_cloudwatch_log_group" "a" {
  count        = %d
  tofu_address = "aws_cloudwatch_log_group.a"
  tofu_key     = count.index
  name         = "%s-${count.index}"
}
`, each, name)
	}
	withWrapped(t, groups("shop"), func(t *testing.T, w *Workspace) {
		ctx, other, applied := t.Context(), w.NewWorkspace(w.CLI, t.TempDir()), make(chan Result)
		startAWS(t, other, wrapped, AWSBlock(`estate = "second"`), groups("second"))
		w.Proxy.On(faultproxy.Action("logs:CreateLogGroup"), faultproxy.Throttle()).Times(each)
		go func() { applied <- other.Apply(ctx, "-parallelism=50") }()
		w.Apply(ctx, "-parallelism=50").Must(t)
		(<-applied).Must(t)
		for _, estate := range []string{"shop", "second"} {
			w.AWS.MustHold(t, estate, "estate_cloudwatch_log_group", each)
		}
		w.Plan(ctx).MustBeEmpty(t)
	})
}
