// Package importids compares the import IDs that the type table builds with the documentation of hashicorp/aws.
//
// The program in verify runs the comparison on a checkout, and records the result in marks.yaml. Tests need only that file.
package importids

import (
	"regexp"
	"strings"
)

// Page is what the Import section of a type's documentation says.
type Page struct {
	// Examples are the IDs that it shows.
	Examples []string
	// Descriptions has, for each sentence that describes an ID, the parts that it names, in order.
	Descriptions [][]Term
}

// Term is the description of one part of an ID.
type Term struct {
	// Code is the name in backquotes, if there is one.
	Code  string
	Words []string
}

var (
	importSection = regexp.MustCompile(`(?ms)^## Import\b(.*?)(?:^## |\z)`)
	example       = regexp.MustCompile(`(?m)^(?:[%$] *)?terraform import +\S+ +(\S.*?)\s*$|^  id += "(.*)"\s*$`)
	description   = regexp.MustCompile(`(?im)^.*?\b(?:using|by) +(.*?)(?:\. .*|[.:]?\s*)$`)
	command       = regexp.MustCompile("(?i)(using|use) (an? )?(`terraform import`|\\[?`import` block)")
	// joining matches the phrases that tell how the parts are joined, which the examples show more reliably.
	joining = regexp.MustCompile("(?i),? *\\(?(all )?(separated?|delimited|joined|combined) (by|with).*|" +
		`(using )?an? \w+[- ](delimited|separated) (string|value)( of| combining| concatenating)?|, where .*|\([^)]*\)|` +
		`an? (hyph?en|colon|underscore|comma|slash)\b,?`)
	conjunction = regexp.MustCompile(`,? +(?:and|together with|followed by) +|, +`)
	code        = regexp.MustCompile("`([^`]+)`")
	separator   = regexp.MustCompile(`[,:/|#;]|>_<`)
)

// ParsePage reads the Markdown of a resource type's documentation.
func ParsePage(markdown string) Page {
	section := importSection.FindStringSubmatch(markdown)
	if section == nil {
		return Page{}
	}
	var p Page
	for _, m := range example.FindAllStringSubmatch(section[1], -1) {
		p.Examples = append(p.Examples, strings.Trim(m[1]+m[2], `"'`))
	}
	for _, m := range description.FindAllStringSubmatch(command.ReplaceAllString(section[1], ""), -1) {
		phrases := []string{m[1]}
		if before, after, found := strings.Cut(m[1], "` or `"); found && !conjunction.MatchString(m[1]) {
			phrases = []string{before + "`", "`" + after}
		}
		for _, phrase := range phrases {
			if terms := termsOf(phrase); len(terms) > 0 {
				p.Descriptions = append(p.Descriptions, terms)
			}
		}
	}
	return p
}

// termsOf splits a phrase such as "the `cluster` and the rule's name", or "`CLUSTER:RULE-NAME`".
func termsOf(phrase string) (terms []Term) {
	for _, part := range conjunction.Split(joining.ReplaceAllString(phrase, ""), -1) {
		quoted := code.FindAllStringSubmatch(part, -1)
		if len(quoted) == 0 {
			if words := wordsOf(part); len(words) > 0 {
				terms = append(terms, Term{Words: words})
			}
			continue
		}
		for _, m := range quoted {
			names := separator.Split(m[1], -1)
			for _, name := range names {
				t := Term{Code: name, Words: wordsOf(name)}
				if len(names) == 1 && len(quoted) == 1 && len(nouns(t.Words)) == 0 { // as in "the cluster's `id`"
					t.Words = wordsOf(part[:strings.LastIndexByte(part, '`')])
				}
				if len(t.Words) > 0 {
					terms = append(terms, t)
				}
			}
		}
	}
	return terms
}
