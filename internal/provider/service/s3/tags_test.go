package s3

import (
	"net/http"
	"slices"
	"strings"
	"testing"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/credentials"
	awsbase "github.com/hashicorp/aws-sdk-go-base/v2"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/provider/engine"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/canned"
)

// tagSet is a set of tags in XML, of "key=value" words.
func tagSet(words ...string) string {
	var b strings.Builder
	for _, w := range words {
		key, value, _ := strings.Cut(w, "=")
		b.WriteString("<Tag><Key>" + key + "</Key><Value>" + value + "</Value></Tag>")
	}
	return "<TagSet>" + b.String() + "</TagSet>"
}

func has(words ...string) string { return "<Tagging>" + tagSet(words...) + "</Tagging>" }

func putTags(words ...string) string {
	return "PutBucketTagging PUT /b?tagging=" + owner + " <Tagging" + xmlns + ">" + tagSet(words...) + "</Tagging>"
}

// In the whole set every write puts back what it was not asked to change: the tags of others, and AWS's own. One that cannot be read
// is not written.
func TestWriteTagSet(t *testing.T) {
	const untagAll = "DeleteBucketTagging DELETE /b?tagging=" + owner
	for name, tt := range map[string]struct {
		now    string
		set    markers.Tags
		remove []string
		want   []string
		fails  bool
	}{
		"the first tags": {"!404 NoSuchTagSet none", markers.Tags{"b": "2", "a": ""}, nil, []string{getTags, putTags("a=", "b=2")}, false},
		"among others": {
			has("aws:x=s", "Team=x", "old=1", "a=0"), markers.Tags{"a": "1"}, []string{"old", "a"}, []string{getTags, putTags("Team=x", "a=1", "aws:x=s")}, false,
		},
		"nothing to change":  {has("a=1"), markers.Tags{"a": "1"}, []string{"b"}, []string{getTags}, false},
		"the last of them":   {has("a=1"), nil, []string{"a"}, []string{getTags, untagAll}, false},
		"a set not readable": {"!403 AccessDenied no", markers.Tags{"a": "1"}, nil, []string{getTags}, true},
	} {
		t.Run(name, func(t *testing.T) {
			s, server := canned.New(t, canned.Answers{"GetBucketTagging": {tt.now}, "PutBucketTagging": {""}, "DeleteBucketTagging": {""}})
			if err := writeTagSet(t.Context(), s, "b", tt.set, tt.remove); (err != nil) != tt.fails {
				t.Errorf("got %v", err)
			}
			server.Want(tt.want...)
		})
	}
}

// S3 Control changes single tags. Where it cannot or may not, S3 writes the whole set; for no other reason.
func TestTagsFallBack(t *testing.T) {
	const onControl, byAccount = "/v20180820/tags/arn:aws:s3:::b", " x-amz-account-id: " + canned.Account
	single := []string{
		"UntagResource DELETE " + onControl + "?tagKeys=old" + byAccount,
		"TagResource POST " + onControl + byAccount + ` <TagResourceRequest xmlns="http://awss3control.amazonaws.com/doc/2018-08-20/">` +
			"<Tags><Tag><Key>a</Key><Value>1</Value></Tag></Tags></TagResourceRequest>",
	}
	whole := append(slices.Clone(single), getTags, putTags("Team=x", "a=1"))
	for name, tt := range map[string]struct {
		control, put string
		want, says   []string
	}{
		"changed":                    {"", "", single, nil},
		"a region without the calls": {"!405 MethodNotAllowed no", "", whole, nil},
		"what takes the path for that of an object": {"!404 NoSuchBucket v20180820", "", whole, nil},
		"denied":      {denied, "", whole, nil},
		"denied both": {denied, "!403 AccessDenied no", whole, []string{"TagResource", "writing the whole set failed too", "PutBucketTagging"}},
		"throttled":   {"!503 SlowDown slowly", "", single, []string{"SlowDown"}},
	} {
		t.Run(name, func(t *testing.T) {
			s, server := canned.New(t, canned.Answers{
				"UntagResource": {""}, "TagResource": {tt.control}, "GetBucketTagging": {has("Team=x")}, "PutBucketTagging": {tt.put},
			})
			says(t, tags.Write(t.Context(), s, engine.Key{"b"}, markers.Tags{"a": "1"}, []string{"old"}), tt.says...)
			server.Want(tt.want...)
		})
	}
}

// S3 Control is not asked in the name of no account, nor where S3 alone has an endpoint of its own.
func TestWhoWritesTags(t *testing.T) {
	for _, tt := range []struct {
		account   string
		endpoints map[string]string
		control   bool
	}{
		{canned.Account, map[string]string{"s3": "http://127.0.0.1:1", "s3control": "http://127.0.0.1:1"}, true},
		{canned.Account, map[string]string{"s3": "http://127.0.0.1:1"}, false},
		{"", nil, false},
	} {
		s, err := awsclient.Open(t.Context(), awsclient.Config{
			Config:    awsbase.Config{Region: canned.Region, AccessKey: "a", SecretKey: "b", SkipCredsValidation: true, SkipRequestingAccountId: true},
			Endpoints: tt.endpoints, S3UsePathStyle: true,
		})
		if err != nil {
			t.Fatal(err)
		}
		s.Account = tt.account
		if got := control(s) != nil; got != tt.control || !api(s).Options().UsePathStyle {
			t.Errorf("%+v: S3 Control is asked: %t", tt, got)
		}
	}
}

// hosts keeps the hosts that are called.
type hosts []string

func (h *hosts) Do(r *http.Request) (*http.Response, error) {
	*h = append(*h, r.URL.Host)
	return &http.Response{StatusCode: http.StatusOK, Header: http.Header{}, Body: http.NoBody, Request: r}, nil
}

// AWS answers under a name for each account, which no other endpoint has.
func TestHostsOfS3Control(t *testing.T) {
	for endpoint, want := range map[string]string{
		"":                      canned.Account + ".s3-control.eu-west-1.amazonaws.com",
		"http://127.0.0.1:5000": "127.0.0.1:5000",
		"https://control.vpce-1a2b.s3.eu-west-1.vpce.amazonaws.com": canned.Account + ".control.vpce-1a2b.s3.eu-west-1.vpce.amazonaws.com",
		"https://s3-control.dualstack.eu-west-1.api.aws":            canned.Account + ".s3-control.dualstack.eu-west-1.api.aws",
	} {
		called := &hosts{}
		c := aws.Config{Region: canned.Region, HTTPClient: called, Credentials: credentials.NewStaticCredentialsProvider("a", "b", "")}
		if endpoint != "" {
			c.BaseEndpoint = &endpoint
		}
		err := tags.Write(t.Context(), awsclient.New(c, canned.Account, canned.Region), engine.Key{"b"}, markers.Tags{"a": "1"}, nil)
		if err != nil || !slices.Equal(*called, hosts{want}) {
			t.Errorf("%s: called %q, want %s: %v", endpoint, *called, want, err)
		}
	}
}
