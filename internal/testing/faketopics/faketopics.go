// Package faketopics is an AWS account that has only SNS topics, with states that manage them. Unlike package canned, it
// remembers the tags that are written.
package faketopics

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"maps"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"sync"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/credentials"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/canned"
)

// AWS responds as the tagging API does. Its fields may be changed between calls.
type AWS struct {
	// Tags has the tags of each ARN.
	Tags map[string]map[string]string
	// Writes counts the writes. After WritesLeft more, the tagging API denies everything, as if the caller had been
	// killed. A negative number is no limit.
	Writes, WritesLeft int
	// Lag is the number of listings after the first write that omit everything.
	Lag int

	mu sync.Mutex
}

// New returns an account without tags.
func New() *AWS { return &AWS{Tags: map[string]map[string]string{}, WritesLeft: -1} }

// Open returns a session that reaches the account without a network.
func (a *AWS) Open(_ context.Context, c awsclient.Config) (*awsclient.Session, error) {
	region := cmp.Or(c.Region, canned.Region)
	return awsclient.New(aws.Config{
		Region:       region,
		BaseEndpoint: aws.String("http://127.0.0.1"),
		Credentials:  credentials.NewStaticCredentialsProvider("fake", "fake", ""),
		HTTPClient:   a,
		Retryer:      func() aws.Retryer { return aws.NopRetryer{} },
	}, canned.Account, region), nil
}

// Do implements aws.HTTPClient.
func (a *AWS) Do(r *http.Request) (*http.Response, error) {
	recorder := httptest.NewRecorder()
	a.ServeHTTP(recorder, r)
	return recorder.Result(), nil
}

func (a *AWS) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	a.mu.Lock()
	defer a.mu.Unlock()
	var body []byte
	if r.Body != nil {
		body, _ = io.ReadAll(r.Body)
	}
	if bytes.Contains(body, []byte("agResource&")) { // topics are then tagged through the tagging API
		http.Error(w, "<ErrorResponse><Error><Code>AuthorizationError</Code></Error></ErrorResponse>", http.StatusForbidden)
		return
	}
	if bytes.Contains(body, []byte("Action=")) { // the other services have nothing
		_, _ = fmt.Fprintf(w, "<R><GetCallerIdentityResult><Arn>arn:aws:iam::%[1]s:user/a</Arn><Account>%[1]s</Account>"+
			"</GetCallerIdentityResult><GetAccountAuthorizationDetailsResult/><DescribeAutoScalingGroupsResult/>"+
			"<GetTopicAttributesResult/></R>", canned.Account)
		return
	}
	var in request
	_ = json.Unmarshal(body, &in)
	w.Header().Set("Content-Type", "application/x-amz-json-1.1")
	list := []any{}
	switch {
	case a.WritesLeft == 0:
		w.WriteHeader(http.StatusBadRequest)
		_, _ = io.WriteString(w, `{"__type":"AccessDeniedException"}`)
		return
	case !strings.HasSuffix(r.Header.Get("X-Amz-Target"), ".GetResources"):
		a.write(in)
	case in.ResourceARNList != nil:
		list = a.read(in.ResourceARNList)
	case a.Writes > 0 && a.Lag > 0:
		a.Lag--
	default:
		list = a.read(slices.Sorted(maps.Keys(a.Tags)))
	}
	_ = json.NewEncoder(w).Encode(map[string]any{"ResourceTagMappingList": list})
}

// request has the arguments of all calls of the tagging API.
type request struct {
	ResourceARNList, TagKeys []string
	Tags                     map[string]string
}

func (a *AWS) read(arns []string) []any {
	list := []any{}
	for _, arn := range arns {
		var tags []any
		for key, value := range a.Tags[arn] {
			tags = append(tags, map[string]string{"Key": key, "Value": value})
		}
		if len(tags) > 0 {
			list = append(list, map[string]any{"ResourceARN": arn, "Tags": tags})
		}
	}
	return list
}

func (a *AWS) write(in request) {
	a.WritesLeft--
	a.Writes++
	for _, arn := range in.ResourceARNList {
		if a.Tags[arn] == nil {
			a.Tags[arn] = map[string]string{}
		}
		maps.Copy(a.Tags[arn], in.Tags)
		for _, key := range in.TagKeys {
			delete(a.Tags[arn], key)
		}
	}
}
