package main

import "testing"

func TestWaitsStandBesideThePlanOfTheSameSetup(t *testing.T) {
	plan, elsewhere := measured(bare, 195, planStep, 1, 1), measured(bare, 195, planStep, 1, 1)
	plan.Wall, elsewhere.Wall, elsewhere.Setup.Hardware = 8, 99, "another"
	var runs results
	for _, longest := range []float64{9, 2, 4} {
		r := measured(bare, 195, writeStep, 1, 1)
		r.Waits = &waits{Questions: 7, First: 20, Median: longest / 2, Longest: longest, AfterLast: 5}
		runs = append(runs, r)
	}
	wantText(t, results{elsewhere, runs.median(), plan}.markdown(), "each answer at once | 196 | 7 | 20.0 | 2.0 | 4.0 | 5.0 | 8.0 | 3 |\n")
}
