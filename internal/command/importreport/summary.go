package importreport

import (
	"fmt"
	"slices"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/problem"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/report"
)

// maxListed limits the lists of a summary.
const maxListed = 20

// Headline returns one line that counts the instances by their standing.
func (r *Report) Headline() string {
	if len(filter(r.Instances, isLacking)) == 0 {
		return "Every resource instance is already in the state."
	}
	return report.Tally(r.Instances).Headline()
}

// isLacking reports whether the configuration declares an instance that the state lacks, whatever its provider is.
func isLacking(i report.Instance) bool {
	return i.Outcome != problem.Kept && i.Outcome != problem.Orphan
}

// Uncounted returns a line about the instances that have no standing, or none.
func Uncounted(instances []report.Instance) []string {
	var counts []string
	for _, class := range otherClasses {
		if n := len(filter(instances, func(i report.Instance) bool { return classOf(i) == class })); n > 0 {
			counts = append(counts, fmt.Sprintf("%d %s", n, class.Name))
		}
	}
	if len(counts) == 0 {
		return nil
	}
	return []string{"Other instances: " + strings.Join(counts, ", ") + "."}
}

// Heading returns the heading of the instances with a standing.
func Heading(s report.Standing) string { return capitalized(s) + ":" }

func capitalized(s report.Standing) string { return report.Capitalized(string(s)) }

// isBlocked reports whether an instance has its resource, which an import block would not keep.
func isBlocked(i report.Instance) bool { return i.Match != nil && i.Match.IsSettled() && i.IsOpen() }

// Scope returns a section that shows which deployment was searched for, or none.
func (r *Report) Scope() []string {
	var places []string
	for n, p := range r.Searched {
		if n > 0 && p.Account == r.Searched[n-1].Account {
			places[len(places)-1] += " and " + p.Region
		} else {
			places = append(places, p.String())
		}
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
		"or your import blocks:", func(i report.Instance) bool { return isReplaced(i) && !isBlocked(i) })
}

// Updates returns a section with the resources that the next apply updates, or none.
func (r *Report) Updates() []string {
	return r.changes("It updates these in place:", func(i report.Instance) bool {
		return !isReplaced(i) && !isBlocked(i) && (len(i.Changes) > 0 || i.Action == report.Update)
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
		return i.Match == nil || i.Match.IsSettled() && i.Match.NoBlock == "" || i.Standing() == "" && !isProposal(i)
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

// Open returns the entries of the summary about the instances with a standing that matching has left to the user.
func (r *Report) Open(standing report.Standing, followers map[string][]string, folded map[string]bool) (entries []string) {
	if standing == report.NeedsDecision {
		for _, d := range r.Decisions {
			entries = append(entries, strings.Join(append(d.summary(), r.dependents(d.Address, followers, 4)...), "\n"))
		}
		entries = append(abridge(entries), r.questionEntries(followers)...)
	}
	roots := filter(r.unresolved, func(i report.Instance) bool { return i.Standing() == standing && !isQuestion(i) && !folded[i.Address] })
	return append(entries, abridge(grouped(roots, explainUnresolved, followers, report.Paragraph))...)
}

// OpenHeading returns the heading of the entries of Open, which says what an apply does about them.
func OpenHeading(standing report.Standing) string {
	return capitalized(standing) + map[report.Standing]string{
		report.NeedsDecision: ". Unless you name the resource of an instance, an apply tries to create it:",
		report.Absent:        ". A complete search found nothing plausible, so an apply can create these:",
		report.NotChecked:    ". An apply creates these, although they may exist:",
	}[standing]
}

// Withheld returns a section with the instances that have their resource and get no import block, or none.
func (r *Report) Withheld(followers map[string][]string) []string {
	noBlock := func(i report.Instance) string { return withValues(report.Paragraph(4, i.Match.NoBlock), i.Values, 6) }
	withheld := filter(r.settled, func(i report.Instance) bool { return i.Match.NoBlock != "" })
	return section("Found, but without an import block:", "\n\n", grouped(withheld, noBlock, followers, report.Paragraph))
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
	return strings.Join(append([]string{report.Paragraph(4, whyUnresolved(i))}, candidateLines(i, 4)...), "\n")
}

// whyUnresolved returns sentences that say why an instance has neither a resource nor a proposal.
func whyUnresolved(i report.Instance) string {
	text := i.Match.Evidence
	if i.Match.OnlyWaits() {
		text = waitsFor(i.Match.WaitsFor)
	}
	if i.PlanRemedy != "" {
		text = sentences(text, i.PlanRemedy+".")
	}
	if i.IsOwnedElsewhere() {
		text = sentences(text, "Do not let an apply create it before you have checked the owner.")
	}
	if i.IsNamed && i.PlanRemedy == "" { // import -write asks nothing about it
		text = sentences(text, strings.Join(i.Choices, " "))
	}
	return text
}

func waitsFor(address string) string { return "It waits for the answer about " + address + "." }

// grouped lists together the instances that have the same explanation. explain returns indented lines.
func grouped(
	all []report.Instance, explain func(report.Instance) string, followers map[string][]string, paragraph func(int, string) string,
) (out []string) {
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
			lines = append(lines, paragraph(4, report.DescribeFollowers(following[text])))
		}
		out = append(out, strings.Join(lines, "\n"))
	}
	return out
}

func section(heading, separator string, entries []string) []string {
	if len(entries) == 0 {
		return nil
	}
	return []string{report.Paragraph(0, heading), strings.Join(abridge(entries), separator)}
}

func abridge(entries []string) []string {
	if len(entries) <= maxListed {
		return entries
	}
	return append(entries[:maxListed:maxListed], fmt.Sprintf("  and %d more (see -json or -html)", len(entries)-maxListed))
}
