package main

import (
	"fmt"
	"slices"
	"strings"
	"time"
)

// The outcomes of a route.
const (
	whole      = "whole"
	stopped    = "stopped"
	incomplete = "incomplete"
	failed     = "failed"
	applies    = "applies" // The bare route and a held one recover nothing.
)

// notRun fills a cell of the table if the route ended before that step.
const notRun = "not run"

// result collects the findings of one route.
type result struct {
	exampleName, routeName string
	instances, recovered   int
	tagWrites, driftWrites int
	problems, stops, notes []string
	wallTime, cpuTime      time.Duration

	// The rest is for routes 3 and roots.
	held               bool
	wrong, missing     int // AWS instances.
	drilled, predicted int // Instances of all providers.
	planDifferences    int
	lastPlan           string   // Whether it is the same, differs or fails.
	leftOut            int      // Instances of the original that the configuration lacks.
	listed             []string // What recover could not bring back.

	// These are for routes import and sibling.
	cliName string
	seed    string // The seed of the damage to the code, if there is any.
	imports importScore
	answers answerScore // For the routes that answer the questions of import.
	written writeScore
}

// split returns a result for each CLI, with what they share. Those are copies, which do not keep the journal in memory.
func (r *result) split(byCLI []result) []*result {
	if len(byCLI) == 0 {
		return []*result{new(*r)}
	}
	var all []*result
	for _, own := range byCLI {
		own.exampleName, own.routeName, own.instances, own.wallTime = r.exampleName, r.routeName, r.instances, r.wallTime
		own.problems, own.notes = slices.Concat(r.problems, own.problems), slices.Concat(r.notes, own.notes)
		all = append(all, &own)
	}
	all[0].cpuTime += r.cpuTime // The first CLI has applied.
	return all
}

// title names the route, the CLI if there can be several, and any damage.
func (r *result) title() string {
	title := r.routeName
	if r.cliName != "" {
		title += " with " + r.cliName
	}
	if r.seed != "" {
		title += ", damaged by seed " + r.seed
	}
	return title
}

func (r *result) outcome() string {
	switch {
	case len(r.problems) > 0:
		return failed
	case len(r.stops) > 0:
		return stopped
	case len(r.listed) > 0:
		return incomplete
	case r.routeName == routeBare || r.held:
		return applies
	}
	return whole
}

// drillVerdict tells whether the drill predicted the outcome of every instance.
func (r *result) drillVerdict() string {
	switch {
	case r.drilled == 0:
		return notRun
	case r.predicted < r.drilled:
		return "wrong"
	}
	return "right"
}

// fail records a problem, if there are findings.
func (r *result) fail(reason string, findings []string) {
	if len(findings) > 0 {
		r.problems = append(r.problems, reason+"\n"+strings.Join(findings, "\n"))
	}
}

func (r *result) notePlan(name string, p plan) {
	for _, address := range sortedKeys(p) {
		r.notes = append(r.notes, fmt.Sprintf("%s: %s: %s", name, address, p[address].describe()))
	}
}

func (r *result) checkPlan(s step, want plan) {
	r.checkReadOnly(s)
	r.fail(s.name+": differs from the bare plan", comparePlans(want, s.plan))
}

func (r *result) checkReadOnly(s step) {
	tags, others := countWrites(s.calls)
	r.fail(s.name+": writes to AWS", append(tags.list(), others.list()...))
}

// checkWrites allows tag writes, and the writes that the bare provider makes because of drift.
func (r *result) checkWrites(s step, drift writes) {
	tags, others := countWrites(s.calls)
	shared, extra := compareWrites(drift, others)
	r.tagWrites += tags.total()
	r.driftWrites += shared.total()
	if len(shared) > 0 {
		r.notes = append(r.notes, s.name+": drift writes: "+strings.Join(shared.list(), ", "))
	}
	r.fail(s.name+": writes more than tags", extra.list())
}

// checkDestroy looks for resources that the wrapper removed from the state only, taking them for another owner's.
func (r *result) checkDestroy(s step) {
	r.fail(s.name+": resources were left in AWS", slices.DeleteFunc(s.messages("warning"), func(message string) bool {
		return !strings.Contains(strings.ToLower(message), "not destroyed")
	}))
}

func (r *result) details() string {
	text := fmt.Sprintf("== %s, route %s: %s (%.0fs)\n", r.exampleName, r.title(), r.outcome(), r.wallTime.Seconds())
	add := func(label string, messages []string) {
		for _, message := range messages {
			text += "  " + label + ": " + strings.ReplaceAll(strings.TrimSpace(message), "\n", "\n      ") + "\n"
		}
	}
	add(failed, r.problems)
	add(stopped, r.stops)
	add(incomplete, r.listed)
	add("note", r.notes)
	return text
}
