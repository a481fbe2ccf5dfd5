package s3

import (
	"context"
	"time"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/service/s3"
	"github.com/hashicorp/terraform-plugin-framework/resource/schema"
	"github.com/hashicorp/terraform-plugin-framework/types"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/provider/attrs"
	"github.com/tofu-estate/terraform-provider-estate/internal/provider/engine"
	"github.com/tofu-estate/terraform-provider-estate/internal/provider/service"
)

type bucketPolicy struct {
	Bucket types.String `tfsdk:"bucket"`
	Policy attrs.Policy `tfsdk:"policy"`
}

// BucketPolicy is the resource policy of a bucket.
var BucketPolicy = setting[bucketPolicy]{readBucketPolicy, "NoSuchBucketPolicy"}.resourceType(engine.ResourceType[bucketPolicy]{
	Name: "s3_bucket_policy",
	Doc: `The policy of an S3 bucket.

The bucket's ownership tags protect it. A create adopts an equivalent policy, and fails if the bucket has another one,
unless ` + "`on_existing = \"adopt\"`" + ` is set. S3 rejects a public policy while ` + "`block_public_policy`" + ` is on, so make such a policy
depend on the bucket's public access block.`,
	Attrs: map[string]schema.Attribute{"bucket": bucketAttribute(), "policy": attrs.RequiredPolicy("Policy document, as JSON.")},
	Create: func(ctx context.Context, s *awsclient.Session, plan *bucketPolicy, _ markers.Tags, _ engine.Token) (engine.Key, error) {
		k := engine.Key{plan.Bucket.ValueString()}
		return k, putBucketPolicy(ctx, s, k, nil, plan)
	},
	Updates: []engine.Update[bucketPolicy]{{Attrs: []string{"policy"}, Apply: putBucketPolicy}},
	Delete: func(ctx context.Context, s *awsclient.Session, k engine.Key, _ *bucketPolicy) error {
		_, err := api(s).DeleteBucketPolicy(ctx, &s3.DeleteBucketPolicyInput{Bucket: &k[0]})
		return absent(err)
	},
})

func readBucketPolicy(ctx context.Context, s *awsclient.Session, bucket string) (l engine.Live[bucketPolicy], _ error) {
	out, err := api(s).GetBucketPolicy(ctx, &s3.GetBucketPolicyInput{Bucket: &bucket})
	if err != nil {
		return l, err
	}
	l.Model = bucketPolicy{Bucket: types.StringValue(bucket), Policy: attrs.StoredPolicy(aws.ToString(out.Policy))}
	return l, nil
}

func putBucketPolicy(ctx context.Context, s *awsclient.Session, k engine.Key, _, plan *bucketPolicy) error {
	_, err := api(s).PutBucketPolicy(ctx, &s3.PutBucketPolicyInput{Bucket: &k[0], Policy: attrs.PolicyText(plan.Policy)})
	if service.HasMessage(err, "MalformedPolicy", "Invalid principal") { // S3 learns of a new role late
		return engine.RetryableError{Err: err, Within: 2 * time.Minute}
	}
	return err
}
