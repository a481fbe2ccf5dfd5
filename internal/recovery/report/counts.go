package report

import (
	"fmt"
	"strings"
)

// Standings returns the standings in the order in which they are reported.
func Standings() []Standing { return []Standing{Found, NeedsDecision, Absent, NotChecked} }

// Count returns a number of instances with their standing, such as "2 need a decision".
func (s Standing) Count(n int) string {
	if s == NeedsDecision && n != 1 {
		return fmt.Sprintf("%d need a decision", n)
	}
	return fmt.Sprintf("%d %s", n, s)
}

// Counts has the number of instances with each standing.
type Counts map[Standing]int

// Tally counts some instances by their standing.
func Tally(instances []Instance) Counts {
	counts := Counts{}
	for _, i := range instances {
		counts[i.Standing()]++
	}
	return counts
}

// String returns all four counts, as a plan's summary has all of its own.
func (c Counts) String() string {
	var all []string
	for _, s := range Standings() {
		all = append(all, s.Count(c[s]))
	}
	return strings.Join(all, ", ")
}

// Headline returns the line with which import and recover begin their reports.
func (c Counts) Headline() string { return "Instances: " + c.String() + "." }
