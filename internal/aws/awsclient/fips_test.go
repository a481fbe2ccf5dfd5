package awsclient

import (
	"context"
	"io"
	"net"
	"net/http"
	"strings"
	"testing"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/credentials"
	"github.com/aws/aws-sdk-go-v2/service/sts"
)

// fipsNetwork replaces the network, and fails each request to a FIPS host. As a configuration source it asks for FIPS.
type fipsNetwork struct {
	failure error
	hosts   []string
}

func (n *fipsNetwork) Do(r *http.Request) (*http.Response, error) {
	body, _ := io.ReadAll(r.Body)
	if n.hosts = append(n.hosts, strings.Split(r.URL.Host, ".")[0]); strings.Contains(r.URL.Host, "-fips.") && n.failure != nil {
		return nil, n.failure
	}
	if !strings.Contains(string(body), "GetCallerIdentity") {
		return nil, io.ErrUnexpectedEOF
	}
	return (&script{}).Do(r)
}

func (*fipsNetwork) GetUseFIPSEndpoint(context.Context) (aws.FIPSEndpointState, bool, error) {
	return aws.FIPSEndpointStateEnabled, true, nil
}

func TestOnlyAMissingFIPSHostIsReplaced(t *testing.T) {
	const host = "sts-fips.eu-west-1.amazonaws.com"
	missing := &net.DNSError{Name: host, IsNotFound: true}
	for name, c := range map[string]struct {
		failure        error
		endpoint, want string
		fails          bool
	}{
		"the host exists":         {nil, "", "sts-fips sts-fips", false},
		"the host does not exist": {missing, "", "sts-fips sts sts", false},
		"DNS does not respond":    {&net.DNSError{Name: host, IsTimeout: true}, "", "sts-fips sts-fips", true},
		"the proxy is mistyped":   {&net.DNSError{Name: "proxy.test", IsNotFound: true}, "", "sts-fips sts-fips", true},
		"the user chose the host": {missing, "https://" + host, "sts-fips sts-fips", true},
	} {
		network := &fipsNetwork{failure: c.failure}
		s := New(aws.Config{
			HTTPClient: network, ConfigSources: []any{network}, Credentials: credentials.NewStaticCredentialsProvider("k", "s", ""),
			Retryer: func() aws.Retryer { return aws.NopRetryer{} },
		}, "1", "eu-west-1")
		s.shared.endpoints = map[string]string{"sts": c.endpoint}
		client := Client(s, "sts", func(c aws.Config) *sts.Client { return sts.NewFromConfig(c) })
		for range 2 {
			if _, err := client.GetCallerIdentity(t.Context(), nil); (err != nil) != c.fails {
				t.Errorf("%s: error %v", name, err)
			}
		}
		if got := strings.Join(network.hosts, " "); got != c.want {
			t.Errorf("%s: called %s, want %s", name, got, c.want)
		}
	}
}

func TestStandardHost(t *testing.T) {
	for host, want := range map[string]string{
		"ec2-fips.eu-west-1.api.aws":                "ec2.eu-west-1.api.aws",
		"logs-fips.s3-fips.eu-west-1.amazonaws.com": "logs-fips.s3.eu-west-1.amazonaws.com",
		"budgets-fips.amazonaws.com":                "budgets.amazonaws.com",
		"ec2.us-gov-west-1.amazonaws.com":           "ec2.us-gov-west-1.amazonaws.com",
	} {
		if got := standardHost(host); got != want {
			t.Errorf("%s: got %s, want %s", host, got, want)
		}
	}
}
