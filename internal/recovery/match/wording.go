package match

import (
	"cmp"
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awstypes"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
)

// This file compares names as a person does, to whom "Shop Web Server" and "shop-web" are nearly the same.

var (
	// word matches a word, a number, or a word in camel case.
	word = regexp.MustCompile(`[A-Z]+[a-z]*|[a-z]+|[0-9]+`)
	// environments has the words that commonly name a deployment, each with its usual spelling.
	environments = map[string]string{
		"prod": "prod", "prd": "prod", "production": "prod", "stage": "staging", "staging": "staging", "stg": "staging",
		"dev": "dev", "development": "dev", "test": "test", "testing": "test", "qa": "qa", "uat": "uat", "sandbox": "sandbox",
	}
)

// wordsOf returns the distinct words of a name, in lower case and without the s of a plural.
func wordsOf(name string) []string {
	all := word.FindAllString(name, -1)
	for n, one := range all {
		if one = strings.ToLower(one); len(one) > 3 {
			one = strings.TrimSuffix(one, "s")
		}
		all[n] = cmp.Or(environments[one], one)
	}
	return tfvalue.Distinct(all)
}

// likeness is between 0 for names without a common word, and 1 for names with the same words. The configured words count
// more, because consoles add words and suffixes of their own. weight says how much a word tells.
func likeness(configured, live []string, weight func(string) float64) float64 {
	if len(configured) == 0 || len(live) == 0 {
		return 0
	}
	joined := strings.Join(live, "")
	if strings.Join(configured, "") == joined {
		return 1
	}
	share := func(words, others []string, joined string) float64 {
		var common, all float64
		for _, one := range words {
			if all += weight(one); slices.Contains(others, one) || len(one) > 3 && strings.Contains(joined, one) {
				common += weight(one)
			}
		}
		return common / all
	}
	return 0.65*share(configured, live, joined) + 0.35*share(live, configured, strings.Join(configured, ""))
}

// nameOtherEnvironments reports whether each of two lists of words names a deployment, and they have none in common.
func nameOtherEnvironments(a, b []string) bool {
	isEnvironment := func(one string) bool { return environments[one] != "" }
	return slices.ContainsFunc(a, isEnvironment) && slices.ContainsFunc(b, isEnvironment) &&
		!slices.ContainsFunc(a, func(one string) bool { return isEnvironment(one) && slices.Contains(b, one) })
}

// isOwnName reports whether an attribute is what people call a resource. The key_name of a server is the name of another resource.
func (i *Instance) isOwnName(attribute string) bool {
	if attribute == nameTag || attribute == "name" || i.hasRole(attribute, awstypes.RoleChildName) || i.hasRole(attribute, awstypes.RoleArbitraryName) {
		return true
	}
	if isRange(attribute) || !i.hasRole(attribute, awstypes.RoleName) || !i.isTaggable() && i.namesAnother(attribute) {
		return false
	}
	noun, _, isCompound := strings.Cut(attribute, "_")
	return !isCompound || i.Config["name"] == nil && (strings.Contains(i.Type, noun) && noun != "db" || attribute == "domain_name")
}

// namesAnother reports whether an argument of an untaggable instance has the name of another resource.
func (i *Instance) namesAnother(argument string) bool {
	return len(i.Sources[argument]) > 0 || slices.Contains(awstypes.Placeholders(awstypes.Of(i.Type).ParentID), argument)
}

// nameWords returns the words of each name among some values, in the order of the attributes.
func (i *Instance) nameWords(values Scalars) (out [][]string) {
	for _, attribute := range i.nameArguments(values) {
		out = append(out, wordsOf(values[attribute]))
	}
	return out
}

// nameArguments returns the attributes among some values that name the resource itself.
func (i *Instance) nameArguments(values Scalars) []string {
	return slices.DeleteFunc(slices.Sorted(maps.Keys(values)), func(name string) bool { return !i.isOwnName(strings.TrimSuffix(name, "_prefix")) })
}
