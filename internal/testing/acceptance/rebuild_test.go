package acceptance

import (
	"errors"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/service/ec2"
	ec2types "github.com/aws/aws-sdk-go-v2/service/ec2/types"
	"github.com/aws/aws-sdk-go-v2/service/iam"
	iamtypes "github.com/aws/aws-sdk-go-v2/service/iam/types"
	"github.com/shirou/gopsutil/v4/process"

	"github.com/tofu-estate/terraform-provider-estate/internal/testing/faultproxy"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/tier"
)

func setEC2Tags(t *testing.T, w *Workspace, id string, pairs ...string) {
	t.Helper()
	in := &ec2.CreateTagsInput{Resources: []string{id}}
	for n := 0; n < len(pairs); n += 2 {
		in.Tags = append(in.Tags, ec2types.Tag{Key: &pairs[n], Value: &pairs[n+1]})
	}
	_, err := w.AWS.EC2.CreateTags(t.Context(), in)
	must(t, err)
}

func TestRebuildRandomValues(t *testing.T) {
	eachCLI(t, func(t *testing.T, w *Workspace) {
		lost := applyRebuildCase(t, w, "random", AWSBlock(`estate = "shop"`))
		must(t, w.ForgetState())
		report := rebuildAndPush(t, w, 0)
		if password := report["random_password.database"]; password.Method != "solved" || password.ID != "" {
			t.Errorf("the password is reported as %+v", password)
		}
		mustBeRestored(t, w, lost)
	})
}

func TestRebuildNativeTypes(t *testing.T) {
	withCLI(t, func(t *testing.T, w *Workspace) {
		lost := applyRebuildCase(t, w, "native", ProviderBlock("shop"))
		must(t, w.ForgetState())
		rebuildAndPush(t, w, 0)
		mustBeRestored(t, w, lost)
		w.Destroy(t.Context()).Must(t)
		if left := w.AWS.MustEstate(t, "shop"); len(left) > 0 {
			t.Errorf("the rebuilt state did not destroy %v", left)
		}
	})
}

func TestRebuildChangedNativeResources(t *testing.T) {
	withCLI(t, func(t *testing.T, w *Workspace) {
		ctx, role := t.Context(), aws.String("shop-app")
		start(t, w, "shop", strings.NewReplacer("TYPE", "estate", "ADDRESS", "tofu_address").Replace(networkAndRole))
		w.Apply(ctx).Must(t)
		lost := ids(t, w)
		_, err := w.AWS.IAM.PutRolePolicy(ctx, &iam.PutRolePolicyInput{RoleName: role, PolicyName: aws.String("logs"),
			PolicyDocument: aws.String(`{"Version":"2012-10-17","Statement":[{"Effect":"Deny","Action":"s3:*","Resource":"*"}]}`)})
		must(t, errors.Join(err, w.ForgetState()))
		r := runRebuild(t, w)
		if r.MustSay(t, "The next plan has 1 to update."); strings.Contains(r.Stdout+r.Stderr, "managed twice") {
			t.Errorf("the changed policy is reported as a conflict:\n%s%s", r.Stdout, r.Stderr)
		}

		vpc := lost["estate_vpc.main"]
		setEC2Tags(t, w, vpc, TagAddress, "not an address")
		runRebuild(t, w, "-json").MustSay(t, "If "+vpc+" is this instance, set its tag tofu-address to estate_vpc.main, and run recover again.")
		setEC2Tags(t, w, vpc, TagAddress, "estate_vpc.main")

		_, err = w.AWS.IAM.TagRole(ctx, &iam.TagRoleInput{RoleName: role,
			Tags: []iamtypes.Tag{{Key: aws.String(TagEstate), Value: aws.String("other")}}})
		must(t, err)
		runRebuild(t, w, "-json").MustSay(t, `shop-app belongs to the estate \"other\"`, `add \"other\" to previous_estates`)
		must(t, w.Write("provider.tf", ProviderBlock("shop", `previous_estates = ["other"]`)))
		rebuildAndPush(t, w, 0)
		mustHaveIDs(t, w, lost)
	})
}

func TestRebuildListsWhatIsLost(t *testing.T) {
	tier.Needs(t, tier.CI)
	withCLI(t, func(t *testing.T, w *Workspace) {
		applyRebuildCase(t, w, "lost", AWSBlock(`estate = "shop"`))
		lost := w.MustState(t)
		setEC2Tags(t, w, lost["aws_vpc.main[1]"].ID(), "Build", "0badc0de")
		must(t, w.ForgetState())
		text := runRebuild(t, w).MustSay(t, "runs the provisioner again", "aws_key_pair.deploy.public_key", "do not agree").Text()
		secret := lost["aws_iam_access_key.ci"].Text("secret")
		if strings.Contains(text, secret) {
			t.Error("the report contains a secret")
		}
		mustHaveCauses(t, rebuildAndPush(t, w, 1), map[string]string{
			"null_resource.migration": "missing provisioner",
			"random_id.disputed":      "missing unsolved",
			"random_integer.window":   "missing unsolved",
			"random_password.hashed":  "missing secret",
			"tls_private_key.deploy":  "missing secret",
		})
		rebuilt := w.MustState(t)
		if len(rebuilt) != len(lost)-5 || rebuilt["aws_ssm_parameter.secret"].Text("value") != secret {
			t.Errorf("the rebuilt state has %v", rebuilt)
		}
		if days := rebuilt["aws_secretsmanager_secret.main"].Attributes["recovery_window_in_days"]; days != nil && days != 30.0 {
			t.Errorf("a placeholder stayed in the state: recovery_window_in_days is %v", days)
		}
		if log, _ := os.ReadFile(filepath.Join(w.Dir, "migration.log")); string(log) != "ran\n" {
			t.Errorf("the provisioner's log is %q", log)
		}
	})
}

func TestRebuildLeavesNoInstanceOfAPlaceholder(t *testing.T) {
	withCLI(t, func(t *testing.T, w *Workspace) {
		start(t, w, "shop", `
resource "random_pet" "lost" {}

resource "terraform_data" "each" {
  for_each = toset([random_pet.lost.id])
}`)
		mustHaveCauses(t, rebuildAndPush(t, w, 1),
			map[string]string{"random_pet.lost": "missing unsolved", "terraform_data.each": "missing dependency"})
		if _, err := os.Stat(filepath.Join(w.Dir, rebuiltFile)); err == nil {
			t.Errorf("a state was written: %v", w.MustState(t))
		}
	})
}

const rebuiltNetwork = `
resource "aws_vpc" "main" {
  cidr_block = "10.0.0.0/16"
}

resource "aws_subnet" "main" {
  count      = 2
  vpc_id     = aws_vpc.main.id
  cidr_block = "10.0.${count.index}.0/24"
}
`

func TestRebuildHalfLostState(t *testing.T) {
	tier.Needs(t, tier.CI)
	withWrapped(t, rebuiltNetwork, func(t *testing.T, w *Workspace) {
		w.Apply(t.Context()).Must(t)
		lost := ids(t, w)
		w.StateRm(t.Context(), "aws_subnet.main[1]").Must(t)
		must(t, w.Write("main.tf", strings.Replace(rebuiltNetwork, `"aws_subnet" "main"`, `"aws_subnet" "app"`, 1)+
			"moved {\n  from = aws_subnet.main\n  to   = aws_subnet.app\n}\n"))
		mustHaveCauses(t, rebuildAndPush(t, w, 0, "-orphans"),
			map[string]string{"aws_vpc.main": "kept", "aws_subnet.app[0]": "kept"})
		mustWriteTags(t, w, w.Plan(t.Context()))
		for address, id := range ids(t, w) {
			if was := lost[strings.Replace(address, "app", "main", 1)]; id != was {
				t.Errorf("%s is %s, and was %s", address, id, was)
			}
		}
	})
}

func TestRebuildFromOutdatedState(t *testing.T) {
	tier.Needs(t, tier.CI)
	withWrapped(t, rebuiltNetwork, func(t *testing.T, w *Workspace) {
		w.Apply(t.Context()).Must(t)
		backup, err := w.StateText()
		must(t, err)
		w.Apply(t.Context(), "-replace=aws_subnet.main[1]").Must(t)
		must(t, w.SetStateText(backup))
		mustHaveCauses(t, rebuildAndPush(t, w, 1),
			map[string]string{"aws_vpc.main": "kept", "aws_subnet.main[0]": "kept", "aws_subnet.main[1]": "partial mismatch"})
	})
}

func TestRebuildChecksOwnership(t *testing.T) {
	tier.Needs(t, tier.CI)
	main := rebuiltNetwork + `resource "aws_iam_group" "main" { name = "main" }`
	withWrapped(t, main, func(t *testing.T, w *Workspace) {
		w.Apply(t.Context()).Must(t)
		lost := ids(t, w)
		w.Run(t.Context(), "workspace", "new", "other").Must(t)
		const elsewhere = "missing other_location"
		mustHaveCauses(t, rebuildAndPush(t, w, 1), map[string]string{
			"aws_vpc.main": elsewhere, "aws_subnet.main[0]": elsewhere, "aws_subnet.main[1]": elsewhere,
			"aws_iam_group.main": elsewhere,
		})
		setEC2Tags(t, w, lost["aws_subnet.main[0]"], TagAddress, "aws_subnet.main:1")
		setEC2Tags(t, w, lost["aws_subnet.main[1]"], TagAddress, "aws_subnet.main:0")
		mustHaveCauses(t, rebuildAndPush(t, w, 1, "-anywhere"),
			map[string]string{"aws_subnet.main[0]": "partial mismatch", "aws_subnet.main[1]": "partial mismatch"})
	})
}

func TestRebuildOrphans(t *testing.T) {
	tier.Needs(t, tier.CI)
	main := rebuiltNetwork + `
resource "aws_ebs_volume" "data" {
  availability_zone = "eu-west-1a"
  size              = 1
}`
	withWrapped(t, main, func(t *testing.T, w *Workspace) {
		ctx := t.Context()
		w.Apply(ctx).Must(t)
		volume := w.MustState(t)["aws_ebs_volume.data"]
		backup, err := w.AWS.EC2.CreateSnapshot(ctx, &ec2.CreateSnapshotInput{VolumeId: aws.String(volume.ID())})
		must(t, err)
		setEC2Tags(t, w, *backup.SnapshotId, TagEstate, "shop", TagAddress, volume.Address, TagBinding, volume.Text("tofu_binding"))
		foreign, err := w.AWS.EC2.CreateVpc(ctx, &ec2.CreateVpcInput{CidrBlock: aws.String("10.9.0.0/16")})
		must(t, err)
		setEC2Tags(t, w, *foreign.Vpc.VpcId, TagEstate, "shop", TagAddress, "aws_vpc.other", TagBinding, "b@s3/prod/other")
		must(t, w.ForgetState())
		must(t, w.Remove("main.tf"))

		mustHaveCauses(t, rebuildAndPush(t, w, 0), map[string]string{})
		must(t, w.Write("main.tf", strings.Replace(main[len(rebuiltNetwork):], `"data"`, `"renamed"`, 1)+
			fmt.Sprintf("\nimport {\n  to = aws_ebs_volume.renamed\n  id = %q\n}\n", volume.ID())))
		runRebuild(t, w, "-orphans").Must(t).MustSay(t, "An import block names it", "3 orphaned")
		must(t, w.Remove("main.tf"))
		mustHaveCauses(t, rebuildAndPush(t, w, 0, "-orphans"), map[string]string{
			"aws_vpc.main": "orphan", "aws_subnet.main[0]": "orphan", "aws_subnet.main[1]": "orphan", volume.Address: "orphan",
		})
		mark := w.Proxy.Mark()
		w.Apply(ctx).Must(t)
		w.MustCall(t, mark, "delete", 4, Deletes()) // a wrong order would repeat the VPC's
		w.MustCall(t, mark, "touch the backup", 0, Mentioning(*backup.SnapshotId))
	})
}

func TestRebuildFailedOrInterrupted(t *testing.T) {
	tier.Needs(t, tier.CI)
	withWrapped(t, rebuiltNetwork+`resource "aws_eip" "only_listed" {}`, func(t *testing.T, w *Workspace) {
		w.Apply(t.Context()).Must(t)
		must(t, w.ForgetState())
		mustStop := func(phrase string) {
			t.Helper()
			if r := runRebuild(t, w).MustFail(t, phrase); r.Exit < 2 {
				t.Errorf("recover exited with %d", r.Exit)
			}
			w.Proxy.ClearRules()
		}
		w.Proxy.On(faultproxy.Action("ec2:DescribeTags"), faultproxy.Answer(http.StatusBadRequest, "InvalidAction", "Not served"))
		mustStop("DescribeTags")
		// The first call is made during a plan, and the second between two.
		for _, action := range []string{"*:*", "ec2:DescribeSubnets"} {
			w.Started = func(p *process.Process) {
				w.Proxy.On(faultproxy.Action(action), faultproxy.Run(func(faultproxy.Call) { _ = p.Terminate() })).Times(1)
			}
			mustStop("interrupted")
		}
		w.Started = nil
		must(t, w.Write("provider.tf", AWSBlock(`profile = "absent"`)+`resource "terraform_data" "a" {
  provisioner "local-exec" { command = "true" }
}`))
		mustStop("absent")
	})
}
