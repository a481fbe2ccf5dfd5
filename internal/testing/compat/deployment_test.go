package compat

import (
	"context"
	"fmt"
	"io"
	"slices"
	"strings"
	"testing"

	"github.com/aws/aws-sdk-go-v2/service/s3"
	"github.com/aws/aws-sdk-go-v2/service/s3/types"

	"github.com/tofu-estate/terraform-provider-estate/internal/provider"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/faultproxy"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/sandbox"
)

// deployment is a directory with an S3 backend. A binding names its backend, and a local one differs between machines.
// It also names the backend's endpoint, so that has a fixed name, and the account's own address is only the proxy.
type deployment struct {
	*directory
	proxy       *faultproxy.Proxy
	bucket, key *string
}

func newDeployment(t *testing.T, kind string, configuration []string) deployment {
	d := deployment{directory: newDirectory(t), bucket: new("state-" + kind), key: new("shop.tfstate")}
	var err error
	d.proxy, err = faultproxy.Start(d.account.URL)
	must(t, err)
	t.Cleanup(d.proxy.Close)
	_, err = d.account.Clients.S3.CreateBucket(t.Context(), &s3.CreateBucketInput{
		Bucket: d.bucket, CreateBucketConfiguration: &types.CreateBucketConfiguration{LocationConstraint: sandbox.Region},
	})
	must(t, err)
	t.Cleanup(d.deleteBuckets)
	d.write("backend.tf", fmt.Sprintf(`terraform {
  backend "s3" {
    bucket         = %q
    key            = %q
    endpoints      = { s3 = "http://state" }
    http_proxy     = %q
    use_path_style = true
  }
}
`, *d.bucket, *d.key, d.account.URL))
	d.env = []string{
		"TOFU_ESTATE=shop", "TF_AWS_DEFAULT_TAGS_Team=web", "AWS_MAX_ATTEMPTS=3", "AWS_ENDPOINT_URL=" + d.proxy.URL(),
		"HTTPS_PROXY=" + d.proxy.URL(), // A call that ignores the endpoint must not reach AWS.
	}
	d.terraform("init")
	d.install(kind)
	d.write("main.tf", strings.Join(configuration, "\n"))
	return d
}

// deleteBuckets frees the backend's bucket name, which is global.
func (d deployment) deleteBuckets() {
	ctx := context.WithoutCancel(d.t.Context())
	buckets, err := d.account.Clients.List(ctx, "estate_s3_bucket")
	must(d.t, err)
	for _, bucket := range buckets {
		must(d.t, bucket.Delete(ctx))
	}
}

func (d deployment) ownedResources() (all []sandbox.Resource) {
	for _, kind := range provider.Types() {
		some, err := d.account.Clients.List(d.t.Context(), "estate_"+kind.Name())
		must(d.t, err)
		all = append(all, some...)
	}
	return slices.DeleteFunc(all, func(r sandbox.Resource) bool { return r.Tags["tofu-estate"] == "" })
}

func (d deployment) writes() []faultproxy.Call {
	return faultproxy.Select(d.proxy.Journal(), faultproxy.Writes())
}

func (d deployment) putState(text string) {
	_, err := d.account.Clients.S3.PutObject(d.t.Context(), &s3.PutObjectInput{Bucket: d.bucket, Key: d.key, Body: strings.NewReader(text)})
	must(d.t, err)
}

func (d deployment) getState() string {
	out, err := d.account.Clients.S3.GetObject(d.t.Context(), &s3.GetObjectInput{Bucket: d.bucket, Key: d.key})
	must(d.t, err)
	defer out.Body.Close()
	text, err := io.ReadAll(out.Body)
	must(d.t, err)
	return string(text)
}
