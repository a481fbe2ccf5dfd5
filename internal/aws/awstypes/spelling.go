package awstypes

import (
	"regexp"
	"slices"
	"strings"
)

// This file compares an ID that is made of names with the names that a resource has.

// NameFormats returns the formats of the IDs in which a type's arguments name a resource.
func (t Type) NameFormats() []string {
	formats := append(slices.Clone(t.NamedBy), t.ImportID, t.StateID)
	if len(t.ARNs) > 0 {
		whole := "arn:{partition}:" + t.ARNs[0].Service() + ":[{region}]:[{account}]:" + t.ARNs[0].Resource()
		formats = append(formats, strings.ReplaceAll(t.ARNs[0].ImportID, "{arn}", whole))
	}
	return slices.DeleteFunc(formats, func(format string) bool { return format == "" })
}

// notAName matches the placeholders that are not compared. hashicorp/aws copies id from the request, and AWS returns the others
// in spellings of its own, such as "6" for the protocol "tcp".
var notAName = regexp.MustCompile(`^(id|partition|region|account)$|protocol|cidr`)

// OtherNames returns the arguments in which a resource differs from the one that an ID names. For the format "{role}:{name}" and
// the ID "app:read", a resource whose name is "write" differs in name. live returns a string attribute of the resource, or "".
//
// The result is empty if the resource agrees with the ID in any of the formats, and if the ID has none of the formats.
func OtherNames(formats []string, id string, live func(name string) string) (others []string) {
	for _, format := range formats {
		names := slices.DeleteFunc(Placeholders(format), func(name string) bool { return live(name) == "" || notAName.MatchString(name) })
		if len(names) == 0 || !spells(format, id, nil, live) {
			continue
		}
		if spells(format, id, names, live) {
			return nil
		}
		differing := slices.DeleteFunc(slices.Clone(names), func(name string) bool { return spells(format, id, []string{name}, live) })
		if len(differing) == 0 { // each name fits alone, but not beside the others
			differing = names
		}
		others = append(others, differing...)
	}
	slices.Sort(others)
	return slices.Compact(others)
}

// spells reports whether an ID has a format, with the live values of the arguments in names and any text for the other
// placeholders. Optional placeholders and paths always take any text.
func spells(format, id string, names []string, live func(string) string) bool {
	literals := placeholder.Split(format, -1)
	pattern := `(?is)^` + regexp.QuoteMeta(literals[0])
	for i, m := range placeholder.FindAllStringSubmatch(format, -1) {
		switch {
		case m[4] == "/":
			pattern += `(?:.*/)?`
		case m[2] != "":
			pattern += `(?:` + regexp.QuoteMeta(m[1]) + `.*)?`
		case slices.Contains(names, m[3]):
			pattern += spellings(live(m[3]), id)
		default:
			pattern += `.*`
		}
		pattern += regexp.QuoteMeta(literals[i+1])
	}
	matches, _ := regexp.MatchString(pattern+`$`, id) // every literal is quoted
	return matches
}

// spellings returns a pattern for the ways in which an ID can have a name that AWS has returned: in any case, with or without
// slashes around it or a final dot, and inside an ARN.
func spellings(value, id string) string {
	if strings.HasPrefix(value, "arn:") && !strings.Contains(id, "arn:") {
		return `.*` // an ARN need not have the name by which it was asked for: a key's lacks the alias
	}
	name := regexp.QuoteMeta(strings.TrimRight(strings.TrimPrefix(strings.TrimPrefix(value, "https://"), "/"), "./"))
	return `(?:(?:https:/|/hostedzone)?/?` + name + `[./]?|.*:.*[:/]` + name + `(?:[:/-].*)?)`
}
