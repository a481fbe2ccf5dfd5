package main

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
)

// The statuses of an instance, as import prints them.
const (
	statusIdentified = "identified"
	statusProposed   = "proposed"
	statusAmbiguous  = "ambiguous"
	statusAbsent     = "absent"
	statusUnknown    = "unknown"
)

// importReport holds what import printed, by address. It declares the keys itself, as a user's script would.
type importReport map[string]importEntry

type importEntry struct {
	reportEntry
	Type, ID, Action string
	Changes          []string
	Match            importMatch
}

type importMatch struct {
	importTarget
	Status, Evidence, Decision string
	Declared                   bool
	Round, Question            int
	WaitsFor                   string `json:"waits_for"`
	Candidates                 []importCandidate
}

// importTarget is what an import block needs. It is empty if the type cannot be imported.
type importTarget struct {
	ImportID string `json:"import_id"`
	Identity map[string]any
}

type importCandidate struct {
	importTarget
	ID, Owner            string
	Differences, Reasons []string
}

// importRun is one run of import -state-out.
type importRun struct {
	flags     []string
	file      string
	report    importReport
	state     state
	succeeded bool // Whether it exited with 0.
}

// importScore counts the AWS instances of routes import and sibling.
type importScore struct {
	identified, accepted int // Those that are the same resource as before, without and with -accept-proposals.
	statuses             map[string]int
	decisions, wrong     int
	blocksPlan           string // Whether the plan by import blocks is the same, differs or fails.
	updates, unpredicted int    // What that plan updates in place in addition.
	taken, offered       int    // What is identified and proposed while only the other deployment exists.
	conflicting          int    // What -accept-proposals takes there although a name or a tag has another value.
}

func parseImport(s step) (importReport, error) {
	if !s.completed() {
		return nil, s.err
	}
	var document struct {
		Import *struct{ Instances []importEntry }
	}
	if err := decodeOutput(s.output, &document); err != nil || document.Import == nil {
		return nil, errors.Join(fmt.Errorf("%s: no report", s.name), err, s.err)
	}
	parsed := importReport{}
	for _, entry := range document.Import.Instances {
		parsed[entry.Address] = entry
	}
	return parsed, nil
}

// predictsFailure reports whether the output of import -json has errors of the next plan.
func predictsFailure(s step) bool {
	var document struct {
		Import struct {
			NextPlan struct{ Errors []string } `json:"next_plan"`
		}
	}
	return decodeOutput(s.output, &document) == nil && len(document.Import.NextPlan.Errors) > 0
}

func (r importReport) count(status string) (n int) {
	for _, entry := range r {
		if entry.Match.Status == status {
			n++
		}
	}
	return n
}

// describe returns an instance's status and evidence. One that no plan has reached is not in the report.
func (r importReport) describe(address string) string {
	e := r[address]
	return fmt.Sprintf("%s: %s: %s", address, cmp.Or(e.Match.Status, e.Outcome, "not reported"), cmp.Or(e.Match.Evidence, e.Reason))
}

func countAWS(s state) (n int) {
	for _, instance := range s {
		if instance.aws {
			n++
		}
	}
	return n
}

// scoreImport compares the states that import wrote, without and with -accept-proposals, with the lost one.
func (r *result) scoreImport(lost state, first, accepted importRun) {
	score := &r.imports
	score.statuses = map[string]int{}
	decisions := map[string]bool{}
	var wrong, misreported []string
	for _, address := range sortedKeys(lost, first.state, accepted.state) {
		was, entry := lost[address], first.report[address]
		is, identified := first.state[address]
		then, found := accepted.state[address]
		if other := otherResource(address, lost, first, accepted); other != "" {
			wrong = append(wrong, fmt.Sprintf("%s was %q and is %q\n  %s", address, was.id, other, accepted.report.describe(address)))
			if was.aws || is.aws || then.aws {
				score.wrong++
			}
			continue
		}
		if last := accepted.report[address]; !found && (was.aws || last.Outcome != instanceHarmless) {
			r.listed = append(r.listed, accepted.report.describe(address))
		} else if last.Outcome == instancePartial {
			r.listed = append(r.listed, fmt.Sprintf("%s: partial (%s): %s", address, last.Cause, last.Reason))
		}
		if !was.aws {
			continue
		}
		status := cmp.Or(entry.Match.Status, statusUnknown)
		if entry.Match.Status != "" && identified != (status == statusIdentified) {
			misreported = append(misreported, fmt.Sprintf("%s is %s, and in the state: %t", address, status, identified))
		}
		if found {
			score.accepted++
		}
		if identified {
			score.identified++
			continue
		}
		score.statuses[status]++
		if status == statusProposed {
			decisions[cmp.Or(entry.Match.Decision, address)] = true
		}
		if found || status != accepted.report[address].Match.Status && entry.Match.Status != "" {
			r.notes = append(r.notes, first.report.describe(address))
		}
	}
	score.decisions = len(decisions)
	r.fail("import: wrong resources", wrong)
	r.fail("import: the report differs from the state", misreported)
	if open := first.report.count(statusProposed) + first.report.count(statusAmbiguous); open > 0 && first.succeeded {
		r.problems = append(r.problems, fmt.Sprintf("import: exit status 0 with %d proposed or ambiguous instances", open))
	}
}

// otherResource returns what import took or proposed for an instance, if that is not what the lost state had.
func otherResource(address string, lost state, first, accepted importRun) string {
	was, existed := lost[address]
	for _, s := range []state{first.state, accepted.state} {
		if is, exists := s[address]; exists && (!existed || is.id != was.id) {
			return cmp.Or(is.id, "new")
		}
	}
	// A proposal is in no state if the second run has dropped or changed it. Then only its ID can be compared.
	entry := first.report[address]
	_, found := accepted.state[address]
	verified := found && accepted.report[address].ID == entry.ID
	if entry.Match.Status == statusProposed && entry.ID != "" && !verified && !strings.Contains(" "+was.id+" ", " "+entry.ID+" ") {
		return entry.ID
	}
	return ""
}

// scoreAlone checks runs in an account that has only the other deployment, where no instance has a resource to find.
func (r *result) scoreAlone(first, accepted importRun, isShared func(address string) bool) {
	var taken []string
	for _, address := range sortedKeys(first.report, accepted.report) {
		entry := first.report[address]
		is, inState := first.state[address]
		switch {
		case isShared(address) || entry.Match.Declared:
		case entry.Match.Status == statusIdentified || inState && is.id != "": // Only AWS resources and random values have ids.
			taken = append(taken, fmt.Sprintf("%s\n  It is %q.", first.report.describe(address), is.id))
		case entry.Match.Status == statusProposed:
			r.imports.offered++
			r.notes = append(r.notes, "other only: "+first.report.describe(address))
		case accepted.state[address].aws:
			r.imports.offered++
			r.notes = append(r.notes, "other only, after proposals: "+accepted.report.describe(address))
		}
	}
	r.imports.taken = len(taken)
	r.fail("import: identified with only the other deployment present", taken)
}

func withoutImports(p plan) plan {
	p = maps.Clone(p)
	maps.DeleteFunc(p, func(_ string, c change) bool { return c.Action == "import" || c.Action == "noop" })
	return p
}

// checkBlocksPlan compares the plan by import blocks with the plan before the loss. An import cannot read every argument, so
// it may update in place what the report predicts, and create what exists only in a state. If import has exited with 0, only
// a value that it reports as missing may differ besides.
func (r *result) checkBlocksPlan(lost state, before, after plan, predicted importReport, succeeded bool) {
	after = withoutImports(after)
	var different, unpredicted, lostValues []string
	for _, address := range sortedKeys(before, after) {
		was, is, entry := before[address], after[address], predicted[address]
		text := fmt.Sprintf("%s: %s (before: %s)", address, cmp.Or(is.describe(), "no change"), cmp.Or(was.describe(), "no change"))
		switch {
		case was.describe() == is.describe():
		case is.Action == "update" && (was.Action == "" || was.Action == "update"):
			r.imports.updates++
			r.notes = append(r.notes, fmt.Sprintf("plan by blocks: %s; predicted: %s", text, strings.Join(entry.Changes, ", ")))
			if !entry.predicts(is) {
				unpredicted = append(unpredicted, text)
			}
		case is.Action == "replace" && entry.Action != is.Action:
			different, unpredicted = append(different, text), append(unpredicted, text)
		case is.Action == "read", is.Action == "create" && entry.Outcome == instanceHarmless,
			is.Action == "create" && lost[address].id == "" && !lost[address].aws && entry.Action == is.Action:
			r.notes = append(r.notes, "plan by blocks, no effect on AWS: "+text)
		case is.Action == "create" && entry.Outcome == instanceMissing && !lost[address].aws:
			lostValues = append(lostValues, text)
		default:
			different = append(different, text)
		}
	}
	r.imports.unpredicted = len(unpredicted)
	r.fail("plan by blocks: changes that import did not predict", unpredicted)
	if r.imports.blocksPlan = "same"; len(different)+len(lostValues) > 0 {
		r.imports.blocksPlan = "differs"
	}
	if succeeded {
		r.fail("plan by blocks: differs from the plan before the loss", different)
		different = nil
	}
	for _, text := range append(different, lostValues...) {
		r.notes = append(r.notes, "plan by blocks: "+text)
	}
}

// predicts reports whether the entry names an attribute of an update. It need not name all: an update also changes computed ones.
func (e importEntry) predicts(update change) bool {
	if len(update.Attributes) == 0 { // Only their sensitivity changes.
		return e.Action == update.Action
	}
	return slices.ContainsFunc(e.Changes, func(path string) bool {
		return slices.Contains(update.Attributes, path[:strings.IndexAny(path+".", ".[")])
	})
}
