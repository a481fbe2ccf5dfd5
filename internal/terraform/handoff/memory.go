package handoff

import (
	"crypto/rand"
	"fmt"
	"slices"
	"sync"
	"time"

	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfcli"
)

// Memory shares notes between the provider processes of one CLI command.
//
// All methods are safe for concurrent use and on a nil Memory.
type Memory struct {
	dataDir, workspace string
	// process identifies the author of a note. It is random because process ids are reused.
	process string

	mu sync.Mutex
	// holder is nil if notes are kept in local instead.
	holder *client
	local  *store
	err    error
	// others is a copy of the other processes' notes up to the position next. It is nil until first used.
	others map[string]string
	next   int
}

// thisProcess is the author of all notes that this process sends to a holder.
var thisProcess = rand.Text()

// NewLocalMemory returns a Memory that keeps its notes in this process.
func NewLocalMemory(dataDir string) *Memory {
	workspace, _ := tfcli.Workspace(dataDir) // location.Here reports an unreadable data directory
	return &Memory{dataDir: dataDir, workspace: workspace, process: rand.Text(), local: newStore()}
}

// NewMemory returns the Memory of the command that the CLI is running.
func NewMemory(dataDir string, cli tfcli.Caller) *Memory {
	m := NewLocalMemory(dataDir)
	m.process, m.holder = thisProcess, &client{cli: cli}
	return m
}

// Fork returns the Memory that another process of the same command would have.
func (m *Memory) Fork() *Memory {
	if m == nil {
		return nil
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	fork := &Memory{dataDir: m.dataDir, workspace: m.workspace, process: rand.Text(), local: m.local, err: m.err}
	if m.holder != nil {
		fork.holder = &client{cli: m.holder.cli}
	}
	return fork
}

// Note records a value for the other processes of the command. An empty key is ignored.
func (m *Memory) Note(key, value string) {
	if m != nil && key != "" {
		m.send(request{Op: opNote, Key: key, Value: value})
	}
}

// Planned returns the latest value that another process has noted, or "". It reads a local copy, which is fetched at
// first use and updated by Sync.
func (m *Memory) Planned(key string) string {
	if m == nil {
		return ""
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.others == nil {
		m.fetchLocked()
	}
	return m.others[key]
}

// Sync fetches what other processes have noted since the last fetch, and returns the changed keys in sorted order.
func (m *Memory) Sync() (changedKeys []string) {
	if m == nil {
		return nil
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.fetchLocked()
}

// Once returns true for the first caller with this key in the whole command, and always on a nil Memory.
func (m *Memory) Once(key string) bool {
	return m == nil || m.send(request{Op: opOnce, Key: key}).First
}

// Shared returns a value that is computed once in the whole command. Other callers wait for the first one, and take
// over if its process ends. The value is not a note: Planned and Sync do not see it.
func (m *Memory) Shared(key string, compute func() string) string {
	if m == nil {
		return compute()
	}
	for {
		switch r := m.send(request{Op: opClaim, Key: key}); {
		case r.Found:
			return r.Value
		case r.First:
			value := compute()
			m.send(request{Op: opPublish, Key: key, Value: value})
			return value
		}
		time.Sleep(retryPause)
	}
}

// Err reports why notes cannot be shared; they then stay in this process. A holder that fails to start is only
// noticed by the first note.
func (m *Memory) Err() error {
	if m == nil {
		return nil
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	m.sendLocked(request{Op: opPing})
	return m.err
}

func (m *Memory) fetchLocked() (changed []string) {
	if m.others == nil {
		m.others = map[string]string{}
	}
	r := m.sendLocked(request{Op: opFetch, From: m.next})
	m.next = r.Next
	for key, value := range r.Notes {
		if m.others[key] != value {
			m.others[key] = value
			changed = append(changed, key)
		}
	}
	slices.Sort(changed)
	return changed
}

func (m *Memory) send(q request) response {
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.sendLocked(q)
}

func (m *Memory) sendLocked(q request) response {
	q.Process = m.process
	if m.holder != nil {
		r, err := m.holder.send(q)
		if err == nil {
			return r
		}
		m.err = fmt.Errorf("the provider processes of this command cannot share data: %w", err)
		m.holder, m.next, q.From = nil, 0, 0
	}
	return m.local.handle(q)
}
