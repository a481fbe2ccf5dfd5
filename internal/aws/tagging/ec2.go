package tagging

import (
	"context"
	"fmt"
	"iter"
	"maps"
	"slices"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/service/ec2"
	ec2types "github.com/aws/aws-sdk-go-v2/service/ec2/types"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
)

// ec2Page is the largest page of DescribeTags. EC2 throttles unpaged requests, and they can time out.
const ec2Page = 1000

// EC2IDs returns the sorted ids of the estates' EC2 resources in the session's region.
func EC2IDs(ctx context.Context, s *awsclient.Session, estates []string) ([]string, error) {
	found, _, err := describeEC2Tags(ctx, s, awsclient.EC2Filter("key", markers.EstateKey), awsclient.EC2Filter("value", estates...))
	return slices.Sorted(maps.Keys(found)), err
}

// EC2Tags returns all tags of the given EC2 resources, by id.
func EC2Tags(ctx context.Context, s *awsclient.Session, ids []string) (map[string]map[string]string, error) {
	out := map[string]map[string]string{}
	for batch := range slices.Chunk(ids, ReadAtOnce) {
		found, _, err := describeEC2Tags(ctx, s, awsclient.EC2Filter("resource-id", batch...))
		if err != nil {
			return nil, err
		}
		maps.Copy(out, found)
	}
	return out, nil
}

// EC2Bound returns the IDs of the EC2 resources that are tagged with the bindings, by binding.
func EC2Bound(ctx context.Context, s *awsclient.Session, bindings []string) (map[string][]string, error) {
	all, _, err := describeEC2Tags(ctx, s, awsclient.EC2Filter("key", markers.BindingKey), awsclient.EC2Filter("value", bindings...))
	out := map[string][]string{}
	for _, id := range slices.Sorted(maps.Keys(all)) {
		binding := all[id][markers.BindingKey]
		out[binding] = append(out[binding], id)
	}
	return out, err
}

// describeEC2Tags returns the tags that match the filters, and the types of their resources, both by ID. With an error
// it returns a partial result.
func describeEC2Tags(ctx context.Context, s *awsclient.Session, filters ...ec2types.Filter) (tags map[string]map[string]string, types map[string]string, err error) {
	tags, types = map[string]map[string]string{}, map[string]string{}
	list := func(by ...ec2types.Filter) iter.Seq2[ec2types.TagDescription, error] {
		p := ec2.NewDescribeTagsPaginator(awsclient.EC2(s), &ec2.DescribeTagsInput{Filters: by, MaxResults: aws.Int32(ec2Page)})
		return awsclient.Pages(ctx, p, func(o *ec2.DescribeTagsOutput) []ec2types.TagDescription { return o.Tags })
	}
	err = awsclient.Each(awsclient.EC2Filtered(list, filters...), func(t ec2types.TagDescription) {
		id := aws.ToString(t.ResourceId)
		if tags[id] == nil {
			tags[id], types[id] = map[string]string{}, string(t.ResourceType)
		}
		tags[id][aws.ToString(t.Key)] = aws.ToString(t.Value)
	})
	if err != nil {
		err = fmt.Errorf("listing the tags of EC2 in %s: %w", s.Region, err)
	}
	return tags, types, err
}

// WriteEC2 removes and then sets tags on EC2 resources. If a call fails for one of them, it changes none.
func WriteEC2(ctx context.Context, s *awsclient.Session, ids []string, set markers.Tags, remove []string) (err error) {
	if len(remove) > 0 {
		in := &ec2.DeleteTagsInput{Resources: ids}
		for _, key := range remove {
			in.Tags = append(in.Tags, ec2types.Tag{Key: &key}) // without a value, any value matches
		}
		_, err = awsclient.EC2(s).DeleteTags(ctx, in)
	}
	if len(set) > 0 && err == nil {
		_, err = awsclient.EC2(s).CreateTags(ctx, &ec2.CreateTagsInput{Resources: ids, Tags: awsclient.TagList[ec2types.Tag](set)})
	}
	return err
}
