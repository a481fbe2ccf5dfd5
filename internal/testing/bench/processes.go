package main

import (
	"cmp"
	"fmt"
	"os"
	"os/exec"
	"strconv"
	"strings"
	"time"
)

// The programs whose costs are reported separately.
const (
	cliProgram = "cli"
	awsProgram = "aws" // In the kubernetes workload, this is hashicorp/kubernetes.
	ownProgram = "estate"
)

const (
	sampleInterval = 50 * time.Millisecond
	samplesPerScan = 4   // Listing /proc is the costly part, and a process that is found late still reports all its time.
	ticksPerSecond = 100 // The unit of CPU times in /proc.
)

// usage is the CPU time of all processes of a program, and the peak resident memory of the largest.
type usage struct {
	CPU    float64 `json:"cpu_seconds"`
	PeakMB float64 `json:"peak_mb"`
}

type process struct {
	usage
	executable string
}

// sampler follows a process tree through Linux's /proc. The usage that wait returns would not tell the programs apart,
// and would omit processes that outlive their parent.
type sampler struct {
	running map[string]*process // By process ID. Processes outside the tree are nil.
	all     []*process
}

// runSampled runs a command and returns the usage by program. programs names them by executable; the rest count as the CLI.
func runSampled(command *exec.Cmd, programs map[string]string) (map[string]usage, error) {
	if err := command.Start(); err != nil {
		return nil, err
	}
	root := &process{}
	s := sampler{running: map[string]*process{strconv.Itoa(command.Process.Pid): root}, all: []*process{root}}
	done := make(chan error)
	go func() { done <- command.Wait() }()
	for i := 0; ; i++ {
		if i%samplesPerScan == 0 {
			s.scan()
		}
		for pid, p := range s.running {
			if p != nil {
				p.update(pid)
			}
		}
		select {
		case <-time.After(sampleInterval):
		case err := <-done:
			total := map[string]usage{}
			for _, p := range s.all {
				name := cmp.Or(programs[p.executable], cliProgram)
				total[name] = usage{total[name].CPU + p.CPU, max(total[name].PeakMB, p.PeakMB)}
			}
			return total, err
		}
	}
}

// scan finds new descendants, and forgets the IDs of processes that have ended.
func (s *sampler) scan() {
	entries, _ := os.ReadDir("/proc") // newToolchain has checked it.
	running, parents := map[string]*process{}, map[string]string{}
	for _, entry := range entries {
		pid := entry.Name()
		p, known := s.running[pid]
		if running[pid] = p; !known {
			parents[pid], _ = readStat(pid)
		}
	}
	for pid, ancestor := range parents {
		for parents[ancestor] != "" {
			ancestor = parents[ancestor]
		}
		if s.running[ancestor] != nil {
			running[pid] = &process{}
			s.all = append(s.all, running[pid])
		}
	}
	s.running = running
}

// update keeps the last values if the process has ended.
func (p *process) update(pid string) {
	_, cpu := readStat(pid)
	p.CPU = max(p.CPU, cpu)
	executable, _ := os.Readlink("/proc/" + pid + "/exe")
	status, _ := os.ReadFile("/proc/" + pid + "/status")
	_, peak, _ := strings.Cut(string(status), "VmHWM:")
	var kilobytes float64
	if _, err := fmt.Sscan(peak, &kilobytes); err == nil && executable != "" {
		p.executable, p.PeakMB = executable, kilobytes/1024
	}
}

// readStat returns the parent and the CPU seconds of a process, or zero values if there is no such process.
func readStat(pid string) (parent string, cpu float64) {
	data, _ := os.ReadFile("/proc/" + pid + "/stat")
	stat := string(data)
	fields := strings.Fields(stat[strings.LastIndex(stat, ")")+1:]) // These follow the name; see proc_pid_stat(5).
	if len(fields) < 13 {
		return "", 0
	}
	user, _ := strconv.ParseFloat(fields[11], 64)
	system, _ := strconv.ParseFloat(fields[12], 64)
	return fields[1], (user + system) / ticksPerSecond
}
