package s3

import (
	"context"

	"github.com/aws/aws-sdk-go-v2/service/s3"
	s3types "github.com/aws/aws-sdk-go-v2/service/s3/types"
	"github.com/hashicorp/terraform-plugin-framework/resource/schema"
	"github.com/hashicorp/terraform-plugin-framework/types"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/provider/attrs"
	"github.com/tofu-estate/terraform-provider-estate/internal/provider/engine"
)

type publicAccessBlock struct {
	BlockPublicAcls       types.Bool   `tfsdk:"block_public_acls"`
	BlockPublicPolicy     types.Bool   `tfsdk:"block_public_policy"`
	Bucket                types.String `tfsdk:"bucket"`
	IgnorePublicAcls      types.Bool   `tfsdk:"ignore_public_acls"`
	RestrictPublicBuckets types.Bool   `tfsdk:"restrict_public_buckets"`
	SkipDestroy           types.Bool   `tfsdk:"skip_destroy"`
}

// PublicAccessBlock keeps the policies and ACLs of a bucket from granting public access.
var PublicAccessBlock = accessBlockSetting.resourceType(engine.ResourceType[publicAccessBlock]{
	Name: "s3_bucket_public_access_block",
	Doc: `The settings that keep the policy and ACLs of an S3 bucket from granting public access.

The bucket's ownership tags protect them. S3 turns all four on for a new bucket, and **this resource turns off those that it does
not set.** A destroy removes all four, unless ` + "`skip_destroy`" + ` is on. A create overwrites S3's defaults only on a bucket of this
estate. To overwrite any other values, set ` + "`on_existing = \"adopt\"`" + `.`,
	Attrs: map[string]schema.Attribute{
		"block_public_acls":   attrs.DefaultBool(false, "Whether S3 rejects new public ACLs. Default `false`."),
		"block_public_policy": attrs.DefaultBool(false, "Whether S3 rejects a new public bucket policy. Default `false`."),
		"bucket":              bucketAttribute(),
		"ignore_public_acls":  attrs.DefaultBool(false, "Whether S3 disregards existing public ACLs. Default `false`."),
		"restrict_public_buckets": attrs.DefaultBool(false,
			"Whether a public bucket policy applies only to this account and to AWS services. Default `false`."),
		"skip_destroy": schema.BoolAttribute{Optional: true, MarkdownDescription: "Whether a destroy leaves the settings on the bucket."},
	},
	ConfigOnly: []string{"skip_destroy"},
	KeepFlag:   "skip_destroy",
	Create: func(ctx context.Context, s *awsclient.Session, plan *publicAccessBlock, _ markers.Tags, _ engine.Token) (engine.Key, error) {
		k := engine.Key{plan.Bucket.ValueString()}
		return k, putAccessBlock(ctx, s, k, nil, plan)
	},
	Updates: []engine.Update[publicAccessBlock]{
		{Attrs: []string{"block_public_acls", "block_public_policy", "ignore_public_acls", "restrict_public_buckets"}, Apply: putAccessBlock},
		{Attrs: []string{"skip_destroy"}},
	},
	Delete: func(ctx context.Context, s *awsclient.Session, k engine.Key, _ *publicAccessBlock) error {
		_, err := api(s).DeletePublicAccessBlock(ctx, &s3.DeletePublicAccessBlockInput{Bucket: &k[0]})
		return absent(err)
	},
})

var accessBlockSetting = setting[publicAccessBlock]{readAccessBlock, "NoSuchPublicAccessBlockConfiguration"}

func readAccessBlock(ctx context.Context, s *awsclient.Session, bucket string) (l engine.Live[publicAccessBlock], _ error) {
	out, err := api(s).GetPublicAccessBlock(ctx, &s3.GetPublicAccessBlockInput{Bucket: &bucket})
	if err != nil {
		return l, err
	}
	m := &l.Model
	attrs.FromAWS(m, out.PublicAccessBlockConfiguration)
	m.Bucket = types.StringValue(bucket)
	l.IsInitial = m.BlockPublicAcls.ValueBool() && m.BlockPublicPolicy.ValueBool() && m.IgnorePublicAcls.ValueBool() && m.RestrictPublicBuckets.ValueBool()
	return l, nil
}

func putAccessBlock(ctx context.Context, s *awsclient.Session, k engine.Key, _, plan *publicAccessBlock) error {
	in := &s3.PutPublicAccessBlockInput{Bucket: &k[0], PublicAccessBlockConfiguration: &s3types.PublicAccessBlockConfiguration{}}
	attrs.ToAWS(in.PublicAccessBlockConfiguration, plan)
	_, err := api(s).PutPublicAccessBlock(ctx, in)
	return err
}
