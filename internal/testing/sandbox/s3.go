package sandbox

import (
	"context"
	"errors"

	"github.com/aws/aws-sdk-go-v2/service/s3"
	"github.com/aws/aws-sdk-go-v2/service/s3/types"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
)

func (c *Clients) buckets(ctx context.Context) (all []Resource, _ error) {
	buckets, err := collect(ctx, s3.NewListBucketsPaginator(c.S3, &s3.ListBucketsInput{BucketRegion: &c.config.Region}),
		func(page *s3.ListBucketsOutput) []types.Bucket { return page.Buckets })
	for _, bucket := range buckets {
		out, err := c.S3.GetBucketTagging(ctx, &s3.GetBucketTaggingInput{Bucket: bucket.Name})
		if awsclient.Code(err) == "NoSuchTagSet" {
			out, err = &s3.GetBucketTaggingOutput{}, nil
		}
		if isNotFound(err) {
			continue
		}
		if err != nil {
			return nil, err
		}
		all = append(all, Resource{
			ID:     *bucket.Name,
			Tags:   TagMap(out.TagSet, func(t types.Tag) (_, _ *string) { return t.Key, t.Value }),
			remove: func(ctx context.Context) error { return c.deleteBucket(ctx, bucket.Name) },
		})
	}
	return all, err
}

func (c *Clients) deleteBucket(ctx context.Context, bucket *string) error {
	objects, err := collect(ctx, s3.NewListObjectVersionsPaginator(c.S3, &s3.ListObjectVersionsInput{Bucket: bucket}),
		func(page *s3.ListObjectVersionsOutput) (objects []*s3.DeleteObjectInput) {
			for _, version := range page.Versions {
				objects = append(objects, &s3.DeleteObjectInput{Bucket: bucket, Key: version.Key, VersionId: version.VersionId})
			}
			for _, marker := range page.DeleteMarkers {
				objects = append(objects, &s3.DeleteObjectInput{Bucket: bucket, Key: marker.Key, VersionId: marker.VersionId})
			}
			return objects
		})
	for _, object := range objects {
		err = errors.Join(err, deletion(c.S3.DeleteObject, object)(ctx))
	}
	if err == nil {
		_, err = c.S3.DeleteBucket(ctx, &s3.DeleteBucketInput{Bucket: bucket})
	}
	return err
}

func (c *Clients) bucketPolicy(ctx context.Context, bucket string) ([]Resource, error) {
	if _, err := c.S3.GetBucketPolicy(ctx, &s3.GetBucketPolicyInput{Bucket: &bucket}); err != nil {
		return nil, err
	}
	return []Resource{{ID: bucket, remove: deletion(c.S3.DeleteBucketPolicy, &s3.DeleteBucketPolicyInput{Bucket: &bucket})}}, nil
}

func (c *Clients) publicAccessBlock(ctx context.Context, bucket string) ([]Resource, error) {
	if _, err := c.S3.GetPublicAccessBlock(ctx, &s3.GetPublicAccessBlockInput{Bucket: &bucket}); err != nil {
		return nil, err
	}
	return []Resource{{ID: bucket, remove: deletion(c.S3.DeletePublicAccessBlock, &s3.DeletePublicAccessBlockInput{Bucket: &bucket})}}, nil
}

// versioning returns a resource while versioning is enabled. Deleting it suspends versioning, which S3 cannot turn off.
func (c *Clients) versioning(ctx context.Context, bucket string) ([]Resource, error) {
	out, err := c.S3.GetBucketVersioning(ctx, &s3.GetBucketVersioningInput{Bucket: &bucket})
	if err != nil || out.Status != types.BucketVersioningStatusEnabled {
		return nil, err
	}
	return []Resource{{ID: bucket, remove: deletion(c.S3.PutBucketVersioning, &s3.PutBucketVersioningInput{
		Bucket: &bucket, VersioningConfiguration: &types.VersioningConfiguration{Status: types.BucketVersioningStatusSuspended},
	})}}, nil
}
