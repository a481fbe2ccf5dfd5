package drill

import (
	"fmt"
	"slices"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/lib/console"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/report"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/verdict"
)

// Summary returns the report for a terminal: the counts, each root cause once, and the plan after a recovery. Instances
// that fail in the same way are listed together.
func (r *Report) Summary() string {
	var failing, passing []report.Instance
	byClass := report.Counts{}
	for _, i := range r.Instances {
		byClass[report.Standing(i.shownClass())]++
		if i.fails() {
			failing = append(failing, i.asCause())
		} else {
			passing = append(passing, i.Instance)
		}
	}
	followers, folded := report.Followers(failing)
	counts := []string{r.headline() + ".", "Without the state: " + byClass.String() + "."}
	for _, class := range otherClasses {
		if n := byClass[report.Standing(class.Name)]; n > 0 {
			counts = append(counts, fmt.Sprintf("Also %d %s: %s.", n, class.Name, class.Help))
		}
	}
	var causes []string
	for _, class := range shownClasses {
		var explanations []string
		groups := map[string][]Instance{}
		for _, i := range r.Instances {
			if !i.fails() || i.shownClass() != class.Name || folded[i.Address] {
				continue
			}
			text := i.problem() + i.advice()
			if groups[text] == nil {
				explanations = append(explanations, text)
			}
			groups[text] = append(groups[text], i)
		}
		for _, text := range explanations {
			causes = append(causes, explain(groups[text], followers))
		}
	}
	if r.Rehearsal != nil {
		counts = append(counts, "", report.Paragraph(0, r.Rehearsal.outlook()))
	}
	if at := slices.IndexFunc(r.Instances, Instance.mayBeAccepted); at >= 0 {
		causes = append(causes, report.Paragraph(0, "If an instance need not come back: "+r.Instances[at].acceptance))
	}
	if p := r.NextPlan; p != nil && len(p.Errors)+len(p.Actions) > 0 {
		causes = append(causes, p.Describe("The plan after a recovery"))
	}
	parts := slices.Concat([]string{strings.Join(counts, "\n")}, causes, r.describeVerdict(), report.DescribeAssumed(passing), r.Rehearsal.nextStep())
	return console.Printable(strings.Join(parts, "\n\n"))
}

// describeVerdict returns a paragraph about how import -write would end, or none if the plan would be empty.
func (r *Report) describeVerdict() []string {
	const subject = "After a loss, import -write would exit with status "
	v := r.Verdict
	switch {
	case v == nil, v.Harmless && len(v.Changes) == 0:
		return nil
	case v.Harmless:
		return []string{report.Paragraph(0, subject+"0, because that plan is harmless.")}
	}
	lines := []string{report.Paragraph(0, subject+"1:")}
	if len(v.Failures) > 0 {
		lines = append(lines, "  The plan fails.")
	}
	for _, c := range v.Changes {
		for _, e := range c.Effects {
			if e.Kind.IsHarmful() && e.Kind != verdict.OpenQuestion {
				lines = append(lines, report.Paragraph(2, "The apply "+e.Text+"."))
			}
		}
	}
	if v.HasOpenQuestion() {
		lines = append(lines, "  A question is open until you answer it.")
	}
	return []string{strings.Join(lines, "\n")}
}

// asCause returns the instance as a root cause if it has a problem or a fix of its own, such as missing tags.
func (i Instance) asCause() report.Instance {
	if !i.follows {
		i.FollowsFrom = ""
	}
	return i.Instance
}

func explain(group []Instance, followers map[string][]string) string {
	var lines, following []string
	for n, i := range group {
		following = append(following, followers[i.Address]...)
		line := fmt.Sprintf("%-7s  %s", i.shownClass(), i.Address)
		if n >= maxListed {
			continue
		} else if whole := strings.TrimSpace(line + "  " + i.ids()); report.Paragraph(0, whole) == whole || i.ids() == "" {
			lines = append(lines, whole)
		} else {
			lines = append(lines, line, report.Paragraph(len(line)-len(i.Address), i.ids()))
		}
	}
	if more := len(group) - maxListed; more > 0 {
		lines = append(lines, fmt.Sprintf("%-7s  and %d more (see -json or -html)", group[0].shownClass(), more))
	}
	lines = append(lines, report.Paragraph(2, group[0].problem()))
	if len(following) > 0 {
		lines = append(lines, report.Paragraph(2, report.DescribeFollowers(following)))
	}
	return strings.Join(lines, "\n") + group[0].advice()
}

func (i Instance) ids() string {
	if i.ProposedID != "" {
		return i.ID + ", proposed as " + i.ProposedID
	}
	if i.RecoveredID != "" && i.RecoveredID != i.ID {
		return i.ID + ", recovered as " + i.RecoveredID
	}
	return i.ID
}

// problem makes clear that the consequence is not about today's next apply.
func (i Instance) problem() string {
	if i.isUnmatched() {
		return i.explainMatch()
	}
	if i.Consequence == "" {
		return i.Reason
	}
	return i.Reason + " After a recovery, " + strings.ToLower(i.Consequence[:1]) + i.Consequence[1:]
}

func fixLabel(n int) string {
	if n > 0 {
		return "Or"
	}
	return "Fix"
}

// mayBeAccepted reports whether an exception is an alternative to the instance's fix. The report says that only once.
func (i Instance) mayBeAccepted() bool {
	return i.fails() && len(i.Fixes) > 1 && i.Fixes[len(i.Fixes)-1].Text == i.acceptance
}

// advice returns the lines of the fixes, each after a line break.
func (i Instance) advice() (out string) {
	if i.needsTags { // the report names that fix once
		return ""
	}
	for n, fix := range i.Fixes {
		if n == len(i.Fixes)-1 && i.mayBeAccepted() {
			continue
		}
		out += "\n" + report.Paragraph(2, fixLabel(n)+": "+fix.Text)
		if fix.Command() != "" {
			out += "\n    " + fix.Command()
		}
	}
	return out
}
