package acceptance

import (
	"errors"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/shirou/gopsutil/v4/process"
)

// interrupt sends SIGINT to a process, as Ctrl-C does.
func interrupt(p *process.Process) error { return p.SendSignal(syscall.SIGINT) }

// killCLI kills a CLI alone.
func killCLI(cli *process.Process) error { return cli.Kill() }

// killProviders kills every provider that a CLI has started.
func killProviders(cli *process.Process) error {
	children, err := cli.Children()
	for _, child := range children {
		if program, _ := child.Cmdline(); strings.Contains(program, "terraform-provider-") { // one that has ended has none
			err = errors.Join(err, child.Kill())
		}
	}
	return err
}

// killBoth stops a CLI first, so that it does not see a provider die and has no time to write the state.
func killBoth(cli *process.Process) error {
	return errors.Join(cli.Suspend(), killProviders(cli), cli.Kill())
}

// below are the processes below one, at any depth.
func below(p *process.Process) []*process.Process {
	children, _ := p.Children() // of one that has ended there are none
	all := children
	for _, child := range children {
		all = append(all, below(child)...)
	}
	return all
}

// mustEnd fails the test where a process of a struck command lives on.
func mustEnd(t *testing.T, name string, family []*process.Process) {
	t.Helper()
	if len(family) < 3 {
		t.Errorf("%s: the command had the processes %v below it: a wrapper, a provider and a guard are missing", name, family)
	}
	for deadline := time.Now().Add(commandLimit); ; time.Sleep(100 * time.Millisecond) {
		family = slices.DeleteFunc(family, func(p *process.Process) bool {
			status, err := p.Status()
			return err != nil || slices.Contains(status, process.Zombie)
		})
		if len(family) == 0 {
			return
		}
		if time.Now().After(deadline) {
			t.Fatalf("%s was killed, and the processes %v live on", name, family)
		}
	}
}
