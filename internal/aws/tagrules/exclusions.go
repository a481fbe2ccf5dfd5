package tagrules

import (
	"fmt"
	"regexp"
	"slices"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awstypes"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
)

// Exclusions are the resources that a provider block leaves untagged. The zero value covers nothing.
type Exclusions struct {
	types   []string
	targets []markers.Target
}

var typePattern = regexp.MustCompile("^aws(_[a-z0-9]+)+$")

// ParseExclusions reads the provider arguments exclude_types and exclude_addresses. An error names the argument.
func ParseExclusions(types, addresses []string) (Exclusions, error) {
	var e Exclusions
	for _, name := range types {
		if !typePattern.MatchString(name) {
			return Exclusions{}, fmt.Errorf("exclude_types: %q is not a resource type such as aws_s3_object", name)
		}
		e.types = append(e.types, awstypes.Name(name))
	}
	for _, address := range addresses {
		target, err := markers.ParseTarget(address)
		if err != nil {
			return Exclusions{}, fmt.Errorf("exclude_addresses: %w", err)
		}
		e.targets = append(e.targets, target)
	}
	return e, nil
}

// Covers reports whether a resource is excluded. Addresses match as they do for -target. If a is zero, only the type
// is compared.
func (e Exclusions) Covers(typeName string, a markers.Address) bool {
	return slices.Contains(e.types, awstypes.Name(typeName)) ||
		slices.ContainsFunc(e.targets, func(t markers.Target) bool { return t.Covers(a) })
}
