package awslist

import (
	"context"
	"iter"

	"github.com/aws/aws-sdk-go-v2/service/s3"
	"github.com/aws/aws-sdk-go-v2/service/s3/types"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
)

// Buckets lists the account's buckets, without their tags. It takes a client, because callers configure theirs differently.
func Buckets(ctx context.Context, client *s3.Client, in *s3.ListBucketsInput) iter.Seq2[types.Bucket, error] {
	p := s3.NewListBucketsPaginator(client, in)
	return awsclient.Pages(ctx, p, func(o *s3.ListBucketsOutput) []types.Bucket { return o.Buckets })
}
