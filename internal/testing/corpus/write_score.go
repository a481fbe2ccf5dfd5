package main

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/tofu-estate/terraform-provider-estate/internal/testing/respondent"
)

// writeScore has the findings of route write.
type writeScore struct {
	respondent.Run
	writeCost
	duplicated, replaced, unexplained int
	surprises                         int    // The harmful or unnamed changes of the apply after status 0.
	apply                             string // Whether it works, fails or has nothing to do.
	again                             string // Whether the verdict in a new clone is the same or differs.
}

// scoreLostState compares the pushed state with the lost one. It lists what has not come back, which excuses another plan.
func (r *result) scoreLostState(lost, pushed state) {
	var wrong []string
	for _, address := range sortedKeys(lost, pushed) {
		was, existed := lost[address]
		switch is, exists := pushed[address]; {
		case !exists && was.aws:
			r.missing++
			r.listed = append(r.listed, address+" is not in the state")
		case !exists && !mentions(r.written.Transcript, address):
			r.notes = append(r.notes, address+" is not in the state, and the run does not name it")
		case !exists:
			r.listed = append(r.listed, address+" is not in the state")
		case !existed || is.id != was.id:
			wrong = append(wrong, fmt.Sprintf("%s was %q and is %q", address, was.id, is.id))
		case is.aws:
			r.recovered++
		}
	}
	r.wrong = len(wrong)
	r.fail("import -write: wrong resources", wrong)
}

// scoreAccount compares the pushed state with the ground truth.
func (r *result) scoreAccount(truth groundTruth, pushed map[string]storedInstance) {
	var wrong []string
	for _, address := range sortedKeys(truth) {
		live := truth[address]
		instance, exists := pushed[address]
		switch {
		case !exists && live != nil:
			r.missing++
		case !exists:
		case live != nil && slices.ContainsFunc(live.ids, instance.hasID):
			r.recovered++
		default:
			wrong = append(wrong, fmt.Sprintf("%s is %s, and the truth is %s", address, instance.liveResource(), live))
		}
	}
	r.wrong = len(wrong)
	r.fail("import -write: wrong resources", wrong)
}

// hasID reports whether an ID names the resource of a state's instance. The IDs that are built from a state join the elements of
// a list with underscores, where an import ID can have slashes.
func (i storedInstance) hasID(id string) bool {
	return slices.ContainsFunc(append(i.liveResource().ids, fmt.Sprint(i.attributes["id"])), func(own string) bool {
		return strings.ReplaceAll(own, "_", "/") == strings.ReplaceAll(id, "_", "/")
	})
}

// checkAccountPlan expects a plan that creates nothing that exists, and replaces only what the run has explained.
// The plan must be that of the edited code.
func (r *result) checkAccountPlan(truth groundTruth, p plan) {
	r.fail("import -write: the accepted diff was taken back", undoNotice.FindAllString(r.written.Transcript, -1))
	var duplicated, unexplained []string
	explained := explainedReplacements(r.written.Transcript)
	for _, address := range sortedKeys(p) {
		switch action := p[address].Action; {
		case action == "create" && truth[address] != nil:
			duplicated = append(duplicated, address)
		case action == "replace" && !slices.Contains(explained, address):
			unexplained = append(unexplained, address)
		case action == "replace":
			r.notes = append(r.notes, "replaced, and named with a line and a value: "+address)
		}
	}
	r.written.duplicated, r.written.unexplained = len(duplicated), len(unexplained)
	r.fail("plan: creates resources that exist", duplicated)
	r.fail("plan: replacements that the run has not named with a line and a value", unexplained)
}

// checkStatus expects the status 1 after a skipped question, or if the plan replaces or destroys something.
func (r *result) checkStatus(p plan) {
	for _, c := range p {
		if c.Action == "replace" || c.Action == "delete" {
			r.written.replaced++
		}
	}
	if skipped := r.written.Count(respondent.Skipped); r.written.Status == 0 && r.written.replaced+skipped > 0 {
		r.problems = append(r.problems, fmt.Sprintf("import -write: exit status 0 with %d skipped questions and %d replaced or destroyed instances",
			skipped, r.written.replaced))
	}
}

// mentions reports whether a text has an address, and not only a longer one.
func mentions(text, address string) bool {
	return regexp.MustCompile(`(^|\s)` + regexp.QuoteMeta(address) + `[.,:]?(\s|$)`).MatchString(text)
}

var (
	// editNotice ends the differences that an accepted diff has dealt with.
	editNotice      = regexp.MustCompile(`(?m)^Changed \S+`)
	undoNotice      = regexp.MustCompile(`(?m)^The code is as it was before the diff.*\n`)
	replacementList = regexp.MustCompile(`(?m)^An apply would REPLACE .*\n(.+\n)+`)
	// difference matches a file with a line, an address, and the text up to the next such entry. The screen continues a long
	// word at the start of the next line.
	difference = regexp.MustCompile(`(?m)^  \S+:\d+\s+((?:[^\s"]|"[^"]*")+)(.*\n(?:(?:    |\S).*\n)*)`)
)

// explainedReplacements returns the instances whose replacement the run names, after its last edit, with a line and a value in AWS.
// It includes those that are said to depend on such an instance, because the same value prevents their replacement.
func explainedReplacements(transcript string) (explained []string) {
	afterEdits := editNotice.Split(transcript, -1)
	entries := difference.FindAllStringSubmatch(replacementList.FindString(afterEdits[len(afterEdits)-1]), -1)
	for known := -1; known < len(explained); {
		known = len(explained)
		for _, entry := range entries {
			address, text := entry[1], strings.Join(strings.Fields(entry[2]), " ")
			isCause := func(other string) bool { return strings.Contains(text, "depends on") && mentions(text, other) }
			if !slices.Contains(explained, address) && (strings.Contains(text, "AWS has") || slices.ContainsFunc(explained, isCause)) {
				explained = append(explained, address)
			}
		}
	}
	return explained
}

// writeColumns follow the columns of the AWS instances and of those with the right resource.
func writeColumns() []column {
	count := func(title string, kinds ...respondent.Kind) column {
		return column{title, func(r *result) any { return r.written.Count(kinds...) }}
	}
	wait := func(title string, of func(median, longest time.Duration) time.Duration) column {
		return column{title, func(r *result) any { return seconds(of(r.written.Waits()).Seconds()) }}
	}
	return append([]column{
		{"Wrong", func(r *result) any { return r.wrong }},
		count("Answers", respondent.Yes, respondent.Other, respondent.New),
		count("Entered IDs", respondent.Entered), count("Skipped", respondent.Skipped),
		wait("Median wait", func(median, _ time.Duration) time.Duration { return median }),
		wait("Longest wait", func(_, longest time.Duration) time.Duration { return longest }),
		{"Diffs", func(r *result) any { return r.written.Diffs }},
		{"Status", func(r *result) any { return fmt.Sprint("exit ", r.written.Status) }},
		{"Duplicated", func(r *result) any { return r.written.duplicated }},
		{"Replaced", func(r *result) any { return r.written.replaced }},
		{"Not named", func(r *result) any { return r.written.unexplained }},
		{"Plan", func(r *result) any { return cmp.Or(r.lastPlan, "not compared") }},
		{"Apply", func(r *result) any { return cmp.Or(r.written.apply, notRun) }},
		{"Surprises", func(r *result) any { return r.written.surprises }},
		{"Second verdict", func(r *result) any { return cmp.Or(r.written.again, notRun) }},
	}, costColumns()...)
}

// seconds is a cell whose column has its maximum as the total.
type seconds float64

func (s seconds) String() string { return fmt.Sprintf("%.1f s", float64(s)) }
