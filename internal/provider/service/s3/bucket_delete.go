package s3

import (
	"context"
	"errors"
	"fmt"
	"net/url"
	"slices"
	"strings"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/service/s3"
	s3types "github.com/aws/aws-sdk-go-v2/service/s3/types"
	"github.com/aws/smithy-go"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/provider/engine"
)

// deleteBucket deletes the bucket. With force_destroy it deletes the objects, but only after S3 reports that the bucket is
// not empty, so that a bucket whose deletion is denied keeps them.
func deleteBucket(ctx context.Context, s *awsclient.Session, k engine.Key, prior *bucket) error {
	in := &s3.DeleteBucketInput{Bucket: &k[0]}
	_, err := api(s).DeleteBucket(ctx, in)
	force := prior.ForceDestroy.ValueBool()
	if force && awsclient.HasCode(err, "BucketNotEmpty") {
		if err = emptyBucket(ctx, s, in.Bucket, prior.ObjectLock.ValueBool()); err == nil {
			_, err = api(s).DeleteBucket(ctx, in)
		}
	}
	switch {
	case awsclient.HasCode(err, "BucketNotEmpty") && force:
		return engine.RetryableError{Err: fmt.Errorf("the bucket was not deleted, because objects were written to it while it was being emptied: %w", err)}
	case awsclient.HasCode(err, "BucketNotEmpty"):
		return fmt.Errorf("the bucket contains objects, or old versions of them, and force_destroy is off. Empty it, or "+
			"set force_destroy = true and apply before the destroy. S3 error: %s", awsclient.Message(err))
	}
	awsclient.Kept[tagSets](s).Delete(k.String()) // a new bucket may get the name
	return absent(err)
}

// emptyBucket deletes all versions of all objects, and their delete markers, a page of the listing at a time, until there is none.
func emptyBucket(ctx context.Context, s *awsclient.Session, bucket *string, locked bool) error {
	for before := ""; ; {
		// Keys may contain characters that XML cannot represent, so they are requested URL-encoded.
		page, err := api(s).ListObjectVersions(ctx, &s3.ListObjectVersionsInput{Bucket: bucket, EncodingType: s3types.EncodingTypeUrl})
		if err != nil {
			return fmt.Errorf("listing the objects: %w", err)
		}
		all, err := versionsOf(page)
		if err != nil || len(all) == 0 {
			return err
		}
		first := describeVersion(all[0])
		if first == before {
			return engine.RetryableError{Err: fmt.Errorf("S3 has deleted objects, and still lists %s", first)}
		}
		before = first
		if err := deleteVersions(ctx, s, bucket, all, locked); err != nil {
			return err
		}
	}
}

// versionsOf returns the versions and delete markers of a page.
func versionsOf(page *s3.ListObjectVersionsOutput) ([]s3types.ObjectIdentifier, error) {
	var all []s3types.ObjectIdentifier
	for _, v := range page.Versions {
		all = append(all, s3types.ObjectIdentifier{Key: v.Key, VersionId: v.VersionId})
	}
	for _, m := range page.DeleteMarkers {
		all = append(all, s3types.ObjectIdentifier{Key: m.Key, VersionId: m.VersionId})
	}
	for i := range all {
		key, err := url.QueryUnescape(aws.ToString(all[i].Key))
		if err != nil {
			return nil, fmt.Errorf("decoding the key of an object: %w", err)
		}
		all[i].Key = &key
	}
	return all, nil
}

// deleteVersions deletes a page of versions: in one call, except for keys that XML cannot represent.
func deleteVersions(ctx context.Context, s *awsclient.Session, bucket *string, all []s3types.ObjectIdentifier, locked bool) error {
	var plain []s3types.ObjectIdentifier
	for _, o := range all {
		if !strings.ContainsFunc(aws.ToString(o.Key), outsideXML) {
			plain = append(plain, o)
		} else if err := deleteVersion(ctx, s, bucket, o, locked); err != nil {
			return err
		}
	}
	if len(plain) == 0 {
		return nil
	}
	out, err := api(s).DeleteObjects(ctx, &s3.DeleteObjectsInput{
		Bucket: bucket, Delete: &s3types.Delete{Objects: plain, Quiet: aws.Bool(true)}, BypassGovernanceRetention: bypass(locked),
	})
	if err != nil {
		return fmt.Errorf("deleting objects: %w", err)
	}
	var passing error // returned last, because a permanent error makes waiting pointless
	for _, failed := range out.Errors {
		o := s3types.ObjectIdentifier{Key: failed.Key, VersionId: failed.VersionId}
		code := aws.ToString(failed.Code)
		message := fmt.Sprintf("S3 did not delete the object %s: %s: %s", describeVersion(o), code, aws.ToString(failed.Message))
		switch {
		case slices.Contains([]string{"InternalError", "ServiceUnavailable", "SlowDown"}, code):
			passing = engine.RetryableError{Err: errors.New(message)}
		case locked && code == "AccessDenied":
			if err := deleteWithLegalHold(ctx, s, bucket, o); err != nil {
				return err
			}
		default:
			// Returned as an error of the call, so that a message about a denial can name the missing action.
			return &smithy.OperationError{
				ServiceID: s3.ServiceID, OperationName: "DeleteObjects", Err: &smithy.GenericAPIError{Code: code, Message: message},
			}
		}
	}
	return passing
}

// outsideXML reports whether a character is not allowed in XML 1.0.
func outsideXML(r rune) bool {
	return r < ' ' && !strings.ContainsRune("\t\n\r", r) || r == '\uFFFE' || r == '\uFFFF'
}

// deleteWithLegalHold removes a locked version's legal hold, which is one of the reasons for a denial, and deletes it.
func deleteWithLegalHold(ctx context.Context, s *awsclient.Session, bucket *string, o s3types.ObjectIdentifier) error {
	_, err := api(s).PutObjectLegalHold(ctx, &s3.PutObjectLegalHoldInput{
		Bucket: bucket, Key: o.Key, VersionId: o.VersionId,
		LegalHold: &s3types.ObjectLockLegalHold{Status: s3types.ObjectLockLegalHoldStatusOff},
	})
	if err != nil {
		return fmt.Errorf("taking the legal hold off the object %s: %w", describeVersion(o), err)
	}
	return deleteVersion(ctx, s, bucket, o, true)
}

func deleteVersion(ctx context.Context, s *awsclient.Session, bucket *string, o s3types.ObjectIdentifier, locked bool) error {
	_, err := api(s).DeleteObject(ctx, &s3.DeleteObjectInput{
		Bucket: bucket, Key: o.Key, VersionId: o.VersionId, BypassGovernanceRetention: bypass(locked),
	})
	if err != nil {
		return fmt.Errorf("deleting the object %s: %w", describeVersion(o), err)
	}
	return nil
}

// bypass overrides retention in governance mode. S3 does not accept that for a bucket without object lock.
func bypass(locked bool) *bool {
	if !locked {
		return nil
	}
	return aws.Bool(true)
}

func describeVersion(o s3types.ObjectIdentifier) string {
	return fmt.Sprintf("%q (version %s)", aws.ToString(o.Key), aws.ToString(o.VersionId))
}
