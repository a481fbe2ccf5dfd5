package values

import (
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
)

// This file finds candidates for random values, by matching what is planned with placeholders against what is live.

// hole is an occurrence of a placeholder in a planned text.
type hole struct {
	value *randomValue
	spelling
}

// firstHole returns the leftmost and longest placeholder in a text. start is -1 if there is none.
func firstHole(text string, values []*randomValue) (h hole, start, end int) {
	start = -1
	for _, v := range values {
		for _, s := range v.spellings {
			token := s.format(v.placeholder)
			if at := strings.Index(text, token); at >= 0 && (start < 0 || at < start || at == start && at+len(token) > end) {
				h, start, end = hole{v, s}, at, at+len(token)
			}
		}
	}
	return h, start, end
}

var digits = regexp.MustCompile(`\d+`)

// patternWithHoles returns the pattern of a planned text or prefix, with a group for each placeholder, and the text around
// those. A pattern that is too large has no holes; another use may show the value.
func patternWithHoles(planned string, values []*randomValue, isPrefix bool) (_ *regexp.Regexp, holes []hole, around string) {
	hasInteger := slices.ContainsFunc(values, (*randomValue).isInteger)
	literal := func(text string) string {
		if around, text = around+text, regexp.QuoteMeta(text); hasInteger {
			text = digits.ReplaceAllLiteralString(text, `\d+`)
		}
		return "(?i:" + text + ")" // AWS changes the case of some names
	}
	pattern := "(?s)^"
	for h, start, end := firstHole(planned, values); start >= 0; h, start, end = firstHole(planned, values) {
		holes, pattern = append(holes, h), pattern+literal(planned[:start])+"("+h.pattern+")"
		planned = planned[end:]
	}
	switch {
	case isPrefix:
		pattern += literal(planned)
	case len(holes) == 0:
		return nil, nil, planned
	default:
		pattern += literal(strings.TrimSuffix(planned, ".")) + `\.?$` // as in DNS names
	}
	expression, err := regexp.Compile(pattern)
	if err != nil {
		return nil, nil, around
	}
	return expression, holes, around
}

// matchText proposes the values that turn a planned text into one of some live ones. With onlyOne, it proposes
// nothing if several fit.
func matchText(planned string, live []string, values []*randomValue, onlyOne bool) {
	expression, holes, _ := patternWithHoles(planned, values, false)
	if len(holes) == 0 {
		return
	}
	live = slices.DeleteFunc(tfvalue.Distinct(live), func(text string) bool { return !expression.MatchString(text) })
	if onlyOne && len(live) > 1 {
		return
	}
	for _, text := range live {
		for n, group := range expression.FindStringSubmatch(text)[1:] {
			if h := holes[n]; group != h.format(h.value.placeholder) {
				h.value.propose(h.parse(group))
			}
		}
	}
}

// maxEnumerated is the size of the largest range whose integers are all tried, for uses such as a list index.
const maxEnumerated = 8

// matchInteger proposes the integers that turn a planned text into a live one, if the text shows the value plus a
// constant.
func (v *randomValue) matchInteger(planned string, live []string) {
	low, high := tfvalue.Integer(v.arguments, "min"), tfvalue.Integer(v.arguments, "max")
	current, _ := strconv.ParseInt(v.value, 10, 64) // every value was formatted from an integer
	for _, text := range live {
		if !slices.Equal(digits.Split(planned, -1), digits.Split(text, -1)) {
			continue
		}
		found := digits.FindAllString(text, -1)
		for at, number := range digits.FindAllString(planned, -1) {
			from, fromErr := strconv.ParseInt(number, 10, 64)
			to, toErr := strconv.ParseInt(found[at], 10, 64)
			if n := current + to - from; fromErr == nil && toErr == nil && from != to && low <= n && n <= high {
				v.propose(strconv.FormatInt(n, 10))
			}
		}
	}
}

// otherIntegers returns the first few integers of the range, without the current one. all is set if there are no more.
func (v *randomValue) otherIntegers() (others []string, all bool) {
	n, high := tfvalue.Integer(v.arguments, "min"), tfvalue.Integer(v.arguments, "max")
	for ; n <= high && len(others) < maxEnumerated; n++ {
		if text := strconv.FormatInt(n, 10); text != v.value {
			others = append(others, text)
		}
	}
	return others, n > high
}
