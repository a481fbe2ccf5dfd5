package acceptance

import (
	"fmt"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/tofu-estate/terraform-provider-estate/internal/testing/tier"
)

// mixedEstate has 172 resources.
func mixedEstate(bucket string) string {
	const policy = `jsonencode({ Version = "2012-10-17", Statement = [{ Effect = "Allow", Action = "sts:AssumeRole", %s }] })`
	var text strings.Builder
	block := func(kind string, count int, arguments ...string) {
		if keysOfUntagged["estate_"+kind] == nil {
			arguments = append(arguments, fmt.Sprintf(`tofu_address = "estate_%s.a"`, kind), "tofu_key = count.index")
		}
		fmt.Fprintf(&text, "resource \"estate_%s\" \"a\" {\ncount = %d\n%s\n}\n", kind, count, strings.Join(arguments, "\n"))
	}
	const name, vpc, role = `name = "n${count.index}"`, "vpc_id = estate_vpc.a[0].id", "role = estate_iam_role.a[count.index].name"
	block("vpc", 1, `cidr_block = "10.0.0.0/16"`)
	block("route53_zone", 1, `name = "example.com"`)
	block("eip", 10)
	block("subnet", 20, vpc, `cidr_block = "10.0.${count.index}.0/24"`)
	block("security_group", 20, vpc, name)
	block("s3_bucket", 20, `bucket = "`+bucket+`-${count.index}"`)
	block("cloudwatch_log_group", 20, name)
	block("iam_role", 20, name, "assume_role_policy = "+fmt.Sprintf(policy, `Principal = { Service = "ec2.amazonaws.com" }`))
	block("iam_role_policy", 20, role, name, "policy = "+fmt.Sprintf(policy, `Resource = "*"`))
	block("iam_role_policy_attachment", 20, role, `policy_arn = "arn:aws:iam::aws:policy/ReadOnlyAccess"`)
	block("route53_record", 20, name, "zone_id = estate_route53_zone.a[0].id", `type = "A"`, "ttl = 60", `records = ["192.0.2.1"]`)
	return text.String()
}

// callsSince counts calls by operation, and logs them.
func callsSince(t *testing.T, w *Workspace, mark int) (byOperation map[string]int, total int) {
	t.Helper()
	byOperation = map[string]int{}
	for _, c := range w.Proxy.Since(mark) {
		byOperation[c.Name()]++
		total++
	}
	t.Logf("%d calls: %v", total, byOperation)
	return byOperation, total
}

func TestNativeCallCounts(t *testing.T) {
	tier.Needs(t, tier.All)
	withCLI(t, func(t *testing.T, w *Workspace) {
		start(t, w, "calls", mixedEstate(bucketName("native")))
		w.Apply(t.Context()).Must(t)
		// The usual number is about 650. The limit allows for a run in which no two requests share a call.
		if _, calls := callsSince(t, w, 0); calls > 740 {
			t.Errorf("a first apply makes %d calls", calls)
		}
		mustAgree(t, w, "calls")

		mark := w.Proxy.Mark()
		w.Plan(t.Context()).MustBeEmpty(t)
		refresh, _ := callsSince(t, w, mark)
		if diff := cmp.Diff(map[string]int{
			"sts:GetCallerIdentity": 1,
			"ec2:DescribeVpcs":      1, "ec2:DescribeVpcAttribute": 3, "ec2:DescribeRouteTables": 1, "ec2:DescribeNetworkAcls": 1,
			"ec2:DescribeSubnets": 1, "ec2:DescribeSecurityGroups": 2, "ec2:DescribeAddresses": 1, "ec2:DescribeAddressesAttribute": 1,
			"iam:ListRoles": 1, "iam:GetAccountAuthorizationDetails": 1,
			"logs:DescribeLogGroups": 1, "logs:ListTagsForResource": 20,
			"route53:GetHostedZone": 1, "route53:ListTagsForResource": 1, "route53:ListResourceRecordSets": 1,
			"s3:ListBuckets": 1, "s3:GetBucketTagging": 20, "s3:GetObjectLockConfiguration": 20,
		}, refresh); diff != "" {
			t.Errorf("calls of a refresh (-want +got):\n%s", diff)
		}
	})
}
