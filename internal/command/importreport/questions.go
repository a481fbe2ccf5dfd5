package importreport

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/match"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/report"
)

// This file presents the questions: the ambiguous instances with their candidates, and the instances that wait for the answers.

// maxNamed limits the candidates and the dependent instances that the summary names for one question.
const maxNamed = 3

const ifNoneIsRight = "If no candidate is right, the apply tries to create the instance."

// isQuestion reports whether the user is asked to choose among the candidates of an instance.
func isQuestion(i report.Instance) bool {
	return i.Match.Status == match.StatusAmbiguous && (i.Match.Question > 0 || hasFreeCandidate(i))
}

// sortQuestions orders the questions, and finds the question or the decision that each instance waits for.
func (r *Report) sortQuestions() {
	r.questions, r.waiting = filter(r.unresolved, isQuestion), map[string][]report.Instance{}
	slices.SortStableFunc(r.questions, func(a, b report.Instance) int { return report.InQuestionOrder(a.Match, b.Match) })
	isAsked, next := map[string]bool{}, map[string]string{}
	for _, i := range r.unresolved {
		isAsked[i.Address], next[i.Address] = isQuestion(i), i.Match.WaitsFor
	}
	for _, d := range r.Decisions {
		isAsked[d.Address] = true
		for _, i := range d.Followers {
			next[i.Address] = d.Address
		}
	}
	for _, i := range filter(r.unresolved, func(i report.Instance) bool { return i.Match.OnlyWaits() || isQuestion(i) }) {
		awaited := i.Match.WaitsFor
		for steps := 0; steps < len(next) && awaited != "" && !isAsked[awaited]; steps++ {
			awaited = next[awaited]
		}
		if isAsked[awaited] {
			r.waiting[awaited] = append(r.waiting[awaited], i)
		}
	}
}

func ask(i report.Instance) string { return "Which resource is " + i.Address + "?" }

// stake returns a sentence that counts the instances that wait for the answer to a question, or "".
func (r *Report) stake(i report.Instance) string {
	switch n := max(i.Match.Settles, len(r.waiting[i.Address])); n {
	case 0:
		return ""
	case 1:
		return "1 instance waits for the answer."
	default:
		return fmt.Sprintf("%d instances wait for the answer.", n)
	}
}

// answerFirst returns a sentence that names the question to answer before that about an instance, or "".
func answerFirst(i report.Instance) string {
	if i.Match.WaitsFor == "" {
		return ""
	}
	return "Answer the question about " + i.Match.WaitsFor + " first, which may settle this one."
}

// withoutBlock returns a sentence for a candidate that gets no import block, or "".
func withoutBlock(c report.Candidate) string {
	if isSet(c.Target) {
		return ""
	}
	return "There is no import block for it."
}

// questionEntries returns the entries of the summary with the questions. Those that wait for another answer get a line each.
func (r *Report) questionEntries(followers map[string][]string) []string {
	var first, later []string
	for n, i := range r.questions {
		number := fmt.Sprintf("%d. ", n+1)
		indent := 2 + len(number)
		if m := i.Match; m.WaitsFor != "" {
			text := fmt.Sprintf("%s has %s. Answer %s first.", i.Address, report.Count(len(m.Candidates)+m.MoreCandidates, "candidate"), m.WaitsFor)
			later = append(later, strings.Join(append([]string{hanging(2, number, text)}, r.dependents(i.Address, followers, indent)...), "\n"))
			continue
		}
		lines := []string{hanging(2, number, sentences(ask(i), r.stake(i))), report.Paragraph(indent, oneLine(i.Match.Evidence))}
		first = append(first, strings.Join(slices.Concat(lines, candidateLines(i, indent), r.dependents(i.Address, followers, indent)), "\n"))
	}
	if len(later) == 0 {
		return abridge(first)
	}
	return append(abridge(first), strings.Join(abridge(later), "\n"))
}

// regionSuffix ends the import ID of a resource outside the provider's region.
var regionSuffix = regexp.MustCompile(`@[a-z]+(-[a-z]+)+-\d+$`)

// candidateLines returns the paragraphs of the summary about the best candidates of an instance.
func candidateLines(i report.Instance, indent int) (lines []string) {
	all := i.Match.Candidates
	for _, c := range all[:min(len(all), maxNamed)] {
		text := sentences(c.ID+regionSuffix.FindString(c.ImportID)+".", describe(c), withoutBlock(c))
		lines = append(lines, withValues(hanging(indent, "- ", text), c.Values, indent+4))
	}
	if more := len(all) - len(lines) + i.Match.MoreCandidates; more > 0 {
		lines = append(lines, hanging(indent, "- ", "and "+report.Count(more, "more candidate")))
	}
	return lines
}

// dependents returns paragraphs that name the instances which are folded under a question or a decision.
func (r *Report) dependents(address string, followers map[string][]string, indent int) (lines []string) {
	if all := r.waiting[address]; len(all) > 0 {
		var names []string
		for _, i := range all[:min(len(all), maxNamed)] {
			names = append(names, i.Address)
		}
		text, verb := strings.Join(names, ", "), " wait"
		if len(all) > maxNamed {
			text += fmt.Sprintf(" and %d more", len(all)-maxNamed)
		} else if len(all) == 1 {
			verb = " waits"
		}
		lines = append(lines, report.Paragraph(indent, text+verb+" for the answer about "+address+"."))
	}
	if len(followers[address]) > 0 {
		lines = append(lines, report.Paragraph(indent, report.DescribeFollowers(followers[address])))
	}
	return lines
}

// hanging returns a paragraph that begins with a marker, and whose further lines are indented more than its first.
func hanging(indent int, marker, text string) string {
	inner := indent + max(len(marker), 2)
	return strings.Repeat(" ", indent) + marker + strings.TrimLeft(report.Paragraph(inner, oneLine(text)), " ")
}
