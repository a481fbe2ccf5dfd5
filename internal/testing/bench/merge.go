package main

import (
	"cmp"
	"slices"
)

// readResults merges files. Results of the same subject, step and setup become their median.
func readResults(paths []string) (all results, err error) {
	var groups []results
	for _, path := range paths {
		var file results
		if err := readJSON(path, &file); err != nil {
			return nil, err
		}
		for _, r := range file {
			same := func(g results) bool { return g[0].subject == r.subject && g[0].Step == r.Step && g[0].Setup == r.Setup }
			if i := slices.IndexFunc(groups, same); i >= 0 {
				groups[i] = append(groups[i], r)
			} else {
				groups = append(groups, results{r})
			}
		}
	}
	for _, g := range groups {
		all = append(all, g.median())
	}
	return all, nil
}

// median takes each cost separately, and all waits from the run whose longest wait is the median.
// It has failed if any run has.
func (all results) median() result {
	m := all.middle(result.wall)
	m.Calls = all.middle(result.calls).Calls
	m.Throttled = all.middle(func(r result) float64 { return sum(r.Throttled) }).Throttled
	m.StateBytes, m.runs = all.middle(result.stateSize).StateBytes, len(all)
	m.Waits = all.middle(result.longestWait).Waits
	m.Programs = map[string]usage{}
	for name := range all[0].Programs {
		m.Programs[name] = usage{
			CPU:    all.middle(func(r result) float64 { return r.Programs[name].CPU }).Programs[name].CPU,
			PeakMB: all.middle(func(r result) float64 { return r.Programs[name].PeakMB }).Programs[name].PeakMB,
		}
	}
	for _, r := range all {
		m.Error = cmp.Or(m.Error, r.Error)
	}
	return m
}

// middle returns the result with the median of a metric, and the higher one among an even number.
func (all results) middle(metric func(result) float64) result {
	return slices.SortedFunc(slices.Values(all), func(a, b result) int { return cmp.Compare(metric(a), metric(b)) })[len(all)/2]
}

// byRate splits the results by the -rate option, in the order of their first appearance. Those of the types workload, which is
// never throttled, go with the first.
func (all results) byRate() (groups []results) {
	var unthrottled results
	for _, r := range all {
		if r.Workload == types {
			unthrottled = append(unthrottled, r)
		} else if i := slices.IndexFunc(groups, func(g results) bool { return g[0].Setup.Rate == r.Setup.Rate }); i >= 0 {
			groups[i] = append(groups[i], r)
		} else {
			groups = append(groups, results{r})
		}
	}
	if len(groups) == 0 {
		return []results{unthrottled}
	}
	groups[0] = append(groups[0], unthrottled...)
	return groups
}
