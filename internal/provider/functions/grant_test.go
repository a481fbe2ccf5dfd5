package functions

import (
	"maps"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/hashicorp/terraform-plugin-framework/attr"
	"github.com/hashicorp/terraform-plugin-framework/types"
)

// list is a list of strings as a function takes it.
func list(items ...string) attr.Value {
	values := make([]attr.Value, len(items))
	for i, item := range items {
		values[i] = types.StringValue(item)
	}
	return types.ListValueMust(types.StringType, values)
}

// policyOf calls a function that returns a policy, and fails the test for an error.
func policyOf(t *testing.T, name string, args ...any) string {
	t.Helper()
	out := call(t, name, args...)
	if strings.HasPrefix(out, "error: ") {
		t.Fatal(out)
	}
	return unquote(t, out)
}

const (
	vpcARN    = "arn:aws:ec2:eu-west-1:111122223333:vpc/vpc-1"
	subnetARN = "arn:aws:ec2:eu-west-1:111122223333:subnet/subnet-1"
	groupARN  = "arn:aws:ec2:eu-west-1:111122223333:security-group/sg-1"
	imageARN  = "arn:aws:ec2:eu-west-1::image/ami-1"
	diskARN   = "arn:aws:ec2:eu-west-1:111122223333:volume/vol-1"
	roleARN   = "arn:aws:iam::111122223333:role/path/app"
	keyARN    = "arn:aws:kms:eu-west-1:111122223333:key/1"
	clusterA  = "arn:aws:eks:eu-west-1:111122223333:cluster/a"
)

var (
	ours   = map[string]string{"tofu-estate": "prod", "tofu-address": "estate_vpc.main"}
	theirs = map[string]string{"tofu-estate": "other"}
	plain  = map[string]string{"Name": "x"}
)

// TestGrantReaches evaluates one policy for single resources of calls.
func TestGrantReaches(t *testing.T) {
	policy := policyOf(t, "grant_policy", "prod", list("ec2:DescribeVpcs", "ec2:DeleteVpc", "ec2:CreateVpc", "ec2:CreateSubnet", "ec2:CreateTags",
		"ec2:DeleteTags", "ec2:AuthorizeSecurityGroupIngress", "ec2:ModifySecurityGroupRules", "ec2:GetPasswordData", "ec2:RunInstances",
		"iam:GetRole", "iam:CreateRole", "iam:TagRole", "iam:UntagRole", "iam:PutRolePolicy", "logs:CreateLogGroup", "kms:CreateKey",
		"kms:DeleteAlias", "eks:CreateNodegroup", "eks:DescribeCluster", "rds:CreateDBInstance", "route53:GetHostedZone", "s3:GetBucketTagging"))
	creation := map[string]string{"ec2:CreateAction": "CreateVpc"}
	strange := map[string]string{"ec2:CreateAction": "CreateVolume"}
	for _, c := range []struct {
		name  string
		may   bool
		asked authRequest
	}{
		{"what the list does not name", false, authRequest{action: "ec2:DeleteSubnet", resource: subnetARN, has: ours}},

		{"see another's", true, authRequest{action: "ec2:DescribeVpcs", resource: "*"}},
		{"read another's contents", false, authRequest{action: "ec2:GetPasswordData", resource: "arn:aws:ec2:eu-west-1:1:instance/i", has: theirs}},

		{"delete ours", true, authRequest{action: "ec2:DeleteVpc", resource: vpcARN, has: ours}},
		{"delete another's", false, authRequest{action: "ec2:DeleteVpc", resource: vpcARN, has: theirs}},

		{"create", true, authRequest{action: "ec2:CreateVpc", resource: vpcARN, gives: ours}},
		{"create for another", false, authRequest{action: "ec2:CreateVpc", resource: vpcARN, gives: theirs}},
		{"create a key without tags", false, authRequest{action: "kms:CreateKey", resource: "*"}},

		{"the new subnet", true, authRequest{action: "ec2:CreateSubnet", resource: subnetARN, gives: ours}},
		{"its VPC", true, authRequest{action: "ec2:CreateSubnet", resource: vpcARN, has: ours}},
		{"another's VPC, asked about with the tags of the call", false, authRequest{action: "ec2:CreateSubnet", resource: vpcARN, has: theirs, gives: ours}},
		{"a node group in another's cluster", false, authRequest{action: "eks:CreateNodegroup", resource: clusterA, has: theirs, gives: ours}},

		{"a node group for another", false, authRequest{action: "eks:CreateNodegroup", resource: clusterA, has: ours, gives: theirs}},
		{"change a rule of another's group", false, authRequest{action: "ec2:ModifySecurityGroupRules", resource: groupARN, has: theirs}},
		{"a rule in another's group", false, authRequest{action: "ec2:AuthorizeSecurityGroupIngress", resource: groupARN, has: theirs, gives: ours}},

		{"start from an image", true, authRequest{action: "ec2:RunInstances", resource: imageARN}},
		{"a default parameter group", true, authRequest{action: "rds:CreateDBInstance", resource: "arn:aws:rds:eu-west-1:1:pg:default.postgres17"}},
		{"another's parameter group", false, authRequest{action: "rds:CreateDBInstance", resource: "arn:aws:rds:eu-west-1:1:pg:x", gives: ours, has: theirs}},
		{"another's key, under its alias", false, authRequest{action: "kms:DeleteAlias", resource: keyARN, has: theirs}},

		{"tag at a create", true, authRequest{action: "ec2:CreateTags", resource: vpcARN, gives: ours, other: creation}},
		{"tag at a create that the list does not name", false, authRequest{action: "ec2:CreateTags", resource: diskARN, gives: ours, other: strange}},
		{"tag ours", true, authRequest{action: "ec2:CreateTags", resource: vpcARN, has: ours, gives: plain}},
		{"give ours away", false, authRequest{action: "ec2:CreateTags", resource: vpcARN, has: ours, gives: theirs}},
		{"give ours away, in capitals", false, authRequest{action: "ec2:CreateTags", resource: vpcARN, has: ours, gives: map[string]string{"Tofu-Estate": "other"}}},
		{"take nobody's", false, authRequest{action: "ec2:CreateTags", resource: vpcARN, has: plain, gives: ours}},
		{"untag another's", false, authRequest{action: "ec2:DeleteTags", resource: vpcARN, has: theirs, keys: []string{"tofu-estate"}}},

		{"tag a new role, whose tags count as its own", true, authRequest{action: "iam:TagRole", resource: roleARN, has: ours, gives: ours}},
	} {
		if got := evaluate(t, policy, c.asked) == "Allow"; got != c.may {
			t.Errorf("%s: allowed is %v", c.name, got)
		}
	}
}

func TestGrantErrors(t *testing.T) {
	for _, c := range []struct {
		estate  string
		actions []string
		want    []string
	}{
		{"Prod", []string{"ec2:CreateVpc"}, []string{"the estate's name"}},
		{"prod", nil, []string{"no action is given"}},
		{"prod", []string{"ec2:*"}, []string{"ec2:*: a wildcard", "name each action"}},
		{"prod", []string{"groundstation:CreateConfig"}, []string{"groundstation:CreateConfig: the provider does not know", "policy of your own"}},
		{"prod", []string{"ec2:CreateTransitGateway"}, []string{"ec2:CreateTransitGateway is not known", "list_amazonec2.html", "policy of your own"}},
		{"prod", []string{"route53:CreateHostedZone"}, []string{"route53:CreateHostedZone: Route 53 lets no policy look at tags", "arn:aws:route53:::hostedzone/ID"}},
		{"prod", []string{"iam:PassRole", "ec2:DescribeVpcs", "ec2:*"}, []string{"iam:PassRole: ", "ec2:*: "}},
	} {
		got := call(t, "grant_policy", c.estate, list(c.actions...))
		for _, want := range c.want {
			if !strings.HasPrefix(got, "error: ") || !strings.Contains(got, want) {
				t.Errorf("%s %v: %q is not in %s", c.estate, c.actions, want, got)
			}
		}
		if strings.Contains(got, "ec2:DescribeVpcs") {
			t.Errorf("a good action is complained of: %s", got)
		}
	}
}

// TestGrantSize checks that all changes of EC2 and IAM fit in the 6144 characters of a managed policy.
func TestGrantSize(t *testing.T) {
	changes := slices.Concat(actions("ec2", services()["ec2"].Owned), actions("iam", services()["iam"].Owned))
	policyOf(t, "grant_policy", "prod", list(changes...))
	more := slices.Concat(changes, actions("rds", services()["rds"].Owned), actions("lambda", services()["lambda"].Owned),
		actions("dynamodb", services()["dynamodb"].Owned))
	if got := call(t, "grant_policy", "prod", list(more...)); !strings.HasSuffix(got, "a managed policy may have 6144; give the actions to several policies") {
		t.Error(got)
	}
}

// TestGrantTable checks that each entry of the table is reachable, and that the guide names its service.
func TestGrantTable(t *testing.T) {
	guide, err := os.ReadFile("../../../templates/guides/permissions.md.tmpl")
	if err != nil {
		t.Fatal(err)
	}
	for name, s := range services() {
		if !strings.Contains(string(guide), "`"+name+"`") {
			t.Errorf("%s: the guide does not name it", name)
		}
		for as, verbs := range map[string][]string{
			"Own": strings.Fields(s.Owned), "Create": slices.Collect(maps.Keys(s.Makes)), "Read": strings.Fields(strings.ReplaceAll(s.Reads, "*", "Anything")),
		} {
			for _, verb := range verbs {
				if a, err := lookUp(name + ":" + verb); err != nil || a.as != as {
					t.Errorf("%s:%s is granted as %s, not %s: %v", name, verb, a.as, as, err)
				}
			}
		}
		for verb, m := range s.Makes {
			if m.Inside && m.In || m.With != "" && !m.In || !m.Inside && !m.Anywhere && m.New == "" && m.With == "" {
				t.Errorf("%s:%s is asked about in no way, or in two", name, verb)
			}
		}
	}
}
