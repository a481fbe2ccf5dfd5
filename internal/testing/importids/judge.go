package importids

import (
	"maps"
	"slices"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awstypes"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/imports"
)

// guess is what discovery tries for a listed resource of a type without a format: the end of its ARN, or its EC2 ID.
const guess = "{id}"

// Formats returns the import IDs that a row builds, without repeats.
func Formats(row awstypes.Type) (formats []string) {
	all := []string{row.ListedID, row.ImportID}
	for _, f := range row.ARNs {
		all = append(all, f.ImportID)
	}
	if row.DataSource != nil {
		all = append(all, row.DataSource.ImportID)
	}
	for _, format := range append(all, row.NamedBy...) {
		if format != "" && !slices.Contains(formats, format) {
			formats = append(formats, format)
		}
	}
	return formats
}

// Judge returns the verdict on the first of a row's formats, unless another one is contradicted. The later ones name the
// same resource by other arguments.
func (t Type) Judge(row awstypes.Type) Verdict {
	formats, taggable := Formats(row), t.Schema.Taggable(t.Name)
	switch {
	case t.NoImport:
		return NoImport
	case len(formats) == 0 && !taggable:
		return NoFormat
	case len(formats) == 0:
		switch documented := t.Documented(); documented {
		case "":
			return Unchecked
		case guess:
			formats = []string{guess}
		default:
			return Missing
		}
	}
	if slices.ContainsFunc(formats, func(format string) bool { return t.Compare(format) == Contradicted }) {
		return Contradicted
	}
	verdict := t.Compare(formats[0])
	if verdict == Verified && taggable && row.ARNs == nil && !imports.OfEC2(t.Name) && strings.Contains(formats[0], guess) {
		return Assumed
	}
	return verdict
}

// Documented returns the listed_id that the documentation gives for a taggable type, or "" if it is too vague or the ID
// has a part that neither the ARN nor an argument provides.
func (t Type) Documented() string {
	var candidates []string
	if identity := t.identity(); len(identity) == 1 && (identity[0] == "arn" || t.Schema.Arguments[identity[0]]) {
		candidates = append(candidates, "{"+identity[0]+"}")
	}
	for _, terms := range t.Page.Descriptions {
		var parts []string
		for _, term := range terms {
			if name := t.placeholderFor(term, len(terms) == 1); name != "" && !slices.Contains(parts, "{"+name+"}") {
				parts = append(parts, "{"+name+"}")
			}
		}
		// "The `id`" can stand for several parts.
		compound := len(parts) == 1 && parts[0] != "{arn}" && slices.ContainsFunc(t.Page.Examples, separator.MatchString)
		if len(parts) == len(terms) && !compound {
			candidates = append(candidates, strings.Join(parts, t.separatorOf(len(parts))))
		}
	}
	for _, format := range candidates {
		if t.Compare(format) == Verified {
			return format
		}
	}
	return ""
}

// placeholderFor returns the one placeholder that a term describes, or "".
func (t Type) placeholderFor(term Term, alone bool) string {
	switch {
	case t.describes(term, "arn"), alone && len(t.Page.Examples) > 0 && t.isOwnARN("arn", term):
		return "arn"
	case slices.Equal(term.Words, []string{"account", "id"}):
		return "account"
	}
	arguments := slices.DeleteFunc(slices.Sorted(maps.Keys(t.Schema.Arguments)), func(name string) bool {
		return name == "id" || !t.describes(term, name) // the plugin SDK declares every id as optional
	})
	if slices.Contains(arguments, term.Code) {
		return term.Code
	}
	arguments = slices.DeleteFunc(arguments, func(name string) bool {
		words := wordsOf(name)
		// The ID of a provisioned product is not its product_id.
		return t.describes(term, "id") && !slices.Equal(words, term.Words) || !t.Schema.Arguments[name] && kindOf(words) != kindOf(term.Words)
	})
	switch {
	case len(arguments) == 1:
		return arguments[0]
	case len(arguments) == 0 && t.describes(term, "id"):
		return "id"
	}
	return ""
}
