package importids

import (
	"regexp"
	"slices"
	"strings"
)

var (
	wordStart = regexp.MustCompile(`([a-z])([A-Z])|([A-Z])([A-Z][a-z]{2})`)
	word      = regexp.MustCompile(`[a-z0-9]+`)
	synonyms  = strings.NewReplacer("amazon resource name", "arn", "identifier", "id", "configuration", "config", "vif", "virtual interface", "'s", "")
	fillers   = strings.Fields("a an the their its aws amazon unique attribute argument value specifying e g for example")
	kinds     = strings.Fields("id name arn url")
	// accountTerms are the descriptions of a part that is the account's ID.
	accountTerms = []string{"account id", "account number", "catalog id", "registry id"}
)

// wordsOf returns the significant words of a phrase or a name, in the singular. "the name of the rule" is "rule name".
func wordsOf(text string) (words []string) {
	if before, after, found := strings.Cut(text, " of "); found {
		text = after + " " + before
	}
	for _, w := range word.FindAllString(synonyms.Replace(strings.ToLower(wordStart.ReplaceAllString(text, "$1$3 $2$4"))), -1) {
		if !slices.Contains(fillers, w) {
			words = append(words, strings.TrimSuffix(w, "s"))
		}
	}
	return words
}

// kindOf returns whether words describe an ID, a name, an ARN or a URL, or "" if they do not say.
func kindOf(words []string) string {
	if len(words) > 0 && slices.Contains(kinds, words[len(words)-1]) {
		return words[len(words)-1]
	}
	return ""
}

// nouns returns the words without their kind.
func nouns(words []string) []string {
	if kindOf(words) != "" {
		return words[:len(words)-1]
	}
	return words
}

// describes reports whether a term is about a placeholder of the type.
func (t Type) describes(term Term, placeholder string) bool {
	placeholder = placeholder[strings.LastIndexByte(placeholder, '.')+1:]
	words := wordsOf(placeholder)
	_, isArgument := t.Schema.Arguments[placeholder]
	_, namesArgument := t.Schema.Arguments[term.Code]
	ourKind, theirKind := kindOf(words), kindOf(term.Words)
	switch {
	case placeholder == constant, strings.Join(words, "") == strings.Join(term.Words, ""):
		return true
	case placeholder == "account":
		return slices.Contains(accountTerms, strings.Join(term.Words, " "))
	case namesArgument && isArgument && term.Code != placeholder && term.Code != "id",
		ourKind != theirKind && (theirKind == "id" || ourKind != "" && theirKind != ""):
		return false
	}
	ours, theirs := nouns(words), nouns(term.Words)
	switch {
	case len(ours) == 0:
		return ourKind == theirKind && t.isOwn(theirs)
	case len(theirs) == 0:
		return ourKind != "" && ours[0] != "resource" && t.isOwn(ours) && t.hasWords(ours)
	case len(ours) > len(theirs): // source_volume_id is not "the volume ID"
		return slices.Equal(ours[len(ours)-len(theirs):], theirs) && t.hasWords(ours[:len(ours)-len(theirs)])
	}
	return slices.Equal(theirs[len(theirs)-len(ours):], ours) && (term.Code == "" || len(ours) == len(theirs) || !isArgument)
}

// isOwn reports whether nouns name the type itself, and not its parent or another resource.
func (t Type) isOwn(nouns []string) bool {
	if len(nouns) == 0 {
		return true
	}
	last := nouns[len(nouns)-1]
	return last == "resource" || strings.HasSuffix(strings.Join(wordsOf(t.Name), ""), last)
}

func (t Type) hasWords(words []string) bool {
	return !slices.ContainsFunc(words, func(w string) bool { return !strings.Contains(t.Name, w) })
}
