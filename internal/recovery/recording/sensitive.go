package recording

import (
	"cmp"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/match"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/report"
)

// sensitive knows which values a recording must not have.
type sensitive struct {
	// paths has the sensitive paths of each type, such as "auth.token". They count for all of its instances and candidates.
	paths map[string]map[string]bool
	// types has the type of each address.
	types      map[string]string
	pseudonyms map[string]string
	// replacer is nil until seal is called.
	replacer *strings.Replacer
}

func newSensitive() sensitive {
	return sensitive{paths: map[string]map[string]bool{}, types: map[string]string{}, pseudonyms: map[string]string{}}
}

func (s *sensitive) addPaths(typeName string, paths []string) {
	if s.paths[typeName] == nil {
		s.paths[typeName] = map[string]bool{}
	}
	for _, path := range paths {
		s.paths[typeName][path] = true
		s.paths[typeName][strings.TrimSuffix(path, "_wo")] = true // an import reads value_wo into value
	}
}

// isSensitive reports whether a path is sensitive, or is inside one that is.
func (s *sensitive) isSensitive(typeName, path string) bool {
	if report.IsSecretPlace(typeName, path) {
		return true
	}
	for ; path != ""; path = path[:max(strings.LastIndexByte(path, '.'), 0)] {
		if s.paths[typeName][path] {
			return true
		}
	}
	return false
}

// pseudonym only counts, so that it shows nothing about a secret but where else that occurs.
func (s *sensitive) pseudonym(secret string) string {
	if secret != "" && s.pseudonyms[secret] == "" {
		s.pseudonyms[secret] = fmt.Sprintf("sensitive-%dx", len(s.pseudonyms)+1)
	}
	return s.pseudonyms[secret]
}

// hide replaces a sensitive text. It keeps the tokens of a tracing plan, which show references.
func (s *sensitive) hide(text string) string {
	var out strings.Builder
	tokens := match.Token.FindAllString(text, -1)
	for n, part := range match.Token.Split(text, -1) {
		if out.WriteString(s.pseudonym(part)); n < len(tokens) {
			out.WriteString(tokens[n])
		}
	}
	return out.String()
}

// seal prepares redact, once all sensitive texts have been seen. A question can have a part of one, where an ID was expected.
func (s *sensitive) seal(r Recording) {
	secrets := slices.Sorted(maps.Keys(s.pseudonyms))
	for _, step := range r.Steps {
		for _, f := range step.Facts {
			if part := f.Question.Value; slices.ContainsFunc(secrets, func(secret string) bool { return strings.Contains(secret, part) }) {
				s.pseudonym(part)
			}
		}
	}
	var pairs []string
	longestFirst := func(a, b string) int { return cmp.Or(len(b)-len(a), strings.Compare(a, b)) }
	for _, secret := range slices.SortedFunc(maps.Keys(s.pseudonyms), longestFirst) {
		if quoted := strconv.Quote(secret); len(secret) >= report.MinSecretLength {
			for _, spelling := range []string{secret, quoted[1 : len(quoted)-1], regexp.QuoteMeta(secret)} {
				pairs = append(pairs, spelling, s.pseudonyms[secret])
			}
		}
	}
	s.replacer = strings.NewReplacer(pairs...)
}

// redact replaces the secrets inside a text that is not sensitive itself, such as an ID or an error message.
func (s *sensitive) redact(text string) string {
	if s.replacer == nil {
		return text
	}
	return s.replacer.Replace(text)
}
