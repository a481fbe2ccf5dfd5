package awstypes

import (
	"cmp"
	"encoding/json"
	"fmt"
	"regexp"
	"strings"
)

// placeholder captures the text and name of [text{name}], or the name and suffix of {name}.
var placeholder = regexp.MustCompile(`\[([^\[{]*)\{([\w@.]+\??)\}\]|\{([\w@]+(?:\.\w+)*[?=]?)([+:/]|\.\.\.)?\}`)

// Values returns the value of a placeholder, "" if it is unset. known is false if only the apply will know it.
type Values = func(name string) (value string, known bool)

// Fill replaces the placeholders of a format. It returns "" if a value is unknown, or required and unset. An empty
// string counts as unset, as in hashicorp/aws, which also stores it for optional arguments that a block omits.
//
//	{x}      the argument x; the elements of a list are joined with "_"
//	{x.y}    the argument y of the block x
//	{x@y}    in the DynamoDB item x, the value of the key that the argument y names
//	{x?}     the word x, if that argument is true
//	{x=}     the required argument x, for which hashicorp/aws takes an empty string as a value
//	{x/}     a path with a final slash, or nothing
//	[,{x}]   a comma and x, or nothing if x is unset
func Fill(format string, values Values) string {
	if out, missing := Expand(format, values); missing == "" {
		return out
	}
	return ""
}

// Expand is like Fill, but also returns the name of a placeholder that it could not fill.
func Expand(format string, values Values) (out, missing string) {
	out = placeholder.ReplaceAllStringFunc(format, func(found string) string {
		m := placeholder.FindStringSubmatch(found)
		before, optional, isPath := m[1], m[2] != "", m[4] == "/"
		value, known := valueOf(m[2]+m[3], values)
		if isPath {
			value = strings.Trim(value, "/")
		}
		switch {
		case !known, value == "" && !optional && !isPath && !strings.HasSuffix(m[3], "="):
			missing = m[2] + m[3]
			return ""
		case value == "":
			return ""
		case isPath:
			return value + "/"
		}
		return before + value
	})
	return out, missing
}

// valueOf returns the value of a placeholder.
func valueOf(name string, values Values) (value string, known bool) {
	name, keyArgument, inItem := strings.Cut(name, "@")
	if value, known = values(name); !inItem || !known {
		return value, known
	}
	key, known := values(keyArgument)
	var item map[string]struct{ S, N, B string }
	_ = json.Unmarshal([]byte(value), &item) // an invalid item has no keys, and the provider rejects it
	return cmp.Or(item[key].S, item[key].N, item[key].B), known
}

// Placeholders returns the arguments that formats use, in order.
func Placeholders(formats ...string) []string {
	var names []string
	for _, m := range placeholder.FindAllStringSubmatch(strings.Join(formats, " "), -1) {
		names = append(names, strings.Split(strings.TrimRight(m[2]+m[3], "?="), "@")...)
	}
	return names
}

// FormatValue returns a decoded value as the placeholder of that name shows it.
func FormatValue(name string, v any) string {
	flag, isFlag := strings.CutSuffix(name, "?")
	switch v := v.(type) {
	case nil:
		return ""
	case bool:
		if isFlag && v {
			return flag
		} else if isFlag {
			return ""
		}
	case []any:
		var parts []string
		for _, element := range v {
			parts = append(parts, fmt.Sprint(element))
		}
		return strings.Join(parts, "_")
	}
	return fmt.Sprint(v)
}
