package backend

import (
	"cmp"
	"encoding/json"
	"maps"
	"os"
	"strings"

	"github.com/zclconf/go-cty/cty"
	ctyjson "github.com/zclconf/go-cty/cty/json"
)

// settings are the arguments of an S3 backend, or of an object in it, as init has recorded them.
type settings map[string]any

func (s settings) text(name string) string {
	value, _ := s[name].(string)
	return value
}

func (s settings) flag(name string) bool { return s[name] == true }

func (s settings) texts(name string) (out []string) {
	list, _ := s[name].([]any)
	for _, item := range list {
		if value, ok := item.(string); ok {
			out = append(out, value)
		}
	}
	return out
}

// object returns a copy of a nested object or block, which is empty if there is none.
func (s settings) object(name string) settings {
	nested, out := s[name], settings{}
	if list, ok := nested.([]any); ok && len(list) > 0 {
		nested = list[0]
	}
	switch object := nested.(type) {
	case settings:
		maps.Copy(out, object)
	case map[string]any:
		maps.Copy(out, object)
	}
	return out
}

const (
	roleArgument        = "assume_role"
	webIdentityArgument = "assume_role_with_web_identity"
	customerKeyVariable = "AWS_SSE_CUSTOMER_KEY"
)

// currentSettings replaces deprecated arguments and environment variables with the arguments that have succeeded them.
func currentSettings(recorded settings) settings {
	s, endpoints := settings{}, recorded.object("endpoints")
	maps.Copy(s, recorded)
	for service, argument := range map[string]string{
		"s3": "endpoint", "dynamodb": "dynamodb_endpoint", "sts": "sts_endpoint", "iam": "iam_endpoint",
	} {
		name := strings.ToUpper(service)
		url := cmp.Or(endpoints.text(service), s.text(argument), os.Getenv("AWS_ENDPOINT_URL_"+name), os.Getenv("AWS_"+name+"_ENDPOINT"))
		if url != "" && !strings.Contains(url, "://") {
			url = "https://" + url
		}
		endpoints[service] = url
	}
	s["endpoints"] = endpoints
	if file := s.text("shared_credentials_file"); file != "" && s["shared_credentials_files"] == nil {
		s["shared_credentials_files"] = []any{file}
	}
	if web := s.object(webIdentityArgument); len(web) > 0 { // unlike a provider block, a backend uses one whose values are all null
		web["role_arn"] = cmp.Or(web.text("role_arn"), os.Getenv("AWS_ROLE_ARN"))
		s[webIdentityArgument] = web
	}
	if s.object(roleArgument).text("role_arn") != "" {
		return s
	}
	if delete(s, roleArgument); s.text("role_arn") != "" {
		s[roleArgument] = settings{
			"role_arn": s["role_arn"], "session_name": s["session_name"], "external_id": s["external_id"],
			"policy": s["assume_role_policy"], "policy_arns": s["assume_role_policy_arns"],
			"tags": s["assume_role_tags"], "transitive_tag_keys": s["assume_role_transitive_tag_keys"],
		}
	}
	return s
}

// providerBlock returns the settings for access to AWS. The backend shares their names with hashicorp/aws, but for one.
func (s settings) providerBlock() (cty.Value, error) {
	block := maps.Clone(s)
	block["s3_use_path_style"] = s.flag("use_path_style") || s.flag("force_path_style")
	block["max_retries"] = cmp.Or[any](s["max_retries"], 5) // the backend's default
	block["skip_region_validation"] = true                  // the CLI may know newer regions
	if len(s.texts("allowed_account_ids"))+len(s.texts("forbidden_account_ids")) == 0 {
		block["skip_credentials_validation"], block["skip_requesting_account_id"] = true, true
	}
	text, err := json.Marshal(block)
	if err != nil {
		return cty.NilVal, err
	}
	var value ctyjson.SimpleJSONValue
	err = value.UnmarshalJSON(text)
	return value.Value, err
}

// customerKey returns the key with which S3 encrypts the objects, if the user provides one.
func (s settings) customerKey() string {
	if !s.flag("encrypt") {
		return ""
	}
	return cmp.Or(s.text("sse_customer_key"), os.Getenv(customerKeyVariable))
}
