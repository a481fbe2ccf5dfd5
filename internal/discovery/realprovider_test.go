package discovery

import (
	"cmp"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"net/url"
	"os"
	"regexp"
	"strings"
	"sync"
	"testing"

	"github.com/aws/aws-sdk-go-v2/aws/arn"
	"github.com/zclconf/go-cty/cty"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/canned"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/tier"
)

// realProvider is hashicorp/aws in front of a server that accepts tag writes and denies every other call.
type realProvider struct {
	*Resolver
	path     string
	version6 bool

	mu    sync.Mutex
	calls []string
}

var (
	readCall = regexp.MustCompile(`^(GET |HEAD |POST /(v1/describe|get-)|Get|Describe|List|BatchGet|Search)`)
	tagCall  = regexp.MustCompile(`Tag|Untag|[/-]tag(s|ging)?\b|[?&]tagging`)
)

// forEachVersion runs a test with each hashicorp/aws that the environment names.
func forEachVersion(t *testing.T, test func(*testing.T, *realProvider)) {
	tier.Needs(t, tier.CI)
	for _, variable := range []string{"ESTATE_AWS", "ESTATE_AWS5"} {
		t.Run(variable, func(t *testing.T) {
			if os.Getenv(variable) == "" {
				t.Skip(variable + " names no hashicorp/aws")
			}
			t.Parallel()
			test(t, startRealProvider(t, os.Getenv(variable)))
		})
	}
}

func startRealProvider(t *testing.T, path string) *realProvider {
	p := &realProvider{path: path}
	server := httptest.NewServer(p)
	t.Cleanup(server.Close)
	// Some services prefix the host name, so the server is reached as a proxy.
	provider := upstream.Open(path, upstream.Options{Env: []string{
		"AWS_ENDPOINT_URL=http://aws.test", "HTTP_PROXY=" + server.URL, "HTTPS_PROXY=" + server.URL, "NO_PROXY=", "no_proxy=",
		"AWS_EC2_METADATA_DISABLED=true", "AWS_PROFILE=", "AWS_CONFIG_FILE=" + os.DevNull, "AWS_SHARED_CREDENTIALS_FILE=" + os.DevNull,
	}})
	t.Cleanup(provider.Close)
	all, err := provider.Schemas.Load()
	if err != nil {
		t.Fatal(err)
	}
	config := encodeBlock(canned.Region, all.Provider.Block, map[string]any{
		"access_key": "test", "secret_key": "test", "max_retries": 1, "s3_use_path_style": true,
	})
	if err := provider.Configure(t.Context(), config, "1.15.0"); err != nil {
		t.Fatal(err)
	}
	home := arn.ARN{Partition: "aws", Region: canned.Region, AccountID: canned.Account}
	p.Resolver = &Resolver{Provider: provider, Source: NewSnapshot(home, nil, nil)}
	p.version6 = !p.isVersion5()
	return p
}

func (p *realProvider) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	const denial = "<Error><Code>AccessDenied</Code></Error>"
	body, _ := io.ReadAll(r.Body)
	form, _ := url.ParseQuery(string(body))
	action, target := form.Get("Action"), r.Header.Get("X-Amz-Target")
	_, operation, _ := strings.Cut(r.URL.Path, "/operation/")
	call := cmp.Or(action, target[strings.LastIndexByte(target, '.')+1:], operation, r.Method+" "+r.URL.RequestURI())
	p.mu.Lock()
	p.calls = append(p.calls, call)
	p.mu.Unlock()
	w.Header().Set("Smithy-Protocol", r.Header.Get("Smithy-Protocol"))
	switch {
	case r.URL.Query().Has("tagging"): // S3 reads tags before it replaces them
		_, _ = fmt.Fprint(w, "<Tagging/>")
	case action != "GetCallerIdentity" && (readCall.MatchString(call) || !tagCall.MatchString(call)):
		w.Header().Set("X-Amzn-Errortype", "AccessDenied")
		w.WriteHeader(http.StatusForbidden)
		switch {
		case operation != "":
			_, _ = fmt.Fprint(w, "\xa1\x66__type\x6cAccessDenied") // CBOR
		case strings.Contains(r.Header.Get("Authorization"), "/ec2/"):
			_, _ = fmt.Fprint(w, element("Response", element("Errors", denial)))
		case strings.Contains(r.Header.Get("Authorization"), "/s3/"):
			_, _ = fmt.Fprint(w, denial)
		}
	case action != "":
		caller := element("Account", canned.Account) + element("Arn", "arn:aws:iam::"+canned.Account+":user/test")
		_, _ = fmt.Fprint(w, element("Response", element(action+"Result", caller))) //nolint:gosec // G705: no browser reads it.
	}
}

// crashed reports whether the provider no longer answers.
func (p *realProvider) crashed(t *testing.T) bool {
	_, err := p.Provider.ReadDataSource(t.Context(), "none", nil)
	return status.Code(err) == codes.Unavailable
}

// takeCalls returns the calls since it was last called.
func (p *realProvider) takeCalls() []string {
	p.mu.Lock()
	defer p.mu.Unlock()
	calls := p.calls
	p.calls = nil
	return calls
}

// example returns a resource value in which the chosen attributes and blocks are set, and booleans are flag.
func (p *realProvider) example(t *testing.T, typeName string, flag bool, chosen func(name string) bool) tfvalue.Object {
	t.Helper()
	typ, err := p.Provider.Schemas.Type(typeName)
	if err != nil {
		t.Fatal(err)
	}
	full, err := tfvalue.EncodeObject(exampleValue(typeName, "", typ, flag, 0), typ)
	if err != nil {
		t.Fatal(err)
	}
	out := upstream.EmptyConfig(p.Provider.Schemas.Block(typeName))
	for name := range out {
		if chosen(name) && name != "timeouts" {
			out[name] = full[name]
		}
	}
	return out
}

func exampleValue(typeName, name string, typ cty.Type, flag bool, depth int) cty.Value {
	const maxDepth = 5 // the rules of WAF nest much deeper
	switch {
	case typ == cty.String:
		return cty.StringVal(exampleString(typeName, name))
	case typ == cty.Number:
		return cty.NumberIntVal(1)
	case typ == cty.Bool:
		return cty.BoolVal(flag)
	case typ.IsObjectType():
		attributes := map[string]cty.Value{}
		for name, typ := range typ.AttributeTypes() {
			attributes[name] = exampleValue(typeName, name, typ, flag, depth+1)
		}
		return cty.ObjectVal(attributes)
	case depth < maxDepth && typ.IsListType():
		return cty.ListVal([]cty.Value{exampleValue(typeName, name, typ.ElementType(), flag, depth+1)})
	case depth < maxDepth && typ.IsSetType():
		return cty.SetVal([]cty.Value{exampleValue(typeName, name, typ.ElementType(), flag, depth+1)})
	}
	return cty.NullVal(typ)
}

func exampleString(typeName, name string) string {
	if value := cmp.Or(validValues[typeName+"."+name], validValues[name]); value != "" {
		return value
	}
	word := strings.ReplaceAll(name, "_", "")
	switch {
	case strings.HasSuffix(name, "arn"):
		return regional("service", "kind/"+word)
	case strings.HasSuffix(name, "account_id"):
		return canned.Account
	case strings.HasSuffix(name, "region"):
		return canned.Region
	case strings.Contains(name, "cidr"):
		return "10.0.0.0/16"
	}
	return word
}

// validValues has the values whose syntax the provider checks, by attribute or by type and attribute.
var validValues = map[string]string{
	"aws_ami_launch_permission.account_id":                canned.Account,
	"aws_ami_launch_permission.image_id":                  "ami-1",
	"aws_cloudwatch_log_resource_policy.policy_name":      "policy",
	"aws_db_proxy_target.db_instance_identifier":          "db",
	"aws_dynamodb_table_item.hash_key":                    "k",
	"aws_dynamodb_table_item.item":                        `{"k":{"S":"a"}}`,
	"aws_eip.allocation":                                  "eipalloc-1",
	"aws_eip.id":                                          "eipalloc-1",
	"aws_eks_access_entry.id":                             "a:b",
	"aws_eks_addon.id":                                    "a:b",
	"aws_eks_fargate_profile.id":                          "a:b",
	"aws_eks_node_group.id":                               "a:b",
	"aws_glue_catalog_database.id":                        "a:b",
	"aws_glue_catalog_table_optimizer.type":               "compaction",
	"aws_glue_connection.id":                              "a:b",
	"aws_iam_service_linked_role.id":                      "arn:aws:iam::1:role/aws-service-role/s/r",
	"aws_opensearchserverless_access_policy.type":         "data",
	"aws_opensearchserverless_lifecycle_policy.type":      "retention",
	"aws_opensearchserverless_security_config.type":       "saml",
	"aws_opensearchserverless_security_policy.type":       "network",
	"aws_route.destination_cidr_block":                    "10.0.0.0/16",
	"aws_route53_record.type":                             "A",
	"aws_route_table_association.subnet_id":               "subnet-1",
	"aws_s3control_bucket_lifecycle_configuration.bucket": outpostsBucket,
	"aws_s3control_bucket_policy.bucket":                  outpostsBucket,
	"aws_security_group_rule.source_security_group_id":    "sg-2",
	"aws_security_group_rule.type":                        "ingress",
	"aws_transfer_user.id":                                "a/b",

	"aws_wafv2_web_acl_rule_group_association.rule_group_reference": "one of two blocks",

	"access_point_arn":            regional("s3", "accesspoint/a"),
	"contact_identifier":          "ACCOUNT_PRIMARY",
	"graph_arn":                   regional("detective", "graph:1"),
	"identity_pool_id":            "eu-west-1:1",
	"internet_gateway_block_mode": "off",
	"key_value_store_arn":         "arn:aws:cloudfront::111122223333:key-value-store/1",
	"operating_system":            "DEBIAN",
	"protocol":                    "tcp",
	"queue_url":                   "https://sqs.eu-west-1.amazonaws.com/111122223333/q",
	"revision":                    "1",
	"role":                        "ADMIN",
	"secret_id":                   regional("secretsmanager", "secret:s-123456"),
	"security_group_id":           "sg-1",
	"snapshot_id":                 "snap-1",
	"standards_control_arn":       regional("securityhub", "control/cis/v/1.2.0/1.1"),
	"web_acl_arn":                 regional("wafv2", "regional/webacl/a/1"),
}

var outpostsBucket = regional("s3-outposts", "outpost/op-1/bucket/b")
