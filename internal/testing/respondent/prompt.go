package respondent

import (
	"regexp"
	"strconv"
	"strings"
)

// The last lines of the prompts, and the beginnings of their options.
const (
	menuHelp  = "Ctrl-C stops."
	inputHelp = "Esc returns, Ctrl-C stops."

	sayYes      = "Yes"
	showOthers  = "Other candidates"
	enterID     = "Enter an ID"
	sayNew      = "It is new"
	skip        = "Skip"
	acceptDiff  = "Yes, apply the diff"
	declineDiff = "No, leave the code"
	confirmPush = "Yes"
	acceptHarm  = "Yes, accept it"
	refuseHarm  = "No"
)

var (
	// heading matches the number of a question, and its address and place, which can take several lines.
	heading     = regexp.MustCompile(`(?m)^Q\d+\.  (.+\n( {5,}\S.*\n)*)`)
	place       = regexp.MustCompile(`\([^()]+:\d+\)$`)
	othersCount = regexp.MustCompile(showOthers + ` \((\d+)\)`)
)

// prompt is the text of a screen that ends with a prompt. Earlier output can precede the prompt.
type prompt string

// squeeze removes all white space, because a narrow screen breaks an address or an ID anywhere.
func squeeze(text string) string { return strings.Join(strings.Fields(text), "") }

func (p prompt) isMenu() bool {
	return strings.HasSuffix(string(p), menuHelp+"\n") && !strings.HasSuffix(string(p), inputHelp+"\n")
}

func (p prompt) isQuestion() bool { return p.offers(enterID) }

func (p prompt) asksToPush() bool {
	return p.offers(confirmPush) && strings.Contains(squeeze(string(p)), squeeze("to the state at"))
}

// offers reports whether an option begins with a text. The options are the last paragraph.
func (p prompt) offers(option string) bool {
	options := string(p)[strings.LastIndex(string(p), "\n\n")+1:]
	return strings.Contains(options, "\n  "+option) || strings.Contains(options, "\n> "+option)
}

// question returns the text from the last heading on. The record of an earlier answer looks like a heading too.
func (p prompt) question() string {
	all := heading.FindAllStringIndex(string(p), -1)
	if len(all) == 0 {
		return string(p)
	}
	return string(p)[all[len(all)-1][0]:]
}

// address returns the address of a question's instance, without white space.
func (p prompt) address() string {
	found := heading.FindStringSubmatch(p.question())
	if found == nil {
		return ""
	}
	return place.ReplaceAllString(squeeze(found[1]), "")
}

// proposes reports whether the question shows the candidate with an ID.
func (p prompt) proposes(id string) bool {
	return strings.Contains(squeeze(p.question()), squeeze("Is it "+id+"?"))
}

func (p prompt) otherCandidates() int {
	found := othersCount.FindStringSubmatch(p.question())
	if found == nil {
		return 0
	}
	n, _ := strconv.Atoi(found[1]) // The pattern matches only digits.
	return n
}
