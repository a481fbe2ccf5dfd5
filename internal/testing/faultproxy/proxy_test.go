package faultproxy

import (
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/credentials"
	"github.com/aws/aws-sdk-go-v2/service/cloudwatchlogs"
	"github.com/aws/aws-sdk-go-v2/service/ec2"
	"github.com/aws/aws-sdk-go-v2/service/iam"
	"github.com/aws/aws-sdk-go-v2/service/route53"
	"github.com/aws/aws-sdk-go-v2/service/s3"
	"github.com/aws/smithy-go"
)

// behind starts a proxy in front of a server that answers each call with its number.
func behind(t *testing.T) *Proxy {
	t.Helper()
	calls := 0
	upstream := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		calls++
		_, _ = fmt.Fprintf(w, "%d", calls)
	}))
	t.Cleanup(upstream.Close)
	p, err := Start(upstream.URL)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(p.Close)
	return p
}

// TestRefusals has a client of each protocol refused: the SDK has to read the code that the service would give.
func TestRefusals(t *testing.T) {
	p, ctx := behind(t), t.Context()
	c := aws.Config{Region: "eu-west-1", BaseEndpoint: aws.String(p.URL()), Credentials: credentials.NewStaticCredentialsProvider("AKIA", "x", ""),
		Retryer: func() aws.Retryer { return aws.NopRetryer{} }}
	for name, call := range map[string]struct {
		make              func() error
		denied, throttled string
	}{
		"ec2:CreateVpc": {func() error { _, err := ec2.NewFromConfig(c).CreateVpc(ctx, &ec2.CreateVpcInput{}); return err }, "UnauthorizedOperation", "RequestLimitExceeded"},
		"iam:GetRole": {func() error {
			_, err := iam.NewFromConfig(c).GetRole(ctx, &iam.GetRoleInput{RoleName: aws.String("a")})
			return err
		}, "AccessDenied", "Throttling"},
		"logs:DescribeLogGroups": {func() error {
			_, err := cloudwatchlogs.NewFromConfig(c).DescribeLogGroups(ctx, &cloudwatchlogs.DescribeLogGroupsInput{})
			return err
		}, "AccessDeniedException", "ThrottlingException"},
		"route53:ListResourceRecordSets": {func() error {
			_, err := route53.NewFromConfig(c).ListResourceRecordSets(ctx, &route53.ListResourceRecordSetsInput{HostedZoneId: aws.String("Z1")})
			return err
		}, "AccessDenied", "Throttling"},
		"s3:GetBucketTagging": {func() error {
			client := s3.NewFromConfig(c, func(o *s3.Options) { o.UsePathStyle = true })
			_, err := client.GetBucketTagging(ctx, &s3.GetBucketTaggingInput{Bucket: aws.String("a")})
			return err
		}, "AccessDenied", "SlowDown"},
	} {
		for fault, want := range map[string]string{"deny": call.denied, "throttle": call.throttled} {
			rule := p.On(Action(name), map[string]Fault{"deny": Deny(), "throttle": Throttle()}[fault])
			err := call.make()
			rule.Remove()
			var said smithy.APIError
			if !errors.As(err, &said) || said.ErrorCode() != want {
				t.Errorf("%s, %s: %v, want %s", name, fault, err, want)
			}
			journal := p.Journal()
			if last := journal[len(journal)-1]; last.ErrorCode != want || last.Write != strings.Contains(name, "Create") {
				t.Errorf("the journal has %+v", last)
			}
		}
	}
}

// TestFaults shows of each fault whether upstream hears of the call and what the client gets.
func TestFaults(t *testing.T) {
	p := behind(t)
	get := func() string {
		answer, err := http.Get(p.URL() + "/a")
		if err != nil {
			return "cut"
		}
		defer answer.Body.Close()
		body, _ := io.ReadAll(answer.Body)
		return string(body)
	}
	any := func(Call) bool { return true }
	released, ran := make(chan struct{}), ""
	close(released)
	for _, c := range []struct {
		name  string
		fault Fault
		// want is what the client gets; upstream numbers what it hears of.
		want string
	}{
		{"cut before", CutBefore(), "cut"},
		{"none", Fault{}, "1"},
		{"drop", DropAnswer(), "cut"},
		{"edit", Edit(func(body []byte) []byte { return append(body, '!') }), "3!"},
		{"run", Run(func(c Call) { ran = string(c.ResponseBody) }), "cut"},
		{"hold", HoldUntil(released), "5"},
	} {
		p.On(any, c.fault).Times(1)
		if got := get(); got != c.want {
			t.Errorf("%s: the client got %q, want %q\n%s", c.name, got, c.want, Format(p.Journal()))
		}
	}
	if ran != "4" {
		t.Errorf("Run saw %q", ran)
	}
	p.On(func(Call) bool { go p.Close(); return true }, HoldUntil(nil))
	if got := get(); got != "cut" {
		t.Errorf("a hanging call ended with %q", got)
	}
}

// TestPaginate reads both lists of tags to their ends, in two pages.
func TestPaginate(t *testing.T) {
	for name, list := range map[string]string{
		"ec2":     "<R><tagSet><item>1</item><item>2</item><item>3</item></tagSet></R>",
		"tagging": `{"PaginationToken":"","ResourceTagMappingList":[1,2,3]}`,
	} {
		first, rest := cutList([]byte(list), 1, "more")
		if a, b := string(first), string(rest); !strings.Contains(a, "more") || strings.Contains(a, "2") || strings.Contains(b, "1") || !strings.Contains(b, "3") {
			t.Errorf("%s: %s and %s", name, a, b)
		}
		if whole, rest := cutList([]byte(list), 3, "more"); string(whole) != list || rest != nil {
			t.Errorf("%s: %s and %s", name, whole, rest)
		}
	}
}
