package awstypes

import (
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/aws/aws-sdk-go-v2/aws/arn"
)

func TestRowsAreSorted(t *testing.T) {
	names := regexp.MustCompile(`(?m)^aws_\w+`).FindAllString(typesYAML, -1)
	for i, name := range names[1:] {
		if name < names[i] {
			t.Errorf("%s belongs before %s", name, names[i])
		}
	}
}

func TestRowsAreConsistent(t *testing.T) {
	invalid := func(value string, valid ...string) bool { return value != "" && !slices.Contains(valid, value) }
	for r := range All() {
		inEC2 := len(r.ARNs) > 0 && r.ARNs[0].Service() == "ec2"
		for problem, found := range map[string]bool{
			"invalid create":        invalid(r.Create, CreateNew, CreateIdempotent, CreateHarmless),
			"invalid listing":       invalid(r.Listing, ListAutoScaling, ListInstanceProfiles, ListPolicies, ListPrincipals),
			"invalid tag_update":    invalid(r.TagUpdate, Plain, DirectOnly, CreateOnly, Replaces, Shared),
			"invalid list_resource": invalid(r.ListResource, Complete, Partial),
			"invalid tags_need":     invalid(r.TagsNeed, NeedARN, NeedLongARN),

			"an alias has no other column":    r.AliasOf != "" && !reflect.DeepEqual(r, Type{Name: r.Name, AliasOf: r.AliasOf}),
			"same_arn_as leads to no arn":     r.SameARNAs != "" && Of(r.SameARNAs).ARNs == nil,
			"an EC2 arn goes with id_prefix":  inEC2 != (r.IDPrefix != ""),
			"both arn and listed_id":          r.ARNs != nil && r.ListedID != "",
			"parent goes with parent_id":      (r.Parent == "") != (r.ParentID == ""),
			"both import_id and state_id":     r.ImportID != "" && r.StateID != "",
			"a new secret is not idempotent":  r.Secret && r.Idempotent(),
			"an object is confidential":       r.S3Object && r.Confidential == "",
			"a secret is listed by name only": r.Confidential != "" && (r.ListResource != "" || r.DataSource != nil && r.DataSource.Names == ""),
			"exclusive is missing":            strings.HasSuffix(r.Name, "_exclusive") && !r.Exclusive,
		} {
			if found {
				t.Errorf("%s: %s", r.Name, problem)
			}
		}
	}
}

func TestEachARNMatchesOneFormat(t *testing.T) {
	for r := range All() {
		for _, f := range r.ARNs {
			resource := Fill(f.Resource(), func(name string) (string, bool) { return name, true })
			a := arn.ARN{Partition: "aws", Service: f.Service(), Region: "eu-west-1", AccountID: "1", Resource: resource}
			ambiguous := slices.ContainsFunc(r.ARNs, func(other *ARN) bool { return other != f && other.Match(a) != nil })
			if ambiguous || !slices.Contains(WithARN(a), r.Name) {
				t.Errorf("%s: not exactly one format matches %s", r.Name, a)
			}
			parts := WithParts(a, func(name string) (string, bool) { return f.Match(a)[name], true })
			if f.Incomplete == "" && Fill(f.ImportID, parts) == "" {
				t.Errorf("%s: %s does not fill %q", r.Name, a, f.ImportID)
			}
		}
	}
}

func TestServiceOf(t *testing.T) {
	for name, want := range map[string]Service{
		"estate_route53_zone":       {Global: "route53"},
		"aws_route53_resolver_rule": {},
		"aws_waf_rule":              {Global: "waf"},
		"aws_wafv2_ip_set":          {},
		"aws_vpc_future_type":       {EC2: true},
		"aws_vpclattice_service":    {},
		"":                          {},
	} {
		if got := ServiceOf(name); got != want {
			t.Errorf("%s: got %+v, want %+v", name, got, want)
		}
	}
}

func BenchmarkParseRows(b *testing.B) {
	for b.Loop() {
		parseRows()
	}
}
