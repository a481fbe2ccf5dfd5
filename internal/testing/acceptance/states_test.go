package acceptance

import (
	"context"
	"fmt"
	"os"
	"testing"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/service/ec2"
	"github.com/aws/aws-sdk-go-v2/service/s3"
	s3types "github.com/aws/aws-sdk-go-v2/service/s3/types"
	"github.com/shirou/gopsutil/v4/process"

	"github.com/tofu-estate/terraform-provider-estate/internal/testing/faultproxy"
)

// inBucket keeps the state in a bucket. Its calls go past the proxy, and are in no journal.
func inBucket(w *Workspace, bucket string) string {
	return fmt.Sprintf(`terraform {
  backend "s3" {
    bucket                      = %q
    key                         = "state"
    region                      = %q
    endpoints                   = { s3 = %q }
    use_path_style              = true
    skip_credentials_validation = true
    skip_requesting_account_id  = true
    skip_metadata_api_check     = true
  }
}
`, bucket, Region, w.account.URL)
}

// TestNewStates begins with an empty state beside a living estate, in each of the ways of an ordinary day: nothing is taken over or
// destroyed. A state that was lost at its own place finds everything again. TestWrappedNewStates asks the same of states in files.
func TestNewStates(t *testing.T) {
	eachCLI(t, func(t *testing.T, w *Workspace) {
		ctx, bucket := t.Context(), bucketName("states")
		_, err := w.AWS.S3.CreateBucket(ctx, &s3.CreateBucketInput{Bucket: &bucket, CreateBucketConfiguration: &s3types.CreateBucketConfiguration{LocationConstraint: Region}})
		must(t, err)
		must(t, w.Write("backend.tf", inBucket(w, bucket)))
		config := aVpc() + aRole("living")
		start(t, w, "living", config)
		w.Apply(ctx).Must(t)

		// The import blocks of the configuration hold for its tests too: the VPC is taken over, and given back at the end.
		must(t, w.Write("import.tf", "import {\n  to = estate_vpc.a\n  id = \"estate_vpc.a\"\n}\n"))
		must(t, w.Write("plain.tftest.hcl", `run "plain" {}`))
		w.Run(ctx, "test").MustFail(t, "Resource managed by another state", "existed before this test")
		must(t, w.Remove("plain.tftest.hcl"))
		must(t, w.Remove("import.tf"))
		w.Plan(ctx).MustBeEmpty(t)
		mark := w.Proxy.Mark()

		w.Run(ctx, "workspace", "new", "second").Must(t)
		w.Apply(ctx).MustFail(t, "Resource managed by another state", `workspace "default"`, `workspace "second"`, "TOFU_ON_EXISTING=adopt")
		w.Destroy(ctx).Must(t)
		w.Run(ctx, "workspace", "select", "default").Must(t)

		copied := w.NewWorkspace(w.CLI, t.TempDir())
		start(t, copied, "living", config) // without the backend: a project of its own
		copied.Apply(ctx).MustFail(t, "Resource managed by another state")
		w.MustNotWrite(t, mark)

		_, err = w.AWS.S3.DeleteObject(ctx, &s3.DeleteObjectInput{Bucket: &bucket, Key: aws.String("state")})
		must(t, err)
		must(t, os.RemoveAll(w.Dir+"/.terraform"))
		w.Init(ctx).Must(t)
		w.Apply(ctx).Must(t)
		w.MustNotCreate(t, mark)
		w.Plan(ctx).MustBeEmpty(t)
	})
}

// TestSavedPlans applies saved plans after the world has changed: an error, and nothing is written.
func TestSavedPlans(t *testing.T) {
	eachCLI(t, func(t *testing.T, w *Workspace) {
		ctx := t.Context()
		start(t, w, "saved", aVpc())
		w.Apply(ctx).Must(t)
		id := ids(t, w)["estate_vpc.a"]
		estate := func(of string) {
			t.Helper()
			_, err := w.AWS.EC2.CreateTags(ctx, &ec2.CreateTagsInput{Resources: []string{id}, Tags: ec2Tags(map[string]string{TagEstate: of})})
			must(t, err)
		}
		stale := func(what string, happens func(), says ...string) {
			t.Helper()
			w.Plan(ctx).MustOnly(t, what, "estate_vpc.a")
			happens()
			mark := w.Proxy.Mark()
			w.ApplyPlan(ctx).MustFail(t, says...)
			w.MustNotWrite(t, mark)
		}
		must(t, w.Write("main.tf", ""))
		stale(Delete, func() { estate("somebody-elses") }, "was not deleted", `"somebody-elses"`)
		estate("saved")
		must(t, w.Write("main.tf", aVpc("enable_dns_hostnames = true")))
		older, err := w.StateText()
		must(t, err)
		must(t, w.ForgetState())
		stale(Create, func() { estate("somebody-elses") }, "no longer exists or no longer matches") // an adoption, in core's own words
		estate("saved")
		must(t, w.SetStateText(older))
		stale(Update, func() {
			_, err := w.AWS.EC2.DeleteVpc(ctx, &ec2.DeleteVpcInput{VpcId: &id})
			must(t, err)
		}, "Resource no longer exists", w.CLI.Command()+" apply")
	})
}

// TestFixedNameCreatedFirst replaces an object under a fixed name with create_before_destroy, which no order of calls can do. The entry
// stays, and the change can be taken back.
func TestFixedNameCreatedFirst(t *testing.T) {
	withCLI(t, func(t *testing.T, w *Workspace) {
		ctx := t.Context()
		start(t, w, "fixed", aRole("fixed", createFirst))
		w.Apply(ctx).Must(t)
		mark := w.Proxy.Mark()
		must(t, w.Write("main.tf", aRole("fixed", createFirst, `path = "/x/"`)))
		w.Plan(ctx).MustFail(t, "create_before_destroy", "fixed")
		// A resource that refers to it makes core do the same without a word in its own block.
		must(t, w.Write("main.tf", aRole("fixed", `path = "/x/"`)+"resource \"terraform_data\" \"user\" {\n  input = estate_iam_role.a.unique_id\n  "+createFirst+"\n}\n"))
		w.Apply(ctx).MustFail(t, "Name in use", "because of path", "those that depend on it")
		w.MustNotWrite(t, mark)
		must(t, w.Write("main.tf", aRole("fixed", createFirst)))
		w.Plan(ctx).MustBeEmpty(t)
	})
}

// TestInterrupted stops a create by Ctrl-C, while AWS makes the object and when it is waited for. The state has the object, and the
// message the line that keeps it.
func TestInterrupted(t *testing.T) {
	eachCLI(t, func(t *testing.T, w *Workspace) {
		ctx := t.Context()
		start(t, w, "interrupted", aVpc("enable_dns_hostnames = true"))
		var cli *process.Process
		w.Started = func(p *process.Process) { cli = p }
		const lastWrite = "ec2:ModifyVpcAttribute"
		for _, at := range []string{"ec2:CreateVpc", lastWrite} {
			// The last write gets no response, so the create cannot finish before the CLI passes the interrupt on.
			applying, release := context.WithTimeout(ctx, commandLimit)
			if at != lastWrite {
				w.Proxy.On(faultproxy.Action(lastWrite), faultproxy.HoldUntil(applying.Done())).Times(1)
			}
			w.Proxy.On(faultproxy.Action(at), faultproxy.Edit(func(answer []byte) []byte {
				if err := interrupt(cli); err != nil {
					t.Error(err)
				}
				if at == lastWrite {
					<-applying.Done()
				}
				return answer
			})).Times(1)
			result := w.Apply(ctx)
			release()
			result.MustFail(t, "Create not finished", w.CLI.Command()+" untaint 'estate_vpc.a'")
			held := w.MustState(t)["estate_vpc.a"]
			if !held.Tainted {
				t.Fatalf("%s: the state holds %+v", at, held)
			}
			w.Untaint(ctx, "estate_vpc.a").Must(t)
			mark := w.Proxy.Mark()
			w.Apply(ctx).Must(t)
			w.MustNotCreate(t, mark)
			mustAgree(t, w, "interrupted")
			w.Destroy(ctx).Must(t)
		}
	})
}
