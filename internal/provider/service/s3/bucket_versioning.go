package s3

import (
	"cmp"
	"context"
	"errors"

	"github.com/aws/aws-sdk-go-v2/service/s3"
	s3types "github.com/aws/aws-sdk-go-v2/service/s3/types"
	"github.com/hashicorp/terraform-plugin-framework-validators/listvalidator"
	"github.com/hashicorp/terraform-plugin-framework/resource/schema"
	"github.com/hashicorp/terraform-plugin-framework/types"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/provider/attrs"
	"github.com/tofu-estate/terraform-provider-estate/internal/provider/engine"
	"github.com/tofu-estate/terraform-provider-estate/internal/provider/service"
)

type bucketVersioning struct {
	Bucket        types.String              `tfsdk:"bucket"`
	Configuration []versioningConfiguration `tfsdk:"versioning_configuration"`
	MFA           types.String              `tfsdk:"mfa"`
}

type versioningConfiguration struct {
	MFADelete types.String `tfsdk:"mfa_delete"`
	Status    types.String `tfsdk:"status"`
}

// neverVersioned is the status of a bucket whose versioning was never configured. S3 itself returns none.
const neverVersioned = "Disabled"

// BucketVersioning is whether a bucket keeps the earlier versions of its objects.
var BucketVersioning = setting[bucketVersioning]{read: readVersioning}.resourceType(engine.ResourceType[bucketVersioning]{
	Name: "s3_bucket_versioning",
	Doc: `Whether an S3 bucket keeps the earlier versions of its objects.

The bucket's ownership tags protect the setting. S3 cannot turn versioning off again, so a destroy suspends it, and existing
versions stay. A bucket with object lock keeps versioning enabled.`,
	Attrs: map[string]schema.Attribute{
		"bucket": bucketAttribute(),
		"mfa": attrs.OptionalString("Serial number of the MFA device, a space, and its current code. S3 requires them to change "+
			"`mfa_delete`, and for every change while that is enabled.", attrs.NotEmpty()),
	},
	Blocks: map[string]schema.Block{"versioning_configuration": attrs.OneBlock("The setting. This block is required.", map[string]schema.Attribute{
		"mfa_delete": attrs.OptionalComputedString("Whether deleting a version needs MFA: `Enabled` or `Disabled`.",
			attrs.OneOf(s3types.MFADelete("").Values()...)),
		"status": attrs.RequiredString("`Enabled`, `Suspended`, or `Disabled` for a bucket that has never had versioning.",
			attrs.OneOf(append(s3types.BucketVersioningStatus("").Values(), neverVersioned)...)),
	}, listvalidator.IsRequired())},
	ConfigOnly: []string{"mfa"},
	Create: func(ctx context.Context, s *awsclient.Session, plan *bucketVersioning, _ markers.Tags, _ engine.Token) (engine.Key, error) {
		k := engine.Key{plan.Bucket.ValueString()}
		return k, putVersioning(ctx, s, k, &bucketVersioning{Configuration: []versioningConfiguration{unversioned}}, plan)
	},
	Updates: []engine.Update[bucketVersioning]{{Attrs: []string{"versioning_configuration", "mfa"}, Apply: putVersioning}},
	Delete:  suspendVersioning,
})

// unversioned is the configuration of a new bucket.
var unversioned = versioningConfiguration{
	MFADelete: types.StringValue(string(s3types.MFADeleteDisabled)), Status: types.StringValue(neverVersioned),
}

func readVersioning(ctx context.Context, s *awsclient.Session, bucket string) (l engine.Live[bucketVersioning], _ error) {
	out, err := api(s).GetBucketVersioning(ctx, &s3.GetBucketVersioningInput{Bucket: &bucket})
	if err != nil {
		return l, err
	}
	l.Model = bucketVersioning{Bucket: types.StringValue(bucket), Configuration: []versioningConfiguration{{
		MFADelete: cmp.Or(attrs.String(&out.MFADelete), unversioned.MFADelete), Status: cmp.Or(attrs.String(&out.Status), unversioned.Status),
	}}}
	l.IsInitial, l.IsUnset = out.Status == s3types.BucketVersioningStatusSuspended, out.Status == "" // a destroy leaves it suspended
	return l, nil
}

func putVersioning(ctx context.Context, s *awsclient.Session, k engine.Key, prior, plan *bucketVersioning) error {
	was, wanted := prior.Configuration[0], plan.Configuration[0]
	wanted.MFADelete = cmp.Or(wanted.MFADelete, was.MFADelete)
	switch {
	case wanted == was:
		return nil
	case wanted.Status.ValueString() == neverVersioned:
		return errors.New(`S3 cannot disable versioning once a bucket has had it; set status = "Suspended"`)
	}
	c := &s3types.VersioningConfiguration{Status: s3types.BucketVersioningStatus(wanted.Status.ValueString())}
	if wanted.MFADelete != was.MFADelete { // S3 requires MFA with this field, even if it does not change
		c.MFADelete = s3types.MFADelete(wanted.MFADelete.ValueString())
	}
	_, err := api(s).PutBucketVersioning(ctx, &s3.PutBucketVersioningInput{Bucket: &k[0], VersioningConfiguration: c, MFA: attrs.Ptr(plan.MFA)})
	return err
}

func suspendVersioning(ctx context.Context, s *awsclient.Session, k engine.Key, prior *bucketVersioning) error {
	if len(prior.Configuration) == 0 || prior.Configuration[0].Status.ValueString() != string(s3types.BucketVersioningStatusEnabled) {
		return engine.ErrRemains
	}
	_, err := api(s).PutBucketVersioning(ctx, &s3.PutBucketVersioningInput{
		Bucket: &k[0], VersioningConfiguration: &s3types.VersioningConfiguration{Status: s3types.BucketVersioningStatusSuspended},
	})
	if err == nil || service.HasMessage(err, "InvalidBucketState", "Object Lock") {
		return engine.ErrRemains
	}
	return absent(err)
}
