package values

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awstypes"
	"github.com/tofu-estate/terraform-provider-estate/internal/discovery"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/graph"
)

// namePatternOf returns the known parts of the name of a secret or an object, if the name has the placeholder of a random value.
func namePatternOf(i *graph.Instance, values []*randomValue) discovery.NamePattern {
	name := awstypes.Of(i.Address.Type).Confidential
	at := slices.IndexFunc(i.Masked, func(argument string) bool { return strings.TrimSuffix(argument, "_prefix") == name })
	if at < 0 {
		return discovery.NamePattern{}
	}
	text := i.Request.Config.GetString(i.Masked[at])
	expression, holes, _ := patternWithHoles(text, withStrictPatterns(values), i.Masked[at] != name)
	_, start, _ := firstHole(text, values)
	if len(holes) == 0 {
		if expression, start = integerPattern(text, values, i.Masked[at] != name), len(text); expression == nil {
			return discovery.NamePattern{}
		}
	}
	if slices.ContainsFunc(values, (*randomValue).isInteger) { // any number may have been computed from a random integer
		start = strings.IndexAny(text[:start]+"0", "0123456789")
	}
	return discovery.NamePattern{Expression: expression, Prefix: text[:start]}
}

// withStrictPatterns returns copies of random values that match only what they can be in the name of a secret.
func withStrictPatterns(values []*randomValue) (out []*randomValue) {
	for _, v := range values {
		strict := *v
		strict.spellings = slices.Clone(v.spellings)
		for n, s := range strict.spellings {
			strict.spellings[n].pattern = cmp.Or(s.strict, s.pattern)
		}
		out = append(out, &strict)
	}
	return out
}

// integerPattern returns the pattern of a name whose only random parts are integers that it shows, or nil. An integer that the
// name does not show may have chosen any part of it from a list.
func integerPattern(text string, values []*randomValue, isPrefix bool) *regexp.Regexp {
	numbers := digits.FindAllString(text, -1)
	isHidden := func(v *randomValue) bool { return !v.isInteger() || !slices.Contains(numbers, v.value) }
	if len(values) == 0 || slices.ContainsFunc(values, isHidden) {
		return nil
	}
	pattern := "^" + digits.ReplaceAllLiteralString(regexp.QuoteMeta(text), `\d+`)
	if !isPrefix {
		pattern += "$"
	}
	expression, _ := regexp.Compile(pattern) // nil for a name that is not UTF-8
	return expression
}
