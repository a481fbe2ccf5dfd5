package main

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
)

// figure is a number from one or more results, or the reason why there is none.
type figure struct {
	value   float64
	setup   setup
	missing string
}

const notMeasured = "not measured"

func (all results) figure(of subject, step string, metric func(result) float64) figure {
	i := slices.IndexFunc(all, func(r result) bool { return r.subject == of && r.Step == step })
	switch {
	case i < 0:
		return figure{missing: notMeasured}
	case all[i].Error != "":
		return figure{missing: "failed"}
	}
	return figure{value: metric(all[i]), setup: all[i].Setup}
}

func (f figure) over(base figure) figure {
	missing := cmp.Or(f.missing, base.missing)
	if missing == "" && f.setup != base.setup {
		missing = "setups differ"
	}
	return figure{value: f.value / base.value, missing: missing}
}

// comparison is a row of the summary.
type comparison struct {
	title    string
	decimals int
	figure
}

// comparisons has the same rows for any results.
func (all results) comparisons() []comparison {
	small, large := subject{modules, wrapped, 1000}, subject{modules, wrapped, 10000}
	own, mixed, untagged := subject{modules, native, 1000}, subject{types, native, typesSize}, subject{modules, bare, 1000}
	cluster := subject{kubernetes, bare, kubernetesSize}
	ratio := func(of subject, step, bareStep string, metric func(result) float64) figure {
		return all.figure(of, step, metric).over(all.figure(subject{of.Workload, bare, of.Size}, bareStep, metric))
	}
	plans := func(of subject, step string) figure { return ratio(of, step, planStep, result.wall) }
	return []comparison{
		{"Wrapped plan without changes: CPU time, against bare", 2, ratio(small, planStep, planStep, result.cpu)},
		{"Wrapped plan without changes: calls, against bare", 2, ratio(small, planStep, planStep, result.calls)},
		{"Wrapped first apply: CPU time, against bare", 2, ratio(small, applyStep, applyStep, result.cpu)},
		{"Wrapped first apply: calls, against bare", 2, ratio(small, applyStep, applyStep, result.calls)},
		{"Wrapped state: size, against bare", 2, ratio(small, applyStep, applyStep, result.stateSize)},
		{"Wrapped plan from a lost state: wall time, in bare plans", 2, plans(small, lostStep)},
		{"Wrapped `drill`: wall time, in bare plans", 2, plans(small, drillStep)},
		{"Wrapped `recover`: wall time, in bare plans", 2, plans(small, recoverStep)},
		{"Native plan without changes: wall time, in bare plans", 2, plans(own, planStep)},
		{"Native `drill`: wall time, in bare plans", 2, plans(own, drillStep)},
		{"Native `recover`: wall time, in bare plans", 2, plans(own, recoverStep)},
		{"`import` with no answer: wall time, in bare plans", 2, plans(untagged, importStep)},
		{"`import` with no answer: calls, against a bare plan", 2, ratio(untagged, importStep, planStep, result.calls)},
		{"`import` with other Name tags and one answer: wall time, in bare plans", 2, plans(untagged, renamedStep)},
		{"`import` with other Name tags and one answer: calls, against a bare plan", 2, ratio(untagged, renamedStep, planStep, result.calls)},
		{"Native refresh of 172 resources: calls, against bare", 2, ratio(mixed, planStep, planStep, result.calls)},
		{"Native first apply of 172 resources: calls, against bare", 2, ratio(mixed, applyStep, applyStep, result.calls)},
		{"`import` of 200 Kubernetes objects: wall time, in bare plans", 2, plans(cluster, stateStep)},
		{"`import` of 200 Kubernetes objects: CPU time, against a bare plan", 2, ratio(cluster, stateStep, planStep, result.cpu)},
		{"`import` of 200 Kubernetes objects: calls, against a bare plan", 2, ratio(cluster, stateStep, planStep, result.calls)},
		{"Wrapper's own memory in a plan at 10,001, MB", 0, all.figure(large, planStep, result.ownMemory)},
		{"`drill`'s own memory at 10,001, MB", 0, all.figure(large, drillStep, result.ownMemory)},
	}
}

// summary compares the results with each other, in a column for each rate. It leaves out the rows that were not measured.
func (all results) summary() string {
	titles, columns := []string{"At 1,001 resources, unless stated"}, [][]comparison{}
	for _, group := range all.byRate() {
		titles, columns = append(titles, fmt.Sprintf("`-rate %v`", group[0].Setup.Rate)), append(columns, group.comparisons())
	}
	table := row(titles...) + "|---|" + strings.Repeat("--:|", len(columns)) + "\n"
	for n, first := range columns[0] {
		cells := make([]string, len(columns))
		for i, column := range columns {
			if c := column[n]; c.missing != notMeasured {
				cells[i] = cmp.Or(c.missing, fmt.Sprintf("%.*f", c.decimals, c.value))
			}
		}
		if strings.Join(cells, "") != "" {
			table += row(append([]string{first.title}, cells...)...)
		}
	}
	return table
}
