package importids

import (
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awstypes"
)

// Type is a resource type with its schemas and its documentation.
type Type struct {
	Name   string
	Schema awstypes.Schema
	Page   Page
	// NoImport is set if the provider rejects every import of the type.
	NoImport bool
}

// Verdict is how an import ID compares with the documentation.
type Verdict string

// The verdicts. Compare returns one of the first three.
const (
	// Verified means that the documentation names the same parts in the same order, and shows the same separators.
	Verified Verdict = "verified"
	// Contradicted means that it names other parts or another order, or shows other separators.
	Contradicted Verdict = "contradicted"
	// Unchecked means that it is too vague for either.
	Unchecked Verdict = "not checkable"
	// Assumed is Verified for an ID with a part that AWS assigns, and that is taken from the end of an ARN of unknown format.
	Assumed Verdict = "assumed to end the ARN"
	// Missing means that the documentation gives the import ID of a taggable type, and the table has none.
	Missing Verdict = "missing from the table"
	// NoImport means that the provider has no import for the type.
	NoImport Verdict = "not importable"
	// NoFormat means that the table has no import ID for an untaggable type, which may have another kind of lookup.
	NoFormat Verdict = "without a format"
)

var (
	optionalPart = regexp.MustCompile(`\[([^\]]*)\]|\{(\w+)/\}`)
	placeholder  = regexp.MustCompile(`\{[^}]*\}`)
	// keyword matches a part in capitals, such as a scope, which stands for whatever the documentation has in its place.
	keyword = regexp.MustCompile(`\b[A-Z][A-Z_]+\b`)
)

// constant is the placeholder that replaces a keyword.
const constant = "constant"

// variants returns a format with each combination of its optional parts.
func variants(format string) []string {
	m := optionalPart.FindStringSubmatchIndex(format)
	if m == nil {
		return []string{format}
	}
	part := strings.Replace(strings.Trim(format[m[0]:m[1]], "[]"), "/}", "}/", 1)
	var out []string
	for _, rest := range variants(format[m[1]:]) {
		out = append(out, format[:m[0]]+rest, format[:m[0]]+part+rest)
	}
	return out
}

// Compare checks a format of the type table. One with optional parts is verified if one of its variants is.
func (t Type) Compare(format string) Verdict {
	var verdicts []Verdict
	for _, variant := range variants(format) {
		if variant != "" && !strings.Contains(variant, "}{") { // adjacent parts are alternatives
			verdicts = append(verdicts, t.compareVariant(variant))
		}
	}
	for _, v := range []Verdict{Verified, Unchecked} {
		if slices.Contains(verdicts, v) {
			return v
		}
	}
	return Contradicted
}

func (t Type) compareVariant(format string) Verdict {
	format = keyword.ReplaceAllString(format, "{"+constant+"}")
	names := awstypes.Placeholders(format)
	isSingle := len(names) == 1 && placeholder.ReplaceAllString(format, "") == ""
	fits := slices.ContainsFunc(t.Page.Examples, func(id string) bool { return fitsExample(format, id) })
	verdict := Unchecked
	if isSingle && slices.Equal(t.identity(), names) {
		verdict = Verified
	}
	switch {
	case len(t.Page.Examples) == 0, verdict == Verified && names[0] == "arn": // the provider's importer then parses an ARN
		return verdict
	case !fits:
		return Contradicted
	case len(names) == 0:
		return Verified
	}
	for _, terms := range t.Page.Descriptions {
		switch {
		case t.describesInOrder(terms, names), isSingle && len(terms) == 1 && t.isOwnARN(names[0], terms[0]):
			return Verified
		case len(terms) == len(names) && t.describesAll(terms, names),
			isSingle && len(terms) > 1 && t.separatorOf(len(terms)) != "":
			verdict = Contradicted
		}
	}
	return verdict
}

// fitsExample reports whether an ID has the separators of a format, and ARNs where the format needs them.
func fitsExample(format, id string) bool {
	literals, pattern := placeholder.Split(format, -1), "^"
	for i, name := range placeholder.FindAllString(format, -1) {
		part := ".*"
		if name == "{arn}" {
			part = "(?i:.*arn.*)" // some examples only say ARN
		}
		pattern += regexp.QuoteMeta(literals[i]) + part
	}
	isARN := strings.HasPrefix(id, "arn:") && !strings.ContainsAny(id, ",|#;")
	if kind := kindOf(wordsOf(format)); isARN && len(literals) == 2 && literals[0] == "" && kind == "name" {
		return false
	}
	return regexp.MustCompile(pattern + regexp.QuoteMeta(literals[len(literals)-1]) + "$").MatchString(id)
}

func (t Type) describesInOrder(terms []Term, names []string) bool {
	return slices.EqualFunc(terms, names, t.describes)
}

// describesAll reports whether each name has a term of its own, in any order.
func (t Type) describesAll(terms []Term, names []string) bool {
	if len(names) == 0 {
		return true
	}
	for i, term := range terms {
		if t.describes(term, names[0]) && t.describesAll(slices.Delete(slices.Clone(terms), i, i+1), names[1:]) {
			return true
		}
	}
	return false
}

// isOwnARN reports whether the placeholder is the resource's ARN, which the term calls its ID and the example shows.
func (t Type) isOwnARN(name string, term Term) bool {
	return name == "arn" && t.describes(term, "id") && strings.HasPrefix(t.Page.Examples[0], "arn:")
}

// identity returns the attributes of the type's identity, without its account and region. If there is only one, its
// value is also the import ID, unless the documentation says otherwise.
func (t Type) identity() []string {
	return slices.DeleteFunc(slices.Sorted(maps.Keys(t.Schema.Identity)), func(name string) bool {
		return awstypes.IsScope(name, t.Schema.Identity[name])
	})
}

// separatorOf returns the character that splits the first example into n parts, or "".
func (t Type) separatorOf(n int) string {
	for _, s := range strings.Split(", | # ; : /", " ") {
		if len(t.Page.Examples) > 0 && strings.Count(t.Page.Examples[0], s) == n-1 {
			return s
		}
	}
	return ""
}
