package tfvalue

import (
	"encoding/json"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
)

// This file compares IAM policy documents. The library awspolicyequivalence, which the native provider uses, pairs whole
// statements, so it cannot tell that split statements equal a merged one, or how much two policies have in common.

// maxGrants limits the grants of one statement. A list that would exceed the limit is not split.
const maxGrants = 1 << 16

var (
	rootARN = regexp.MustCompile(`^arn:[a-z-]+:iam::(\d{12}):root$`)
	// hasStatements spares the decoding of most other text.
	hasStatements = regexp.MustCompile(`(?s)^\s*\{.*"Statement"`)
)

// SamePolicy reports whether two texts are policy documents with the same grants. It does not expand wildcards.
func SamePolicy(a, b string) bool {
	first, second := PolicyGrants(a), PolicyGrants(b)
	return first != nil && second != nil && slices.Equal(first, second)
}

// PolicyGrants returns one canonical line for each combination of an effect, a principal, an action, a resource and the
// conditions that a policy document has. The lines are sorted and distinct. The result is nil if the text is not a policy.
func PolicyGrants(document string) []string {
	if !hasStatements.MatchString(document) || !json.Valid([]byte(document)) {
		return nil
	}
	var policy map[string]any
	decoder := json.NewDecoder(strings.NewReader(document))
	decoder.UseNumber() // a float would change an account ID
	if decoder.Decode(&policy) != nil || policy["Statement"] == nil {
		return nil
	}
	grants := []string{}
	for _, element := range elementsOf(policy["Statement"]) {
		statement, isObject := element.(map[string]any)
		if !isObject || statement["Effect"] == nil {
			return nil
		}
		for _, grant := range grantsOf(statement) {
			if policy["Version"] != "2012-10-17" && strings.Contains(grant, "${") {
				grant += " without variables" // the older language takes them literally
			}
			grants = append(grants, grant)
		}
	}
	slices.Sort(grants)
	return slices.Compact(grants)
}

func grantsOf(statement map[string]any) []string {
	grants := []string{""}
	for _, key := range slices.Sorted(maps.Keys(statement)) {
		values := canonicalValues(key, statement[key])
		if key == "Sid" || key == "Condition" && len(values) == 0 {
			continue
		}
		// A statement applies to each of its principals, actions and resources. Conditions and the elements that begin with
		// "Not" have their meaning only as a whole.
		isSplit := slices.Contains([]string{"Principal", "Action", "Resource"}, key)
		if !isSplit || len(values) == 0 || len(grants)*len(values) > maxGrants {
			values = []string{strings.Join(values, ",")}
		}
		longer := make([]string, 0, len(grants)*len(values))
		for _, grant := range grants {
			for _, value := range values {
				longer = append(longer, strings.TrimPrefix(grant+" "+key+"="+value, " "))
			}
		}
		grants = longer
	}
	return grants
}

// canonicalValues returns the sorted and distinct values of one element of a statement.
func canonicalValues(key string, value any) (out []string) {
	object, isObject := value.(map[string]any)
	switch {
	case key == "Condition" && isObject:
		for operator, tests := range object {
			out = append(out, canonicalConditions(operator, tests)...)
		}
	case strings.HasSuffix(key, "Principal") && isObject:
		for kind, names := range object {
			for _, name := range textsOf(names) {
				out = append(out, canonicalPrincipal(kind, name))
			}
		}
	default:
		for _, text := range textsOf(value) {
			if strings.HasSuffix(key, "Action") {
				text = strings.ToLower(text)
			}
			out = append(out, fmt.Sprintf("%q", text))
		}
	}
	slices.Sort(out)
	return slices.Compact(out)
}

func canonicalPrincipal(kind, name string) string {
	if name == "*" && (kind == "AWS" || kind == "*") {
		return `"*"`
	}
	return fmt.Sprintf("%s:%q", kind, rootARN.ReplaceAllString(name, "$1"))
}

func canonicalConditions(operator string, tests any) (out []string) {
	byKey, isObject := tests.(map[string]any)
	if !isObject {
		return []string{fmt.Sprintf("%s%q", operator, textsOf(tests))}
	}
	for key, values := range byKey {
		out = append(out, fmt.Sprintf("%s(%q)%q", operator, strings.ToLower(key), textsOf(values)))
	}
	return out
}

// textsOf returns a value or the elements of a list as sorted and distinct texts. IAM reads true as "true", and 1 as "1".
func textsOf(value any) (out []string) {
	for _, element := range elementsOf(value) {
		out = append(out, fmt.Sprint(element))
	}
	slices.Sort(out)
	return slices.Compact(out)
}

func elementsOf(value any) []any {
	if list, isList := value.([]any); isList || value == nil {
		return list
	}
	return []any{value}
}
