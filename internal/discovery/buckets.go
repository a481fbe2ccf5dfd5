package discovery

import (
	"context"
	"fmt"
	"slices"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/service/s3"
	s3types "github.com/aws/aws-sdk-go-v2/service/s3/types"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awslist"
)

// This file finds buckets. Their names are global, so a name alone shows neither the account nor the region.

// OtherRegionError means that the account has a bucket with the configured name in another region. hashicorp/aws reports that
// bucket as absent, but cannot create it.
type OtherRegionError struct{ Bucket, Region, Configured string }

func (e *OtherRegionError) Error() string {
	return fmt.Sprintf("the bucket %s is in %s, and the configuration has it in %s", e.Bucket, e.Region, e.Configured)
}

// bucketListing has the account's buckets in all regions.
type bucketListing struct {
	names []string
	// regions is "" for a bucket if the endpoint does not return its region.
	regions map[string]string
}

func (a *Account) listBuckets(ctx context.Context, s *awsclient.Session) (bucketListing, error) {
	const pageSize = 10000 // S3 rejects unpaged listings in accounts with a higher bucket quota
	return once(ctx, a, s.Region, "buckets", func() (bucketListing, error) {
		all := bucketListing{regions: map[string]string{}}
		err := awsclient.Each(awslist.Buckets(ctx, s3API(s), &s3.ListBucketsInput{MaxBuckets: aws.Int32(pageSize)}), func(b s3types.Bucket) {
			all.names = append(all.names, aws.ToString(b.Name))
			all.regions[aws.ToString(b.Name)] = aws.ToString(b.BucketRegion)
		})
		return all, err
	})
}

func (l bucketListing) isElsewhere(name, region string) bool {
	return l.regions[name] != "" && l.regions[name] != region
}

// buckets returns the names of the buckets in the session's region.
func (a *Account) buckets(ctx context.Context, s *awsclient.Session) ([]string, error) {
	all, err := a.listBuckets(ctx, s)
	return slices.DeleteFunc(slices.Clone(all.names), func(name string) bool { return all.isElsewhere(name, s.Region) }), err
}

func buckets(ctx context.Context, q *query) error {
	all, err := q.account.listBuckets(ctx, q.session)
	if name := q.value("bucket"); all.isElsewhere(name, q.session.Region) {
		return &OtherRegionError{Bucket: name, Region: all.regions[name], Configured: q.session.Region}
	}
	for _, name := range all.names {
		if q.names("bucket", name) && !all.isElsewhere(name, q.session.Region) {
			q.add(name)
		}
	}
	return err
}

// OwnsBucket implements Source. The listing may be denied or older than the bucket, so S3 is asked about a bucket that the listing
// lacks. S3 denies a request whose expected owner is wrong.
func (a *Account) OwnsBucket(ctx context.Context, region, name string) (bool, error) {
	s, err := a.session(region)
	if err != nil {
		return false, err
	}
	all, _ := a.listBuckets(ctx, s)
	if _, isListed := all.regions[name]; isListed {
		return true, nil
	}
	_, err = s3API(s).HeadBucket(ctx, &s3.HeadBucketInput{Bucket: &name, ExpectedBucketOwner: &s.Account})
	if err != nil && !awsclient.IsDenied(err) {
		return false, fmt.Errorf("checking which account owns the bucket: %w", err)
	}
	return err == nil, nil
}
