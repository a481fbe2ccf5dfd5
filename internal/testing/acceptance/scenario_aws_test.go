package acceptance

import (
	"encoding/json"
	"io"
	"net/http"
	"strings"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/service/ec2"
	"github.com/aws/aws-sdk-go-v2/service/ec2/types"
	"github.com/aws/aws-sdk-go-v2/service/s3"
	s3types "github.com/aws/aws-sdk-go-v2/service/s3/types"

	"github.com/tofu-estate/terraform-provider-estate/internal/testing/sandbox"
)

// What a scenario reads and changes outside Terraform. These calls bypass the fault proxy.

// bucket returns the name of a bucket in this account.
func (s *scenario) bucket(name string) string { return name + "-" + s.Account }

func (s *scenario) createBucket(name string) {
	s.t.Helper()
	_, err := s.AWS.S3.CreateBucket(s.t.Context(), &s3.CreateBucketInput{
		Bucket: aws.String(s.bucket(name)), CreateBucketConfiguration: &s3types.CreateBucketConfiguration{LocationConstraint: Region},
	})
	must(s.t, err)
}

// liveTags returns the tags of an EC2 resource.
func (s *scenario) liveTags(id string) map[string]string {
	s.t.Helper()
	out, err := s.AWS.EC2.DescribeTags(s.t.Context(), &ec2.DescribeTagsInput{
		Filters: []types.Filter{{Name: aws.String("resource-id"), Values: []string{id}}},
	})
	must(s.t, err)
	return sandbox.TagMap(out.Tags, func(t types.TagDescription) (*string, *string) { return t.Key, t.Value })
}

// hasAddressTag requires the address tag of an EC2 resource in the state to have a value.
func (s *scenario) hasAddressTag(address, want string) {
	s.t.Helper()
	tags := s.liveTags(s.id(address))
	s.require(tags[TagAddress] == want, "%s has the tags %v, want the address %s", address, tags, want)
}

// copyTags copies all tags from one EC2 resource to another, as backups and restores do.
func (s *scenario) copyTags(from, to string) {
	s.t.Helper()
	var tags []types.Tag
	for key, value := range s.liveTags(from) {
		tags = append(tags, types.Tag{Key: &key, Value: &value})
	}
	s.require(len(tags) > 0, "%s has no tags", from)
	_, err := s.AWS.EC2.CreateTags(s.t.Context(), &ec2.CreateTagsInput{Resources: []string{to}, Tags: tags})
	must(s.t, err)
}

// post calls a service whose SDK is not a dependency. With a target the body is JSON, otherwise a form.
func (s *scenario) post(service, target, body string) []byte {
	s.t.Helper()
	request, err := http.NewRequestWithContext(s.t.Context(), http.MethodPost, s.account.URL, strings.NewReader(body))
	must(s.t, err)
	request.Header.Set("Authorization", sandbox.Authorization(service))
	request.Header.Set("Content-Type", "application/x-www-form-urlencoded")
	if target != "" {
		request.Header.Set("Content-Type", "application/x-amz-json-1.1")
		request.Header.Set("X-Amz-Target", target)
	}
	response, err := http.DefaultClient.Do(request)
	must(s.t, err)
	defer response.Body.Close()
	out, err := io.ReadAll(response.Body)
	s.require(err == nil && response.StatusCode == http.StatusOK, "%s %s: %s: %s (%v)", service, target, response.Status, out, err)
	return out
}

func (s *scenario) liveSecret(name string) string {
	s.t.Helper()
	var out struct{ SecretString string }
	must(s.t, json.Unmarshal(s.post("secretsmanager", "secretsmanager.GetSecretValue", `{"SecretId": "`+name+`"}`), &out))
	return out.SecretString
}

func (s *scenario) liveParameter(name string) string {
	s.t.Helper()
	var out struct{ Parameter struct{ Value string } }
	must(s.t, json.Unmarshal(s.post("ssm", "AmazonSSM.GetParameter", `{"Name": "`+name+`", "WithDecryption": true}`), &out))
	return out.Parameter.Value
}
