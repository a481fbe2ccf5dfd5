package awsclient

import (
	"cmp"
	"context"
	"slices"

	"github.com/aws/aws-sdk-go-v2/config"
	"github.com/hashicorp/aws-sdk-go-base/v2/endpoints"
)

// PartitionOf returns the partition of a region. It is "aws" for a region that the SDK does not know.
func PartitionOf(region string) string {
	partition, _ := endpoints.PartitionForRegion(endpoints.DefaultPartitions(), region)
	return cmp.Or(partition.ID(), endpoints.AwsPartitionID)
}

// DefaultRegions returns the regions in which the AWS CLI works without an option: those of the environment and of a profile.
// The profile "" is that of the environment. What cannot be read names no region.
func DefaultRegions(ctx context.Context, profile string) []string {
	env, _ := config.NewEnvConfig()
	shared, _ := config.LoadSharedConfigProfile(ctx, cmp.Or(profile, env.SharedConfigProfile, config.DefaultSharedConfigProfile),
		func(o *config.LoadSharedConfigOptions) {
			o.ConfigFiles, o.CredentialsFiles = []string{cmp.Or(env.SharedConfigFile, config.DefaultSharedConfigFilename())}, []string{}
		})
	return slices.DeleteFunc([]string{env.Region, shared.Region}, func(region string) bool { return region == "" })
}
