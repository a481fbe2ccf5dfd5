package provider_test

// These tests run the test binary as make sweep and make testacc do, against emulated accounts of their own.

import (
	"fmt"
	"os"
	"os/exec"
	"slices"
	"strings"
	"testing"

	"github.com/aws/aws-sdk-go-v2/service/cloudwatchlogs"
	"github.com/aws/aws-sdk-go-v2/service/s3"
	"github.com/google/go-cmp/cmp"
	"github.com/hashicorp/terraform-plugin-testing/helper/resource"
	"github.com/hashicorp/terraform-plugin-testing/terraform"

	"github.com/tofu-estate/terraform-provider-estate/internal/testing/faultproxy"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/sandbox"
)

const sweepFlag = "-sweep=" + defaultRegion

func emulatedAccount(t *testing.T) *sandbox.Account {
	t.Helper()
	if testAccEmulator == nil {
		t.Skip("runs on the emulator only, with TF_ACC=1")
	}
	t.Parallel()
	account := testAccEmulator.NewAccount()
	t.Cleanup(account.Close)
	return account
}

// runTestBinary takes flags and NAME=value settings in one string.
func runTestBinary(t *testing.T, account *sandbox.Account, words string) (string, error) {
	command := exec.CommandContext(t.Context(), os.Args[0]) //nolint:gosec // G702: the running test binary.
	command.Env = append(accountEnvironment(account), "PATH="+os.Getenv("PATH"))
	for word := range strings.FieldsSeq(words) {
		if strings.HasPrefix(word, "-") {
			command.Args = append(command.Args, word)
		} else {
			command.Env = append(command.Env, word)
		}
	}
	out, err := command.CombinedOutput()
	return string(out), err
}

func TestAccGuard(t *testing.T) {
	account := emulatedAccount(t)
	proxy, err := faultproxy.Start(account.URL)
	if err != nil {
		t.Fatal(err)
	}
	defer proxy.Close()
	const testacc = "TF_ACC=1 ESTATE_TESTACC=1 -test.run=^TestAccCloudWatchLogGroup_disappears$"
	for words, want := range map[string]string{
		testacc + " ESTATE_TESTACC_ACCOUNT=":               "ESTATE_TESTACC_ACCOUNT is not set",
		testacc + " ESTATE_TESTACC_ACCOUNT=999999999999":   "cannot open account 999999999999",
		sweepFlag + " ESTATE_TESTACC_ACCOUNT=":             "ESTATE_TESTACC_ACCOUNT is not set",
		sweepFlag + " ESTATE_TESTACC_ACCOUNT=999999999999": "cannot open account 999999999999",
		sweepFlag + " ESTATE_SWEEP_PREFIX=test":            "ESTATE_SWEEP_PREFIX must start with",
		sweepFlag + " ESTATE_SWEEP_AGE=3":                  "ESTATE_SWEEP_AGE must be a duration",
	} {
		if out, err := runTestBinary(t, account, words+" AWS_ENDPOINT_URL="+proxy.URL()); err == nil || !strings.Contains(out, want) {
			t.Errorf("%s: want a failure with %q, got %v:\n%s", words, want, err, out)
		}
	}
	if calls := faultproxy.Select(proxy.Journal(), faultproxy.Not(faultproxy.Action("sts:GetCallerIdentity"))); len(calls) > 0 {
		t.Errorf("the rejected runs called:\n%s", faultproxy.Format(calls))
	}
	out, err := runTestBinary(t, account, testacc+" AWS_ENDPOINT_URL="+proxy.URL())
	if err != nil || proxy.Count(faultproxy.Action("logs:CreateLogGroup")) != 1 {
		t.Errorf("the test did not pass in the named account: %v\n%s", err, out)
	}
}

func TestAccSweepers(t *testing.T) {
	account := emulatedAccount(t)
	const leaked = sweepPrefix + "leaked"
	sweepLeaves := func(words string, want []string) string {
		t.Helper()
		out, err := runTestBinary(t, account, sweepFlag+" "+words)
		if diff := cmp.Diff(want, listAccount(t, account)); err != nil || diff != "" {
			t.Errorf("sweep with %q: %v; remaining resources (-want +got):\n%s\n%s", words, err, diff, out)
		}
		return out
	}
	untagged := &cloudwatchlogs.CreateLogGroupInput{LogGroupName: new(leaked + "-untagged")}
	if _, err := account.Clients.Logs.CreateLogGroup(t.Context(), untagged); err != nil {
		t.Fatal(err)
	}
	withEveryType(t, account, "not-"+leaked, false, func() {
		others := listAccount(t, account)
		withEveryType(t, account, leaked, true, func() {
			if _, err := account.Clients.S3.PutObject(t.Context(), &s3.PutObjectInput{Bucket: new(leaked), Key: new("file")}); err != nil {
				t.Fatal(err)
			}
			all := listAccount(t, account)
			if out := sweepLeaves("-sweep-dry-run", all); !strings.Contains(out, "would delete estate_iam_role "+leaked) {
				t.Errorf("the dry run does not list the role:\n%s", out)
			}
			sweepLeaves("ESTATE_SWEEP_AGE=24h", all)
			sweepLeaves("ESTATE_SWEEP_PREFIX="+sweepPrefix+"another", all)
			sweepLeaves("", others)
		})
	})
}

// withEveryType calls f while an estate with one resource of each type exists. swept is whether f deletes them.
func withEveryType(t *testing.T, account *sandbox.Account, estate string, swept bool, f func()) {
	var endpoints, blocks string
	for _, service := range []string{"ec2", "iam", "logs", "route53", "s3", "s3control", "sts"} {
		endpoints += fmt.Sprintf("%s = %q\n", service, account.URL)
	}
	for _, r := range testAccResources {
		stage := r.updated
		if r == testAccRouteTable { // its inline route would remove that of estate_route
			stage = r.created
		}
		blocks += r.block(stage)
	}
	resource.Test(t, resource.TestCase{
		ProtoV6ProviderFactories: testAccProtoV6ProviderFactories,
		Steps: []resource.TestStep{{
			Config:             testAccProviderConfig(estate, "endpoints {\n"+endpoints+"}") + blocks,
			Check:              func(*terraform.State) error { f(); return nil },
			ExpectNonEmptyPlan: swept,
		}},
	})
}

func listAccount(t *testing.T, account *sandbox.Account) (all []string) {
	t.Helper()
	for _, kind := range testAccResources {
		found, err := account.Clients.List(t.Context(), kind.typeName)
		if err != nil {
			t.Fatal(err)
		}
		for _, r := range found {
			all = append(all, r.String())
		}
	}
	slices.Sort(all)
	return all
}
