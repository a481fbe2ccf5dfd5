package acceptance

import (
	"maps"
	"net/http"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/testing/faultproxy"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/sandbox"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/tier"
)

const deniedEstate = `
resource "aws_vpc" "main" {
  cidr_block = "10.0.0.0/16"
}

resource "aws_subnet" "denied" {
  vpc_id     = aws_vpc.main.id
  cidr_block = "10.0.0.0/24"
}

resource "aws_s3_bucket" "denied" {
  bucket_prefix = "denied-"
}

resource "aws_secretsmanager_secret" "app" {
  name = "app/notfound"
}

resource "aws_secretsmanager_secret_version" "app" {
  secret_id                = aws_secretsmanager_secret.app.id
  secret_string_wo         = "kept out of the state"
  secret_string_wo_version = 1
}
`

// hashicorp/aws reports the denied bucket as absent. A refresh of the secret's version does not read the secret.
func TestRebuildLosesOnlyWhatIsDenied(t *testing.T) {
	withWrapped(t, deniedEstate, func(t *testing.T, w *Workspace) {
		w.Apply(t.Context()).Must(t)
		lost := ids(t, w)
		denial := w.Proxy.On(faultproxy.Action("s3:HeadBucket"), faultproxy.Deny())
		w.Destroy(t.Context(), "-target=aws_s3_bucket.denied").MustFail(t, "stays in the state")
		denial.Remove()
		must(t, w.ForgetState())
		w.Proxy.On(faultproxy.Action("secretsmanager:ListSecretVersionIds"),
			faultproxy.Answer(http.StatusBadRequest, "ExpiredTokenException", "The security token is expired"))
		if r := runRebuild(t, w).MustFail(t, "ExpiredToken"); r.Exit < 2 {
			t.Errorf("with expired credentials, recover exited with %d", r.Exit)
		}
		w.Proxy.ClearRules()
		w.Proxy.On(faultproxy.Action("ec2:DescribeSubnets", "s3:HeadBucket", "secretsmanager:GetSecretValue"), faultproxy.Deny())
		mustHaveCauses(t, rebuildAndPush(t, w, 1),
			map[string]string{"aws_subnet.denied": "missing unreadable", "aws_s3_bucket.denied": "missing unreadable"})
		if got := ids(t, w)["aws_secretsmanager_secret_version.app"]; got != lost["aws_secretsmanager_secret_version.app"] {
			t.Errorf("the version of the secret is %q", got)
		}
		w.Plan(t.Context()).MustFail(t, "Existing aws_subnet cannot be read", "Existing aws_s3_bucket cannot be read")
	})
}

func TestAssociationWithAnotherAccountsZone(t *testing.T) {
	tier.Needs(t, tier.CI)
	const ours = `
resource "aws_vpc" "main" {
  cidr_block = "10.0.0.0/16"
}

resource "aws_route53_zone_association" "main" {
  zone_id = aws_route53_zone.shared.id
  vpc_id  = aws_vpc.main.id
}
`
	const theirs = `
resource "aws_vpc" "hub" {
  cidr_block = "10.1.0.0/16"
}

resource "aws_route53_zone" "shared" {
  name = "shared.example"
  vpc {
    vpc_id = aws_vpc.hub.id
  }
}
`
	withWrapped(t, ours+theirs, func(t *testing.T, w *Workspace) {
		w.Apply(t.Context()).Must(t)
		zone := ids(t, w)["aws_route53_zone.shared"]
		must(t, w.Write("main.tf", strings.Replace(ours, "aws_route53_zone.shared.id", `"`+zone+`"`, 1)))
		must(t, w.ForgetState())
		zoneRead := faultproxy.Action("route53:GetHostedZone")
		w.Proxy.On(zoneRead, faultproxy.Deny())
		w.Proxy.On(faultproxy.Not(zoneRead), faultproxy.Edit(func(body []byte) []byte {
			return regexp.MustCompile(`<OwningAccount>\d+`).ReplaceAll(body, []byte("<OwningAccount>999999999999"))
		}))
		w.Plan(t.Context()).Must(t).MustSay(t, "Existing aws_route53_zone_association will be adopted")
		rebuildAndPush(t, w, 0)
		w.Plan(t.Context()).MustBeEmpty(t)
	})
}

const globalEstate = `
resource "aws_route53_zone" "main" {
  name = "shop.example"
}

resource "aws_cloudfront_distribution" "site" {
  enabled             = true
  wait_for_deployment = false
  origin {
    origin_id   = "site"
    domain_name = "site.s3.amazonaws.com"
  }
  default_cache_behavior {
    target_origin_id       = "site"
    allowed_methods        = ["GET", "HEAD"]
    cached_methods         = ["GET", "HEAD"]
    viewer_protocol_policy = "redirect-to-https"
    cache_policy_id        = "658327ea-f89d-4fab-a63d-7e88639e58f6"
  }
  restrictions {
    geo_restriction {
      restriction_type = "none"
    }
  }
  viewer_certificate {
    cloudfront_default_certificate = true
  }
}
`

// The denials are those of AWS's example of a policy that restricts regions, which exempts the global services.
func TestRecoveryUnderAPolicyThatRestrictsRegions(t *testing.T) {
	tier.Needs(t, tier.CI)
	withWrapped(t, globalEstate, func(t *testing.T, w *Workspace) {
		w.Apply(t.Context()).Must(t)
		lost := ids(t, w)
		w.Proxy.On(faultproxy.And(
			func(c faultproxy.Call) bool { return c.Region != sandbox.Region },
			func(c faultproxy.Call) bool {
				return !slices.Contains([]string{"cloudfront", "iam", "route53", "sts"}, c.Service)
			},
		), faultproxy.Deny())
		readOnly(t, w, 0, "terraform-provider-estate drill")
		must(t, w.ForgetState())
		readOnly(t, w, 0, "terraform-provider-estate recover").MustSay(t, slices.Collect(maps.Values(lost))...)
		readOnly(t, w, 0, "terraform-provider-estate import").MustSay(t, slices.Collect(maps.Values(lost))...)
		rebuildAndPush(t, w, 0, "-orphans")
		if got := ids(t, w); !maps.Equal(got, lost) {
			t.Errorf("recovered %v, want %v", got, lost)
		}
		readOnly(t, w, 1, "terraform-provider-estate drill -ignore-tags").MustSay(t, "1 found, 1 needs a decision")
	})
}
