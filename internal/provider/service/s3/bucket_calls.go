package s3

import (
	"context"
	"errors"
	"fmt"
	"iter"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/service/s3"
	s3types "github.com/aws/aws-sdk-go-v2/service/s3/types"
	"github.com/hashicorp/terraform-plugin-framework/types"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awslist"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/provider/attrs"
	"github.com/tofu-estate/terraform-provider-estate/internal/provider/engine"
)

// getBucket reads the tags, which is all that an ownership check needs; fillBucket adds the rest. It reports no creation
// time, because the one in ListBuckets changes with the bucket's policy.
func getBucket(ctx context.Context, s *awsclient.Session, k engine.Key) (engine.Live[bucket], error) {
	name := k.String()
	l := engine.Live[bucket]{Key: k, Owner: s.Account, Partial: true, Model: modelOf(s, name)}
	var err error
	if l.Tags, err = readTags(ctx, s, name); err == nil {
		return l, nil
	}
	foreign, err := explainError(ctx, s, name, err)
	if foreign {
		return engine.Live[bucket]{
			Key: k, Owner: engine.OtherAccount, Tags: map[string]string{}, Model: bucket{Name: types.StringValue(name)},
		}, nil
	}
	return engine.Live[bucket]{}, err
}

// listBuckets lists the account's buckets in the session's region. The listing shows no tags, so that fillBucket adds
// them to the buckets that are asked for.
func listBuckets(ctx context.Context, s *awsclient.Session, _ markers.Filter) iter.Seq2[engine.Live[bucket], error] {
	all := awslist.Buckets(ctx, api(s), &s3.ListBucketsInput{BucketRegion: aws.String(s.Region), MaxBuckets: aws.Int32(1000)})
	return awsclient.Map(all, func(b s3types.Bucket) (engine.Live[bucket], error) {
		name := aws.ToString(b.Name)
		l := engine.Live[bucket]{Key: engine.Key{name}, Owner: s.Account, Partial: true, Model: modelOf(s, name)}
		l.Model.Region = attrs.String(b.BucketRegion)
		return l, nil
	})
}

// fillBucket adds tags and region where they are not known yet, and the object lock.
func fillBucket(ctx context.Context, s *awsclient.Session, l *engine.Live[bucket]) error {
	name := l.Key.String()
	if l.Tags == nil {
		tags, err := readTags(ctx, s, name)
		if err != nil {
			return fmt.Errorf("reading the tags of the bucket %s: %w", name, absent(err))
		}
		l.Tags = tags
	}
	if l.Model.Region.IsNull() {
		out, err := api(s).HeadBucket(ctx, &s3.HeadBucketInput{Bucket: &name})
		if err != nil {
			foreign, err := explainError(ctx, s, name, err)
			if foreign { // its tags were readable, because the provider does not know its own account
				err = fmt.Errorf("the bucket %s belongs to another account", name)
			}
			return err
		}
		l.Model.Region = attrs.String(out.BucketRegion)
	}
	if region := l.Model.Region.ValueString(); region != "" && region != s.Region {
		return wrongRegionError(name, region, s.Region)
	}
	lock, err := objectLock(ctx, s, name)
	l.Model.ObjectLock = types.BoolValue(lock)
	return err
}

func objectLock(ctx context.Context, s *awsclient.Session, name string) (bool, error) {
	out, err := api(s).GetObjectLockConfiguration(ctx, &s3.GetObjectLockConfigurationInput{Bucket: &name})
	switch {
	// S3's codes for a bucket without object lock, and for a region that lacks it.
	case awsclient.HasCode(err, "ObjectLockConfigurationNotFoundError", "MethodNotAllowed", "NotImplemented"):
		return false, nil
	case err != nil:
		return false, absent(err)
	}
	c := out.ObjectLockConfiguration
	return c != nil && c.ObjectLockEnabled == s3types.ObjectLockEnabledEnabled, nil
}

// lenientRegion is the one region in which a create of a bucket that the account has already succeeds, and resets the
// bucket's access control list. It is also the one that no location constraint names.
const lenientRegion = "us-east-1"

// errExists replaces BucketAlreadyOwnedByYou in the lenient region, where S3 does not return it.
var errExists = errors.New("a bucket of this name exists already")

// createBucket sends the tags with the create. If S3 rejects them, or drops them as some emulators do, the engine writes
// them afterwards.
func createBucket(ctx context.Context, s *awsclient.Session, plan *bucket, tags markers.Tags, _ engine.Token) (engine.Key, error) {
	name := plan.Name.ValueString()
	if !namePattern.MatchString(name) {
		return nil, fmt.Errorf("the name %q %s: S3 accepts other names only for buckets from before 2018", name, nameRule)
	}
	in := &s3.CreateBucketInput{
		Bucket:                     &name,
		ObjectLockEnabledForBucket: plan.ObjectLock.ValueBoolPointer(),
		CreateBucketConfiguration:  configuration(s.Region, tags),
	}
	namespace := namespaceOf(name, s.Region)
	if wanted := plan.Namespace.ValueString(); wanted != "" && wanted != string(namespace) {
		return nil, fmt.Errorf("bucket_namespace is %q, and %q is a name of the namespace %q: names of the account's own "+
			"namespace, and no others, end in -%s-%s-an", wanted, name, namespace, s.Account, s.Region)
	}
	if namespace == s3types.BucketNamespaceAccountRegional {
		in.BucketNamespace = namespace
	}
	free, err := stillFree(ctx, s, name)
	if err != nil {
		return nil, err
	}
	if !free && len(tags) == 0 {
		return nil, errExists
	}
	if _, err = api(s).CreateBucket(ctx, in); len(tags) > 0 && rejectsTags(err) {
		err = createUntagged(ctx, s, in, free, err)
	}
	if err != nil {
		return nil, err
	}
	return engine.Key{name}, nil
}

// createUntagged repeats a create without the tags for which it was rejected.
func createUntagged(ctx context.Context, s *awsclient.Session, in *s3.CreateBucketInput, free bool, rejection error) error {
	if !free {
		return fmt.Errorf("S3 takes no tags with the bucket, and without them it would hand out one that exists; "+
			"allow s3:TagResource, or s3:ListBucket to tell whether it does: %w", rejection)
	}
	in.CreateBucketConfiguration = configuration(s.Region, nil)
	if _, err := api(s).CreateBucket(ctx, in); err != nil {
		return fmt.Errorf("%w (this call was sent without tags, because S3 rejected the first one: %s)", err, awsclient.Message(rejection))
	}
	return nil
}

// configuration returns the body of a create, or nil if it would be empty, which S3 rejects.
func configuration(region string, tags markers.Tags) *s3types.CreateBucketConfiguration {
	if region == lenientRegion && len(tags) == 0 {
		return nil
	}
	c := &s3types.CreateBucketConfiguration{}
	if len(tags) > 0 { // an empty set would be sent too, and rejected like any other
		c.Tags = awsclient.TagList[s3types.Tag](tags)
	}
	if region != lenientRegion {
		c.LocationConstraint = s3types.BucketLocationConstraint(region)
	}
	return c
}

// rejectsTags reports whether a create failed because of its tags. Regions and partitions without that feature report an
// unsupported argument or a malformed body, and a policy may allow s3:CreateBucket without s3:TagResource.
func rejectsTags(err error) bool {
	return awsclient.HasCode(err, "UnsupportedArgument", "MalformedXML") || awsclient.DeniedAction(err) == "s3:TagResource"
}

// stillFree checks the name immediately before a create in the lenient region, and fails if it is taken. An untagged
// bucket that was created since the engine's lookup would otherwise be taken for the new one, and be tagged. Only the
// moment between the two calls remains. A denial without a region is not about the bucket, and proves nothing: the result
// is false, without an error.
func stillFree(ctx context.Context, s *awsclient.Session, name string) (free bool, _ error) {
	if s.Region != lenientRegion {
		return true, nil
	}
	_, err := api(s).HeadBucket(ctx, &s3.HeadBucketInput{Bucket: &name})
	switch {
	case errors.Is(absent(err), engine.ErrNotFound):
		return true, nil
	case err == nil || regionOf(err) != "":
		return false, errExists // the engine reads it and finds out whose it is
	case awsclient.IsDenied(err):
		return false, nil // a create with tags fails for an existing bucket, even in this region
	}
	return false, err
}
