package ec2

import (
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/synctest"

	"github.com/hashicorp/terraform-plugin-framework/types"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/provider/engine"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/canned"
)

// concurrently runs do for the names a, b and c at once, and returns the calls.
func concurrently(t *testing.T, answers canned.Answers, do func(t *testing.T, s *awsclient.Session, name string)) (calls []string) {
	synctest.Test(t, func(t *testing.T) {
		s, server := canned.New(t, answers)
		var all sync.WaitGroup
		for _, name := range []string{"a", "b", "c"} {
			all.Go(func() { do(t, s, name) })
		}
		all.Wait()
		calls = server.Calls()
	})
	return calls
}

func TestNewResourcesAreReadInOneCall(t *testing.T) {
	item := func(id string) string {
		return "<item><subnetId>" + id + "</subnetId><tagSet><item><key>tofu-estate</key><value>prod</value></item>" +
			"<item><key>tofu-address</key><value>" + id[:1] + "</value></item></tagSet></item>"
	}
	answers := canned.Answers{"DescribeSubnets": {"<subnetSet>" + item("a1") + item("b1") + item("b2") + "</subnetSet>"}}
	calls := concurrently(t, answers, func(t *testing.T, s *awsclient.Session, name string) {
		got, filter := "", markers.Filter{Estates: []string{"prod"}, Address: name}
		err := awsclient.Each(subnetReader.list(t.Context(), s, filter), func(l engine.Live[subnet]) { got += l.Key[0] })
		if want := map[string]string{"a": "a1", "b": "b1b2"}[name]; got != want || err != nil {
			t.Errorf("%s: got %q, %v, want %q", name, got, err, want)
		}
	})
	if !strings.HasSuffix(calls[0], "=prod Filter.2.Name=tag:tofu-address Filter.2.Value.1=a Filter.2.Value.2=b Filter.2.Value.3=c") {
		t.Errorf("calls %q", calls)
	}
}

func TestEstateIsListedInPages(t *testing.T) {
	s, server := canned.New(t, canned.Answers{"DescribeSubnets": {"<nextToken>n</nextToken>", ""}})
	if _, err := awsclient.All(subnetReader.list(t.Context(), s, markers.Filter{Estates: []string{"prod"}})); err != nil {
		t.Fatal(err)
	}
	const first = "DescribeSubnets Filter.1.Name=tag:tofu-estate Filter.1.Value.1=prod MaxResults=1000"
	server.Want(first, first+" NextToken=n")
}

func TestPendingTagsAreRemovedTogether(t *testing.T) {
	for _, responses := range [][]string{{""}, {"!InvalidGroup.NotFound one is too new", "", "", ""}} {
		calls := concurrently(t, canned.Answers{"DeleteTags": responses}, func(t *testing.T, s *awsclient.Session, name string) {
			if err := Tags.Write(t.Context(), s, engine.Key{name}, nil, []string{markers.PendingKey}); err != nil {
				t.Error(err)
			}
		})
		if len(calls) != len(responses) || !strings.Contains(calls[0], "ResourceId.3=") {
			t.Errorf("calls %q", calls)
		}
	}
}

// Group a shows only its IPv4 rule, b shows both, and c none yet.
func TestIPv6RuleIsSkippedOnlyWithoutIPv6(t *testing.T) {
	for vpc, want := range map[string]string{
		"<vpcSet><item/></vpcSet>": "bc",
		"<vpcSet><item><ipv6CidrBlockAssociationSet><item/></ipv6CidrBlockAssociationSet></item></vpcSet>": "abc",
		"!UnauthorizedOperation no": "abc",
	} {
		calls := concurrently(t, canned.Answers{
			"DescribeSecurityGroupRules": {ruleSet(rule("1", "a", "true", toEveryIPv4), rule("2", "b", "true", toEveryIPv4), rule("3", "b", "true", toEveryIPv6))},
			"DescribeVpcs":               {vpc},
			"RevokeSecurityGroupEgress":  make([]string, 6),
		}, func(t *testing.T, s *awsclient.Session, name string) {
			if err := revokeDefaultEgress(t.Context(), s, engine.Key{name}, &securityGroup{VpcID: types.StringValue("vpc-1")}); err != nil {
				t.Error(err)
			}
		})
		slices.Sort(calls)
		got := ""
		for _, call := range calls {
			if _, group, _ := strings.Cut(call, "GroupId="); strings.HasSuffix(call, "::/0") {
				got += group[:1]
			}
		}
		if got != want {
			t.Errorf("%s: revoked for %q, want %q", vpc, got, want)
		}
	}
}
