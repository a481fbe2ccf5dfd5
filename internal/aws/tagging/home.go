package tagging

import (
	"maps"
	"slices"
	"strings"

	"github.com/aws/aws-sdk-go-v2/aws/arn"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awstypes"
)

// globalServices lists the global services by partition and home region, under the names that their ARNs use.
// A home region is the one that the service's requests are signed for.
var globalServices = map[string]map[string][]string{
	"aws": {
		"us-east-1": {
			"bcm-data-exports", "billing", "budgets", "ce", "cloudfront", "cur", "directconnect", "iam", "notifications",
			"notifications-contacts", "organizations", "route53", "route53domains", "savingsplans", "shield", "waf",
		},
		"us-west-2": {"globalaccelerator", "networkmanager", "route53-recovery-control", "route53-recovery-readiness"},
	},
	"aws-cn": {
		"cn-north-1":     {"iam"},
		"cn-northwest-1": {"budgets", "ce", "cloudfront", "cur", "organizations", "route53"},
	},
	"aws-us-gov": {"us-gov-west-1": {"directconnect", "iam", "networkmanager", "organizations", "route53"}},
	"aws-iso":    {"us-iso-east-1": {"budgets", "ce", "iam", "organizations", "route53"}},
	"aws-iso-b":  {"us-isob-east-1": {"budgets", "ce", "iam", "organizations", "route53"}},
	"aws-iso-e":  {"eu-isoe-west-1": {"budgets", "iam", "organizations", "route53"}},
	"aws-iso-f":  {"us-isof-south-1": {"budgets", "ce", "iam", "organizations", "route53"}},
}

// HomeRegion returns the region in which a global service's resources are listed and tagged, "" for a regional service.
func HomeRegion(partition, arnService string) string {
	for region, services := range globalServices[partition] {
		if slices.Contains(services, arnService) {
			return region
		}
	}
	return ""
}

// IsGlobal reports whether a resource belongs to no region. Of Direct Connect's resources, only gateways do.
func IsGlobal(a arn.ARN) bool {
	return a.Region == "" || a.Service != "directconnect" && HomeRegion(a.Partition, a.Service) != ""
}

// HomeRegions returns the sorted home regions of a partition's global services.
func HomeRegions(partition string) []string {
	return slices.Sorted(maps.Keys(globalServices[partition]))
}

// HomeRegionOfType returns the region whose tagging API lists a global resource type, or "" for a regional type.
func HomeRegionOfType(partition, typeName string) string {
	if service := awstypes.ServiceOf(typeName).Global; service != "" {
		return HomeRegion(partition, service)
	}
	_, name, _ := strings.Cut(typeName, "_")
	if strings.HasPrefix(name, "route53_resolver_") {
		return ""
	}
	word, _, _ := strings.Cut(name, "_")
	word = strings.TrimSuffix(word, "config") // route53recoverycontrolconfig
	for region, services := range globalServices[partition] {
		for _, arnService := range services {
			if strings.ReplaceAll(arnService, "-", "") == word {
				return region
			}
		}
	}
	return ""
}
