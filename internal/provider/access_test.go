package provider

import (
	"maps"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	awsbase "github.com/hashicorp/aws-sdk-go-base/v2"
	"github.com/hashicorp/terraform-plugin-framework/tfsdk"
	"github.com/hashicorp/terraform-plugin-framework/types"
	"github.com/hashicorp/terraform-plugin-go/tfprotov6"
	"github.com/hashicorp/terraform-plugin-go/tftypes"
	"github.com/zclconf/go-cty/cty"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
)

func list(elements ...tftypes.Value) tftypes.Value {
	return tftypes.NewValue(tftypes.List{ElementType: tftypes.String}, elements)
}

// everything sets each argument for AWS access to a distinct value.
func everything() values {
	return values{
		"region": str("eu-west-1"), "profile": str("a profile"), "access_key": str("AKIAUSER"), "secret_key": str("s"), "token": str("t"),
		"shared_config_files": list(str("c1"), str("c2")), "shared_credentials_files": list(str("d")),
		"allowed_account_ids": set(str("1")), "forbidden_account_ids": set(str("2")),
		"max_retries": num(3), "retry_mode": str("adaptive"), "token_bucket_rate_limiter_capacity": num(7),
		"skip_credentials_validation": yes(), "skip_metadata_api_check": str("true"), "skip_region_validation": yes(), "skip_requesting_account_id": yes(),
		"ec2_metadata_service_endpoint": str("http://m"), "ec2_metadata_service_endpoint_mode": str("IPv6"),
		"sts_region": str("us-west-2"), "use_fips_endpoint": yes(), "use_dualstack_endpoint": yes(),
		"s3_use_path_style": yes(), "s3_us_east_1_regional_endpoint": str("legacy"),
		"http_proxy": str("http://one"), "https_proxy": str(""), "no_proxy": str("a,b"),
		"custom_ca_bundle": str("ca.pem"), "insecure": yes(), "user_agent": list(str("a/1"), str("b")),
		"endpoints": blockOf(values{"ec2": str("http://e")}, values{"stepfunctions": str("http://f")}),
		"assume_role": blockOf(values{
			"role_arn": str("r1"), "duration": str("1h"), "external_id": str("e"), "policy": str("p"), "policy_arns": set(str("q")),
			"session_name": str("n"), "source_identity": str("i"), "tags": dict(map[string]string{"k": "v"}), "transitive_tag_keys": set(str("k")),
		}, values{"role_arn": str("r2")}),
		"assume_role_with_web_identity": blockOf(values{
			"role_arn": str("w"), "duration": str("30m"), "policy": str("p"), "policy_arns": set(str("q")), "session_name": str("n"),
			"web_identity_token": str("t"), "web_identity_token_file": str("f"),
		}),
	}
}

// ourOwn are the arguments that hashicorp/aws does not have.
var ourOwn = []string{"estate", "on_existing", "previous_estates"}

// notAccess are the arguments that awsclient.Config does not have.
var notAccess = append([]string{"default_tags", "ignore_tags"}, ourOwn...)

func TestAccessHasEveryArgument(t *testing.T) {
	kind := configSchema().Type().TerraformType(t.Context()).(tftypes.Object)
	set := everything()
	for name := range kind.AttributeTypes {
		if _, ok := set[name]; !ok && !slices.Contains(notAccess, name) {
			t.Errorf("%s: the test does not set it", name)
		}
	}
	b, diags := readBlock(t.Context(), tfsdk.Config{Raw: objectOf(t, kind, set), Schema: configSchema()})
	got, err := b.access()
	if diags.HasError() || err != nil {
		t.Fatal(diags, err)
	}
	skip, one, none := true, "http://one", ""
	want := awsclient.Config{
		Config: awsbase.Config{
			Region: "eu-west-1", Profile: "a profile", AccessKey: "AKIAUSER", SecretKey: "s", Token: "t", SharedConfigFiles: []string{"c1", "c2"},
			SharedCredentialsFiles: []string{"d"}, UseFIPSEndpoint: true, UseDualStackEndpoint: true, StsRegion: "us-west-2", CustomCABundle: "ca.pem", Insecure: true,
			HTTPProxy: &one, HTTPSProxy: &none, NoProxy: "a,b", EC2MetadataServiceEndpoint: "http://m", EC2MetadataServiceEndpointMode: "IPv6",
			MaxRetries: 3, RetryMode: "adaptive", TokenBucketRateLimiterCapacity: 7, SkipCredsValidation: true, SkipRequestingAccountId: true,
			AssumeRole: []awsbase.AssumeRole{{
				RoleARN: "r1", Duration: time.Hour, ExternalID: "e", Policy: "p", PolicyARNs: []string{"q"}, SessionName: "n", SourceIdentity: "i",
				Tags: map[string]string{"k": "v"}, TransitiveTagKeys: []string{"k"},
			}, {RoleARN: "r2"}},
			AssumeRoleWithWebIdentity: &awsbase.AssumeRoleWithWebIdentity{
				RoleARN: "w", Duration: 30 * time.Minute, Policy: "p", PolicyARNs: []string{"q"}, SessionName: "n", WebIdentityToken: "t", WebIdentityTokenFile: "f",
			},
		},
		UserAgent: []string{"a/1", "b"}, AllowedAccountIDs: []string{"1"}, ForbiddenAccountIDs: []string{"2"},
		Endpoints:         map[string]string{"ec2": "http://e", "stepfunctions": "http://f"},
		S3USEast1Endpoint: "legacy", S3UsePathStyle: true, SkipMetadataAPICheck: &skip, SkipRegionValidation: true,
	}
	if d := cmp.Diff(want, got); d != "" {
		t.Errorf("the configuration differs:\n%s", d)
	}
}

// TestOpen reads a block of hashicorp/aws, which has other arguments than ours, and some that are not known yet.
func TestOpen(t *testing.T) {
	bareEnvironment(t)
	config := cty.ObjectVal(map[string]cty.Value{
		"region": cty.StringVal("eu-west-1"), "access_key": cty.StringVal("a"), "secret_key": cty.StringVal("s"), "max_retries": cty.NumberIntVal(3),
		"skip_credentials_validation": cty.True, "skip_requesting_account_id": cty.True, "tag_policy_compliance": cty.StringVal("error"),
		"default_tags": cty.UnknownVal(cty.List(cty.Object(map[string]cty.Type{"tags": cty.Map(cty.String)}))),
		"endpoints":    cty.SetVal([]cty.Value{cty.ObjectVal(map[string]cty.Value{"sqs": cty.StringVal("http://q"), "opsworks": cty.StringVal("")})}),
	})
	if s, err := awsclient.OpenBlock(t.Context(), config, "1.0.0", "1.12.0"); err != nil || s.Region != "eu-west-1" {
		t.Errorf("%+v, %v", s, err)
	}
}

func TestOptionalRoles(t *testing.T) {
	bareEnvironment(t)
	null := tftypes.NewValue(tftypes.String, nil)
	url, asked := startSTS(t, "")
	diags := configure(t, New("test"), plain(url, values{"assume_role": blockOf(values{"role_arn": null})}))
	one(t, diags, tfprotov6.DiagnosticSeverityWarning, "assume_role", "No role to assume", "role_arn")

	t.Setenv("AWS_ACCESS_KEY_ID", "AKIAOTHER")
	t.Setenv("AWS_SECRET_ACCESS_KEY", "s")
	t.Setenv("TF_AWS_WEB_IDENTITY_TOKEN", "token")
	for _, role := range []string{"", "arn:aws:iam::1:role/web"} {
		t.Setenv("AWS_ROLE_ARN", role)
		empty := values{"access_key": null, "secret_key": null, "assume_role_with_web_identity": blockOf(values{})}
		if diags := configure(t, New("test"), plain(url, empty)); len(diags) > 0 {
			t.Errorf("AWS_ROLE_ARN=%s: %s", role, render(diags))
		}
	}
	want := []string{
		"GetCallerIdentity    AKIAUSER", "GetCallerIdentity    AKIAOTHER",
		"AssumeRoleWithWebIdentity arn:aws:iam::1:role/web   ", "GetCallerIdentity    ASIAROLE",
	}
	if got := slices.Compact(*asked); !slices.Equal(got, want) {
		t.Errorf("STS was asked %q, want %q", got, want)
	}
}

// TestEndpointsAreReadAtOnce counts allocations, which do not depend on load: 70,000 with the block as a list, and two
// million, taking seconds, as a set.
func TestEndpointsAreReadAtOnce(t *testing.T) {
	bareEnvironment(t)
	server, config := serve(t, New("test"), plain("http://127.0.0.1:1", nil))
	allocations := testing.AllocsPerRun(1, func() {
		if _, err := server.ValidateProviderConfig(t.Context(), &tfprotov6.ValidateProviderConfigRequest{Config: config}); err != nil {
			t.Error(err)
		}
	})
	if allocations > 300_000 {
		t.Errorf("%.0f allocations", allocations)
	}
}

// The user agent has the versions of the provider and the CLI.
func TestUserAgentOfConfigure(t *testing.T) {
	bareEnvironment(t)
	var agent string
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		agent = r.UserAgent()
		w.WriteHeader(http.StatusForbidden)
	}))
	defer server.Close()
	s, config := serve(t, New("1.2.3"), plain(server.URL, values{"user_agent": list(str("mine/4"))}))
	if _, err := s.ConfigureProvider(t.Context(), &tfprotov6.ConfigureProviderRequest{Config: config, TerraformVersion: "1.12.6"}); err != nil {
		t.Fatal(err)
	}
	want := "terraform-provider-estate/1.2.3 (+https://github.com/tofu-estate/terraform-provider-estate) cli/1.12.6 (OpenTofu or Terraform) mine/4"
	if !strings.HasSuffix(agent, " "+want) {
		t.Errorf("the user agent is %q, want %q at its end", agent, want)
	}
}

func TestTagsOfTheEnvironment(t *testing.T) {
	for name, test := range map[string]struct {
		tags, ignore tftypes.Value
		env          map[string]string
		want         map[string]string
		keys         []string
		prefixes     []string
	}{
		"variables alone": {blockOf(), blockOf(), map[string]string{
			"TF_AWS_DEFAULT_TAGS_Team": "x", "TF_AWS_DEFAULT_TAGS_a b": "", "TF_AWS_DEFAULT_TAGS_": "no key",
			"TF_AWS_IGNORE_TAGS_KEYS": " k1 ,,k2", "TF_AWS_IGNORE_TAGS_KEY_PREFIXES": "p1/",
		}, map[string]string{"Team": "x", "a b": ""}, []string{"k1", "k2"}, []string{"p1/"}},
		"with the block, which wins": {
			blockOf(values{"tags": dict(map[string]string{"Team": "y", "Own": "z"})}),
			blockOf(values{"keys": set(str("k0")), "key_prefixes": set(str("p0/"))}),
			map[string]string{
				"TF_AWS_DEFAULT_TAGS_Team": "x", "TF_AWS_DEFAULT_TAGS_More": "m", "TF_AWS_IGNORE_TAGS_KEYS": "k1", "TF_AWS_IGNORE_TAGS_KEY_PREFIXES": "p1/",
			},
			map[string]string{"Team": "y", "Own": "z", "More": "m"}, []string{"k0", "k1"}, []string{"p0/", "p1/"},
		},
	} {
		t.Run(name, func(t *testing.T) {
			bareEnvironment(t)
			for name, value := range test.env {
				t.Setenv(name, value)
			}
			url, _ := startSTS(t, "")
			p := New("test")
			if diags := configure(t, p, plain(url, values{"default_tags": test.tags, "ignore_tags": test.ignore})); len(diags) > 0 {
				t.Fatal(render(diags))
			}
			w := p.walk.Load()
			got := map[string]string{}
			for key, value := range w.DefaultTags.Elements() {
				got[key] = value.(types.String).ValueString()
			}
			if !maps.Equal(got, test.want) {
				t.Errorf("default tags are %v, want %v", got, test.want)
			}
			if !slices.Equal(w.IgnoreKeys, test.keys) || !slices.Equal(w.IgnorePrefixes, test.prefixes) {
				t.Errorf("ignored are %q and %q", w.IgnoreKeys, w.IgnorePrefixes)
			}
		})
	}
	t.Run("beside unknown tags", func(t *testing.T) {
		bareEnvironment(t)
		t.Setenv("TF_AWS_DEFAULT_TAGS_Team", "x")
		url, _ := startSTS(t, "")
		p := New("test")
		unknown := tftypes.NewValue(tftypes.Map{ElementType: tftypes.String}, tftypes.UnknownValue)
		if diags := configure(t, p, plain(url, values{"default_tags": blockOf(values{"tags": unknown})})); len(diags) > 0 {
			t.Fatal(render(diags))
		}
		if w := p.walk.Load(); !w.DefaultTags.IsUnknown() {
			t.Errorf("default tags are %s", w.DefaultTags)
		}
	})
}
