package sandbox

import (
	"fmt"
	"net/http/httptest"
	"net/http/httputil"
	"os"
	"strings"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/credentials"
)

// Region is the default region of emulated accounts.
const Region = "eu-west-1"

// The emulator accepts any credentials.
const (
	accessKey = "AKIAIOSFODNN7EXAMPLE"
	secretKey = "not-a-secret"
)

// Account is an emulated AWS account. The embedded server is its endpoint for all services.
type Account struct {
	*httptest.Server
	ID      string
	Clients *Clients
}

// NewAccount opens an empty account that no other test uses. Bucket names are global, as on AWS.
func (e *Emulator) NewAccount() *Account {
	id := fmt.Sprint(100_000_000_000 + e.accounts.Add(1))
	server := httptest.NewServer(&httputil.ReverseProxy{Rewrite: func(r *httputil.ProxyRequest) {
		// The Host header stays as it is, because S3 reads the bucket from it.
		r.Out.URL.Scheme, r.Out.URL.Host, _ = strings.Cut(e.URL, "://")
		// The emulator knows the account of a role that it has let a caller assume.
		if !strings.Contains(r.In.Header.Get("Authorization"), "Credential=ASIA") {
			r.Out.Header.Set("X-Moto-Account-Id", id)
		}
	}})
	return &Account{Server: server, ID: id, Clients: newClients(aws.Config{
		Region:       Region,
		BaseEndpoint: &server.URL,
		Credentials:  credentials.NewStaticCredentialsProvider(accessKey, secretKey, ""),
	})}
}

// Environment returns the NAME=value settings that send all AWS calls to an endpoint, with dummy credentials.
func Environment(endpoint string) []string {
	return []string{
		"AWS_ENDPOINT_URL=" + endpoint,
		"AWS_ACCESS_KEY_ID=" + accessKey,
		"AWS_SECRET_ACCESS_KEY=" + secretKey,
		"AWS_REGION=" + Region,
		"AWS_EC2_METADATA_DISABLED=true",
		"AWS_CONFIG_FILE=" + os.DevNull,
		"AWS_SHARED_CREDENTIALS_FILE=" + os.DevNull,
	}
}

// Authorization returns the header from which the emulator takes the service and region of a request.
func Authorization(service string) string {
	return fmt.Sprintf("AWS4-HMAC-SHA256 Credential=%s/20250101/%s/%s/aws4_request, SignedHeaders=host, Signature=0",
		accessKey, Region, service)
}
