package handoff

import (
	"errors"
	"os"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
)

// checkSharing checks what a local store and a holder have in common.
func checkSharing(t *testing.T, plan *Memory) {
	t.Helper()
	var first, computed atomic.Int32
	var all sync.WaitGroup
	for range 6 {
		all.Go(func() {
			m := plan.Fork()
			if m.Once("warning") {
				first.Add(1)
			}
			if got := m.Shared("state", func() string { computed.Add(1); return "x" }); got != "x" || m.Err() != nil {
				t.Errorf("Shared = %q, %v", got, m.Err())
			}
		})
	}
	if all.Wait(); first.Load() != 1 || computed.Load() != 1 {
		t.Errorf("%d callers were first and %d computed, want 1 each", first.Load(), computed.Load())
	}

	apply, large := plan.Fork(), strings.Repeat("\x00\xff\n", 1<<20)
	plan.Note("a", "old")
	plan.Note("a", large)
	plan.Note("same", "1")
	apply.Note("a", "own")
	if apply.Planned("a") != large || plan.Planned("a") != "own" || plan.Planned("same")+apply.Planned("state") != "" {
		t.Error("Planned is not the latest note of another process")
	}
	plan.Note("b", "2")
	plan.Note("same", "1")
	if apply.Planned("b") != "" {
		t.Error("Planned fetched a second time")
	}
	if got := apply.Sync(); !slices.Equal(got, []string{"b"}) || apply.Planned("b") != "2" || apply.Sync() != nil {
		t.Errorf("Sync = %q", got)
	}
	if files, _ := os.ReadDir(plan.dataDir); len(files) > 0 {
		t.Errorf("written to the data directory: %v", files)
	}
}

func TestLocalMemory(t *testing.T) { checkSharing(t, NewLocalMemory(t.TempDir())) }

func TestNilMemory(t *testing.T) {
	var m *Memory
	m.Note("a", "1")
	if m.Begin("a", "1") != nil || m.Planned("a")+m.Interrupted("a") != "" || m.Sync() != nil || !m.Once("a") || m.Err() != nil || m.Fork() != nil {
		t.Error("a nil Memory is not empty")
	}
}

func TestInterruptedCreatesArePerWorkspace(t *testing.T) {
	dir := t.TempDir()
	in := func(workspace string) *Memory {
		t.Setenv("TF_WORKSPACE", workspace)
		return NewLocalMemory(dir)
	}
	if err := errors.Join(in("default").Begin("aws_vpc.a", "one"), in("other").Begin("aws_vpc.a", "two")); err != nil {
		t.Fatal(err)
	}
	in("other").Done("aws_vpc.a")
	if a, b := in("default").Interrupted("aws_vpc.a"), in("other").Interrupted("aws_vpc.a"); a != "one" || b != "" {
		t.Errorf("default has %q, other has %q", a, b)
	}
}
