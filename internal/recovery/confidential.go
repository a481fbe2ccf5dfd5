package recovery

import (
	"slices"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awstypes"
	"github.com/tofu-estate/terraform-provider-estate/internal/discovery"
)

// namePatternOf returns the known parts of the name of a secret or an object, if the name has the placeholder of a random value.
func namePatternOf(i *instance, values []*randomValue) discovery.NamePattern {
	name := awstypes.Of(i.Address.Type).Confidential
	at := slices.IndexFunc(i.masked, func(argument string) bool { return strings.TrimSuffix(argument, "_prefix") == name })
	if at < 0 {
		return discovery.NamePattern{}
	}
	text := i.request.config.GetString(i.masked[at])
	expression, holes, _ := patternWithHoles(text, values, i.masked[at] != name)
	if len(holes) == 0 {
		return discovery.NamePattern{}
	}
	_, start, _ := firstHole(text, values)
	if slices.ContainsFunc(values, (*randomValue).isInteger) { // any number may have been computed from a random integer
		start = strings.IndexAny(text[:start]+"0", "0123456789")
	}
	return discovery.NamePattern{Expression: expression, Prefix: text[:start]}
}
