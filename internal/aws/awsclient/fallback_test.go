package awsclient

import (
	"errors"
	"io"
	"net/http"
	"net/http/httptest"
	"regexp"
	"strings"
	"testing"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/credentials"
	"github.com/aws/aws-sdk-go-v2/service/sts"
)

func TestFallbackRepeatsOnlyADeniedCallInTheSameAccount(t *testing.T) {
	for name, c := range map[string]struct {
		// key is also the error code that its calls get, except for "OK".
		key, otherKey, otherAccount, wantKeys, wantCode string
	}{
		"allowed":         {"OK", "OK", "1", "OK", ""},
		"denied":          {"AccessDenied", "OK", "1", "AccessDenied OK", ""},
		"both denied":     {"AccessDenied", "UnauthorizedOperation", "1", "AccessDenied UnauthorizedOperation", "AccessDenied"},
		"another account": {"AccessDenied", "OK", "2", "AccessDenied", "AccessDenied"},
		"no credentials":  {"AccessDenied", "", "1", "AccessDenied", "AccessDenied"},
		"another error":   {"NoSuchEntity", "OK", "1", "NoSuchEntity", "NoSuchEntity"},
	} {
		t.Run(name, func(t *testing.T) {
			var keys []string
			server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
				key := regexp.MustCompile(`Credential=(\w+)`).FindStringSubmatch(r.Header.Get("Authorization"))[1]
				if keys = append(keys, key); key == "OK" {
					_, _ = io.WriteString(w, "<R><GetCallerIdentityResult/></R>")
				} else {
					http.Error(w, "<ErrorResponse><Error><Code>"+key+"</Code></Error></ErrorResponse>", http.StatusForbidden)
				}
			}))
			defer server.Close()
			session := func(key, account string) *Session {
				config := aws.Config{BaseEndpoint: &server.URL, Credentials: credentials.NewStaticCredentialsProvider(key, "x", "")}
				return New(config, account, "eu-west-1")
			}
			s := session(c.key, "1").WithFallback(func() (*Session, error) {
				if c.otherKey == "" {
					return nil, errors.New("no credentials")
				}
				return session(c.otherKey, c.otherAccount), nil
			})
			client := Client(s.In("us-west-2"), "sts", func(c aws.Config) *sts.Client { return sts.NewFromConfig(c) })
			_, err := client.GetCallerIdentity(t.Context(), nil)
			if got := strings.Join(keys, " "); got != c.wantKeys || Code(err) != c.wantCode || (err == nil) != (c.wantCode == "") {
				t.Errorf("called with %q, and got %v; want %q and %q", got, err, c.wantKeys, c.wantCode)
			}
		})
	}
}
