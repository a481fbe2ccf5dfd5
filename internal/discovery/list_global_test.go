package discovery

import (
	"maps"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/canned"
)

const (
	zoneARN         = "arn:aws:route53:::hostedzone/Z1"
	distributionARN = "arn:aws:cloudfront::" + canned.Account + ":distribution/E1"
	estateTag       = "<Tag><Key>tofu-estate</Key><Value>prod</Value></Tag>"
	zoneTags        = "<R><ResourceTagSets><ResourceTagSet><ResourceId>Z1</ResourceId><Tags>" + estateTag +
		"</Tags></ResourceTagSet></ResourceTagSets></R>"
	distributionTags = "<Tags><Items>" + estateTag + "</Items></Tags>"
)

// restrictedAccount is denied the tagging API, as in a region that a service control policy does not allow.
func restrictedAccount(t *testing.T, answers canned.Answers) *Account {
	t.Helper()
	answers["GetResources"] = []string{canned.RegionDenied}
	s, _ := canned.New(t, answers)
	return New(func() (*awsclient.Session, error) { return s, nil }, []string{"prod"})
}

func TestGlobalTagsAreReadInARestrictedRegion(t *testing.T) {
	const jsonTags = `[{"Key":"tofu-estate","Value":"prod"}]`
	for _, c := range []struct{ typeName, name, action, body string }{
		{"aws_route53_zone", zoneARN, "ListTagsForResources", zoneTags},
		{"aws_cloudfront_distribution", distributionARN, "ListTagsForResource", distributionTags},
		{"aws_budgets_budget", "arn:aws:budgets::1:budget/b", "ListTagsForResource", `{"ResourceTags":` + jsonTags + `}`},
		{"aws_shield_protection", "arn:aws:shield::1:protection/p", "ListTagsForResource", `{"Tags":` + jsonTags + `}`},
		{"aws_globalaccelerator_accelerator", "arn:aws:globalaccelerator::1:accelerator/a", "ListTagsForResource", `{"Tags":` + jsonTags + `}`},
	} {
		got, err := restrictedAccount(t, canned.Answers{c.action: {c.body}}).ReadTags(t.Context(), c.typeName, "", []string{c.name})
		if err != nil || !maps.Equal(got[c.name], map[string]string{"tofu-estate": "prod"}) {
			t.Errorf("%s: %v, %v", c.typeName, got, err)
		}
		denied := restrictedAccount(t, canned.Answers{c.action: {"!403 AccessDenied no"}})
		if got, err := denied.ReadTags(t.Context(), c.typeName, "", []string{c.name}); !awsclient.IsDenied(err) {
			t.Errorf("%s, denied by its service too: %v, %v", c.typeName, got, err)
		}
	}
	queue := []string{canned.ARN("sqs", "q")}
	if got, err := restrictedAccount(t, canned.Answers{}).ReadTags(t.Context(), "aws_sqs_queue", "", queue); !awsclient.IsDenied(err) {
		t.Errorf("a regional resource: %v, %v", got, err)
	}
}

func TestGlobalTypesAreListedInARestrictedRegion(t *testing.T) {
	const deleted = "!404 NoSuchHostedZone deleted since the listing"
	a := restrictedAccount(t, canned.Answers{
		"ListHostedZones": {"<R><HostedZones><HostedZone><Id>/hostedzone/Z1</Id></HostedZone>" +
			"<HostedZone><Id>/hostedzone/Z2</Id></HostedZone></HostedZones></R>"},
		"ListTagsForResources": {deleted, zoneTags, deleted},
		"ListDistributions": {"<DistributionList><Items><DistributionSummary><Id>E1</Id><ARN>" + distributionARN +
			"</ARN></DistributionSummary></Items></DistributionList>"},
		"ListTagsForResource": {distributionTags},
		"ListHealthChecks":    {"!403 AccessDenied no"},
	})
	for typeName, want := range map[string]string{"aws_route53_zone": zoneARN, "aws_cloudfront_distribution": distributionARN} {
		if got, err := a.List(t.Context(), typeName, ""); err != nil || len(got.Tags) != 1 || got.Tags[want] == nil || !got.Complete {
			t.Errorf("%s: %v, %v", typeName, got.Tags, err)
		}
	}
	for _, typeName := range []string{"aws_route53_health_check", "aws_waf_web_acl"} {
		if got, err := a.List(t.Context(), typeName, ""); !awsclient.IsDenied(err) {
			t.Errorf("%s: %v, %v", typeName, got.Tags, err)
		}
	}
}
