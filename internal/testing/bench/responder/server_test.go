package responder

import (
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"regexp"
	"strings"
	"testing"
	"time"
)

// send makes a call, such as "ec2:DescribeVpcs", with a JSON or form body. It returns the response's body.
func send(s *Server, name, body string) string {
	service, action, _ := strings.Cut(name, ":")
	header := http.Header{"Authorization": {"Credential=key/date/" + region + "/" + service + "/aws4_request"}}
	if json.Valid([]byte(body)) {
		header.Set("X-Amz-Target", action)
	} else {
		header.Set("Content-Type", "application/x-www-form-urlencoded")
		body += "&Action=" + action
	}
	r, w := httptest.NewRequest(http.MethodPost, "/", strings.NewReader(body)), httptest.NewRecorder()
	r.Header = header
	s.ServeHTTP(w, r)
	return w.Body.String()
}

func ec2Filter(n int, name string, values ...string) string {
	form := fmt.Sprintf("&Filter.%d.Name=%s", n, name)
	for i, value := range values {
		form += fmt.Sprintf("&Filter.%d.Value.%d=%s", n, i+1, value)
	}
	return form
}

func TestFiltersAndLimits(t *testing.T) {
	s := New()
	s.AddOthers(2000)
	for _, c := range []struct {
		call, body, text string
		want             int
	}{
		{"ec2:DescribeSubnets", "", "<subnetId>", 400},
		{"ec2:DescribeSubnets", ec2Filter(1, "tag:tofu-estate", "other-1") + ec2Filter(2, "cidr-block", "10.0.1.0/24", "10.0.2.0/24"), "<subnetId>", 2},
		{"ec2:DescribeSubnets", ec2Filter(1, "cidr-block", "10.0.19*"), "<subnetId>", 22},
		{"ec2:DescribeSubnets", ec2Filter(1, "cidr-block", `10.0.19\*`), "<subnetId>", 0},
		{"ec2:DescribeSubnets", ec2Filter(1, "subnet-id", make([]string, 201)...), "FilterLimitExceeded", 1},
		{"ec2:DescribeSubnets", "SubnetId.1=subnet-1", "InvalidSubnetID.NotFound", 1},
		{"ec2:DescribeSubnets", "MaxResults=1001", "InvalidParameterValue", 1},
		{"ec2:DescribeTags", ec2Filter(1, "key", "tofu-estate") + ec2Filter(2, "value", "other-0"), "<key>", 651},
		{"iam:ListRoles", "", "<Tags>", 0},
		{"iam:GetAccountAuthorizationDetails", "MaxItems=7", "<Tags>", 7},
		{"logs:DescribeLogGroups", `{}`, "logGroupName", 50},
		{"logs:DescribeLogGroups", `{"logGroupNamePrefix":"/svc/other-0-80"}`, "logGroupName", 10},
		{"logs:DescribeLogGroups", `{"logGroupIdentifiers":["/svc/other-0-800","missing"]}`, "logGroupName", 1},
		{"tagging:GetResources", `{"ResourceTypeFilters":["ec2:vpc","iam"]}`, "ResourceARN", 2},
	} {
		if body := send(s, c.call, c.body); strings.Count(body, c.text) != c.want {
			t.Errorf("%s %.100s: %s occurs %d times, want %d, in %.300s", c.call, c.body, c.text, strings.Count(body, c.text), c.want, body)
		}
	}
}

func TestPagesListEachResourceOnce(t *testing.T) {
	s := New()
	s.AddOthers(1000)
	seen, token := map[string]bool{}, ""
	for range 4 {
		body := send(s, "ec2:DescribeSubnets", "MaxResults=50&NextToken="+token)
		for _, id := range regexp.MustCompile(`subnet-\w+`).FindAllString(body, -1) {
			seen[id] = true
		}
		_, token, _ = strings.Cut(body, "<nextToken>")
		token, _, _ = strings.Cut(token, "<")
	}
	if len(seen) != 200 || token != "" {
		t.Errorf("four pages have %d subnets and end with the token %q, want 200 and none", len(seen), token)
	}
}

func TestOnlyTheTaggingAPILags(t *testing.T) {
	s, now := New(), time.Now()
	s.now = func() time.Time { return now }
	s.SetConditions(Conditions{Lag: time.Minute})
	const arn = `"arn:aws:logs:eu-west-1:123456789012:log-group:a"`
	check := func(wantListed bool, wantRead string) {
		t.Helper()
		listed := send(s, "tagging:GetResources", `{"TagFilters":[{"Key":"k","Values":["old"]}]}`)
		read := send(s, "logs:ListTagsForResource", `{"resourceArn":`+arn+`}`)
		if strings.Contains(listed, arn) != wantListed || !strings.Contains(read, wantRead) {
			t.Errorf("listed %s and read %s, want %v and %s", listed, read, wantListed, wantRead)
		}
		now = now.Add(time.Minute)
	}
	send(s, "logs:CreateLogGroup", `{"logGroupName":"a","tags":{"k":"old"}}`)
	check(false, "old")
	send(s, "tagging:TagResources", `{"ResourceARNList":[`+arn+`],"Tags":{"k":"new"}}`)
	check(true, "new")
	check(false, "new")
}

func TestThrottling(t *testing.T) {
	s, now := New(), time.Now()
	s.now = func() time.Time { return now }
	s.SetConditions(Conditions{Rate: 0.5})
	var last string
	for range 2 {
		for range 40 {
			last = send(s, "ec2:CreateVpc", "CidrBlock=10.0.0.0/16")
		}
		now = now.Add(2 * time.Second)
	}
	// Half of a burst of 50, and of two seconds at 5 per second.
	if c := s.TakeCounts(); c.Calls["ec2:CreateVpc"] != 30 || c.Throttled["ec2:CreateVpc"] != 50 || s.Size() != 30 {
		t.Errorf("got %+v and %d VPCs, want 30 created and 50 throttled", c, s.Size())
	}
	if !strings.Contains(last, "RequestLimitExceeded") {
		t.Errorf("the last response is %s", last)
	}
}

func TestUnsupportedRequestsAreRecorded(t *testing.T) {
	for call, body := range map[string]string{"ec2:RunInstances": "", "ec2:DescribeVpcs": ec2Filter(1, "owner-id", "1"), "ec2:CreateVpc": "DryRun=true"} {
		s := New()
		if response := send(s, call, body); !strings.Contains(response, unsupportedCode) || len(s.TakeCounts().Unsupported) != 1 {
			t.Errorf("%s %s was not rejected and recorded: %s", call, body, response)
		}
	}
}

func TestLookalikesDifferOnlyByTheNameOfTheVPC(t *testing.T) {
	s := New()
	s.AddLookalikes(2000)
	check := func(call, body, text string, want int) {
		t.Helper()
		if got := strings.Count(send(s, call, body), text); got != want {
			t.Errorf("%s %s: %s occurs %d times, want %d", call, body, text, got, want)
		}
	}
	check("ec2:DescribeVpcs", ec2Filter(1, "cidr", "10.0.0.0/16"), "<vpcId>", 2)
	check("ec2:DescribeSubnets", ec2Filter(1, "cidr-block", "10.0.1.32/27"), "<subnetId>", 2)
	check("ec2:DescribeSecurityGroups", ec2Filter(1, "group-name", "s0"), "<fromPort>443<", 2)
	check("ec2:DescribeTags", "", "<key>", 2)
	restore := s.UntagLookalikes()
	check("ec2:DescribeTags", "", "<key>", 0)
	check("tagging:GetResources", "{}", "ResourceARN", 0)
	restore()
	check("tagging:GetResources", "{}", "ResourceARN", 2)
	if s.Size() != 2000 {
		t.Errorf("the account has %d resources, want 2000", s.Size())
	}
}
