package tagging

import (
	"context"
	"errors"
	"maps"
	"slices"
	"strings"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/aws/arn"
	awshttp "github.com/aws/aws-sdk-go-v2/aws/transport/http"
	"github.com/aws/aws-sdk-go-v2/service/autoscaling"
	astypes "github.com/aws/aws-sdk-go-v2/service/autoscaling/types"
	"github.com/aws/aws-sdk-go-v2/service/route53"
	r53types "github.com/aws/aws-sdk-go-v2/service/route53/types"
	"github.com/aws/aws-sdk-go-v2/service/s3"
	s3types "github.com/aws/aws-sdk-go-v2/service/s3/types"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
)

// directAPI reads and writes the tags of one resource through its own service. write removes before it sets.
type directAPI struct {
	read  func(ctx context.Context, s *awsclient.Session) (map[string]string, error)
	write func(ctx context.Context, s *awsclient.Session, set markers.Tags, remove []string) error
}

var notFoundCodes = []string{"NoSuchEntity", "NoSuchKey", "NoSuchBucket", "NoSuchHostedZone", "NoSuchHealthCheck"}

// OneByOne reports whether the resource's tags are read and written in calls of its own, rather than in a batch.
func OneByOne(a arn.ARN) bool {
	_, ok := directCalls(a)
	return ok
}

func directCalls(a arn.ARN) (directAPI, bool) {
	kind, rest, _ := strings.Cut(a.Resource, "/")
	switch {
	case a.Service == "iam":
		return iamCalls(kind, a)
	case a.Service == "autoscaling" && strings.HasPrefix(kind, "autoScalingGroup:"):
		return scalingGroupCalls(rest), true
	case a.Service == "route53" && (kind == "hostedzone" || kind == "healthcheck"):
		return route53Calls(r53types.TagResourceType(kind), rest), true
	case a.Service == "s3" && a.AccountID == "" && rest != "":
		return objectCalls(kind, rest), true
	case a.Service == "s3" && kind == "accesspoint":
		name, key, isObject := strings.Cut(rest, "/")
		a.Resource = kind + "/" + name
		return objectCalls(a.String(), key), isObject
	}
	return directAPI{}, false
}

func scalingClient(s *awsclient.Session) *autoscaling.Client {
	return awsclient.Client(s, "autoscaling", func(c aws.Config) *autoscaling.Client { return autoscaling.NewFromConfig(c) })
}

// scalingGroupCalls never propagates tags to instances, which would then claim the group's address.
func scalingGroupCalls(name string) directAPI {
	const kind = "auto-scaling-group"
	return directAPI{
		read: func(ctx context.Context, s *awsclient.Session) (map[string]string, error) {
			p := autoscaling.NewDescribeTagsPaginator(scalingClient(s), &autoscaling.DescribeTagsInput{
				Filters: []astypes.Filter{{Name: aws.String(kind), Values: []string{name}}},
			})
			tags, err := awsclient.All(awsclient.Pages(ctx, p, func(o *autoscaling.DescribeTagsOutput) []astypes.TagDescription {
				return o.Tags
			}))
			return awsclient.TagMap(tags), err
		},
		write: func(ctx context.Context, s *awsclient.Session, set markers.Tags, remove []string) (err error) {
			var removed []astypes.Tag
			for _, key := range remove {
				removed = append(removed, astypes.Tag{ResourceId: &name, ResourceType: aws.String(kind), Key: &key})
			}
			if len(removed) > 0 {
				_, err = scalingClient(s).DeleteTags(ctx, &autoscaling.DeleteTagsInput{Tags: removed})
			}
			added := awsclient.TagList[astypes.Tag](set)
			for i := range added {
				added[i].ResourceId, added[i].ResourceType, added[i].PropagateAtLaunch = &name, aws.String(kind), aws.Bool(false)
			}
			if len(added) > 0 && err == nil {
				_, err = scalingClient(s).CreateOrUpdateTags(ctx, &autoscaling.CreateOrUpdateTagsInput{Tags: added})
			}
			return err
		},
	}
}

// Route53Tags returns the tags of a hosted zone or a health check, or nil if the response has no tag set.
func Route53Tags(ctx context.Context, s *awsclient.Session, kind r53types.TagResourceType, id string) (map[string]string, error) {
	in := &route53.ListTagsForResourceInput{ResourceType: kind, ResourceId: &id}
	out, err := awsclient.Route53(s).ListTagsForResource(ctx, in)
	if err != nil || out.ResourceTagSet == nil {
		return nil, err
	}
	return awsclient.TagMap(out.ResourceTagSet.Tags), nil
}

func route53Calls(kind r53types.TagResourceType, id string) directAPI {
	const tagsPerCall = 10
	return directAPI{
		read: func(ctx context.Context, s *awsclient.Session) (map[string]string, error) {
			return Route53Tags(ctx, s, kind, id)
		},
		write: func(ctx context.Context, s *awsclient.Session, set markers.Tags, remove []string) error {
			var changes []*route53.ChangeTagsForResourceInput
			for keys := range slices.Chunk(remove, tagsPerCall) {
				changes = append(changes, &route53.ChangeTagsForResourceInput{RemoveTagKeys: keys})
			}
			for tags := range slices.Chunk(awsclient.TagList[r53types.Tag](set), tagsPerCall) {
				changes = append(changes, &route53.ChangeTagsForResourceInput{AddTags: tags})
			}
			for _, in := range changes {
				in.ResourceType, in.ResourceId = kind, &id
				if _, err := awsclient.Route53(s).ChangeTagsForResource(ctx, in); err != nil {
					return err
				}
			}
			return nil
		},
	}
}

// objectClient is a separate type because a session keeps one client per type. The client of estate_s3_bucket rejects
// buckets of other accounts, and an object may be in one.
type objectClient struct{ api *s3.Client }

// inBucketRegion makes an S3 call, and repeats it if S3 names another region: hashicorp/aws 5 does not record an
// object's region in the state.
func inBucketRegion(s *awsclient.Session, call func(*s3.Client) error) error {
	build := func(c aws.Config) objectClient {
		return objectClient{s3.NewFromConfig(c, func(o *s3.Options) { o.UsePathStyle = s.PathStyle() })}
	}
	err := call(awsclient.Client(s, "s3", build).api)
	if failure, ok := errors.AsType[*awshttp.ResponseError](err); ok && failure.Response != nil {
		if region := failure.Response.Header.Get("X-Amz-Bucket-Region"); region != "" && region != s.Region {
			return call(awsclient.Client(s.In(region), "s3", build).api)
		}
	}
	return err
}

// objectCalls merges a change into the object's current tags, because S3 can only replace the whole set.
func objectCalls(bucket, key string) directAPI {
	read := func(ctx context.Context, s *awsclient.Session) (tags map[string]string, err error) {
		err = inBucketRegion(s, func(c *s3.Client) error {
			out, err := c.GetObjectTagging(ctx, &s3.GetObjectTaggingInput{Bucket: &bucket, Key: &key})
			if err == nil {
				tags = awsclient.TagMap(out.TagSet)
			}
			return err
		})
		return tags, err
	}
	write := func(ctx context.Context, s *awsclient.Session, set markers.Tags, remove []string) error {
		tags, err := read(ctx, s)
		if err != nil {
			return err
		}
		for _, name := range remove {
			delete(tags, name)
		}
		maps.Copy(tags, set)
		return inBucketRegion(s, func(c *s3.Client) (err error) {
			if len(tags) == 0 {
				_, err = c.DeleteObjectTagging(ctx, &s3.DeleteObjectTaggingInput{Bucket: &bucket, Key: &key})
				return err
			}
			_, err = c.PutObjectTagging(ctx, &s3.PutObjectTaggingInput{
				Bucket: &bucket, Key: &key, Tagging: &s3types.Tagging{TagSet: awsclient.TagList[s3types.Tag](tags)},
			})
			return err
		})
	}
	return directAPI{read, write}
}
