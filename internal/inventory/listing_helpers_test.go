package inventory

import (
	"encoding/json"
	"io"
	"net/http"
	"strings"
	"testing"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/aws/arn"
	awsmiddleware "github.com/aws/aws-sdk-go-v2/aws/middleware"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tagging"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/discovery"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/canned"
)

// taggedAccount responds in process. It lists its tags in the session's region, and reports no resource as deleted.
type taggedAccount struct {
	t    *testing.T
	tags tagsByARN
	// responses are those of package canned, by region and operation, such as "eu-west-1 DescribeTable".
	responses map[string]string
}

func (a taggedAccount) Do(r *http.Request) (*http.Response, error) {
	region, operation := awsmiddleware.GetRegion(r.Context()), awsmiddleware.GetOperationName(r.Context())
	body := a.responses[region+" "+operation]
	switch {
	case operation == "GetResources" && region == canned.Region:
		body = a.taggingResponse()
	case operation == "DescribeTags" && region == canned.Region:
		body = a.ec2Response()
	case operation == "DescribeLogGroups":
		body = a.logGroups()
	case operation == "GetFunction":
		return &http.Response{StatusCode: http.StatusOK, Body: io.NopCloser(strings.NewReader("{}"))}, nil
	}
	_, api := canned.New(a.t, canned.Answers{operation: {body}})
	return api.Do(r)
}

func (a taggedAccount) taggingResponse() string {
	var list []map[string]any
	for name, tags := range a.tags {
		var pairs []map[string]string
		for key, value := range tags {
			pairs = append(pairs, map[string]string{"Key": key, "Value": value})
		}
		list = append(list, map[string]any{"ResourceARN": name, "Tags": pairs})
	}
	text, _ := json.Marshal(map[string]any{"ResourceTagMappingList": list}) //nolint:errchkjson // strings always encode.
	return string(text)
}

func (a taggedAccount) ec2Response() (items string) {
	for name, tags := range a.tags {
		for key, value := range tags {
			if parsed, _ := arn.Parse(name); parsed.Service == "ec2" {
				items += "<item><resourceId>" + tagging.LastPart(parsed) + "</resourceId><key>" + key + "</key><value>" + value + "</value></item>"
			}
		}
	}
	return "<tagSet>" + items + "</tagSet>"
}

func (a taggedAccount) logGroups() string {
	var groups []string
	for name := range a.tags {
		if _, group, ok := strings.Cut(name, ":log-group:"); ok {
			groups = append(groups, `{"logGroupName":"`+strings.TrimSuffix(group, ":*")+`"}`)
		}
	}
	return `{"logGroups":[` + strings.Join(groups, ",") + `]}`
}

func (a taggedAccount) list(scope Scope) (*awsclient.Session, Listing) {
	s := awsclient.New(aws.Config{HTTPClient: a, Retryer: func() aws.Retryer { return aws.NopRetryer{} }}, account, canned.Region)
	scope.Regions = []string{s.Region}
	return s, List(a.t.Context(), s, scope, func(int) {})
}

// listInOneRegion runs Live, and expects every call to succeed.
func listInOneRegion(t *testing.T, tags tagsByARN, scope Scope) (*awsclient.Session, Listing) {
	t.Helper()
	s, live := taggedAccount{t: t, tags: tags}.list(scope)
	if len(live.Problems) > 0 {
		t.Errorf("listing: %q", live.Problems)
	}
	return s, live
}

// declaredOnly returns what a configuration tells about the resources of a state.
func declaredOnly(inState []StateResource) (out []StateResource) {
	for _, h := range inState {
		out = append(out, StateResource{Address: h.Address, Taggable: true})
	}
	return out
}

func state(t *testing.T, pairs ...string) []StateResource {
	t.Helper()
	return FromState(canned.State(t, pairs...))
}

// importID returns what a recovery without providers finds in a listing for an address, or why it finds nothing.
func importID(t *testing.T, s *awsclient.Session, live Listing, estate, address string) (string, error) {
	t.Helper()
	a, err := markers.Parse(address)
	if err != nil {
		t.Fatal(err)
	}
	home := arn.ARN{Partition: s.Partition, Region: s.Region, AccountID: s.Account}
	resolver := &discovery.Resolver{Source: discovery.NewSnapshot(home, live.Tags, live.Unlisted), Estates: []string{estate}}
	result := resolver.Resolve(t.Context(), discovery.Query{Type: a.Type, Address: a, Config: tfvalue.Object{}})
	if result.Resource == nil {
		return "", result.Reason
	}
	return result.Resource.ImportID, nil
}
