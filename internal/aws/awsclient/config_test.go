package awsclient

import (
	"bufio"
	"bytes"
	"context"
	"errors"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/aws/aws-sdk-go-v2/aws"
	awshttp "github.com/aws/aws-sdk-go-v2/aws/transport/http"
	awsbase "github.com/hashicorp/aws-sdk-go-base/v2"
	"github.com/hashicorp/terraform-plugin-log/tflogtest"
)

const roleARN = "arn:aws:iam::111122223333:role/a"

// configOf stands for a service client: this package imports none.
func configOf(c aws.Config) *aws.Config { return &c }

// wantProblem asserts where a problem is, what it says, and that it shows no secret.
func wantProblem(t *testing.T, err error, argument, words string) {
	t.Helper()
	var problem *ConfigError
	if !errors.As(err, &problem) {
		t.Fatalf("got %v", err)
	}
	if text := problem.Summary + "\n" + problem.Detail(); problem.Argument != argument || !strings.Contains(text, words) || strings.Contains(text, "canary") {
		t.Errorf("at %q: %s\nwant %q: %s", problem.Argument, text, argument, words)
	}
}

// Credentials are those of the block or of the environment, and a chain of roles begins with them; aws-sdk-go-base has two ways.
func TestOpen(t *testing.T) {
	file := filepath.Join(t.TempDir(), "token")
	if err := os.WriteFile(file, []byte("canary-in-a-file\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	chain := func(c *Config) { c.AssumeRole = []awsbase.AssumeRole{{RoleARN: roleARN}, {RoleARN: roleARN + "2"}} }
	noKeys := func(c *Config) { c.AccessKey, c.SecretKey, c.Token = "", "", "" }
	const first, second = "AssumeRole " + roleARN, "AssumeRole " + roleARN + "2"
	for name, tt := range map[string]struct {
		change []func(*Config)
		env    map[string]string
		want   []string
	}{
		"keys of the block": {nil, nil, nil},
		"roles":             {[]func(*Config){chain}, nil, []string{first, second}},
		"keys of the shell": {[]func(*Config){chain, noKeys}, map[string]string{"AWS_ACCESS_KEY_ID": "AKIAUSER", "AWS_SECRET_ACCESS_KEY": secretCanary}, []string{first, second}},
		"a web identity": {
			[]func(*Config){noKeys, chain, func(c *Config) {
				c.AssumeRoleWithWebIdentity = &awsbase.AssumeRoleWithWebIdentity{RoleARN: "web", WebIdentityToken: "t"}
			}}, map[string]string{"AWS_ROLE_ARN": "other", "AWS_WEB_IDENTITY_TOKEN_FILE": "not read beside a token"}, []string{"AssumeRoleWithWebIdentity web", first, second},
		},
		"a web identity of the shell": {
			[]func(*Config){noKeys, func(c *Config) { c.AssumeRoleWithWebIdentity = &awsbase.AssumeRoleWithWebIdentity{} }},
			map[string]string{"AWS_ROLE_ARN": "web", "AWS_WEB_IDENTITY_TOKEN_FILE": file}, []string{"AssumeRoleWithWebIdentity web"},
		},
	} {
		t.Run(name, func(t *testing.T) {
			bareEnvironment(t)
			for name, value := range tt.env {
				t.Setenv(name, value)
			}
			fake := startSTS(t, "")
			c := static(fake.url)
			c.StsRegion, c.CLIVersion, c.UserAgent = "us-west-2", "1.12.6", []string{"mine/4"}
			for _, change := range tt.change {
				change(&c)
			}
			s, err := Open(t.Context(), c)
			if err != nil || s.Account != "111122223333" || s.Partition != "aws" || s.Region != "eu-west-1" {
				t.Fatalf("got %+v, %v", s, err)
			}
			var asked []string
			for _, call := range fake.calls {
				asked = append(asked, strings.TrimSpace(call.Action+" "+call.Role))
				if call.Region != "us-west-2" && call.Region != "" || !strings.HasSuffix(call.Agent, ") cli/1.12.6 (OpenTofu or Terraform) mine/4") {
					t.Errorf("%s is signed for %q, and comes from %q", call.Action, call.Region, call.Agent)
				}
			}
			// Each role is tried before it is used, so that a pair of calls may stand for one.
			if got := slices.Compact(asked); !slices.Equal(got, append(tt.want, "GetCallerIdentity")) {
				t.Errorf("calls are %q", got)
			}
		})
	}
}

// Both guards against the wrong account hold before anything else is done, and each error says what to do.
func TestOpenRefuses(t *testing.T) {
	nowhere := filepath.Join(t.TempDir(), "none")
	web := func(w awsbase.AssumeRoleWithWebIdentity) func(*Config) {
		return func(c *Config) { c.AccessKey, c.SecretKey, c.Token, c.AssumeRoleWithWebIdentity = "", "", "", &w }
	}
	endpoint := func(name, url string) func(*Config) { return func(c *Config) { c.Endpoints[name] = url } }
	role := func(c *Config) { c.AssumeRole = []awsbase.AssumeRole{{RoleARN: roleARN}} }
	for name, tt := range map[string]struct {
		code            string // of STS
		change          func(*Config)
		argument, words string
	}{
		"not allowed":           {"", func(c *Config) { c.AllowedAccountIDs = []string{"9", "4"} }, "allowed_account_ids", "belong to account 111122223333; allowed_account_ids contains 4, 9"},
		"forbidden":             {"", func(c *Config) { c.ForbiddenAccountIDs = []string{"111122223333"} }, "forbidden_account_ids", "Nothing was changed"},
		"check without account": {"", func(c *Config) { c.ForbiddenAccountIDs, c.SkipRequestingAccountId = []string{"1"}, true }, "forbidden_account_ids", "skip_requesting_account_id = false"},
		"expired":               {"ExpiredToken", role, "", "AWS_SESSION_TOKEN"},
		"unknown key":           {"InvalidClientTokenId", nil, "", "(request req-1)"},
		"denied role":           {"AccessDenied", role, "assume_role", "aws sts assume-role --role-session-name check --role-arn " + roleARN},
		"no ARN":                {"", func(c *Config) { c.AssumeRole = []awsbase.AssumeRole{{}} }, "", "IAM Role ARN not set"},
		"no credentials":        {"", func(c *Config) { c.AccessKey, c.SecretKey, c.Token = "", "", "" }, "", `profile = "example"`},
		"no region":             {"", func(c *Config) { c.Region = "" }, "region", `region = "eu-west-1"`},
		"unknown region":        {"", func(c *Config) { c.StsRegion = "mars-1" }, "sts_region", "skip_region_validation = true"},
		"bad URL":               {"", endpoint("ec2", "ftp://me:canary/ @host"), "endpoints", "not an http or https URL"},
		"two URLs":              {"", func(c *Config) { c.Endpoints = map[string]string{"sfn": "http://x", "stepfunctions": "http://y"} }, "endpoints", "stepfunctions is another name of sfn"},
		"proxy":                 {"", func(c *Config) { c.HTTPSProxy = aws.String("http://canary:%zz@x") }, "https_proxy", `https_proxy = "http://`},
		"certificates":          {"", func(c *Config) { c.CustomCABundle = nowhere }, "", "CA bundle"},
		"web, by AWS":           {"InvalidIdentityToken", web(awsbase.AssumeRoleWithWebIdentity{RoleARN: roleARN, WebIdentityToken: webCanary}), webIdentityBlock, "--role-arn " + roleARN + " --web-identity-token TOKEN"},
		"web, no token":         {"", web(awsbase.AssumeRoleWithWebIdentity{RoleARN: roleARN}), webIdentityBlock, "web_identity_token_file = "},
		"web, no file":          {"", web(awsbase.AssumeRoleWithWebIdentity{RoleARN: roleARN, WebIdentityTokenFile: nowhere}), webIdentityBlock, nowhere},
	} {
		t.Run(name, func(t *testing.T) {
			bareEnvironment(t)
			c := static(startSTS(t, tt.code).url)
			c.MaxRetries = 1
			if tt.change != nil {
				tt.change(&c)
			}
			_, err := Open(t.Context(), c)
			wantProblem(t, err, tt.argument, tt.words)
		})
	}
}

// With the attempts of service calls a wrong URL would look like a provider that hangs.
func TestOpenGivesUpOnADeadEndpoint(t *testing.T) {
	for name, role := range map[string]bool{"account": false, "role": true} {
		t.Run(name, func(t *testing.T) {
			bareEnvironment(t)
			url, tries := hangingUp(t)
			c := static(url)
			if role {
				c.MaxRetries, c.AssumeRole = 25, []awsbase.AssumeRole{{RoleARN: roleARN}}
			}
			_, err := Open(t.Context(), c)
			wantProblem(t, err, "", "curl -sSI "+url)
			if got := tries.Load(); got != 3 {
				t.Errorf("%d attempts", got)
			}
		})
	}
	bareEnvironment(t)
	done := make(chan struct{})
	ctx, expire := context.WithCancel(t.Context())
	defer expire()
	server := httptest.NewServer(http.HandlerFunc(func(http.ResponseWriter, *http.Request) { expire(); <-done }))
	defer server.Close()
	defer close(done)
	_, err := Open(expiring{t.Context(), ctx.Done()}, static(server.URL))
	wantProblem(t, err, "", "AWS endpoint unreachable")
}

// expiring is a context whose deadline passes when a channel is closed.
type expiring struct {
	context.Context
	expired <-chan struct{}
}

func (e expiring) Done() <-chan struct{} { return e.expired }

func (e expiring) Err() error {
	select {
	case <-e.expired:
		return context.DeadlineExceeded
	default:
		return nil
	}
}

func TestLogHoldsNoSecret(t *testing.T) {
	bareEnvironment(t)
	var log bytes.Buffer
	t.Setenv("TF_LOG", "TRACE")
	ctx := tflogtest.RootLogger(t.Context(), &log)
	c := static(startSTS(t, "").url)
	c.AssumeRole = []awsbase.AssumeRole{{RoleARN: roleARN, ExternalID: "canary-external-id"}}
	c.Endpoints["sts"] = strings.Replace(c.Endpoints["sts"], "//", "//me:canary-of-the-endpoint@", 1) // which the library logs
	if _, err := Open(ctx, c); err != nil {
		t.Fatal(err)
	}
	if _, err := Open(ctx, static(startSTS(t, "SignatureDoesNotMatch").url)); err == nil {
		t.Fatal("no error")
	}
	// The library logs the session's name: it stands for what it may log one day.
	web := static(startSTS(t, "").url)
	web.AccessKey, web.SecretKey, web.Token = "", "", ""
	web.AssumeRoleWithWebIdentity = &awsbase.AssumeRoleWithWebIdentity{RoleARN: roleARN, SessionName: webCanary, WebIdentityToken: webCanary}
	if _, err := Open(ctx, web); err != nil {
		t.Fatal(err)
	}
	for _, want := range []string{`"operation":"GetCallerIdentity"`, `"code":"SignatureDoesNotMatch"`, `"source":"WebIdentityCredentials"`} {
		if !strings.Contains(log.String(), want) {
			t.Errorf("the log lacks %s:\n%s", want, log.String())
		}
	}
	if strings.Contains(log.String(), "canary") {
		t.Errorf("the log shows a secret:\n%s", log.String())
	}
}

// The URL of the block wins over those of the shell, and over FIPS and dual-stack addresses, which the SDK refuses beside one.
func TestEndpointOfAClient(t *testing.T) {
	for name, tt := range map[string]struct {
		block, fips bool
		env         string
		want        string
	}{
		"block": {true, true, "AWS_ENDPOINT_URL_STS", "own.invalid"}, "shell": {false, false, "AWS_ENDPOINT_URL", "shell.invalid"},
		"FIPS": {false, true, "UNUSED", "sts-fips.us-east-1.amazonaws.com"},
	} {
		t.Run(name, func(t *testing.T) {
			bareEnvironment(t)
			t.Setenv(tt.env, "http://shell.invalid")
			c := static("")
			c.Region, c.UseFIPSEndpoint, c.SkipCredsValidation, c.SkipRequestingAccountId = "us-east-1", tt.fips, true, true
			if tt.block {
				c.Endpoints["sts"] = "http://own.invalid"
			}
			s, err := Open(t.Context(), c)
			if err != nil {
				t.Fatal(err)
			}
			// The library builds a real client of this configuration, as a service package would.
			called := &hosts{}
			s.shared.config.HTTPClient = called
			_, _, _ = awsbase.GetAwsAccountIDAndPartition(t.Context(), *Client(s, "sts", configOf), &awsbase.Config{})
			if len(*called) == 0 || (*called)[0] != tt.want {
				t.Errorf("called %q, want %s", *called, tt.want)
			}
		})
	}
}

// hosts keeps the hosts that are called.
type hosts []string

func (h *hosts) Do(r *http.Request) (*http.Response, error) {
	*h = append(*h, r.URL.Host)
	return nil, errors.New("no network")
}

// paper gives one answer to every call: headers, an empty line, and a body.
type paper string

func (p paper) Do(r *http.Request) (*http.Response, error) {
	return http.ReadResponse(bufio.NewReader(strings.NewReader("HTTP/1.1 200 OK\r\n"+string(p))), r)
}

// What a proxy answers in AWS's place would be read as an empty listing, and an object that is in none has gone.
func TestNonAWSResponsesAreRejected(t *testing.T) {
	const identity = "<GetCallerIdentityResponse><GetCallerIdentityResult><Account>1</Account><Arn>arn:aws:iam::1:user/u</Arn></GetCallerIdentityResult></GetCallerIdentityResponse>"
	bareEnvironment(t)
	c := static("http://127.0.0.1:1")
	c.SkipCredsValidation, c.SkipRequestingAccountId, c.MaxRetries = true, true, 1
	s, err := Open(t.Context(), c)
	if err != nil {
		t.Fatal(err)
	}
	for answer, refused := range map[paper]bool{
		"\r\n<html><body>Blocked by the company</body></html>": true, "\r\n": true,
		"X-Amzn-RequestId: 1\r\n\r\n": false, "\r\n" + identity: false,
	} {
		config := *Client(s, "sts", configOf)
		config.HTTPClient = answer
		_, _, diags := awsbase.GetAwsAccountIDAndPartition(t.Context(), config, &awsbase.Config{})
		if got := diags.HasError() && strings.Contains(diags.Errors()[0].Summary()+diags.Errors()[0].Detail(), "the response is not from AWS"); got != refused {
			t.Errorf("%q: got %v", answer, diags)
		}
	}
}

func TestClientsOfASession(t *testing.T) {
	bareEnvironment(t)
	t.Setenv("AWS_S3_US_EAST_1_REGIONAL_ENDPOINT", "Legacy")
	t.Setenv("AWS_MAX_ATTEMPTS", "7")
	c := static("http://127.0.0.1:1")
	c.Region, c.SkipCredsValidation, c.SkipRequestingAccountId, c.S3UsePathStyle = "us-east-1", true, true, true
	s, err := Open(t.Context(), c)
	if err != nil {
		t.Fatal(err)
	}
	client, other := Client(s, "ec2", configOf), Client(s.In("eu-west-1"), "s3", configOf)
	if Client(s, "ec2", configOf) != client || other == client || client.Region != "us-east-1" || other.Region != "eu-west-1" || s.In("") != s {
		t.Errorf("a client belongs to one region and is made once: %s and %s", client.Region, other.Region)
	}
	if !s.PathStyle() || s.Account != "" || client.Retryer().MaxAttempts() != 7 {
		t.Errorf("settings are lost: %+v", s)
	}
	if transport, ok := client.HTTPClient.(*awshttp.BuildableClient); !ok || transport.GetTransport().ResponseHeaderTimeout != responseTimeout {
		t.Errorf("a request may wait for ever for its answer: %T", client.HTTPClient)
	}
	if _, ok := client.Retryer().(failFastRetryer); !ok {
		t.Errorf("a create whose answer is lost would be sent again by a %T", client.Retryer())
	}
	if err := s.CheckRegion("regions", "eu-nowhere-9"); err == nil {
		t.Error("a region that is none passes")
	}
	legacy, _ := Open(t.Context(), c)
	if got := Client(legacy, "s3", configOf).Region; got != "aws-global" {
		t.Errorf("S3 is called in %s", got)
	}
}

// Credentials are fetched through the proxy too, over connections of another client than that of service calls.
func TestCallsGoThroughAProxy(t *testing.T) {
	bareEnvironment(t)
	proxy := startSTS(t, "")
	c := static("http://sts.invalid")
	c.HTTPProxy, c.AssumeRole = aws.String(strings.TrimPrefix(proxy.url, "http://")), []awsbase.AssumeRole{{RoleARN: roleARN}}
	if s, err := Open(t.Context(), c); err != nil || s.Account != "111122223333" {
		t.Errorf("got %+v, %v", s, err)
	}
	if warnings := c.Warnings(); len(warnings) != 1 || warnings[0].Argument != "http_proxy" {
		t.Errorf("warnings are %v", warnings)
	}
}
