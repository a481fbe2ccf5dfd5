package imports

import (
	"strings"

	"github.com/aws/aws-sdk-go-v2/aws/arn"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awstypes"
)

// Candidate is an import ID for a listed resource whose type has no known ARN format.
type Candidate struct {
	ID string
	// FromARN is set if a part of the ID is the ARN or its end. Otherwise the ID names what the configuration describes,
	// which need not be the listed resource.
	FromARN bool
	// Evident is set if the ARN confirms the ID: the ID has the whole ARN, or the ARN ends with the arguments.
	Evident bool
}

// Listed fills a type's listed_id. The ID is "" if the type has none, or if an argument is unset or unknown.
func Listed(resourceType, resourceARN string, arguments awstypes.Values) Candidate {
	format := awstypes.Of(resourceType).ListedID
	a, err := arn.Parse(resourceARN)
	if err != nil || format == "" {
		return Candidate{}
	}
	var used []string
	id := awstypes.Fill(format, awstypes.WithParts(a, func(name string) (string, bool) {
		if name == "id" {
			return a.Resource[strings.LastIndexAny(a.Resource, "/:")+1:], true
		}
		value, known := arguments(name)
		used = append(used, value)
		return value, known
	}))
	if id == "" {
		return Candidate{}
	}
	hasARN, hasEnd := strings.Contains(format, "{arn}"), strings.Contains(format, "{id}")
	return Candidate{ID: id, FromARN: hasARN || hasEnd, Evident: hasARN || !hasEnd && spells(a.Resource, used)}
}

// Repeats reports whether an ARN or EC2 ID has all parts of an import ID, and so is that of the resource with this ID.
func Repeats(name, id string) bool {
	return spells(name, strings.FieldsFunc(id, func(r rune) bool { return strings.ContainsRune("/:,;", r) })) || name == id
}

// spells reports whether the resource part of an ARN has each value as whole segments, and ends with one of them.
func spells(resource string, values []string) (ends bool) {
	segments := func(s string) string { return "/" + strings.ReplaceAll(s, ":", "/") + "/" }
	for _, value := range values {
		if !strings.Contains(segments(resource), segments(value)) {
			return false
		}
		ends = ends || strings.HasSuffix(segments(resource), segments(value))
	}
	return ends
}
