package main

import (
	"fmt"

	"github.com/tofu-estate/terraform-provider-estate/internal/testing/bench/responder"
)

// subject is what a workspace manages, and how.
type subject struct {
	Workload string `json:"workload"`
	Mode     string `json:"mode"`
	// Size does not count the VPC of the modules workload.
	Size int `json:"size"`
}

func (s subject) resources() int {
	if s.Workload == modules {
		return s.Size + 1
	}
	return s.Size
}

// setup is what must be equal for results to be comparable.
type setup struct {
	responder.Conditions
	Others   int    `json:"others"`
	PerCall  int    `json:"instances_per_call"`
	CLI      string `json:"cli"`
	AWS      string `json:"aws"`
	Hardware string `json:"hardware"`
}

// result is the cost of one step. A results file is a JSON list of them.
type result struct {
	subject
	Step     string           `json:"step"`
	Setup    setup            `json:"setup"`
	Wall     float64          `json:"wall_seconds"`
	Programs map[string]usage `json:"programs"`
	responder.Counts
	// Sample is the number of commands whose costs are summed here, if each handles one resource.
	Sample int `json:"sample,omitempty"`
	// Waits is set for a step that answers questions.
	Waits *waits `json:"waits,omitempty"`
	// StateBytes is the size of the state file after the step.
	StateBytes float64 `json:"state_bytes,omitempty"`
	Error      string  `json:"error,omitempty"`
	output     string
	// runs is the number of results of which this is the median.
	runs int
}

// add includes the cost of a command that ran afterwards.
func (r *result) add(next result) {
	r.Sample, r.Wall, r.Writes = r.Sample+1, r.Wall+next.Wall, r.Writes+next.Writes
	for name, u := range next.Programs {
		r.Programs[name] = usage{r.Programs[name].CPU + u.CPU, max(r.Programs[name].PeakMB, u.PeakMB)}
	}
	for name, n := range next.Calls {
		r.Calls[name] += n
	}
	for name, n := range next.Throttled {
		r.Throttled[name] += n
	}
}

func (r result) wall() float64      { return r.Wall }
func (r result) stateSize() float64 { return r.StateBytes }

func (r result) longestWait() float64 {
	if r.Waits == nil {
		return 0
	}
	return r.Waits.Longest
}

func (r result) cpu() float64 {
	return r.Programs[cliProgram].CPU + r.Programs[awsProgram].CPU + r.ownCPU()
}

func (r result) ownCPU() float64    { return r.Programs[ownProgram].CPU }
func (r result) ownMemory() float64 { return r.Programs[ownProgram].PeakMB }
func (r result) calls() float64     { return sum(r.Calls) }

func sum(counts map[string]int) (total float64) {
	for _, n := range counts {
		total += float64(n)
	}
	return total
}

func (r result) String() string {
	if r.Waits != nil {
		return fmt.Sprintf("%s %d %s: %.1f s, %.0f calls, %d questions, the first after %.1f s and each other within %.1f s",
			r.Mode, r.resources(), r.Step, r.Wall, r.calls(), r.Waits.Questions, r.Waits.First, r.Waits.Longest)
	}
	if r.Sample > 0 {
		r.Step += fmt.Sprintf(", %d commands", r.Sample)
	}
	return fmt.Sprintf("%s %d %s: %.1f CPU s (CLI %.1f, provider %.1f, estate %.1f with %.0f MB), %.1f s, %.0f calls, %.0f throttled",
		r.Mode, r.resources(), r.Step, r.cpu(), r.Programs[cliProgram].CPU, r.Programs[awsProgram].CPU, r.ownCPU(), r.ownMemory(),
		r.Wall, r.calls(), sum(r.Throttled))
}

type results []result
