package tagging

import (
	"context"
	"maps"
	"slices"

	"github.com/aws/aws-sdk-go-v2/aws/arn"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
)

// All returns every tagged resource that the tagging API and EC2 list in the session's region, by ARN. With an error
// it returns a partial result. If estates are given, only their resources are listed.
func All(ctx context.Context, s *awsclient.Session, estates ...string) (map[string]map[string]string, error) {
	out, err := Resources(ctx, s, estates)
	if err != nil {
		return nil, err
	}
	tags, types, err := ec2TagsOf(ctx, s, estates)
	for name := range out { // the tagging API may still list tags that EC2 has removed
		a, _ := arn.Parse(name)
		if id := LastPart(a); a.Service == "ec2" && (err == nil || tags[id] != nil) {
			out[name] = map[string]string{}
			maps.Copy(out[name], tags[id])
			delete(tags, id)
		}
	}
	for id, one := range tags {
		out[arn.ARN{Partition: s.Partition, Service: "ec2", Region: s.Region, AccountID: s.Account, Resource: types[id] + "/" + id}.String()] = one
	}
	return out, err
}

// ec2TagsOf is describeEC2Tags for the resources of some estates, or for all. A filter selects tags, not resources, so
// the other tags take further calls.
func ec2TagsOf(
	ctx context.Context, s *awsclient.Session, estates []string,
) (tags map[string]map[string]string, types map[string]string, err error) {
	if len(estates) == 0 {
		return describeEC2Tags(ctx, s)
	}
	_, types, err = describeEC2Tags(ctx, s, awsclient.EC2Filter("key", markers.EstateKey), awsclient.EC2Filter("value", estates...))
	if err == nil {
		tags, err = EC2Tags(ctx, s, slices.Sorted(maps.Keys(types)))
	}
	return tags, types, err
}
