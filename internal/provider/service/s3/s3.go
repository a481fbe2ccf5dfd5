// Package s3 describes the resource types of the S3 API: buckets and their settings.
//
// A bucket's name is unique among all accounts of a partition. Every call therefore names the expected owner, and a denial
// is examined to find out whether the bucket is another account's.
package s3

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"net/http"
	"regexp"
	"slices"
	"strings"
	"sync"

	"github.com/aws/aws-sdk-go-v2/aws"
	awsmiddleware "github.com/aws/aws-sdk-go-v2/aws/middleware"
	awshttp "github.com/aws/aws-sdk-go-v2/aws/transport/http"
	"github.com/aws/aws-sdk-go-v2/service/s3"
	s3types "github.com/aws/aws-sdk-go-v2/service/s3/types"
	"github.com/aws/aws-sdk-go-v2/service/s3control"
	controltypes "github.com/aws/aws-sdk-go-v2/service/s3control/types"
	"github.com/aws/smithy-go"
	smithyendpoints "github.com/aws/smithy-go/endpoints"
	"github.com/aws/smithy-go/middleware"
	smithyhttp "github.com/aws/smithy-go/transport/http"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awslist"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/provider/engine"
	"github.com/tofu-estate/terraform-provider-estate/internal/provider/service"
)

// absent recognizes a bucket that does not exist. The SDK gives the code NotFound to any 404 without a code of its own, which
// S3 sends only in response to HeadBucket.
func absent(err error) error {
	if call, ok := errors.AsType[*smithy.OperationError](err); ok && call.Operation() == "HeadBucket" {
		return service.Absent(err, "NoSuchBucket", "NotFound")
	}
	return service.Absent(err, "NoSuchBucket")
}

// api returns the session's S3 client. Each of its calls names the expected owner, so that S3 responds with status 403 for
// a bucket of another account. That account could otherwise create a bucket with our name and our tags, and let us read
// them.
func api(s *awsclient.Session) *s3.Client {
	return awsclient.Client(s, "s3", func(c aws.Config) *s3.Client {
		return s3.NewFromConfig(c, func(o *s3.Options) {
			o.UsePathStyle = s.PathStyle()
			o.APIOptions = append(slices.Clone(o.APIOptions), addExpectedOwner(s.Account))
		})
	})
}

// addExpectedOwner adds the expected owner to requests about an existing bucket, before they are signed. With
// skip_requesting_account_id the account is not known.
func addExpectedOwner(account string) func(*middleware.Stack) error {
	return func(stack *middleware.Stack) error {
		return stack.Build.Add(middleware.BuildMiddlewareFunc("ExpectedBucketOwner",
			func(ctx context.Context, in middleware.BuildInput, next middleware.BuildHandler) (middleware.BuildOutput, middleware.Metadata, error) {
				r, ok := in.Request.(*smithyhttp.Request)
				if !ok {
					return middleware.BuildOutput{}, middleware.Metadata{}, errors.New("the request to S3 takes no header")
				}
				if account != "" && !slices.Contains([]string{"CreateBucket", "ListBuckets"}, awsmiddleware.GetOperationName(ctx)) {
					r.Header.Set("X-Amz-Expected-Bucket-Owner", account)
				}
				return next.HandleBuild(ctx, in)
			}), middleware.After)
	}
}

// explainError interprets the error of a call about a bucket: the bucket does not exist, is in another region, or is
// another account's (foreign). Any other error is returned unchanged.
func explainError(ctx context.Context, s *awsclient.Session, bucket string, err error) (foreign bool, _ error) {
	if region := regionOf(err); region != "" && region != s.Region {
		return false, wrongRegionError(bucket, region, s.Region)
	}
	if !awsclient.IsDenied(err) || deniedByCallerPolicy(err) {
		return false, absent(err)
	}
	// S3 responds alike to a missing permission and an unexpected owner. Only the list of our own buckets tells them apart.
	ours, unknown := isOurs(ctx, s, bucket)
	switch {
	case unknown != nil:
		return false, fmt.Errorf("the name %q belongs to a bucket of another account, or %s is not allowed: "+
			"S3 returns the same error for both, and %s, which tells them apart, failed (%s). Use another name in the first case, "+
			"and allow the action in the second. S3 error: %s",
			bucket, awsclient.DeniedAction(err), "s3:ListAllMyBuckets", awsclient.Message(unknown), awsclient.Message(err))
	case ours:
		return false, err
	}
	return true, nil
}

// deniedByCallerPolicy reports whether S3 attributes a denial to the caller's own policies. It does so only for buckets of
// the caller's account and organization, and never for HEAD ("Troubleshoot access denied errors in Amazon S3", S3 user
// guide).
func deniedByCallerPolicy(err error) bool {
	return strings.Contains(awsclient.Message(err), "identity-based policy")
}

// isOurs looks for a bucket among those of our own account, in all regions.
func isOurs(ctx context.Context, s *awsclient.Session, bucket string) (bool, error) {
	all, err := awsclient.All(awslist.Buckets(ctx, api(s), &s3.ListBucketsInput{Prefix: aws.String(bucket)}))
	return slices.ContainsFunc(all, func(b s3types.Bucket) bool { return aws.ToString(b.Name) == bucket }), err
}

// regionOf returns the bucket's region from an error response, or "". S3 includes it when a request went to the wrong
// region.
func regionOf(err error) string {
	if response, ok := errors.AsType[*awshttp.ResponseError](err); ok && response.Response != nil {
		return response.Response.Header.Get("X-Amz-Bucket-Region")
	}
	return ""
}

// wrongRegionError rejects a bucket in another region: its name is taken, and calls in this region would not reach it.
func wrongRegionError(bucket, region, here string) error {
	return fmt.Errorf("the bucket %q exists in %s, and was looked for in %s: set region = %q on the resource, or use another name",
		bucket, region, here, region)
}

// tags writes the tags of buckets. S3 Control changes single tags. If it is unavailable or denied, the whole set is read,
// merged and written through S3, including the tags of others and of AWS. A write by someone else between those two calls
// is lost, and S3 has no condition that prevents it.
var tags = bucketTags{service.Tagger{
	Remove: func(ctx context.Context, s *awsclient.Session, k engine.Key, keys []string) error {
		_, err := control(s).UntagResource(ctx, &s3control.UntagResourceInput{
			AccountId: aws.String(s.Account), ResourceArn: aws.String(arnOf(s, k.String())), TagKeys: keys,
		})
		return err
	},
	Set: func(ctx context.Context, s *awsclient.Session, k engine.Key, tags markers.Tags) error {
		_, err := control(s).TagResource(ctx, &s3control.TagResourceInput{
			AccountId: aws.String(s.Account), ResourceArn: aws.String(arnOf(s, k.String())),
			Tags: awsclient.TagList[controltypes.Tag](tags),
		})
		return err
	},
}}

type bucketTags struct{ service.Tagger }

// Write implements engine.Tagger.
func (t bucketTags) Write(ctx context.Context, s *awsclient.Session, k engine.Key, set markers.Tags, remove []string) error {
	if control(s) == nil {
		return writeTagSet(ctx, s, k.String(), set, remove)
	}
	err := t.Tagger.Write(ctx, s, k, set, remove)
	if !shouldFallBackToS3(err) {
		return err
	}
	whole := writeTagSet(ctx, s, k.String(), set, remove)
	if whole != nil && awsclient.IsDenied(err) {
		return fmt.Errorf("%w; writing the whole set failed too: %w", err, whole)
	}
	return whole
}

// shouldFallBackToS3 reports whether S3 may succeed where S3 Control failed. Regions and partitions without these calls
// respond with 405 or 501, older policies deny them, and S3-compatible services take the path for a bucket name. Only S3
// can confirm that a bucket is gone.
func shouldFallBackToS3(err error) bool {
	response, ok := errors.AsType[*awshttp.ResponseError](err)
	unknown := ok && slices.Contains([]int{http.StatusMethodNotAllowed, http.StatusNotImplemented}, response.HTTPStatusCode())
	return unknown || awsclient.IsDenied(err) || awsclient.HasCode(err, "NoSuchBucket", "NoSuchResource")
}

// tagSets has the last tagSetWrite of each bucket.
type tagSets struct{ sync.Map }

type tagSetWrite struct{ before, after map[string]string }

func writeTagSet(ctx context.Context, s *awsclient.Session, bucket string, set markers.Tags, remove []string) error {
	now, err := readTags(ctx, s, bucket)
	if err != nil {
		return fmt.Errorf("reading the tags to be kept: %w", absent(err))
	}
	read := now
	kept, _ := awsclient.Kept[tagSets](s).Load(bucket)
	if last, ok := kept.(tagSetWrite); ok && maps.Equal(read, last.before) { // writing it back would undo the last write
		now = last.after
	}
	tags := maps.Clone(now)
	for _, key := range remove {
		delete(tags, key)
	}
	maps.Copy(tags, set)
	switch {
	case maps.Equal(tags, now):
		return nil
	case len(tags) == 0:
		_, err = api(s).DeleteBucketTagging(ctx, &s3.DeleteBucketTaggingInput{Bucket: &bucket})
	default:
		// AWS's own tags (aws:…) go along unchanged: S3 takes a set without them for an attempt to remove them.
		_, err = api(s).PutBucketTagging(ctx, &s3.PutBucketTaggingInput{
			Bucket: &bucket, Tagging: &s3types.Tagging{TagSet: awsclient.TagList[s3types.Tag](tags)},
		})
	}
	if err != nil {
		return fmt.Errorf("writing all tags: %w", absent(err))
	}
	awsclient.Kept[tagSets](s).Store(bucket, tagSetWrite{read, tags})
	return nil
}

// readTags returns a bucket's tags, an empty map where it has none.
func readTags(ctx context.Context, s *awsclient.Session, bucket string) (map[string]string, error) {
	out, err := api(s).GetBucketTagging(ctx, &s3.GetBucketTaggingInput{Bucket: &bucket})
	switch {
	case awsclient.HasCode(err, "NoSuchTagSet"):
		return map[string]string{}, nil
	case err != nil:
		return nil, err
	}
	return awsclient.TagMap(out.TagSet), nil
}

// control returns the session's S3 Control client. It returns nil if the account, which every call needs, is not known, or
// if only S3 has a custom endpoint: the two would then be different services.
func control(s *awsclient.Session) *s3control.Client {
	if s.Account == "" {
		return nil
	}
	client := awsclient.Client(s, "s3control", func(c aws.Config) *s3control.Client {
		return s3control.NewFromConfig(c, func(o *s3control.Options) {
			o.EndpointResolverV2 = withoutAccount{s3control.NewDefaultEndpointResolverV2()}
		})
	})
	if api(s).Options().BaseEndpoint != nil && client.Options().BaseEndpoint == nil {
		return nil
	}
	return client
}

// withoutAccount omits the account from the host name of endpoints that are not AWS's. Those of AWS, including VPC
// endpoints, have a name for each account. Others, such as 127.0.0.1, read the account from the header.
type withoutAccount struct{ s3control.EndpointResolverV2 }

var amazonHost = regexp.MustCompile(`\.(amazonaws\.|api\.aws\b)`)

// ResolveEndpoint implements s3control.EndpointResolverV2.
func (w withoutAccount) ResolveEndpoint(ctx context.Context, p s3control.EndpointParameters) (smithyendpoints.Endpoint, error) {
	if p.Endpoint != nil && !amazonHost.MatchString(*p.Endpoint) {
		p.RequiresAccountId = nil
	}
	return w.EndpointResolverV2.ResolveEndpoint(ctx, p)
}
