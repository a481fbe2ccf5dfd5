package importreport

import (
	"fmt"
	"slices"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/inventory/htmlreport"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/match"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/problem"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/report"
)

// maxListed limits the lists of a summary.
const maxListed = 20

// The classes that are neither a status nor an outcome.
const (
	accepted = "accepted"
	blocked  = "blocked"
	owned    = "owned"
	waiting  = "waiting"
)

// classes are what is counted: the statuses, and the outcomes of the instances that have none.
var classes = []htmlreport.Class{
	{Name: string(match.StatusIdentified), Help: "the evidence leaves no doubt", Tone: htmlreport.Good},
	{Name: accepted, Help: "proposed, and taken with -accept-proposals", Tone: htmlreport.Good},
	{Name: string(match.StatusProposed), Help: "one resource fits, and you decide", Tone: htmlreport.Caution},
	{Name: string(match.StatusAmbiguous), Help: "a resource may be the right one, and you choose", Tone: htmlreport.Caution},
	{Name: waiting, Help: "waits for your answer about another instance", Tone: htmlreport.Caution},
	{Name: string(match.StatusAbsent), Help: "a complete search found nothing plausible, so an apply can create it", Tone: htmlreport.Caution},
	{Name: owned, Help: "another owner has its resource, so creating it may fail or duplicate that", Tone: htmlreport.Bad},
	{Name: string(match.StatusUnknown), Help: "could not be searched for", Tone: htmlreport.Bad},
	{Name: blocked, Help: "found, but an import block would not keep it", Tone: htmlreport.Bad},
	{Name: string(problem.Missing), Help: "of another provider, and not restored", Tone: htmlreport.Bad},
	{Name: string(problem.Partial), Help: "in the state, with a problem", Tone: htmlreport.Caution},
	{Name: string(problem.Orphan), Help: "tagged, and no block declares it", Tone: htmlreport.Caution},
	{Name: string(problem.Recovered), Help: "of another provider, and restored", Tone: htmlreport.Good},
	{Name: string(problem.Harmless), Help: "left to the next apply", Tone: htmlreport.Good},
	{Name: string(problem.Kept), Help: "already in the state"},
}

func classOf(i report.Instance) string {
	switch m := i.Match; {
	case m == nil, i.Outcome == problem.Harmless && !m.IsSettled() && !isProposal(i):
		return string(i.Outcome)
	case m.IsSettled() && i.IsOpen():
		return blocked
	case m.Accepted:
		return accepted
	case m.OnlyWaits():
		return waiting
	case i.IsOwnedElsewhere():
		return owned
	default:
		return string(m.Status)
	}
}

func (r *Report) count(class string) (n int) {
	for _, i := range r.Instances {
		if classOf(i) == class {
			n++
		}
	}
	return n
}

// counts is the short form of Headline.
func (r *Report) counts() string {
	var all []string
	for _, class := range classes {
		if n := r.count(class.Name); n > 0 {
			all = append(all, fmt.Sprintf("%d %s", n, class.Name))
		}
	}
	return strings.Join(all, ", ")
}

// isLacking reports whether the configuration declares an instance that the state lacks, whatever its provider is.
func isLacking(i report.Instance) bool {
	return i.Outcome != problem.Kept && i.Outcome != problem.Orphan
}

// isRestoredOther reports whether an instance of another provider gets into the state without being created.
func isRestoredOther(i report.Instance) bool {
	return i.Match == nil && (i.Outcome == problem.Recovered || i.Outcome == problem.Partial || i.Action == report.ImportAction)
}

func (r *Report) result() string {
	total, found := len(filter(r.Instances, isLacking)), len(r.settled)+len(filter(r.Instances, isRestoredOther))
	if total == 0 {
		return "The state lacks no resource instance"
	}
	text := fmt.Sprintf("Found %d of %s", found, report.Count(total, "resource instance"))
	if n := r.count(string(match.StatusProposed)); n > 0 {
		text += fmt.Sprintf(". %s would settle %d more", report.Count(len(r.Decisions), "decision"), n)
	}
	return text
}

// Headline returns the result, and a line for each count.
func (r *Report) Headline() string {
	lines := []string{r.result() + "."}
	for _, class := range classes {
		if n := r.count(class.Name); n > 0 {
			lines = append(lines, fmt.Sprintf("%6d %-10s  %s", n, class.Name, class.Help))
		}
	}
	return strings.Join(lines, "\n")
}

// Scope returns a section that shows which deployment was searched for, or none.
func (r *Report) Scope() []string {
	var places []string
	for _, p := range r.Searched {
		places = append(places, p.String())
	}
	if len(places) == 0 {
		return nil
	}
	text := "Searched " + strings.Join(places, ", ")
	if r.StateLocation != "" {
		text += ", for the state at " + r.StateLocation
	}
	return []string{text + "."}
}

// Replacements returns a section with the resources that the next apply replaces, or none.
func (r *Report) Replacements() []string {
	return r.changes("The next apply REPLACES these resources. Unless you want that, correct the configuration "+
		"or your import blocks:", func(i report.Instance) bool { return isReplaced(i) && classOf(i) != blocked })
}

// Updates returns a section with the resources that the next apply updates, or none.
func (r *Report) Updates() []string {
	return r.changes("It updates these in place:", func(i report.Instance) bool {
		return !isReplaced(i) && classOf(i) != blocked && (len(i.Changes) > 0 || i.Action == report.Update)
	})
}

func (r *Report) changes(heading string, includes func(report.Instance) bool) []string {
	var lines []string
	for _, i := range filter(r.Instances, includes) {
		if !isProposal(i) {
			changes := strings.Join(withoutValues(i.Changes, i.Values), ", ")
			if len(i.Changes) == 0 && !isReplaced(i) {
				changes = "no value changes"
			}
			lines = append(lines, withValues(report.Paragraph(2, strings.TrimSuffix(named(i)+": "+changes, ": ")), i.Values, 4))
		}
	}
	return section(heading, "\n", lines)
}

// Others returns the instances that are explained as a recovery explains them: those without a status, and those that have
// their resource but lack a value.
func (r *Report) Others() []report.Instance {
	return filter(r.Instances, func(i report.Instance) bool {
		return i.Match == nil || i.Match.IsSettled() && i.Match.NoBlock == "" || classOf(i) == string(problem.Harmless)
	})
}

// Followers is report.Followers for the instances that the summary explains, so that none is folded under one it lacks. An
// instance that waits is folded under its question instead.
func (r *Report) Followers() (byRoot map[string][]string, folded map[string]bool) {
	explained := append(filter(r.Others(), report.Instance.NeedsAttention), r.unresolved...)
	for n, i := range explained {
		if i.Match != nil && (len(i.Match.Candidates) > 0 || i.Match.OnlyWaits()) {
			explained[n].FollowsFrom = ""
		}
	}
	byRoot, folded = report.Followers(explained)
	for address, all := range r.waiting {
		for _, i := range filter(all, func(i report.Instance) bool { return i.Match.OnlyWaits() }) {
			byRoot[address], folded[i.Address] = append(byRoot[address], byRoot[i.Address]...), true
		}
	}
	for _, all := range byRoot {
		slices.Sort(all)
	}
	return byRoot, folded
}

// Open returns the sections about the instances with a status that are left to the user.
func (r *Report) Open(followers map[string][]string, folded map[string]bool) []string {
	var decisions []string
	for _, d := range r.Decisions {
		decisions = append(decisions, strings.Join(append(d.summary(), r.dependents(d.Address, followers, 4)...), "\n"))
	}
	parts := append(section("Decisions:", "\n", decisions), r.questionSections(followers)...)
	for _, s := range []struct{ class, heading string }{
		{string(match.StatusAmbiguous), "Ambiguous. Unless you add an import block, the apply creates these:"},
		{waiting, "Waiting:"},
		{string(match.StatusAbsent), "Absent:"},
		{owned, "Owned by others. Do not let an apply create these before you have checked the owner:"},
		{string(match.StatusUnknown), "Unknown:"},
	} {
		roots := filter(r.unresolved, func(i report.Instance) bool { return classOf(i) == s.class && !isQuestion(i) && !folded[i.Address] })
		parts = append(parts, section(s.heading, "\n\n", grouped(roots, explainUnresolved, followers))...)
	}
	noBlock := func(i report.Instance) string { return withValues(report.Paragraph(4, i.Match.NoBlock), i.Values, 6) }
	withheld := filter(r.settled, func(i report.Instance) bool { return i.Match.NoBlock != "" })
	return append(parts, section("Without an import block:", "\n\n", grouped(withheld, noBlock, followers))...)
}

// summary returns the paragraphs about a decision, with the differences that accepting it would bring.
func (d Decision) summary() []string {
	traits, _ := d.traits()
	text, all := d.question()+".", append([]report.Instance{d.Instance}, d.Followers...)
	if traits != "" {
		text += " It has " + traits + "."
	}
	if slices.ContainsFunc(all, isReplaced) {
		text += " The next apply would then REPLACE a resource."
	}
	if slices.ContainsFunc(all, detaches) {
		text += " The next apply would then DETACH members."
	}
	var differing []string
	replacedFirst := append(filter(d.Followers, isReplaced), filter(d.Followers, func(i report.Instance) bool { return !isReplaced(i) })...)
	for _, i := range filter(replacedFirst, func(i report.Instance) bool { return len(i.Values) > 0 }) {
		differing = append(differing, withValues(report.Paragraph(4, oneLine("Follows: "+named(i))), i.Values, 6))
	}
	if more := len(differing) - maxNamed; more > 0 {
		differing = append(differing[:maxNamed], fmt.Sprintf("    and %d more with differences (see the blocks)", more))
	}
	return append([]string{withValues(hanging(2, "", text), d.Values, 6)}, differing...)
}

// explainUnresolved returns the paragraphs about an instance that is no question.
func explainUnresolved(i report.Instance) string {
	text := i.Match.Evidence
	if i.Match.OnlyWaits() {
		text = "It waits for the answer about " + i.Match.WaitsFor + "."
	}
	if i.PlanRemedy != "" {
		text = sentences(text, i.PlanRemedy+".")
	}
	return strings.Join(append([]string{report.Paragraph(4, text)}, candidateLines(i, 4)...), "\n")
}

// grouped lists together the instances that have the same explanation. explain returns indented lines.
func grouped(all []report.Instance, explain func(report.Instance) string, followers map[string][]string) (out []string) {
	var texts []string
	names, following := map[string][]string{}, map[string][]string{}
	for _, i := range all {
		text := explain(i)
		if names[text] == nil {
			texts = append(texts, text)
		}
		names[text], following[text] = append(names[text], "  "+i.Address), append(following[text], followers[i.Address]...)
	}
	for _, text := range texts {
		lines := append(abridge(names[text]), text)
		if len(following[text]) > 0 {
			lines = append(lines, report.Paragraph(4, report.DescribeFollowers(following[text])))
		}
		out = append(out, strings.Join(lines, "\n"))
	}
	return out
}

func section(heading, separator string, entries []string) []string {
	if len(entries) == 0 {
		return nil
	}
	return []string{heading, strings.Join(abridge(entries), separator)}
}

func abridge(entries []string) []string {
	if len(entries) <= maxListed {
		return entries
	}
	return append(entries[:maxListed:maxListed], fmt.Sprintf("  and %d more (see -json or -html)", len(entries)-maxListed))
}
