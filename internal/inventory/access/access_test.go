package access

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/aws/arn"
	"github.com/zclconf/go-cty/cty"
	"github.com/zclconf/go-cty/cty/function"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/inventory"
	"github.com/tofu-estate/terraform-provider-estate/internal/inventory/providerconfig"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration"
)

// fixture is a configuration whose sessions make no calls. The account of a session is that of its role, or the name of its
// profile, or else environment. The account "denied" cannot be opened.
type fixture struct {
	*Accounts
	t           *testing.T
	environment string
	opened      int
	warnings    []string
}

func (*fixture) Progress(string, int) (step func(int), end func()) { return func(int) {}, func() {} }
func (*fixture) Print(string, ...any)                              {}
func (f *fixture) Warn(summary, detail string)                     { f.warnings = append(f.warnings, summary+": "+detail) }

func (f *fixture) open(_ context.Context, c awsclient.Config) (*awsclient.Session, error) {
	f.opened++
	account := cmp.Or(c.Profile, f.environment)
	for _, role := range c.AssumeRole {
		a, _ := arn.Parse(role.RoleARN)
		if account = a.AccountID; a.Resource == "role/denied" {
			account = "denied"
		}
	}
	if account == "denied" {
		return nil, &awsclient.ConfigError{Summary: "Role cannot be assumed", Cause: "It is denied.", Next: "Allow it."}
	}
	return awsclient.New(aws.Config{}, account, cmp.Or(c.Region, "eu-west-1")), nil
}

// load takes pairs of a file name and its text.
func load(t *testing.T, files ...string) *fixture {
	t.Helper()
	dir := t.TempDir()
	for pair := range slices.Chunk(files, 2) {
		path := filepath.Join(dir, pair[0])
		if err := errors.Join(os.MkdirAll(filepath.Dir(path), 0o700), os.WriteFile(path, []byte(pair[1]), 0o600)); err != nil {
			t.Fatal(err)
		}
	}
	noFunctions := func(*configuration.Tree) map[string]function.Function { return nil }
	settings, warnings, err := providerconfig.Load(dir, configuration.LoadOptions{}, noFunctions)
	if err != nil || len(warnings) > 0 {
		t.Fatal(err, warnings)
	}
	f := &fixture{t: t, environment: "env"}
	f.Accounts = New(Options{Settings: settings, Open: f.open, UI: f})
	return f
}

// state returns resources from words of the form ADDRESS,ACCOUNT,PROVIDER. PROVIDER follows the source in the state's name.
func (f *fixture) state(words ...string) (all []inventory.StateResource) {
	f.t.Helper()
	for _, word := range words {
		parts := append(strings.Split(word, ","), "", "")
		address, err := markers.Parse(parts[0])
		if err != nil {
			f.t.Fatal(err)
		}
		res := inventory.StateResource{Address: address, ARN: arn.ARN{AccountID: parts[1]}, Taggable: true}
		if module, alias, ok := strings.Cut(parts[2], "aws"); ok {
			res.ProviderConfig = module + `provider["example.com/hashicorp/aws"]` + alias
		}
		all = append(all, res)
	}
	if err := f.Settings.Apply(f.t.Context(), f, all); err != nil {
		f.t.Fatal(err)
	}
	return all
}

// assign returns the account and region, or the error, of each resource.
func (f *fixture) assign(words ...string) string {
	all := f.state(words...)
	if _, err := f.Assign(f.t.Context(), all); err != nil {
		return err.Error()
	}
	var out []string
	for _, res := range all {
		if s := res.Access.Session; s != nil {
			out = append(out, s.Account+"/"+s.Region)
		} else {
			out = append(out, res.Access.Err.Error())
		}
	}
	return strings.Join(out, " ")
}

func withRole(alias, role string) string {
	if alias != "" {
		alias = fmt.Sprintf("alias = %q\n", alias)
	}
	return fmt.Sprintf("provider \"aws\" {\n%sassume_role { role_arn = \"arn:aws:iam::%s\" }\n}\n", alias, role)
}

func TestResourcesGetTheSessionOfTheirBlock(t *testing.T) {
	f := load(t, "main.tf", withRole("", "a:role/x")+`
locals { accounts = { one = "c", two = "d" } }
provider "aws" {
  alias   = "west"
  profile = "b"
  region  = "us-west-2"
}
provider "aws" {
  alias    = "by"
  for_each = local.accounts
  dynamic "assume_role" {
    for_each = ["hub", each.value]
    content { role_arn = "arn:aws:iam::${assume_role.value}:role/x" }
  }
  default_tags { tags = { At = timestamp() } }
}
resource "aws_vpc" "default" {}
resource "aws_vpc" "west" { provider = aws.west }
resource "aws_vpc" "by" {
  for_each = local.accounts
  provider = aws.by[each.key]
}
resource "aws_vpc" "json" { provider = aws.json }
module "m" {
  source    = "./m"
  providers = { aws.proxy = aws.west }
}
`, "more.tf.json", `{"provider": {"aws": {"alias": "json", "assume_role": {"role_arn": "arn:aws:iam::${local.accounts.one}:role/y"}}}}`,
		"m/main.tf", withRole("own", "e:role/x")+`
provider "aws" { alias = "proxy" }
resource "aws_vpc" "own" { provider = aws.own }
resource "aws_vpc" "proxy" { provider = aws.proxy }
`)
	for resource, want := range map[string]string{
		"aws_vpc.default":        "a/eu-west-1",
		"aws_vpc.west":           "b/us-west-2",
		`aws_vpc.by["two"]`:      "d/eu-west-1",
		"aws_vpc.json":           "c/eu-west-1",
		"module.m.aws_vpc.own":   "e/eu-west-1",
		"module.m.aws_vpc.proxy": "b/us-west-2",
		// The state says where a resource is, also if its block is gone or has been given another provider.
		"aws_vpc.removed,,aws.west":                  "b/us-west-2",
		"aws_vpc.default,,aws.west":                  "b/us-west-2",
		`aws_vpc.by["three"],,aws.by["one"]`:         "c/eu-west-1",
		"module.m.aws_vpc.removed,,module.m.aws.own": "e/eu-west-1",
		"aws_vpc.removed,,aws.removed":               "env/eu-west-1",
	} {
		if got := f.assign(resource); got != want || len(f.warnings) > 0 {
			t.Errorf("%s has %s, want %s; warnings: %q", resource, got, want, f.warnings)
		}
	}
}

func TestEnvironmentStandsInOnlyForItsOwnAccount(t *testing.T) {
	const unset = "variable \"profile\" {}\nprovider \"aws\" { profile = var.profile }\n"
	const denied = "Role cannot be assumed"
	for name, c := range map[string]struct{ block, owner, want, warning string }{
		"the block reaches the resources":    {withRole("", "a:role/x"), "a", "a/", ""},
		"the block is another deployment's":  {withRole("", "a:role/x"), "env", "env/", ""},
		"neither reaches the resources":      {withRole("", "a:role/x"), "b", "a/", ""},
		"denied, in its account":             {withRole("", "env:role/denied"), "env", "env/", ""},
		"denied, in another account":         {withRole("", "a:role/denied"), "a", denied, ""},
		"denied, the role names its account": {withRole("", "env:role/denied"), "", "env/", ""},
		"denied, the role names another":     {withRole("", "a:role/denied"), "", denied, ""},
		"unset, in its account":              {unset, "env", "env/", ""},
		"unset, in another account":          {unset, "a", "These variables are not set: profile", ""},
		"unset, no account is known":         {unset, "", "env/", "of the account env, are used instead"},
		"not allowed":                        {"provider \"aws\" {\nprofile = \"denied\"\nallowed_account_ids = [\"a\"]\n}\n", "", denied, ""},
		"forbidden":                          {"provider \"aws\" {\nprofile = \"denied\"\nforbidden_account_ids = [\"env\"]\n}\n", "", denied, ""},
	} {
		t.Run(name, func(t *testing.T) {
			f := load(t, "main.tf", c.block+`resource "aws_vpc" "a" {}`)
			got, warnings := f.assign("aws_vpc.a,"+c.owner), strings.Join(f.warnings, "\n")
			if !strings.Contains(got, c.want) || !strings.Contains(warnings, c.warning) || (warnings == "") != (c.warning == "") {
				t.Errorf("got %q with the warnings %q, want %q and %q", got, warnings, c.want, c.warning)
			}
		})
	}
}

func TestOneFailedBlockCostsOnlyItsResources(t *testing.T) {
	f := load(t, "main.tf", withRole("", "a:role/x")+withRole("b", "b:role/denied"))
	resources := []string{"aws_vpc.a,a,aws", "aws_vpc.b,b,aws.b"}
	if got := f.assign(resources...); got != "a/eu-west-1 provider aws.b: Role cannot be assumed" || len(f.warnings) != 1 {
		t.Errorf("got %q, with the warnings %q", got, f.warnings)
	}
	f.AllOrNothing = true
	if got := f.assign(resources...); !strings.Contains(got, "The resources of provider aws.b cannot be reached") {
		t.Errorf("got %q", got)
	}
}

func TestCLIEvaluatesOnlyWhatNeedsAPlan(t *testing.T) {
	f := load(t, "main.tf", withRole("", "a:role/x")+withRole("read", "${data.aws_ssm_parameter.p.value}:role/x")+
		withRole("new", "${aws_organizations_account.a.id}:role/x")+`
data "aws_ssm_parameter" "p" {}
resource "aws_organizations_account" "a" {}`)
	var asked []string
	f.Evaluate = func(_ context.Context, b providerconfig.Block) (providerconfig.Block, error) {
		if asked = append(asked, b.StateName()); b.Name == "aws.new" {
			return b, nil
		}
		role := cty.ObjectVal(map[string]cty.Value{"role_arn": cty.StringVal("arn:aws:iam::b:role/x")})
		return b.Evaluated(cty.ObjectVal(map[string]cty.Value{"assume_role": cty.TupleVal([]cty.Value{role}), "default_tags": cty.DynamicVal})), nil
	}
	got := f.assign("aws_vpc.a,a,aws", "aws_vpc.b,b,aws.read", "aws_vpc.c,c,aws.new")
	if got != "a/eu-west-1 b/eu-west-1 provider aws.new: "+UnevaluatedSummary ||
		!slices.Equal(asked, []string{`provider["hashicorp/aws"].read`, `provider["hashicorp/aws"].new`}) {
		t.Errorf("got %q after asking for %q", got, asked)
	}
}

func TestAreasOfAConfiguration(t *testing.T) {
	inRegion := func(alias, profile, region string) string {
		return fmt.Sprintf("provider \"aws\" {\nalias = %q\nprofile = %q\nregion = %q\n}\n", alias, profile, region)
	}
	f := load(t, "main.tf", inRegion("east", "a", "us-east-1")+inRegion("west", "a", "us-west-2")+inRegion("emptied", "b", "eu-west-2")+
		inRegion("reader", "c", "us-east-1")+`
resource "aws_vpc" "east" { provider = aws.east }
resource "aws_vpc" "west" { provider = aws.west }
resource "aws_vpc" "own" {
  provider = aws.west
  region   = "eu-north-1"
}
data "aws_vpc" "shared" { provider = aws.reader }`)
	all := f.state("aws_vpc.east", "aws_vpc.west", "aws_vpc.own")
	main, err := f.Assign(t.Context(), all)
	const want = "[account a (eu-north-1, us-east-1, us-west-2) account b (eu-west-2)]"
	if got := fmt.Sprint(f.DeclaredAreas(t.Context(), main, all)); got != want || err != nil || f.opened != 2 {
		t.Errorf("got %s and %v with %d sessions, want %s", got, err, f.opened, want)
	}
	f.Regions = []string{"sa-east-1"}
	if got := fmt.Sprint(f.DeclaredAreas(t.Context(), main, all)); got != "[account a (sa-east-1) account b (sa-east-1)]" {
		t.Errorf("with -region: %s", got)
	}
}

func TestEstateFromVariablesNeedsTheRightAccounts(t *testing.T) {
	for owner, stops := range map[string]bool{"staging": false, "prod": true, "env": true} {
		f := load(t, "main.tf", withRole("", "staging:role/x")+withRole("dns", "dns:role/x"))
		f.RelyOnVariables = true
		if got := f.assign("aws_vpc.a,"+owner+",aws", "aws_route53_zone.z,,aws.dns"); strings.Contains(got, "Wrong AWS account") != stops {
			t.Errorf("with resources in %s: %s", owner, got)
		}
	}
}
