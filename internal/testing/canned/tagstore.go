package canned

import (
	"encoding/json"
	"fmt"
	"html"
	"io"
	"maps"
	"net/http"
	"net/url"
	"path"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/aws/arn"
	awsmiddleware "github.com/aws/aws-sdk-go-v2/aws/middleware"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
)

// AWS's limits on the tags of a resource, and on the resources in one write of the tagging API.
const (
	maxTags      = 50
	maxResources = 20
)

// TagStore is a fake of three tag APIs that keeps what is written: those of EC2, of IAM roles, and the Resource Groups
// Tagging API. Like AWS, EC2 fails a whole call for one resource, and the tagging API reports each resource separately.
type TagStore struct {
	// Fail, if set, is called for each resource of each call. It returns an error code for that resource, or "".
	Fail func(call TagCall, resourceARN string) string

	t      *testing.T
	mu     sync.Mutex
	tags   map[string]map[string]string
	writes []TagCall
}

// TagCall is one call to a TagStore.
type TagCall struct {
	Action string
	ARNs   []string
	Set    map[string]string
	Remove []string
}

// IsWrite reports whether the call sets or removes tags.
func (c TagCall) IsWrite() bool { return len(c.Set)+len(c.Remove) > 0 }

// NewTagStore returns a store without resources, and a session that calls it.
func NewTagStore(t *testing.T) (*awsclient.Session, *TagStore) {
	t.Helper()
	store := &TagStore{t: t, tags: map[string]map[string]string{}}
	config := aws.Config{HTTPClient: store, Retryer: func() aws.Retryer { return aws.NopRetryer{} }}
	return awsclient.New(config, Account, Region), store
}

// Put creates a resource, or replaces its tags.
func (s *TagStore) Put(resourceARN string, tags map[string]string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.tags[resourceARN] = map[string]string{}
	maps.Copy(s.tags[resourceARN], tags)
}

// Tags returns the current tags of a resource.
func (s *TagStore) Tags(resourceARN string) map[string]string {
	s.mu.Lock()
	defer s.mu.Unlock()
	return maps.Clone(s.tags[resourceARN])
}

// Writes returns the calls that have tried to change tags, including those that failed.
func (s *TagStore) Writes() []TagCall {
	s.mu.Lock()
	defer s.mu.Unlock()
	return slices.Clone(s.writes)
}

// Do implements aws.HTTPClient.
func (s *TagStore) Do(r *http.Request) (*http.Response, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if err := r.Context().Err(); err != nil {
		return nil, err
	}
	body, err := io.ReadAll(r.Body)
	if err != nil {
		return nil, err
	}
	action, region := awsmiddleware.GetOperationName(r.Context()), awsmiddleware.GetRegion(r.Context())
	responses := Answers{} // any other action fails the test
	switch action {
	case "DescribeTags", "CreateTags", "DeleteTags":
		responses[action] = []string{s.ec2(action, region, string(body))}
	case "ListRoleTags", "TagRole", "UntagRole":
		responses[action] = []string{s.iam(action, string(body))}
	case "GetResources", "TagResources", "UntagResources":
		responses[action] = []string{s.tagging(action, region, body)}
	}
	return (&AWS{t: s.t, answers: responses}).Do(r)
}

// admit records a call, and returns the error codes of its resources by ARN. A write to a missing resource gets notFound.
func (s *TagStore) admit(c TagCall, notFound string) map[string]string {
	if c.IsWrite() {
		s.writes = append(s.writes, c)
	}
	failed := map[string]string{}
	for _, name := range c.ARNs {
		code := ""
		if s.Fail != nil {
			code = s.Fail(c, name)
		}
		switch {
		case code != "":
			failed[name] = code
		case c.IsWrite() && s.tags[name] == nil:
			failed[name] = notFound
		case c.IsWrite() && countUserTags(s.after(c, name)) > maxTags:
			failed[name] = "TagLimitExceeded"
		}
	}
	return failed
}

// after returns the tags that a call would leave on a resource.
func (s *TagStore) after(c TagCall, name string) map[string]string {
	tags := maps.Clone(s.tags[name])
	maps.DeleteFunc(tags, func(key, _ string) bool { return slices.Contains(c.Remove, key) })
	maps.Copy(tags, c.Set)
	return tags
}

func countUserTags(tags map[string]string) (n int) {
	for key := range tags {
		if !strings.HasPrefix(key, "aws:") {
			n++
		}
	}
	return n
}

// find returns the ARN of the resource with an ID or a name. For a missing one it returns id.
func (s *TagStore) find(service, region, id string) string {
	for name := range s.tags {
		if a, _ := arn.Parse(name); a.Service == service && a.Region == region && path.Base(a.Resource) == id {
			return name
		}
	}
	return id
}

// numbered returns the values of a list parameter of the query protocol, such as "Tag.%d.Key".
func numbered(form url.Values, format string) (values []string) {
	for n := 1; form.Has(fmt.Sprintf(format, n)); n++ {
		values = append(values, form.Get(fmt.Sprintf(format, n)))
	}
	return values
}

func tagParameters(form url.Values, prefix string) map[string]string {
	tags, values := map[string]string{}, numbered(form, prefix+".%d.Value")
	for i, key := range numbered(form, prefix+".%d.Key") {
		tags[key] = values[i]
	}
	return tags
}

// errorResponse returns the response that fails a whole call if one of its resources has failed, or "".
func errorResponse(failed map[string]string) string {
	if len(failed) == 0 {
		return ""
	}
	name := slices.Min(slices.Collect(maps.Keys(failed)))
	return "!" + failed[name] + " " + failed[name] + " for " + name
}

func (s *TagStore) ec2(action, region, body string) string {
	form, _ := url.ParseQuery(body) // the SDK has encoded it
	c, ids := TagCall{Action: action}, numbered(form, "ResourceId.%d")
	switch {
	case action == "CreateTags":
		c.Set = tagParameters(form, "Tag")
	case action == "DeleteTags":
		c.Remove = numbered(form, "Tag.%d.Key")
	case slices.Equal(numbered(form, "Filter.%d.Name"), []string{"resource-id"}):
		ids = numbered(form, "Filter.1.Value.%d")
	default:
		s.t.Errorf("DescribeTags is only supported with the filter resource-id: %s", body)
	}
	for _, id := range ids {
		c.ARNs = append(c.ARNs, s.find("ec2", region, id))
	}
	if failure := errorResponse(s.admit(c, "InvalidID.NotFound")); failure != "" {
		return failure
	}
	var items strings.Builder
	for i, name := range c.ARNs {
		if c.IsWrite() {
			s.tags[name] = s.after(c, name)
			continue
		}
		for key, value := range s.tags[name] {
			fmt.Fprintf(&items, "<item><resourceId>%s</resourceId><key>%s</key><value>%s</value></item>",
				ids[i], html.EscapeString(key), html.EscapeString(value))
		}
	}
	return "<tagSet>" + items.String() + "</tagSet>"
}

func (s *TagStore) iam(action, body string) string {
	form, _ := url.ParseQuery(body) // the SDK has encoded it
	name := s.find("iam", "", form.Get("RoleName"))
	c := TagCall{action, []string{name}, tagParameters(form, "Tags.member"), numbered(form, "TagKeys.member.%d")}
	if failure := errorResponse(s.admit(c, "NoSuchEntity")); failure != "" {
		return failure
	}
	if s.tags[name] == nil {
		return "!404 NoSuchEntity there is no such role"
	}
	s.tags[name] = s.after(c, name)
	var members strings.Builder
	for key, value := range s.tags[name] {
		fmt.Fprintf(&members, "<member><Key>%s</Key><Value>%s</Value></member>", html.EscapeString(key), html.EscapeString(value))
	}
	return "<Tags>" + members.String() + "</Tags>"
}

func (s *TagStore) tagging(action, region string, body []byte) string {
	type tag struct{ Key, Value string }
	type mapping struct {
		ResourceARN string
		Tags        []tag
	}
	var in struct {
		ResourceARNList, TagKeys []string
		Tags                     map[string]string
	}
	if err := json.Unmarshal(body, &in); err != nil {
		s.t.Error(err)
	}
	c := TagCall{action, in.ResourceARNList, in.Tags, in.TagKeys}
	if len(c.ARNs) == 0 { // a listing, whose filters are ignored
		c.ARNs = slices.Sorted(maps.Keys(s.tags))
	}
	failed := s.admit(c, "InvalidParameterException")
	switch {
	case c.IsWrite() && len(c.ARNs) > maxResources:
		return "!ValidationException too many resources"
	case !c.IsWrite() && len(failed) > 0:
		return errorResponse(failed)
	}
	listed, failures := []mapping{}, map[string]map[string]string{}
	for _, name := range c.ARNs {
		switch a, _ := arn.Parse(name); {
		case failed[name] != "":
			failures[name] = map[string]string{"ErrorCode": failed[name]}
		case c.IsWrite():
			s.tags[name] = s.after(c, name)
		case a.Region == region && len(s.tags[name]) > 0: // the API omits resources that were never tagged
			m := mapping{ResourceARN: name}
			for key, value := range s.tags[name] {
				m.Tags = append(m.Tags, tag{key, value})
			}
			listed = append(listed, m)
		}
	}
	out, err := json.Marshal(map[string]any{"ResourceTagMappingList": listed, "FailedResourcesMap": failures})
	if err != nil {
		s.t.Error(err)
	}
	return string(out)
}
