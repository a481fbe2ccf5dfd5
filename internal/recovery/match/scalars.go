package match

import (
	"fmt"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
)

// Scalars are the top-level strings and numbers of a value, and its tags. The tag Name has the key "tags.Name".
type Scalars map[string]string

// tagPrefix begins the key of a tag. It is a key itself if the tags are known.
const tagPrefix = "tags."

func isTag(key string) bool { return strings.HasPrefix(key, tagPrefix) }

// ScalarsOf returns the scalars of a configuration or a resource.
func ScalarsOf(o tfvalue.Object) Scalars {
	out := Scalars{}
	for name, raw := range o {
		if text := scalarText(raw); text != "" {
			out[name] = text
		}
	}
	for _, name := range []string{allTags, "tags"} {
		out.addTags(o[name])
	}
	return out
}

func scalarText(raw []byte) string {
	const longestNumber = 14 // in bytes, with room to spare
	if text := tfvalue.AsString(raw); text != "" || len(raw) > longestNumber || tfvalue.IsUnknown(raw) {
		return text
	}
	switch v := tfvalue.Decode(raw).(type) {
	case nil, bool, string, []any, map[string]any:
		return ""
	default:
		return strings.TrimPrefix(fmt.Sprint(v), "0") // the plugin SDK stores 0 for an unset number
	}
}

func (s Scalars) addTags(raw []byte) {
	if tfvalue.IsNull(raw) || tfvalue.IsUnknown(raw) {
		return
	}
	s[tagPrefix] = "known"
	for key, value := range tfvalue.AsObject(raw) {
		if text := tfvalue.AsString(value); text != "" {
			s[tagPrefix+key] = text
		}
	}
}

// HasTags reports whether the tags are known.
func (s Scalars) HasTags() bool { return s[tagPrefix] != "" }

// Tags returns the tags among the values.
func (s Scalars) Tags() map[string]string {
	out := map[string]string{}
	for name, text := range s {
		if key, isTag := strings.CutPrefix(name, tagPrefix); isTag && key != "" {
			out[key] = text
		}
	}
	return out
}
