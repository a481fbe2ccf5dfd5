package acceptance

import (
	"fmt"
	"maps"
	"strings"
	"testing"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/service/ec2"
	"github.com/aws/aws-sdk-go-v2/service/ec2/types"

	"github.com/tofu-estate/terraform-provider-estate/internal/testing/faultproxy"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/tier"
)

// small has an id of AWS's and a name of the configuration's. The arguments are those of the network.
const small = `
resource "aws_vpc" "a" {
  tofu_address = "aws_vpc.a"
  cidr_block   = "10.1.0.0/16"
  %s
}

resource "aws_cloudwatch_log_group" "a" {
  tofu_address = "aws_cloudwatch_log_group.a"
  name         = "small"
}
`

// onlyVpc is its network alone.
func onlyVpc(arguments string) string {
	return strings.Split(fmt.Sprintf(small, arguments), "resource \"aws_cloudwatch")[0]
}

// TestWrappedImportInATest: a run of test reads the import blocks of the configuration too. What they name is there after its end, whatever its
// block says of a destroy, and so is what has no tags.
func TestWrappedImportInATest(t *testing.T) {
	tier.Needs(t, tier.CI)
	const stream = `
resource "aws_cloudwatch_log_stream" "a" {
  name           = "one"
  log_group_name = aws_cloudwatch_log_group.a.name
}
`
	withWrapped(t, fmt.Sprintf(small, `tofu_on_destroy = "refuse"`)+stream, func(t *testing.T, w *Workspace) {
		ctx, blocks := t.Context(), ""
		w.Apply(ctx).Must(t)
		made := ids(t, w)
		made["aws_cloudwatch_log_stream.a"] = "small:one"
		for address, id := range made {
			blocks += fmt.Sprintf("import {\n  to = %s\n  id = %q\n}\n", address, id)
		}
		must(t, w.Write("import.tf", blocks))
		must(t, w.Write("plain.tftest.hcl", `run "plain" {}`))
		w.Run(ctx, "test").Must(t)
		must(t, w.Remove("import.tf"))
		w.Plan(ctx).MustBeEmpty(t)
	})
}

// TestWrappedNewStates begins with an empty state beside a living estate, in each of the ways of an ordinary day: nothing is taken
// over, made twice or destroyed. So it is with the state of before a lost one was found again.
func TestWrappedNewStates(t *testing.T) {
	main := fmt.Sprintf(small, "")
	withWrapped(t, main, func(t *testing.T, w *Workspace) {
		ctx := t.Context()
		w.Apply(ctx).Must(t)
		living, mark := w.AWS.MustEstate(t, "shop"), w.Proxy.Mark()
		unharmed := func(what string) {
			t.Helper()
			if now := w.AWS.MustEstate(t, "shop"); len(now) != len(living) || len(living) != 2 {
				t.Errorf("%s: the estate had %v and has %v", what, living, now)
			}
			w.MustNotWrite(t, mark)
		}
		must(t, w.Write("plain.tftest.hcl", `run "plain" {}`))
		w.Run(ctx, "test").MustFail(t, "Resource managed by another state", "existed before this test")
		unharmed("test")
		must(t, w.Remove("plain.tftest.hcl"))

		w.Run(ctx, "workspace", "new", "second").Must(t)
		w.Apply(ctx).MustFail(t, "Resource managed by another state", "TOFU_ON_EXISTING=adopt")
		w.Run(ctx, "workspace", "select", "default").Must(t)
		unharmed("a second workspace")

		must(t, w.Write("copy.tf", AWSBlock(`alias = "other"`, `estate = "shop"`)+strings.Replace(onlyVpc("provider = aws.other"), `"aws_vpc" "a"`, `"aws_vpc" "b"`, 1)))
		w.Plan(ctx).MustFail(t, "Duplicate address")
		unharmed("a block copied under an alias")
		must(t, w.Remove("copy.tf"))

		copied := w.NewWorkspace(w.CLI, t.TempDir())
		startAWS(t, copied, wrapped, AWSBlock(`estate = "shop"`), main)
		copied.Apply(ctx).MustFail(t, "Resource managed by another state")
		unharmed("a copied folder")

		older, err := w.StateText()
		must(t, err)
		must(t, w.ForgetState())
		w.Apply(ctx).Must(t)
		w.MustNotCreate(t, mark)
		must(t, w.ForgetState())
		must(t, w.SetStateText(older))
		mark = w.Proxy.Mark()
		must(t, w.Write("main.tf", fmt.Sprintf(small, "enable_dns_hostnames = true")))
		w.Apply(ctx).MustFail(t, "was not changed", "state rm 'aws_vpc.a'")
		must(t, w.Write("main.tf", main))
		w.Destroy(ctx).Must(t).MustSay(t, "NOT destroyed")
		unharmed("the state of before an adoption")
	})
}

// TestWrappedOwners renames the estate, takes the marker off an object, and gives one to another estate.
func TestWrappedOwners(t *testing.T) {
	withWrapped(t, fmt.Sprintf(small, ""), func(t *testing.T, w *Workspace) {
		ctx := t.Context()
		w.Apply(ctx).Must(t)
		before := ids(t, w)
		must(t, w.Write("provider.tf", AWSBlock(`estate = "store"`)))
		w.Plan(ctx).MustFail(t, `previous_estates = ["shop"]`)
		must(t, w.Write("provider.tf", AWSBlock(`estate = "store"`, `previous_estates = ["shop"]`)))
		mark := w.Proxy.Mark()
		w.Plan(ctx).MustOnly(t, Update, "aws_cloudwatch_log_group.a", "aws_vpc.a")
		w.ApplyPlan(ctx).Must(t)
		w.MustNotCreate(t, mark)
		must(t, w.Write("provider.tf", AWSBlock(`estate = "store"`)))
		w.Plan(ctx).MustBeEmpty(t)

		id := before["aws_vpc.a"]
		tag := func(key, value string) types.Tag { return types.Tag{Key: aws.String(key), Value: aws.String(value)} }
		_, err := w.AWS.EC2.DeleteTags(ctx, &ec2.DeleteTagsInput{Resources: []string{id}, Tags: []types.Tag{{Key: aws.String(TagEstate)}, {Key: aws.String(TagAddress)}, {Key: aws.String(TagBinding)}}})
		must(t, err)
		w.Destroy(ctx, "-refresh=false", "-target=aws_vpc.a").MustFail(t, id, "was not deleted")
		w.Plan(ctx).MustOnly(t, Update, "aws_vpc.a")
		w.ApplyPlan(ctx).Must(t)
		w.AWS.MustHold(t, "store", "estate_vpc", 1)

		_, err = w.AWS.EC2.CreateTags(ctx, &ec2.CreateTagsInput{Resources: []string{id}, Tags: []types.Tag{tag(TagEstate, "others")}})
		must(t, err)
		mark = w.Proxy.Mark()
		w.Plan(ctx).MustFail(t, id, `belongs to the estate "others"`)
		w.Destroy(ctx, "-target=aws_vpc.a").MustFail(t, id, `belongs to the estate "others"`)
		w.MustNotWrite(t, mark)
		if after := ids(t, w); !maps.Equal(after, before) {
			t.Errorf("the state held %v and holds %v", before, after)
		}
	})
}

// TestWrappedReplacements replaces an object on request and after a taint, in both orders: there is a new one, and the old one is gone.
func TestWrappedReplacements(t *testing.T) {
	tier.Needs(t, tier.CI)
	withWrapped(t, "", func(t *testing.T, w *Workspace) {
		ctx := t.Context()
		for _, order := range []string{"", createFirst} {
			must(t, w.Write("main.tf", onlyVpc(order)))
			w.Apply(ctx).Must(t)
			for _, replace := range []func() Result{
				func() Result { return w.Apply(ctx, "-replace=aws_vpc.a") },
				func() Result { w.Taint(ctx, "aws_vpc.a").Must(t); return w.Apply(ctx) },
			} {
				before := ids(t, w)["aws_vpc.a"]
				r := replace().Must(t)
				if now := w.AWS.MustHold(t, "shop", "estate_vpc", 1)[0].ID; now == before || now != ids(t, w)["aws_vpc.a"] || len(r.Warnings()) > 0 {
					t.Fatalf("%q: %s was to be replaced, and there is %s; the state holds %v\n%s", order, before, now, ids(t, w), r.explain())
				}
			}
		}
		w.Plan(ctx).MustBeEmpty(t)
	})
}

// TestWrappedTwins loses the state of blocks that say the same, with addresses on their objects and without: no others are made, neither then nor
// when the blocks have been given addresses. Imported as the message says, the objects are held again, and new ones are made without a word.
func TestWrappedTwins(t *testing.T) {
	tier.Needs(t, tier.CI)
	const unknown = recoveryStopped
	const stamp = "tofu_address = \"aws_eip.a\"\n  tofu_key = count.index"
	twins := func(n int, lines string) string {
		return fmt.Sprintf("resource \"aws_eip\" \"a\" {\n  count  = %d\n  domain = \"vpc\"\n  %s\n}\n", n, lines)
	}
	withWrapped(t, twins(2, stamp), func(t *testing.T, w *Workspace) {
		ctx := t.Context()
		w.Apply(ctx).Must(t)
		before, mark := ids(t, w), w.Proxy.Mark()
		first, second := before["aws_eip.a[0]"], before["aws_eip.a[1]"]
		must(t, w.Write("main.tf", twins(2, "")))
		must(t, w.ForgetState())
		w.Apply(ctx).MustFail(t, unknown, w.CLI.Command()+" import 'aws_eip.a[0]' '"+first+"' "+w.CLI.Command()+" import 'aws_eip.a[1]' '"+second+"'")
		w.Import(ctx, "aws_eip.a[0]", first).Must(t)
		w.Apply(ctx).MustFail(t, unknown, "import what exists: "+w.CLI.Command()+" import 'aws_eip.a[1]' '"+second+"'")
		w.Import(ctx, "aws_eip.a[1]", second).Must(t)
		w.Apply(ctx).Must(t)
		w.MustNotCreate(t, mark)

		must(t, w.Write("main.tf", twins(3, "")))
		w.Apply(ctx, "-replace=aws_eip.a[0]").Must(t)
		w.AWS.MustHold(t, "shop", "estate_eip", 3)
		third := ids(t, w)["aws_eip.a[2]"]
		must(t, w.ForgetState())
		mark = w.Proxy.Mark()
		w.Apply(ctx).MustFail(t, unknown, w.CLI.Command()+" import ADDRESS '"+third+"'", w.CLI.Command()+" import 'aws_eip.a[1]'")
		must(t, w.Write("main.tf", twins(3, stamp)))
		w.Apply(ctx).MustFail(t, unknown, w.CLI.Command()+" import 'aws_eip.a[2]' '"+third+"'")
		w.MustNotCreate(t, mark)
	})
}

// TestWrappedUnlisted loses the state where AWS lists an object that cannot be read, and where its list lags: no second object is made.
func TestWrappedUnlisted(t *testing.T) {
	tier.Needs(t, tier.CI)
	withWrapped(t, `
resource "aws_cloudwatch_log_group" "a" {
  tofu_address = "aws_cloudwatch_log_group.a"
  name         = "unlisted"
}

resource "aws_lb_target_group" "a" {
  tofu_address = "aws_lb_target_group.a"
  name         = "unlisted"
  target_type  = "lambda"
}
`, func(t *testing.T, w *Workspace) {
		ctx := t.Context()
		w.Apply(ctx).Must(t)
		before, mark := ids(t, w), w.Proxy.Mark()
		must(t, w.ForgetState())
		denied := w.Proxy.On(faultproxy.Action("logs:DescribeLogGroups"), faultproxy.Deny())
		w.Apply(ctx).MustFail(t, "aws_cloudwatch_log_group.a", "cannot be read", "AccessDenied")
		denied.Remove()
		must(t, w.ForgetState())
		w.Proxy.On(faultproxy.Action("tagging:GetResources"), faultproxy.Edit(func([]byte) []byte { return []byte(`{"ResourceTagMappingList": []}`) }))
		w.Apply(ctx).Must(t)
		w.MustNotCreate(t, mark)
		if after := ids(t, w); !maps.Equal(after, before) {
			t.Errorf("the state held %v and holds %v", before, after)
		}
	})
}
